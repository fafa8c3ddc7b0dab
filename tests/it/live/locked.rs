//! The live test corrects and proves the provider that `gen provider` writes.

use super::shop::Shop;
use super::{Project, printed};
use serde_json::json;
use std::process::Command;
use tests::build;

/// Runs `gen` without `--spec`.
#[track_caller]
fn run(project: &Project, words: &str, code: i32) -> String {
    let mut command = Command::new(build::program("gen"));
    command
        .args(words.split(' '))
        .envs(project.environment.clone());
    let output = command
        .current_dir(project.folder.path())
        .output()
        .expect("gen runs");
    assert_eq!(output.status.code(), Some(code), "{}", printed(&output));
    printed(&output)
}

#[test]
fn a_fix_takes_effect_under_the_lock_and_its_record_is_current() {
    let shop = Shop::start(|call| match call.usual() {
        (status @ (200 | 201), body) => (status, json!({"result": body})),
        other => other,
    });
    let project = &shop.project;
    run(project, "init --spec openapi.yaml", 0);
    // Only the lock keeps this name.
    let mapping = project.read("mapping.yaml").expect("a mapping");
    project.write("mapping.yaml", &mapping.replace("\n  shelf:", "\n  rack:"));
    run(project, "provider --sdk 1", 0);
    let (version, _) = mapping.split_once("\nresources:").expect("resources");
    project.write("mapping.yaml", &format!("{version}\n"));

    let live = format!("test rack --live {} --yes", project.url);
    run(project, &live, 1);
    let fixed = run(project, &format!("{live} --fix --record"), 0);
    assert!(fixed.contains("unwrap: result"), "{fixed}");
    run(project, &live, 0);
    let generated = run(project, "provider --deny-stale", 0);
    assert!(generated.contains("1 proven"), "{generated}");
}
