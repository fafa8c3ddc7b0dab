//! Finds what others have in declared attributes: arguments without a planned value, and further members of subsets.

use super::super::decision::is_sendable;
use super::super::{Content, Phase, encode};
use super::{Finder, Kept, Reason, is_another, is_follow_up, is_subset};
use crate::declaration::{Attribute, Clear, Kind, Plan, Presence, Validator};

use crate::value::secrets::may_be_secret;
use crate::value::withheld::is_unavailable;
use crate::value::{
    elements, enum_members, is_empty, is_empty_for, is_zero_for, member, pair, pointer, put,
};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::id;

/// The nulls that `current` has for nullable arguments without a value. A server may give an omitted one its default.
pub(crate) fn nulls(attributes: &[Attribute], content: Content<'_>, current: &Json) -> Vec<Kept> {
    let stays_null = |attribute: &&Attribute| {
        let values = [content.plan, content.prior].map(|object| member(object, attribute.name));
        let read = current.pointer(&pointer::of_attribute(attribute));
        values.into_iter().all(Value::is_null) && read == Some(&Json::Null)
    };
    attributes
        .iter()
        .filter(|attribute| takes_null(attribute))
        .filter(stays_null)
        .map(|attribute| Kept::new(pointer::in_request(attribute), Json::Null, Reason::Unset))
        .collect()
}

/// Reads may have null in place of a secret.
fn takes_null(attribute: &Attribute) -> bool {
    attribute.clear == Clear::Null
        && attribute.is_argument()
        && attribute.returned
        && !attribute.inline
        && !attribute.replaces
        && is_sendable(attribute, Phase::Update)
        && !may_be_secret(attribute)
        && !attribute.kind.has(may_be_secret)
        && !conflicts_with_others(attribute)
}

impl Finder {
    /// Finds the arguments that only `stored` has, and adds them to `plan`.
    pub(super) fn unconfigured(
        &mut self,
        attributes: &[Attribute],
        at: &str,
        [prior, stored]: [&Value; 2],
        plan: &mut Value,
    ) {
        let (phase, is_create) = (self.phase, self.phase == Phase::Create);
        let sendable = attributes.iter().filter(|one| {
            one.is_argument()
                && (one.returned || one.is_kept_by_mask() || may_be_read(one))
                && !one.inline
                && is_sendable(one, phase)
                && !conflicts_with_others(one)
        });
        for attribute in sendable {
            if is_unavailable(attribute, plan) && !attribute.is_kept_by_mask() {
                continue;
            }
            let [prior, stored] = [prior, stored].map(|object| member(object, attribute.name));
            let at = format!("{at}{}", pointer::in_request(attribute));
            let mut planned = member(plan, attribute.name).clone();
            // An update gets the server's nested values from the private state, and omits zeros on purpose.
            let may_be_empty =
                attribute.validators.is_empty() && !may_be_secret(attribute) && !stored.is_null();
            let has_value = match is_create {
                true => may_be_empty || !is_empty_for(attribute, stored),
                false => !is_zero_for(attribute, stored),
            };
            let has_value = if attribute.returned || attribute.is_kept_by_mask() {
                has_value
            } else {
                is_read_anyway(attribute, stored)
            };
            // Other resources may change a collection that the plan leaves open, even during this apply.
            let is_open = planned.is_unknown()
                && (prior.is_null()
                    || attribute.kind.element().is_some()
                    || is_volatile(attribute));
            if let (Kind::Object(members), Value::Object(_), true) =
                (attribute.kind, &planned, is_create)
            {
                self.unconfigured(members, &at, [prior, stored], &mut planned);
            } else if (prior.is_null() && planned.is_null() || is_open) && has_value {
                self.add_stored(attribute, at, stored);
                planned = stored.clone();
            }
            put(plan, attribute.name, planned);
        }
    }

    /// Walks the plan, the prior state and the read. In an object that `is_open` or new to the state, as a taken-over element
    /// is, an unknown argument keeps what the server has. In any other, the plan has left it to the server on purpose.
    fn nested(
        &mut self,
        attribute: &Attribute,
        kind: &Kind,
        at: &str,
        values: [&Value; 3],
        is_open: bool,
    ) {
        match (kind, values) {
            (_, [_, _, Value::Null]) => {}
            (Kind::Object(members), [Value::Object(_), prior, _]) => {
                let is_open = is_open || prior.is_null() || is_follow_up(attribute, self.phase);
                let is_same = !is_another(members, [values[0], prior]);
                for inner in *members {
                    self.member(inner, at, values, is_open || is_same && is_volatile(inner));
                }
            }
            (Kind::Map(element), [Value::Map(planned), ..]) => {
                self.hidden_entries(element, at, values);
                for key in planned.keys() {
                    let at = format!("{at}/{}", pointer::escape(key));
                    let values = values.map(|map| member(map, key));
                    self.nested(attribute, element, &at, values, is_open);
                }
            }
            (Kind::List(element) | Kind::Set(element), _) => {
                // No plan can keep the members of a changed element of a set.
                let is_open = is_open || matches!(kind, Kind::Set(_));
                let [planned, prior, stored] = values.map(elements);
                let partners = pair(planned, prior).into_iter().zip(pair(planned, stored));
                for (index, (old, read)) in partners.enumerate() {
                    let [old, read] =
                        [old.map(|at| &prior[at]), read.map(|at| &stored[at])].map(|one| {
                            let same = one.filter(|one| {
                                !is_another(element.members(), [&planned[index], one])
                            });
                            same.unwrap_or(&Value::Null)
                        });
                    let (at, values) = (format!("{at}/{index}"), [&planned[index], old, read]);
                    self.nested(attribute, element, &at, values, is_open);
                }
            }
            (Kind::Json | Kind::Dynamic, _) => {
                let [plan, prior, stored] =
                    values.map(|one| encode::json(kind, one, self.phase).unwrap_or_default());
                self.unstated(&stored, at, [&plan, &prior]);
            }
            _ => {}
        }
    }

    pub(super) fn member(
        &mut self,
        one: &Attribute,
        at: &str,
        objects: [&Value; 3],
        is_open: bool,
    ) {
        let at = format!("{at}{}", pointer::in_request(one));
        let values @ [plan, _, stored] = objects.map(|object| member(object, one.name));
        let is_sent = one.returned && is_sendable(one, self.phase) && self.phase == Phase::Update;
        // Removing an argument that is not computed removes the whole document.
        let has_subset =
            is_subset(one) && (!plan.is_null() || one.presence == Presence::OptionalComputed);
        let lacks_mask =
            one.is_kept_by_mask() && values[1].is_null() && (plan.is_null() || plan.is_unknown());
        let is_left_open = is_open && is_sent && plan.is_unknown();
        // `unconfigured` has found those at the top level.
        let is_only_read = at.rfind('/') > Some(0)
            && plan.is_null()
            && values[1].is_null()
            && is_sendable(one, self.phase)
            && !conflicts_with_others(one)
            && is_read_anyway(one, stored)
            && !is_unavailable(one, objects[0])
            && !self.found.iter().any(|kept| kept.pointer == at);
        let has_parts = !one.kind.members().is_empty() || matches!(one.kind, Kind::Map(_));
        if (is_left_open || lacks_mask || is_only_read) && !one.inline && !stored.is_null() {
            self.add_stored(one, at, stored);
        } else if one.is_argument() && (has_subset || has_parts) {
            self.nested(one, &one.kind, &at, values, is_open);
        }
    }

    /// Finds the entries of a map that the server has added, and that the state hides. The private state has only a
    /// digest of one that may be a secret, so only the read has its value.
    fn hidden_entries(&mut self, element: &Kind, at: &str, values: [&Value; 3]) {
        let [Some(planned), Some(prior), Some(stored)] = values.map(Value::as_map) else {
            return;
        };
        // A server may change the letter case of the keys.
        let known = planned.keys().chain(prior.keys());
        let known: BTreeSet<String> = known.map(|key| key.to_ascii_lowercase()).collect();
        for (key, value) in stored {
            if !known.contains(&key.to_ascii_lowercase())
                && !is_empty(value)
                && let Ok(json) = encode::json(element, value, self.phase)
            {
                let place = format!("{at}/{}", pointer::escape(key));
                if !self.found.iter().any(|kept| kept.pointer == place) {
                    self.add(place, json);
                }
            }
        }
    }

    fn add_stored(&mut self, attribute: &Attribute, at: String, stored: &Value) {
        let mut kept = Kept::encoded(attribute, at, stored, self.phase);
        if attribute.is_kept_by_mask() || attribute.kind.has(Attribute::is_kept_by_mask) {
            kept.iter_mut().for_each(|kept| kept.reason = Reason::Mask);
        }
        self.found.extend(kept);
    }

    fn unstated(&mut self, json: &Json, at: &str, documents: [&Json; 2]) {
        let [stored, planned, prior] =
            [json, documents[0], documents[1]].map(|one| one.as_array().unwrap_or_default());
        let key = |one: &Json| id::KEYS.iter().find_map(|key| one.get(key)).cloned();
        let elements = planned.iter().filter(|_| prior.len() == stored.len());
        for (index, element) in elements.enumerate() {
            let mut all = std::iter::once(index).chain(0..prior.len());
            let same = all.clone().find(|old| prior.get(*old) == Some(element));
            let is_edited = |old: &Json| key(old) == key(element) && !planned.contains(old);
            if let Some(old) =
                same.or_else(|| all.find(|old| prior.get(*old).is_some_and(is_edited)))
            {
                let (start, at) = (self.found.len(), format!("{at}/{index}"));
                self.unstated(&stored[old], &at, [element, &prior[old]]);
                // Without a key, an edited element may be another one.
                let is_doubtful = same.is_none() && key(element).is_none();
                (self.found[start..].iter_mut()).for_each(|one| one.is_doubtful |= is_doubtful);
            }
        }
        for (name, json) in json.as_object().into_iter().flatten() {
            let at = format!("{at}/{}", pointer::escape(name));
            match documents.map(|one| one.get(name)) {
                [None, None] if !json.is_null() => self.add(at, json.clone()),
                [Some(plan @ (Json::Object(_) | Json::Array(_))), prior] => {
                    self.unstated(json, &at, [plan, prior.unwrap_or(&Json::Null)])
                }
                _ => {}
            }
        }
    }
}

/// Whether every update plans the unconfigured argument as unknown. The server may derive it again if a request omits it,
/// but may as well erase it. A secret is left for the server to renew.
fn is_volatile(attribute: &Attribute) -> bool {
    attribute.plan == Plan::ChangesOnUpdate && attribute.is_argument() && !may_be_secret(attribute)
}

/// Whether a response may have the value as requests take it, although its schema lacks it.
fn may_be_read(attribute: &Attribute) -> bool {
    let is_plain = !matches!(
        attribute.kind.element().unwrap_or(&attribute.kind),
        Kind::Json | Kind::Dynamic
    );
    attribute.presence == Presence::Optional
        && !attribute.returned
        && !attribute.is_never_read()
        && !may_be_secret(attribute)
        && is_plain
        && attribute.kind.members().is_empty()
}

/// Whether a response has such a value, and a request can send it back.
fn is_read_anyway(attribute: &Attribute, stored: &Value) -> bool {
    let allowed = enum_members(attribute);
    may_be_read(attribute)
        && !is_empty(stored)
        && !elements(stored).iter().any(Value::is_null)
        && (allowed.is_empty() || stored.as_str().is_none_or(|text| allowed.contains(&text)))
}

fn conflicts_with_others(attribute: &Attribute) -> bool {
    let is_exclusive = |rule: &Validator| {
        matches!(
            rule,
            Validator::ConflictsWith(_) | Validator::ExactlyOneOf(_) | Validator::OnlyWith(..)
        )
    };
    attribute.validators.iter().any(is_exclusive)
}
