//! Puts back into the result of a `to` what the matching `from` hides and the plan therefore leaves alone: the digits that it
//! rounds away, and the properties and elements that it omits. `from` must confirm that the result means the same. No IO.

use super::evidence::Evidence;
use super::expression::Expression;
use super::original::{Original, object_places, replaced};
use super::transforms::{Direction, Role, Transforms};
use super::{Json, Known};
use crate::declaration::Kind;
use crate::value::hidden::{self, Change, Difference};
use crate::value::secrets::mask;
use crate::value::{decode_exactly, decode_quietly, embedded};
use crate::wire::request::{Phase, encoded};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk_conventions::stamp;

/// JSON texts, each after the name of its property.
type NamedValues = BTreeSet<(String, String)>;

/// Decides which hidden differences a request undoes.
struct Policy<'a> {
    evidence: &'a Evidence,
    /// A property that these name is left out on purpose.
    expressions: &'a [Expression],
    /// The values that `to` makes of the read itself. Any other one comes from the plan.
    reconverted: BTreeSet<String>,
    /// The values that a create has from the configuration. Its plan shows them as new, so they are sent exactly.
    configured: NamedValues,
    /// The least depth at which properties and elements are added; `None` if none are.
    adds_from_depth: Option<usize>,
}

impl Policy<'_> {
    fn undoes(&self, difference: &Difference<'_>) -> bool {
        let Difference {
            change,
            place,
            stored,
            new,
        } = *difference;
        let is_reconverted = |json: &Json| self.reconverted.contains(&json.to_string());
        let is_mask = stored
            .as_str()
            .is_some_and(|text| stands_for_secret(&place.property, text));
        // Requests may take another type than responses have.
        let is_accepted = stored.noun() == new.noun() || place.is_embedded;
        let may_replace = !place.steps.is_empty() && is_accepted && !is_mask;
        let may_add = !self.evidence.is_incremental
            && self
                .adds_from_depth
                .is_some_and(|depth| place.steps.len() >= depth);
        let is_admitted = || {
            self.evidence
                .admits(BTreeSet::from([place.property.clone()]))
        };
        match change {
            _ if place.is_doubtful => false,
            Change::Rounded => {
                let value = (place.property.clone(), new.to_string());
                may_replace && is_reconverted(new) && !self.configured.contains(&value)
            }
            // Elsewhere it is a constant or a revision, which the mapping means to send.
            Change::Overwritten => {
                may_replace
                    && may_add
                    && place.unchanged_element.as_ref().is_some_and(is_reconverted)
            }
            Change::PropertyRemoved => {
                may_add
                    && !is_mask
                    && !place.is_in_reference
                    && !self.leaves_out(&place.property)
                    && is_admitted()
            }
            Change::Reordered => !self.evidence.is_incremental,
            Change::ElementRemoved => may_add && !place.is_in_cleared_list && is_admitted(),
        }
    }

    fn leaves_out(&self, property: &str) -> bool {
        stamp::is_of_server(property)
            || self
                .expressions
                .iter()
                .any(|expression| expression.mentions(property))
    }
}

/// The expressions that turn an object into a body.
pub(super) struct BodyConversion<'a> {
    pub expressions: Vec<Expression>,
    pub convert: &'a dyn Fn(&Json) -> Option<Json>,
    /// Whether the collections and objects in the body replace the stored ones.
    pub replaces: bool,
    /// `None` unless the request is a create.
    pub configured: Option<Configured>,
}

/// The configuration of a create.
pub(super) struct Configured {
    pub object: Json,
    /// The body that `object` gives by itself. `None` if a `to` needs more, as `.ttl * $current.unit` does.
    pub body: Option<Json>,
}

impl Configured {
    /// The values that the `sent` object has from the configuration: those of `body`, and those at a configured path.
    fn values(self, sent: &Json) -> NamedValues {
        let mut values = values_in(self.body);
        values.extend(values_at_paths_of(&self.object, "", sent));
        values
    }
}

impl Transforms<'_> {
    /// The result of an attribute's `to` for `sent`, with the hidden parts of `stored`. Only a create has `configured`.
    pub(super) fn restored_value(
        self,
        evidence: &Evidence,
        kind: &Kind,
        [to, from]: [Expression; 2],
        [stored, sent]: [&Json; 2],
        configured: Option<Json>,
    ) -> Option<Json> {
        let encode = |json: &Json| to.apply(json, self.variables()).ok();
        let decode =
            |json: &Json| Some(as_in_state(kind, from.apply(json, self.variables()).ok()?));
        let shown = decode(stored)?;
        let reconverted = encode(&shown)?;
        if reconverted == *stored || decode(&reconverted)? != shown {
            return None;
        }
        let policy = Policy {
            evidence,
            expressions: &[to, from],
            reconverted: all_values(&reconverted),
            configured: values_in(configured.as_ref().and_then(encode)),
            adds_from_depth: Some(1),
        };
        let new = encode(sent)?;
        let merged = hidden::merge([stored, &new], &decode, &mut |found| policy.undoes(found));
        (decode(&merged)? == decode(&new)?).then_some(merged)
    }

    /// `body`, the result of the `to` of the resource and the operation, with the hidden parts of the object.
    pub(super) fn restored_body(
        self,
        evidence: &Evidence,
        to: BodyConversion<'_>,
        body: &Json,
    ) -> Option<Json> {
        let original = evidence.original.as_ref()?;
        let of_responses = [
            self.of_operation(Role::Read, Direction::From),
            self.of_object(Direction::From),
        ];
        let from = Vec::from_iter(of_responses.into_iter().flatten());
        let is_pure =
            self.hooks.after_read.is_none() && from.iter().all(|from| from.is_pure_function());
        if from.is_empty() || !is_pure {
            return None;
        }
        let [in_read, in_body] = object_places([&original.json, body])?;
        let [stored, new] = [original.json.pointer(&in_read)?, body.pointer(&in_body)?];
        let decode = |object: &Json| {
            let json = replaced(&original.json, &in_read, object.clone())?;
            self.reshaped(self.after_read_operation(original, json)?)
                .ok()
        };
        let shown = decode(stored)?;
        let mut reconverted = all_values(&(to.convert)(&shown)?);
        // A string that `to` passes on may have another form in requests than in responses.
        for text in embedded::strings(&shown) {
            reconverted.remove(&Json::String(text).to_string());
        }
        let expressions = [to.expressions, from].concat();
        let policy = Policy {
            evidence,
            expressions: &expressions,
            reconverted,
            configured: (to.configured)
                .map_or_else(NamedValues::new, |configured| configured.values(new)),
            adds_from_depth: to.replaces.then_some(2),
        };
        let merged = hidden::merge([stored, new], &decode, &mut |found| policy.undoes(found));
        if merged == *new || decode(&patched(stored, &merged))? != decode(&patched(stored, new))? {
            return None;
        }
        replaced(body, &in_body, merged)
    }

    /// Reports each difference between two reads that Terraform's values do not show.
    pub(crate) fn find_hidden(
        self,
        before: &Original,
        after: &Json,
        report: &mut dyn FnMut(&Difference<'_>),
    ) {
        let transforms = match self.reads_alike() {
            true => self.knowing(Known::nothing()),
            false => self,
        };
        let decode = |json: &Json| -> Option<Value> {
            let object = transforms.after_read_operation(before, json.clone())?;
            let object = transforms.object(object).ok()?;
            Some(decode_quietly(&Kind::Object(self.attributes()), &object))
        };
        hidden::merge([&before.json, after], &decode, &mut |found| {
            report(found);
            false
        });
    }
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

/// Some APIs show an empty string in place of a secret.
fn stands_for_secret(property: &str, text: &str) -> bool {
    mask::stands_in(property, text) || text.is_empty() && mask::is_secret_name(property)
}

/// The JSON texts of `json` and of all values in it.
fn all_values(json: &Json) -> BTreeSet<String> {
    BTreeSet::from_iter(named_values("", json).into_iter().map(|(_, text)| text))
}

fn named_values(name: &str, json: &Json) -> NamedValues {
    let mut values = NamedValues::new();
    embedded::walk(name, json, &mut |name, value| {
        values.insert((name.to_owned(), value.to_string()));
        if let Some((items, _)) = value.as_str().and_then(hidden::items) {
            values.extend(named_values(name, &items));
        }
    });
    values
}

/// The values of the property `name`, which is `sent`, at the paths where `configured` has a value.
fn values_at_paths_of(configured: &Json, name: &str, sent: &Json) -> NamedValues {
    let mut values = NamedValues::new();
    match (configured, sent) {
        (Json::Object(members), _) => {
            for (name, member) in members.iter() {
                if let Some(sent) = sent.get(name) {
                    values.extend(values_at_paths_of(member, name, sent));
                }
            }
        }
        (Json::Array(elements), Json::Array(sent)) => {
            for (element, sent) in elements.iter().zip(sent) {
                values.extend(values_at_paths_of(element, name, sent));
            }
        }
        (Json::Null | Json::Array(_), _) | (_, Json::Object(_) | Json::Array(_)) => {}
        _ => {
            values.insert((name.to_owned(), sent.to_string()));
        }
    }
    values
}

fn values_in(json: Option<Json>) -> NamedValues {
    match json {
        Some(json) => named_values("", &json),
        None => NamedValues::new(),
    }
}

/// The JSON of `config` if the request is a create, which finds a stored value only in an existing object such as a singleton.
pub(super) fn configured_by_create(phase: Phase, kind: &Kind, config: &Value) -> Option<Json> {
    if phase == Phase::Create && !config.is_null() {
        encoded(kind, config)
    } else {
        None
    }
}

/// `body` with the properties of `stored` that it lacks, which a `from` may need.
fn patched(stored: &Json, body: &Json) -> Json {
    let (Json::Object(stored), Json::Object(body)) = (stored, body) else {
        return body.clone();
    };
    let mut properties = stored.clone();
    for (name, value) in body {
        let old = stored.get(name).unwrap_or(&Json::Null);
        properties.insert(name.clone(), patched(old, value));
    }
    Json::Object(properties)
}
