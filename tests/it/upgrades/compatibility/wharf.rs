//! The lock of 0.1.6 in `tests/compatibility/wharf`, whose working requests 0.1.7 changed or refused.

use super::{REGENERATE, assert_same_types, project, succeed};
use serde_json::{Value as Json, json};

#[test]
fn a_regeneration_changes_no_request() {
    let project = project("wharf");
    let folder = project.path();
    succeed(folder, "provider --model model.yaml --out crate --sdk 0.1");
    for _ in ["under the lock of 0.1.6", "under the next one"] {
        let output = succeed(folder, REGENERATE);
        for named in ["`/boats/{pier}/publish`", "`PUT /inventory/{location}`"] {
            assert!(output.contains(named), "{output}");
        }
        let changes = succeed(folder, "diff model.yaml crate");
        assert_same_types(&changes);
        let lock = std::fs::read_to_string(folder.join("crate/model.yaml")).expect("a lock");
        let lock: Json = serde_yaml::from_str(&lock).expect("YAML");
        let login = &lock["extensions"]["schemes"]["username"]["login"]["steps"][0];
        assert_eq!(
            login["body"],
            r#"{"secret":"{password}","user.name":"{username}"}"#
        );
        let literal = &lock["extensions"]["literal_braces"];
        assert_eq!(*literal, json!(["tenants/{tenant}/write"]));
    }
}

#[test]
fn the_line_in_the_note_settles_the_update() {
    let project = project("wharf");
    let folder = project.path();
    let diff = "diff model.yaml --spec openapi.yaml";
    let line = "call: \"PUT /inventory/{pier}\"";
    assert!(succeed(folder, diff).contains(line));
    let mapping = super::read("wharf/mapping.yaml");
    let settled = mapping.replace("PUT /inventory/{location}", &format!("{{{line}}}"));
    std::fs::write(folder.join("mapping.yaml"), settled).expect("written");
    let output = succeed(folder, diff);
    assert!(
        output.contains(", 0 breaking") && !output.contains(line),
        "{output}"
    );
}
