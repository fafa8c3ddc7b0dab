//! Finds the lines of the mapping that have no effect: each entry is lowered again without each of its lines.

use super::proposals;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::Proposal;
use crate::lower::attribute::cache::Objects;
use crate::lower::body::restated;
use crate::lower::context::Context;
use crate::lower::data_source::named_sources;
use crate::lower::invocation::{action, ephemeral};
use crate::lower::locked::Locked;
use crate::lower::overrides::rules::Rules;
use crate::lower::reference::lookup;
use crate::mapping::Mapping;
use crate::model::{self, AttributeMap, Body, Fact, Method, PlanRule, Presence, Provider, Reason};
use crate::source::{Pointer, Position, Tree};
use std::cell::LazyCell;
use std::rc::Rc;

/// Keys that take effect elsewhere than in the lowering of their type, or that name an operation or a type, which
/// keeps it when the document changes.
const UNCHECKED: [&str; 14] = [
    "at",
    "call",
    "list",
    "skip",
    "element",
    "description",
    "docs",
    "examples",
    "import",
    "identity",
    "schema_version",
    "upgrades",
    "moved_from",
    "takes_over",
];

/// Keys under which lines are operations, attributes or sets with keys of their own.
const GROUPS: [&str; 4] = ["then", "read", "attributes", "members"];

/// The operations of an entry.
const STEPS: [&str; 11] = [
    "create", "read", "update", "delete", "list", "find", "add", "remove", "open", "renew", "close",
];

/// The most attributes that are lowered again for the attribute lines of one entry. An entry that is drafted from
/// another provider can have a line for each of a thousand attributes, which would take minutes.
const BUDGET: usize = 20_000;

/// Warns of each line without effect. `proposals` are the selected ones.
pub fn report(
    context: Context<'_>,
    locked: &Locked<'_>,
    proposals: &[Proposal],
    empty: &Provider,
    sink: &mut Sink,
) {
    let Context { api, mapping, .. } = context;
    let resources = mapping.resources.values().map(|own| &own.position);
    let sources = mapping.data_sources.values().map(|own| &own.position);
    let actions = mapping.actions.values().map(|own| &own.operation.position);
    let ephemeral = mapping.ephemeral.values().map(|own| &own.position);
    // Objects of their own, so that the model shares none that only a trial has.
    let shared = LazyCell::new(|| {
        (
            without_types(mapping),
            Rc::new(Objects::new(context.objects.pinned.clone())),
        )
    });
    for position in resources.chain(sources).chain(actions).chain(ephemeral) {
        let file = api.sources.file(position.file);
        let Some(entry) = file.at(&position.pointer) else {
            continue;
        };
        let mut lines = lines(entry, &Pointer::root());
        // A line that repeats the pairing keeps its effect when the document changes.
        let name = position.pointer.last();
        if proposals
            .iter()
            .any(|one| one.name == name && one.is(model::Fact::Paired))
        {
            lines.retain(|line| line.as_str().starts_with("/attributes"));
        }
        // A line that repeats inference still overrules the lock.
        if lines.is_empty() || locked.is_contested(&name) {
            continue;
        }
        let trial = Trial {
            context: Context {
                objects: &shared.1,
                ..context
            },
            base: &shared.0,
            proposals,
            empty,
            position,
        };
        let Some(whole) = trial.outcome(entry) else {
            continue;
        };
        let resources = whole.0.resources.values();
        let size: usize = resources.map(|one| count(&one.attributes)).sum();
        if size * lines.len() > BUDGET {
            lines.retain(|line| !line.as_str().starts_with("/attributes"));
            let name = position.pointer.last();
            let message = format!(
                "`{name}` is too large to check each line of its `attributes` for an effect"
            );
            let note = Diagnostic::note(Code::MappingKey, message).at(position, "");
            sink.push(note.help(format!("`gen explain {name}` shows the result")));
        }
        for line in lines {
            let mut without = entry.clone();
            without.remove(&line);
            if trial.outcome(&without).as_ref() == Some(&whole) {
                let at = Position {
                    file: position.file,
                    pointer: position.pointer.join(line.as_str()),
                };
                let (key, name) = (line.last(), position.pointer.last());
                let warning = Diagnostic::warning(
                    Code::MappingKey,
                    format!("`{key}` has no effect: `{name}` is the same without it"),
                );
                sink.push(warning.at(&at, "").help(format!(
                    "remove it, or see where it applies with `gen explain {key}`"
                )));
            }
        }
        // The schemas that the entry derives are kept by position, and later reports read them.
        trial.outcome(entry);
    }
}

/// At any depth.
fn count(attributes: &AttributeMap) -> usize {
    let nested = attributes.values().filter_map(|one| one.kind.object());
    attributes.len() + nested.map(|members| count(members)).sum::<usize>()
}

/// The lines of an entry, or of an operation, attribute or set in it.
fn lines(object: &Tree, at: &Pointer) -> Vec<Pointer> {
    let mut all = Vec::new();
    for (key, value) in object.members() {
        let (key, place) = (&**key, at.child(key));
        let is_step = STEPS.contains(&key) && !at.as_str().starts_with("/attributes");
        if is_step && !matches!(value, Tree::Array(_)) {
            all.extend(lines(value, &place));
        } else if GROUPS.contains(&key) && *at == Pointer::root() {
            let elements = value
                .elements()
                .iter()
                .enumerate()
                .map(|(index, one)| (index.to_string(), one));
            let members = value
                .members()
                .iter()
                .map(|(name, one)| (name.to_string(), one));
            all.extend(
                elements
                    .chain(members)
                    .flat_map(|(step, one)| lines(one, &place.child(&step))),
            );
        } else if key == "read" && value.as_str() == Some("always") && object.get("from").is_some()
        {
            // Version 4 implies it, and the provider suggests one line for all versions.
        } else if !UNCHECKED.contains(&key) || key == "description" && *at != Pointer::root() {
            all.push(place);
        }
    }
    all
}

fn without_types(mapping: &Mapping) -> Mapping {
    let mut base = mapping.clone();
    base.resources.clear();
    base.data_sources.clear();
    base.actions.clear();
    base.ephemeral.clear();

    base
}

/// Lowers variants of one entry.
struct Trial<'a> {
    context: Context<'a>,
    base: &'a Mapping,
    proposals: &'a [Proposal],
    empty: &'a Provider,
    position: &'a Position,
}

impl Trial<'_> {
    /// What the entry gives: types and messages. `None` if it is invalid.
    fn outcome(&self, entry: &Tree) -> Option<(Provider, Vec<String>)> {
        let (api, pointer) = (self.context.api, &self.position.pointer);
        let (section, name) = (pointer.parent().last(), pointer.last());
        let (mut mapping, mut provider, mut sink) =
            (self.base.clone(), self.empty.clone(), Sink::default());
        mapping
            .read_entry(&section, &name, entry, self.position.file)
            .then_some(())?;
        // Such an operation was added before anything was lowered.
        let is_added = |own: &crate::mapping::OperationMapping| {
            let index = own.named().and_then(|call| lookup::index(api, call));
            index.is_some_and(|index| {
                api.operations[index].position == own.position.child("undocumented")
            })
        };
        mapping
            .calls()
            .all(|own| own.undocumented || !is_added(own))
            .then_some(())?;
        restated::other_types(api, &mut mapping, &mut sink);
        let (undeleted, uncalled, rules) = (
            Default::default(),
            Default::default(),
            Rules::new(api, &mapping),
        );

        let context = Context {
            mapping: &mapping,
            undeleted: &undeleted,
            uncalled: &uncalled,
            rules: &rules,
            ..self.context
        };
        let used = &mut vec![false; api.operations.len()];
        if mapping.resources.contains_key(&name) {
            let proposal = self.proposals.iter().find(|one| one.name == name)?;
            proposals::add(
                context,
                &Default::default(),
                proposal,
                &mut provider,
                used,
                &mut sink,
            );
        }
        let named = named_sources::claim(context, &mut self.proposals.to_vec(), &mut sink);
        named_sources::add(context, &mut provider, &named, used, &mut sink);
        ephemeral::add(context, &mut provider, used, &mut sink);
        action::add(context, &mut provider, used, |_| false, &mut sink);
        undeleted.report(&provider, &mut sink);
        let messages = sink
            .diagnostics()
            .iter()
            .map(|one| one.message.clone())
            .collect();
        reduce(&mut provider);
        (!sink.has_errors()).then_some((provider, messages))
    }
}

/// Removes what neither Terraform nor the API would notice.
fn reduce(provider: &mut Provider) {
    provider.skipped.retain(|one| !one.deliberate);
    for resource in provider.resources.values_mut() {
        keep_facts(&mut resource.reasons);
        reduce_attributes(&mut resource.attributes);
        let operations = &mut resource.operations;
        let unread = operations
            .then
            .iter_mut()
            .filter(|then| then.supplied().is_empty());
        for call in unread
            .map(|then| &mut then.call)
            .chain(&mut operations.delete)
        {
            call.unwraps.clear();
            reduce_request(call);
        }
        let others = [
            &mut operations.read,
            &mut operations.update,
            &mut operations.list,
            &mut resource.find,
        ];
        others
            .into_iter()
            .flatten()
            .chain([&mut operations.create])
            .for_each(reduce_request);
    }
    for source in provider.data_sources.values_mut() {
        keep_facts(&mut source.reasons);
        reduce_attributes(&mut source.attributes);
        reduce_attributes(&mut source.arguments);
        reduce_request(&mut source.read);
    }
    for action in provider.actions.values_mut() {
        reduce_attributes(&mut action.arguments);
        reduce_request(&mut action.call);
    }
    for ephemeral in provider.ephemeral.values_mut() {
        reduce_attributes(&mut ephemeral.attributes);
        let later = ephemeral.renew.iter_mut().chain(&mut ephemeral.close);
        later.chain([&mut ephemeral.open]).for_each(reduce_request);
        ephemeral
            .close
            .iter_mut()
            .for_each(|close| close.unwraps.clear());
    }
}

fn reduce_request(call: &mut model::Operation) {
    if call.body == Body::ByMethod {
        call.body = match call.method {
            Method::Post | Method::Put => Body::Full,
            Method::Patch => Body::Changed,
            Method::Get | Method::Delete => Body::None,
        };
    }
    if call.body == Body::None {
        call.wraps.clear();
    }
}

fn reduce_attributes(attributes: &mut AttributeMap) {
    for attribute in attributes.values_mut() {
        keep_facts(&mut attribute.reasons);
        if !matches!(
            attribute.presence,
            Presence::Computed | Presence::OptionalComputed
        ) {
            attribute.plan = PlanRule::AsConfigured;
        }
        if attribute.presence == Presence::Computed {
            attribute.validators.clear();
        }

        if let Some(members) = attribute.kind.object_mut() {
            reduce_attributes(members);
        }
    }
}

/// Keeps the reasons that the generated code depends on.
fn keep_facts(reasons: &mut Vec<Reason>) {
    const FACTS: [Fact; 8] = [
        Fact::Key,
        Fact::MaybeReturned,
        Fact::SurvivesRenames,
        Fact::StrictlyEqual,
        Fact::AcceptsSimilar,
        Fact::ReadAs,
        Fact::SentAs,
        Fact::RefreshesFromList,
    ];
    reasons.retain(|reason| FACTS.iter().any(|fact| reason.is(*fact)));
}
