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
//! An [`Evidence`] starts empty. Its user adds the links, the body (see `ids_in_body`) and perhaps the names.

use super::likeness::Likeness;
use crate::declaration::{Attribute, Presence, Resource};
use crate::resource::identity;
use crate::value::{declared, from_text, look_up, put_into};
use crate::wire::location;
use crate::wire::request::{argument, parameter_attribute, path};
use tfsdk::Value;
use tfsdk_conventions::{fold, id};

/// The JSON pointer of an object that is the whole body.
pub(crate) const WHOLE_BODY: &str = "";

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
            // The API itself has said that this is the object.
            Self::Link => true,
            // The server may have replaced a few values.
            Self::Id if likeness.different == 0 => true,
            Self::Id => likeness.same > likeness.different && !likeness.is_another(),
            // This may read any object, so at least one value must be equal, and none may differ.
            Self::Hint => likeness.is_match(),
            // The name that has found the object is one such value already.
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
    /// The address of the attribute that fills the parameter, such as `id` or `metadata.name`.
    pub name: &'static str,
    pub attribute: &'static Attribute,
    /// Its name in the path, such as `drink_id`.
    pub parameter: &'static str,
    pub candidates: Vec<Candidate>,
    /// The path of one object, such as `/drinks/{id}`.
    template: &'static str,
    pub(super) resource: &'static Resource,
}

/// An empty [`Evidence`] for the object's id; `None` if no path parameter identifies the object.
pub(crate) fn evidence(declaration: &'static Resource) -> Option<Evidence> {
    let binding = declaration.binding;
    // The path of an element of a parent's list has only the parent's id.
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

impl Evidence {
    /// Whether the parameter is named after the attribute, as `{drink_id}` is after `id`. Case and separators are
    /// ignored.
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
        let is_single_segment = !url.trim_matches('/').contains('/');
        if is_single_segment {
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
}
