//! Words the errors of switches. They name the values that the object has, since a route may have ended halfway.
//!
//! ```text
//! No operation leads from an object whose `status` is "LOCKED" to one whose `status` is "ACTIVE".
//! POST /apps/7/activate was accepted, but `status` is "INACTIVE" afterwards.
//! ```

use super::route::Values;
use super::switching::Switching;
use crate::declaration::Switch;
use crate::failure::Failure;
use crate::value::places;
use tfsdk::Value;

impl Switching<'_> {
    pub(super) fn no_route(&self, switch: &Switch, goal: &Values) -> Failure {
        let involved = self.routes.involved(switch).into_iter();
        let actual = involved.map(|address| self.describe(address, &self.current[address]));
        let wanted = goal
            .iter()
            .map(|(address, value)| self.describe(address, value));
        Failure::new(format!(
            "No operation leads from an object whose {} to one whose {}.",
            Vec::from_iter(actual).join(" and "),
            Vec::from_iter(wanted).join(" and ")
        ))
        .advise(
            "If the object is still changing, apply again later. Otherwise configure all of these arguments, with \
             values that the API can reach.",
        )
    }

    pub(super) fn without_effect(&self, call: &str, address: &str) -> Failure {
        let actual = self.describe(address, &self.current[address]);
        Failure::new(format!("{call} was accepted, but {actual} afterwards.")).introduced_by("The API did not apply the change.")
            .advise("Check the object in the API, then plan and apply again.")
            .for_maintainer(
                "check this request's `sets` in the mapping. If its effect takes longer, state a `wait`, or raise \
                 `read_retry` under `consistency`.",
            )
    }

    /// Adds the values that have changed since the `start` of the route, as when a detach succeeded and the attach failed.
    pub(super) fn with_progress(&self, mut failure: Failure, start: &Values) -> Failure {
        for (address, value) in &self.current {
            if !self.routes.has(start, address, value) {
                failure = failure.and(&format!("Now {}.", self.describe(address, value)));
            }
        }
        failure
    }

    /// "`status` is "ACTIVE"", without the value of a secret.
    fn describe(&self, address: &str, value: &Value) -> String {
        let chain = places::chain(self.routes.attributes, address);
        if chain.iter().any(|attribute| attribute.sensitive) {
            return format!("`{address}` is (sensitive value)");
        }
        format!(
            "`{address}` is {}",
            self.exchange.shown_text(&value.describe())
        )
    }
}

pub(super) fn not_found() -> Failure {
    Failure::new("The API reports that the object does not exist.")
        .advise("Plan and apply again to recreate it.")
        .missing(true)
}
