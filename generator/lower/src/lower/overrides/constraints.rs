//! Adds the validators of the mapping's `validate` and `relations`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::attribute::address;
use crate::lower::attribute::presence;
use crate::lower::reference::lookup::unmatched;
use crate::lower::schema::{pattern, relations};
use crate::mapping::{AttributeMapping, Related, RelationMapping};
use crate::model::{Attribute, AttributeMap, Kind, Presence, Validator};
use std::mem::discriminant;

/// Why the attribute cannot have these checks.
pub fn misfit(attribute: &Attribute, checks: &[Validator]) -> Option<&'static str> {
    let single = attribute.kind.innermost();
    let is_number = matches!(single, Kind::Integer | Kind::Number);
    checks.iter().find_map(|check| match check {
        _ if attribute.presence == Presence::Computed => Some("it is read-only"),
        Validator::AtLeast(_) | Validator::AtMost(_) => {
            (!is_number).then_some("`min` and `max` apply only to numbers")
        }
        Validator::SizeAtLeast(_) | Validator::SizeAtMost(_) => (*single == attribute.kind)
            .then_some("`min_items` and `max_items` apply only to lists, sets and maps"),
        Validator::OneOf(_) => matches!(single, Kind::Object(_) | Kind::Json | Kind::Dynamic)
            .then_some("`one_of` applies only to scalars"),
        Validator::Pattern(text) if pattern::unfit(text, None).is_some() => {
            Some("the pattern is malformed, or too slow to match")
        }
        _ => (*single != Kind::String).then_some("lengths and patterns apply only to strings"),
    })
}

/// Whether a check is about the value alone, and not about other attributes.
pub fn is_of_value(check: &Validator) -> bool {
    !relations::is_together(check)
        && !matches!(
            check,
            Validator::OnlyWith { .. } | Validator::NeededWith { .. }
        )
}

/// Replaces the document's validators with the entry's validators of the same kinds.
pub fn validate(attribute: &mut Attribute, entry: &AttributeMapping) {
    if entry.unchecked {
        attribute.validators.retain(|check| !is_of_value(check));
    }
    for check in &entry.validators {
        attribute.validators.retain(|old| match (old, check) {
            (Validator::GreaterThan(_), Validator::AtLeast(_))
            | (Validator::LessThan(_), Validator::AtMost(_)) => false,
            _ => discriminant(old) != discriminant(check),
        });
        attribute.validators.push(check.clone());
        // The example was checked only against the document's validators.
        attribute.example = None;
    }
}

/// Adds the validators of one relation.
pub fn relate(
    attributes: &mut AttributeMap,
    resource: &str,
    relation: &RelationMapping,
    sink: &mut Sink,
) {
    for (index, name) in relation.names.iter().enumerate() {
        let address = &name.value;
        let Some(attribute) = attributes.find_mut(address) else {
            let message = format!("`{resource}` has no attribute `{address}`");
            unmatched(
                sink,
                &name.position,
                message,
                address,
                address::all(attributes),
            );
            continue;
        };
        if !presence::is_optional(attribute.presence) {
            let message =
                format!("`{address}` of `{resource}` is in a relation but is not optional");
            sink.push(
                Diagnostic::error(Code::MappingContradiction, message)
                    .at_value(&name.position, "")
                    .help("remove it here, or set `optional` in its entry under `attributes`"),
            );
        }
        let later = relation.names[index + 1..]
            .iter()
            .filter_map(|other| other.value.rsplit('.').next());
        let later: Vec<_> = later.map(str::to_owned).collect();
        attribute.validators.push(match (relation.kind, index) {
            (Related::Conflicts, _) if !later.is_empty() => Validator::ConflictsWith(later),
            (Related::ExactlyOne, 0) => Validator::ExactlyOneOf(later),
            (Related::AtLeastOne, 0) => Validator::AtLeastOneOf(later),
            (Related::Requires, 0) => Validator::Requires(later),
            _ => continue,
        });
        attribute.reasons.push(infer::reason(
            "mapping.relation",
            "the mapping lists it under `relations`",
        ));
    }
}
