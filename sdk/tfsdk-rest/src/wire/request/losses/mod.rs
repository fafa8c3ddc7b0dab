//! Compares a finished body with the object as it was read, and lists the secrets that the request would lose. The plan and
//! the apply call it for every kind of write. This file follows the attributes, `omitted` judges those that the body lacks, and
//! `raw` follows the JSON that has none.
//!
//! | The read has | The body that replaces it has | [`Cause`] |
//! | --- | --- | --- |
//! | `"key": "****"` | No `key` | `Masked` |
//! | No `key`, in an object that others have set up | No `key` | `Unread` |
//! | No `key`, in an object that Terraform has created without one | No `key` | None |
//! | `"key": "9f86d081…"`, which others have set | The same | `Digest` |
//!
//! A secret that the plan removes is no loss, and neither is one that the mapping's `kept_by` vouches for.

mod omitted;
mod raw;

pub(crate) use omitted::{is_set_apart, may_keep_unshown_value};

use super::kept::{Key, is_another, is_replaced_variant};
use super::{Content, Decision, View, address, is_of_another_variant};
use crate::declaration::{Attribute, Equality, Kind, Sent};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{
    at, decode_quietly, elements, embedded, member, pair, places, pointer, resembles,
};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// A body, and the object that it replaces in whole or in part.
#[derive(Clone, Copy)]
pub(crate) struct Replacement<'a> {
    pub type_name: &'static str,
    pub decision: &'a Decision,
    /// Terraform's values before the write, without the elements of others.
    pub prior: &'a Value,
    pub read: &'a Json,
    pub body: &'a Json,
    /// How the server takes the body.
    pub view: View,
    /// Whether the request stands for all of the object, and not only for the attributes that it `carries`.
    pub is_for_object: bool,
    pub carries: &'a dyn Fn(&[&Attribute]) -> bool,
    pub origin: Origin,
    /// The addresses of the secrets that the object lacked after an earlier write.
    pub unset: &'a BTreeSet<String>,
    /// The addresses of the values that an earlier write has sent, and that no response has shown.
    pub unconfirmed: &'a BTreeSet<String>,
    /// Each write-only attribute with its version attribute.
    pub versions: &'static [(&'static str, &'static str)],
    pub collections: &'a [Collection<'a>],
}

/// Who has set an object up, and so whether it may have a secret that no read shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    Terraform,
    Imported,
    /// It always exists, as settings do.
    Existing,
    /// It is an element of others.
    Foreign,
}

/// A list or map in the object whose elements are resources of their own.
#[derive(Clone)]
pub(crate) struct Collection<'a> {
    pub type_name: &'static str,
    pub attributes: &'static [Attribute],
    pub pointer: String,
    /// The configuration and the prior state of one element, or null.
    pub config: &'a Value,
    pub prior: &'a Value,
    /// The collection as it was read, if the compared read lacks that element.
    pub whole: Option<&'a Json>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Loss {
    /// The address of an attribute, followed by the names of any properties below it.
    pub name: String,
    pub cause: Cause,
    pub is_foreign: bool,
    pub type_name: &'static str,
    /// The attribute that is or has the secret. Empty if there is none.
    pub address: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    Masked,
    Unread,
    /// It is no secret, but others or an earlier write may have set it, and no read shows it.
    Unimported,
    Digest,
    /// It is write-only, and this version attribute does not change.
    Unversioned(&'static str),
    /// An expression or a hook has taken it out of the body.
    Dropped,
    /// Only a follow-up request sends it, and only when it changes.
    SetApart,
}

/// One object or value in each of its versions. A missing one is null.
#[derive(Clone, Copy)]
struct Versions<'a> {
    read: &'a Json,
    body: &'a Json,
    wanted: &'a Value,
    prior: &'a Value,
    /// Whether the server erases what the body lacks at this level.
    is_replaced: bool,
    origin: Origin,
    /// The whole collection as it was read, if this is in an element.
    siblings: &'a Json,
}

struct Search<'a> {
    write: Replacement<'a>,
    found: BTreeSet<Loss>,
}

impl Replacement<'_> {
    pub(crate) fn losses(self) -> BTreeSet<Loss> {
        let mut search = Search {
            write: self,
            found: BTreeSet::new(),
        };
        let root = Versions {
            read: self.read,
            body: self.body,
            wanted: self.decision.wanted(),
            prior: self.prior,
            is_replaced: self.view == View::Whole,
            origin: self.origin,
            siblings: &Json::Null,
        };
        search.object(self.decision.attributes, &[], root);
        for collection in self.collections {
            search.collection(collection, root);
        }
        search.found
    }
}

impl Search<'_> {
    fn add(&mut self, chain: &[&Attribute], properties: &[&str], cause: Cause, origin: Origin) {
        let names = chain.iter().map(|attribute| attribute.name);
        let is_in_secret = chain.iter().any(|attribute| attribute.sensitive);
        let properties = if is_in_secret { &[] } else { properties };
        self.found.insert(Loss {
            name: Vec::from_iter(names.chain(properties.iter().copied())).join("."),
            cause,
            is_foreign: origin == Origin::Foreign,
            type_name: self.write.type_name,
            address: address(chain),
        });
    }

    /// `outer` has the attributes that lead to the object.
    fn object(&mut self, members: &'static [Attribute], outer: &[&Attribute], object: Versions) {
        self.members(members, outer, object);
        let is_carried = match outer {
            [] => self.write.is_for_object,
            _ => self.write.is_for_object || self.carries_all(members, outer),
        };
        if is_carried && !is_replaced_variant(members, [object.wanted, object.prior]) {
            self.undeclared(members, outer, &[], object);
        }
    }

    fn carries_all(&self, members: &[Attribute], outer: &[&Attribute]) -> bool {
        let mut arguments = members.iter().filter(|one| one.is_argument());
        arguments.all(|one| (self.write.carries)(&[outer, &[one]].concat()))
    }

    fn members(&mut self, members: &'static [Attribute], outer: &[&Attribute], object: Versions) {
        for attribute in members.iter().filter(|one| one.is_argument()) {
            let chain = [outer, &[attribute]].concat();
            let value = self.member(attribute, object);
            // The elements under `members` go back whole, although the request does not carry their changes.
            let is_sent_back = attribute.sent != Sent::Never
                && outer.iter().any(|one| one.kind.element().is_some())
                && !(self.write.carries)(outer);
            let is_left_to_follow_up = self.write.is_for_object && is_set_apart(attribute);
            let is_taken = (self.write.carries)(&chain)
                || !value.body.is_null()
                || is_sent_back
                || is_left_to_follow_up;
            let is_excluded = is_of_another_variant(attribute, object.wanted)
                || attribute.is_form() && value.wanted.is_null();
            if !is_taken || is_excluded || attribute.is_kept_by_omission() {
                continue;
            }
            match attribute.kind {
                Kind::Object(inner) if attribute.inline => self.members(inner, &chain, value),
                _ if attribute.inline => {}
                _ => self.attribute(attribute, &chain, value, object),
            }
        }
    }

    fn member<'v>(&self, attribute: &Attribute, object: Versions<'v>) -> Versions<'v> {
        let own = Versions {
            wanted: member(object.wanted, attribute.name),
            prior: member(object.prior, attribute.name),
            ..object
        };
        if attribute.inline {
            return own;
        }
        let place = pointer::in_request(attribute);
        // A body with `/options/theme` replaces all of `options`.
        let around = place.rsplit_once('/').map_or("", |(around, _)| around);
        let is_in_sent_object = !around.is_empty() && object.body.pointer(around).is_some();
        let body = object.body.pointer(&place);
        // An explicit null is a removal, and omits nothing.
        let is_omitted = body.is_none() || own.prior.is_null();
        // The attribute has only the keys of a list of references, and the body all their properties.
        let references = Key::of(attribute).and(object.read.pointer(&place));
        let references = references.filter(|list| list.as_array().is_some());
        Versions {
            read: references.unwrap_or(json_at(object.read, &pointer::of_attribute(attribute))),
            body: body.unwrap_or(&Json::Null),
            is_replaced: is_omitted
                && (object.is_replaced || is_in_sent_object && self.write.view != View::Merge),
            ..own
        }
    }

    fn attribute(
        &mut self,
        attribute: &Attribute,
        chain: &[&Attribute],
        value: Versions,
        object: Versions,
    ) {
        // The element of others goes back with the `""` that reads may have in place of its secret.
        let is_blank = value.origin == Origin::Foreign
            && may_be_secret(attribute)
            && !attribute.is_kept_by_mask()
            && value.body.as_str() == Some("")
            && value.body == value.read;
        if is_blank {
            return self.omitted(attribute, chain, value, object);
        }
        if value.body.is_null() {
            if value.is_replaced {
                self.omitted(attribute, chain, value, object);
            }
            return;
        }
        let inside = Versions {
            is_replaced: object.is_replaced || self.write.view != View::Merge,
            ..value
        };
        match attribute.kind {
            Kind::Object(members) => {
                let exists = !value.read.is_null() || !value.prior.is_null() || !attribute.returned;
                if exists && !is_another(members, [value.wanted, value.prior]) {
                    self.object(members, chain, inside);
                }
            }
            _ if !attribute.kind.members().is_empty() => {
                self.elements(attribute, &attribute.kind, chain, inside)
            }
            _ if self.sends_digest(attribute, chain, value) => {
                self.add(chain, &[], Cause::Digest, value.origin)
            }
            _ => self.document(attribute, chain, inside),
        }
    }

    /// Whether the body has what looks like the digest of a secret that someone else has set.
    fn sends_digest(&self, attribute: &Attribute, chain: &[&Attribute], value: Versions) -> bool {
        let is_digest =
            value.body == value.read && value.read.as_str().is_some_and(mask::is_digest);
        let takes_digests = attribute.name.contains("hash") || attribute.is_kept_by_mask();
        if !is_digest || !may_be_secret(attribute) || takes_digests {
            return false;
        }
        // Reads that show a configured secret as it is show no digests.
        let shown = embedded::strings(self.write.read);
        let configured = places::values(chain, self.write.decision.content().config);
        let mut configured = configured.into_iter().filter_map(Value::as_str);
        if configured.any(|own| shown.contains(own)) {
            return false;
        }
        let is_generated = value.origin == Origin::Terraform
            && value.prior.as_str() == value.read.as_str()
            && !self.write.unset.contains(&address(chain));
        !is_generated
    }

    /// Compares the objects in a collection of `kind` that the body keeps.
    fn elements(
        &mut self,
        attribute: &Attribute,
        kind: &Kind,
        chain: &[&Attribute],
        all: Versions,
    ) {
        let Some(element) = kind.element() else {
            return self.object(kind.members(), chain, all);
        };
        let origin_of = |prior: &Value| match prior {
            Value::Null => Origin::Foreign,
            _ => all.origin,
        };
        for (key, read) in all.read.as_object().into_iter().flatten() {
            let Some(body) = all.body.get(key).filter(|body| !body.is_null()) else {
                continue;
            };
            let (wanted, prior) = (member(all.wanted, key), member(all.prior, key));
            let entry = Versions {
                read,
                body,
                wanted,
                prior,
                origin: origin_of(prior),
                siblings: all.read,
                ..all
            };
            self.elements(attribute, element, chain, entry);
        }
        let [read, body] = [all.read, all.body].map(|json| json.as_array().unwrap_or_default());
        let [stored, sent] = [read, body]
            .map(|list| Vec::from_iter(list.iter().map(|one| decode_quietly(element, one))));
        let (wanted, prior) = (elements(all.wanted), elements(all.prior));
        let [in_body, in_wanted, in_prior] =
            [&sent[..], wanted, prior].map(|others| counterparts(attribute, &stored, others));
        for (index, read) in read.iter().enumerate() {
            let Some(sent) = in_body[index] else {
                continue;
            };
            let prior = in_prior[index].map_or(&Value::Null, |at| &prior[at]);
            let one = Versions {
                read,
                body: &body[sent],
                wanted: in_wanted[index].map_or(&Value::Null, |at| &wanted[at]),
                prior,
                is_replaced: true,
                origin: origin_of(prior),
                siblings: all.read,
            };
            self.elements(attribute, element, chain, one);
        }
    }

    /// Compares the elements of other resources, which the body sends back as they were read.
    fn collection(&mut self, collection: &Collection<'_>, root: Versions) {
        let decision = Decision::of(collection.attributes, Content::unchanged(collection.config));
        let mut search = Search {
            write: Replacement {
                type_name: collection.type_name,
                decision: &decision,
                prior: collection.prior,
                is_for_object: true,
                carries: &|chain| chain.iter().all(|one| one.sent != Sent::Never),
                collections: &[],
                ..self.write
            },
            found: BTreeSet::new(),
        };
        let [read, body] = [root.read, root.body].map(|json| json_at(json, &collection.pointer));
        for [one, sent] in raw::unchanged_elements(read, body) {
            let element = Versions {
                read: one,
                body: sent,
                wanted: &Value::Null,
                prior: &Value::Null,
                is_replaced: read.as_array().is_some() || self.write.view != View::Merge,
                origin: Origin::Foreign,
                siblings: collection.whole.unwrap_or(read),
            };
            if one.as_object().is_some() {
                search.object(collection.attributes, &[], element);
            }
        }
        self.found.append(&mut search.found);
    }
}

fn json_at<'j>(json: &'j Json, place: &str) -> &'j Json {
    json.pointer(place).unwrap_or(&Json::Null)
}

fn looks_masked(text: &str) -> bool {
    mask::stands_in("", text)
}

/// For each of the `stored` elements of `list`, the position of the same one in `others`.
pub(crate) fn counterparts(
    list: &Attribute,
    stored: &[Value],
    others: &[Value],
) -> Vec<Option<usize>> {
    let is_same = |one: &Value, other: &Value| match list.sameness() {
        Equality::KeyedBy(key) | Equality::MatchedBy(key) => at(one, key) == at(other, key),
        _ => resembles(one, other) && !is_another(list.kind.members(), [other, one]),
    };
    let partners = pair(stored, others).into_iter().zip(stored);
    let same = partners.map(|(partner, one)| partner.filter(|at| is_same(one, &others[*at])));
    same.collect()
}
