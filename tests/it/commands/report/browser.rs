//! Opens the page of `gen report` in Chromium, with the checks of `tests/browser/`.

use super::{MARINA, hostile, page, planted};
use crate::commands::Project;
use serde_json::json;
use std::process::Command;

const FILES: [(&str, &str); 3] = [
    (
        "package.json",
        include_str!("../../../browser/package.json"),
    ),
    (
        "package-lock.json",
        include_str!("../../../browser/package-lock.json"),
    ),
    (
        "report.test.mjs",
        include_str!("../../../browser/report.test.mjs"),
    ),
];

/// `count` resources, of which each refers to an earlier one.
fn large(count: usize) -> Project {
    let name = |index: usize| format!("part{index}x");
    let mut paths = json!({});
    for index in 0..count {
        let mut properties = json!({
            "id": {"type": "string", "readOnly": true},
            "label": {"type": "string", "description": "The text on its sticker."},
        });
        if index > 0 {
            properties[format!("{}_id", name(index / 4))] = json!({"type": "string"});
        }
        let schema = json!({"type": "object", "properties": properties});
        let body =
            json!({"description": "OK", "content": {"application/json": {"schema": schema}}});
        let write = json!({"requestBody": body, "responses": {"200": body}});
        paths[format!("/{}es", name(index))] = json!({"post": write});
        paths[format!("/{}es/{{id}}", name(index))] = json!({
            "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}],
            "get": {"responses": {"200": body}},
            "patch": write,
            "delete": {"responses": {"204": {"description": "Deleted"}}},
        });
    }
    let info = json!({"title": "Acme", "version": "1"});
    Project::new(&json!({"openapi": "3.0.3", "info": info, "paths": paths}).to_string())
}

mod platforms {
    use super::*;

    #[test]
    #[ignore = "needs Chromium and Node.js"]
    fn the_page_works_in_a_browser() {
        let project = planted(MARINA);
        project.text("report");
        project.write("hostile.html", &page(&hostile()));
        project.write("large.html", &page(&large(500)));
        for (name, text) in FILES {
            project.write(name, text);
        }
        for (program, arguments) in [
            ("npm", &["ci", "--no-audit", "--prefer-offline"][..]),
            ("node", &["--test", "report.test.mjs"][..]),
        ] {
            let mut command = Command::new(program);
            command.args(arguments).current_dir(project.0.path());
            let output = command.output().expect(program);
            let printed = [output.stdout, output.stderr].concat();
            let printed = String::from_utf8_lossy(&printed);
            assert!(output.status.success(), "{printed}");
        }
    }
}
