//! The merge, with a conversion to whole minutes that hides negative numbers.

use super::merge;
use proptest::prelude::*;
use tfsdk::value::json::Json;

fn numbers(list: &Json) -> Vec<i64> {
    let elements = list.as_array().unwrap().iter();
    elements
        .map(|number| number.to_string().parse().unwrap())
        .collect()
}

fn minutes(list: &Json) -> Option<Vec<i64>> {
    let shown = numbers(list).into_iter().filter(|seconds| *seconds >= 0);
    Some(shown.map(|seconds| seconds / 60).collect())
}

fn merged(stored: &[i64], planned: &[i64]) -> Json {
    let new: Json = planned.iter().map(|minutes| minutes * 60).collect();
    merge([&Json::from(stored.to_vec()), &new], &minutes, &mut |_| {
        true
    })
}

proptest! {
    #[test]
    fn the_result_means_what_was_planned(
        stored in prop::collection::vec(-60_i64..300, 0..6),
        planned in prop::collection::vec(0_i64..5, 0..6),
    ) {
        prop_assert_eq!(minutes(&merged(&stored, &planned)), Some(planned));
    }

    #[test]
    fn an_appended_element_changes_no_other(mut stored in prop::collection::vec(0_i64..300, 0..6), added in 0_i64..5) {
        stored.insert(0, -1);
stored.insert(0, -1);
        let mut planned = minutes(&Json::from(stored.clone())).unwrap();
        planned.push(added);
        let result = numbers(&merged(&stored, &planned));
        stored.push(added * 60);
        prop_assert_eq!(result, stored);
    }
}
