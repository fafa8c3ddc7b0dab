//! The upgrade steps for `hook_points: basic` and `behaves_as: "0.1.5"`.
//!
//! `forge` of 0.1.4 and `foundry` of 0.1.5 have the same API and mapping, and hooks for the points of their release.

use super::{REGENERATE, Regenerated, confirm_hooks, gen_in, project, read, succeed};
use fake_api::{FakeApi, Log, Request, Response};
use serde_json::json;
use std::fs;
use std::path::Path;
use tfsdk_testing::{Core, Failure, Instance};

const ONCE: &str = r#"{"text":"mark:b"}"#;

fn one_anvil(request: &Request, log: &Log) -> Response {
    let has_received = |method| log.0.iter().any(|earlier| earlier.method() == method);
    match request.line.as_str() {
        "GET /anvils/1" if has_received("DELETE") => Response::new(404, json!({})),
        "GET /anvils/1" if has_received("POST") => {
            Response::new(200, json!({"id": "1", "mark": "mark:b"}))
        }
        "GET /anvils/1" => Response::new(200, json!({"id": "1", "mark": "mark:a"})),
        "GET /anvils/1/assay" => Response::new(200, json!({"grade": "HARD"})),
        _ => Response::raw(204, ""),
    }
}

/// The bodies of the templates of `then` and of the delete, and the value of the further read.
async fn observe(name: &str, binary: &Path) -> Result<[String; 3], Failure> {
    let api = FakeApi::with_log(one_anvil);
    let mut core = Core::start(binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    let address = format!("{name}_anvil.a");
    let stored = Instance {
        schema_version: 0,
        attributes: json!({"id": "1", "mark": "a", "grade": null}).to_string(),
        private: Default::default(),
        tainted: false,
    };
    core.set_state(&address, Some(stored));
    core.apply(&address, json!({"mark": "b"})).await?;
    let state = core.state(&address).expect("a state").json();
    let grade = state["grade"].as_str().unwrap_or_default().to_owned();
    core.destroy(&address).await?;
    let body = |method| {
        let mut requests = api.requests().into_iter();
        requests
            .find(|request| request.method() == method)
            .expect(method)
            .body
    };
    Ok([body("POST"), body("DELETE"), grade])
}

/// The output of a command that must fail.
fn fail(folder: &Path, arguments: &str) -> String {
    let output = gen_in(folder, arguments).output().expect("gen runs");
    assert_eq!(output.status.code(), Some(1), "{arguments}: {output:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

#[tokio::test]
#[ignore = "slow"]
async fn the_hooks_compile_and_convert_each_template_once() -> Result<(), Failure> {
    let provider = Regenerated::compiled("foundry");
    let observed = observe("foundry", &provider.binary).await?;
    assert_eq!(observed, [ONCE, ONCE, "hard"]);
    Ok(())
}

#[test]
fn every_kind_of_regeneration_stops_until_the_hooks_are_confirmed() {
    let without_lock = format!("{REGENERATE} --no-lock");
    let replay = "provider --model crate --out crate --sdk 0.1";
    for name in ["depot", "harbour", "forge", "foundry"] {
        let project = project(name);
        let folder = project.path();
        let lock = || fs::read_to_string(folder.join("crate/model.yaml")).expect("a lock");
        for command in [REGENERATE, &without_lock, replay] {
            let errors = fail(folder, command);
            assert!(errors.contains("hook_points: all"), "{errors}");
        }
        assert_eq!(lock(), read(&format!("{name}/crate/model.yaml")));
        let preview = succeed(folder, "diff crate --spec openapi.yaml");
        assert!(preview.contains("hook_points: all"), "{preview}");

        confirm_hooks(folder);
        succeed(folder, REGENERATE);
        // The lock has the answer from now on.
        let mapping = read(&format!("{name}/mapping.yaml"));
        fs::write(folder.join("mapping.yaml"), mapping).expect("written");
        succeed(folder, REGENERATE);
        succeed(folder, replay);
    }
}

#[test]
fn a_retired_value_parses_and_stops_a_regeneration() {
    for (line, error) in [
        ("hook_points: basic", "`hook_points: basic` is no longer"),
        (
            "hook_points: all\n  behaves_as: 0.1.5",
            "0.1.5\"` is no longer",
        ),
        ("hook_points: all\n  behaves_as: 0.1.6", ""),
    ] {
        let project = project("forge");
        let stated = format!("provider:\n  {line}\n");
        let mapping = read("forge/mapping.yaml").replace("provider:\n", &stated);
        fs::write(project.path().join("mapping.yaml"), mapping).expect("written");
        match error {
            "" => assert!(!succeed(project.path(), REGENERATE).contains("behaves_as")),
            _ => assert!(fail(project.path(), REGENERATE).contains(error), "{line}"),
        }
    }
}

#[test]
fn the_lines_of_0_1_5_keep_their_meaning() {
    let project = project("pantry");
    let folder = project.path();
    succeed(folder, "provider --model model.yaml --out crate --sdk 0.1");
    fs::rename(folder.join("model.yaml"), folder.join("crate/model.yaml")).expect("moved");
    let diff = "diff crate --spec openapi.yaml";
    for _ in ["before a regeneration", "after it"] {
        let changes = succeed(folder, diff);
        assert!(changes.contains(", 0 breaking"), "{changes}");
        succeed(folder, REGENERATE);
    }
    let output = succeed(folder, &format!("{diff} --update tin"));
    assert!(output.contains("`size` can now be set"), "{output}");
}
