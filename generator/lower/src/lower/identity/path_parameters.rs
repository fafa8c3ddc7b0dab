//! Binds each parameter of a resource's paths to an attribute. The *item* path is the one that addresses a single object.
//!
//! ```text
//! item      GET    /teams/{team}/pets/{petId}             `team` and `id`                  item_path
//! create    POST   /orgs/{org}/teams/{team}/pets          `org` becomes an argument        create_path
//! delete    DELETE /pets/{id}                             the attribute of `{petId}`       origins
//! ```

use super::Identity;
use super::origins::Origins;
use crate::diagnostic::Sink;
use crate::lower::attribute::extensions;
use crate::lower::context::Subject;
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::lower::overrides::renaming;
use crate::lower::reference::stated_path;
use crate::model::AttributeMap;
use crate::naming;
use crate::openapi::Operation;
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::id;

/// The operations whose path parameters are bound.
pub struct Paths<'a> {
    pub subject: Subject<'a>,
    pub shapes: &'a Shapes,
    pub create: &'a Operation,
    /// The operation whose path addresses the object.
    pub item: &'a Operation,
    /// The other operations whose paths need attributes. The first is the update, if the resource has one.
    pub others: [Option<&'a Operation>; 2],
    /// The attribute with `x-terraform-id`.
    pub marked: Option<String>,
}

impl Paths<'_> {
    /// Binds every path parameter to an attribute, adding those that no body has.
    pub fn bind(&self, attributes: &mut AttributeMap, sink: &mut Sink) -> Identity {
        let parents = self.create_only_parents(attributes);
        let mut identity = self.bind_item(&parents, attributes, sink);
        self.bind_create(&parents, attributes, &mut identity.bound);
        for other in self.other_operations() {
            let is_create = std::ptr::eq(other, self.create);
            let own = if is_create { &parents[..] } else { &[] };
            self.add_aliases(other, own, attributes, &mut identity.bound);
        }
        identity
    }

    /// What fills the paths of the requests, once `identity` is bound.
    pub fn origins<'b>(&'b self, identity: &'b Identity) -> Origins<'b> {
        Origins {
            subject: self.subject,
            item: self.item,
            create: self.create,
            bound: &identity.bound,
        }
    }

    /// Records the names that `other` has for the keys, except for its `own` parameters. An extension may name the attribute.
    fn add_aliases(
        &self,
        other: &Operation,
        own: &[String],
        attributes: &AttributeMap,
        bound: &mut BTreeMap<String, String>,
    ) {
        let api = self.subject.context.api;
        for (parameter, counterpart) in stated_path::counterparts(api, &other.path, &self.item.path)
        {
            let matched = extensions::matched_by(api, other, &parameter).map(|(name, _)| name);
            let counterpart = counterpart.filter(|_| !own.contains(&parameter));
            let name = matched
                .filter(|name| scalar(attributes, name))
                .or_else(|| bound.get(&counterpart?).cloned());
            if let Some(name) = name {
                bound.entry(parameter).or_insert(name);
            }
        }
    }

    /// The field as the document declares it, without field conventions: released providers chose their ids that way.
    pub fn declared(&self, wire: &str) -> Field {
        Field::named(self.shapes, wire)
    }

    /// The schema of a parameter of the operation that addresses the object.
    pub fn parameter(&self, name: &str) -> Option<&Position> {
        self.item.parameter(name)?.schema.as_ref()
    }

    pub(super) fn other_operations(&self) -> impl Iterator<Item = &Operation> {
        let others = self.others.iter().flatten().copied();
        [self.create].into_iter().chain(others)
    }

    /// The placeholder that the mapping writes in place of a parameter of the item's path.
    pub(super) fn stated(&self, parameter: &str) -> Option<String> {
        let entry = self.subject.entry?;
        [&entry.read, &entry.delete, &entry.create]
            .into_iter()
            .find_map(|step| stated_path::bound(step.as_ref(), self.item).remove(parameter))
    }

    /// The address that a `placeholder` has before the mapping's `rename` applies.
    pub(super) fn before_rename(&self, placeholder: &str, attributes: &AttributeMap) -> String {
        let entry = self.subject.entry;
        let original = entry.map(|entry| renaming::original(entry, attributes, placeholder));
        original.unwrap_or(placeholder).to_owned()
    }
}

/// Whether the root attribute `name` can be part of a path.
pub fn scalar(attributes: &AttributeMap, name: &str) -> bool {
    attributes
        .get(name)
        .is_some_and(|attribute| attribute.kind.is_string_or_number())
}

/// The name of a parent's parameter, with its collection's noun if it is only a key: `rack_id` for `/racks/{id}`.
pub(super) fn specific_name(call: &Operation, position: usize, parameter: &str) -> String {
    if id::KEYS.contains(&naming::fold(parameter).as_str()) {
        return after_collection(call, position, parameter);
    }
    parameter.to_owned()
}

/// The parameter after the noun of its collection: `rack_serial` for `/racks/{serial}`.
pub(super) fn after_collection(call: &Operation, position: usize, parameter: &str) -> String {
    let mut seen = 0;
    let mut collection = "";
    for segment in call.path.split('/') {
        match segment.starts_with('{') {
            false if !segment.is_empty() => collection = segment,
            true if seen == position => break,
            true => seen += 1,
            false => {}
        }
    }
    match naming::singular(&naming::attribute(collection).unwrap_or_default()) {
        noun if noun.is_empty() => parameter.to_owned(),
        noun => format!("{noun}_{parameter}"),
    }
}
