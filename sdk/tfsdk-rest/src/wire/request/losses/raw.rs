//! Finds the lost secrets in JSON that no attribute describes: undeclared properties, maps and documents. Only their looks
//! and their names give them away.
//!
//! ```text
//! read  {"smtp": {"host": "mail", "password": "****"}, "env": [{"key": "TOKEN", "secured": true}]}
//! body  {"smtp": {"host": "mail"},                     "env": [{"key": "TOKEN", "secured": true}]}
//! lost  smtp.password, env.value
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

/// A value in the read, in the body and in the prior state. A missing one is null.
type Jsons<'a> = [&'a Json; 3];

/// Where a value is: below the attributes of `chain`, in an object of that `origin`.
#[derive(Clone, Copy)]
struct Place<'a> {
    chain: &'a [&'a Attribute],
    properties: &'a [&'a str],
    origin: Origin,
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
        let entries = members
            .iter()
            .find(|one| one.inline && matches!(one.kind, Kind::Map(_)));
        let named = || {
            members
                .iter()
                .filter(|one| !one.inline || !matches!(one.kind, Kind::Map(_)))
        };
        for (name, read) in object.read.as_object().into_iter().flatten() {
            let path = [path, &[name.as_str()]].concat();
            let body = object.body.get(name);
            let is_replaced =
                object.is_replaced || body.is_some() && self.write.view != View::Merge;
            match claim(named(), &path) {
                Claim::Around => {
                    let body = body.unwrap_or(&Json::Null);
                    let inside = Versions {
                        read,
                        body,
                        is_replaced,
                        ..object
                    };
                    self.undeclared(members, chain, &path, inside);
                }
                Claim::Undocumented => {
                    let is_accounted_for = entries.is_some_and(|map| {
                        let [wanted, prior] = [object.wanted, object.prior]
                            .map(|own| member(member(own, map.name), name));
                        map.is_kept_by_omission() || wanted.is_null() && !prior.is_null()
                    });
                    // The object of a former reference is another one, which the request does not replace.
                    let decision = self.write.decision;
                    let is_accounted_for = is_accounted_for
                        || chain.is_empty()
                            && read.get("id").is_some()
                            && Kept::new(pointer::of(name), read.clone(), Reason::Unset)
                                .expands_changed(decision.attributes, decision.content());
                    let place = Place {
                        chain,
                        properties: &path,
                        origin: object.origin,
                    };
                    let subject = mask::subject(object.read, name);
                    match body {
                        _ if is_accounted_for => {}
                        Some(body) => self.sent(place, [read, body, &Json::Null], is_replaced),
                        None if is_replaced && has_mask(subject, read) => {
                            self.lose(place, Cause::Masked)
                        }
                        None => {}
                    }
                }
                Claim::Attribute(_) | Claim::Converted => {}
            }
        }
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
        // The plan shows the removal of a key. The names of the other keys stay out of messages.
        if let (Kind::Map(_), Some(entries)) = (attribute.kind, read.as_object_mut()) {
            let is_removed =
                |key: &str| member(value.wanted, key).is_null() && prior.get(key).is_some();
            entries.retain(|key, _| !is_removed(key));
        }
        let mut inner = Search {
            write: self.write,
            found: Default::default(),
        };
        let place = Place {
            chain,
            properties: &[],
            origin: value.origin,
        };
        inner.sent(place, [&read, value.body, &prior], value.is_replaced);
        for loss in inner.found {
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
        let subject = mask::subject(object.read, attribute.name);
        let is_masked = match value.read.as_str() {
            Some(text) => {
                mask::stands_in(subject, text)
                    && !mask::is_declared_value(
                        std::slice::from_ref(attribute),
                        attribute.name,
                        text,
                    )
            }
            None => has_mask(subject, value.read),
        };
        let is_withheld = attribute.name == "value"
            && value.origin == Origin::Foreign
            && is_withheld_pair(object.read, value.siblings);
        if is_masked {
            self.add(chain, &[], Cause::Masked, value.origin);
        } else if is_withheld {
            self.add(chain, &[], Cause::Unread, value.origin);
        }
    }

    fn lose(&mut self, place: Place<'_>, cause: Cause) {
        // The elements of other resources are compared by their own attributes.
        let at = String::from_iter(place.properties.iter().map(|name| pointer::of(name)));
        let mut collections = self.write.collections.iter();
        let is_in_collection = place.chain.is_empty()
            && collections.any(|one| {
                at.starts_with(&one.pointer) && !json_at(self.write.body, &one.pointer).is_null()
            });
        if !is_in_collection {
            self.add(place.chain, place.properties, cause, place.origin);
        }
    }

    /// Compares a value that the body has.
    fn sent(&mut self, place: Place<'_>, [read, body, prior]: Jsons<'_>, is_replaced: bool) {
        if let [Some(read), Some(body)] = [read, body].map(embedded::document) {
            let prior = embedded::document(prior).map_or(Json::Null, |prior| prior.0);
            return self.sent(place, [&read.0, &body.0, &prior], true);
        }
        if read.as_array().is_some() {
            return self.sent_elements(place, [read, body, prior]);
        }
        for (name, value) in read.as_object().into_iter().flatten() {
            let properties = &[place.properties, &[name.as_str()]].concat();
            let place = Place {
                properties,
                ..place
            };
            let own = prior.get(name).unwrap_or(&Json::Null);
            let is_planned = !own.is_null() && !own.as_str().is_some_and(looks_masked);
            match body.get(name) {
                Some(sent) => self.sent(place, [value, sent, own], is_replaced),
                None if is_planned || !is_replaced || body.as_object().is_none() => {}
                None if has_mask(mask::subject(read, name), value) => {
                    self.lose(place, Cause::Masked)
                }
                None => {}
            }
        }
    }

    fn sent_elements(&mut self, place: Place<'_>, [read, body, prior]: Jsons<'_>) {
        // A secret that the body has for one element, and that no read shows, may be in all of them.
        let shown = embedded::names(read);
        let sent = body.as_array().unwrap_or_default().iter();
        let properties = sent.filter_map(Json::as_object).flatten();
        let mut unread = Vec::from_iter(properties.map(|(name, _)| name.as_str()));
        unread.retain(|name| mask::is_secret_name(name) && !shown.contains(*name));
        let own = prior.as_array().unwrap_or_default();
        for [element, sent] in unchanged_elements(read, body) {
            let prior = own.iter().find(|own| is_part_of(sent, own));
            self.sent(place, [element, sent, prior.unwrap_or(&Json::Null)], true);
            let value = is_withheld_pair(element, read).then_some("value");
            for name in unread
                .iter()
                .copied()
                .chain(value)
                .filter(|_| prior.is_none())
            {
                let properties = &[place.properties, &[name]].concat();
                self.lose(
                    Place {
                        properties,
                        ..place
                    },
                    Cause::Unread,
                );
            }
        }
    }
}

/// The elements or entries of `read` that `body` has too, each with that counterpart. An element may only have lost properties.
pub(super) fn unchanged_elements<'j>(read: &'j Json, body: &'j Json) -> Vec<[&'j Json; 2]> {
    let entries = read.as_object().into_iter().flatten();
    let mut pairs = Vec::from_iter(entries.filter_map(|(key, one)| Some([one, body.get(key)?])));
    let mut sent = Vec::from_iter(body.as_array().unwrap_or_default());
    for one in read.as_array().unwrap_or_default() {
        if let Some(at) = sent.iter().position(|other| is_part_of(other, one)) {
            pairs.push([one, sent.remove(at)]);
        }
    }
    pairs
}

fn is_part_of(part: &Json, whole: &Json) -> bool {
    if let [Some(part), Some(whole)] = [part, whole].map(embedded::document) {
        return is_part_of(&part.0, &whole.0);
    }
    match (part, whole) {
        (Json::Object(members), Json::Object(_)) => (members.iter())
            .all(|(name, one)| is_part_of(one, whole.get(name).unwrap_or(&Json::Null))),
        (Json::Array(parts), Json::Array(all)) => {
            parts.len() == all.len()
                && parts
                    .iter()
                    .zip(all)
                    .all(|(part, one)| is_part_of(part, one))
        }
        _ => part == whole,
    }
}

/// Whether `json` has a value for `attribute` at any depth. Some APIs show an empty string in place of a secret.
pub(super) fn shows(json: &Json, attribute: &Attribute) -> bool {
    let (place, mut is_shown) = (pointer::of_attribute(attribute), false);
    embedded::walk("", json, &mut |_, object| {
        let value = json_at(object, &place);
        is_shown |= !value.is_null() && value.as_str() != Some("");
    });
    is_shown
}

/// What a flag of `object`, such as `has_password` or `passwordSet`, says of the secret `attribute`.
pub(super) fn flag(object: &Json, attribute: &Attribute) -> Option<bool> {
    let secret = fold(attribute.name);
    let mut properties = object.as_object().into_iter().flatten();
    properties.find_map(|(name, value)| {
        let name = fold(name);
        let is_flag = matches!(
            name.split_once(&secret)?,
            ("has", "") | ("" | "is", "set" | "isset" | "configured")
        );
        match value {
            Json::Bool(is_set) if is_flag => Some(*is_set),
            _ => None,
        }
    })
}

/// Whether `element` is like `{"key": "TOKEN", "secured": true}`. Any one sign is common in other objects too.
fn is_withheld_pair(element: &Json, siblings: &Json) -> bool {
    const MARKS: &str = "encrypted issecret masked secret secure secured sensitive";
    let has_value = |pair: &Json| !json_at(pair, "/value").is_null();
    let properties = || element.as_object().into_iter().flatten();
    let is_marked = properties().any(|(name, value)| match value.as_str() {
        Some(text) => name == "type" && is_listed(&fold(text), MARKS),
        None => *value == Json::Bool(true) && is_listed(&fold(name), MARKS),
    });
    let is_named = mask::is_secret_name(mask::subject(element, "value"));
    let is_usual = siblings
        .as_array()
        .unwrap_or_default()
        .iter()
        .any(has_value);
    // As `valueFrom` does.
    let refers_to_value =
        properties().any(|(name, _)| name != "value" && fold(name).contains("value"));
    let is_pair = mask::subject(element, "value") != "value";
    let signs = [is_marked, is_named, is_usual]
        .into_iter()
        .filter(|sign| *sign);
    is_pair && !has_value(element) && !refers_to_value && signs.count() >= 2
}
