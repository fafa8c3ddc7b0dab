//! Finds how responses represent a boolean or enum argument, such as `"enabled": 1` for `true`, from the reads that the
//! live test recorded after sending each value.

use crate::table::Argument;
use crate::table::trace::{Trace, Tracer, holds, select};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;

/// The response property that represents an argument, and its value for each value of the argument.
pub struct WireForm {
    pub keys: Steps,
    /// Pairs of a sent value and its form in responses, which is null if they omit it.
    pub table: Vec<(Json, Json)>,
}

impl WireForm {
    pub fn value_of(&self, shown: &Json) -> Option<&Json> {
        let (value, _) = self.table.iter().find(|(_, own)| own == shown)?;
        Some(value)
    }
}

impl Argument {
    /// Finds the response property that follows the argument: equal after equal values were sent, and different after
    /// different ones. The sent series must repeat a value, which rules out counters and timestamps.
    pub fn wire_form(&self) -> Option<WireForm> {
        let (_, others) = self.series.split_last()?;
        let follows_argument = |keys: &Steps| {
            let pairs = self
                .series
                .iter()
                .flat_map(|one| self.series.iter().map(move |other| (one, other)));
            let mut pairs = pairs.map(|((one, read), (other, again))| {
                (one == other, select(read, keys) == select(again, keys))
            });
            pairs.all(|(is_same_value, is_same_form)| is_same_value == is_same_form)
        };
        let is_repeated = others.len() > 1
            && self
                .series
                .last()
                .is_some_and(|(last, _)| others.iter().any(|(one, _)| one == last));
        let leaves = self
            .series
            .iter()
            .flat_map(|(_, read)| tree::leaves(read.get(0).unwrap_or(read)));
        let places = leaves.map(|(keys, _)| keys).filter(follows_argument);
        let differing = |keys: &Steps| {
            others
                .iter()
                .filter(|(value, read)| !holds(&select(read, keys), value))
                .count()
        };
        let keys = places.min_by_key(differing).filter(|_| is_repeated)?;
        let table = others
            .iter()
            .map(|(value, read)| (value.clone(), select(read, &keys)));
        Some(WireForm {
            table: table.collect(),
            keys,
        })
    }

    /// Where the read after its update shows the sent value.
    pub fn trace(&self, tracer: &Tracer) -> Option<Trace> {
        let own = tracer.in_update(self.update.as_ref()?)?;
        Some(self.wire_form().map_or(own, |form| Trace::At(form.keys)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn form(series: &[(&str, Json)]) -> Option<(Steps, Vec<Json>)> {
        let argument = Argument {
            series: series
                .iter()
                .map(|(value, read)| (json!(value), read.clone()))
                .collect(),
            ..Argument::default()
        };
        let form = argument.wire_form()?;
        Some((
            form.keys,
            form.table.into_iter().map(|(_, shown)| shown).collect(),
        ))
    }

    #[test]
    fn the_property_follows_the_value_under_any_name_and_is_no_counter() {
        let series = [
            ("low", json!({"edits": 1, "state": {}})),
            ("high", json!({"edits": 2, "state": {"level": 7}})),
            ("low", json!({"edits": 3, "state": {}})),
        ];
        assert_eq!(
            form(&series),
            Some((tree::steps(&["state", "level"]), vec![Json::Null, json!(7)]))
        );
        assert_eq!(form(&series[..2]), None);
        assert_eq!(
            form(&[
                ("low", json!({"edits": 1})),
                ("high", json!({"edits": 2})),
                ("low", json!({"edits": 3}))
            ]),
            None
        );
    }
}
