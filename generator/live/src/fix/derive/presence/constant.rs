//! Decides whether an argument's initial value may become its `default`, which every user of the provider then gets.
//!
//! The value must be the same in each new object, and must not belong to the tested account: `retries: 3` may, and
//! `owner_id: 7` or `region: fra` may not.
//!
//! | The default would be | Function | Also needs |
//! | --- | --- | --- |
//! | The fix itself | `constant_default` | No sign that the value varies |
//! | An alternative to a fix that works but hides drift | `independent_default` | A create with other arguments that had the same value |

use super::optional_argument::OptionalArgument;
use crate::body::is_blank;
use crate::fix::derive::Fix;
use crate::plan::{choices, is_setting};
use serde_json::Value as Json;

impl OptionalArgument<'_> {
    /// The initial value as the default, if it is constant and cannot be a reference or a derived name.
    pub(super) fn constant_default(&self, initial: &Json) -> Option<Fix> {
        let is_plain = match initial {
            Json::Bool(_) => true,
            Json::Number(_) => !self.may_refer,
            // `default: server` has another meaning.
            Json::String(text) if text == "server" || self.is_account_specific => false,
            Json::String(_) => {
                // A string with a documented default is taken to be one of a few values, too.
                let is_choice =
                    choices(self.attribute).is_some() || self.assumed_default().is_some();
                is_choice
                    || self.is_keyword
                    || self.is_free_text
                    || is_setting(&self.path, self.attribute, initial)
            }
            _ => false,
        };
        // A blank value needs no second object to confirm it.
        let is_fixed = (self.is_constant || is_blank(initial)) && !self.varies && !self.is_derived;
        (is_plain && is_fixed && !self.is_time).then(|| Fix::observed_default(&self.path, initial))
    }

    /// The value of a new object as the default, if it depends on neither the account, the time nor other arguments.
    pub(super) fn independent_default(&self) -> Option<Fix> {
        let initial = self.initial.as_ref()?;
        let is_fixed = self.is_constant && self.is_independent && !self.is_derived;
        let is_plain = self.is_keyword || is_setting(&self.path, self.attribute, initial);
        let belongs_to_account =
            self.is_account_specific || self.is_time || (initial.is_number() && self.may_refer);
        (is_fixed && is_plain && !belongs_to_account)
            .then(|| Fix::observed_default(&self.path, initial))
    }
}
