//! Searches a JSON body for the values that may be the id of an object, and adds them to its [`Evidence`]. For a
//! `kiosk_drink` at `/drinks/{id}`:
//!
//! | Body | Candidate |
//! | --- | --- |
//! | `{"id": 7}`, `{"data": {"id": 7}}` | 7, from the `source_of_id` that the caller gives |
//! | `{"drink": {"id": 7}}` | 7, as `Id` |
//! | `{"self": "/drinks/7"}` | 7, as `Link` |
//! | `{"drink_id": 7}`, `{"anything": {"id": 7}}`, `7` | 7, as `Hint` |
//! | `{"name": "Tea", "owner": {"id": 3}}` | None |
//!
//! `source_of_id` says how far a property named `id` is trusted: `Id` in a description of the object, and `Hint` in one
//! that may be of a task. Names are compared *folded*: without case and separators.

use super::evidence::{Evidence, Source};
use crate::declaration::Presence;
use crate::value::pointer;
use crate::wire::response;
use tfsdk::value::json::Json;
use tfsdk_conventions::{envelope, fold, id};

/// How many levels of a response are searched.
const MAX_DEPTH: usize = 4;

/// A property of a JSON object, with what its siblings show.
struct Property {
    /// The folded name.
    name: String,
    /// Whether users can configure it.
    is_argument: bool,
    is_only_property: bool,
    is_beside_id: bool,
}

impl Evidence {
    /// Adds the candidates in a body, first those in the object at the JSON pointer `unwraps`.
    pub(crate) fn add_body(&mut self, json: &Json, unwraps: &str, source_of_id: Source) {
        // For `/items/0`, the search starts at `/items`, and enters the list only if it has a single element.
        let unwraps = unwraps.split("/0").next().unwrap_or_default();
        if !unwraps.is_empty()
            && let Some(object) = response::unwrap(json, unwraps)
        {
            self.search(object, &pointer::of(unwraps), source_of_id);
        }
        match json {
            Json::String(_) | Json::Number(_) => {
                self.add_scalar("id", json, "/".to_owned(), Source::Hint)
            }
            _ => self.search(json, "", source_of_id),
        }
    }

    /// Adds the candidates in `json`, which is at the pointer `at`. Secrets are never candidates.
    fn search(&mut self, json: &Json, at: &str, source_of_id: Source) {
        if at.matches('/').count() > MAX_DEPTH {
            return;
        }
        let members = match json {
            Json::Array(only) if only.len() == 1 => {
                return self.search(&only[0], &format!("{at}/0"), source_of_id);
            }
            Json::Object(members) => members,
            _ => return,
        };
        let has_id = members
            .keys()
            .any(|key| id::OPAQUE.contains(&fold(key).as_str()));
        for (key, value) in members {
            let mut attributes = self.resource.attributes.iter();
            let attribute = attributes
                .find(|attribute| attribute.name == key || attribute.wire.in_response() == key);
            if attribute.is_some_and(|attribute| attribute.sensitive || attribute.write_only) {
                continue;
            }
            let property = Property {
                name: fold(key),
                is_argument: attribute
                    .is_some_and(|attribute| attribute.presence != Presence::Computed),
                is_only_property: members.len() == 1,
                is_beside_id: has_id,
            };
            let pointer = format!("{at}{}", pointer::of(key));
            if matches!(value, Json::String(_) | Json::Number(_)) {
                // An argument may refer to another object of the same type.
                let source = if property.is_argument {
                    Source::Hint
                } else {
                    source_of_id
                };
                self.add_scalar(&property.name, value, pointer, source);
            } else if let Some(source) = self.source_inside(&property, source_of_id) {
                self.search(value, &pointer, source);
            }
        }
    }

    /// The `source_of_id` inside a nested object. `None` if that describes something else, as `owner` does.
    fn source_inside(&self, property: &Property, source_outside: Source) -> Option<Source> {
        let name = &property.name;
        if property.is_argument {
            // Servers that store free-form documents, such as `data`, put the id into the document.
            let is_document = envelope::is_generic(name) && !property.is_beside_id;
            return is_document.then_some(source_outside);
        }
        // `{"drink": {"id": 7}}` names the object, even inside a task.
        if self.names_resource_type(name) || name == "result" {
            return Some(Source::Id);
        }
        // These are properties such as `data`, `metadata` and `links`.
        if envelope::may_hold_id(name) {
            return Some(source_outside);
        }
        // The only property of an object may be an envelope with an unusual name.
        property.is_only_property.then_some(Source::Hint)
    }

    /// Adds a string or number if it is a link to such an object, or if its property `name` suggests an id.
    fn add_scalar(&mut self, name: &str, value: &Json, pointer: String, source_of_id: Source) {
        let Some(text) = value.scalar_text() else {
            return;
        };
        if let Some(id) = self.id_in(&text) {
            let is_self = id::is_self_link(name) && source_of_id == Source::Id;
            let source = if is_self { Source::Link } else { Source::Hint };
            self.add(id, source, pointer);
        } else if id::in_responses().any(|id| id == name) {
            self.add(text, source_of_id, pointer);
        } else if self.is_qualified_id(name) || name == fold(self.parameter) {
            self.add(text, Source::Hint, pointer);
        }
    }

    /// True for `drinkid` and `resourceid`, and false for `ownerid`.
    fn is_qualified_id(&self, name: &str) -> bool {
        let mut prefixes = id::in_responses().filter_map(|id| name.strip_suffix(id));
        prefixes.any(|prefix| {
            self.names_resource_type(prefix)
                || matches!(prefix, "resource" | "object" | "entity" | "target")
        })
    }

    /// True for `drink` if the type is `kiosk_drink`. One or two letters would match by chance.
    fn names_resource_type(&self, name: &str) -> bool {
        name.len() > 2 && fold(self.resource.type_name).ends_with(name)
    }
}
