//! Computes and checks the resource identity of each response. An identity must have its schema's type, must be set
//! once the object exists, and must not change unless it is declared mutable.

mod schema;
mod upgrade;

pub(crate) use schema::check_schema;
pub(crate) use upgrade::upgrade;

use super::Target;
use super::faults::Faults;
use crate::identity::{ForImport, IdentitySchema, Stability};
use crate::{AttributePath, Diagnostics, Value};

/// The identity schema and the identity that a request carries.
#[derive(Clone, Copy)]
pub(crate) struct RequestIdentity<'a> {
    /// `None` if the resource type has no identity.
    pub(crate) schema: Option<&'a IdentitySchema>,
    /// As stored or planned; null when there is none.
    pub(crate) stored: &'a Value,
}

impl RequestIdentity<'_> {
    #[cfg(test)]
    pub(crate) fn none() -> Self {
        Self {
            schema: None,
            stored: &super::tree::NULL,
        }
    }

    /// The initial identity of a response: the request's, or null if that is not wholly known.
    pub(super) fn planned(self) -> Value {
        if self.stored.is_wholly_known() {
            self.stored.clone()
        } else {
            Value::Null
        }
    }
}

const INVALID: &str = "The provider returned an invalid identity";

/// The identity to store with `state`: `given` by the provider, or else derived from the state.
///
/// An invalid one is replaced by the request's, and reported unless the operation has already failed.
pub(super) fn to_store(
    target: &Target<'_>,
    mut given: Value,
    state: &Value,
    diagnostics: &mut Diagnostics,
) -> Value {
    given.normalize();
    let Some(schema) = target.identity.schema else {
        diagnostics.extend(check_absent(target, &given));
        return Value::Null;
    };
    if state.is_null() {
        return Value::Null;
    }
    let stored = target.identity.stored;
    let unset = given.is_null() || (schema.stability == Stability::Mutable && given == *stored);
    let given = match schema.of_state(state) {
        Some(derived) if unset => derived,
        Some(derived) => fill_nulls(given, &derived),
        None => given,
    };
    let faults = check(target, schema, &given, stored);
    if !faults.has_errors() {
        return given;
    }
    if !diagnostics.has_errors() {
        diagnostics.extend(faults);
    }
    target.identity.planned()
}

/// Fills the null attributes of `given` from the derived identity: an import by identity may omit optional ones.
fn fill_nulls(mut given: Value, derived: &Value) -> Value {
    for (name, value) in given.as_object_mut().into_iter().flatten() {
        if value.is_null() {
            *value = derived.attribute(name).cloned().unwrap_or_default();
        }
    }
    given
}

/// The planned identity. May have unknowns while there is no object.
pub(super) fn plan(
    target: &Target<'_>,
    given: Value,
    [prior, planned]: [&Value; 2],
    diagnostics: &mut Diagnostics,
) -> Value {
    let Some(schema) = target.identity.schema else {
        diagnostics.extend(check_absent(target, &given));
        return Value::Null;
    };
    if given.is_null() {
        return given;
    }
    let follows = schema.stability == Stability::Mutable && given == *target.identity.stored;
    let given = match schema.of_state(planned) {
        Some(derived) if follows && schema.is_known_in(planned) => derived,
        _ => given,
    };
    let mut faults = Faults::new(target.type_name, INVALID);
    if let Err((path, message)) = given.conforms(&schema.value_type()) {
        faults.at_path(path, format!("{message}."));
    } else if !prior.is_null() && !given.is_wholly_known() {
        let what = "the object exists, so its identity cannot be unknown.";
        faults.at_path(AttributePath::root(), what);
    } else if !prior.is_null() {
        faults
            .diagnostics
            .extend(check_stable(target, schema, &given));
    }
    diagnostics.extend(faults.diagnostics);
    given
}

/// The identity of an object that is being imported, as far as it is known before the read.
pub(super) fn for_import(
    target: &Target<'_>,
    given: Value,
    state: &Value,
    diagnostics: &mut Diagnostics,
) -> Value {
    let Some(schema) = target.identity.schema else {
        diagnostics.extend(check_absent(target, &given));
        return Value::Null;
    };
    if given.is_null() {
        return schema.of_state(state).unwrap_or_default();
    }
    let mut faults = Faults::new(target.type_name, INVALID);
    if let Err((path, message)) = given.conforms(&schema.value_type()) {
        faults.at_path(path, format!("{message}."));
    } else if !given.is_wholly_known() {
        faults.at_path(AttributePath::root(), "part of the identity is unknown.");
    }
    diagnostics.extend(faults.diagnostics);
    given
}

/// Checks what a practitioner wrote as `identity` of an import.
pub(super) fn check_import(target: &Target<'_>, given: &Value) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    let Some(schema) = target.identity.schema else {
        diagnostics.error(
            "Import by identity is not supported",
            format!(
                "The resource type {} has no identity. Import by ID instead.",
                target.type_name
            ),
        );
        return diagnostics;
    };
    for (name, attribute) in &schema.attributes {
        let missing = given.attribute(name).is_none_or(Value::is_null);
        if missing && attribute.import == ForImport::Required {
            diagnostics.error(
                "The identity is incomplete",
                format!(
                    "Importing {} requires {name:?}. Add it to the identity in the import block.",
                    target.type_name
                ),
            );
        }
    }
    diagnostics
}

/// Checks that the identity is complete and, if one is stored, unchanged.
fn check(
    target: &Target<'_>,
    schema: &IdentitySchema,
    given: &Value,
    stored: &Value,
) -> Diagnostics {
    let mut faults = check_complete(target.type_name, schema, given);
    if !faults.has_errors() && !stored.is_null() {
        faults.extend(check_stable(target, schema, given));
    }
    faults
}

/// Checks that an identity is set, wholly known and of its schema's type.
pub(super) fn check_complete(
    type_name: &str,
    schema: &IdentitySchema,
    given: &Value,
) -> Diagnostics {
    let mut faults = Faults::new(type_name, INVALID);
    let root = AttributePath::root;
    if given
        .as_object()
        .is_none_or(|members| members.values().all(Value::is_null))
    {
        let names: Vec<_> = schema.attributes.keys().map(|name| name.as_ref()).collect();
        let what = format!(
            "the resource type has an identity ({}), but the provider returned none and cannot derive it from the state.",
            names.join(", ")
        );
        faults.at_path(root(), what);
    } else if let Err((path, message)) = given.conforms(&schema.value_type()) {
        faults.at_path(path, format!("{message}."));
    } else if !given.is_wholly_known() {
        faults.at_path(root(), "a part of the identity is unknown.");
    }
    faults.diagnostics
}

/// Checks that an immutable identity is unchanged. Null attributes may be filled in, since an import may omit them.
fn check_stable(target: &Target<'_>, schema: &IdentitySchema, given: &Value) -> Diagnostics {
    let mut faults = Faults::new(target.type_name, "The identity of the object has changed");
    if schema.stability == Stability::Mutable {
        return faults.diagnostics;
    }
    for name in schema.attributes.keys() {
        let before = target
            .identity
            .stored
            .attribute(name)
            .unwrap_or(&Value::Null);
        let after = given.attribute(name).unwrap_or(&Value::Null);
        if !before.is_null() && !before.is_unknown() && before != after {
            let what = format!(
                "the identity attribute {name:?} was {} and is now {}. An object's identity must not change.",
                before.describe(),
                after.describe()
            );
            faults.at_path(AttributePath::root(), what);
        }
    }
    faults.diagnostics
}

fn check_absent(target: &Target<'_>, given: &Value) -> Diagnostics {
    let mut faults = Faults::new(target.type_name, INVALID);
    if !given.is_null() {
        let what =
            "the provider returned an identity, but the resource type has no identity schema.";
        faults.at_path(AttributePath::root(), what);
    }
    faults.diagnostics
}
