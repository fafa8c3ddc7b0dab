//! What an RPC does to the secret of one holder, and what the wrapped resource sees of that.
//!
//! | Prior state | Plan | Its prior `password` | Its planned `password` |
//! | --- | --- | --- | --- |
//! | `password = "a"` | The twin with `"b"` | `"a"` | `"b"` |
//! | Version 1 | Version 2, with `"b"` | Unknown | `"b"` |
//! | Version 1 | Neither argument | Unknown | Null |
//! | Version 1 | Version 1, or `password`, with the value that was sent | That value | That value |
//! | Version 1 | Version 1, with another value | Null, and *unavailable* | The same |
//!
//! An unknown value differs from every planned one, and no request can have it.

use super::holders::Names;
use crate::declaration::{Attribute, Presence};
use crate::value::{member, put};
use tfsdk::{AttributePath, Value};

/// What a plan or a state has of a secret: `password` and `password_wo_version`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Stored {
    pub value: Value,
    pub version: Value,
}

/// A secret in the prior state.
pub(super) struct Prior {
    pub path: AttributePath,
    pub stored: Stored,
    pub digest: Option<String>,
}

/// A secret in the plan.
pub(super) struct Planned {
    pub path: AttributePath,
    pub stored: Stored,
    /// The value from either argument.
    pub value: Value,
}

/// One holder. It lacks a side if the plan adds or removes it, or if there is no plan.
pub(super) struct Change {
    pub secret: &'static Attribute,
    pub prior: Option<Prior>,
    pub planned: Option<Planned>,
    /// Whether the prior digest is of the planned value.
    pub matches_digest: bool,
}

/// One side of a holder as the wrapped resource sees it. See `value::withheld`.
#[derive(Default)]
pub(super) struct Declared {
    pub value: Value,
    pub is_withheld: bool,
    pub is_unavailable: bool,
}

impl Stored {
    pub(super) fn of(holder: &Value, names: &Names) -> Self {
        Self {
            value: member(holder, names.stored).clone(),
            version: member(holder, &names.version).clone(),
        }
    }

    pub(super) fn uses_twin(&self) -> bool {
        !self.version.is_null()
    }
}

impl Prior {
    pub(super) fn is_withheld(&self) -> bool {
        self.stored.uses_twin() || self.digest.is_some()
    }
}

impl Planned {
    pub(super) fn new(
        path: AttributePath,
        [configured, holder]: [&Value; 2],
        names: &Names,
        prior: Option<&Prior>,
    ) -> Self {
        let mut stored = Stored::of(holder, names);
        // An unknown entry of a map is declared without the twin's arguments, and may turn out to use them.
        if holder.attribute(&names.version).is_none() {
            stored.version = Value::unknown();
        }
        // The framework plans a value for an omitted secret that the server may generate.
        let is_omitted =
            configured.as_object().is_some() && member(configured, names.stored).is_null();
        let would_be_read = stored.value.is_unknown() && prior.is_some_and(Prior::is_withheld);
        if is_omitted && (stored.uses_twin() || would_be_read) {
            stored.value = Value::Null;
        }
        let value = if stored.uses_twin() && stored.value.is_null() {
            member(configured, &names.twin).clone()
        } else {
            stored.value.clone()
        };
        Self {
            path,
            stored,
            value,
        }
    }
}

impl Declared {
    /// `number` identifies the holder in the result.
    pub(super) fn put_into(&self, holder: &mut Value, names: &Names, number: i64) {
        let mark = |is_set| {
            if is_set {
                Value::from(number)
            } else {
                Value::Null
            }
        };
        put(holder, names.stored, self.value.clone());
        put(holder, &names.twin, mark(self.is_withheld));
        put(holder, &names.version, mark(self.is_unavailable));
    }
}

impl Change {
    fn sides(&self) -> Option<(&Prior, &Planned)> {
        self.prior.as_ref().zip(self.planned.as_ref())
    }

    pub(super) fn was_withheld(&self) -> bool {
        self.prior.as_ref().is_some_and(Prior::is_withheld)
    }

    /// The server may keep a value that is no longer configured, so that stays withheld.
    pub(super) fn will_be_withheld(&self) -> bool {
        self.planned.as_ref().is_some_and(|planned| {
            planned.stored.uses_twin() || planned.value.is_null() && self.was_withheld()
        })
    }

    /// The prior digest and the planned value, if anything depends on whether they match.
    pub(super) fn digest_to_check(&self) -> Option<(&str, &Value)> {
        let (prior, planned) = self.sides()?;
        let digest = prior
            .digest
            .as_deref()
            .filter(|digest| !digest.is_empty())?;
        let has_new_version =
            planned.stored.uses_twin() && planned.stored.version != prior.stored.version;
        let has_value = !planned.value.is_null() && planned.value.is_wholly_known();
        (has_value && !has_new_version).then_some((digest, &planned.value))
    }

    /// Whether the object is known to have the planned value.
    pub(super) fn has_planned_value(&self) -> bool {
        let is_stored = |(prior, planned): (&Prior, &Planned)| {
            !planned.value.is_null() && prior.stored.value == planned.value
        };
        self.matches_digest || self.sides().is_some_and(is_stored)
    }

    /// Between two versions of the twin, only the version counts. Otherwise the value does.
    pub(super) fn is_unchanged(&self) -> bool {
        let Some((prior, planned)) = self.sides() else {
            return false;
        };
        if prior.stored.uses_twin() && planned.stored.uses_twin() {
            return prior.stored.version == planned.stored.version;
        }
        if planned.stored != Stored::default() {
            return self.has_planned_value();
        }
        prior.stored == Stored::default() || prior.stored.uses_twin() && self.stays_if_removed()
    }

    /// Terraform keeps the last value of an optional and computed argument.
    fn stays_if_removed(&self) -> bool {
        self.secret.presence == Presence::OptionalComputed && !self.secret.is_removable()
    }

    /// Whether the object keeps a value that the provider does not have, so that a request without it may erase it.
    fn is_unavailable(&self) -> bool {
        let uses_twin = (self.planned.as_ref()).is_some_and(|planned| planned.stored.uses_twin());
        let has_value = uses_twin || self.was_withheld() && self.stays_if_removed();
        has_value && self.is_unchanged() && !self.has_planned_value()
    }

    pub(super) fn declared_plan(&self) -> Declared {
        let is_unavailable = self.is_unavailable();
        let value = match &self.planned {
            Some(planned) if !is_unavailable => planned.value.clone(),
            _ => Value::Null,
        };
        Declared {
            // Without its refinements, an unknown value cannot be taken for the prior one.
            value: if value.is_unknown() {
                Value::unknown()
            } else {
                value
            },
            is_withheld: self.will_be_withheld(),
            is_unavailable,
        }
    }

    /// `stored` is `password` in the configuration.
    pub(super) fn declared_config(&self, stored: &Value) -> Declared {
        let mut declared = self.declared_plan();
        match &self.planned {
            Some(planned) if !planned.stored.uses_twin() => declared.value.clone_from(stored),
            // The apply decides whether a request can repeat it.
            Some(planned) if !planned.value.is_wholly_known() => declared.value = Value::unknown(),
            _ => {}
        }
        declared
    }

    /// The prior side of a plan or an update.
    pub(super) fn declared_prior(&self) -> Declared {
        if self.is_unchanged() {
            return self.declared_plan();
        }
        let value = match &self.prior {
            Some(prior) if prior.stored.uses_twin() => Value::unknown_not_null(),
            Some(prior) => prior.stored.value.clone(),
            None => Value::Null,
        };
        Declared {
            value,
            is_withheld: self.was_withheld() || self.will_be_withheld(),
            is_unavailable: false,
        }
    }

    /// The state in a read or a delete, which have no configuration.
    pub(super) fn declared_state(&self) -> Declared {
        let declare = |prior: &Prior| Declared {
            value: prior.stored.value.clone(),
            is_withheld: prior.is_withheld(),
            is_unavailable: prior.stored.uses_twin(),
        };
        self.prior.as_ref().map(declare).unwrap_or_default()
    }
}
