//! The value that an optional argument returns to when it is removed from the configuration.

use super::{Attribute, Clear, Literal, PlanRule, Presence, Sent};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reset {
    /// No value. The attribute is optional and not computed for this reason alone.
    Empty,
    /// Whatever the server has when the argument is not sent.
    Server,
    /// Like `Server`, for a nullable property, which is sent as null.
    Null,
    /// The default that the document states, or the mapping beside `clear: reset`.
    To(Box<Literal>),
}

impl Attribute {
    /// Its `reset`, unless it has since become an attribute that cannot be removed.
    pub fn effective_reset(&self) -> Option<&Reset> {
        let is_optional = matches!(
            self.presence,
            Presence::Optional | Presence::OptionalComputed
        );
        let is_sent = self.sent != Sent::Never
            || self.presence == Presence::OptionalComputed && self.handling.reset_by_follow_up;
        let applies = is_optional && self.default.is_none() && !self.write_only && is_sent;
        self.reset.as_ref().filter(|_| applies)
    }

    /// Whether an update clears this secret when users remove it, although it is computed and has no reset. One that they
    /// never configured stays.
    pub fn is_cleared_secret(&self) -> bool {
        self.sensitive
            && self.presence == Presence::OptionalComputed
            && matches!(self.sent, Sent::Always | Sent::OnUpdate)
            && self.default.is_none()
            && self.effective_reset().is_none()
            && self.clear != Clear::Omit
            && !self.replaces
            && !self.handling.stays_when_removed
    }

    /// Whether removing it from the configuration is a change even if it is computed.
    pub fn is_removable(&self) -> bool {
        self.effective_reset().is_some() || self.is_cleared_secret()
    }

    /// Its `clear`, or the one that its reset implies.
    pub fn effective_clear(&self) -> Clear {
        match (self.clear, self.effective_reset()) {
            (Clear::ByBody, Some(Reset::Null)) => Clear::Null,
            (clear, _) => clear,
        }
    }

    /// Whether the provider plans the default while it is not configured.
    pub fn is_enforced(&self) -> bool {
        let has_default =
            |reset: &Reset| matches!(reset, Reset::To(_)) || self.kind == super::Kind::Boolean;
        self.effective_reset().is_some_and(has_default) && !self.handling.keeps_unconfigured
    }

    /// Undoes the reset, for a value that the server turns out to choose.
    pub fn keep_when_removed(&mut self) {
        if self.reset.take() == Some(Reset::Empty) && self.presence == Presence::Optional {
            self.presence = Presence::OptionalComputed;
            self.plan = PlanRule::KeepsPriorValue;
        }
    }
}
