//! Collects and ranks the values in a response that may be an object's id (*candidates*), for when the id is not where
//! the declaration expects it. `lookup::candidates` then reads by them. For an object at `/drinks/{id}`:
//!
//! | In the response | Candidate | [`Source`] |
//! | --- | --- | --- |
//! | `Location: /drinks/7`, or `{"self": "/drinks/7"}` | 7 | `Link` |
//! | `{"id": 8}`, or `{"drink": {"uuid": 8}}` | 8 | `Id` |
//! | `{"drink_id": 9}`, or `Location: /tasks/9` | 9 | `Hint` |
//! | Nothing, and the configuration has `name = "tea"` | tea | `Name` |
//!
//! `unwraps` is the JSON pointer of the object in a body. Names are compared *folded*: without case and separators.

use super::likeness::Likeness;
use crate::declaration::{Attribute, Operation, Presence, Resource};
use crate::failure::Place;
use crate::resource::identity;
use crate::value::{declared, from_text, look_up, pointer, put_into};
use crate::wire::request::{argument, parameter_attribute, path};
use crate::wire::{location, response};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::{envelope, fold, id};

/// The `unwraps` of a body that has the object at its root.
pub(crate) const WHOLE_BODY: &str = "";

/// How many levels of a response are searched.
const MAX_DEPTH: usize = 4;

/// How directly a value points at the object; the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Source {
    /// A URL of the object itself.
    Link,
    /// A property that is named like its id.
    Id,
    /// A value that may belong to another object, such as the id of a task.
    Hint,
    /// A configured name.
    Name,
}

impl Source {
    /// Whether a candidate from this source is accepted, given how the object that it reads compares with the expected
    /// one. A weaker source needs more agreement.
    pub(crate) fn is_confirmed_by(self, likeness: Likeness) -> bool {
        match self {
            Self::Link => true,
            Self::Id if likeness.different == 0 => true,
            Self::Id => likeness.same > likeness.different && !likeness.is_another(),
            Self::Hint => likeness.is_match(),
            Self::Name => likeness.different == 0,
        }
    }
}

/// A value that may be the id.
#[derive(Clone, Debug)]
pub(crate) struct Candidate {
    pub text: String,
    pub source: Source,
    /// Where it was found, as the mapping's `id` key would say it: `/data/uuid` or `header:Location`.
    pub selector: String,
}

/// The last path parameter of an object, and the candidates for its value, the best first.
#[derive(Debug)]
pub(crate) struct Evidence {
    /// The attribute that fills the parameter; it may be nested.
    pub name: &'static str,
    pub attribute: &'static Attribute,
    pub parameter: &'static str,
    pub candidates: Vec<Candidate>,
    /// The path of one object, such as `/drinks/{id}`.
    template: &'static str,
    resource: &'static Resource,
}

/// An empty [`Evidence`] for the object's id; `None` if no path parameter identifies the object.
pub(crate) fn evidence(declaration: &'static Resource) -> Option<Evidence> {
    let binding = declaration.binding;
    if binding.element.is_some() {
        return None;
    }
    let template = identity::item_path(declaration)?;
    let parameter = path::parameters(template).last()?;
    let name = parameter_attribute(parameter, declaration.attributes, binding.path_parameters)
        .filter(|name| identity::own_id(declaration) == Some(name))?;
    let attribute = declared(declaration.attributes, name)?;
    Some(Evidence {
        name,
        attribute,
        parameter,
        candidates: Vec::new(),
        template,
        resource: declaration,
    })
}

/// Describes the source `path` of a value for a suggested mapping line. If it is a property of the response to
/// `operation` that no attribute declares, the suggestion has to call it undocumented.
pub(crate) fn place(
    declaration: &'static Resource,
    operation: &Operation,
    unwraps: &str,
    path: String,
) -> Place {
    let attributes = declaration.attributes;
    let mut returned = attributes.iter().filter(|attribute| attribute.returned);
    let is_in_body = path.starts_with('/');
    let is_documented = !is_in_body
        || returned
            .any(|attribute| pointer::of(unwraps) + &pointer::of_attribute(attribute) == path);
    let call = format!("{} {}", operation.method.http(), operation.path);
    Place {
        path,
        undocumented_in: (!is_documented).then_some(call),
    }
}

impl Evidence {
    /// Whether the parameter is named after the attribute, as `{drink_id}` is after `id`.
    pub(crate) fn is_named_alike(&self) -> bool {
        let wire = self.attribute.wire.in_response().rsplit('/').next();
        let names = wire.into_iter().chain([self.attribute.name]).map(fold);
        names
            .filter(|name| !name.is_empty())
            .any(|name| fold(self.parameter).ends_with(&name))
    }

    /// The id in `object`, as a path would have it.
    pub(crate) fn current_id(&self, object: &Value) -> Option<String> {
        look_up(object, self.name).and_then(argument)
    }

    /// The candidates that differ from the id in `state`.
    pub(crate) fn other_candidates<'e>(
        &'e self,
        state: &Value,
    ) -> impl Iterator<Item = &'e Candidate> + use<'e> {
        let id = self.current_id(state);
        self.candidates
            .iter()
            .filter(move |candidate| Some(&candidate.text) != id.as_ref())
    }

    /// `state` with `candidate` as its id, if the attribute's type allows that value.
    pub(crate) fn with_id(&self, state: &Value, candidate: &Candidate) -> Option<Value> {
        let id = from_text(&self.attribute.kind, &candidate.text);
        if id.is_null() {
            return None;
        }
        let mut state = state.clone();
        put_into(self.resource.attributes, &mut state, self.name, id);
        Some(state)
    }

    /// The id in `url`, if that is the path of an object of this type: `7` for `/drinks/7`.
    pub(crate) fn id_in(&self, url: &str) -> Option<String> {
        if !url.trim_matches('/').contains('/') {
            return None;
        }
        let mut found = location::parameters(self.template, url).into_iter();
        found.find_map(|(name, id)| (name == self.parameter).then_some(id))
    }

    /// Adds a candidate in the order of its source. Of two with the same text, the one with the better source stays. A
    /// text that cannot be a path segment is ignored.
    pub(crate) fn add(&mut self, text: String, source: Source, selector: String) {
        let is_as_good = |known: &Candidate| known.text == text && known.source <= source;
        if matches!(text.trim(), "" | "." | "..") || self.candidates.iter().any(is_as_good) {
            return;
        }
        self.candidates.retain(|known| known.text != text);
        let at = self
            .candidates
            .partition_point(|known| known.source <= source);
        let candidate = Candidate {
            text,
            source,
            selector,
        };
        self.candidates.insert(at, candidate);
    }

    /// Adds the id in `url`. Of another URL, adds the last segment, unless that is a fixed one such as `drinks`.
    pub(crate) fn add_link(&mut self, url: &str, selector: &str) {
        match (self.id_in(url), location::last_segment(url)) {
            (Some(id), _) => self.add(id, Source::Link, selector.to_owned()),
            (None, Some(last)) if !self.template.split('/').any(|fixed| fixed == last) => {
                self.add(last, Source::Hint, selector.to_owned());
            }
            _ => {}
        }
    }

    /// Adds the configured names as candidates: some APIs call the parameter `id` but expect the name.
    pub(crate) fn add_names(&mut self, object: &Value) {
        for name in id::alternatives() {
            if let Some(attribute) = declared(self.resource.attributes, name)
                && !attribute.sensitive
                && attribute.presence != Presence::Computed
                && let Some(text) = look_up(object, name).and_then(argument)
            {
                self.add(text, Source::Name, name.to_owned());
            }
        }
    }

    /// Adds the candidates in a body, which has the object at `unwraps`. The object's `id` gets the source
    /// `source_of_id`, which is `Hint` if the body may describe a task.
    pub(crate) fn add_body(&mut self, json: &Json, unwraps: &str, source_of_id: Source) {
        // For `/items/0`, the search starts at `/items`, and enters the list only if it has a single element.
        let unwraps = unwraps.split("/0").next().unwrap_or_default();
        if !unwraps.is_empty()
            && let Some(object) = response::unwrap(json, unwraps)
        {
            self.search(object, &pointer::of(unwraps), source_of_id);
        }
        match json {
            // A body such as `7` may be the bare id.
            Json::String(_) | Json::Number(_) => {
                self.add_property("id", json, "/".to_owned(), Source::Hint)
            }
            _ => self.search(json, "", source_of_id),
        }
    }

    /// Adds the candidates in `json`, which is at the pointer `at`. Secrets are never candidates. A nested object is
    /// searched only if it may describe the new object, so `owner` in `{"id": 7, "owner": {"id": 3}}` is not.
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
            let (name, pointer) = (fold(key), format!("{at}{}", pointer::of(key)));
            let is_argument =
                attribute.is_some_and(|attribute| attribute.presence != Presence::Computed);
            if matches!(value, Json::String(_) | Json::Number(_)) {
                // An argument may refer to another object of the same type.
                let source_of_id = if is_argument {
                    Source::Hint
                } else {
                    source_of_id
                };
                self.add_property(&name, value, pointer, source_of_id);
            } else if is_argument {
                // Servers that store free-form documents, such as `data`, put the id into the document.
                if envelope::is_generic(&name) && !has_id {
                    self.search(value, &pointer, source_of_id);
                }
            } else if self.is_noun(&name) || name == "result" {
                // `{"drink": {"id": 7}}` names the object, even inside a task.
                self.search(value, &pointer, Source::Id);
            } else if envelope::may_hold_id(&name) {
                // These are properties such as `data`, `metadata` and `links`.
                self.search(value, &pointer, source_of_id);
            } else if members.len() == 1 {
                // The only property of an object may be an envelope with an unusual name.
                self.search(value, &pointer, Source::Hint);
            }
        }
    }

    /// Adds a string or number if it is a link to such an object, or if its property `name` suggests an id.
    fn add_property(&mut self, name: &str, value: &Json, pointer: String, source_of_id: Source) {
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
            self.is_noun(prefix) || matches!(prefix, "resource" | "object" | "entity" | "target")
        })
    }

    /// Whether `name` names this resource type, as `drink` does `kiosk_drink`.
    fn is_noun(&self, name: &str) -> bool {
        name.len() > 2 && fold(self.resource.type_name).ends_with(name)
    }
}
