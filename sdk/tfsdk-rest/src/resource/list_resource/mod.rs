//! Implements the list resource of a resource type, which `terraform query` uses for `list` blocks and bulk imports.
//!
//! ```text
//! list "kiosk_drink" "all" { config { stand = "north" } }
//! GET /stands/north/drinks -> [{"id": 7, "name": "Tea"}]
//! result: identity { stand = "north", id = 7 }, display name "Tea"
//! ```
//!
//! This file has the schema of the `list` block.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which results and errors does a query get, and in which order? | `stream` |
//! | Which identity and state does one element give? | `item` |

mod item;
mod stream;

use super::lookup::in_list::in_path;
use super::wrappers::default_values::Split;
use super::wrappers::layout::Translator;
use super::{RestResource, identity};
use crate::client::Client;
use crate::declaration::{self, Attribute, Operation};
use crate::schema::{self, Sets};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::list_resource::{ListResource, ListResourceType};
use tfsdk::schema::{Presence, Schema};

/// The objects of a query with `include_resource`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ListedObjects {
    /// A read adds the attributes that the list lacks.
    Whole,
    AsListed,
}

/// The list resource types of all resources that can be listed.
pub(crate) fn types(
    resources: &'static [&'static declaration::Resource],
    objects: ListedObjects,
) -> Vec<Box<dyn ListResourceType<Client>>> {
    let mut types: Vec<Box<dyn ListResourceType<Client>>> = Vec::new();
    for resource in resources {
        if let Some(list_type) = RestListResourceType::new(resource) {
            types.push(Box::new(RestListResourceType {
                objects,
                ..list_type
            }));
        }
    }
    types
}

/// The list resource type of one managed resource type.
#[derive(Clone, Copy, Debug)]
pub struct RestListResourceType {
    declaration: &'static declaration::Resource,
    list: &'static Operation,
    objects: ListedObjects,
}

impl RestListResourceType {
    /// `None` if the resource has no list operation or no identity.
    pub fn new(declaration: &'static declaration::Resource) -> Option<Self> {
        let list = declaration.binding.list.as_ref()?;
        let mut parents = in_path(declaration, list).into_iter();
        // A `list` block has no nested arguments.
        if parents.any(|name| name.contains('.')) {
            return None;
        }
        // Terraform identifies each result by its resource identity.
        identity::schema::schema(declaration)?;
        Some(Self {
            declaration,
            list,
            objects: ListedObjects::Whole,
        })
    }
}

impl ListResourceType<Client> for RestListResourceType {
    fn type_name(&self) -> &str {
        self.declaration.type_name
    }

    /// The arguments of the `list` block: the query filters and the path parameters of the list operation.
    fn schema(&self) -> Schema {
        let declaration = self.declaration;
        let mut arguments = BTreeMap::new();
        let mut add = |name: &str, presence| {
            if let Some(attribute) = named(declaration.attributes, name) {
                let kind = schema::attribute(attribute, Sets::AsDeclared).kind;
                let mut argument = tfsdk::schema::Attribute::new(kind, presence);
                argument.description = Cow::Borrowed(attribute.doc);
                arguments.insert(Cow::Borrowed(attribute.name), argument);
            }
        };
        let query = self.list.query.iter();
        for filter in query.filter_map(|(_, value)| value.source()) {
            add(filter, Presence::Optional);
        }
        for parent in in_path(declaration, self.list) {
            if identity::is_from_provider(declaration, parent) {
                add(parent, Presence::Optional);
            } else {
                add(parent, Presence::Required);
            }
        }
        Schema::new(schema::block(arguments, declaration.doc, ""))
    }

    fn list_resource(&self, data: Option<Arc<Client>>) -> Box<dyn ListResource> {
        let layout = self.declaration.layout;
        let defaulted = self.declaration.default_values.iter().copied();
        Box::new(RestListResource {
            splits: defaulted
                .map(|name| Split::new(self.declaration.attributes, name, data.as_deref()))
                .collect(),
            resource: RestResource::new(self.declaration, data),
            list: self.list,
            objects: self.objects,
            translator: layout.map(|layout| Translator::new(self.declaration, layout)),
        })
    }
}

#[derive(Debug)]
struct RestListResource {
    resource: RestResource,
    /// Turns the declared attributes into the layout of the Terraform schema, such as blocks (see `wrappers`).
    translator: Option<Translator>,
    /// One for each collection that also gets default entries from the provider block, such as tags.
    splits: Vec<Split>,
    list: &'static Operation,
    objects: ListedObjects,
}

fn named(attributes: &'static [Attribute], name: &str) -> Option<&'static Attribute> {
    attributes.iter().find(|attribute| attribute.name == name)
}
