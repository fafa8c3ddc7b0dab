//! A list whose order the server does not keep fails, although each of its test values has one element.

use super::shop::{Call, Shop};
use super::updates::vans;
use serde_json::{Value as Json, json};

const RULES: &str = "fixtures: [shelf]\nrules: [{match: 'van:stops', values: [[north], [south]]}]";

/// A shop whose vans have the lists `stops` and `shelf_ids`, which `store` gets with their earlier value.
fn with_lists(store: fn(&mut Vec<Json>, &Json)) -> Shop {
    let properties = "stops: {type: array, items: {type: string}}, shelf_ids: {type: array, items: {type: integer}}";
    let shop = vans(properties, &[], move |call: &mut Call| {
        let earlier = call.objects.get(call.path).cloned().unwrap_or_default();
        for name in ["stops", "shelf_ids"] {
            if let Some(Json::Array(list)) = call.body.get_mut(name) {
                store(list, &earlier[name]);
            }
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        let properties = &mut document["components"]["schemas"]["Van"]["properties"];
        properties["shelf_ids"]["description"] = "The shelves, in order.".into();
    });
    shop.project.write("mapping.yaml", "version: 6\n");
    shop
}

#[test]
fn a_server_that_reorders_a_list_fails_until_fix_has_written_the_line() {
    let sorts: fn(&mut Vec<Json>, &Json) = |list, _| list.sort_by_key(Json::to_string);
    let keeps_places: fn(&mut Vec<Json>, &Json) = |list, earlier| {
        let earlier = earlier.as_array().cloned().unwrap_or_default();
        list.sort_by_key(|element| earlier.iter().position(|old| old == element));
    };
    for store in [sorts, keeps_places] {
        let shop = with_lists(store);
        let report = shop.project.overridden("van", RULES, 1);
        for name in ["stops", "shelf_ids"] {
            let checks = &report["resources"]["shop_van"]["arguments"][name];
            assert_eq!(checks["update"]["failed"], "reordered", "{report}");
        }

        let report = shop.project.overridden("van --fix", RULES, 0);
        assert_eq!(
            report["resources"]["shop_van"]["verdict"], "passed",
            "{report}"
        );
        let mapping: Json =
            serde_yaml::from_str(&shop.project.read("mapping.yaml").unwrap()).unwrap();
        assert_eq!(
            mapping["resources"]["van"]["attributes"],
            json!({"shelf_ids": {"order": "ignore"}, "stops": {"order": "ignore"}}),
        );
        shop.assert_untouched();
    }
}

#[test]
fn a_list_that_keeps_its_order_or_takes_one_element_passes() {
    let keeps_order: fn(&mut Vec<Json>, &Json) = |_, _| {};
    for store in [keeps_order, |list, _| list.truncate(1)] {
        let shop = with_lists(store);
        assert_eq!(shop.project.overridden("van", RULES, 0)["passed"], 1);
        shop.assert_untouched();
    }
}
