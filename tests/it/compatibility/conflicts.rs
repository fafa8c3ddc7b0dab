//! The lock and the review record of 0.1.5 in `tests/compatibility/pantry`, whose mapping 0.1.6 read differently.

use super::{gen_in, project, read, succeed};
use serde_json::{Value as Json, json};
use std::fs;
use std::path::Path;

const DIFF: &str = "diff crate --spec openapi.yaml";
const REGENERATE: &str = "provider --spec openapi.yaml --out crate --sdk 0.1";

/// A project whose crate has only the lock.
fn pantry() -> tempfile::TempDir {
    let project = project("pantry");
    let folder = project.path();
    succeed(folder, "provider --model model.yaml --out crate --sdk 0.1");
    fs::rename(folder.join("model.yaml"), folder.join("crate/model.yaml")).expect("moved");
    project
}

fn diff(folder: &Path) -> Json {
    let output = gen_in(folder, &format!("{DIFF} --format json")).output();
    serde_json::from_slice(&output.expect("gen runs").stdout).expect("JSON")
}

fn lock(folder: &Path) -> String {
    fs::read_to_string(folder.join("crate/model.yaml")).expect("a lock")
}

fn state_release(folder: &Path, release: &str) {
    let stated = format!("{{name: pantry, behaves_as: {release}}}");
    let mapping = read("pantry/mapping.yaml").replace("{name: pantry}", &stated);
    fs::write(folder.join("mapping.yaml"), mapping).expect("written");
}

#[test]
fn unchanged_lines_keep_their_meaning_and_their_review() {
    let project = pantry();
    let folder = project.path();
    for _ in ["before a regeneration", "after it"] {
        let diff = diff(folder);
        assert_eq!(diff["changes"], json!([]));
        assert_eq!(diff["review"]["reviewed"], 5, "{diff}");
        succeed(folder, "review --spec openapi.yaml --lock crate --check");
        succeed(folder, REGENERATE);
    }
    let output = succeed(folder, &format!("{DIFF} --update tin"));
    assert!(output.contains("`size` can now be set"), "{output}");
}

#[test]
fn each_conflict_is_named_until_the_mapping_decides() {
    let place =
        |attribute, cause| json!({"name": "pantry_box", "attribute": attribute, "cause": cause});
    let places = json!([
        place("grace", "to_without_from"),
        place("read.from", "dropped_pagination"),
        place("rules", "hidden_parts"),
        place("slug", "pattern"),
    ]);
    let project = pantry();
    let folder = project.path();
    let mut locks = Vec::new();
    for _ in 0..2 {
        assert_eq!(diff(folder)["undecided"]["places"], places);
        for output in [succeed(folder, DIFF), succeed(folder, REGENERATE)] {
            for text in [
                "`grace`",
                "`slug`",
                r#"behaves_as: "0.1.5""#,
                r#"behaves_as: "0.1.6""#,
            ] {
                assert!(output.contains(text), "{text} in {output}");
            }
        }
        locks.push(lock(folder));
    }
    assert_eq!(locks[0], locks[1]);
    assert!(locks[0].contains(concat!("gen_version: ", env!("CARGO_PKG_VERSION"))));
}

#[test]
fn either_line_ends_the_question_and_a_later_switch_is_breaking() {
    for (release, other) in [("0.1.5", "0.1.6"), ("0.1.6", "0.1.5")] {
        let project = pantry();
        let folder = project.path();
        state_release(folder, release);
        assert_eq!(diff(folder).get("undecided"), None);
        assert!(!succeed(folder, REGENERATE).contains("behaves_as"));
        let source = fs::read_to_string(folder.join("crate/src/provider.rs")).expect("Rust");
        assert_eq!(source.contains("behaves_as_0_1_5"), release == "0.1.5");
        state_release(folder, other);
        assert_eq!(diff(folder)["breaking"], 1);
    }
}

#[test]
fn a_lock_that_names_its_release_raises_no_question() {
    let project = project("pantry");
    for _ in 0..2 {
        assert!(!succeed(project.path(), REGENERATE).contains("behaves_as"));
    }
    assert_eq!(diff(project.path()).get("undecided"), None);
}

#[test]
fn members_without_a_limit_are_named() {
    let output = succeed(project("bakery").path(), DIFF);
    assert!(
        output.contains("`trays` in `bakery_oven` has `members`"),
        "{output}"
    );
    assert!(!output.contains("grains"), "{output}");
}
