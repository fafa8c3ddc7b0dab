//! Decides whether an argument's initial value may become its `default`, which every user of the provider then gets.
//!
//! The value must be the same in each new object, and must not belong to the tested account: `retries: 3` may, and
//! `owner_id: 7` or `region: fra` may not. Nor may any value if null has a meaning of its own.

use super::optional_argument::OptionalArgument;
use crate::body::is_blank;
use crate::fix::derive::Fix;
use crate::plan::{choices, is_setting};
use serde_json::Value as Json;

/// How well the observations show that each new object has the same initial value, from worst to best.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(super) enum Constancy {
    /// Another object had another value, as with a position, or an update of another argument has changed it.
    Varies,
    Unconfirmed,
    SameInSecondObject,
    /// It was also the same in an object with other values for the other arguments.
    SameWithOtherArguments,
}

impl OptionalArgument<'_> {
    /// The default as the only fix.
    pub(super) fn constant_default(&self) -> Option<Fix> {
        let initial = self.initial.as_ref()?;
        let is_setting = is_setting(&self.path, self.attribute, initial);
        // A string with a documented default is taken to be one of a few values, too.
        let is_choice = choices(self.attribute).is_some() || self.assumed_default().is_some();
        let has_safe_form = match initial {
            Json::Bool(_) | Json::Number(_) => true,
            // `default: server` has another meaning.
            Json::String(text) if text == "server" => false,
            Json::String(_) => is_choice || is_setting || self.is_keyword || self.is_free_text,
            _ => false,
        };
        // A blank value needs no second object to confirm it.
        let least = match is_blank(initial) {
            true => Constancy::Unconfirmed,
            false => Constancy::SameInSecondObject,
        };
        (has_safe_form && self.suits_every_user(least))
            .then(|| Fix::observed_default(&self.path, initial))
    }

    /// The default as an alternative to a fix that works but names no value. That takes the best evidence.
    pub(super) fn independent_default(&self) -> Option<Fix> {
        let initial = self.initial.as_ref()?;
        let is_keyword_or_setting =
            self.is_keyword || is_setting(&self.path, self.attribute, initial);
        (is_keyword_or_setting && self.suits_every_user(Constancy::SameWithOtherArguments))
            .then(|| Fix::observed_default(&self.path, initial))
    }

    fn suits_every_user(&self, least: Constancy) -> bool {
        self.constancy >= least
            && !self.is_account_specific
            && !self.is_time
            && !self.has_null_state
    }
}
