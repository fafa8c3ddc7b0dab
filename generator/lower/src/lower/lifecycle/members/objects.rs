//! Lowers an entry of `members` whose elements are objects: finds the object in each request, builds the list attribute
//! from those schemas, and binds the requests to its members.

use super::super::then::FollowUps;
use super::Listing;
use super::bodies::{ElementCall, Names, object_in};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::field::secrets;
use crate::lower::operation::further_reads::refuse;
use crate::lower::reference::lookup;
use crate::mapping::{MembersMapping, OperationMapping};
use crate::model::{AttributeMap, Then};
use crate::openapi::{Method, Property, Schema, Shape};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::placeholder::{self, ElementEdit};

/// The schemas of an element.
pub(super) struct Schemas {
    pub add: Schema,
    pub update: Option<Schema>,
    pub read: Schema,
    /// The secrets that only the response to `add` has. `read` has them too.
    pub shown_once: Vec<Property>,
}

impl<'a> FollowUps<'a> {
    /// Whether the elements are objects, and not only their keys: the entry has a key for objects, or `add` needs more
    /// than one value.
    pub(super) fn has_objects(
        &self,
        (name, entry): (&str, &MembersMapping),
        attributes: &AttributeMap,
    ) -> bool {
        let api = self.subject.context.api;
        let names_member = |address: &str| {
            let rest = address.split_once('.').filter(|(list, _)| *list == name);
            rest.is_some_and(|(_, rest)| !rest.starts_with('*'))
        };
        let is_of_objects = |call: &OperationMapping| {
            let in_path = call.named().unwrap_or_default().split('/');
            let mut all = in_path.filter_map(placeholder::address);
            call.template().is_some_and(placeholder::has_others)
                || all.any(names_member)
                || call.placeholders().any(names_member)
        };
        let needs_more = || {
            let sink = &mut Sink::default();
            let add = &api.operations[lookup::find(api, &entry.add, sink)?];
            let scalar = self.edit(
                (name, "added"),
                (add, &entry.add),
                &mut attributes.clone(),
                sink,
            );
            Some(scalar.is_none() && add.method != Method::Delete && add.body().is_some())
        };
        entry.update.is_some()
            || entry.id.is_some()
            || [&entry.add, &entry.remove].into_iter().any(is_of_objects)
            || entry.key.is_some() && entry.add.body.is_none() && needs_more() == Some(true)
    }

    /// Adds the list `name`, and returns the requests that add, update and remove one of its objects.
    pub(super) fn objects(
        &self,
        (name, entry): (&str, &'a MembersMapping),
        listing: &Listing<'a>,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Option<Vec<Then>> {
        let read = infer::flat(self.subject.context.api, &listing.element);
        if read.properties().is_empty() {
            sink.push(
                Diagnostic::error(
                    Code::MappingValue,
                    format!("the elements of `{name}` are not objects with properties"),
                )
                .at(&entry.position, "")
                .help("for strings or numbers, keep only `list`, `add` and `remove`; or describe the elements in an overlay"),
            );
            return None;
        }
        let names = Names::of(self, (name, entry), &read);
        let add = self.element_call(&entry.add, ElementEdit::Add, &names, sink);
        let remove = self.element_call(&entry.remove, ElementEdit::Remove, &names, sink);
        let update = match &entry.update {
            Some(update) => Some(self.element_call(update, ElementEdit::Put, &names, sink)?),
            None => None,
        };
        let (add, remove) = (add?, remove?);
        let schemas = self.element_schemas(attributes, (&add, update.as_ref()), &names);
        let mut list = self.object_list((name, entry), listing, &schemas, attributes, sink)?;
        let mut requests = Vec::new();
        for call in [&add].into_iter().chain(&update).chain([&remove]) {
            requests.push(self.bind((call, &add), &names, &mut list, attributes, sink));
        }
        let requests = requests.into_iter().collect::<Option<_>>()?;
        attributes.insert(name.to_owned(), list.into_attribute());
        Some(requests)
    }

    fn element_call(
        &self,
        entry: &'a OperationMapping,
        edit: ElementEdit,
        names: &Names<'_>,
        sink: &mut Sink,
    ) -> Option<ElementCall<'a>> {
        let api = self.subject.context.api;
        let operation = &api.operations[lookup::find(api, entry, sink)?];
        let (problem, help) = match (operation.method, edit) {
            (Method::Delete, ElementEdit::Add) => {
                ("cannot add a member", "swap `add` and `remove`")
            }
            (Method::Delete, ElementEdit::Put) => (
                "cannot update a member",
                "name the operation that changes one, or remove `update`",
            ),
            _ => return ElementCall::of(self, (operation, entry), edit, names, sink),
        };
        refuse(operation, entry, problem, help, sink);
        None
    }

    fn element_schemas(
        &self,
        attributes: &AttributeMap,
        (add, update): (&ElementCall<'_>, Option<&ElementCall<'_>>),
        names: &Names<'_>,
    ) -> Schemas {
        let api = self.subject.context.api;
        let mut added = add.schema(api, names);
        // The first elements go in the parent's create, which may take or require more of them.
        if let Some(first) = self.created_element(attributes, names.list) {
            let mut further = first.properties().to_vec();
            further.retain(|one| !names.is_supplied(one, ElementEdit::Add));
            extend(&mut added, further);
        }
        let update = update.map(|call| match call.is_json_patch {
            true => added.clone(),
            false => call.schema(api, names),
        });
        let response = add.operation.success();
        let response =
            response.map(|schema| infer::flat(api, &object_in(api, schema, names.read).1));
        let mut shown_once =
            Vec::from_iter(response.iter().flat_map(|one| one.properties()).cloned());
        shown_once.retain(|one| {
            let is_new = |schema: &Schema| schema.property(&one.name).is_none();
            secrets::is_secret_key(&one.name) && is_new(names.read) && is_new(&added)
        });
        shown_once.iter_mut().for_each(|one| one.required = false);
        let mut read = names.read.clone();
        extend(&mut read, shown_once.clone());
        Schemas {
            add: added,
            update,
            read,
            shown_once,
        }
    }

    /// The property in which `request` of the parent has the list `name` as one of objects.
    pub(super) fn list_in(
        &self,
        request: Option<&Rc<Schema>>,
        attributes: &AttributeMap,
        name: &str,
    ) -> Option<Property> {
        let (api, known) = (self.subject.context.api, attributes.get(name)?);
        known.kind.object()?;
        let property = json_pointer::property(api, request?, &known.request_path())?;
        let schema = infer::flat(api, &property.schema);
        (matches!(schema.shape, Shape::Array(Some(_))) && !schema.read_only).then_some(property)
    }

    fn created_element(&self, attributes: &AttributeMap, name: &str) -> Option<Rc<Schema>> {
        let api = self.subject.context.api;
        let list = self.list_in(self.shapes.create.as_ref(), attributes, name)?;
        let element = json_pointer::schema_at(api, &list.schema, "/*")?;
        Some(infer::flat(api, &element))
    }
}

/// Adds the `properties` that the object lacks. One that it has becomes required if the other is.
pub(super) fn extend(schema: &mut Schema, properties: Vec<Property>) {
    let Shape::Object(object) = &mut schema.shape else {
        return;
    };
    for new in properties {
        match object
            .properties
            .iter_mut()
            .find(|one| one.name == new.name)
        {
            Some(known) => known.required |= new.required,
            None => object.properties.push(new),
        }
    }
    object.properties.order_by(|a, b| a.name.cmp(&b.name));
}
