//! Converts a resource of the model to the runtime's `Binding`: its HTTP operations, import IDs and destroy behaviour.

use super::attribute::literal;
use super::operation::{operation, path_parameters, polls};
use super::{leak, pairs, slice, text, texts, waiting};
use gen_model::model::{self, ThenRole};
use tfsdk_rest::declaration as declared;

pub(crate) fn binding(resource: &model::Resource) -> declared::Binding {
    let resource = &resource.with_distinct_parameters();
    let operations = &resource.operations;
    let optional = |operation: &Option<model::Operation>| operation.as_ref().map(self::operation);
    let all = operations
        .steps()
        .into_iter()
        .chain([operations.list.as_ref()])
        .chain(operations.then.iter().map(|then| Some(&then.call)))
        .chain([resource.find.as_ref()]);
    let imports = texts(&resource.import_formats());
    let built = declared::Binding {
        create: Some(operation(&operations.create)),
        read: optional(&operations.read),
        update: optional(&operations.update),
        delete: optional(&operations.delete),
        list: optional(&operations.list),
        then: slice(operations.then.iter().map(further_request)),
        path_parameters: path_parameters(all.flatten()),
        from_provider: pairs(
            &resource
                .attributes
                .declared_defaults(&resource.from_provider),
        ),
        import_id: imports.first().copied().unwrap_or_default(),
        other_import_ids: imports.get(1..).unwrap_or_default(),
        identity: match (
            &resource.state.identity[..],
            &resource.state.import_formats[..],
        ) {
            // The runtime takes it from the import id.
            ([], []) => &[],
            _ => texts(resource.identity()),
        },
        on_destroy: match &resource.on_destroy {
            model::OnDestroy::Delete => declared::OnDestroy::Delete,
            model::OnDestroy::Forget => declared::OnDestroy::Forget,
            model::OnDestroy::Error => declared::OnDestroy::Error,
            model::OnDestroy::Reset(values) => {
                let values = values
                    .iter()
                    .map(|(name, value)| (text(name), literal(value)));
                declared::OnDestroy::Reset(slice(values))
            }
        },
        protected_by: text(&resource.protected_by),
        replaced_when: {
            let changes = resource.attributes.replacing_changes().into_iter();
            slice(changes.map(|(name, own)| (text(&name), change(own))))
        },
        changes_with: {
            let outputs = resource.attributes.dependent_outputs().into_iter();
            slice(outputs.map(|(address, output)| (text(&address), texts(&output.changes_with))))
        },
        owns_listed: texts(&resource.owns_listed),
        versions: pairs(&resource.versions),
        twins: texts(&resource.twins),
        constraints: slice(resource.constraints.iter().map(|own| {
            let constraint = declared::constraint(text(&own.jq), text(&own.message));
            constraint.of(text(&own.of)).at(text(&own.at))
        })),
        soft_delete: resource.soft_delete.as_ref().map(soft_delete),
        find: optional(&resource.find).map(|list| leak(list)),
        element: resource.element.as_ref().map(|own| leak(element(own))),
        on_conflict: match resource.on_conflict {
            model::OnConflict::AsAnswered => declared::OnConflict::AsAnswered,
            model::OnConflict::Adopt => declared::OnConflict::Adopt,
            model::OnConflict::Error => declared::OnConflict::Refuse,
        },
        key: resource.key().map_or("", |key| text(key)),
        expressions: pairs(&resource.expressions()),
        polls: polls(&resource.polls),
        refreshes_from_list: resource.refreshes_from_list,
        keeps_omitted: resource.writes.keeps_omitted,
        has_inexact_writes: !resource.writes.is_exact(),
        max_properties: resource.writes.max_properties,
        read_only: texts(&resource.writes.read_only),
        ..declared::Binding::new()
    };
    waiting::waiting(built, &resource.waiting)
}

pub(crate) fn cascades(cascades: &model::Cascades) -> &'static [declared::Cascade] {
    slice(cascades.children.iter().map(|child| {
        let link = (text(&child.attribute), text(&child.parent_attribute));
        declared::cascade(text(&child.resource), link, pairs(&child.scope))
    }))
}

fn further_request(then: &model::Then) -> declared::Then {
    let call = operation(&then.call);
    let when = same_variant!(then.when, When => When: Create Update Either BeforeDelete Delete);
    match &then.role {
        ThenRole::FollowUp => declared::Then::FollowUp(when, call),
        ThenRole::Switch(effect) => switch(when, call, effect),
        ThenRole::Read(supplied) => declared::further_read(call, texts(supplied)),
        ThenRole::Member => declared::member_edit(call),
    }
}

fn switch(
    when: declared::When,
    call: declared::Operation,
    switch: &model::Switch,
) -> declared::Then {
    let pair = |(address, value): (&String, &model::Switched)| {
        let value = match value {
            model::Switched::To(constant) => declared::Switched::To(text(constant)),
            model::Switched::Null => declared::Switched::Null,
            model::Switched::Configured => declared::Switched::Configured,
        };
        (text(address), value)
    };
    let sets = slice(switch.sets.iter().map(pair));
    declared::switch(when, call, sets, slice(switch.requirements().map(pair)))
}

fn change(change: &model::Change) -> declared::Change {
    match change {
        model::Change::Shrinks => declared::Change::Shrinks,
        model::Change::Grows => declared::Change::Grows,
        model::Change::Set => declared::Change::Set,
        model::Change::Unset => declared::Change::Unset,
        model::Change::Between { from, to } => declared::Change::Between(texts(from), texts(to)),
    }
}

pub(crate) fn soft_delete(sign: &model::SoftDelete) -> &'static declared::SoftDelete {
    leak(declared::deleted_at(text(&sign.field), texts(&sign.values)))
}

fn element(element: &model::Element) -> declared::Element {
    let pointers = |pair: &[String; 2]| leak(pair.each_ref().map(|pointer| text(pointer)));
    declared::element(text(&element.at))
        .parent(text(&element.parent))
        .moved(slice(element.moved.iter().map(pointers)))
}
