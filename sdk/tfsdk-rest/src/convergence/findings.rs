//! Mismatches between the plan and the API's response, as data for tools that derive a mapping from them.

use crate::declaration::{Attribute, Kind, Presence, Resource};
use crate::failure::FOR_MAINTAINER;
use tfsdk::{AttributePath, Step, Value};

const NEVER_READ: &str = "{read: never}";

/// How a response differs from the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mismatch {
    /// The API has a value where none was planned.
    Kept,
    /// The API has no value, or the zero value, where another was planned.
    Missing,
    /// The API has another value.
    Changed,
}

/// A value that differs from the plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    pub path: AttributePath,
    pub mismatch: Mismatch,
    /// What was planned and what was returned, unless that is secret.
    pub values: Option<(Value, Value)>,
}

impl Difference {
    /// Whether it is in this top-level attribute.
    pub(crate) fn is_in(&self, attribute: &str) -> bool {
        matches!(self.path.steps(), [Step::Attribute(name), ..] if name == attribute)
    }
}

/// A mismatch that remained after the last create or update of an object. It contains no values.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// The attribute as the mapping names it, such as `access.viewers`.
    pub attribute: String,
    /// How it differs.
    pub mismatch: Mismatch,
    /// The attribute's mapping entry that describes this behaviour, such as `{read: never}`.
    pub mapping: String,
}

impl Finding {
    /// `is_ignored` if the API has kept the value from before an update.
    pub(crate) fn of(
        resource: &Resource,
        difference: &Difference,
        is_configured: bool,
        is_ignored: bool,
    ) -> Self {
        let chain = chain(resource.attributes, difference.path.steps());
        let names: Vec<_> = chain.iter().map(|one| one.name).collect();
        let mapping = match (
            chain.last().map(|one| (one.presence, one.kind)),
            difference.mismatch,
        ) {
            (Some((Presence::Computed, _)), _) => "{volatile: true}",
            (_, Mismatch::Kept) => "{default: server}",
            _ if !is_configured => "{volatile: true}",
            (_, Mismatch::Missing) => NEVER_READ,
            (Some((_, Kind::Json | Kind::Dynamic)), _) => "{equal: subset}",
            (Some((_, Kind::List(_) | Kind::Set(_))), _) => "{own: listed}",
            _ if is_ignored && !chain.iter().any(|one| one.replaces) => "{replace: true}",
            _ => NEVER_READ,
        };
        Self {
            attribute: names.join("."),
            mismatch: difference.mismatch,
            mapping: mapping.to_owned(),
        }
    }

    /// The sentence that ends a warning.
    pub(crate) fn advice(&self, resource: &Resource) -> String {
        let cost = match self.mapping == NEVER_READ {
            true => " Plans then show no drift in it.",
            false => "",
        };
        format!(
            "{FOR_MAINTAINER} if the API always does this, add `attributes: {{{}: {}}}` to the \
             mapping of {}.{cost}",
            self.attribute, self.mapping, resource.type_name
        )
    }
}

/// The attributes along a path, without its indexes and keys.
fn chain(mut attributes: &'static [Attribute], steps: &[Step]) -> Vec<&'static Attribute> {
    let found = steps.iter().filter_map(|step| {
        let Step::Attribute(name) = step else {
            return None;
        };
        let attribute = attributes.iter().find(|one| one.name == name.as_str())?;
        attributes = attribute.kind.members();
        Some(attribute)
    });
    found.collect()
}
