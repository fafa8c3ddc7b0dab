//! Finds the properties of an object that a write would erase although Terraform never set them, and adds them to the
//! body: undocumented ones, those that the provider cannot read or does not offer, and arguments that only the server
//! has a value for.

mod declared;
mod masked;
mod references;
mod variants;

pub(super) use masked::has_mask;
pub(crate) use references::Key;
pub(super) use variants::changes as is_replaced_variant;

use super::decision::is_sendable;
use super::{Content, Phase, encode};
use crate::declaration::{Attribute, Equality, Kind, Presence};
use crate::value::followers::{Changes, Tie};
use crate::value::secrets::mask;
use crate::value::undocumented::Claim;
use crate::value::{
    Weight, changed, decode_exactly, decode_quietly, decode_value, elements, enum_members,
    is_empty_for, member, pair, pointer, projection, wire_form,
};
use std::borrow::Cow;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Value};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::{fold, id};
use variants::Stored;

pub(crate) use declared::nulls;

/// A property to send back, with its pointer and value in the request.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Kept {
    pub pointer: String,
    pub value: Json,
    /// Whether it is in an element that the plan may have replaced with another, or is a mask cut out of an object.
    pub is_doubtful: bool,
    pub reason: Reason,
}

/// Why a property is sent back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    /// The body lacks it.
    Unset,
    /// The body lacks it, and the server keeps the secrets in it when it gets their masks back.
    Mask,
    /// The provider cannot read it, so what the body has in its place is at best a part of it.
    Unreadable,
    /// It is inside an attribute that only a follow-up request sends, and belongs in no other body.
    FollowUp,
    /// The server has rejected a partial body without it.
    Demanded,
    /// It is computed, and a body has it at best from the state. Null if the server no longer has it.
    Computed,
    /// It is a set whose elements have requests of their own. A full body without it may remove them.
    Members,
    /// The same for a list of objects, which the update is documented to take.
    Elements,
    /// The body has only the keys of these references.
    Reference(Key),
}

impl Kept {
    pub(crate) fn new(pointer: String, value: Json, reason: Reason) -> Self {
        Self {
            pointer,
            value,
            is_doubtful: false,
            reason,
        }
    }

    /// The members in the top-level `attribute` of the object `json`, unless it is empty.
    pub(crate) fn as_read(attribute: &'static Attribute, json: &Json) -> Option<Self> {
        let object = decode_quietly(&Kind::Object(std::slice::from_ref(attribute)), json);
        let stored =
            Some(member(&object, attribute.name)).filter(|one| !is_empty_for(attribute, one))?;
        let place = pointer::in_request(attribute);
        Some(Self {
            reason: Reason::Members,
            ..Self::encoded(attribute, place, stored, Phase::Update)?
        })
    }

    pub(crate) fn encoded(
        attribute: &Attribute,
        pointer: String,
        stored: &Value,
        phase: Phase,
    ) -> Option<Self> {
        let json = encode::json(&attribute.kind, stored, phase).ok()?;
        let json = projection::written(attribute, wire_form::encode(attribute, json)?);
        Some(Self::new(pointer, json, Reason::Unset))
    }

    pub(crate) fn name(&self) -> String {
        pointer::unescape(self.pointer.rsplit('/').next().unwrap_or_default())
    }

    /// The names by which a rejection may refer to it.
    pub(crate) fn names(&self) -> Vec<String> {
        match self.reason {
            Reason::Reference(key) => key.others(&self.value).cloned().collect(),
            _ => vec![self.name()],
        }
    }

    /// The names of the properties of its elements, if it is a list of objects with requests of their own.
    pub(crate) fn names_in_elements(&self) -> Vec<&String> {
        let (Reason::Elements, Json::Array(all)) = (self.reason, &self.value) else {
            return Vec::new();
        };
        let objects = all.iter().filter_map(Json::as_object);
        objects.flat_map(|object| object.keys()).collect()
    }

    /// Whether it is a part of a top-level property.
    pub(crate) fn is_inside_property(&self) -> bool {
        self.pointer.rfind('/') > Some(0) || matches!(self.reason, Reason::Reference(_))
    }

    pub(crate) fn is_masked(&self) -> bool {
        self.reason != Reason::Mask && has_mask(&self.name(), &self.value)
    }

    pub(crate) fn can_be_sent(
        &self,
        attributes: &'static [Attribute],
        content: Content<'_>,
    ) -> bool {
        let is_value = |text: &str| mask::is_declared_value(attributes, &self.name(), text);
        let is_masked = self.is_masked() && !self.value.as_str().is_some_and(is_value);
        !self.is_doubtful && !is_masked && !self.follows_change(attributes, content)
    }

    /// Adds it to `json`, the part of a body at the pointer `base`. A partial body only replaces the objects that it has.
    pub(super) fn add_to(&self, json: &mut Json, base: &str, is_partial: bool) {
        let inside = self.pointer.strip_prefix(base);
        let Some(pointer) = inside.filter(|rest| rest.is_empty() || rest.starts_with('/')) else {
            return;
        };
        let parent = pointer.rsplit_once('/').map_or("", |(parent, _)| parent);
        let has = |pointer| json.pointer(pointer).is_some_and(|one| !one.is_null());
        let is_replaced = !is_partial || has(parent) && (base, parent) != ("", "");
        let is_sent = match self.reason {
            Reason::Reference(key) => {
                if let Some(sent) = json.pointer_mut(pointer) {
                    key.complete(sent, &self.value);
                }
                return;
            }
            _ if pointer.is_empty() => false,
            Reason::Computed if self.value.is_null() => return pointer::remove(json, pointer),
            Reason::Unset | Reason::Mask | Reason::Members | Reason::Elements => {
                is_replaced && !has(pointer)
            }
            Reason::Unreadable | Reason::Computed => is_replaced || has(pointer),
            Reason::FollowUp => has(parent) && !has(pointer),
            Reason::Demanded => json.pointer(pointer).is_none(),
        };
        if is_sent {
            json.insert(pointer, self.value.clone());
        }
    }

    /// Whether it is the object that a changed argument has referred to, as `owner` is for `owner_id`.
    pub(crate) fn expands_changed(
        &self,
        attributes: &'static [Attribute],
        content: Content<'_>,
    ) -> bool {
        let name = fold(&self.name());
        attributes.iter().any(|attribute| {
            let [plan, prior] =
                [content.plan, content.prior].map(|object| member(object, attribute.name));
            let former = encode::json(&attribute.kind, prior, content.phase);
            fold(attribute.name).starts_with(&name)
                && changed(attribute, plan, prior)
                && former.is_ok_and(|id| self.value.get("id") == Some(&id))
        })
    }

    /// Whether the server derives it from the old value of a changed argument, as a link or a slug.
    fn follows_change(&self, attributes: &'static [Attribute], content: Content<'_>) -> bool {
        let tie =
            |text| Changes::of(attributes, content.config, content.prior).tie(&self.name(), text);
        // An undocumented property that looks like a slug may be someone's own value.
        let is_declared = attributes
            .iter()
            .any(|one| pointer::in_request(one) == self.pointer);
        let weakest = if is_declared { Tie::Slug } else { Tie::Link };
        self.may_be_derived() && self.value.as_str().and_then(tie) >= Some(weakest)
    }

    fn may_be_derived(&self) -> bool {
        !matches!(
            self.reason,
            Reason::Unreadable | Reason::Demanded | Reason::Reference(_)
        )
    }
}

/// The members to keep of `current`, the object as it was just read.
pub(crate) fn of(
    attributes: &'static [Attribute],
    content: Content<'_>,
    current: &Json,
) -> Vec<Kept> {
    let mut finder = Finder {
        phase: content.phase,

        found: Vec::new(),
    };
    let mut plan = content.plan.clone();
    let stored = decode_quietly(&Kind::Object(attributes), current);
    finder.unconfigured(attributes, "", [content.prior, &stored], &mut plan);
    finder.object(attributes, current, &[], "", [&plan, content.prior]);
    for attribute in attributes {
        finder.member(attribute, "", [content.plan, content.prior, &stored], false);
        if !attribute.inline && !is_sendable(attribute, content.phase) {
            let place = pointer::in_request(attribute) + "/";
            let inside = (finder.found.iter_mut()).filter(|one| one.pointer.starts_with(&place));
            let inside = inside.filter(|one| !matches!(one.reason, Reason::Reference(_)));
            inside.for_each(|one| one.reason = Reason::FollowUp);
        }
    }
    // The references themselves may be among the other properties.
    (finder.found).order_by_key(|one| matches!(one.reason, Reason::Reference(_)));
    // The key in the rest of a former reference could undo the change.
    let split = |property: Kept| match property.expands_changed(attributes, content) {
        true => vec![property],
        false => masked::split(property),
    };
    finder.found.into_iter().flat_map(split).collect()
}

/// Whether a write can change the attribute, although its main request lacks it.
fn is_follow_up(attribute: &Attribute, phase: Phase) -> bool {
    attribute.is_argument()
        && !attribute.replaces
        && !attribute.inline
        && !is_sendable(attribute, phase)
}

pub(crate) fn is_subset(attribute: &Attribute) -> bool {
    attribute.sameness() == Equality::Subset
}

struct Finder {
    phase: Phase,

    found: Vec<Kept>,
}

impl Finder {
    /// Finds the undocumented members of `json`, which is at `path` in an object with `attributes`.
    fn object(
        &mut self,
        attributes: &'static [Attribute],
        json: &Json,
        path: &[&str],
        at: &str,
        values: [&Value; 2],
    ) {
        let stored = match path.is_empty() {
            true => Stored::of(attributes, json, values[0]),
            false => Stored::Planned,
        };
        let is_replaced = stored == Stored::Other || variants::changes(attributes, values);
        if path.is_empty() {
            self.unoffered(attributes, json, at, values);
        }
        for (name, json) in json.as_object().into_iter().flatten() {
            let path = [path, &[name]].concat();
            let at = format!("{at}/{}", pointer::escape(name));
            let (claim, owners) = stored.claim(attributes, &path, values);
            match claim {
                Claim::Undocumented if stored == Stored::Unknown => self.add_unreadable(at, json),
                // Some APIs show an empty string in place of a secret.
                Claim::Undocumented if json.as_str() == Some("") && mask::is_secret_name(name) => {}
                Claim::Undocumented if !json.is_null() && !is_replaced => {
                    self.add(at, json.clone())
                }
                Claim::Around => self.object(attributes, json, &path, &at, values),
                Claim::Attribute(own) if own.is_argument() && is_sendable(own, self.phase) => {
                    let values = owners.map(|object| member(object, own.name));

                    match is_unreadable(own, json, values) {
                        true => self.add_unreadable(at, json),

                        false => self.inside(&own.kind, json, &at, values),
                    }
                }
                Claim::Attribute(own) if is_follow_up(own, self.phase) => {
                    let values = owners.map(|one| member(one, own.name));
                    self.inside(&own.kind, json, &at, values);
                }
                _ => {}
            }
        }
    }

    /// Finds what the attributes of the object `json` ask to send back.
    fn unoffered(&mut self, attributes: &[Attribute], json: &Json, at: &str, values: [&Value; 2]) {
        for attribute in attributes {
            let own @ [plan, prior] = values.map(|object| member(object, attribute.name));
            if attribute.inline {
                if !plan.is_null() && !prior.is_null() {
                    self.unoffered(attribute.kind.members(), json, at, own);
                }
            } else if attribute.is_argument() {
                self.references(attribute, json, at);
            } else if attribute.is_sent_back() {
                let place = pointer::of_attribute(attribute);
                let stored = json.pointer(&place).cloned().unwrap_or_default();
                if !stored.is_null() || at.is_empty() && !prior.is_null() {
                    let kept = Kept::new(format!("{at}{place}"), stored, Reason::Computed);
                    self.found.push(kept);
                }
            }
        }
    }

    fn inside(&mut self, kind: &Kind, json: &Json, at: &str, [plan, prior]: [&Value; 2]) {
        match (kind, json) {
            (Kind::Object(members), _) if !is_another(members, [plan, prior]) => {
                self.object(members, json, &[], at, [plan, prior]);
            }
            (
                Kind::List(element @ Kind::Object(_)) | Kind::Set(element @ Kind::Object(_)),
                Json::Array(all),
            ) => {
                let stored = Vec::from_iter(all.iter().map(|one| decode_quietly(element, one)));
                let planned = elements(plan);
                for (index, partner) in pair(planned, &stored).into_iter().enumerate() {
                    if let Some(other) = partner {
                        let (values, start) = ([&planned[index], &stored[other]], self.found.len());
                        self.inside(element, &all[other], &format!("{at}/{index}"), values);
                        if may_be_another(element.members(), values) {
                            self.found[start..]
                                .iter_mut()
                                .for_each(|one| one.is_doubtful = true);
                        }
                    }
                }
            }
            (Kind::Map(element), Json::Object(all)) => {
                for (key, json) in all {
                    let at = format!("{at}/{}", pointer::escape(key));
                    match [plan, prior].map(|map| member(map, key)) {
                        [Value::Null, Value::Null] if decode_exactly(element, json).is_none() => {
                            self.add_unreadable(at, json)
                        }
                        [Value::Null, _] => {}
                        values => self.inside(element, json, &at, values),
                    }
                }
            }
            _ => {}
        }
    }

    fn add(&mut self, pointer: String, value: Json) {
        self.found.push(Kept::new(pointer, value, Reason::Unset));
    }

    fn add_unreadable(&mut self, pointer: String, value: &Json) {
        self.found.retain(|one| one.pointer != pointer);
        self.found
            .push(Kept::new(pointer, value.clone(), Reason::Unreadable));
    }
}

/// Whether the plan leaves alone a value that has an unknown variant, or that is unset because it has another type.
/// The members of a plain object are judged one by one.
fn is_unreadable(attribute: &Attribute, json: &Json, [plan, prior]: [&Value; 2]) -> bool {
    let is_plain_object = json.as_object().is_some()
        && matches!(attribute.kind, Kind::Object(members) if !members.iter().any(Attribute::is_form));
    let is_read = attribute.returned && !attribute.may_be_withheld() && !attribute.write_only;
    if is_plain_object || !is_read || changed(attribute, plan, prior) {
        return false;
    }
    let (root, mut misfits) = (AttributePath::root(), Vec::new());
    if let Some(json) = wire_form::decode(attribute, Some(Cow::Borrowed(json))) {
        decode_value(&attribute.kind, &json, &root, "", &mut misfits);
    }
    (misfits.iter()).any(|one| one.weight == Weight::OtherVariant || prior.is_null())
}

/// Whether the plan removes a nested object, or changes its key or type.
pub(super) fn is_another(members: &[Attribute], [plan, prior]: [&Value; 2]) -> bool {
    let mut keys = members
        .iter()
        .filter(|one| id::KEYS.contains(&one.name) || matches!(one.name, "type" | "kind"));
    !prior.is_null()
        && (plan.is_null()
            || keys.any(|one| {
                let [plan, prior] = [plan, prior].map(|object| member(object, one.name));
                let is_first_type = prior.is_null() && !id::KEYS.contains(&one.name);
                !plan.is_null() && !is_first_type && changed(one, plan, prior)
            }))
}

/// Whether the plan changes a string that may identify an element: its key, or else a required one, or else any.
pub(crate) fn may_be_another(members: &[Attribute], [plan, stored]: [&Value; 2]) -> bool {
    let values = |one: &Attribute| [plan, stored].map(|object| member(object, one.name));
    let rank = |one: &Attribute| {
        (
            id::KEYS.contains(&one.name),
            one.presence == Presence::Required,
        )
    };
    let naming = members.iter().filter(|one| {
        values(one)
            .iter()
            .all(|value| !value.is_null() && !value.is_unknown())
            && (rank(one).0 || matches!(one.kind, Kind::String) && enum_members(one).is_empty())
    });
    let best = naming.clone().map(rank).max();
    let mut identifying = naming.filter(|one| Some(rank(one)) == best);
    identifying.any(|one| changed(one, values(one)[0], values(one)[1]))
}
