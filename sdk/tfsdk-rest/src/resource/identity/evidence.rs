//! Collects the values in a response that may be an object's id ([`Evidence`]), and scores whether an object that was
//! read by one of them is the expected object ([`Likeness`]). Creates, lists and imports use both when the id is not
//! where the declaration expects it. No IO.

use crate::declaration::Resource;
use crate::declaration::{Attribute, Operation, Presence, Sent};
use crate::failure::Place;
use crate::resource::identity;
use crate::value::{Resemblance, declared, from_text, look_up, pointer};
use crate::wire;
use crate::wire::request::{argument, parameter_attribute, path};
use crate::wire::{location, response};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::{envelope, fold, id};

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

/// A value that may be the id.
#[derive(Clone, Debug)]
pub(crate) struct Candidate {
    pub text: String,
    pub source: Source,
    /// The value of the mapping's `id` key that selects it.
    pub selector: String,
}

/// The last path parameter of an object, and the candidates for its value.
#[derive(Debug)]
pub(crate) struct Evidence {
    /// The attribute that fills the parameter; it may be nested.
    pub name: &'static str,
    pub attribute: &'static Attribute,
    pub parameter: &'static str,
    pub candidates: Vec<Candidate>,
    template: &'static str,
    resource: &'static crate::declaration::Resource,
}

/// Describes the property `path` of the response to `operation` for a suggestion, and notes whether it is
/// undocumented. The response has the object at `unwraps`.
pub(crate) fn place(
    declaration: &'static Resource,
    operation: &Operation,
    unwraps: &str,
    path: String,
) -> Place {
    let attributes = declaration.attributes;
    let mut read = attributes.iter().filter(|one| one.returned);
    let is_known = !path.starts_with('/')
        || read.any(|one| pointer::of(unwraps) + &pointer::of_attribute(one) == path);
    let call = format!("{} {}", operation.method.http(), operation.path);
    Place {
        path,
        undocumented_in: (!is_known).then_some(call),
    }
}

/// An empty [`Evidence`] for the object's id; `None` if no path parameter identifies the object.
pub(crate) fn evidence(declaration: &'static Resource) -> Option<Evidence> {
    let binding = declaration.binding;
    let template = identity::item_path(declaration).filter(|_| binding.element.is_none())?;
    let parameter = path::parameters(template).last()?;
    let name = parameter_attribute(parameter, declaration.attributes, binding.path_parameters)
        .filter(|name| wire::identity(declaration).last() == Some(name))?;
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

impl Evidence {
    /// Whether the parameter is named after the attribute, as `{drink_id}` is after `id`.
    pub(crate) fn is_named_alike(&self) -> bool {
        let wire = self.attribute.wire.in_response().rsplit('/').next();
        let names = wire.into_iter().chain([self.attribute.name]).map(fold);
        names
            .filter(|name| !name.is_empty())
            .any(|name| fold(self.parameter).ends_with(&name))
    }

    /// The candidate as a value of the attribute, if the type allows it.
    pub(crate) fn value(&self, candidate: &Candidate) -> Option<Value> {
        Some(from_text(&self.attribute.kind, &candidate.text)).filter(|value| !value.is_null())
    }

    /// Adds a candidate in the order of its source. Of two with the same text, the one with the better source stays.
    pub(crate) fn add(&mut self, text: String, source: Source, selector: String) {
        let is_known = |known: &Candidate| known.text == text && known.source <= source;
        if matches!(text.trim(), "" | "." | "..") || self.candidates.iter().any(is_known) {
            return;
        }
        self.candidates.retain(|known| known.text != text);
        let at = self.candidates.partition_point(|one| one.source <= source);
        let candidate = Candidate {
            text,
            source,
            selector,
        };
        self.candidates.insert(at, candidate);
    }

    /// The id in `url`, if that is the path of such an object.
    pub(crate) fn id_in(&self, url: &str) -> Option<String> {
        if !url.trim_matches('/').contains('/') {
            return None;
        }
        let mut found = location::parameters(self.template, url).into_iter();
        found.find_map(|(name, id)| (name == self.parameter).then_some(id))
    }

    pub(crate) fn add_link(&mut self, url: &str, selector: &str) {
        match (self.id_in(url), location::last_segment(url)) {
            (Some(id), _) => self.add(id, Source::Link, selector.to_owned()),
            (None, Some(last)) if !self.template.split('/').any(|fixed| fixed == last) => {
                self.add(last, Source::Hint, selector.to_owned());
            }
            _ => {}
        }
    }

    /// Adds the candidates in a body, which has the object at `unwraps`. A top-level `id` gets the rank `root`.
    pub(crate) fn add_body(&mut self, json: &Json, unwraps: &str, root: Source) {
        // Of a list, only a single element is sure to be the object.
        let unwraps = unwraps.split("/0").next().unwrap_or_default();
        if let Some(object) = response::unwrap(json, unwraps).filter(|_| !unwraps.is_empty()) {
            self.search(object, &pointer::of(unwraps), root);
        }
        match json {
            Json::String(_) | Json::Number(_) => {
                self.add_property("id", json, "/".to_owned(), Source::Hint)
            }
            _ => self.search(json, "", root),
        }
    }

    /// Adds the candidates in `json`, which is at the pointer `at`. A plain `id` there gets the source `weight`.
    fn search(&mut self, json: &Json, at: &str, weight: Source) {
        let members = match json {
            _ if at.matches('/').count() > 4 => return,
            Json::Array(only) if only.len() == 1 => {
                return self.search(&only[0], &format!("{at}/0"), weight);
            }
            Json::Object(members) => members,
            _ => return,
        };
        let is_id = |key: &String| id::OPAQUE.contains(&fold(key).as_str());
        let has_own_id = members.keys().any(is_id);
        for (key, value) in members {
            let mut attributes = self.resource.attributes.iter();
            let own = attributes.find(|one| one.name == key || one.wire.in_response() == key);
            if own.is_some_and(|own| own.sensitive || own.write_only) {
                continue;
            }
            let (name, pointer) = (fold(key), format!("{at}{}", pointer::of(key)));
            let is_argument = own.is_some_and(|own| own.presence != Presence::Computed);
            match value {
                // An argument may refer to another object of the same type.
                Json::String(_) | Json::Number(_) if is_argument => {
                    self.add_property(&name, value, pointer, Source::Hint)
                }
                Json::String(_) | Json::Number(_) => {
                    self.add_property(&name, value, pointer, weight)
                }
                // Servers that store free-form documents put the id into the document.
                _ if is_argument && envelope::is_generic(&name) && !has_own_id => {
                    self.search(value, &pointer, weight)
                }
                _ if is_argument => {}
                _ if self.is_noun(&name) || name == "result" => {
                    self.search(value, &pointer, Source::Id)
                }
                _ if envelope::may_hold_id(&name) => self.search(value, &pointer, weight),
                _ if members.len() == 1 => self.search(value, &pointer, Source::Hint),
                _ => {}
            }
        }
    }

    fn add_property(&mut self, name: &str, value: &Json, pointer: String, weight: Source) {
        let Some(text) = value.scalar_text() else {
            return;
        };
        let mut owners = id::in_responses().filter_map(|id| name.strip_suffix(id));
        let is_own = owners.any(|owner| {
            self.is_noun(owner) || matches!(owner, "resource" | "object" | "entity" | "target")
        });
        let is_plain = id::in_responses().any(|id| id == name);
        if let Some(id) = self.id_in(&text) {
            let is_self = id::is_self_link(name) && weight == Source::Id;
            let source = if is_self { Source::Link } else { Source::Hint };
            self.add(id, source, pointer);
        } else if is_plain || is_own || name == fold(self.parameter) {
            self.add(text, if is_plain { weight } else { Source::Hint }, pointer);
        }
    }

    /// Whether `name` names this resource type, as `drink` does `kiosk_drink`.
    fn is_noun(&self, name: &str) -> bool {
        name.len() > 2 && fold(self.resource.type_name).ends_with(name)
    }

    /// Adds the configured names as candidates: some APIs call the parameter `id` but expect the name.
    pub(crate) fn add_names(&mut self, object: &Value) {
        for name in id::alternatives() {
            let attribute = declared(self.resource.attributes, name).filter(|one| !one.sensitive);
            let configured = attribute.filter(|one| one.presence != Presence::Computed);
            if let Some(text) = configured.and_then(|_| argument(look_up(object, name)?)) {
                self.add(text, Source::Name, name.to_owned());
            }
        }
    }
}

/// Servers do not truncate strings to fewer bytes than this.
const SHORTEST_LIMIT: usize = 4;

/// How the configured scalars of an object compare with those of one that was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Likeness {
    pub same: usize,
    pub different: usize,
    /// The number of different values that are neither respelled nor truncated.
    pub unrelated: usize,
    /// Whether a name attribute is unrelated.
    has_other_name: bool,
}

impl Likeness {
    /// Counts equal and different scalar arguments. Skips `id`, and booleans and defaults, which many objects share.
    pub(crate) fn of(attributes: &[Attribute], id: &str, expected: &Value, found: &Value) -> Self {
        let mut likeness = Self::default();
        let arguments = attributes.iter().filter(|one| {
            one.name != id
                && one.presence != Presence::Computed
                && !one.sensitive
                && one.default.is_none()
                && one.sent != Sent::OnUpdate
        });
        for attribute in arguments {
            let text = |object: &Value| match object.attribute(attribute.name)? {
                Value::Bool(_) => None,
                value => argument(value).filter(|text| text.contains(char::is_alphanumeric)),
            };
            let Some((expected, found)) = text(expected).zip(text(found)) else {
                continue;
            };
            if expected == found || fold(&expected) == fold(&found) {
                likeness.same += 1;
                continue;
            }
            likeness.different += 1;
            let is_truncated = found.len() >= SHORTEST_LIMIT && expected.starts_with(&found);
            if !is_truncated && Resemblance::of(&expected, &found) == Resemblance::Different {
                likeness.unrelated += 1;
                likeness.has_other_name |=
                    id::UNIQUE.contains(&attribute.name) || id::DISPLAYED.contains(&attribute.name);
            }
        }
        likeness
    }

    /// Whether the differences indicate another object, and not just a value that the server has replaced.
    pub(crate) fn is_another(self) -> bool {
        self.has_other_name || self.unrelated > self.same + self.different - self.unrelated
    }

    pub(crate) fn is_match(self) -> bool {
        self.different == 0 && self.same > 0
    }

    /// Whether this is enough to accept a candidate from `source`.
    pub(crate) fn confirms(self, source: Source) -> bool {
        match source {
            Source::Link => true,
            Source::Id => self.different == 0 || self.same > self.different && !self.is_another(),
            Source::Hint => self.is_match(),
            Source::Name => self.different == 0,
        }
    }
}
