//! Finds the lost secrets in JSON that no attribute describes: undeclared properties, maps and JSON documents.
//!
//! A `PUT` sends back what the read has shown. A secret that the read masks or omits cannot go back, so the server would
//! erase it. Without a declaration, only its looks and its name give it away:
//!
//! ```text
//! read  {"smtp": {"host": "mail", "password": "****"}, "env": [{"key": "TOKEN", "secured": true}]}
//! body  {"smtp": {"host": "mail"},                     "env": [{"key": "TOKEN", "secured": true}]}
//! lost  smtp.password, which is masked                 env.value, which is unread
//! ```

use super::{Cause, Origin, Search, Versions, json_at, looks_masked};
use crate::declaration::{Attribute, Kind};
use crate::value::secrets::mask;
use crate::value::undocumented::{Claim, claim};
use crate::value::{embedded, member, pointer};
use crate::wire::request::kept::{Kept, Reason, has_mask};
use crate::wire::request::{View, encoded};
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, is_listed};

/// A value that the body has, beside the same value in the read and in the prior state. A missing one is null.
#[derive(Clone, Copy)]
struct SentValue<'a> {
    read: &'a Json,
    body: &'a Json,
    prior: &'a Json,
    /// Whether the server erases what the body lacks at this level.
    is_replaced: bool,
}

/// Where a value is: at the path of `properties` below the attributes of `chain`, in an object of that `origin`.
struct Location<'a> {
    chain: &'a [&'a Attribute],
    properties: Vec<&'a str>,
    origin: Origin,
}

impl Location<'_> {
    fn below<'b>(&'b self, name: &'b str) -> Location<'b> {
        Location {
            chain: self.chain,
            properties: [&self.properties[..], &[name]].concat(),
            origin: self.origin,
        }
    }
}

impl Search<'_> {
    /// Compares the properties without an attribute that an object of `members` has at `path`.
    pub(super) fn undeclared(
        &mut self,
        members: &'static [Attribute],
        chain: &[&Attribute],
        path: &[&str],
        object: Versions,
    ) {
        for (name, read) in object.read.as_object().into_iter().flatten() {
            let path = [path, &[name.as_str()]].concat();
            let body = object.body.get(name);
            let replaces_property = body.is_some() && self.write.view != View::Merge;
            let property = Versions {
                read,
                body: body.unwrap_or(&Json::Null),
                is_replaced: object.is_replaced || replaces_property,
                ..object
            };
            let named = members.iter().filter(|member| !is_catch_all(member));
            match claim(named, &path) {
                Claim::Attribute(_) | Claim::Converted => {}
                Claim::Around => self.undeclared(members, chain, &path, property),
                Claim::Undocumented if may_be_omitted(members, name, object) => {}
                Claim::Undocumented if self.is_former_reference(chain, name, read) => {}
                Claim::Undocumented => {
                    let location = Location {
                        chain,
                        properties: path,
                        origin: object.origin,
                    };
                    let parent = SentValue {
                        read: object.read,
                        body: object.body,
                        prior: &Json::Null,
                        is_replaced: property.is_replaced,
                    };
                    self.compare_property(&location, parent, name, read);
                }
            }
        }
    }

    /// Whether `read` is the object that a changed reference has named, as `team: {id: 1, …}` is for `team_id`. The
    /// request does not replace that object.
    fn is_former_reference(&self, chain: &[&Attribute], name: &str, read: &Json) -> bool {
        let decision = self.write.decision;
        chain.is_empty()
            && read.get("id").is_some()
            && Kept::new(pointer::of(name), read.clone(), Reason::Unset)
                .expands_changed(decision.attributes, decision.content())
    }

    /// Compares a value whose attribute has no members, such as a map or a JSON document.
    pub(super) fn document(
        &mut self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
    ) {
        let prior = encoded(&attribute.kind, value.prior).unwrap_or_default();
        let mut read = value.read.clone();
        // The plan shows the removal of a key.
        if let (Kind::Map(_), Some(entries)) = (attribute.kind, read.as_object_mut()) {
            let is_removed =
                |key: &str| member(value.wanted, key).is_null() && prior.get(key).is_some();
            entries.retain(|key, _| !is_removed(key));
        }
        let location = Location {
            chain,
            properties: Vec::new(),
            origin: value.origin,
        };
        let sent = SentValue {
            read: &read,
            body: value.body,
            prior: &prior,
            is_replaced: value.is_replaced,
        };
        // Keys stay out of messages, so each loss is reported for the whole attribute.
        let mut inside = Search {
            write: self.write,
            found: Default::default(),
        };
        inside.compare(&location, sent);
        for loss in inside.found {
            self.add(chain, &[], loss.cause, value.origin);
        }
    }

    /// Judges an omitted attribute that is not known as a secret. It may be the value of a pair such as a variable.
    pub(super) fn masks_in(
        &mut self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
        object: Versions,
    ) {
        let is_foreign_value = attribute.name == "value" && value.origin == Origin::Foreign;
        if is_masked(attribute, value.read, object.read) {
            self.add(chain, &[], Cause::Masked, value.origin);
        } else if is_foreign_value && is_withheld_pair(object.read, value.siblings) {
            self.add(chain, &[], Cause::Unread, value.origin);
        }
    }

    fn compare(&mut self, location: &Location<'_>, value: SentValue<'_>) {
        // A string that holds JSON is always replaced as a whole.
        if let [Some(read), Some(body)] = [value.read, value.body].map(embedded::document) {
            let prior = embedded::document(value.prior).map_or(Json::Null, |prior| prior.0);
            let parsed = SentValue {
                read: &read.0,
                body: &body.0,
                prior: &prior,
                is_replaced: true,
            };
            self.compare(location, parsed);
        } else if value.read.as_array().is_some() {
            self.compare_elements(location, value);
        } else if value.body.as_object().is_some() {
            for (name, read) in value.read.as_object().into_iter().flatten() {
                self.compare_property(&location.below(name), value, name, read);
            }
        }
    }

    /// Compares the property `name` of `parent`, which is at `location` and has been read as `read`.
    fn compare_property(
        &mut self,
        location: &Location<'_>,
        parent: SentValue<'_>,
        name: &str,
        read: &Json,
    ) {
        let prior = parent.prior.get(name).unwrap_or(&Json::Null);
        if let Some(body) = parent.body.get(name) {
            let value = SentValue {
                read,
                body,
                prior,
                ..parent
            };
            return self.compare(location, value);
        }
        // If the state has the real value, the plan shows its removal.
        let is_planned = !prior.is_null() && !prior.as_str().is_some_and(looks_masked);
        if parent.is_replaced && !is_planned && has_mask(mask::subject(parent.read, name), read) {
            self.lose(location, Cause::Masked);
        }
    }

    fn compare_elements(&mut self, location: &Location<'_>, list: SentValue<'_>) {
        let unread = unread_secrets(list);
        let prior_elements = list.prior.as_array().unwrap_or_default();
        for [read, body] in unchanged_elements(list.read, list.body) {
            let prior = prior_elements.iter().find(|prior| is_part_of(body, prior));
            let element = SentValue {
                read,
                body,
                prior: prior.unwrap_or(&Json::Null),
                is_replaced: true,
            };
            self.compare(location, element);
            // Terraform knows the secrets of its own elements.
            if prior.is_some() {
                continue;
            }
            let withheld = is_withheld_pair(read, list.read).then_some("value");
            for name in unread.iter().copied().chain(withheld) {
                self.lose(&location.below(name), Cause::Unread);
            }
        }
    }

    fn lose(&mut self, location: &Location<'_>, cause: Cause) {
        // The elements of other resources are compared by their own attributes.
        if location.chain.is_empty() && self.is_in_sent_collection(&location.properties) {
            return;
        }
        self.add(location.chain, &location.properties, cause, location.origin);
    }

    fn is_in_sent_collection(&self, properties: &[&str]) -> bool {
        let path: String = properties.iter().map(|name| pointer::of(name)).collect();
        self.write.collections.iter().any(|collection| {
            path.starts_with(&collection.pointer)
                && !json_at(self.write.body, &collection.pointer).is_null()
        })
    }
}

/// Whether it is the map of an object's additional properties.
fn is_catch_all(attribute: &Attribute) -> bool {
    attribute.inline && matches!(attribute.kind, Kind::Map(_))
}

/// Whether the body may lack the additional property `name`: the server keeps it, or the plan removes it.
fn may_be_omitted(members: &[Attribute], name: &str, object: Versions) -> bool {
    let Some(map) = members.iter().find(|member| is_catch_all(member)) else {
        return false;
    };
    let [wanted, prior] =
        [object.wanted, object.prior].map(|version| member(member(version, map.name), name));
    let is_removed = wanted.is_null() && !prior.is_null();
    map.is_kept_by_omission() || is_removed
}

/// Whether `read`, the value of `attribute` in `object`, is or has a mask. A value of its enum is none.
fn is_masked(attribute: &Attribute, read: &Json, object: &Json) -> bool {
    let subject = mask::subject(object, attribute.name);
    let Some(text) = read.as_str() else {
        return has_mask(subject, read);
    };
    mask::stands_in(subject, text)
        && !mask::is_declared_value(std::slice::from_ref(attribute), attribute.name, text)
}

/// The secrets that the body has for some element, and that the read has for none. Any element may have them.
fn unread_secrets(list: SentValue<'_>) -> Vec<&str> {
    let shown = embedded::names(list.read);
    let elements = list.body.as_array().unwrap_or_default().iter();
    let properties = elements.filter_map(Json::as_object).flatten();
    properties
        .map(|(name, _)| name.as_str())
        .filter(|name| mask::is_secret_name(name) && !shown.contains(*name))
        .collect()
}

/// The elements or entries of `read` that `body` has too, each with that counterpart. An element may only have lost properties.
pub(super) fn unchanged_elements<'j>(read: &'j Json, body: &'j Json) -> Vec<[&'j Json; 2]> {
    let entries = read.as_object().into_iter().flatten();
    let mut pairs: Vec<_> = entries
        .filter_map(|(key, entry)| Some([entry, body.get(key)?]))
        .collect();
    let mut unpaired: Vec<_> = body.as_array().unwrap_or_default().iter().collect();
    for element in read.as_array().unwrap_or_default() {
        if let Some(index) = unpaired.iter().position(|sent| is_part_of(sent, element)) {
            pairs.push([element, unpaired.remove(index)]);
        }
    }
    pairs
}

/// Whether `whole` differs from `part` only by further properties, at any depth.
fn is_part_of(part: &Json, whole: &Json) -> bool {
    if let [Some(part), Some(whole)] = [part, whole].map(embedded::document) {
        return is_part_of(&part.0, &whole.0);
    }
    match (part, whole) {
        (Json::Object(properties), Json::Object(_)) => properties
            .iter()
            .all(|(name, value)| is_part_of(value, whole.get(name).unwrap_or(&Json::Null))),
        (Json::Array(parts), Json::Array(wholes)) => {
            let mut pairs = parts.iter().zip(wholes);
            parts.len() == wholes.len() && pairs.all(|(part, whole)| is_part_of(part, whole))
        }
        _ => part == whole,
    }
}

/// Whether `json` has a value for `attribute` at any depth. Some APIs show an empty string in place of a secret.
pub(super) fn shows(json: &Json, attribute: &Attribute) -> bool {
    let path = pointer::of_attribute(attribute);
    let mut is_shown = false;
    embedded::walk("", json, &mut |_, object| {
        let value = json_at(object, &path);
        is_shown |= !value.is_null() && value.as_str() != Some("");
    });
    is_shown
}

/// Whether the secret `attribute` is set, according to a flag of `object` such as `has_password` or `passwordSet`.
pub(super) fn flag(object: &Json, attribute: &Attribute) -> Option<bool> {
    let secret = fold(attribute.name);
    let is_flag = |name: &str| {
        matches!(
            fold(name).split_once(&secret),
            Some(("has", "") | ("" | "is", "set" | "isset" | "configured"))
        )
    };
    let mut properties = object.as_object().into_iter().flatten();
    properties.find_map(|(name, value)| match value {
        Json::Bool(is_set) if is_flag(name) => Some(*is_set),
        _ => None,
    })
}

/// Whether `element` is a pair whose `value` the read withholds, as in `{"key": "TOKEN", "secured": true}`.
fn is_withheld_pair(element: &Json, siblings: &Json) -> bool {
    let has_value = |pair: &Json| !json_at(pair, "/value").is_null();
    let key = mask::subject(element, "value");
    let is_pair = key != "value";
    if !is_pair || has_value(element) || has_indirect_value(element) {
        return false;
    }
    let others_have_values = siblings
        .as_array()
        .unwrap_or_default()
        .iter()
        .any(has_value);
    let signs = [
        is_marked_secret(element),
        mask::is_secret_name(key),
        others_have_values,
    ];
    // Any one sign is common in other objects too.
    signs.into_iter().filter(|sign| *sign).count() >= 2
}

/// Whether `pair` has a property such as `valueFrom`.
fn has_indirect_value(pair: &Json) -> bool {
    let mut properties = pair.as_object().into_iter().flatten();
    properties.any(|(name, _)| name != "value" && fold(name).contains("value"))
}

/// Whether `pair` has a property such as `"secured": true` or `"type": "secret"`.
fn is_marked_secret(pair: &Json) -> bool {
    const MARKS: &str = "encrypted issecret masked secret secure secured sensitive";
    let mut properties = pair.as_object().into_iter().flatten();
    properties.any(|(name, value)| match value.as_str() {
        Some(text) => name == "type" && is_listed(&fold(text), MARKS),
        None => *value == Json::Bool(true) && is_listed(&fold(name), MARKS),
    })
}
