//! Shortens the input and the output of an expression to the parts that differ.

use crate::spelling::quoted;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Values of at most so many bytes are easier to read whole.
const SHORT: usize = 60;
/// How many common characters precede the first difference of two long scalars.
const CONTEXT: usize = 20;
const DEEPEST: usize = 16;
const GAP: &str = "…";

/// Both JSON texts, with `…` for what they share. Raw values keep the digits of numbers.
pub fn of(before: &str, after: &str) -> [String; 2] {
    shortened([before, after], 0)
}

fn shortened(sides: [&str; 2], depth: usize) -> [String; 2] {
    if depth == DEEPEST || sides.iter().all(|side| side.len() <= SHORT) {
        return sides.map(str::to_owned);
    }
    if let [Some(before), Some(after)] = sides.map(members) {
        let label = |name: &String| format!("{}:", quoted(name));
        return differing([before, after], label, depth).map(|parts| format!("{{{parts}}}"));
    }
    if let [Some(before), Some(after)] = sides.map(elements) {
        return differing([before, after], |_| String::new(), depth)
            .map(|parts| format!("[{parts}]"));
    }
    let pairs = sides[0].chars().zip(sides[1].chars());
    let common = pairs.take_while(|(left, right)| left == right).count();
    sides.map(|side| match common.saturating_sub(CONTEXT) {
        0 => side.to_owned(),
        skipped => GAP.chars().chain(side.chars().skip(skipped)).collect(),
    })
}

fn members(json: &str) -> Option<BTreeMap<String, &RawValue>> {
    serde_json::from_str(json).ok()
}

fn elements(json: &str) -> Option<BTreeMap<usize, &RawValue>> {
    let elements: Vec<&RawValue> = serde_json::from_str(json).ok()?;
    Some(elements.into_iter().enumerate().into_map())
}

/// The members or elements of each side, with a gap for each run of common ones.
fn differing<K: Ord>(
    sides: [BTreeMap<K, &RawValue>; 2],
    label: impl Fn(&K) -> String,
    depth: usize,
) -> [String; 2] {
    let mut changed = BTreeMap::new();
    for (key, before) in &sides[0] {
        if let Some(after) = sides[1]
            .get(key)
            .filter(|after| after.get() != before.get())
        {
            changed.insert(key, shortened([before.get(), after.get()], depth + 1));
        }
    }
    [0_usize, 1].map(|side| {
        let parts = sides[side]
            .iter()
            .map(|(key, value)| match changed.get(&key) {
                Some(both) => format!("{}{}", label(key), both[side]),
                None if sides[1 - side].contains_key(key) => GAP.to_owned(),
                None => format!("{}{}", label(key), value.get()),
            });
        let mut parts = Vec::from_iter(parts);
        parts.dedup_by(|part, previous| part.as_str() == GAP && previous.as_str() == GAP);
        parts.join(",")
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::json;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn a_change_shows_and_its_surroundings_do_not(
            levels in prop::collection::vec(any::<bool>(), 0..8),
            common in "[aé\"…]{70,90}",
        ) {
            let [before, after] = ["old", "new"].map(|end| {
                let mut value = json!(common.clone() + end);
                for is_list in &levels {
                    value = if *is_list { json!([common, value, 1]) } else { json!({"a": common, "b": value}) };
                }
                value.to_string()
            });
            let [old, new] = of(&before, &after);
            prop_assert!(old.contains("old"));
            prop_assert_eq!(&old.replace("old", "new"), &new);
            prop_assert!(new.chars().count() <= CONTEXT + 5 + 8 * levels.len());
        }

        #[test]
        fn the_results_are_equal_only_for_equal_values(
            lists in prop::array::uniform2(prop::collection::vec("a{70}[bc]?", 0..4)),
        ) {
            let [before, after] = lists.map(|list| json!({"list": list}).to_string());
            let [old, new] = of(&before, &after);
            prop_assert_eq!(old == new, before == after);
        }
    }
}
