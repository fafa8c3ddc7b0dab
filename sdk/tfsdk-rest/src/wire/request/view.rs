//! The part of a [`Decision`] that one request has.
//!
//! | View | Bodies | Has | A removed value is |
//! | --- | --- | --- | --- |
//! | `Whole` | `POST`, `PUT`, echo | Every value that Terraform knows | Omitted |
//! | `Top` | `PATCH`, JSON Patch | Each changed attribute, whole | Null, or an empty list |
//! | `Merge` | Merge patch (RFC 7396) | The changes at every depth, and changed lists whole | Null |

use super::body::Encoding;
use super::decision::{Decision, Effect, is_sendable};
use super::{Phase, stated};
use crate::declaration::{Attribute, Body, Method, Operation};
use crate::value::pointer;
use tfsdk_conventions::placeholder::has_others;

/// Each replaces less than the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum View {
    Whole,
    Top,
    Merge,
}

impl View {
    pub(crate) fn of(operation: &Operation) -> Self {
        match kind(operation) {
            Body::Changed if Encoding::of(operation) == Encoding::MergePatch => Self::Merge,
            Body::Changed | Body::JsonPatch => Self::Top,
            Body::Only(_) | Body::Fixed(_) if operation.method == Method::Patch => Self::Top,
            _ => Self::Whole,
        }
    }
}

/// The style of the body of `operation`, with the method's default resolved.
pub(crate) fn kind(operation: &Operation) -> Body {
    match (operation.body, operation.method) {
        (Body::Fixed(text), Method::Patch) if has_others(text) => Body::Changed,
        (Body::Fixed(text), _) if has_others(text) => Body::Full,
        (Body::ByMethod, Method::Post | Method::Put) => Body::Full,
        (Body::ByMethod, Method::Patch) => Body::Changed,
        (Body::ByMethod, Method::Get | Method::Delete) => Body::None,
        (stated, _) => stated,
    }
}

/// Whether the body of `operation` can contain the top-level `attribute`, or a part of it.
pub(crate) fn carries(operation: &Operation, attribute: &Attribute, phase: Phase) -> bool {
    carries_nested(operation, &[attribute], phase)
}

/// Like [`carries`], for the last of `chain`, in which each attribute contains the next.
pub(crate) fn carries_nested(operation: &Operation, chain: &[&Attribute], phase: Phase) -> bool {
    let is_sent_from = |depth| chain.iter().skip(depth).all(|one| is_sendable(one, phase));
    match operation.body {
        Body::Only(names) => names.contains(&chain[0].name) && is_sent_from(1),
        Body::Fixed(text) => {
            stated::depths(text, chain).any(is_sent_from) || has_others(text) && is_sent_from(0)
        }
        _ => is_sent_from(0),
    }
}

impl Decision {
    /// The top-level attributes that the body of `operation` sets, removes or repeats.
    pub(crate) fn sent_by(&self, operation: &Operation) -> Vec<&'static str> {
        let decision = self.without_unchanged_secrets();
        let sent = decision.replaced_by(operation).into_iter().filter(|one| {
            let effect = decision.effect(one);
            effect.is_change() || effect == Effect::Keep && kind(operation) != Body::Echo
        });
        sent.map(|one| one.name).collect()
    }

    /// The top-level attributes that the body of `operation` overwrites, whether it has a value for them or not.
    pub(crate) fn replaced_by(&self, operation: &Operation) -> Vec<&'static Attribute> {
        let is_partial = matches!(kind(operation), Body::Changed | Body::JsonPatch);
        let repeated = self.repeated_by(operation);
        let is_stated = |one| {
            stated::frame(operation).is_some_and(|text| stated::depths(text, &[one]).count() > 0)
        };
        let replaced = self.attributes.iter().filter(|one| {
            kind(operation) != Body::None
                && carries(operation, one, self.phase)
                && !self.is_spared(one)
                && (!is_partial
                    || self.effect(one).is_change()
                    || repeated.contains(&one.name)
                    || is_stated(one))
        });
        replaced.collect()
    }

    /// The attributes that a body has even if they are unchanged: those in `always` and, in a plain `PATCH`, those that
    /// share a nested JSON object with a changed one.
    pub(super) fn repeated_by(&self, operation: &Operation) -> Vec<&'static str> {
        let mut names = operation.always.to_vec();
        if may_be_merged(operation) || Encoding::of(operation) == Encoding::Multipart {
            let around = |one: &Attribute| {
                let place = pointer::in_request(one);
                let (outer, _) = place.strip_prefix('/')?.split_once('/')?;
                is_sendable(one, self.phase).then(|| outer.to_owned())
            };
            let objects = Vec::from_iter(self.changes().filter_map(around));
            let all = self.attributes.iter().filter(|_| !objects.is_empty());
            let along = all.filter(|one| around(one).is_some_and(|own| objects.contains(&own)));
            names.extend(along.map(|one| one.name));
        }
        names
    }
}

/// The dotted address of the last of `chain`.
pub(crate) fn address(chain: &[&Attribute]) -> String {
    Vec::from_iter(chain.iter().map(|one| one.name)).join(".")
}

/// Whether the media type of a partial body leaves open if nested objects are merged or replaced.
pub(crate) fn may_be_merged(operation: &Operation) -> bool {
    let is_plain = matches!(
        Encoding::of(operation),
        Encoding::Json | Encoding::UrlEncoded
    );
    kind(operation) == Body::Changed && is_plain
}
