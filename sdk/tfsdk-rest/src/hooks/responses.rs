//! Runs the hooks and expressions of a type on its responses. No IO.

use super::Json;
use super::apply::run;
use super::expression::Expression;
use super::transforms::{Direction, Role, Transforms};
use crate::declaration::{Attribute, Operation, Wire};
use crate::failure::Failure;
use crate::value::places;
use crate::wire::request::{encoded, is_further_read};
use crate::wire::response::{is_notice, is_only_error, reports_error, unwrap};
use std::collections::BTreeSet;
use tfsdk_conventions::PropertyPath;

impl Transforms<'_> {
    /// Whether an expression takes the whole response to `operation`.
    pub(crate) fn takes_response(self, operation: &Operation) -> bool {
        let role = self.owner.role(operation);
        role.is_some_and(|role| self.of_operation(role, Direction::From).is_some())
    }

    /// Whether `operation` only reads.
    pub(crate) fn is_read(self, operation: &Operation) -> bool {
        let role = self.owner.role(operation);
        matches!(role, Some(Role::Read | Role::List | Role::Find)) || is_further_read(operation)
    }

    /// Whether that expression has the name of `property`.
    pub(crate) fn response_mentions(self, operation: &Operation, property: &str) -> bool {
        let role = self.owner.role(operation);
        let expression = role.and_then(|role| self.of_operation(role, Direction::From));
        expression.is_some_and(|expression| expression.mentions(property))
    }

    /// The whole response to `operation` after its expression.
    ///
    /// # Errors
    /// Also if a read is left without an object, and the response does not show that there is none.
    pub(crate) fn response(self, operation: &Operation, response: Json) -> Result<Json, Failure> {
        let role = self.owner.role(operation);
        let Some(expression) = role.and_then(|role| self.of_operation(role, Direction::From))
        else {
            return Ok(response);
        };
        let result = expression.evaluate(&response, self.variables());
        let has_error = reports_error(&response);
        if !self.is_read(operation) {
            let has_object =
                (result.as_ref()).is_ok_and(|result| !is_empty(&result.json, operation));
            if is_only_error(&response) || has_error && !has_object {
                // The caller reports the API's error.
                return Ok(response);
            }
            return Ok(result?.json);
        }
        let result = result?;
        let is_empty = is_empty(&result.json, operation);
        let has_null_collection = (response.as_object().into_iter().flatten())
            .any(|(name, value)| value.is_null() && expression.mentions(name));
        let is_report = has_error || is_notice(&response) && !has_null_collection;
        let hides_report = is_report && (is_empty || has_no_scalar(&result.json));
        if hides_report || is_empty && !result.has_found_collection {
            return Err(found_nothing(expression));
        }
        Ok(result.json)
    }

    /// An object of a response as the attributes describe it.
    pub(crate) fn object(self, object: Json) -> Result<Json, Failure> {
        if self.is_for_parts {
            return Ok(object);
        }
        let mut object = self.reshaped(object)?;
        self.decode(&mut object, &|_| true)?;
        Ok(object)
    }

    /// Like `object`, without the conversions of attributes.
    pub(crate) fn reshaped(self, mut object: Json) -> Result<Json, Failure> {
        if let Some(hook) = self.hooks.after_read {
            run(self.owner.site("after_read"), || {
                hook(&mut object, self.known)
            })?;
        }
        if let Some(expression) = self.of_object(Direction::From) {
            object = match self.converted_object(expression, &object) {
                Err(failure) if self.is_lenient => {
                    self.without_mentioned(expression, object).ok_or(failure)?
                }
                converted => converted?,
            };
        }
        Ok(object)
    }

    fn converted_object(self, expression: Expression, object: &Json) -> Result<Json, Failure> {
        let result = expression.apply(object, self.variables())?;
        if result.as_object().is_none() && result.noun() != object.noun() {
            let why = format!("its result is {}, and not an object", result.noun());
            return Err(expression.failure(&why));
        }
        Ok(result)
    }

    /// `object` without the attributes that the failed `expression` may convert. `None` if it has none of them, because
    /// it may then be an envelope, whose `id` is not the object's.
    fn without_mentioned(self, expression: Expression, mut object: Json) -> Option<Json> {
        let mut has_mentioned = false;
        for place in self.attributes().iter().map(places::in_response) {
            let property = PropertyPath::new(&place).steps().next_back();
            if property.is_some_and(|property| expression.mentions(&property)) {
                has_mentioned |= object.pointer(&place).is_some();
                places::set(&mut object, &place, None);
            }
        }
        has_mentioned.then_some(object)
    }

    /// Converts the values in and below the top-level attributes that are `wanted`.
    pub(crate) fn decode(
        self,
        object: &mut Json,
        wanted: &dyn Fn(&str) -> bool,
    ) -> Result<(), Failure> {
        let mut addresses = self.addresses(Direction::From);
        addresses.extend(self.addresses(Direction::To));
        addresses.retain(|address| address.split('.').next().is_some_and(wanted));
        let mut done = BTreeSet::new();
        for address in BTreeSet::from_iter(addresses) {
            let all = places::of(self.attributes(), address, object, places::in_response);
            let is_present = all.iter().any(|place| object.pointer(place).is_some());
            let sent = match is_present {
                true => self.known_encodings(address),
                false => Vec::new(),
            };
            for (index, place) in all.into_iter().enumerate() {
                let found = object.pointer(&place).cloned();
                // The value at the same position comes first.
                let mut candidates = sent.get(index).into_iter().chain(&sent);
                let value = match candidates.find(|[_, sent]| Some(sent) == found.as_ref()) {
                    _ if done.contains(&place) => continue,
                    Some([known, _]) => Some(known.clone()),
                    None if self.is_lenient => self.decoded(address, found).unwrap_or_default(),
                    None => self.decoded(address, found)?,
                };
                places::set(object, &place, value);
                done.insert(place);
            }
        }
        Ok(())
    }

    pub(super) fn decoded(
        self,
        address: &'static str,
        mut value: Option<Json>,
    ) -> Result<Option<Json>, Failure> {
        if let (Some(hook), Some(value)) = (self.converter(address, Direction::From), &mut value) {
            run(self.owner.site("decode").at(address), || hook(value))?;
        }
        match self.of_attribute(address, Direction::From) {
            Some(expression) => expression.convert(value, self.variables()),
            None => Ok(value),
        }
    }

    /// The planned and the prior values of an attribute, each with what a request has for it. A response that has the
    /// latter means the former, so a conversion needs no inverse to be verified, and the user's spelling stays.
    pub(super) fn known_encodings(self, address: &'static str) -> Vec<[Json; 2]> {
        let chain = places::chain(self.attributes(), address);
        let Some(attribute) = chain
            .last()
            .filter(|last| self.is_recognizable(address, last))
        else {
            return Vec::new();
        };
        let [_, plan, prior] = self.known.values();
        let known = [plan, prior]
            .into_iter()
            .flat_map(|object| places::values(&chain, object));
        let pairs = known.filter(|value| !value.is_null()).filter_map(|value| {
            let json = encoded(&attribute.kind, value)?;
            let sent = self.encoded(address, Some(json.clone()), self.variables());
            Some([json, sent.ok().flatten().filter(|sent| !sent.is_null())?])
        });
        pairs.collect()
    }

    /// Whether the JSON that a request has for the attribute depends on nothing but its value, and can appear in a response.
    fn is_recognizable(self, address: &str, attribute: &Attribute) -> bool {
        let is_converted = match self.of_attribute(address, Direction::To) {
            Some(expression) => expression.is_pure_function(),
            None => {
                self.converter(address, Direction::To).is_some()
                    && self.converter(address, Direction::From).is_none()
            }
        };
        let is_moved = |attribute: &Attribute| matches!(attribute.wire, Wire::Different(_));
        let all = [Direction::From, Direction::To].map(|direction| self.addresses(direction));
        let inside = format!("{address}.");
        is_converted
            && attribute.returned
            && !attribute.kind.has(is_moved)
            && !all.iter().flatten().any(|other| other.starts_with(&inside))
    }

    /// The transformed `object` as a write starts from it. It has the computed values of the `original`, because nothing
    /// converts those back.
    pub(crate) fn writable(self, original: &Json, mut object: Json) -> Json {
        let encoded = self.addresses(Direction::To);
        for address in self.addresses(Direction::From) {
            let chain = places::chain(self.attributes(), address);
            if chain.iter().all(|link| link.is_argument()) || encoded.contains(&address) {
                continue;
            }
            for place in places::of(self.attributes(), address, &object, places::in_response) {
                if let Some(value) = original.pointer(&place) {
                    places::set(&mut object, &place, Some(value.clone()));
                }
            }
        }
        object
    }
}

/// Whether `json` has no object, or an empty collection, where `operation` expects its result.
fn is_empty(json: &Json, operation: &Operation) -> bool {
    // Only the caller can resolve a step such as `*`.
    let (plain, _) = PropertyPath::new(operation.unwraps)
        .split_before(|step| step == "*" || step.starts_with('{'));
    match unwrap(json, plain) {
        None => true,
        Some(Json::Array(elements)) => elements.iter().all(Json::is_null),
        Some(Json::Object(members)) => members.is_empty(),
        Some(_) => false,
    }
}

/// As in `{"name": null, "tags": []}`, which an expression builds from any response.
fn has_no_scalar(json: &Json) -> bool {
    match json {
        Json::Array(elements) => elements.iter().all(has_no_scalar),
        Json::Object(members) => members.values().all(has_no_scalar),
        other => other.is_null(),
    }
}

fn found_nothing(expression: Expression) -> Failure {
    expression
        .failure("its result is empty, but the response has an error or lacks the collection that it reads")
        .for_maintainer("if the API omits an empty collection, test for it with `has` in the expression.")
}
