//! Elements of a parent document, where the mapping says so: the parent is read, changed and written back.

mod collection;

use super::attributes::Sides;
use super::kind::{Surroundings, Updatable};
use super::required::Parameters;
use super::rules::Owner;
use super::{
    Context, budget, collision, contradiction, description, destroy, envelope, identity,
    inapplicable, operation, overrides, owned, path, renaming, secrets, shared_envelope, unrolled,
    versions, waiting,
};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Form, Proposal};
use crate::mapping::{ElementMapping, ResourceMapping};
use crate::model::{self, AttributeMap, Element, Operations, Reason, Resource};
use crate::naming;
use crate::openapi::{Api, Operation};
use std::collections::BTreeMap;

/// Adds what the mapping says is an element, in the place of what else has its name.
pub fn propose(api: &Api, name: &str, own: &ElementMapping, sink: &mut Sink) -> Option<Proposal> {
    let of = identity::called(api, &own.of, sink);
    let write = identity::called(api, &own.write, sink);
    Some(Proposal {
        name: name.to_owned(),
        noun: name.to_owned(),
        create: Some(write?),
        read: Some(of?),
        form: Form::Singleton,
        ..Proposal::default()
    })
}

/// The resource.
pub fn lower(
    context: Context<'_>,
    proposal: &Proposal,
    (own, element): (&ResourceMapping, &ElementMapping),
    sink: &mut Sink,
) -> Result<Resource, String> {
    let Context {
        api,
        servers,
        mapping,
        ..
    } = context;
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let write = at(proposal.create).ok_or("no call writes what it is part of")?;
    let read = at(proposal.read).ok_or("no call reads what it is part of")?;
    inapplicable::of_element(own, sink);
    let noun = infer::fixed_segments(&read.path);
    let noun = naming::attribute(noun.last().copied().unwrap_or_default()).unwrap_or_default();
    let noun = naming::singular(&noun);
    let answer = read.success().ok_or("its GET answers nothing")?;
    let own_read = shared_envelope::of_call(own);
    envelope::report(api, read, own_read.as_ref(), sink);
    let (parent, answer) = envelope::answer(api, answer, &noun.as_str().into(), own_read.as_ref());
    let (wrap, sent) = envelope::request(api, write, &noun.as_str().into(), None);
    let sent = sent.ok_or_else(|| format!("`{}` takes no body", write.call()))?;
    let pointer = envelope::pointer(&element.at.value);
    let answered = collection::find(api, (read, &answer), element, sink);
    let taken = collection::find(api, (write, &sent), element, sink);
    let (Some((answered, entries)), Some((taken, _))) = (answered, taken) else {
        return Err("what it is part of has no such list or map".to_owned());
    };
    let sides = Sides {
        create: Some(taken.clone()),
        update: Some(taken),
        created: None,
        read: Some(answered.clone()),
    };
    let mut around = Surroundings {
        open: vec![answered.position.clone()],
        noun: proposal.noun.clone(),
        updatable: Updatable::Yes,
        server_defaults: mapping.defaults.server_defaults,
        collections: mapping.defaults.collections,
        wishes: overrides::wishes(Some(own)),
        ..Surroundings::default()
    };
    let mut attributes = budget::lower(api, &sides, &mut around, &proposal.name, sink);
    collision::report(around.collisions.take(), Some(&proposal.name), sink);
    let impossible = contradiction::report(&around, &proposal.name, Some(own), sink);
    contradiction::leave_out(&mut attributes, &impossible)?;
    let settings = context
        .rules
        .of(Owner::Resource, &[&proposal.name], &sides, Some(own));
    settings.settle_secrets(&attributes, &around);
    secrets::report(&around, &proposal.name, Some(own), sink);
    unrolled::report(&around, &attributes, &proposal.name, Some(own), sink);
    if entries.is_some() {
        collection::add_key(&mut attributes, element, &proposal.noun)?;
    }
    let key = collection::key(&mut attributes, element, &answered, sink)?;
    let calls = (write, read, [Some(write), None, None]);
    let bound = path::bind(api, &mut attributes, calls, proposal, None, sink);
    let parameters = infer::parameters(&read.path);
    let parents = parameters
        .iter()
        .filter_map(|name| bound.get(name).cloned());
    let mut import: Vec<String> = parents.chain([key.clone()]).collect();
    let lowered = |call: &Operation| operation::lower(api, servers, call, &bound, None);
    let mut reading = lowered(read);
    reading.unwraps = format!("{parent}{pointer}");
    reading.among = BTreeMap::from([(element.key.value.clone(), key)]);
    reading.entries = entries.map(str::to_owned);
    let mut writing = lowered(write);
    writing.wraps = wrap;
    let mut operations = Operations {
        create: writing.clone(),
        read: Some(reading),
        update: Some(writing.clone()),
        delete: Some(writing),
        list: None,
        then: Vec::new(),
    };
    let parameters = Parameters {
        api,
        noun: &proposal.noun,
        mapping,
        own: Some(own),
    };
    parameters.report(&[read, write], sink);
    let calls = [write, read, write, write].map(Some);
    parameters.bind_all(calls, &mut operations, &mut attributes, &mut import, sink);
    path::unbound(&operations)?;
    settings.apply(&mut attributes, sink);
    renaming::follow(&mut operations, None, &mut import, own);
    let versions = versions::add(&mut attributes, Some(own), sink);
    refuse_moved(&attributes, own, sink);
    destroy::settle(
        (api, mapping),
        None,
        &mut operations,
        &attributes,
        Some(own),
    );
    let protected_by = destroy::protect(&mut attributes, Some(own), sink);
    let owns_listed = owned::listed(&mut attributes, &operations, Some(own), sink);
    let mut reasons = vec![Reason {
        rule: "element.mapping".to_owned(),
        because: format!(
            "the mapping says that it is part of what `{}` reads and `{}` writes",
            read.call(),
            write.call()
        ),
    }];
    let facts = waiting::Facts {
        api,
        name: &proposal.name,
        create: write,
        update: Some(write),
        delete: Some(write),
        answer: &answered,
        attributes: &attributes,
        operations: &operations,
    };
    let mut waiting = waiting::decide(facts, mapping, Some(own), &mut reasons, sink);
    // Who read the parent while a write is under way would write back what it was before.
    if waiting.lock.is_empty() && (!waiting.waits.is_empty() || waiting.consistency.is_some()) {
        waiting.lock = parent_lock(&operations.create);
    }
    let on_destroy = destroy::decide(
        proposal,
        Some(own),
        write,
        Some(write),
        &mut reasons,
        context.undeleted,
    );
    Ok(Resource {
        description: description::clean(&answered.description),
        deprecated: String::new(),
        attributes: attributes.into(),
        operations,
        from_provider: BTreeMap::new(),
        import,
        state: Default::default(),
        on_destroy,
        protected_by,
        soft_delete: None,
        waiting,
        find: None,
        on_conflict: (own.identity.on_conflict.as_ref())
            .map_or_else(Default::default, |said| said.value),
        element: Some(Element {
            parent,
            at: pointer,
        }),
        at: String::new(),
        doubts: Vec::new(),
        schema_version: 0,
        hooks: Vec::new(),
        versions,
        owns_listed,
        reasons,
    })
}

/// The other elements are written back as they were read, so requests and responses must be alike.
fn refuse_moved(attributes: &AttributeMap, own: &ResourceMapping, sink: &mut Sink) {
    for (name, attribute) in attributes {
        if !attribute.sent_at.is_empty() {
            let message = format!(
                "`{name}` cannot be sent elsewhere than it is read: the other elements are \
                 written back as they were read"
            );
            sink.push(
                Diagnostic::error(Code::MappingValue, message)
                    .at(&own.position.child("attributes"), "")
                    .help("remove its `from` and `to`, or manage the parent as a whole"),
            );
        }
        if let Some(inner) = attribute.kind.object() {
            refuse_moved(inner, own, sink);
        }
    }
}

/// The parent's path, with attributes for its parameters.
fn parent_lock(write: &model::Operation) -> String {
    let parts = write.path.split(['{', '}']).enumerate();
    let parts =
        parts.map(
            |(index, part)| match write.path_parameters.get(part.trim_end_matches('+')) {
                Some(name) if index % 2 == 1 => format!("{{{name}}}"),
                _ => part.to_owned(),
            },
        );
    parts.collect()
}

/// Takes the place of what has the name of an element in `proposals`.
pub fn select(
    api: &Api,
    proposals: &mut Vec<Proposal>,
    (name, own): (&str, &ElementMapping),
    sink: &mut Sink,
) {
    proposals.retain(|proposal| proposal.name != name);
    proposals.extend(propose(api, name, own, sink));
}
