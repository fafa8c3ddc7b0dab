//! A write needs proof, at that moment, that its object is the run's.

use super::shop_of;
use crate::live::shop::{Call, Response, Shop};
use serde_json::{Value as Json, json};

/// Returns shelf 1, with the request's values, if that has the request's value of `key`.
fn upsert(key: &'static str, value: Json, status: u16) -> impl FnMut(&mut Call) -> Response {
    move |call| {
        let theirs = call.objects.get_mut("/shelves/1").expect("never deleted");
        theirs[key] = value.clone();
        if call.method != "POST" || call.body[key] != value {
            return call.usual();
        }
        (call.method, call.path) = ("PATCH", "/shelves/1");
        (status, call.usual().1)
    }
}

#[track_caller]
fn assert_first_shelf_is_kept(shop: &Shop) {
    assert_eq!(shop.objects()["/shelves/1"]["description"], "theirs");
    let writes = shop.writes();
    assert!(
        !writes.iter().any(|line| line.ends_with("/1")),
        "{writes:?}"
    );
}

#[test]
fn an_upsert_never_gets_the_documents_example() {
    for (key, example) in [
        ("cidr", json!("10.0.0.0/24")),
        ("port", json!(8080)),
        ("path", json!("/data")),
    ] {
        let kind = if example.is_string() {
            "string"
        } else {
            "integer"
        };
        let schema = json!({key: {"type": kind, "example": example}});
        let shop = shop_of(&schema, &[key], upsert(key, example, 201));
        assert_eq!(crate::live::sound(&shop.project.json("shelf", 0)), 1);
        assert_first_shelf_is_kept(&shop);
    }
}

#[test]
fn a_create_whose_possible_key_is_taken_is_refused() {
    let schema = json!({"channel": {"type": "string", "enum": ["mail"]}});
    for (type_name, why) in [
        ("shelf", "an existing object has the same"),
        ("van", "no list shows"),
    ] {
        let shop = shop_of(&schema, &["channel"], upsert("channel", json!("mail"), 200));
        let report = shop.project.json(type_name, 1).to_string();
        assert!(report.contains(why), "{report}");
        assert_eq!(shop.writes(), [""; 0]);
    }
}

#[test]
fn a_marked_reference_does_not_excuse_a_key_that_is_taken() {
    let channel = json!({"type": "string", "enum": ["mail", "chat"]});
    let schema = json!({"channel": channel, "disk": {"type": "string"}});
    let shop = shop_of(
        &schema,
        &["channel", "disk"],
        upsert("channel", json!("mail"), 200),
    );
    assert_eq!(shop.project.json("shelf", 0)["passed"], 1);
    let mut creates = shop.api.take();
    creates.retain(|(line, _)| line.starts_with("POST"));
    assert!(
        creates.iter().all(|(_, body)| body["channel"] == "chat"),
        "{creates:?}"
    );
    assert!(shop.objects()["/shelves/1"]["disk"].is_null());
}

#[test]
fn a_listed_object_stays_foreign_although_an_upsert_has_marked_it() {
    let shop = Shop::start(|call| {
        if call.method == "POST" {
            (call.method, call.path) = ("PATCH", "/shelves/1");
        }
        call.usual()
    });
    let report = shop.project.json("shelf", 1);
    assert!(
        report["leftovers"].to_string().contains("existed before"),
        "{report}"
    );
    shop.project
        .command("--cleanup")
        .output()
        .expect("gen runs");
    assert!(shop.objects().contains_key("/shelves/1"));
    assert!(shop.writes().iter().all(|line| line == "POST /shelves"));
}

#[test]
fn an_object_without_any_string_is_tested_only_if_a_list_shows_that_it_is_new() {
    let shop = shop_of(&json!({"description": null}), &[], |call| call.usual());
    assert_eq!(shop.project.json("shelf", 0)["passed"], 1);
    shop.assert_untouched();
    shop.writes();
    shop.project.json("van", 1);
    assert_eq!(shop.writes(), [""; 0]);
}

#[test]
fn a_web_page_is_no_empty_list() {
    let shop = shop_of(&json!({"description": null}), &[], |call| {
        match (call.method, call.path) {
            ("GET", "/vans") => (200, json!("<html></html>")),
            _ => call.usual(),
        }
    });
    shop.project.json("van", 1);
    assert_eq!(shop.writes(), [""; 0]);
}

#[test]
fn an_object_whose_marker_the_runs_own_write_erases_is_still_deleted() {
    let shop = Shop::start(|call| {
        if call.method == "PATCH" {
            (call.body["name"], call.body["description"]) = (json!("untitled"), json!(""));
        }
        call.usual()
    });
    assert_eq!(shop.project.json("van", 1)["leftovers"], json!([]));
    shop.assert_untouched();
}

#[test]
fn an_object_that_takes_the_id_during_the_run_gets_no_write() {
    let theirs = json!({"id": 101, "name": "production", "description": "theirs", "admin": false});
    let (replacement, mut reads) = (theirs.clone(), 0);
    let shop = Shop::start(move |call| {
        reads += usize::from(call.method == "GET" && call.path == "/vans/101");
        if reads == 2 {
            call.objects
                .insert("/vans/101".to_owned(), replacement.clone());
        }
        call.usual()
    });
    assert_ne!(shop.project.json("van", 1)["leftovers"], json!([]));
    assert_eq!(shop.objects()["/vans/101"], theirs);
    assert!(!shop.writes().iter().any(|line| line.ends_with("/vans/101")));
}

#[test]
fn a_foreign_id_below_the_runs_own_parent_gets_no_write() {
    let shop = Shop::start(|call| {
        // The server ignores the parent.
        if call.path.ends_with("/boxes/1") {
            call.path = "/shelves/1";
        }
        let (status, mut body) = call.usual();
        if call.method == "POST" && call.path.ends_with("/boxes") {
            body["id"] = 1.into();
        }
        (status, body)
    });
    shop.project.json("box", 1);
    shop.assert_untouched();
}

#[test]
fn an_object_that_a_rejected_create_leaves_is_deleted() {
    let shop = Shop::start(|call| match (call.usual(), call.method) {
        (_, "POST") => (422, json!({"message": "the second step failed"})),
        (response, _) => response,
    });
    shop.project.json("shelf", 1);
    shop.assert_untouched();
}
