//! What `gen package` refuses, and what it leaves alone.

use super::assert_has;
use super::package::{NAME, PACKAGE, RECORD, package, stamp, with_runtimes};

const LINUX: &str = "--platform linux_amd64";

#[test]
fn unreviewed_and_unproven_types_are_named_and_fail_strict() {
    let project = with_runtimes();
    // An unused operation fails `--strict` too, and must not hide the names.
    let mut document: serde_json::Value = project.read("api.yaml").parse().expect("JSON");
    document["paths"]["/ping"] =
        serde_json::json!({"post": {"responses": {"204": {"description": ""}}}});
    project.write("api.yaml", &document.to_string());
    let refused = package(&project, "1.0.0 --strict", 1);
    assert_has(
        &refused,
        &["unreviewed: `acme_widget`", "unproven: `acme_widget`"],
    );
    assert!(!project.path().join(RECORD).exists());
    assert_has(
        &package(&project, "1.0.0", 0),
        &["widget", "not read", "untested"],
    );
    assert_has(
        &package(&project, "1.0.0 --format json", 0),
        &[r#""unproven":["acme_widget"]"#],
    );
}

#[test]
fn a_truncated_runtime_is_refused() {
    let project = with_runtimes();
    // The headers of its two sections end at byte 640.
    let mut runtime = vec![0; 64];
    runtime[..6].copy_from_slice(b"\x7fELF\x02\x01");
    (runtime[0x29], runtime[0x3a], runtime[0x3c]) = (2, 64, 2);
    runtime.extend(stamp("linux_amd64").bytes());
    let mut package_with = |length, code| {
        runtime.resize(length, 0);
        let path = project.path().join("runtimes/gen-runtime-linux_amd64");
        std::fs::write(path, &runtime).expect("written");
        package(&project, "1.0.0", code)
    };
    assert_has(&package_with(639, 1), &["linux_amd64 is truncated"]);
    assert!(!project.path().join(RECORD).exists());
    package_with(640, 0);
}

#[test]
fn only_a_detached_binary_signature_counts() {
    let project = with_runtimes();
    let sign = |bytes: &str, code| {
        project.write("sign.sh", &format!("printf -- '{bytes}' >\"$2\""));
        package(&project, "1.0.0 --sign-script sign.sh", code)
    };
    assert_has(&sign("-----BEGIN PGP SIGNATURE-----", 1), &["armored"]);
    assert_has(&sign(r"\x88\x09\x04\x00\x01", 1), &["not a whole"]);
    assert!(!project.path().join("dist/1.0.0").exists());
    assert_has(&sign("text", 0), &["not OpenPGP", "unsigned"]);
    assert_has(&sign(r"\x88\x03\x04\x00\x16", 0), &["only RSA and DSA"]);
    let by_rsa = sign(r"\x88\x03\x04\x00\x01", 0);
    assert!(by_rsa.contains(", signed") && !by_rsa.contains("warning"));
}

#[test]
fn a_packaged_version_changes_or_loses_files_only_with_replace() {
    let project = with_runtimes();
    let files = || project.shell("find dist -type f | sort | xargs cksum", 0);
    package(&project, &format!("1.0.0-rc1 {LINUX}"), 0);
    // It may gain platforms.
    package(&project, "1.0.0-rc1", 0);
    let before = files();
    let fewer = package(&project, &format!("1.0.0-rc1 {LINUX}"), 1);
    assert_has(&fewer, &["loses darwin_amd64.zip", "--replace"]);
    project.write("LICENSE", "Other terms");
    assert_has(&package(&project, "1.0.0-rc1", 1), &["changes darwin"]);
    assert_eq!(files(), before);

    // The mirror alone is evidence enough.
    project.shell("rm -r dist/1.0.0-rc1", 0);
    assert_has(&package(&project, "1.0.0-rc1", 1), &["changes darwin"]);
    let replaced = package(&project, "1.0.0-rc1 --replace", 0);
    assert_has(&replaced, &["warning: version 1.0.0-rc1 is already"]);
    assert!(!package(&project, "1.0.0-rc1", 0).contains("warning"));
}

#[test]
fn the_authors_files_in_the_output_folder_stay() {
    let project = with_runtimes();
    let own = [
        "out/1.0.0/release/notes.txt".to_owned(),
        format!("out/1.0.0/release/{NAME}_1.0.0_sources.zip"),
        "out/1.0.0/docs/guides/own.md".to_owned(),
        format!("out/mirror/registry.terraform.io/vendor/acme/{NAME}_1.0.0_sbom.json"),
    ];
    for path in &own {
        project.write(path, "Mine");
    }
    package(&project, "1.0.0 --out out", 0);
    package(&project, &format!("1.0.0 --out out --replace {LINUX}"), 0);
    assert_eq!(project.shell("find out -name '*darwin*'", 0), "");
    for path in &own {
        assert_eq!(project.read(path), "Mine");
    }

    project.write("out/1.1.0/docs/index.md", "Mine");
    assert_has(&package(&project, "1.1.0 --out out", 1), &["docs/index.md"]);
    assert_eq!(project.read("out/1.1.0/docs/index.md"), "Mine");
}

#[test]
fn two_runs_take_turns() {
    let project = with_runtimes();
    let slow = "touch signing; for _ in $(seq 600); do grep -qs waiting second && break; sleep 0.1; done; echo . >\"$2\"";
    project.write("slow.sh", slow);
    let script = format!(
        "{PACKAGE} 1.1.0 --sign-script slow.sh &
        for _ in $(seq 600); do [ -e signing ] && break; sleep 0.1; done
        {PACKAGE} 2.0.0 2>second
        wait $!"
    );
    project.shell(&script, 0);
    assert_has(&project.read("second"), &["waiting for another `gen`"]);
    assert_has(&project.read(RECORD), &["# Version 2.0.0"]);
    assert_has(&project.read("CHANGELOG.md"), &["[1.1.0]", "[2.0.0]"]);
}
