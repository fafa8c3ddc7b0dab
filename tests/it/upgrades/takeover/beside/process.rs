//! The old process ends with ours, and its failures are diagnostics.
#![cfg(target_os = "linux")]

use super::{ENDPOINT, OLD, assert_has, mapping, project};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;
use tfsdk_testing::{Core, Failure};

fn old_of(new: &Path) -> PathBuf {
    new.with_file_name("beside").join(OLD)
}

/// The id of the process that runs `executable`, which only this test has.
fn process(executable: &Path) -> Option<String> {
    let mut all = fs::read_dir("/proc").expect("processes").flatten();
    let found =
        all.find(|one| fs::read_link(one.path().join("exe")).is_ok_and(|path| path == executable))?;
    found.file_name().into_string().ok()
}

fn signal(name: &str, executable: &Path) {
    let id = process(executable).expect("it runs");
    assert!(
        Command::new("sh")
            .args(["-c", &format!("kill -{name} {id}")])
            .status()
            .expect("a shell")
            .success()
    );
}

async fn ends(executable: &Path) {
    for _ in 0..600 {
        if process(executable).is_none() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("{} still runs", executable.display());
}

async fn label(core: &mut Core) -> Result<(), Failure> {
    core.call("label", &[json!("tea"), json!("2")])
        .await
        .map(drop)
}

#[tokio::test]
async fn the_old_process_survives_an_interrupt_and_ends_with_ours() -> Result<(), Failure> {
    let project = project(&mapping(ENDPOINT, ""));
    let new = project.install();
    let mut core = Core::start(&new).await?;
    signal("INT", &new);
    signal("INT", &old_of(&new));
    label(&mut core).await?;
    core.shut_down().await?;
    assert_eq!(process(&old_of(&new)), None);

    for name in ["KILL", "TERM"] {
        let _core = Core::start(&new).await?;
        assert!(process(&old_of(&new)).is_some());
        signal(name, &new);
        ends(&old_of(&new)).await;
    }
    Ok(())
}

#[tokio::test]
async fn a_crash_and_a_missing_file_name_the_old_provider() -> Result<(), Failure> {
    let project = project(&mapping(ENDPOINT, ""));
    let new = project.install();
    let mut core = Core::start(&new).await?;
    signal("KILL", &old_of(&new));
    let failure = core
        .validate("kiosk_stand.it", json!({"code": "north", "city": "b"}))
        .await
        .expect_err("it has crashed");
    assert_has(
        &failure.to_string(),
        &["The old provider failed", OLD, "SIGKILL"],
    );
    assert_has(
        &label(&mut core)
            .await
            .expect_err("it has crashed")
            .to_string(),
        &[OLD],
    );

    fs::remove_file(old_of(&new)).expect("removed");
    let failure = Core::start(&new).await.expect_err("it is missing");
    assert_has(&failure.to_string(), &[&format!("{OLD}` is missing")]);
    assert_eq!(project.install(), new);
    Core::start(&new).await.map(drop)
}

#[tokio::test]
#[ignore = "slow"]
async fn a_frozen_old_provider_is_named_and_killed() -> Result<(), Failure> {
    let project = project(&mapping(ENDPOINT, ""));
    let new = project.install();
    let mut core = Core::start(&new).await?;
    signal("STOP", &old_of(&new));
    let failure = core.configure(json!({})).await.expect_err("it hangs");
    assert_has(&failure.to_string(), &[OLD, "has not responded"]);
    assert_eq!(process(&old_of(&new)), None);
    Ok(())
}
