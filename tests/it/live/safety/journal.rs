//! `--cleanup` with the journal of an earlier run.

use crate::live::shop::Shop;
use serde_json::{Value as Json, json};

/// As version 0.1 wrote it.
const RELEASED: &str = include_str!("journal-0dfe6773.json");

/// A shop in which the journal's shelf 101 is `shelf`.
fn killed_with(shelf: Json) -> Shop {
    let mut shelf = Some(shelf);
    let shop = Shop::start(move |call| {
        let left = shelf.take().map(|one| ("/shelves/101".to_owned(), one));
        call.objects.extend(left);
        call.usual()
    });
    let journal = RELEASED.replace("http://127.0.0.1:1", &shop.api.url);
    shop.project.write("gen-live-journal.json", &journal);
    shop
}

#[test]
fn a_journal_of_the_released_version_is_cleaned_up() {
    let shop = killed_with(json!({"id": 101, "name": "tf-acc-bcdfghaaa"}));
    assert_eq!(shop.project.json("--cleanup", 0)["leftovers"], json!([]));
    assert_eq!(shop.writes(), ["DELETE /shelves/101"]);
    shop.assert_untouched();
}

#[test]
fn another_object_with_a_journaled_id_is_left_and_reported() {
    let shop = killed_with(json!({"id": 101, "name": "production"}));
    let report = shop.project.json("--cleanup", 1);
    assert_eq!(report["leftovers"][0]["path"], "/shelves/101", "{report}");
    assert_eq!(shop.writes(), [""; 0]);
}

#[test]
fn a_denial_of_everything_does_not_count_as_gone() {
    let shop = Shop::start(|_| (403, json!({"message": "access is denied"})));
    let journal = RELEASED.replace("http://127.0.0.1:1", &shop.api.url);
    shop.project.write("gen-live-journal.json", &journal);
    let report = shop.project.json("--cleanup", 1);
    assert_eq!(report["leftovers"][0]["path"], "/shelves/101", "{report}");
    assert!(shop.project.read("gen-live-journal.json").is_some());
}
