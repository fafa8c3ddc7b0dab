//! Decides how a value from a read goes back if its attribute has a `to` and no `from`. No IO.
//!
//! With `to: '. * 60'`, a read's 120 may be the seconds that a request sent, or minutes that the next one must convert.
//!
//! | Known | The body has |
//! | --- | --- |
//! | A read has had the result of `to` for a configured value | 120 |
//! | The server has chosen 120 when a request omitted the value | Nothing |
//! | Neither | It is not sent |

use super::transforms::{Direction, Transforms};
use super::{Json, Known};
use crate::value::places;
use std::collections::BTreeSet;

impl Transforms<'_> {
    /// The attributes with only a `to`, apart from those `known_before`, for which `object` has its result.
    pub(crate) fn read_as_sent(
        self,
        object: &Json,
        known_before: &BTreeSet<String>,
    ) -> Vec<String> {
        let mut addresses = self.addresses(Direction::To);
        addresses.retain(|address| self.is_one_way(address) && !known_before.contains(*address));
        if addresses.is_empty() {
            return Vec::new();
        }
        let Ok(object) = self.without_hooks().reshaped(object.clone()) else {
            return Vec::new();
        };
        addresses.retain(|address| {
            let places = places::of(self.attributes(), address, &object, places::in_response);
            let read: Vec<&Json> = places
                .iter()
                .filter_map(|place| object.pointer(place))
                .collect();
            let encodings = self.known_encodings(address);
            let is_known = |json: &Json| encodings.iter().any(|[known, _]| known == json);
            let mut sent = encodings.iter().map(|[_, sent]| sent);
            sent.any(|sent| read.contains(&sent) && !is_known(sent) && self.changes(address, sent))
        });
        addresses.into_iter().map(str::to_owned).collect()
    }

    fn is_one_way(self, address: &str) -> bool {
        self.of_attribute(address, Direction::To).is_some()
            && self.of_attribute(address, Direction::From).is_none()
    }

    /// Whether the attribute's `to` takes `value`, and gives another. Otherwise it has the form of requests already.
    pub(super) fn changes(self, address: &str, value: &Json) -> bool {
        let variables = self.knowing(Known::nothing()).variables();
        let to = self.of_attribute(address, Direction::To);
        to.is_some_and(|to| to.apply(value, variables).is_ok_and(|sent| sent != *value))
    }
}
