//! Implements the list resource of a resource type, which `terraform query` uses for `list` blocks and bulk imports.
//!
//! ```text
//! list "kiosk_drink" "all" { config { stand = "north" } }
//! GET /stands/north/drinks -> [{"id": 7, "name": "Tea"}]
//! result: identity { stand = "north", id = 7 }, display name "Tea"
//! ```
//!
//! With `include_resource`, an object whose element lacks attributes is also read on its own.

use super::identity::evidence::{self, Evidence, Source, WHOLE_BODY};
use super::lookup::candidates;
use super::lookup::in_list::in_path;
use super::wrappers::default_values::Split;
use super::wrappers::layout::Translator;
use super::{RestResource, identity, read};
use crate::client::{Client, parameters};
use crate::convergence::{Against, compare};
use crate::declaration::{self, Attribute, Extensions, Operation};
use crate::exchange::elements::{Element, Elements, Found};
use crate::exchange::{Exchange, check_types};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::schema::{self, Sets, timeouts};
use crate::value::{fill, nothing};
use crate::wire;
use crate::wire::request::path;
use crate::wire::response::{decode, is_excluded};
use async_trait::async_trait;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::list_resource::{ListItem, ListRequest, ListResource, ListResourceType, ListResults};
use tfsdk::schema::{Presence, Schema};
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::id;

/// The list resource types of all resources that can be listed.
pub(crate) fn types(
    resources: &'static [&'static declaration::Resource],
    extensions: &Extensions,
) -> Vec<Box<dyn ListResourceType<Client>>> {
    let mut types: Vec<Box<dyn ListResourceType<Client>>> = Vec::new();
    for resource in resources {
        if let Some(mut list_type) = RestListResourceType::new(resource) {
            list_type.extensions = *extensions;
            types.push(Box::new(list_type));
        }
    }
    types
}

/// The list resource type of one managed resource type.
#[derive(Clone, Copy, Debug)]
pub struct RestListResourceType {
    declaration: &'static declaration::Resource,
    list: &'static Operation,
    extensions: Extensions,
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
            extensions: Extensions::new(),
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
        let type_name = self.declaration.type_name;
        let layout = self.extensions.layout(type_name);
        let defaulted = self.extensions.defaulted(type_name);
        Box::new(RestListResource {
            splits: defaulted
                .map(|name| Split::new(self.declaration.attributes, name, data.as_deref()))
                .collect(),
            resource: RestResource::new(self.declaration, data),
            list: self.list,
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
}

#[async_trait]
impl ListResource for RestListResource {
    async fn list(&self, request: ListRequest<'_>, results: &mut ListResults) {
        if let Err(failure) = self.stream(request, results).await {
            let mut diagnostics = Diagnostics::new();
            failure.report(self.resource.cannot("list"), &mut diagnostics);
            let _ = results.report(diagnostics).await;
        }
    }
}

impl RestListResource {
    /// Sends a result for each element of the list, up to the request's limit.
    async fn stream(
        &self,
        request: ListRequest<'_>,
        results: &mut ListResults,
    ) -> Result<(), Failure> {
        let resource = &self.resource;
        let client = resource.client()?;
        let mut config = request.config.clone();
        let declaration = resource.declaration;
        // A parent that the `list` block omits, such as `project`, comes from the provider block.
        let from = declaration.binding.from_provider;
        let is_needed = |name: &str| in_path(declaration, self.list).contains(&name);
        parameters::fill_needed(client, declaration.attributes, from, &mut config, is_needed)?;
        let request = ListRequest {
            config: &config,
            ..request
        };
        let known = Known::nothing().config(request.config);
        let exchange = resource.exchange(client, request.context, known);
        let mut elements = Elements::new(&exchange, self.list, request.config, None)?;
        let mut first_failure = None;
        let mut remaining = request.limit;
        while remaining != Some(0) {
            let element = match elements.next().await? {
                Found::Element(element) => element,
                Found::Gone(failure) => {
                    return Err(failure.advise(
                        "The collection was not found. Check the arguments of \
                        the `list` block.",
                    ));
                }
                Found::End => break,
            };
            let item = match self.item(&exchange, &request, &element).await {
                Ok(Some(item)) => item,
                Ok(None) => continue,
                // An error ends the list for Terraform, so it is reported after the valid elements.
                Err(failure) if !request.include_resource => {
                    first_failure.get_or_insert(failure);
                    continue;
                }
                Err(failure) => return Err(failure),
            };
            if results.push(item).await.is_break() {
                return Ok(());
            }
            remaining = remaining.map(|remaining| remaining - 1);
        }
        if let Some(unread) = elements.unread() {
            let mut diagnostics = Diagnostics::new();
            diagnostics.warning("Incomplete list", unread);
            let _ = results.report(diagnostics).await;
        }
        first_failure.map_or(Ok(()), Err)
    }

    /// Converts an element to a result; `None` if the object is excluded or has been deleted meanwhile.
    async fn item(
        &self,
        exchange: &Exchange<'_>,
        request: &ListRequest<'_>,
        element: &Element,
    ) -> Result<Option<ListItem>, Failure> {
        let declaration = self.resource.declaration;
        let attributes = declaration.attributes;
        if is_excluded(attributes, declaration.binding.soft_delete, &element.json) {
            return Ok(None);
        }
        let locators = locating_attributes(declaration);
        let mut listed = decode(attributes, &element.json, &element.at);
        check_types(exchange, &listed)?;
        // Elements may omit the parent ids that the request contained.
        fill(&mut listed.value, &locators, request.config);
        complete_id(declaration, exchange, element, &mut listed.value).await;
        let mut state = state_from(attributes, &locators, &listed.value);

        if request.include_resource && !listed.lacks.is_empty() {
            let Some(mut whole) = read::fetch(declaration, exchange, &state).await? else {
                return Ok(None);
            };
            check_types(exchange, &whole)?;
            fill(&mut whole.value, &locators, &state);
            state = state_from(attributes, &locators, &whole.value);
        }
        // If the schema has `timeouts`, the state needs that attribute, although no response has it.
        if let Some(unset) = timeouts::given(declaration, &Value::Null) {
            timeouts::keep(&mut state, unset);
        }

        let identity = identity::schema::of_state(declaration, &state);
        if identity.is_null() {
            return Err(Failure::new(format!(
                "A listed object lacks part of its identity ({}). Report this to the provider's \
                 maintainer.",
                locators.join(", ")
            )));
        }
        let name = display_name(attributes, &state).unwrap_or_default();
        Ok(Some(ListItem {
            display_name: exchange.shown_text(name).to_string(),
            identity,
            resource: Some(self.in_terraform_schema(state)),
            ..ListItem::default()
        }))
    }

    fn in_terraform_schema(&self, mut state: Value) -> Value {
        let no_previous_state = &Value::Null;
        if let Some(translator) = &self.translator {
            state = translator.presented(state, no_previous_state);
        }
        for split in &self.splits {
            state = split.presented(state, no_previous_state);
        }
        state
    }
}

/// The identity attributes, and those that default to a provider argument.
fn locating_attributes(declaration: &'static declaration::Resource) -> Vec<&'static str> {
    let identity = wire::identity(declaration);
    let from_provider = declaration
        .binding
        .from_provider
        .iter()
        .map(|(name, _)| *name);
    let others = from_provider.filter(|name| !identity.contains(name));
    identity.iter().copied().chain(others).collect()
}

/// Finds the id of an element that has it only in a link or an undocumented property, as in `{"self": "/drinks/7"}`.
/// Each value that may be the id is tried by a read.
async fn complete_id(
    declaration: &'static declaration::Resource,
    exchange: &Exchange<'_>,
    element: &Element,
    object: &mut Value,
) {
    let Some(mut evidence) = evidence::evidence(declaration) else {
        return;
    };
    let is_configured = evidence.attribute.presence == declaration::Presence::Required;
    if is_configured || has_usable_id(&evidence, object) {
        return;
    }
    evidence.add_body(&element.json, WHOLE_BODY, Source::Id);
    // An API that returns no id at all may expect the name in its place.
    if !evidence.attribute.returned {
        evidence.add_names(object);
    }
    if let Some(found) =
        candidates::first_confirmed(declaration, exchange, &evidence, object, object).await
    {
        *object = found.state;
    }
}

/// Whether the object has an id that requests can use. They accept an absolute link, but not a short relative one such
/// as `drinks/7`.
fn has_usable_id(evidence: &Evidence, object: &Value) -> bool {
    let Some(id) = evidence.current_id(object) else {
        return false;
    };
    let is_short_relative_link =
        !path::is_link(&id) && id.matches('/').count() <= 1 && evidence.id_in(&id).is_some();
    !is_short_relative_link
}

/// The state that a read would store for `object` if only its `locators` were known.
fn state_from(
    attributes: &'static [Attribute],
    locators: &[&'static str],
    object: &Value,
) -> Value {
    let mut known = nothing(attributes);
    fill(&mut known, locators, object);
    compare(attributes, &known, object, Against::State).value
}

fn display_name<'s>(attributes: &'static [Attribute], state: &'s Value) -> Option<&'s str> {
    id::DISPLAYED.iter().find_map(|name| {
        let attribute = named(attributes, name).filter(|attribute| !attribute.sensitive)?;
        state.attribute(attribute.name)?.as_str()
    })
}

fn named(attributes: &'static [Attribute], name: &str) -> Option<&'static Attribute> {
    attributes.iter().find(|attribute| attribute.name == name)
}
