//! Checks one attribute of a schema for contradictory settings, such as write-only and computed, and for types that
//! Terraform rejects.

use super::{Enclosing, Report, SchemaKind, join, name, planning};
use crate::Type;
use crate::schema::members::Members;
use crate::schema::{Attribute, AttributeKind, DefaultValue, NestingMode, PlanRule, Presence};

/// Checks an attribute and those nested in it.
pub(super) fn check(
    report: &mut Report<'_>,
    path: &str,
    attribute: &Attribute,
    enclosing: Enclosing,
) {
    check_rules(report, path, attribute);
    check_write_only(report, path, attribute, enclosing);
    match &attribute.kind {
        AttributeKind::Type(plain) => check_type(report, path, plain, enclosing),
        AttributeKind::Nested(mode, attributes) => {
            let inside = Enclosing {
                in_set: enclosing.in_set || *mode == NestingMode::Set,
                in_write_only: enclosing.in_write_only || attribute.write_only,
            };
            planning::check(report, path, Members::Attributes(attributes));
            for (name, member) in attributes {
                let path = join(path, name);
                name::check_syntax(report, &path, name);
                check(report, &path, member, inside);
            }
        }
    }
}

fn check_rules(report: &mut Report<'_>, path: &str, attribute: &Attribute) {
    let returns_values = !matches!(
        report.kind,
        SchemaKind::ListResource | SchemaKind::Action | SchemaKind::StateStore
    );
    if attribute.is_computed() && !returns_values {
        report.fault(
            path,
            "attributes of this block cannot be computed, because the provider returns no values for it",
        );
    }
    if attribute.default.is_some() && attribute.presence != Presence::OptionalComputed {
        report.fault(
            path,
            "an attribute with a default must be optional and computed",
        );
    }
    if let Some(value) = attribute.default.as_ref().map(DefaultValue::value)
        && (value.conforms(&attribute.value_type()).is_err() || !value.is_wholly_known())
    {
        report.fault(
            path,
            "the default is not a known value of the attribute's type",
        );
    }
    let for_computed = [
        PlanRule::KeepsPriorValue,
        PlanRule::KeepsPriorNonNull,
        PlanRule::ChangesOnUpdate,
    ];
    let used: Vec<_> = for_computed
        .into_iter()
        .filter(|rule| attribute.follows(*rule))
        .collect();
    if !used.is_empty() && !attribute.is_computed() {
        report.fault(
            path,
            "plan rules for computed values do not apply to an attribute that is not computed",
        );
    }
    if used.len() > 1 {
        report.fault(
            path,
            "the plan rules conflict: one keeps the prior value and another changes it on update",
        );
    }
    if attribute.never_null && !attribute.is_computed() {
        report.fault(path, "`never_null` applies only to computed attributes");
    }
}

fn check_write_only(
    report: &mut Report<'_>,
    path: &str,
    attribute: &Attribute,
    enclosing: Enclosing,
) {
    if enclosing.in_write_only && !attribute.write_only {
        report.fault(
            path,
            "everything inside a write-only attribute must be write-only as well",
        );
    }
    if !attribute.write_only {
        return;
    }
    if attribute.is_computed() {
        report.fault(path, "a write-only attribute cannot be computed");
    }
    if enclosing.in_set {
        report.fault(path, "a set cannot hold write-only attributes");
    }
    let replaces = attribute.follows(PlanRule::RequiresReplace)
        || attribute.follows(PlanRule::RequiresReplaceIfConfigured)
        || !attribute.replace_conditions().is_empty();
    if replaces {
        report.fault(
            path,
            "a write-only attribute is not stored, so changing it cannot force replacement",
        );
    }
}

fn check_type(report: &mut Report<'_>, path: &str, plain: &Type, enclosing: Enclosing) {
    if enclosing.in_set && plain.has_dynamic() {
        report.fault(path, "a set cannot contain dynamic values");
    }
    if plain.has_dynamic_elements() {
        report.fault(path, "a collection cannot contain dynamic values");
    }
}
