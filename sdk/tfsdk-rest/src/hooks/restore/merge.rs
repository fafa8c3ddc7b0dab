//! Merges three versions of a value in the API's JSON. The *base* is `to(from(stored))`, so whatever it lacks of the stored
//! value is hidden from plans. `from` confirms each part that goes back.
//!
//! ```text
//! stored    {"ttl": 90, "size": 1, "locked": true}
//! base      {"ttl": 60, "size": 1}
//! new       {"ttl": 60, "size": 2}
//! merged    {"ttl": 90, "size": 2, "locked": true}
//! ```

use super::AttributeConversion;
use crate::declaration::{Attribute, Kind, Sent};
use crate::hooks::evidence::{Cause, Evidence};
use crate::hooks::expression::Expression;
use crate::hooks::original::replaced;
use crate::hooks::{Json, Known};
use crate::value::secrets::mask;
use crate::value::{embedded, places, pointer};
use crate::wire::request::View;
use std::collections::BTreeSet;
use std::rc::Rc;
use tfsdk_conventions::{fold, id, stamp};

/// The entries of a larger object are converted one at a time, because the work would be quadratic.
pub(super) const MOST_ITEMS: usize = 128;

pub(super) struct Merge<'a> {
    pub evidence: &'a Evidence,
    pub from: &'a dyn Fn(&Json, Known<'_>) -> Option<Json>,
    pub to: &'a dyn Fn(&Json) -> Option<Json>,
    /// Each set of variables with which `from` must hide a part.
    pub known: Vec<Known<'a>>,
    pub from_expressions: &'a [Expression],
    pub to_expressions: &'a [Expression],
    pub read_only: BTreeSet<String>,
    /// The properties and strings that `to` may take from `from` as they are. Requests may not take the form that responses have.
    pub passed_on: BTreeSet<(String, String)>,
    /// The objects with the values that a create sets.
    pub configured: Vec<Json>,
    pub removed: Vec<&'static Attribute>,
}

/// A position in the stored value.
#[derive(Clone)]
pub(super) struct Site {
    /// The input of `from`. An array around the position has only that element.
    whole: Rc<Json>,
    pointer: String,
    /// The nearest property, and the address by which an error names the position.
    pub property: String,
    address: String,
    /// What the declaration says of the converted value, if it has that.
    pub attribute: Option<&'static Attribute>,
    pub kind: Option<Kind>,
    is_in_element: bool,
    is_configured: bool,
    /// Whether it is the object of a request.
    is_body: bool,
}

impl Site {
    pub(super) fn of_object(stored: &Json, attributes: &'static [Attribute]) -> Self {
        Self {
            whole: Rc::new(stored.clone()),
            pointer: String::new(),
            property: String::new(),
            address: String::new(),
            attribute: None,
            kind: Some(Kind::Object(attributes)),
            is_in_element: false,
            is_configured: false,
            is_body: true,
        }
    }

    pub(super) fn of_attribute(stored: &Json, conversion: &AttributeConversion<'_>) -> Self {
        Self {
            address: conversion.address.to_owned(),
            attribute: Some(conversion.attribute),
            kind: Some(conversion.attribute.kind),
            is_configured: conversion.is_configured,
            is_body: false,
            ..Self::of_object(stored, &[])
        }
    }

    /// The same position with another value.
    pub(super) fn having(&self, value: Json) -> Self {
        Self {
            whole: Rc::new(self.whole_with(value)),
            ..self.clone()
        }
    }

    fn whole_with(&self, value: Json) -> Json {
        replaced(&self.whole, &self.pointer, value).unwrap_or_default()
    }

    /// `element` as the only one of this array.
    pub(super) fn element(&self, element: &Json) -> Self {
        Self {
            pointer: format!("{}/0", self.pointer),
            attribute: None,
            kind: match self.kind {
                Some(Kind::List(element) | Kind::Set(element)) => Some(*element),
                _ => None,
            },
            is_in_element: true,
            ..self.having(Json::Array(vec![element.clone()]))
        }
    }

    fn member(&self, name: &str, configured: &[Json]) -> Self {
        let step = format!("/{}", pointer::escape(name));
        let pointer = format!("{}{step}", self.pointer);
        let (attribute, kind) = match self.kind {
            Some(Kind::Object(members)) => {
                let attribute = members
                    .iter()
                    .find(|member| places::in_response(member) == step);
                (attribute, attribute.map(|attribute| attribute.kind))
            }
            Some(Kind::Map(entry)) => (None, Some(*entry)),
            _ => (None, None),
        };
        let is_set = |object: &Json| object.pointer(&pointer).is_some_and(|json| !json.is_null());
        Self {
            whole: self.whole.clone(),
            property: name.to_owned(),
            // A deeper name may be the key of a sensitive map.
            address: if self.is_body {
                attribute
                    .map_or(name, |attribute| attribute.name)
                    .to_owned()
            } else {
                self.address.clone()
            },
            attribute,
            kind,
            is_in_element: self.is_in_element,
            is_configured: if self.is_in_element || configured.is_empty() {
                self.is_configured
            } else {
                configured.iter().any(is_set)
            },
            is_body: false,
            pointer,
        }
    }

    /// Whether users see a collection or an object.
    fn has_parts(&self) -> bool {
        matches!(
            self.kind,
            Some(Kind::List(_) | Kind::Set(_) | Kind::Map(_) | Kind::Object(_))
        )
    }

    /// The input of `from` without the value at this position.
    fn without_value(&self) -> Json {
        let mut whole = Json::clone(&self.whole);
        let (parent, _) = self.pointer.rsplit_once('/').unwrap_or_default();
        match whole.pointer_mut(parent) {
            Some(Json::Array(elements)) => elements.clear(),
            _ => pointer::remove(&mut whole, &self.pointer),
        }
        whole
    }
}

impl Merge<'_> {
    /// `new` with the hidden parts of the value at `root`. `None` if the conversions fail for that.
    pub(super) fn run(&self, root: &Site, new: &Json) -> Option<Json> {
        let base = self.base_of(root)?;
        Some(self.value(root, [&root.whole, &base, new]))
    }

    /// `to(from(…))` of the value at `site`.
    pub(super) fn base_of(&self, site: &Site) -> Option<Json> {
        let shown = (self.from)(&site.whole, Known::nothing())?;
        (self.to)(&shown)?.pointer(&site.pointer).cloned()
    }

    pub(super) fn value(&self, site: &Site, [stored, base, new]: [&Json; 3]) -> Json {
        match (stored, new) {
            _ if stored == new => new.clone(),
            (Json::Object(_), Json::Object(_)) => self.object(site, [stored, base, new]),
            (Json::Array(stored), Json::Array(new)) => {
                let base = base.as_array().unwrap_or_default();
                Json::Array(self.array(site, [stored, base, new]))
            }
            // Requests may take another type than responses have.
            _ if stored == base || stored.noun() != new.noun() => new.clone(),
            _ => self.scalar(site, [stored, base, new]).clone(),
        }
    }

    fn scalar<'j>(&self, site: &Site, [stored, base, new]: [&'j Json; 3]) -> &'j Json {
        if !self.reads_alike(site, stored, new) {
            if self.has_hidden_text(site, [stored, base]) && self.reads_alike(site, stored, base) {
                self.lose(site);
            }
            return new;
        }
        let is_passed_on = !site.has_parts()
            && new.as_str().is_some_and(|text| {
                self.passed_on
                    .contains(&(site.property.clone(), text.to_owned()))
            });
        if site.is_configured || is_passed_on || is_mask(&site.property, stored) {
            return new;
        }
        // Outside an element, a value that `from` ignores is a constant or a revision, which the mapping means to send.
        let is_default_of_element = site.is_in_element && base == new;
        if is_default_of_element || !self.is_hidden(site) {
            stored
        } else {
            new
        }
    }

    fn object(&self, site: &Site, [stored, base, new]: [&Json; 3]) -> Json {
        let mut merged = new.as_object().cloned().unwrap_or_default();
        let properties = stored.as_object().cloned().unwrap_or_default();
        let emptied =
            (properties.len() > MOST_ITEMS && !site.is_body).then(|| site.having(Json::object()));
        let keeps_others = site.is_body || !is_another_object([stored, base, new]);
        for (name, old) in properties.iter().filter(|(_, old)| !old.is_null()) {
            if new.get(name) == Some(old) || self.is_taken_from_current(name) {
                continue;
            }
            let member = match &emptied {
                Some(emptied) => {
                    emptied.having([(name.clone(), old.clone())].into_iter().collect())
                }
                None => site.clone(),
            };
            let member = member.member(name, &self.configured);
            let base = base.get(name).unwrap_or(&Json::Null);
            let value = match new.get(name) {
                Some(Json::Null) => self.hidden_elements(&member, old, base),
                Some(value) => Some(self.value(&member, [old, base, value])),
                None if !keeps_others || !self.erases_omitted(site) => None,
                None => (self.hidden_elements(&member, old, base))
                    .or_else(|| self.hidden_property(&member, old, base)),
            };
            merged.extend(value.map(|value| (name.clone(), value)));
        }
        Json::Object(merged)
    }

    fn erases_omitted(&self, site: &Site) -> bool {
        if site.is_body {
            self.evidence.is_full
        } else {
            site.is_in_element || self.evidence.view != Some(View::Merge)
        }
    }

    /// What remains of a collection that the plan removes, or that reads as empty.
    fn hidden_elements(&self, site: &Site, stored: &Json, base: &Json) -> Option<Json> {
        let (attribute, stored) = (site.attribute?, stored.as_array()?);
        let base = base.as_array().unwrap_or_default();
        let is_updated = attribute.is_argument() && attribute.sent != Sent::OnCreate;
        let is_removed = self
            .removed
            .iter()
            .any(|removed| std::ptr::eq(*removed, attribute));
        if !is_updated || !is_removed && !base.is_empty() {
            return None;
        }
        let remains = self.array(site, [stored, base, &[]]);
        (!remains.is_empty()).then_some(Json::Array(remains))
    }

    fn hidden_property(&self, site: &Site, stored: &Json, base: &Json) -> Option<Json> {
        let is_kept = base.is_null()
            && !self.leaves_out(site)
            && !is_mask(&site.property, stored)
            && self.is_hidden(site)
            && self
                .evidence
                .admits(BTreeSet::from([site.property.clone()]));
        is_kept.then(|| stored.clone())
    }

    /// Whether a property is the server's own, or the mapping means to omit it.
    fn leaves_out(&self, site: &Site) -> bool {
        let name = site.property.as_str();
        let is_dropped_by_name =
            mention(self.from_expressions, name) && (is_id(name) || site.attribute.is_some());
        let is_computed = site
            .attribute
            .is_some_and(|attribute| !attribute.is_argument());
        stamp::is_of_server(name)
            || self.read_only.contains(name)
            || mention(self.to_expressions, name)
            || is_dropped_by_name
            || is_computed
    }

    fn is_taken_from_current(&self, name: &str) -> bool {
        self.to_expressions
            .iter()
            .any(|to| to.takes_from_current(name))
    }

    /// Whether `from` gives the same result for both values at `site`.
    pub(super) fn reads_alike(&self, site: &Site, left: &Json, right: &Json) -> bool {
        self.have_same_result(
            &site.whole_with(left.clone()),
            &site.whole_with(right.clone()),
        )
    }

    /// Whether `from` gives the same result without the value at `site`.
    pub(super) fn is_hidden(&self, site: &Site) -> bool {
        !site.pointer.is_empty() && self.have_same_result(&site.whole, &site.without_value())
    }

    fn have_same_result(&self, left: &Json, right: &Json) -> bool {
        self.known.iter().all(|known| {
            let shown = (self.from)(left, *known);
            shown.is_some() && shown == (self.from)(right, *known)
        })
    }

    /// Records that the request would lose a part of the value at `site`, unless `to` may have copied it.
    pub(super) fn lose(&self, site: &Site) {
        let copies = |to: &Expression| to.takes_all_of_current();
        if !self.to_expressions.iter().any(copies) {
            self.evidence.lose(&site.address, Cause::HiddenPart);
        }
    }

    /// Whether a stored string holds a list or a document, of which the base lacks more than the layout.
    fn has_hidden_text(&self, site: &Site, [stored, base]: [&Json; 2]) -> bool {
        if let Some(((stored, _), (base, _))) =
            embedded::document(stored).zip(embedded::document(base))
        {
            let missing = &embedded::names(&stored) - &embedded::names(&base);
            let is_meant =
                |name: &String| stamp::is_of_server(name) || mention(self.from_expressions, name);
            return stored != base && (missing.is_empty() || !missing.iter().all(is_meant));
        }
        site.has_parts() && !words(stored).is_subset(&words(base))
    }
}

fn words(json: &Json) -> BTreeSet<String> {
    let text = json.as_str().unwrap_or_default();
    let words = text.split(|sign: char| !sign.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect()
}

/// Whether `new` refers to an object, or describes another one than `stored`, whose properties do not belong to it.
fn is_another_object([stored, base, new]: [&Json; 3]) -> bool {
    let names: Vec<&String> = new
        .as_object()
        .into_iter()
        .flatten()
        .map(|(name, _)| name)
        .collect();
    let is_reference = matches!(names[..], [name] if is_id(name));
    let has_other_shape = !names.is_empty() && names.iter().all(|name| stored.get(name).is_none());
    let is_key = |name: &&String| id::KEYS.contains(&fold(name).as_str());
    let keys = || {
        stored
            .as_object()
            .into_iter()
            .flatten()
            .map(|(name, _)| name)
            .filter(is_key)
    };
    let has_same_key = keys().any(|name| stored.get(name) == new.get(name));
    let changes = |name: &str| base.get(name).is_some_and(|old| Some(old) != new.get(name));
    let is_replaced = keys().next().is_some() || changes("type") || changes("kind");
    is_reference || has_other_shape || new != base && is_replaced && !has_same_key
}

pub(super) fn is_id(name: &str) -> bool {
    id::OPAQUE.contains(&fold(name).as_str())
}

fn mention(expressions: &[Expression], property: &str) -> bool {
    expressions
        .iter()
        .any(|expression| expression.mentions(property))
}

/// Some APIs show an empty string in place of a secret.
fn is_mask(property: &str, json: &Json) -> bool {
    json.as_str().is_some_and(|text| {
        mask::stands_in(property, text) || text.is_empty() && mask::is_secret_name(property)
    })
}
