//! Values that come from an argument, and values that only look like it.

use super::*;
use crate::declaration::{integer, object, string};

static WIDGET: &[Attribute] = &[
    string("name").required(),
    string("account").required(),
    string("colour").optional(),
    integer("shelf_id").optional(),
    object("owner", &[string("name").optional()]).optional(),
];
static ID: Attribute = string("id").computed();

fn widget(name: &str, account: &str, colour: &str, shelf: i64) -> Value {
    Value::object([
        ("name", name.into()),
        ("account", account.into()),
        ("colour", colour.into()),
        ("shelf_id", shelf.into()),
        ("owner", Value::object([("name", colour.into())])),
    ])
}

#[test]
fn a_value_is_tied_to_the_old_one_that_it_was_made_from() {
    let prior = widget("My Shop", "initech", "red", 7);
    let changes = Changes::of(WIDGET, &widget("b", "c", "blue", 8), &prior);
    for (name, text, tie) in [
        ("slug", "my-shop", Some(Tie::Slug)),
        ("handle", "myshop", Some(Tie::Slug)),
        ("display_name", "My Shop", Some(Tie::Slug)),
        ("role", "my shop", Some(Tie::Mention)),
        ("note", "ask My Shop", Some(Tie::Mention)),
        ("border", "dark-red", Some(Tie::Mention)),
        ("page", "https://example.com/My%20Shop", Some(Tie::Slug)),
        ("parent", "/shelves/7", Some(Tie::Link)),
        ("billing", "/accounts/initech/bills", Some(Tie::Link)),
        ("shelf_name", "Top", Some(Tie::Link)),
        ("shelf_key", "k", None),
        ("size", "7", None),
        ("slug", "my-shopping", None),
        ("region", "my-shop-1", Some(Tie::Mention)),
        ("owner_name", "My Shop", Some(Tie::Mention)),
        ("team_id", "my-shop", Some(Tie::Mention)),
        ("zone_name", "initech.test.", Some(Tie::Mention)),
        ("endpoint", "https://initech/api", Some(Tie::Mention)),
        ("url", "/zones/initech.test.", Some(Tie::Mention)),
    ] {
        assert_eq!(changes.tie(name, text), tie, "{name} = {text}");
    }
    assert!(Changes::of(WIDGET, &prior, &prior).is_empty());
}

#[test]
fn an_id_follows_only_a_name_that_is_all_of_it() {
    let prior = widget("Initech", "acme", "red", 7);
    let changes = Changes::of(WIDGET, &widget("b", "c", "blue", 8), &prior);
    for (id, follows) in [
        ("initech", true),
        ("shops/initech", true),
        ("initech-17", false),
        ("initech.test.", false),
        ("initech/17", false),
        ("acme", false),
        ("red", false),
        ("7", false),
    ] {
        let found = changes.renames("acme_widget", &ID, &id.into());
        assert_eq!(found, follows, "{id}");
    }
}

#[test]
fn a_key_that_stays_explains_one_resemblance() {
    let prior = widget("ann", "ann", "red", 7);
    let changes = Changes::of(WIDGET, &widget("b", "ann", "red", 7), &prior);
    assert_eq!(changes.tie("slug", "ann"), Some(Tie::Mention));
    assert!(!changes.renames("acme_widget", &ID, &"ann".into()));
    assert!(changes.renames("acme_widget", &ID, &"ann/ann".into()));
}

#[test]
fn a_serial_id_follows_no_name() {
    for (name, id, follows) in [
        ("Widget 1", "widget-1", false),
        ("w1", "w1", false),
        ("web-1", "web-1", true),
    ] {
        let prior = widget(name, "acme", "red", 7);
        let changes = Changes::of(WIDGET, &widget("b", "acme", "red", 7), &prior);
        assert_eq!(
            changes.renames("acme_widget", &ID, &id.into()),
            follows,
            "{id}"
        );
    }
}
