//! Puts back into the result of a `to` what the matching `from` hides, and the plan therefore leaves alone. Whatever
//! cannot be put back is a [`Loss`](super::evidence::Loss), for which the gate stops the request. No IO.
//!
//! This file finds the expressions and the stored value for an attribute or a body. `merge` compares the JSON, and
//! `elements` its arrays.

mod elements;
mod merge;

use super::evidence::Evidence;
use super::expression::Expression;
use super::original::{Original, object_places, replaced};
use super::transforms::{Direction, Role, Transforms};
use super::{Json, Known, Owner};
use crate::declaration::{Attribute, Clear, Kind};
use crate::value::{decode_exactly, embedded, places, pointer};
use crate::wire::request::{Decision, Effect, Phase, encoded};
use merge::{Merge, Site};
use std::collections::BTreeSet;
use tfsdk::Value;

/// The expressions that turn an object into a body.
pub(super) struct BodyConversion<'a> {
    pub decision: &'a Decision,
    pub expressions: Vec<Expression>,
    pub convert: &'a dyn Fn(&Json) -> Option<Json>,
    /// For a create: its configuration, and the body that this gives by itself.
    pub configured: &'a dyn Fn() -> Option<[Json; 2]>,
}

/// One attribute of a body, with its own expressions.
pub(super) struct AttributeConversion<'a> {
    pub attribute: &'static Attribute,
    pub address: &'a str,
    pub to: Expression,
    pub from: Expression,
    /// Whether the plan shows the whole value as new, so that no stored scalar may take the place of its own.
    pub is_configured: bool,
}

impl<'a> Transforms<'a> {
    /// The result of an attribute's `to` for `sent`, with the hidden parts of `stored`.
    pub(super) fn restored_value(
        self,
        evidence: &Evidence,
        conversion: &AttributeConversion<'_>,
        [stored, sent]: [&Json; 2],
    ) -> Option<Json> {
        let AttributeConversion {
            attribute,
            to,
            from,
            ..
        } = *conversion;
        let encode = |json: &Json| to.apply(json, self.variables()).ok();
        let decode = |json: &Json, known: Known<'_>| {
            let shown = from.apply(json, self.knowing(known).variables()).ok()?;
            Some(as_in_state(&attribute.kind, shown))
        };
        let merge = Merge {
            evidence,
            from: &decode,
            to: &encode,
            known: self.views(&[from]),
            from_expressions: &[from],
            to_expressions: &[to],
            read_only: self.read_only(),
            passed_on: BTreeSet::new(),
            configured: Vec::new(),
            removed: Vec::new(),
        };
        let site = Site::of_attribute(stored, conversion);
        let new = encode(sent)?;
        merge.run(&site, &new).filter(|merged| *merged != new)
    }

    /// `body`, the result of the `to` of the resource and the operation, with the hidden parts of the object.
    pub(super) fn restored_body(
        self,
        evidence: &Evidence,
        to: BodyConversion<'_>,
        body: &Json,
    ) -> Option<Json> {
        let original = evidence.original.as_ref()?;
        let addresses = self.addresses_restored_with_body();
        let from_expressions = self.expressions_of_read(&addresses);
        // A hook may have effects, so it gets no made-up objects.
        if from_expressions.is_empty() || self.hooks.after_read.is_some() {
            return None;
        }
        let [in_read, in_body] = object_places([&original.json, body])?;
        let [stored, new] = [original.json.pointer(&in_read)?, body.pointer(&in_body)?];
        let decode = |object: &Json, known: Known<'_>| {
            let json = replaced(&original.json, &in_read, object.clone())?;
            self.knowing(known).shown(original, json, &addresses)
        };
        let encode = |shown: &Json| {
            let object = self.with_converted(shown.clone(), &addresses, Direction::To)?;
            (to.convert)(&object)?.pointer(&in_body).cloned()
        };
        let configured = (to.configured)().map(|[object, body]| {
            vec![object, body.pointer(&in_body).cloned().unwrap_or_default()]
        });
        let mut to_expressions = self.expressions_at(&self.addresses(Direction::To), Direction::To);
        to_expressions.retain(|expression| expression.uses_current());
        to_expressions.extend(self.expressions_at(&addresses, Direction::To));
        to_expressions.extend(&to.expressions);
        let merge = Merge {
            evidence,
            from: &decode,
            to: &encode,
            known: self.views(&from_expressions),
            from_expressions: &from_expressions,
            to_expressions: &to_expressions,
            read_only: self.read_only(),
            passed_on: named_strings(&decode(stored, Known::nothing())?),
            configured: configured.unwrap_or_default(),
            removed: removed_attributes(to.decision),
        };
        let merged = merge.run(&Site::of_object(stored, self.attributes()), new)?;
        (merged != *new).then(|| replaced(body, &in_body, merged))?
    }

    /// The variables with which `from` runs: none, as in an import. One that uses them may keep the user's spelling, so it
    /// hides something only if it does so in a refresh and after the write too.
    fn views(self, from: &[Expression]) -> Vec<Known<'a>> {
        if from.iter().all(|from| from.is_pure_function()) {
            return vec![Known::nothing()];
        }
        vec![Known::nothing(), self.as_in_refresh().known, self.known]
    }

    /// The attributes whose `from` is not matched by a `to` that gets the whole value and nothing else.
    fn addresses_restored_with_body(self) -> Vec<&'static str> {
        let mut converted = self.addresses(Direction::From);
        converted.extend(self.addresses(Direction::To));
        let is_inside = |inner: &str, outer: &str| inner.starts_with(&format!("{outer}."));
        let mut addresses = self.addresses(Direction::From);
        addresses.retain(|address| {
            let has_outer = converted.iter().any(|outer| is_inside(address, outer));
            let has_inner = converted.iter().any(|inner| is_inside(inner, address));
            let to = self.of_attribute(address, Direction::To);
            let is_restored_alone = to.is_some_and(|to| !has_inner || to.uses_current());
            !has_outer && !is_restored_alone && !self.has_hook_at(address)
        });
        addresses
    }

    fn expressions_at(self, addresses: &[&str], direction: Direction) -> Vec<Expression> {
        let expression = |address: &&str| self.of_attribute(address, direction);
        addresses.iter().filter_map(expression).collect()
    }

    fn expressions_of_read(self, addresses: &[&str]) -> Vec<Expression> {
        let mut expressions = self.expressions_at(addresses, Direction::From);
        expressions.extend(self.of_operation(Role::Read, Direction::From));
        expressions.extend(self.of_object(Direction::From));
        expressions
    }

    /// `json`, in the place of `original`, after those expressions.
    fn shown(self, original: &Original, json: Json, addresses: &[&str]) -> Option<Json> {
        let object = self.after_read_operation(original, json)?;
        let object = self.reshaped(object).ok()?;
        self.with_converted(object, addresses, Direction::From)
    }

    fn with_converted(
        self,
        mut object: Json,
        addresses: &[&str],
        direction: Direction,
    ) -> Option<Json> {
        let variables = self.variables();
        for address in addresses {
            let Some(expression) = self.of_attribute(address, direction) else {
                continue;
            };
            for place in places::of(self.attributes(), address, &object, places::in_response) {
                let value = expression.convert(object.pointer(&place).cloned(), variables);
                places::set(&mut object, &place, value.ok()?);
            }
        }
        Some(object)
    }

    /// The names of the properties that no request can set.
    fn read_only(self) -> BTreeSet<String> {
        let Owner::Resource(resource) = self.owner else {
            return BTreeSet::new();
        };
        let places = resource.binding.read_only.iter();
        let names = places.filter_map(|place| place.rsplit('/').next());
        names.map(pointer::unescape).collect()
    }
}

/// The strings at any depth, each with the name of its property.
fn named_strings(json: &Json) -> BTreeSet<(String, String)> {
    let mut strings = BTreeSet::new();
    embedded::walk("", json, &mut |name, value| {
        strings.extend(
            value
                .as_str()
                .map(|text| (name.to_owned(), text.to_owned())),
        );
    });
    strings
}

/// The attributes whose values the write clears.
fn removed_attributes(decision: &Decision) -> Vec<&'static Attribute> {
    let mut removed = Vec::new();
    decision.walk(&mut |attribute, _, step| {
        if step.effect(attribute) == Effect::Remove && attribute.clear != Clear::Omit {
            removed.push(attribute);
        }
        true
    });
    removed
}

/// A map of strings also hides that an entry is a number or a Boolean.
fn as_in_state(kind: &Kind, json: Json) -> Json {
    if !matches!(kind, Kind::Map(Kind::String)) {
        return json;
    }
    let value = decode_exactly(kind, &json);
    value
        .and_then(|value| encoded(kind, &value))
        .unwrap_or(json)
}

/// The JSON of `config` if the request is a create, which finds a stored value only in an existing object such as a singleton.
pub(super) fn configured_by_create(phase: Phase, kind: &Kind, config: &Value) -> Option<Json> {
    if phase == Phase::Create && !config.is_null() {
        encoded(kind, config)
    } else {
        None
    }
}
