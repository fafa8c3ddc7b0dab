//! Gives a locked attribute that stays whole the settings of its mapping entry. Lowering has applied them only to the
//! inferred attribute for the same property.
//!
//! ```text
//! locked           inferred         entry                  result
//! owner: object    owner: string    {sensitive: true}      the locked object, now sensitive
//! owner: object    owner: string    a new `validate`       none: the caller takes the inferred string
//! ```

use super::MappedDecisions;
use crate::model::{Attribute, Fact};

/// Copies the mapping's settings from the `inferred` attribute to the locked one that is `retained` in its place.
/// `None` if a setting cannot be copied, because it depends on the type.
pub fn with_mapped_settings(
    mut retained: Attribute,
    inferred: &Attribute,
    mapped: MappedDecisions,
) -> Option<Attribute> {
    if depends_on_type(&retained, inferred, mapped) {
        return None;
    }
    if mapped.presence {
        (retained.presence, retained.plan, retained.clear) =
            (inferred.presence, inferred.plan, inferred.clear);
        retained.changes_with.clone_from(&inferred.changes_with);
    }
    if mapped.replacement {
        retained.replaces = inferred.replaces;
    }
    let is_decided = mapped.sensitivity || inferred.is(Fact::DismissedSecret);
    let stays_sensitive = retained.sensitive && !is_decided;
    retained.sensitive = inferred.sensitive || stays_sensitive;
    if retained.is_mapped() || inferred.is_mapped() {
        retained.description.clone_from(&inferred.description);
        let of_mapping = inferred.reasons.iter().filter(|reason| reason.is_mapped());
        retained.reasons.retain(|reason| !reason.is_mapped());
        retained.reasons.extend(of_mapping.cloned());
    }
    // A table of names belongs to the type for which it was made.
    let has_names = retained.value_names().is_some() || inferred.value_names().is_some();
    if !has_names || retained.kind.innermost() == inferred.kind.innermost() {
        retained.conversions.clone_from(&inferred.conversions);
    }
    retained.handling.kept_by = inferred.handling.kept_by;
    retained.handling.never_read = inferred.handling.never_read;
    // It is decided again after the lock.
    retained.handling.stays_when_removed = false;
    retained.deprecated.clone_from(&inferred.deprecated);
    Some(retained)
}

/// Whether the mapping has a setting that `retained` lacks, and that was only applied to the type of `inferred`. A new
/// `validate` for a string cannot be copied to a locked object.
fn depends_on_type(retained: &Attribute, inferred: &Attribute, mapped: MappedDecisions) -> bool {
    // Comparing the attribute with itself gives the decisions of the keys that it had in the lock.
    let in_lock = MappedDecisions::of(retained, retained);
    let has_new_validators = mapped.validators && !in_lock.validators;
    let has_new_equality = mapped.equality && !in_lock.equality;
    // Required and optional can be copied. Another default, or a change to or from computed, cannot.
    let is_set_alike = retained.presence.is_argument() == inferred.presence.is_argument()
        && retained.default == inferred.default
        && retained.handling.keeps_unconfigured == inferred.handling.keeps_unconfigured
        && (!inferred.handling.keeps_unconfigured || retained.reset == inferred.reset);
    let has_new_presence = mapped.presence && !is_set_alike;
    has_new_validators || has_new_equality || has_new_presence
}
