//! Lowers managed resources. [`from_crud`] runs these passes, and the other kinds of types reuse them:
//!
//! 1. Operations (`operation::crud`): which operations create, read, update and delete.
//! 2. Bodies (`operation::bodies`): the object in each request and response.
//! 3. Fields (`field`): where each logical value is in each body.
//! 4. Attributes (`root`, `attribute`, `union`): type, presence, sensitivity and equality.
//! 5. Identity (`identity`): the attributes that fill the path, and the source of a new id.
//! 6. Overrides (`overrides`): the mapping's `attributes` and `rules`.
//! 7. Lifecycle (`lifecycle`): update style, members, waits, deletion, hooks and layout.
//! 8. Lints (`lint`): doubts and confidence.

mod addressing;
mod association;
mod binding;
mod children;
mod delete_arguments;
mod element;
mod imported_settings;
mod json_api_copies;
mod link;
pub mod list_resource;
pub mod missing_create;
mod namesakes;
mod open_keys;
mod quiet_plans;
pub mod refresh;
mod required_inputs;
mod root;
mod secrets;
mod shown_once;
pub mod unoffered;
mod unread;
mod whole_set;

use self::binding::Binder;
use self::root::Root;
use crate::check::harm;
use crate::diagnostic::Sink;
use crate::infer::roles;
use crate::lower::attribute::extensions;
use crate::lower::context::Subject;
use crate::lower::identity::stated_keys;
use crate::lower::overrides::attribute_paths;

use crate::lower::identity::{Identity, assigned_id, id_source};
use crate::lower::lifecycle::{self, element_delete, soft_delete, update};
use crate::lower::lint;
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::operation::{import_id, keys, repeated_object};
use crate::lower::overrides::renaming;
use crate::lower::overrides::rules::Settings;
use crate::lower::schema::description;
use crate::mapping::version::Rule;
use crate::model::{
    AttributeMap, Fact, OnConflict, OnDestroy, Operations, Reason, Resource, Waiting,
};
use std::collections::BTreeMap;

/// The resource, or why the proposal cannot be one. `variant` selects one variant of a union.
pub fn lower(
    subject: Subject<'_>,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let (context, proposal, type_entry) = (subject.context, subject.proposal, subject.entry);
    let create = context
        .operation(proposal.create)
        .ok_or_else(|| missing_create::create(context, proposal))?;
    let mut resource = match type_entry.and_then(|one| Some((one, one.element.as_ref()?))) {
        Some(entry) => element::lower(subject, create, entry, sink)?,
        None if roles::is_association(context.api, proposal) => {
            association::lower(subject, create, sink)?
        }
        None if unread::applies(subject, create, variant) => {
            unread::lower(subject, create, variant, sink)?
        }
        None => from_crud(subject, &Crud::of(subject, create)?, variant, sink)?,
    };
    link::check(subject, create, &resource)?;
    if let Some(harm) = harm::changes_others(&resource).filter(|_| subject.user_entry().is_none())
        && !proposal.doubts.iter().any(|one| one.is(Fact::Harmful))
    {
        return Err(format!("`{}` {harm}", create.call()));
    }
    if subject.user_entry().is_none() {
        let delete = context.operation(proposal.delete);
        element_delete::check(context.api, create, delete, &resource)?;
    }
    lint::review(subject, &mut resource);
    Ok(resource)
}

/// Runs the passes. Identity comes after the attributes, because it chooses among them by name, type and presence.
fn from_crud<'a>(
    subject: Subject<'a>,
    crud: &Crud<'a>,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let create = crud.create;
    let item = keys::item(subject, create);
    let crud = &crud.addressed_by(item.as_ref());
    let mut bodies = Bodies::of(subject, crud, sink)?;
    let writable_key = link::make_id_writable(subject, create, &mut bodies.shapes);
    let shapes = &bodies.shapes;
    let mut root = Root::of(subject, crud, &bodies, variant, sink)?;
    let envelopes = [bodies.create.wrap.as_str(), &bodies.read_pointer];
    let resolved = stated_keys::with_resolved_id(subject, crud, envelopes, &root.attributes);
    let subject = subject.with_entry(resolved.as_ref().or(subject.entry));
    let identity = Identity::of(subject, crud, shapes, &mut root.attributes, sink);
    link::separate_id(
        subject,
        (shapes, writable_key.as_deref()),
        &identity,
        &mut root.attributes,
    );
    root.reasons.extend(identity.candidates.clone());
    let binder = Binder {
        subject,
        crud,
        bodies: &bodies,
        identity: &identity,
    };
    let mut resource = binder.resource(root.attributes, root.reasons, sink)?;
    if let Some(ids) = &bodies.whole_set {
        whole_set::settle(subject, crud, ids, &mut resource, sink);
    }
    delete_arguments::add(subject, crud.delete, &mut resource);
    required_inputs::add(subject, crud, &bodies, &mut resource);
    soft_delete::decide(subject, &bodies, &mut resource, sink);
    id_source::decide(subject, crud, shapes, &identity, &mut resource, sink);
    assigned_id::withhold(subject, crud, shapes, &root.settings, &mut resource);
    if subject
        .context
        .mapping
        .follows(Rule::ConventionalOperations)
    {
        update::keep_create_only(&resource.operations, &mut resource.attributes);
    }
    namesakes::separate(subject, shapes, &mut resource);
    open_keys::show(subject, &mut resource);
    shown_once::add(subject, crud, shapes, &mut resource);
    secrets::mark_in_context(subject, create, &mut resource);
    let completed = root.settings.completed(&resource.attributes);
    let subject = subject.with_entry(completed.as_ref().or(subject.entry));
    apply_overrides(subject, &root.settings, &mut resource, sink);
    secrets::mark_copies(subject, &mut resource.attributes);
    secrets::mark_reshaped(subject, create, &root.settings, &mut resource);
    let mut entry = subject.entry.cloned();
    entry
        .iter_mut()
        .for_each(|entry| attribute_paths::resolve(entry, &resource.attributes));
    let subject = subject.with_entry(entry.as_ref());
    lifecycle::decide(subject, crud, &bodies, &mut resource, sink);
    children::leave_alone(subject, crud, &mut resource);
    imported_settings::keep(subject, crud, &mut resource);
    update::note_kept_secrets(crud.update, shapes, &mut resource);
    binder.addressing().complete(&mut resource);
    import_id::add_path_of_list(subject, &mut resource, sink);
    bodies.envelopes.send_options(subject, &mut resource);
    repeated_object::settle(subject, crud, &mut resource);
    required_inputs::send(subject, crud, &mut resource);
    stated_keys::settle_envelopes(&mut resource);
    lint::requests::report(subject, crud, &resource, sink);
    lint::paths::report_attributes(subject, shapes, &resource, sink);
    quiet_plans::apply(subject, &root.settings, &mut resource);
    resource.description = describe(subject, crud, &bodies);
    resource.deprecated = description::deprecation(create.deprecated);
    Ok(resource)
}

/// A resource whose lifecycle is yet to be decided.
fn draft(
    subject: Subject<'_>,
    attributes: AttributeMap,
    operations: Operations,
    import: Vec<String>,
    reasons: Vec<Reason>,
) -> Resource {
    let on_conflict = subject
        .entry
        .and_then(|entry| entry.identity.on_conflict.as_ref());
    Resource {
        at: subject.proposal.at.clone(),
        attributes: attributes.into(),
        operations,
        import,
        reasons,
        on_conflict: on_conflict.map_or(OnConflict::AsAnswered, |mapped| mapped.value),
        on_destroy: OnDestroy::Delete,
        description: String::new(),
        deprecated: String::new(),
        from_provider: BTreeMap::new(),
        state: Default::default(),
        protected_by: String::new(),
        versions: BTreeMap::new(),
        owns_listed: Vec::new(),
        soft_delete: None,
        waiting: Waiting::default(),
        find: None,
        element: None,
        doubts: Vec::new(),
        schema_version: 0,
        hooks: Vec::new(),
    }
}

/// Applies the mapping's `attributes` and `rules`. Later passes see the final names.
fn apply_overrides(
    subject: Subject<'_>,
    settings: &Settings<'_>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    resource
        .reasons
        .extend(settings.apply(&mut resource.attributes, sink));
    if let Some(entry) = subject.entry {
        renaming::follow(resource, entry);
    }
}

fn describe(subject: Subject<'_>, crud: &Crud<'_>, bodies: &Bodies<'_>) -> String {
    let (api, mapping) = (subject.context.api, subject.context.mapping);
    let object = api.schema(&bodies.position);
    let is_only_a_title = object.description.split(' ').count() < 6;
    let of_tag = (is_only_a_title && mapping.follows(Rule::PublishableAttributes))
        .then(|| description::of_tag(api, crud.create, &subject.proposal.name));
    let with_title = |text: String| match object.description.trim() {
        "" => text,
        title => format!("{title}\n\n{text}"),
    };
    let texts = [
        extensions::description(&object),
        of_tag.flatten().map(with_title).unwrap_or_default(),
        object.description.clone(),
        description::subject(&crud.reading.call.summary),
        description::subject(&crud.create.summary),
    ];
    let mut texts = texts.iter().map(|text| description::clean(text));
    texts.find(|text| !text.is_empty()).unwrap_or_default()
}
