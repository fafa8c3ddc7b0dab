//! A resource's `Binding`: its operations, its import IDs, and how it is written and destroyed.

use super::attribute::literal;
use super::operation::{expressions, operation, path_parameters, poll};
use super::waiting::with_waiting;
use super::{Reference, declared, pairs, reference, slice, text, texts};
use gen_model::model::{self, ThenRole, When};

/// The operations of the API that a resource does not use, and that its messages mention.
#[derive(Clone, Copy, Default)]
pub struct Unused<'a> {
    pub updates: Option<&'a str>,
    pub deactivation: Option<&'a str>,
}

pub fn binding(resource: &model::Resource, unused: Unused<'_>) -> declared::Binding {
    let resource = &resource.with_distinct_parameters();
    let mut built = call!(Binding::new());
    built = with_operations(built, resource);
    built = with_identity(built, resource);
    built = with_attribute_rules(built, resource);
    built = with_existing_objects(built, resource);
    built = with_destroy(built, resource);
    built = with_waiting(built, &resource.waiting);
    set_nonempty!(built.polls(slice(resource.polls.iter().map(poll))));
    set_nonempty!(built.expressions(expressions(&resource.expressions())));
    set_if!(resource.refreshes_from_list, built.refreshed_from_list());
    built = with_writes(built, &resource.writes);
    set_some!(built.unused_updates(unused.updates.map(text)));
    set_some!(built.deactivation(unused.deactivation.map(text)));
    built
}

fn with_operations(mut built: declared::Binding, resource: &model::Resource) -> declared::Binding {
    let operations = &resource.operations;
    set!(built.create(operation(&operations.create)));
    set_some!(built.read(operations.read.as_ref().map(operation)));
    set_some!(built.update(operations.update.as_ref().map(operation)));
    set_some!(built.delete(operations.delete.as_ref().map(operation)));
    set_some!(built.list(operations.list.as_ref().map(operation)));
    let all = operations
        .steps()
        .into_iter()
        .flatten()
        .chain(&operations.list)
        .chain(operations.then.iter().map(|then| &then.call))
        .chain(&resource.find);
    set_nonempty!(built.path_parameters(path_parameters(all)));
    let defaults = resource
        .attributes
        .declared_defaults(&resource.from_provider);
    set_nonempty!(built.from_provider(pairs(&defaults)));
    set_nonempty!(built.then(slice(operations.then.iter().map(further_request))));
    built
}

fn further_request(then: &model::Then) -> declared::Then {
    let request = operation(&then.call);
    match &then.role {
        ThenRole::FollowUp => match then.when {
            When::Create => call!(after_create(request)),
            When::Update => call!(after_update(request)),
            When::Either => call!(after_either(request)),
            When::BeforeDelete => call!(before_delete(request)),
            When::Delete => call!(after_delete(request)),
        },
        ThenRole::Switch(effect) => switch(then.when, request, effect),
        ThenRole::Read(supplied) => call!(further_read(request, texts(supplied))),
        ThenRole::Member => call!(member_edit(request)),
    }
}

fn switch(when: When, request: declared::Operation, effect: &model::Switch) -> declared::Then {
    let pair = |(address, value): (&String, &model::Switched)| {
        let value = match value {
            model::Switched::To(constant) => call!(Switched::To(text(constant))),
            model::Switched::Null => call!(Switched::Null),
            model::Switched::Configured => call!(Switched::Configured),
        };
        (text(address), value)
    };
    let when = same_variant!(when, When => When: Create Update Either BeforeDelete Delete);
    let sets = slice(effect.sets.iter().map(pair));
    let requires = slice(effect.requirements().map(pair));
    call!(switch(when, request, sets, requires))
}

fn with_identity(mut built: declared::Binding, resource: &model::Resource) -> declared::Binding {
    set_some!(built.key(resource.key().map(|key| text(key))));
    if let Some((first, others)) = resource.import_formats().split_first() {
        set!(built.import_id(text(first)));
        set_nonempty!(built.other_import_ids(texts(others)));
    }
    // Otherwise the runtime takes it from the import ID.
    if !resource.state.identity.is_empty() || !resource.state.import_formats.is_empty() {
        set!(built.identity(texts(resource.identity())));
    }
    built
}

fn with_attribute_rules(
    mut built: declared::Binding,
    resource: &model::Resource,
) -> declared::Binding {
    let changes = resource.attributes.replacing_changes().into_iter();
    let changes = changes.map(|(address, replacing)| (text(&address), change(replacing)));
    let outputs = resource.attributes.dependent_outputs().into_iter();
    let outputs = outputs.map(|(address, output)| (text(&address), texts(&output.changes_with)));
    set_nonempty!(built.owns_listed(texts(&resource.owns_listed)));
    set_nonempty!(built.replaced_when(slice(changes)));
    set_nonempty!(built.changes_with(slice(outputs)));
    set_nonempty!(built.versions(pairs(&resource.versions)));
    set_nonempty!(built.twins(texts(&resource.twins)));
    set_nonempty!(built.constraints(slice(resource.constraints.iter().map(constraint))));
    built
}

fn change(change: &model::Change) -> declared::Change {
    match change {
        model::Change::Shrinks => call!(Change::Shrinks),
        model::Change::Grows => call!(Change::Grows),
        model::Change::Set => call!(Change::Set),
        model::Change::Unset => call!(Change::Unset),
        model::Change::Between { from, to } => call!(Change::Between(texts(from), texts(to))),
    }
}

fn constraint(constraint: &model::Constraint) -> declared::Constraint {
    let mut built = call!(constraint(text(&constraint.jq), text(&constraint.message)));
    set_nonempty!(built.of(text(&constraint.of)));
    set_nonempty!(built.at(text(&constraint.at)));
    built
}

fn with_existing_objects(
    mut built: declared::Binding,
    resource: &model::Resource,
) -> declared::Binding {
    set_some!(built.find(resource.find.as_ref().map(operation).map(reference)));
    set_some!(built.element(resource.element.as_ref().map(element)));
    match resource.on_conflict {
        model::OnConflict::AsAnswered => {}
        model::OnConflict::Adopt => set!(built.on_conflict(call!(OnConflict::Adopt))),
        model::OnConflict::Error => set!(built.on_conflict(call!(OnConflict::Refuse))),
    }
    built
}

fn element(element: &model::Element) -> Reference<declared::Element> {
    let pointers = |[read, sent]: &[String; 2]| reference([text(read), text(sent)]);
    let mut built = call!(element(text(&element.at)));
    set_nonempty!(built.parent(text(&element.parent)));
    set_nonempty!(built.moved(slice(element.moved.iter().map(pointers))));
    reference(built)
}

fn with_destroy(mut built: declared::Binding, resource: &model::Resource) -> declared::Binding {
    match &resource.on_destroy {
        model::OnDestroy::Delete => {}
        model::OnDestroy::Forget => set!(built.on_destroy(call!(OnDestroy::Forget))),
        model::OnDestroy::Error => set!(built.on_destroy(call!(OnDestroy::Error))),
        model::OnDestroy::Reset(values) => {
            let values = values
                .iter()
                .map(|(name, value)| (text(name), literal(value)));
            set!(built.on_destroy(call!(OnDestroy::Reset(slice(values)))));
        }
    }
    set_nonempty!(built.protected_by(text(&resource.protected_by)));
    set_some!(built.soft_delete(resource.soft_delete.as_ref().map(soft_delete)));
    built
}

/// The field and values that mark an object as deleted.
pub(super) fn soft_delete(sign: &model::SoftDelete) -> Reference<declared::SoftDelete> {
    reference(match sign.values.as_slice() {
        [] => call!(deleted_once_set(text(&sign.field))),
        values => call!(deleted_at(text(&sign.field), texts(values))),
    })
}

fn with_writes(mut built: declared::Binding, writes: &model::Writes) -> declared::Binding {
    set_if!(writes.keeps_omitted, built.keeping_omitted());
    set_if!(!writes.is_exact(), built.inexact_writes());
    set_some!(built.max_properties(writes.max_properties));
    set_nonempty!(built.read_only(texts(&writes.read_only)));
    built
}
