//! The files of `gen test --live` in `tests/compatibility/shop`.

use super::{copy, frozen, read, read_json, succeed};
use crate::live::shop::{Call, Objects, Response, Shop};
use serde_json::json;

/// The server that the files were recorded on returns `admin` as `is_admin`.
fn renaming(call: &mut Call) -> Response {
    let (status, mut body) = call.usual();
    if let Some(flag) = body.as_object_mut().and_then(|all| all.remove("admin")) {
        body["is_admin"] = flag;
    }
    (status, body)
}

#[test]
fn cleanup_deletes_the_objects_in_a_journal() {
    for (killed_during, deletes) in [
        ("create", &["DELETE /shelves/118"][..]),
        (
            "update",
            &["DELETE /shelves/119/boxes/120", "DELETE /shelves/119"],
        ),
        ("third/create", &["DELETE /shelves/101"]),
        (
            "third/update",
            &["DELETE /shelves/102/boxes/103", "DELETE /shelves/102"],
        ),
        ("fourth/create", &["DELETE /shelves/101"]),
        (
            "fourth/update",
            &["DELETE /shelves/101/boxes/102", "DELETE /shelves/101"],
        ),
    ] {
        let left = read_json(&format!("shop/{killed_during}.api.json"));
        let mut left: Objects = serde_json::from_value(left).expect("objects by path");
        let shop = Shop::start(move |call| {
            call.objects.append(&mut left);
            renaming(call)
        });
        copy(&frozen("shop"), shop.project.folder.path());
        let file = format!("shop/{killed_during}.journal.json");
        let url = read_json(&file)["url"].as_str().expect("a URL").to_owned();
        let journal = read(&file).replace(&url, &shop.api.url);
        shop.project.write("gen-live-journal.json", &journal);

        assert_eq!(shop.project.json("--cleanup", 0)["leftovers"], json!([]));
        assert_eq!(shop.writes(), deletes);
        shop.assert_untouched();
    }
}

#[test]
fn the_fixed_mapping_and_its_overlay_need_no_further_fix() {
    let shop = Shop::start(renaming);
    copy(&frozen("shop"), shop.project.folder.path());
    let report = shop.project.json("shelf box --fix", 0);
    assert_eq!(
        (&report["passed"], &report["fixes"]),
        (&json!(2), &json!([]))
    );
    for file in ["mapping.yaml", "live.overlay.yaml"] {
        assert_eq!(shop.project.read(file), Some(read(&format!("shop/{file}"))));
    }
}

#[test]
fn a_replay_of_the_log_writes_the_mapping_of_its_run() {
    for (release, format) in [("fourth", 1), ("fifth", 2)] {
        let log = format!("shop/{release}/log.json");
        assert_eq!(read_json(&log)["format"], format);
        let folder = tempfile::tempdir().expect("a folder");
        for (from, to) in [("shop/openapi.yaml", "openapi.yaml"), (&log, "log.json")] {
            std::fs::copy(frozen(from), folder.path().join(to)).expect(from);
        }
        succeed(
            folder.path(),
            "test --spec openapi.yaml --fix --replay log.json",
        );
        let written = std::fs::read_to_string(folder.path().join("mapping.yaml"));
        // Today's rules only suggest the `refresh: list` that the run of format 1 wrote.
        let stored = read(&format!("shop/{release}/mapping.yaml"));
        let expected: String = stored
            .split_inclusive('\n')
            .filter(|line| format > 1 || !line.contains("refresh: list"))
            .collect();
        assert_eq!(written.expect("a mapping"), expected);
    }
}

/// The server of the sixth release's record: a box keeps its description, and no shelf gains an administrator.
fn refusing(call: &mut Call) -> Response {
    if call.method == "PATCH" {
        let is_box = call.path.contains("boxes");
        let description = call.body.get("description");
        if is_box && description.is_some_and(|one| one.is_null() || one == "") {
            return (400, json!({"description": ["stays"]}));
        }
        if !is_box && call.body["admin"] == true {
            return (400, json!({"admin": ["forbidden"]}));
        }
    }
    call.usual()
}

#[test]
fn the_rules_of_overrides_give_the_recorded_result_and_a_worse_one_fails() {
    let run = |shop: Shop, code| {
        for file in [
            "openapi.yaml",
            "sixth/overrides.yaml",
            "sixth/live.record.yaml",
        ] {
            let text = read(&format!("shop/{file}"));
            shop.project.write(file.trim_start_matches("sixth/"), &text);
        }
        shop.project.json("--overrides overrides.yaml", code)
    };
    let report = run(Shop::start(refusing), 0);
    assert_eq!(report["record"]["worse"], json!([]));
    assert_eq!([&report["failed"], &report["accepted"]], [1, 6]);

    let ignoring_updates = Shop::start(|call| {
        if call.method == "PATCH" {
            call.body = json!({});
        }
        call.usual()
    });
    let worse = run(ignoring_updates, 1)["record"]["worse"].to_string();
    assert!(worse.contains("description"), "{worse}");
}
