//! Infers how to rename an object whose name is its id, so that a new name does not force replacement: by the update's
//! `name` or `new_name`, or by an operation at a subpath.

use super::subpaths::update_in_place;
use super::then::FollowUps;
use crate::infer::{self, Form, prose};
use crate::lexicon::values;
use crate::lower::decided;
use crate::model::{self, AttributeMap, Kind, Operations, Presence, Returned, Sent};
use crate::naming;
use crate::openapi::{Method, Operation, Property, Schema};
use serde_json::json;
use tfsdk_conventions::id;

impl<'a> FollowUps<'a> {
    /// Tries the three ways below in order. The first that applies makes the name updatable, and may add a follow-up
    /// request.
    pub(super) fn infer_rename(&self, operations: &mut Operations, attributes: &mut AttributeMap) {
        let Some((name, key)) = self.chosen_key(operations, attributes) else {
            return;
        };
        let _ = self
            .by_same_property(&name, operations, attributes)
            .or_else(|| self.by_new_name((&name, &key), operations, attributes))
            .or_else(|| self.at_own_path((&name, &key), operations, attributes));
    }

    /// The attribute that the user chooses as the id and whose change replaces the object, and its last word.
    fn chosen_key(
        &self,
        operations: &Operations,
        attributes: &AttributeMap,
    ) -> Option<(String, String)> {
        let read = operations.direct_read()?;
        let name = read
            .path_parameters
            .get(&infer::parameters(&read.path).pop()?)?;
        let attribute = attributes.get(name)?;
        let key = name.rsplit('_').next()?;
        let is_name =
            id::is_name(key) || key.ends_with("name") || *name == self.subject.proposal.noun;
        let is_chosen = attribute.replaces && attribute.presence == Presence::Required;
        let key = if *name == self.subject.proposal.noun {
            "name"
        } else {
            key
        };
        (self.subject.proposal.form == Form::Item
            && is_name
            && is_chosen
            && attribute.kind == Kind::String)
            .then(|| (name.clone(), key.to_owned()))
    }

    /// Renames by the update's own `name` property, if the update has a separate schema or describes it as a new name.
    fn by_same_property(
        &self,
        name: &str,
        operations: &Operations,
        attributes: &mut AttributeMap,
    ) -> Option<()> {
        let (update, create) = (operations.update.as_ref()?, &operations.create);
        let (attribute, body) = (attributes.get_mut(name)?, self.shapes.update.as_ref()?);
        let property = body.property(&attribute.request_property())?;
        let schema = self.subject.context.api.schema(&property.schema);
        // A body that just repeats the object is no evidence of renaming.
        let mut others = [&self.shapes.create, &self.shapes.read]
            .into_iter()
            .flatten();
        let has_own_schema =
            !property.required && others.all(|other| other.position != body.position);
        let in_create = self
            .shapes
            .create
            .as_ref()
            .is_some_and(|one| one.property(&property.name).is_some());
        let is_upsert = (update.method, &update.path) == (create.method, &create.path);
        if is_upsert || is_fixed(&schema) || attribute.returned == Returned::Never {
            return None;
        }
        if !(has_own_schema && !in_create || is_described_as_new(&schema)) {
            return None;
        }
        attribute.sent = if in_create {
            Sent::Always
        } else {
            Sent::OnUpdate
        };
        update_in_place(
            attribute,
            "the update accepts a new value, so a rename keeps the object".to_owned(),
        );
        Some(())
    }

    /// Renames by the update's `new_name` property: in the update itself, or in a follow-up request that sends nothing
    /// else, which only a partial update allows.
    fn by_new_name(
        &self,
        (name, key): (&str, &str),
        operations: &mut Operations,
        attributes: &mut AttributeMap,
    ) -> Option<()> {
        let context = self.subject.context;
        let update = context.operation(self.subject.proposal.update)?;
        let (call, body) = (operations.update.as_ref()?, self.shapes.update.as_ref()?);
        let property = body
            .properties()
            .iter()
            .find(|one| is_new(one, name, key))?;
        let new_name = naming::attribute(&property.name).ok()?;
        if decided::has_attribute_entry(self.subject.entry, &new_name)
            || call.mask.is_some()
            || !matches!(call.body, model::Body::ByMethod | model::Body::Changed)
        {
            return None;
        }
        let is_in_create = |one: &Schema| one.property(&property.name).is_some();
        let in_create = self.shapes.create.as_deref().is_some_and(|one| {
            is_in_create(one)
                || attributes
                    .get(name)
                    .is_some_and(|key| one.property(&key.request_property()).is_some())
        });
        let has_both = body
            .property(&attributes.get(name)?.request_property())
            .is_some();
        if !in_create && !has_both {
            let attribute = attributes.get_mut(name)?;
            attribute.sent = Sent::OnUpdate;
            attribute.sent_at = infer::json_pointer::of(&[&property.name]);
        } else if call.method != model::Method::Put
            && call.wraps.is_empty()
            && !needs_more(body, property)
            && !property.required
        {
            let then = self.on_update(
                update,
                &json!({&property.name: format!("{{{name}}}")}),
                attributes,
            )?;
            operations.then.push(then);
        } else {
            return None;
        }

        attributes.remove(&new_name);

        let because = format!("the update renames the object by `{}`", property.name);
        update_in_place(attributes.get_mut(name)?, because);
        Some(())
    }

    /// Renames by a follow-up request to `POST /pets/{name}/rename` or `PUT /pets/{name}/name`.
    fn at_own_path(
        &self,
        (name, key): (&str, &str),
        operations: &mut Operations,
        attributes: &mut AttributeMap,
    ) -> Option<()> {
        let api = self.subject.context.api;
        let places = ["rename", key].into_iter().flat_map(|segment| {
            [Method::Post, Method::Put, Method::Patch].map(|method| (method, segment))
        });
        let with_property = |operation: &'a Operation| {
            let body = infer::flat(api, operation.body()?.schema.as_ref()?);
            let is_new_name =
                |one: &&Property| is_new(one, name, key) || naming::fold(&one.name) == key;
            let property = body.properties().iter().find(is_new_name)?;
            (!needs_more(&body, property)).then(|| (operation, property.name.clone()))
        };
        let mut found = places.filter_map(|(method, segment)| self.below(method, segment));
        let (operation, property) = found.find_map(with_property)?;
        let then = self.on_update(
            operation,
            &json!({property: format!("{{{name}}}")}),
            attributes,
        )?;
        operations.then.push(then);
        update_in_place(
            attributes.get_mut(name)?,
            format!("`{}` renames the object", operation.call()),
        );
        Some(())
    }
}

/// `new_name` or `newBucketName`, for the attribute `bucket_name`.
fn is_new(property: &Property, name: &str, key: &str) -> bool {
    let folded = naming::fold(&property.name);
    let rest = folded.strip_prefix("new");
    rest.is_some_and(|rest| rest == key || rest == naming::fold(name))
}

fn needs_more(body: &Schema, property: &Property) -> bool {
    let mut properties = body.properties().iter();
    properties.any(|one| one.required && one.name != property.name)
}

fn is_fixed(schema: &Schema) -> bool {
    let text = schema.description.to_ascii_lowercase();
    let denials = values::FIXED_NAME;
    schema.read_only
        || schema.create_only
        || prose::is_immutable(&schema.description)
        || denials.iter().any(|phrase| text.contains(phrase))
}

fn is_described_as_new(schema: &Schema) -> bool {
    let text = schema.description.to_ascii_lowercase();
    text.contains("new name") || text.contains("rename")
}
