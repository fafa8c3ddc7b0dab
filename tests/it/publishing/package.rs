//! `gen package`, with small files in place of the runtimes.

use super::{Repository, assert_has};
use crate::runtime::convergence::api::document;
use fake_api::{FakeApi, Response};
use serde_json::{Value as Json, json};
use std::process::Command;
use tests::build;

pub(super) const PACKAGE: &str = "\"$GEN\" package --runtimes runtimes --version";
pub(super) const NAME: &str = "terraform-provider-acme";
pub(super) const RECORD: &str = "vendor_acme.released.yaml";
pub(super) const LOCK: &str = "vendor_acme.lock.yaml";
pub(super) const MAPPING: &str = "provider: {name: acme, registry: vendor/acme}\n";
pub(super) const RENAMED: &str =
    "resources: {widget: {at: /widgets, attributes: {size: {rename: width}}}}";

/// A project whose widgets have these properties.
pub(super) fn project(properties: Json) -> Repository {
    let project = Repository(tempfile::tempdir().expect("a folder"));
    project.write("api.yaml", &document("put", properties).to_string());
    project.write("mapping.yaml", MAPPING);
    project.write(
        "gen.project.yaml",
        "{specs: [api.yaml], mapping: mapping.yaml}",
    );
    project.write("LICENSE", "Terms of the provider");
    project
}

/// What the runtime for `platform` says of itself.
pub(super) fn stamp(platform: &str) -> String {
    let output = Command::new(build::program("gen-runtime"))
        .arg("--version")
        .output();
    let own = String::from_utf8(output.expect("it runs").stdout).expect("UTF-8");
    own.replace(&tfsdk_testing::terraform::platform(), platform)
}

pub(crate) fn write_runtimes(folder: &std::path::Path) {
    std::fs::create_dir_all(folder).expect("a folder");
    for (system, suffix) in [("darwin", ""), ("linux", ""), ("windows", ".exe")] {
        for platform in ["amd64", "arm64"].map(|processor| format!("{system}_{processor}")) {
            let write = |ending: &str, text: String| {
                std::fs::write(folder.join(format!("gen-runtime-{platform}{ending}")), text)
                    .expect("written");
            };
            write(suffix, stamp(&platform));
            write(".NOTICES.txt", format!("Notices for {platform}"));
        }
    }
}

pub(super) fn with_runtimes() -> Repository {
    let project = project(json!({"size": {"type": "integer"}}));
    write_runtimes(&project.path().join("runtimes"));
    project
}

pub(super) fn package(project: &Repository, arguments: &str, code: i32) -> String {
    project.shell(&format!("{PACKAGE} {arguments}"), code)
}

fn mirrored(project: &Repository, file: &str) -> Json {
    let text = project.read(&format!(
        "dist/mirror/registry.opentofu.org/vendor/acme/{file}"
    ));
    serde_json::from_str(&text).expect("JSON")
}

#[test]
#[ignore = "needs unzip and sha256sum"]
fn a_release_has_what_registries_take_and_the_same_bytes_anywhere() {
    let (project, elsewhere) = (with_runtimes(), with_runtimes());
    project.write("handwritten/docs/resources/widget.md", "Our own words.\n");
    let printed = package(&project, "v1.2.0", 0);
    assert_has(&printed, &["vendor/acme 1.2.0", "unsigned", LOCK, RECORD]);
    assert!(!printed.contains("warning"), "{printed}");
    let script = format!(
        "cd dist/1.2.0/release
        sha256sum --check {NAME}_1.2.0_SHA256SUMS
        cat {NAME}_1.2.0_manifest.json
        unzip -p {NAME}_1.2.0_windows_arm64.zip {NAME}_v1.2.0.exe THIRD-PARTY-NOTICES.txt LICENSE
        unzip -q {NAME}_1.2.0_darwin_amd64.zip -d ../unpacked
        test -x ../unpacked/{NAME}_v1.2.0 -a ! -x ../unpacked/model.yaml -a -s ../unpacked/model.yaml -a -s ../unpacked/runtime.json"
    );
    let checked = project.shell(&script, 0);
    assert_eq!(checked.matches(": OK").count(), 7, "{checked}");
    let wanted = [
        "[\"6.0\"]",
        " windows_arm64)",
        "Notices for windows_arm64",
        "Terms of the provider",
    ];
    assert_has(&checked, &wanted);
    let pages = super::registry::pages(&project.path().join("dist/1.2.0"));
    assert_eq!(super::registry::faults(&pages), [""; 0]);
    assert_has(&pages["resources/widget.md"], &["`size`", "Our own words."]);

    let checksums = format!("dist/1.2.0/release/{NAME}_1.2.0_SHA256SUMS");
    let first = project.read(&checksums);
    package(&project, "1.2.0 --locked", 0);
    elsewhere.shell(&format!("umask 077; TZ=Asia/Tokyo {PACKAGE} 1.2.0"), 0);
    assert_eq!(
        [project.read(&checksums), elsewhere.read(&checksums)],
        [first.as_str(); 2]
    );
}

#[test]
fn a_breaking_change_needs_a_major_version_also_after_an_install_or_a_pre_release() {
    let project = with_runtimes();
    package(&project, "1.2.0", 0);
    let released = project.read(RECORD);
    project.write("mapping.yaml", &format!("{MAPPING}{RENAMED}"));
    let refuse = |version| {
        let error = package(&project, version, 1);
        assert_has(
            &error,
            &[
                "would break the users of 1.2.0",
                "`width`",
                "--version 2.0.0",
            ],
        );
        assert!(!project.path().join("dist").join(version).exists());
        assert_eq!(project.read(RECORD), released);
    };
    refuse("1.3.0");
    assert!(!project.read(LOCK).contains("width"));
    package(&project, "2.0.0-rc1", 0);
    assert_has(&project.read(LOCK), &["width"]);
    refuse("1.2.1");
    assert_has(&package(&project, "1.2.0", 1), &["with another provider"]);
    assert_has(&package(&project, "1.1.9", 1), &["lower than 1.2.0"]);
    assert_has(&package(&project, "2.0.0 --locked", 3), &[RECORD]);
    package(&project, "2.0.0", 0);
    let versions = json!({"versions": {"1.2.0": {}, "2.0.0-rc1": {}, "2.0.0": {}}});
    assert_eq!(mirrored(&project, "index.json"), versions);

    let whole = project.read(RECORD);
    project.write(RECORD, &whole[..whole.len() / 2]);
    assert_has(&package(&project, "2.1.0", 1), &["was edited"]);
}

#[test]
fn before_the_first_major_version_a_minor_one_may_break() {
    let project = with_runtimes();
    package(&project, "0.4.0", 0);
    project.write("mapping.yaml", &format!("{MAPPING}{RENAMED}"));
    assert_has(&package(&project, "0.4.1", 1), &["--version 0.5.0"]);
    package(&project, "0.5.0", 0);
}

#[test]
fn an_install_and_a_release_continue_one_lock() {
    let project = with_runtimes();
    let install = "\"$GEN\" install --mirror plugins --out infra/versions.tf";
    project.shell(&format!("mkdir infra; {install}"), 0);
    let lock = format!("infra/{LOCK}");
    let installed = project.read(&lock);
    package(&project, "1.0.0", 0);
    assert_eq!(project.read(&lock), installed);
    project.shell(&format!("{install} --locked"), 0);

    let retyped = "resources: {widget: {at: /widgets, attributes: {size: {type: string}}}}";
    project.write("mapping.yaml", &format!("{MAPPING}{retyped}"));
    package(&project, "2.0.0", 0);
    assert_has(
        &project.read(&lock),
        &["# Version 0.0.2", "schema_version: 1"],
    );
    assert!(!project.path().join(LOCK).exists());

    // Not even a major version may forget a state upgrade.
    project.write("mapping.yaml", MAPPING);
    project.write(&lock, &installed);
    assert_has(
        &package(&project, "3.0.0", 1),
        &["`acme_widget` has an earlier schema version"],
    );
    project.shell(&format!("rm {lock}"), 0);
    assert_has(
        &package(&project, "3.0.0", 1),
        &["no lock is used", &format!("--lock {RECORD}")],
    );
    project.write("mapping.yaml", &format!("{MAPPING}{retyped}"));
    package(&project, &format!("2.0.1 --lock {RECORD}"), 0);
    assert_has(&project.read(LOCK), &["schema_version: 1"]);
}

#[test]
fn only_the_right_runtime_is_packaged() {
    let project = with_runtimes();
    let (file, own) = ("runtimes/gen-runtime-linux_arm64", stamp("linux_arm64"));
    let sources = own.split(' ').nth(2).expect("a digest");
    for (text, message) in [
        (
            own.replace(env!("CARGO_PKG_VERSION"), "0.0.9"),
            "is the runtime of gen 0.0.9",
        ),
        (own.replace(sources, "0"), "built from other sources"),
        (stamp("linux_amd64"), "is the runtime for linux_amd64"),
        ("#!/bin/sh".to_owned(), "is not a runtime"),
    ] {
        project.write(file, &text);
        assert_has(
            &package(&project, "1.0.0", 1),
            &["`gen-runtime-linux_arm64`", message],
        );
    }
    project.shell(&format!("rm {file} runtimes/*windows*"), 0);
    let wanted = [
        "no runtime for linux_arm64, windows_amd64, windows_arm64",
        "--platform darwin_amd64,darwin_arm64,linux_amd64",
    ];
    assert_has(&package(&project, "1.0.0", 1), &wanted);
    let without_folder = project.shell("\"$GEN\" package --version 1.0.0", 1);
    assert_has(
        &without_folder,
        &["no runtime for", "--runtimes", "--platform"],
    );
    for path in ["dist", LOCK, RECORD] {
        assert!(!project.path().join(path).exists(), "{path}");
    }

    package(&project, "1.0.0 --platform darwin_arm64,linux_amd64", 0);
    package(&project, "1.0.0 --platform linux_amd64 --replace", 0);
    assert_eq!(project.shell("find dist -name '*darwin*'", 0), "");
    let archives = &mirrored(&project, "1.0.0.json")["archives"];
    assert_eq!(archives.as_object().map(serde_json::Map::len), Some(1));
}

#[test]
#[ignore = "needs sha256sum"]
fn downloaded_runtimes_must_have_their_checksums() {
    let project = with_runtimes();
    let folder = project.path().to_owned();
    let server = FakeApi::with_log(move |request, _| {
        match std::fs::read(folder.join(&request.path()[1..])) {
            Ok(bytes) => Response::raw(200, bytes),
            Err(_) => Response::empty(404),
        }
    });
    let command = format!(
        "\"$GEN\" package --version 1.0.0 --runtimes {}/runtimes",
        server.url
    );
    assert_has(&project.shell(&command, 1), &["SHA256SUMS", "404"]);
    project.shell("cd runtimes; sha256sum gen-* >SHA256SUMS", 0);
    project.shell(&command, 0);
    project.shell("echo more >>runtimes/gen-runtime-darwin_arm64", 0);
    for error in [project.shell(&command, 1), package(&project, "1.0.0", 1)] {
        assert_has(
            &error,
            &["`gen-runtime-darwin_arm64` does not have the checksum"],
        );
    }
}

#[test]
#[ignore = "needs gpg"]
fn gpg_signs_a_release_or_nothing_is_written() {
    let script = format!(
        r#"export GNUPGHOME=$PWD/keys GPG_PASSPHRASE='two words'
        mkdir -m 700 keys
        echo 's2k-count 65536' >keys/gpg-agent.conf
        trap 'gpgconf --kill all' EXIT
        gpg --batch --passphrase "$GPG_PASSPHRASE" --faked-system-time 1000000 --quick-generate-key a@example.com ed25519 sign never
        if {PACKAGE} 1.0.0 --sign b@example.com; then exit 9; fi
        test ! -e dist/1.0.0 -a ! -e {RECORD}
        export SOURCE_DATE_EPOCH=2000000
        {PACKAGE} 1.0.0 --sign a@example.com
        {PACKAGE} 1.0.0 --sign a@example.com --out again
        diff -r -x .gitignore dist again
        {PACKAGE} 1.0.0
        gpg --verify dist/1.0.0/release/*SUMS{{.sig,}}
        if {PACKAGE} 1.0.0 --platform linux_amd64; then exit 9; fi
        {PACKAGE} 1.0.0 --platform linux_amd64 --replace
        test ! -e dist/1.0.0/release/*.sig"#
    );
    assert_has(
        &with_runtimes().shell(&script, 0),
        &[
            "`gpg` has failed",
            "Good signature",
            "only RSA and DSA",
            "SHA256SUMS.sig",
        ],
    );
}

#[test]
fn hand_written_rust_needs_the_crate() {
    let project = with_runtimes();
    let hooks = "resources: {widget: {at: /widgets, hooks: [before_create]}}";
    project.write("mapping.yaml", &format!("{MAPPING}{hooks}"));
    assert_has(
        &package(&project, "1.0.0", 1),
        &["the hooks of `acme_widget`", "gen provider"],
    );
}
