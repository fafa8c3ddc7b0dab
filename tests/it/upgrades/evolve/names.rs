//! Names stay when the document grows.

use super::{api, drinks, next};
use generator::evolve::diff;
use serde_json::{Value as Json, json};

const NAME: &str = "name: {type: string}";

#[test]
fn a_new_collection_with_the_same_noun_renames_nothing() {
    let old = next(None, &api(&["/user/keys"], NAME), "");
    let grown = api(&["/user/keys", "/team/keys", "/keys"], NAME);
    assert!(
        next(None, &grown, "")
            .resources
            .contains_key("bar_user_key")
    );
    let new = next(Some(&old), &grown, "key: {}");
    assert_eq!(
        new.resources["bar_key"].operations.create.path,
        "/user/keys"
    );
    assert_eq!(new.resources.len(), 3);
    assert!(diff(&old, &new).iter().all(|change| !change.breaking));
}

#[test]
fn a_new_property_does_not_take_the_name_of_an_old_one() {
    let both = |inner: &str| format!("{inner}, lid: {{type: object, properties: {{{inner}}}}}");
    let old = drinks(None, &both("cupSize: {type: string}"), "");
    let grown = both("cupSize: {type: string}, cup_size: {type: integer}");
    assert_ne!(diff(&old, &drinks(None, &grown, "")), []);
    assert_eq!(diff(&old, &drinks(Some(&old), &grown, "")), []);
}

#[test]
fn a_new_property_does_not_become_the_id() {
    let document = |properties: &str| {
        let text = api(&["/drinks"], properties).replace("{id}", "{ref}");
        text.replace(r#":"id""#, r#":"ref""#)
            .replace(r#""id":"#, r#""note":"#)
    };
    for before in [NAME, "size: {type: string}"] {
        let old = next(None, &document(before), "");
        let grown = document(&format!("{before}, uuid: {{type: string, readOnly: true}}"));
        assert_eq!(
            next(None, &grown, "").resources["bar_drink"].import,
            ["uuid"]
        );
        let changes = diff(&old, &next(Some(&old), &grown, ""));
        assert!(changes.iter().all(|change| !change.breaking), "{changes:?}");
    }
}

#[test]
fn a_new_filter_does_not_take_the_name_of_the_list() {
    let mut document: Json = serde_json::from_str(&api(&["/drinks"], NAME)).expect("JSON");
    let mut list = document["paths"]["/drinks/{id}"]["get"].clone();
    let schema = &mut list["responses"]["200"]["content"]["application/json"]["schema"];
    *schema = json!({"type": "array", "items": schema});
    document["paths"]["/drinks"]["get"] = list;
    let old = next(None, &document.to_string(), "");
    let filter = json!([{"name": "drinks", "in": "query", "schema": {"type": "string"}}]);
    document["paths"]["/drinks"]["get"]["parameters"] = filter;
    let changes = diff(&old, &next(Some(&old), &document.to_string(), ""));
    let changes: Vec<_> = changes.iter().map(|change| change.sentence()).collect();
    assert_eq!(
        changes,
        ["data source `bar_drinks`: `drinks_filter` was added"]
    );
}

#[test]
fn a_new_title_does_not_rename_the_provider() {
    let document = api(&["/drinks"], NAME);
    let old = next(None, &document, "");
    assert_eq!(
        next(Some(&old), &document.replace("Bar", "Pub"), "").name,
        "bar"
    );
}

#[test]
fn the_mapping_renames_and_former_names_add_up() {
    let document = api(&["/drinks"], NAME);
    let first = next(None, &document, "");
    let second = next(Some(&first), &document, "beverage: /drinks");
    let third = next(Some(&second), &document, "juice: /drinks");
    assert_eq!(
        third.resources["bar_juice"].state.moved_from,
        ["bar_beverage", "bar_drink"]
    );
}
