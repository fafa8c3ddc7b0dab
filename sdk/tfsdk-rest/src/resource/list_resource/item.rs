//! Converts one element of a list to a result of `terraform query`. For `list` with `stand = "north"`:
//!
//! | Element | Identity | Further request |
//! | --- | --- | --- |
//! | `{"id": 7, "name": "Tea"}` | `stand = "north"`, `id = 7` | With `include_resource`, a read if attributes are missing |
//! | `{"self": "/stands/north/drinks/7"}` | The same | A read that confirms the id |
//! | One that is marked as deleted, or is of another variant | No result | None |

use super::{RestListResource, named};
use crate::convergence::{Against, compare};
use crate::declaration::{self, Attribute};
use crate::exchange::elements::Element;
use crate::exchange::{Exchange, check_types};
use crate::failure::Failure;
use crate::resource::identity::evidence::{self, Evidence, Source, WHOLE_BODY};
use crate::resource::lookup::candidates;
use crate::resource::wrappers::force_destroy;
use crate::resource::wrappers::keyed_maps::Maps;
use crate::resource::wrappers::twins::add_unset_twins;
use crate::resource::{identity, read};
use crate::schema::timeouts;
use crate::value::{fill, nothing};
use crate::wire;
use crate::wire::request::path;
use crate::wire::response::{decode, is_excluded};
use tfsdk::Value;
use tfsdk::list_resource::{ListItem, ListRequest};
use tfsdk_conventions::id;

impl RestListResource {
    /// Converts an element to a result; `None` if the object is excluded or has been deleted meanwhile.
    pub(super) async fn item(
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
        let name = display_name(declaration, exchange, &state).unwrap_or_default();
        Ok(Some(ListItem {
            display_name: exchange.shown_text(name).to_string(),
            identity,
            resource: Some(self.in_terraform_schema(state)?),
            ..ListItem::default()
        }))
    }

    /// The state in the layout that users see: with blocks and maps, and with the provider's default entries, such as tags,
    /// split from the resource's own.
    fn in_terraform_schema(&self, mut state: Value) -> Result<Value, Failure> {
        let no_previous_state = &Value::Null;
        if let Some(translator) = &self.translator {
            state = translator.presented(state, no_previous_state);
        }
        for split in &self.splits {
            state = split.presented(state, no_previous_state);
        }
        add_unset_twins(self.resource.declaration, &mut state);
        force_destroy::add_unset(self.resource.declaration, &mut state);
        Maps::of(self.resource.declaration.attributes).only_presented(state)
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
    // A candidate is confirmed by comparing the object that it reads with the listed one.
    let expected = &*object;
    if let Some(found) =
        candidates::first_confirmed(declaration, exchange, &evidence, object, expected).await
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
    // Requests shorten `stands/north/drinks/7` to `7`, but not `drinks/7`, which could be an id with a slash.
    // `id_in` finds an id only in a text that fits the object's path.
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

/// The object's name or title, or else a value by which its data source finds it, such as a `username`.
fn display_name<'s>(
    declaration: &declaration::Resource,
    exchange: &Exchange<'_>,
    state: &'s Value,
) -> Option<&'s str> {
    let mut sources = exchange
        .client
        .provider
        .iter()
        .flat_map(|provider| provider.data_sources);
    let search = sources
        .find(|one| one.type_name == declaration.type_name)
        .and_then(|one| one.search);
    let searched = search.map_or(&[][..], |search| search.by);
    id::DISPLAYED.iter().chain(searched).find_map(|name| {
        let attribute =
            named(declaration.attributes, name).filter(|attribute| !attribute.sensitive)?;
        text_or_translation(state.attribute(attribute.name)?)
    })
}

/// A string, or the English text in a map of languages such as `{de = "Keller", en = "Cellar"}`, or else its first.
fn text_or_translation(value: &Value) -> Option<&str> {
    let translations = value.as_map().into_iter().flatten();
    let (english, others): (Vec<_>, Vec<_>) =
        translations.partition(|(language, _)| language.split(['-', '_']).next() == Some("en"));
    let translations = english.into_iter().chain(others).map(|(_, text)| text);
    std::iter::once(value)
        .chain(translations)
        .filter_map(Value::as_str)
        .find(|text| !text.is_empty())
}
