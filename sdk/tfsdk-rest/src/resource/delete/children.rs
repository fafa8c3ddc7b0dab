//! Finds the children of one type that a delete of their parent would take. For the hive 7:
//!
//! | The children's list | A child is |
//! | --- | --- |
//! | `GET /hives/7/frames` | Every element |
//! | `GET /frames?hive_id=7`, or `GET /frames` | An element whose `hive_id` is 7, since a server may ignore the filter |
//! | The same, if no element has a `hive_id` | An object whose own read has 7 there |

use crate::client::parameters;
use crate::declaration::{Cascade, Kind, Operation, Resource};
use crate::exchange::Exchange;
use crate::exchange::elements::{Elements, Found};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::resource::identity::object_key::object_key;
use crate::resource::lookup::in_list;
use crate::resource::read::{self, Lookup};
use crate::resource::{RestResource, identity};
use crate::value::{View, at, declared, elements, equal_for, fill, nothing, put, put_into, typed};
use crate::wire::request::argument;
use crate::wire::response::{decode, is_excluded};
use tfsdk::{Context, Value};

/// How often a list is read again because deletes of this run may have moved an element to an earlier page.
const MOST_REPEATS: usize = 3;

/// The search for one parent's children of one type.
pub(super) struct Children {
    resource: RestResource,
    list: &'static Operation,
    /// The child's attribute that refers to the parent.
    link: &'static str,
    /// What all these children have in common: the link, and the scope of the list.
    common: Value,
    /// The attributes that `common` has a value for.
    common_names: Vec<&'static str>,
}

/// What the list shows.
#[derive(Default)]
pub(super) struct Listed {
    pub children: Vec<Value>,
    /// The elements of a list that omits the link.
    pub undecided: Vec<Value>,
    may_have_shifted: bool,
}

impl Children {
    /// `None` if nothing can refer to the parent, whose state is `parent_state`.
    pub(super) fn of(
        parent: &RestResource,
        cascade: &Cascade,
        parent_state: &Value,
    ) -> Result<Option<Self>, Failure> {
        let client = parent.client()?;
        let mut types = client
            .provider
            .iter()
            .flat_map(|provider| provider.resources);
        let declaration = types.find(|child| child.type_name == cascade.type_name);
        let Some(declaration) = declaration.copied() else {
            return Ok(None);
        };
        let Some(list) = list_of(declaration) else {
            return Ok(None);
        };
        let attributes = declaration.attributes;
        let mut common = nothing(attributes);
        let mut common_names = Vec::new();
        for (own, of_parent) in cascade.scope.iter().chain([&cascade.link]) {
            if let Some(text) = argument(at(parent_state, of_parent)) {
                let value = typed(declared(attributes, own), own, &text);
                put_into(
                    attributes,
                    &mut common,
                    own,
                    value.unwrap_or(Value::string(text)),
                );
                common_names.push(*own);
            }
        }
        if !common_names.contains(&cascade.link.0) {
            return Ok(None);
        }
        let defaults = declaration.binding.from_provider;
        let in_path = in_list::in_path(declaration, list);
        let is_needed = |name: &str| in_path.contains(&name);
        parameters::fill_needed(client, attributes, defaults, &mut common, is_needed)?;
        common_names.extend(defaults.iter().map(|(name, _)| *name));
        // Only the elements show what a list of references has.
        common_names.retain(|name| !is_collection(declaration, name));
        Ok(Some(Self {
            resource: RestResource::new(declaration, parent.client.clone()),
            list,
            link: cascade.link.0,
            common,
            common_names,
        }))
    }

    pub(super) fn declaration(&self) -> &'static Resource {
        self.resource.declaration
    }

    /// Requests with the hooks and expressions of the children's type.
    pub(super) fn exchange<'a>(&'a self, context: &'a Context) -> Result<Exchange<'a>, Failure> {
        let known = Known::nothing().config(&self.common);
        Ok(self
            .resource
            .exchange(self.resource.client()?, context, known))
    }

    /// Reads every page of the list.
    pub(super) async fn list(&self, exchange: &Exchange<'_>) -> Result<Listed, Failure> {
        let deletions = exchange.client.deletions.of(self.declaration().type_name);
        let mut repeats = 0;
        loop {
            let deleted_before = deletions.progress();
            let listed = self.list_once(exchange).await?;
            let is_complete = !listed.may_have_shifted || deletions.progress() == deleted_before;
            if is_complete || repeats == MOST_REPEATS {
                return Ok(listed);
            }
            repeats += 1;
        }
    }

    async fn list_once(&self, exchange: &Exchange<'_>) -> Result<Listed, Failure> {
        let mut unfiltered = self.common.clone();
        put(&mut unfiltered, self.link, Value::Null);
        if is_collection(self.declaration(), self.link) {
            return self.walk(exchange, &unfiltered).await;
        }
        let needs_no_filter = self.is_link_compared() && self.has_filter();
        match self.walk(exchange, &self.common).await {
            // The filter may take another form of the key, such as a name in place of an id.
            Err(failure) if failure.is_invalid_request() && needs_no_filter => {
                self.walk(exchange, &unfiltered).await.or(Err(failure))
            }
            outcome => outcome,
        }
    }

    async fn walk(&self, exchange: &Exchange<'_>, arguments: &Value) -> Result<Listed, Failure> {
        let declaration = self.declaration();
        let (attributes, soft_delete) = (declaration.attributes, declaration.binding.soft_delete);
        let mut pages = Elements::new(exchange, self.list, arguments, None)?;
        let mut listed = Listed::default();
        let mut shows_link = false;
        // A list that does not exist has no children.
        while let Found::Element(element) = pages.next().await? {
            if is_excluded(attributes, soft_delete, &element.json) {
                continue;
            }
            let mut object = decode(attributes, &element.json, &element.at);
            let has_link = !at(&object.value, self.link).is_null();
            let is_omitted = self.link.contains('.') || object.lacks.contains(&self.link);
            let is_child = self.is_child(&object.value);
            shows_link |= has_link || !is_omitted;
            fill(&mut object.value, &self.common_names, &self.common);
            if is_child {
                listed.children.push(object.value);
            } else if !shows_link {
                listed.undecided.push(object.value);
            }
        }
        if let Some(unread) = pages.unread() {
            return Err(Failure::new(unread));
        }
        // The list has the link where there is one, so the other elements have no parent.
        if shows_link {
            listed.undecided.clear();
        }
        listed.may_have_shifted = pages.may_have_shifted();
        Ok(listed)
    }

    /// Whether the `listed` object still exists and belongs to the parent. A list may lag behind a delete or a move.
    pub(super) async fn is_confirmed(&self, exchange: &Exchange<'_>, listed: &Value) -> bool {
        let declaration = self.declaration();
        let deletions = exchange.client.deletions.of(declaration.type_name);
        if deletions.has_object(&object_key(declaration, listed)) {
            return false;
        }
        let has_read = (declaration.binding.read.iter()).any(|read| read.among.is_empty());
        if !has_read || !identity::is_complete(declaration, listed) {
            return true;
        }
        match Box::pin(read::look_up(declaration, exchange, listed)).await {
            Ok(Lookup::Absent | Lookup::NotFound(_)) => false,
            Ok(Lookup::Found(object)) => !self.has_other_parent(&object.value),
            Ok(Lookup::Denied(_)) | Err(_) => true,
        }
    }

    /// Whether the own read of an element of `undecided` shows the link to the parent.
    pub(super) async fn is_child_by_read(
        &self,
        exchange: &Exchange<'_>,
        listed: &Value,
    ) -> Result<bool, Failure> {
        let declaration = self.declaration();
        let deletions = exchange.client.deletions.of(declaration.type_name);
        if deletions.has_object(&object_key(declaration, listed)) {
            return Ok(false);
        }
        let found = Box::pin(read::fetch(declaration, exchange, listed)).await?;
        Ok(found.is_some_and(|object| self.is_child(&object.value)))
    }

    fn has_other_parent(&self, object: &Value) -> bool {
        !at(object, self.link).is_null() && !self.is_child(object)
    }

    fn is_child(&self, object: &Value) -> bool {
        if !self.is_link_compared() {
            return true;
        }
        let (wanted, found) = (at(&self.common, self.link), at(object, self.link));
        let has_same_text = |value: &Value| argument(value) == argument(wanted);
        if is_collection(self.declaration(), self.link) {
            return elements(found).iter().any(has_same_text);
        }
        let link = declared(self.declaration().attributes, self.link);
        has_same_text(found) || link.is_some_and(|link| equal_for(link, found, wanted, View::Whole))
    }

    /// False if only the request selects the children: by its path, or by a filter for a value that no response has.
    fn is_link_compared(&self) -> bool {
        let declaration = self.declaration();
        !in_list::in_path(declaration, self.list).contains(&self.link)
            && declared(declaration.attributes, self.link).is_some_and(|link| link.returned)
    }

    fn has_filter(&self) -> bool {
        let mut query = self.list.query.iter();
        query.any(|(_, value)| value.source() == Some(self.link))
    }
}

/// A read with `among` is itself a search of a list.
fn list_of(declaration: &'static Resource) -> Option<&'static Operation> {
    let read = declaration.binding.read.as_ref();
    in_list::collection(declaration).or(read.filter(|read| !read.among.is_empty()))
}

fn is_collection(declaration: &'static Resource, name: &str) -> bool {
    declared(declaration.attributes, name)
        .is_some_and(|link| matches!(link.kind, Kind::List(_) | Kind::Set(_)))
}
