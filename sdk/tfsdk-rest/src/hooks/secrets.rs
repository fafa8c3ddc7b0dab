//! Finds what hooks and expressions make of secrets, by building a request again without each. No IO.

use super::transforms::{Direction, Transforms};
use super::{Json, Known};
use crate::declaration::{Attribute, Operation};
use crate::failure::Failure;
use crate::value::secrets::may_be_secret;
use crate::value::{embedded, places, pointer};
use crate::wire::request::{
    Decision, Effect, Payload, RewrittenSecrets, SecretValues, address, carries_nested, encoded,
};
use std::collections::BTreeSet;
use tfsdk::Value;

/// A shorter result, such as the length of a secret, would mask unrelated parts of messages.
const SHORTEST_FORM: usize = 4;

/// Builds one request, with or without transforms.
pub(crate) type Build<'a> =
    dyn Fn(Option<&Decision>, Option<Transforms<'_>>) -> Result<Payload, Failure> + 'a;

/// A request that can be built again from other values.
#[derive(Clone, Copy)]
pub(crate) struct Probe<'a> {
    pub transforms: Transforms<'a>,
    pub decision: Option<&'a Decision>,
    pub build: &'a Build<'a>,
}

impl Probe<'_> {
    /// How the secrets in `payload`, the request of `operation`, differ from those that its decision sends.
    pub(crate) fn rewritten(self, operation: &Operation, payload: &Payload) -> RewrittenSecrets {
        let mut found = RewrittenSecrets::default();
        let Some(decision) = self.decision else {
            return found;
        };
        decision.walk(&mut |attribute, chain, step| {
            let is_sent = step.effect(attribute) == Effect::Set
                && carries_nested(operation, chain, step.phase);
            let is_hidden = !attribute.returned || attribute.write_only || attribute.sensitive;
            if is_sent && is_hidden {
                found.dropped.insert(address(chain));
            }
            is_sent
        });
        // A body that starts from the read is the same without a secret that the object has already.
        found.dropped.retain(|secret| {
            let is_same_with_another = || {
                self.replacing(secret, another_secret)
                    .is_ok_and(|other| other == *payload)
            };
            !self.has(payload, secret) && is_same_with_another()
        });

        let unchanged = addresses(decision.unchanged_secrets());
        if unchanged.is_empty() {
            return found;
        }
        let (probe, plain) = (self.before_hooks(), (self.build)(self.decision, None));
        let (Ok(payload), Ok(plain)) = (probe.payload(), plain) else {
            return found;
        };
        for secret in unchanged {
            let without = (self.build)(Some(&decision.without(&secret)), None);
            let is_decided = !without.is_ok_and(|without| without == plain);
            if !is_decided {
                // An expression may fail without the secret, although the request lacks it in the end.
                let with_another = probe.replacing(&secret, another_secret);
                if !with_another.is_ok_and(|other| other == payload) {
                    found.added.insert(secret);
                }
            } else if !probe.has(&payload, &secret)
                && !probe.is_in_place(operation, [&plain, &payload], &secret)
            {
                found.omitted.insert(secret);
            }
        }
        found
    }

    /// The texts in the request that the transforms have made of secrets.
    pub(crate) fn converted_forms(self) -> BTreeSet<String> {
        let (probe, mut forms) = (self.before_hooks(), BTreeSet::new());
        let secrets = self.transforms.known_secrets();
        if secrets.is_empty() {
            return forms;
        }
        let texts = |payload: Result<Payload, Failure>| {
            let payload = payload.unwrap_or_default();
            &payload.texts() | &embedded::strings(&payload.json())
        };
        let made = &texts(probe.payload()) - &texts((self.build)(self.decision, None));
        if made.is_empty() {
            return forms;
        }
        for secret in &secrets {
            // If an expression fails without the secret, each of its results may have it.
            forms.extend(&made - &texts(probe.without(secret)));
        }
        self.transforms.worth_masking(forms)
    }

    /// Whether the request has the value at `address`, in any form and place.
    pub(crate) fn depends_on(self, address: &str) -> bool {
        let probe = self.before_hooks();
        probe
            .payload()
            .is_ok_and(|payload| probe.has(&payload, address))
    }

    /// A `before_*` hook may have effects, so it runs no more often than it must.
    fn before_hooks(mut self) -> Self {
        self.transforms = self.transforms.without_before_hooks();
        self
    }

    fn payload(self) -> Result<Payload, Failure> {
        (self.build)(self.decision, Some(self.transforms))
    }

    fn has(self, payload: &Payload, address: &str) -> bool {
        !self.without(address).is_ok_and(|other| other == *payload)
    }

    /// Whether `payload` has the secret wherever `plain`, the request without transforms, has it. [`Self::has`] misses
    /// that if an expression has a second source for the same value, as `$current + .` does.
    fn is_in_place(self, operation: &Operation, payloads: [&Payload; 2], address: &str) -> bool {
        let [plain, sent] = payloads.map(|payload| {
            let body = payload.json();
            let object = body.pointer(&pointer::of(operation.wraps));
            object.cloned().unwrap_or_default()
        });
        let transforms = self.transforms;
        let mut converted = transforms.addresses(Direction::To).into_iter();
        let converted = converted.find(|other| *other == address);
        let is_sent = |place: &String| {
            let value = plain.pointer(place).cloned();
            let expected = match converted {
                Some(address) => transforms.encoded(address, value, transforms.variables()),
                None => Ok(value),
            };
            expected.is_ok_and(|value| value.is_some() && value.as_ref() == sent.pointer(place))
        };
        let mut all = places::of(
            transforms.attributes(),
            address,
            &plain,
            pointer::in_request,
        );
        all.retain(|place| plain.pointer(place).is_some());
        !all.is_empty() && all.iter().all(is_sent)
    }

    fn without(self, address: &str) -> Result<Payload, Failure> {
        self.replacing(address, |_| Value::Null)
    }

    fn replacing(self, address: &str, new: fn(&Value) -> Value) -> Result<Payload, Failure> {
        let [config, plan, prior] = self.transforms.known.values().map(|object| {
            let mut object = object.clone();
            places::replace(&mut object, address, new);
            object
        });
        let known = Known::nothing().config(&config).plan(&plan).prior(&prior);
        let decision = self
            .decision
            .map(|decision| decision.replacing(address, new));
        (self.build)(decision.as_ref(), Some(self.transforms.knowing(known)))
    }
}

fn another_secret(secret: &Value) -> Value {
    secret
        .as_str()
        .map_or(Value::Null, |text| Value::string(format!("1{text}1")))
}

fn addresses(secrets: SecretValues) -> BTreeSet<String> {
    secrets.into_iter().map(|(address, _)| address).collect()
}

impl Transforms<'_> {
    /// What the `to` expressions of attributes make of the known secrets. Any response may quote that.
    pub(crate) fn converted_secrets(self) -> BTreeSet<String> {
        let mut forms = BTreeSet::new();
        for address in self.addresses(Direction::To) {
            let chain = places::chain(self.attributes(), address);
            let expression = self.of_attribute(address, Direction::To);
            let Some((attribute, expression)) = chain.last().zip(expression) else {
                continue;
            };
            let is_secret = chain.iter().any(|link| may_be_secret(link));
            if !is_secret && !attribute.kind.has(may_be_secret) {
                continue;
            }
            let objects = self.known.values().into_iter();
            let values =
                BTreeSet::from_iter(objects.flat_map(|object| places::values(&chain, object)));
            for value in values {
                let converted =
                    expression.convert(encoded(&attribute.kind, value), self.variables());
                let converted = converted.ok().flatten().unwrap_or_default();
                if is_secret || matches!(converted, Json::String(_)) {
                    forms.extend(Payload::of_json(&converted).texts());
                }
            }
        }
        self.worth_masking(forms)
    }

    fn worth_masking(self, mut forms: BTreeSet<String>) -> BTreeSet<String> {
        forms.retain(|text| text.len() >= SHORTEST_FORM && !self.has_literal(text));
        forms
    }

    /// The addresses of the secrets for which the configuration, the plan or the state has a value.
    fn known_secrets(self) -> Vec<String> {
        let mut chains = Vec::new();
        collect_secrets(self.attributes(), &[], &mut chains);
        chains.retain(|chain| {
            let objects = self.known.values().into_iter();
            let mut values = objects.flat_map(|object| places::values(chain, object));
            values.any(|value| !value.is_null() && !value.is_unknown())
        });
        chains.iter().map(|chain| address(chain)).collect()
    }
}

fn collect_secrets<'a>(
    attributes: &'a [Attribute],
    outer: &[&'a Attribute],
    chains: &mut Vec<Vec<&'a Attribute>>,
) {
    for attribute in attributes {
        let chain = [outer, &[attribute]].concat();
        match may_be_secret(attribute) {
            true => chains.push(chain),
            false => collect_secrets(attribute.kind.members(), &chain, chains),
        }
    }
}
