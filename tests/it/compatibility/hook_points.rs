//! `forge` of 0.1.4 and `foundry` of 0.1.5 have the same API and mapping, and each keeps the hook points of its release.

use super::{REGENERATE, Regenerated, project, read, succeed};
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

/// The points that the crate in `project` declares.
fn declared(project: &Path) -> Option<&'static str> {
    let code = fs::read_to_string(project.join("crate/src/provider.rs")).expect("a crate");
    ["Basic", "All"]
        .into_iter()
        .find(|points| code.contains(&format!("HookPoints::{points}")))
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
fn every_kind_of_regeneration_keeps_the_points() {
    let without_lock = format!("{REGENERATE} --no-lock");
    let replay = "provider --model crate --out crate --sdk 0.1";
    for (name, points) in [
        ("depot", "Basic"),
        ("harbour", "Basic"),
        ("forge", "Basic"),
        ("foundry", "All"),
    ] {
        for first in [REGENERATE, &without_lock, replay] {
            let project = project(name);
            succeed(project.path(), first);
            assert_eq!(declared(project.path()), Some(points), "{name}: {first}");
            let output = succeed(project.path(), REGENERATE);
            assert_eq!(declared(project.path()), Some(points), "{name}: {first}");
            assert_eq!(output.contains("hook_points: all"), points == "Basic");
        }
    }
}

#[test]
fn the_owner_chooses_the_new_points() {
    let project = project("forge");
    let mapping =
        read("forge/mapping.yaml").replace("provider:\n", "provider:\n  hook_points: all\n");
    fs::write(project.path().join("mapping.yaml"), mapping).expect("written");
    let output = succeed(project.path(), REGENERATE);
    assert!(
        output.contains("changed `hook_points` from `basic` to `all`"),
        "{output}"
    );
    assert_eq!(declared(project.path()), Some("All"));
}

#[test]
fn a_crate_that_does_not_show_its_release_stays_undeclared() {
    let project = project("forge");
    for file in ["crate/README.md", "crate/scripts/regeneration.sh"] {
        fs::remove_file(project.path().join(file)).expect(file);
    }
    for _ in 0..2 {
        let output = succeed(project.path(), REGENERATE);
        assert!(output.contains("does not show whether"), "{output}");
        assert_eq!(declared(project.path()), None);
    }
}
