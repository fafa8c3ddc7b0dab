//! Records among an attribute's reasons what the lock has decided, so that `gen explain` can print it.
//!
//! ```text
//! the lock decides its name, presence
//! ```

use super::kinds;
use crate::model::{Attribute, Fact, Topic, Validator};

/// Marks an attribute and its members as taken whole from the lock. The lock stores a nested object that several
/// attributes share once, under a name. Rebuilding the members drops that name.
pub fn marked_as_kept(mut attribute: Attribute) -> Attribute {
    if let Some(members) = attribute.kind.object_mut() {
        *members = members
            .iter()
            .map(|(name, member)| (name.clone(), marked_as_kept(member.clone())))
            .collect();
    }
    if !attribute.is(Fact::Kept) {
        let because = "the lock keeps it, although inference would now decide otherwise";
        attribute.reasons.push(Fact::Kept.because(because));
    }
    attribute
}

/// Adds a reason that lists the decisions in which `merged` differs from `inferred`, and removes inference's reasons
/// for those.
pub fn explained(mut merged: Attribute, inferred: &Attribute, is_renamed: bool) -> Attribute {
    let mut locked_decisions = Vec::new();
    if is_renamed {
        locked_decisions.push("name");
    }
    if kinds::combined(&merged.kind, &inferred.kind) != inferred.kind {
        locked_decisions.push("type");
    }
    if (merged.sent, merged.returned) != (inferred.sent, inferred.returned) {
        locked_decisions.push("bodies");
    }
    if !has_same_presence(&merged, inferred) {
        locked_decisions.push("presence");
        merged.redecide(&[Topic::PRESENCE, Topic::REMOVAL]);
    }
    if merged.replaces != inferred.replaces {
        locked_decisions.push("update in place");
        merged.redecide(&[Topic::REPLACE]);
    }
    if merged.sensitive != inferred.sensitive {
        locked_decisions.push("sensitivity");
    }
    if merged.equality != inferred.equality {
        locked_decisions.push("comparison");
    }
    if !value_validators(&merged).eq(value_validators(inferred)) {
        locked_decisions.push("validation");
    }
    if !locked_decisions.is_empty() {
        let because = format!("the lock decides its {}", locked_decisions.join(", "));
        merged.reasons.push(Fact::Kept.because(because));
    }
    merged
}

/// Whether both behave alike when the configuration omits them.
fn has_same_presence(left: &Attribute, right: &Attribute) -> bool {
    (left.presence, left.plan, left.clear) == (right.presence, right.plan, right.clear)
        && (&left.default, &left.reset) == (&right.default, &right.reset)
}

fn value_validators(attribute: &Attribute) -> impl Iterator<Item = &Validator> {
    let validators = attribute.validators.iter();
    validators.filter(|validator| !validator.is_relation())
}
