//! Implements the list resource of a resource type, which `terraform query` uses for `list` blocks and bulk imports.

use super::create::confirm;
use super::identity::evidence::{self, Source};
use super::lookup::in_list::in_path;
use super::wrappers::default_values::Split;
use super::wrappers::layout::Translator;
use super::{RestResource, read};
use crate::client::{Client, parameters};
use crate::convergence::{Against, compare};
use crate::declaration::{self, Attribute, Extensions, Operation};
use crate::exchange::elements::{Element, Elements, Found};
use crate::exchange::{Exchange, check_types};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::schema::{self, Sets, timeouts};
use crate::value::{fill, look_up, nothing};
use crate::wire::identity;
use crate::wire::request::{argument, path};
use crate::wire::response::decode;
use async_trait::async_trait;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::list_resource::{ListItem, ListRequest, ListResource, ListResourceType, ListResults};
use tfsdk::schema::{Presence, Schema};
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::id;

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
        super::identity::schema::schema(declaration).map(|_| Self {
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

    /// The arguments of the `list` block: the path parameters and the query filters of the list operation.
    fn schema(&self) -> Schema {
        let declaration = self.declaration;
        let parents = in_path(declaration, self.list).into_iter();
        let filters = self
            .list
            .query
            .iter()
            .filter_map(|(_, value)| value.source());
        let may_lack = |name: &str| {
            let mut provided = declaration.binding.from_provider.iter();
            match provided.any(|(known, _)| *known == name) {
                true => Presence::Optional,
                false => Presence::Required,
            }
        };
        let all = filters
            .map(|name| (name, Presence::Optional))
            .chain(parents.map(|name| (name, may_lack(name))));
        let attributes: BTreeMap<_, _> = all
            .filter_map(|(name, presence)| {
                let attribute = named(declaration.attributes, name)?;
                let kind = schema::attribute(attribute, Sets::AsDeclared).kind;
                let mut argument_schema = tfsdk::schema::Attribute::new(kind, presence);
                argument_schema.description = Cow::Borrowed(attribute.doc);
                Some((Cow::Borrowed(attribute.name), argument_schema))
            })
            .collect();
        Schema::new(schema::block(attributes, declaration.doc, ""))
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
    translator: Option<Translator>,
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
    async fn stream(
        &self,
        request: ListRequest<'_>,
        results: &mut ListResults,
    ) -> Result<(), Failure> {
        let resource = &self.resource;
        let client = resource.client()?;
        let mut config = request.config.clone();
        let declared = resource.declaration;
        let from = declared.binding.from_provider;
        let is_needed = |name: &str| in_path(declared, self.list).contains(&name);
        parameters::fill_needed(client, declared.attributes, from, &mut config, is_needed)?;
        let request = ListRequest {
            config: &config,
            ..request
        };
        let known = Known::nothing().config(request.config);
        let exchange = resource.exchange(client, request.context, known);
        let mut elements = Elements::new(&exchange, self.list, request.config, None)?;
        let mut first_failure = None;
        let mut wanted = request.limit;
        while wanted != Some(0) {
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
            wanted = wanted.map(|wanted| wanted - 1);
        }
        if let Some(unread) = elements.unread() {
            let mut diagnostics = Diagnostics::new();
            diagnostics.warning("Incomplete list", unread);
            let _ = results.report(diagnostics).await;
        }
        first_failure.map_or(Ok(()), Err)
    }

    /// Finds the id of an element that has it in a link or an undocumented property.
    async fn complete_id(&self, exchange: &Exchange<'_>, element: &Element, object: &mut Value) {
        let resource = &self.resource;
        let Some(mut evidence) = evidence::evidence(resource.declaration)
            .filter(|id| id.attribute.presence != declaration::Presence::Required)
        else {
            return;
        };
        // Paths accept an absolute link as an id, but not a relative one such as `drinks/7`.
        let id = look_up(object, evidence.name).and_then(argument);
        if id.is_some_and(|id| {
            path::is_link(&id) || id.matches('/').count() > 1 || evidence.id_in(&id).is_none()
        }) {
            return;
        }
        evidence.add_body(&element.json, "", Source::Id);
        if !evidence.attribute.returned {
            evidence.add_names(object);
        }
        if let Some(found) =
            confirm::first_confirmed(resource.declaration, exchange, &evidence, object, object)
                .await
        {
            *object = found.state;
        }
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
        if crate::wire::response::is_excluded(
            attributes,
            declaration.binding.soft_delete,
            &element.json,
        ) {
            return Ok(None);
        }
        let mut names = identity(declaration);
        let provided = declaration
            .binding
            .from_provider
            .iter()
            .map(|(name, _)| *name);
        names.extend(Vec::from_iter(
            provided.filter(|name| !names.contains(name)),
        ));
        let mut decoded = decode(attributes, &element.json, &element.at);
        check_types(exchange, &decoded)?;
        // Elements may omit the parent ids that the request contained.
        fill(&mut decoded.value, &names, request.config);
        self.complete_id(exchange, element, &mut decoded.value)
            .await;
        let mut state = state_from(attributes, &names, &decoded.value);
        if request.include_resource && !decoded.lacks.is_empty() {
            let Some(mut whole) = read::fetch(self.resource.declaration, exchange, &state).await?
            else {
                return Ok(None);
            };
            check_types(exchange, &whole)?;
            fill(&mut whole.value, &names, &state);
            state = state_from(attributes, &names, &whole.value);
        }
        if let Some(limits) = timeouts::given(declaration, &Value::Null) {
            timeouts::keep(&mut state, limits);
        }
        let identity = super::identity::schema::of_state(declaration, &state);
        if identity.is_null() {
            return Err(Failure::new(format!(
                "A listed object lacks part of its identity ({}). Report this to the provider's \
                 maintainer.",
                names.join(", ")
            )));
        }
        let mut known = id::DISPLAYED.iter().filter_map(|name| {
            let attribute = named(attributes, name).filter(|one| !one.sensitive)?;
            state.attribute(attribute.name)?.as_str()
        });
        Ok(Some(ListItem {
            display_name: exchange
                .shown_text(known.next().unwrap_or_default())
                .to_string(),
            identity,
            resource: Some(self.presented(state)),
            ..ListItem::default()
        }))
    }

    fn presented(&self, mut state: Value) -> Value {
        if let Some(translator) = &self.translator {
            state = translator.presented(state, &Value::Null);
        }
        let splits = self.splits.iter();
        splits.fold(state, |state, split| split.presented(state, &Value::Null))
    }
}

fn named(attributes: &'static [Attribute], name: &str) -> Option<&'static Attribute> {
    attributes.iter().find(|attribute| attribute.name == name)
}

/// The state that a read would store for `answer` if only the identity were known.
fn state_from(attributes: &'static [Attribute], names: &[&'static str], answer: &Value) -> Value {
    let mut known = nothing(attributes);
    fill(&mut known, names, answer);
    compare(attributes, &known, answer, Against::State).value
}

/// The list resource types of all resources that can be listed.
pub(crate) fn types(
    resources: &'static [&'static declaration::Resource],
    extensions: &Extensions,
) -> Vec<Box<dyn ListResourceType<Client>>> {
    let listed = resources
        .iter()
        .filter_map(|resource| RestListResourceType::new(resource));
    let laid_out = listed.map(|listed| RestListResourceType {
        extensions: *extensions,
        ..listed
    });
    laid_out.map(|listed| Box::new(listed) as _).collect()
}
