//! Turns each proposal (an inferred group of operations) into a resource and its data sources, or only the latter.

use super::{canonical_forms, constraints, expressions, twins};
use super::{pairing, split, unworkable};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Proposal, line};
use crate::lower::attribute::{secret_examples, tree};
use crate::lower::body::{envelope, restated};
use crate::lower::context::trial::{self, Isolation};
use crate::lower::context::{Context, Subject};
use crate::lower::data_source;
use crate::lower::lifecycle::then;
use crate::lower::lint::confidence;
use crate::lower::locked::{self, Lock};
use crate::lower::overrides::renaming;
use crate::lower::resource::{
    self, guesses, kept_members, kept_secrets, list_resource, missing_create, null_members,
    refresh, unoffered,
};
use crate::lower::selection::{self, extent};
use crate::mapping::{Extent, Lookups, ResourceMapping};
use crate::model::{
    Candidate, Confidence, Confirmation, Doubt, Fact, Provider, Resource, Skipped, Topic,
};
use std::collections::BTreeSet;

/// Restores the proposals' previous names, then renames, ignores and completes them as the mapping specifies.
pub fn select(
    context: Context<'_>,
    proposals: Vec<Proposal>,
    decided: &mut [Option<&'static str>],
    sink: &mut Sink,
) -> Vec<Proposal> {
    let Context { api, mapping, .. } = context;
    let proposals = context.objects.pinned.proposals(api, mapping, proposals);
    let proposals = selection::select(api, proposals, mapping, decided, sink);
    selection::without_claimed(api, proposals, mapping)
}

/// Adds the types of one proposal. Returns the names of resources that were split off by variant.
pub fn add(
    context: Context<'_>,
    locked: &Lock<'_>,
    proposal: &Proposal,
    provider: &mut Provider,
    used: &mut [bool],
    sink: &mut Sink,
) -> Vec<String> {
    context.objects.pinned.enter(proposal.operations());
    let entry = context.mapping.resources.get(&proposal.name);
    let paired = pairing::entry::with_paired(context, proposal, entry);
    let entry = paired.as_ref().or(entry);
    let respelled = entry.and_then(|entry| with_former_names(context, proposal, entry));
    let entry = respelled.as_ref().or(entry);
    let entry = entry.map(|entry| restated::resource(context.api, proposal, entry, sink));
    let entry = entry.as_ref();
    let stated_list = context
        .mapping
        .resources
        .get(&proposal.name)
        .and_then(|entry| entry.list.as_ref());
    if let Some((list, entry)) = context
        .operation(proposal.list)
        .zip(stated_list.and(entry.and_then(|entry| entry.list.as_ref())))
    {
        envelope::report_list(context.api, list, entry, sink);
    }
    let read_in_list = entry.and_then(|entry| entry.read.as_ref());
    let read_in_list = read_in_list.filter(|read| read.list.is_some() && proposal.read.is_none());
    // An association may be in a list of names.
    if let Some((list, entry)) = context.operation(proposal.list).zip(read_in_list)
        && !infer::roles::is_association(context.api, proposal)
    {
        envelope::report_list(context.api, list, entry, sink);
    }
    let subject = Subject {
        context,
        proposal,
        entry,
    };
    for index in proposal.operations().chain(then::used(context.api, entry)) {
        used[index] = true;
    }
    let mut discarded = Sink::default();
    let sink = if is_wanted(subject) {
        sink
    } else {
        &mut discarded
    };
    let stated = context.mapping.resources.get(&proposal.name);
    let earlier = stated.and_then(|entry| expressions::Earlier::of(provider, entry));
    let has_additions = twins::are_requested(context, stated)
        || stated.is_some_and(constraints::are_stated)
        || canonical_forms::are_stated(context.mapping, &proposal.name);
    let other_resources: Option<BTreeSet<String>> =
        has_additions.then(|| provider.resources.keys().cloned().collect());
    let split_names = split::lower(subject, locked, provider, sink).unwrap_or_else(|| {
        match lower_if_confident(subject, locked, provider, sink) {
            Ok(resource) => add_resource(subject, locked, resource, provider, sink),
            Err(because) => add_read_only(subject, &because, provider, sink),
        }
        Vec::new()
    });
    if let Some((entry, earlier)) = stated.zip(earlier) {
        expressions::add(context, entry, &earlier, provider, sink);
    }
    if let Some(others) = other_resources {
        add_twins_and_constraints(context, &proposal.name, &others, provider, sink);
    }
    split_names
}

/// Completes the resources that the entry `name` has given, which are all but the `others`.
fn add_twins_and_constraints(
    context: Context<'_>,
    name: &str,
    others: &BTreeSet<String>,
    provider: &mut Provider,
    sink: &mut Sink,
) {
    let entry = context.mapping.resources.get(name);
    let prefix = format!("{}_", provider.name);
    let mut added = Vec::new();
    for (type_name, resource) in &mut provider.resources {
        if !others.contains(type_name) {
            let own = type_name.strip_prefix(&prefix).unwrap_or(type_name);
            twins::add(context, [own, name], entry, resource, sink);
            added.push(resource);
        }
    }
    canonical_forms::add(context.mapping, name, &mut added, sink);
    if let Some(entry) = entry {
        constraints::add(entry, &mut added, sink);
    }
}

/// The entry with the names before `rename` in its placeholders, if it has errors with the new ones.
fn with_former_names(
    context: Context<'_>,
    proposal: &Proposal,
    entry: &ResourceMapping,
) -> Option<ResourceMapping> {
    let respelled = renaming::with_former_names(entry)?;
    let trial = resource::try_entry(context, proposal, Some(entry));
    trial.valid().is_none().then_some(respelled)
}

/// Whether the mapping's `generate` setting allows the subject's types.
fn is_wanted(subject: Subject<'_>) -> bool {
    subject.user_entry().is_some() || !extent::takes_only_listed(subject.context.mapping)
}

fn add_resource(
    subject: Subject<'_>,
    locked: &Lock<'_>,
    mut resource: Resource,
    provider: &mut Provider,
    sink: &mut Sink,
) {
    let (context, type_name) = (subject.context, subject.type_name(provider));
    unoffered::decide(context, &mut resource);
    kept_members::decide(&mut resource.attributes);
    kept_secrets::decide(context, &mut resource);
    guesses::decide(
        &mut resource.attributes,
        locked.attributes_of(&subject.proposal.name),
    );
    null_members::decide(&mut resource, locked.attributes_of(&subject.proposal.name));
    secret_examples::remove(&mut resource.attributes);
    context.share(&mut resource.attributes);
    tree::record_dropped(provider, &type_name, &resource.reasons);
    list_resource::add(context, subject.proposal, subject.entry, &mut resource);
    refresh::decide(subject, &mut resource, sink);
    crate::lower::resource::exact_writes::decide(subject, &mut resource);
    data_source::of_one(subject, provider, &resource, sink);
    data_source::add_list(subject, provider, Some(&resource), sink);
    data_source::by_name::add(subject, provider, Some(&resource));
    provider.resources.insert(type_name, resource);
}

/// Adds the data sources of a proposal that cannot be a resource, and records why it cannot.
fn add_read_only(subject: Subject<'_>, because: &str, provider: &mut Provider, sink: &mut Sink) {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.user_entry());
    let steps = [proposal.create, proposal.update, proposal.delete];
    for index in steps {
        let because = format!("`{}` cannot be a resource: {because}", proposal.name);
        context.skip_reasons.note(index, &because);
    }
    let path = infer::path(context.api, proposal).to_owned();
    let before = provider.data_sources.len();
    data_source::without_resource(subject, provider, sink);
    let found = provider.data_sources.len() > before;
    // With `data_sources: listed`, a `list` key or lookups, an entry may ask for data sources only.
    let has_lookups = |entry: &ResourceMapping| {
        proposal.create.is_none() && matches!(entry.data_sources.one, Lookups::By(_))
    };
    if let Some(entry) = entry {
        let asks_for_sources = entry.list.is_some() || has_lookups(entry);
        let message = format!("`{}` cannot be a resource: {because}", proposal.name);
        let generate = context.mapping.generate;
        let has_writes = steps.iter().any(Option::is_some);
        let diagnostic = match generate.data_sources {
            _ if found && asks_for_sources => None,
            Extent::Listed if found && generate.resources == Extent::None => None,
            Extent::Listed if found && has_writes => {
                Some(Diagnostic::warning(Code::ResourceIncomplete, message))
            }
            Extent::Listed if found => Some(Diagnostic::note(Code::ResourceIncomplete, message)),
            _ => Some(Diagnostic::error(Code::ResourceIncomplete, message)),
        };
        if let Some(diagnostic) = diagnostic {
            let help = missing_create::help(context, proposal);
            sink.push(diagnostic.at(&entry.position, "requested here").help(help));
        }
    }
    let reads = [proposal.read, proposal.list];
    let is_opt_in = reads
        .iter()
        .any(|read| context.skip_reasons.is_opt_in(*read));
    if !found && is_opt_in && proposal.create.is_none() {
        return;
    }
    let what = match (found, proposal.read) {
        (true, Some(_)) => "only a data source",
        (true, None) => "only a plural data source",
        (false, _) if is_opt_in => "no resource",
        (false, _) => "neither resource nor data source",
    };
    // The read operation is already listed as skipped, with the reason.
    if !found
        && context.skip_reasons.has(proposal.read)
        && missing_create::is_absent(context, proposal)
    {
        return;
    }
    provider.skipped.push(Skipped {
        subject: path,
        reason: format!("{what}: {because}"),
        // Without a create operation, a data source is all that can be expected.
        deliberate: !is_wanted(subject) || found && proposal.create.is_none(),
    });
}

/// Lowers the resource, unless its confidence is below the threshold and the mapping does not list it. It is then
/// recorded as a candidate, which the user can confirm.
fn lower_if_confident(
    subject: Subject<'_>,
    locked: &Lock<'_>,
    provider: &mut Provider,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.user_entry());
    let is_harmful = proposal.doubts.iter().any(|doubt| doubt.is(Fact::Harmful));
    let least = if is_harmful {
        Confidence::Medium
    } else {
        Confidence::Low
    };
    let threshold = context.mapping.generate.confidence.max(least);
    // Only for a free-form object can lowering add a doubt below medium.
    let worst = match confidence::is_free_form(context, proposal) {
        true => Confidence::Low,
        false => Confidence::despite(&proposal.doubts).min(Confidence::Medium),
    };
    // A released resource stays despite later doubts, unless it is harmful.
    let is_released = !is_harmful && context.objects.pinned.was_resource(proposal);
    if entry.is_some() || is_released {
        return locked::resource::lower(subject, locked, None, sink);
    }
    if worst < threshold
        && let Ok(resource) = resource::try_lower(subject, None).outcome
        && Confidence::despite(&resource.doubts) < threshold
    {
        return Err(add_candidate(&proposal.name, resource, provider));
    }
    // The messages about a resource that is then held back would mislead.
    let trial = trial::run(context, Isolation::Diagnostics, |_, sink| {
        locked::resource::lower(subject, locked, None, sink)
    });
    if let Ok(resource) = &trial.outcome
        && threshold > Confidence::Low
        && let Some(doubt) = unworkable::doubt(subject, &subject.type_name(provider), resource)
    {
        let mut resource = resource.clone();
        resource
            .doubts
            .retain(|other| !Topic::CREATE.has_rule(&other.rule));
        resource.doubts.insert(0, doubt);
        return Err(add_candidate(&proposal.name, resource, provider));
    }
    trial.adopt(sink)
}

/// Returns why the resource is only a candidate.
fn add_candidate(name: &str, resource: Resource, provider: &mut Provider) -> String {
    let Resource { at, doubts, .. } = resource;
    // Such a resource would lose the objects that it creates, if the mapping only listed it.
    let lacks_id = |doubt: &Doubt| doubt.is(Fact::Untracked) || doubt.is(Fact::UnknownId);
    let confirmed_by = if doubts.iter().any(lacks_id) {
        Confirmation::Unknown
    } else {
        Confirmation::Path
    };
    let candidate = Candidate {
        at,
        doubts,
        confirmed_by,
    };
    let because = why_held_back(name, &candidate);
    provider.candidates.insert(name.to_owned(), candidate);
    because
}

/// The reason for which the operations of a candidate are skipped.
pub fn why_held_back(name: &str, candidate: &Candidate) -> String {
    let advice = match candidate.confirmed_by {
        Confirmation::Path => format!(
            "`{}` under `resources` confirms it",
            line(name, &candidate.at)
        ),
        _ => format!("`gen explain {name}` shows what the mapping needs"),
    };
    let confidence = Confidence::despite(&candidate.doubts).as_str();
    format!(
        "confidence is {confidence}, because {}; {advice}",
        candidate.cause()
    )
}
