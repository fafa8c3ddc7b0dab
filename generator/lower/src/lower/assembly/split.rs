//! Generates one resource for each `oneOf` variant of an object, where the mapping has `variants: split`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Proposal, json_pointer};
use crate::lower::attribute::{address, secret_examples};
use crate::lower::body::envelope;
use crate::lower::context::{Context, Subject};
use crate::lower::data_source;
use crate::lower::field::per_body::Shapes;
use crate::lower::locked::{self, Lock};
use crate::lower::overrides::{documentation, renaming};
use crate::lower::reference::lookup::unmatched;
use crate::lower::resource::{
    self, guesses, kept_members, kept_secrets, list_resource, missing_create, null_members,
    refresh, unoffered,
};
use crate::lower::union::naming::{self, Naming};
use crate::mapping::{OperationMapping, ResourceMapping, Variants};
use crate::model::data::SplitVariant;
use crate::model::{Presence, Provider, Reason, Resource};
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Adds the resources and data sources, and returns their names. `None` if the mapping asks for no split.
pub fn lower(
    subject: Subject<'_>,
    locked: &Lock<'_>,
    provider: &mut Provider,
    sink: &mut Sink,
) -> Option<Vec<String>> {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let (entry, names) = entry.and_then(|entry| match &entry.variants.as_ref()?.value {
        Variants::Split(names) => Some((entry, names)),
        _ => None,
    })?;
    let place = entry
        .variants
        .as_ref()
        .map_or(&entry.position, |placed| &placed.position);
    let naming = Naming {
        is_speakeasy: false,
        mentioned: names.keys().map(String::as_str).collect(),
    };
    let variants = variant_names(context.api, proposal, entry, &naming);
    if variants.is_empty() {
        let message = format!("`{}` has no variants to split it by", proposal.name);
        sink.push(
            Diagnostic::error(Code::MappingUnmatched, message)
                .at(place, "requested here")
                .help("remove `variants`"),
        );
        return Some(Vec::new());
    }
    for variant in names.keys().filter(|variant| !variants.contains(variant)) {
        let message = format!("`{}` has no variant `{variant}`", proposal.name);
        let position = place.child("split").child(variant);
        unmatched(sink, &position, message, variant, variants.clone());
    }
    let mut added = Vec::new();
    let mut matched = BTreeSet::new();
    let mut addresses = BTreeSet::new();
    for variant in &variants {
        let name = names.get(variant).cloned();
        let mut reasons = proposal.reasons.clone();
        reasons.push(Reason::of(SplitVariant {
            variant,
            entry: &proposal.name,
        }));
        let proposal = Proposal {
            reasons,
            name: name.unwrap_or_else(|| format!("{}_{variant}", proposal.name)),
            ..proposal.clone()
        };
        added.push(proposal.name.clone());
        let entry = entry_for_variant(
            context,
            &proposal,
            entry,
            variant,
            &mut matched,
            &mut addresses,
        );
        let subject = Subject {
            context,
            proposal: &proposal,
            entry: Some(&entry),
        };
        match locked::resource::lower(subject, locked, Some(variant), sink) {
            Ok(resource) => {
                add_variant(subject, locked, provider, (&entry, variant), resource, sink)
            }
            Err(because) => sink.push(
                Diagnostic::error(
                    Code::ResourceIncomplete,
                    format!("`{}` cannot be a resource: {because}", proposal.name),
                )
                .at(place, "requested here")
                .help(missing_create::help(context, &proposal)),
            ),
        }
    }
    report_unmatched(proposal, entry, &matched, &addresses, sink);
    data_source::add_list(subject, provider, None, sink);
    Some(added)
}

fn add_variant(
    subject: Subject<'_>,
    locked: &Lock<'_>,
    provider: &mut Provider,
    (entry, variant): (&ResourceMapping, &str),
    mut resource: Resource,
    sink: &mut Sink,
) {
    let (context, proposal) = (subject.context, subject.proposal);
    let type_name = subject.type_name(provider);
    if provider.resources.contains_key(&type_name) {
        let message = format!("resource `{}` already exists", proposal.name);
        let split = Value::object([(variant, format!("{}_variant", proposal.name).into())]);
        let line = Suggestion::resource(subject.entry_name())
            .set("variants", Value::object([("split", split)]));
        sink.push(
            Diagnostic::error(Code::NameCollision, message)
                .at(&entry.position, "one of its variants has the same name")
                .help(format!("give the variant another name, as in {line}")),
        );
        return;
    }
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
    // Only a constant discriminator can filter the other variants out of the list.
    if resource
        .attributes
        .values()
        .any(|one| one.presence == Presence::Constant)
    {
        list_resource::add(context, proposal, Some(entry), &mut resource);
    }
    refresh::decide(subject, &mut resource, sink);
    crate::lower::resource::exact_writes::decide(subject, &mut resource);
    data_source::of_one(subject, provider, &resource, sink);
    provider.resources.insert(type_name, resource);
    documentation::add(provider, &proposal.name, entry);
}

/// The mapping entry, reduced to the attributes and relations of one variant. Records the used keys in `matched`, and
/// the variant's attribute names in `addresses`.
fn entry_for_variant(
    context: Context<'_>,
    proposal: &Proposal,
    type_entry: &ResourceMapping,
    variant: &str,
    matched: &mut BTreeSet<String>,
    addresses: &mut BTreeSet<String>,
) -> ResourceMapping {
    if type_entry.attributes.is_empty() && type_entry.relations.is_empty() {
        return type_entry.clone();
    }
    let plain = ResourceMapping {
        attributes: BTreeMap::new(),
        ..type_entry.clone()
    };

    let subject = Subject {
        context,
        proposal,
        entry: Some(&plain),
    };
    // Errors are reported later, when the variant is lowered with its attribute entries.
    let found = resource::try_lower(subject, Some(variant)).outcome;
    let attributes = found
        .map(|resource| resource.attributes)
        .unwrap_or_default();
    addresses.extend(attributes.keys().cloned());
    let mut type_entry = type_entry.clone();
    type_entry.attributes.retain(|address, entry| {
        let first = address.split('.').next().unwrap_or_default();
        let wire = |wire: &String| {
            let steps = json_pointer::steps(wire);
            attributes
                .values()
                .any(|attribute| attribute.wire == *wire || steps.first() == Some(&attribute.wire))
        };
        let has = entry.extra
            || attributes.contains_key(first)
            || entry.from.iter().chain(&entry.to).any(wire);
        if has {
            matched.insert(address.clone());
        }
        has
    });
    let known = address::all(&attributes);
    let known: Vec<_> = known
        .iter()
        .chain(type_entry.attributes.keys())
        .map(|name| renaming::followed(name, &type_entry))
        .collect();
    type_entry.relations.retain(|relation| {
        relation
            .names
            .iter()
            .all(|name| known.contains(&name.value))
    });
    matched.extend(
        type_entry
            .relations
            .iter()
            .map(|relation| relation.names[0].position.pointer.to_string()),
    );
    type_entry
}

fn variant_names(
    api: &Api,
    proposal: &Proposal,
    entry: &ResourceMapping,
    naming: &Naming<'_>,
) -> Vec<String> {
    let flat = |operation: Option<usize>, entry: Option<&OperationMapping>| {
        let operation = &api.operations[operation?];
        let (_, schema) = envelope::request(api, operation, &infer::inside(api, proposal), entry);
        Some(infer::flat(api, &schema?))
    };
    let shapes = Shapes {
        create: flat(proposal.create, entry.create.as_ref()),
        update: flat(proposal.update, entry.update.as_ref()),
        ..Shapes::default()
    };
    naming::names(api, &shapes, naming)
}

fn report_unmatched(
    proposal: &Proposal,
    type_entry: &ResourceMapping,
    matched: &BTreeSet<String>,
    addresses: &BTreeSet<String>,
    sink: &mut Sink,
) {
    for (address, entry) in &type_entry.attributes {
        if !matched.contains(address) {
            let message = format!(
                "no variant of `{}` has an attribute `{address}`",
                proposal.name
            );
            let known = addresses.iter().cloned().collect();
            unmatched(sink, &entry.position, message, address, known);
        }
    }
    for first in type_entry
        .relations
        .iter()
        .map(|one| &one.names[0].position)
    {
        if !matched.contains(first.pointer.as_str()) {
            let message = format!(
                "no variant of `{}` has all attributes of this relation",
                proposal.name
            );
            sink.push(
                Diagnostic::error(Code::MappingUnmatched, message)
                    .at(first, "")
                    .help("list attributes of a single variant"),
            );
        }
    }
}
