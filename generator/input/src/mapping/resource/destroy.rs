//! Parses the mapping keys about deletion: `on_destroy`, `gone` (responses that mean "not found") and `soft_delete`.

use crate::mapping::read::{Reader, shape::literal};
use crate::mapping::{Placed, keys};
use crate::model::{Gone, OnDestroy, SoftDelete};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// The names of other resources under `on_destroy`.
#[derive(Clone, Debug, Default)]
pub struct CascadesMapping {
    /// `cascades_to`. A name may end in `.ARGUMENT`.
    pub stated: Vec<Placed<String>>,
    /// `no_cascade_to`.
    pub declined: Vec<Placed<String>>,
}

impl Reader<'_> {
    /// The policy, if `tree` has one. What it says of cascades goes into `cascades`.
    pub(crate) fn on_destroy(
        &mut self,
        tree: &Tree,
        at: &Position,
        cascades: &mut CascadesMapping,
    ) -> Option<OnDestroy> {
        use keys::DestroyKey as Key;
        const WANTED: &str = "`delete`, `forget`, `error`, `{cascades_to: RESOURCE}` or `{reset: {ATTRIBUTE: VALUE}}`";
        match tree.as_str() {
            Some("delete") => return Some(OnDestroy::Delete),
            Some("forget") => return Some(OnDestroy::Forget),
            Some("error") => return Some(OnDestroy::Error),
            Some(_) => {
                self.reject(at, tree, WANTED);
                return None;
            }
            None => {}
        }
        if tree.members().is_empty() {
            self.reject(at, tree, WANTED);
            return None;
        }
        let mut values = BTreeMap::new();
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Reset => {
                    if value.members().is_empty() {
                        self.reject(&place, value, "a map from attributes to values");
                    }
                    let members = value.members().iter();
                    values.extend(members.map(|(name, value)| (name.to_string(), literal(value))));
                }
                Key::CascadesTo => cascades.stated = self.resource_names(value, &place),
                Key::NoCascadeTo => cascades.declined = self.resource_names(value, &place),
            }
        }
        (!values.is_empty()).then_some(OnDestroy::Reset(values))
    }

    fn resource_names(&mut self, tree: &Tree, at: &Position) -> Vec<Placed<String>> {
        match tree.as_str() {
            Some(name) => vec![Placed {
                value: name.to_owned(),
                position: at.clone(),
            }],
            None => self.strings(tree, at, "the name of a resource"),
        }
    }

    pub(crate) fn gone(&mut self, tree: &Tree, at: &Position) -> Vec<Gone> {
        self.responses(tree, at, "the object does not exist")
    }

    /// The responses that have this `meaning`: a status, or an object with `status` and `body`; several of them in a list.
    pub(crate) fn responses(&mut self, tree: &Tree, at: &Position, meaning: &str) -> Vec<Gone> {
        use keys::GoneKey as Key;
        let mut gone = Vec::new();
        let mut all = Vec::from_iter(tree.elements_at(at));
        all.extend(tree.get("status").map(|_| (tree, at.clone())));
        if all.is_empty() {
            self.reject(at, tree, "a list of HTTP statuses such as `[404, 410]`");
        }
        for (element, place) in all {
            let mut found = Gone {
                status: 0,
                body: String::new(),
            };
            match element {
                Tree::Object(_) => {
                    let mut stated = None;
                    for (key, value, place) in self.members::<Key>(element, &place) {
                        match key {
                            Key::Status => stated = Some((value, place)),
                            Key::Body => found.body = value.to_json(),
                        }
                    }
                    match stated {
                        Some((value, place)) => found.status = self.status(value, &place),
                        None => self.reject(&place, element, "an object with a `status`"),
                    }
                }
                _ => found.status = self.status(element, &place),
            }
            if found.status / 100 == 2 && found.body.is_empty() {
                let wanted = format!(
                    "an error status, or have a `body`; write `{{status: 200, body: …}}` to specify which successful \
                     responses mean that {meaning}"
                );
                self.reject(&place, element, &wanted);
            }
            if found.status != 0 {
                gone.push(found);
            }
        }
        gone
    }

    fn status(&mut self, tree: &Tree, at: &Position) -> u16 {
        let status = match tree {
            Tree::Number(digits) => digits.parse().ok(),
            _ => None,
        };
        match status.filter(|status| (200..600).contains(status)) {
            Some(status) => status,
            None => {
                self.reject(at, tree, "an HTTP status from 200 to 599");
                0
            }
        }
    }

    /// The name of an attribute, or an object with `field` and `values`.
    pub(crate) fn soft_delete(&mut self, tree: &Tree, at: &Position) -> Option<Placed<SoftDelete>> {
        use keys::SoftDeleteKey as Key;
        let mut marker = SoftDelete {
            field: tree.as_str().unwrap_or_default().to_owned(),
            values: Vec::new(),
        };
        if marker.field.is_empty() {
            for (key, value, place) in self.members::<Key>(tree, at) {
                match key {
                    Key::Field => marker.field = self.text(value, &place)?,
                    Key::Values => {
                        let elements = self.elements_of(value, &place, "a list of values");
                        if elements.is_empty() {
                            self.reject(&place, value, "a list of values");
                        }
                        for (element, place) in elements {
                            match element.scalar_text() {
                                Some(text) => marker.values.push(text),
                                None => self.reject(&place, element, "a scalar"),
                            }
                        }
                    }
                }
            }
            if marker.field.is_empty() {
                self.reject(
                    at,
                    tree,
                    "the name of an attribute, or an object with `field`",
                );
                return None;
            }
        }
        Some(Placed {
            value: marker,
            position: at.clone(),
        })
    }
}
