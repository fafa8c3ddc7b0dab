//! Regeneration as a user runs it.

use super::api;
use std::process::Command;

#[test]
fn a_breaking_change_is_reported_recorded_and_then_settled() {
    let folder = tempfile::tempdir().expect("a folder");
    let write = |name, text: &str| std::fs::write(folder.path().join(name), text).expect("written");
    let read = |name| std::fs::read_to_string(folder.path().join(name)).unwrap_or_default();
    let run = |arguments: &str, code, words: &str| {
        let mut command = Command::new(tests::build::program("gen"));
        let output = command
            .args(arguments.split_whitespace())
            .current_dir(&folder)
            .output()
            .expect("gen runs");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        assert!(
            output.status.code() == Some(code) && text.contains(words),
            "{arguments}: {text}"
        );
    };
    let provider = |more: &str, code, words: &str| {
        run(
            &format!("provider --spec api.json --sdk 1 {more}"),
            code,
            words,
        )
    };
    let out = "generated/terraform-provider-bar";
    let (model, log) = (format!("{out}/model.yaml"), format!("{out}/CHANGELOG.md"));
    write("api.json", &api(&["/drinks"], "size: {type: string}"));
    provider("", 0, "");
    assert_eq!(read(&log), "");
    assert!(read(&model).contains("\nformat_version: 6\n"));
    write("old.yaml", &read(&model));
    write(&log, "# Mine\n");

    write("api.json", &api(&["/drinks"], "size: {type: integer}"));
    run(
        &format!("diff {out} --spec api.json"),
        3,
        "from string to integer",
    );
    provider("--strict", 1, "error[G402]");
    provider("--check", 3, "differs  CHANGELOG.md");
    provider("", 0, "warning[G402]");
    assert!(
        read(&log)
            .starts_with("# Mine\n\n## [Unreleased]\n\n### Breaking changes\n\n- **Breaking:**")
    );
    assert!(read(&model).contains("schema_version: 1"));
    provider("--strict", 0, "0 files written");
    provider("--check", 0, "up to date");
    run(
        &format!("provider --model {model} --sdk 1 --check"),
        0,
        "up to date",
    );
    run(
        &format!("diff old.yaml {out} --format json"),
        3,
        r#""rule":"type""#,
    );
    run(
        &format!("diff old.yaml {out} --format markdown"),
        3,
        "### Breaking changes",
    );
    run("diff old.yaml old.yaml", 0, "0 changes");
    run("diff old.yaml", 2, "");
    run("provider", 2, "--spec");

    write(&model, &(read(&model) + "surprise: true\n"));
    provider("", 1, "--no-lock");
    provider("--no-lock", 0, "");
    assert!(read(&model).contains("schema_version: 0"));
}

#[test]
fn every_command_asks_for_a_newer_gen_and_leaves_a_newer_model_alone() {
    let folder = tempfile::tempdir().expect("a folder");
    let newer = "surprise: 1\nsurprise: 2\nformat_version: 99\n";
    let model = folder.path().join("out/model.yaml");
    std::fs::create_dir(folder.path().join("out")).expect("a folder");
    std::fs::write(&model, newer).expect("written");
    std::fs::write(folder.path().join("api.json"), api(&["/drinks"], "")).expect("written");
    for arguments in [
        "provider --spec api.json --out out --sdk 1",
        "provider --model out --out other --sdk 1",
        "diff out out",
        "diff out --spec api.json",
        "model --spec api.json --lock out",
        "coverage --spec api.json --lock out",
        "test --spec api.json --lock out",
    ] {
        let mut command = Command::new(tests::build::program("gen"));
        let output = command
            .args(arguments.split(' '))
            .current_dir(&folder)
            .output()
            .expect("gen runs");
        let text = String::from_utf8(output.stderr).expect("UTF-8");
        assert_eq!(output.status.code(), Some(1), "{arguments}: {text}");
        assert_eq!(text.matches("error[").count(), 1, "{arguments}: {text}");
        assert!(
            text.contains("upgrade gen") && !text.contains("--no-lock"),
            "{arguments}: {text}"
        );
    }
    assert_eq!(std::fs::read_to_string(model).expect("readable"), newer);
}
