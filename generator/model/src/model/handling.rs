//! How the provider treats an attribute beyond its type, presence and location. Most attributes have none of this.

use super::{Attribute, Fact, Topic, is_default, is_false};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Handling {
    /// It fills a query parameter or a property that addresses the object.
    #[serde(skip_serializing_if = "is_false")]
    pub identifies: bool,
    /// The document does not say whether responses have it.
    #[serde(skip_serializing_if = "is_false")]
    pub maybe_returned: bool,
    /// An update sends it, or the other properties of its references, as a read in the same apply has them.
    #[serde(skip_serializing_if = "is_false")]
    pub sent_back: bool,
    /// The mapping sets `volatile: false` for a computed string, which may be an id.
    #[serde(skip_serializing_if = "is_false")]
    pub survives_renames: bool,
    /// An imported value takes the place of the documented default.
    #[serde(skip_serializing_if = "is_false")]
    pub keeps_imported: bool,
    /// Only a removal resets it: a value that users have never configured stays, although the default is known.
    #[serde(skip_serializing_if = "is_false")]
    pub keeps_unconfigured: bool,
    /// Removing it resets it, because a follow-up request can.
    #[serde(skip_serializing_if = "is_false")]
    pub reset_by_follow_up: bool,
    /// It defaults to an argument of the provider, and may stay unset without one.
    #[serde(skip_serializing_if = "is_false")]
    pub optional_default: bool,
    /// It is the object's version for optimistic locking, which an update sends as the state has it.
    #[serde(skip_serializing_if = "is_false")]
    pub lock_version: bool,
    /// The document has no default for this boolean, and the server's may be true.
    #[serde(skip_serializing_if = "is_false")]
    pub may_default_to_true: bool,
    /// The mapping sets `read: never`, so no update sends back what a response has for it.
    #[serde(skip_serializing_if = "is_false")]
    pub never_read: bool,
    /// The mapping says that this secret stays when users remove it, as by `default: server`.
    #[serde(skip_serializing_if = "is_false")]
    pub stays_when_removed: bool,
    /// While this member of an element is not configured, a new element has null for it in the plan and the state.
    #[serde(skip_serializing_if = "is_false")]
    pub starts_null: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub strictness: Strictness,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept_by: Option<KeptBy>,
}

/// Which respellings by the server count as the same value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Strictness {
    #[default]
    Usual,
    /// None: the mapping sets `equal: exact`, or the string is a regular expression.
    Exact,
    /// Also a similar value that a write returns: `equal: similar`.
    Similar,
}

/// How the server keeps a secret when a request replaces the object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeptBy {
    Omission,
    Mask,
}

impl Attribute {
    pub fn send_back(&mut self, because: &str) {
        self.handling.sent_back = true;
        self.reasons.push(Fact::FieldSentBack.because(because));
    }

    /// For a pass that decides `topics` again: removes their reasons, and the handling that followed from the old decision.
    pub fn redecide(&mut self, topics: &[Topic]) {
        Topic::retract(topics, &mut self.reasons);
        let handling = &mut self.handling;
        handling.sent_back &= !topics.contains(&Topic::SENT);
        handling.survives_renames &= !topics.contains(&Topic::PLAN);
        handling.keeps_imported &= !topics.contains(&Topic::REMOVAL);
        handling.keeps_unconfigured &= !topics.contains(&Topic::REMOVAL);
        handling.reset_by_follow_up &= !topics.contains(&Topic::REMOVAL);
    }
}
