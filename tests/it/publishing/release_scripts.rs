//! The scripts that publish `gen` itself, with small files in place of the packages.

use super::{Repository, assert_has};
use tests::build;

const VERSION: &str = env!("CARGO_PKG_VERSION");

const WHEELS: [&str; 4] = [
    "manylinux_2_17_x86_64.manylinux2014_x86_64.musllinux_1_2_x86_64",
    "manylinux_2_17_aarch64.manylinux2014_aarch64.musllinux_1_2_aarch64",
    "macosx_10_12_x86_64",
    "macosx_11_0_arm64",
];

fn script(name: &str) -> String {
    format!("{:?}", build::root().join("scripts/release").join(name))
}

fn with_all_packages() -> Repository {
    let folder = Repository(tempfile::tempdir().expect("a folder"));
    let archives = [
        "linux-x86_64",
        "linux-aarch64",
        "darwin-x86_64",
        "darwin-arm64",
    ]
    .map(|platform| format!("gen-{VERSION}-{platform}.tar.gz"));
    let wheels = WHEELS.map(|platform| format!("provider_gen-{VERSION}-py3-none-{platform}.whl"));
    for file in archives.iter().chain(&wheels) {
        folder.write(file, file);
    }
    super::package::write_runtimes(folder.path());
    folder.shell("for file in *; do sha256sum $file >$file.sha256; done", 0);
    folder
}

fn publish(folder: &Repository, code: i32) -> String {
    let arguments = format!("v{VERSION} https://git.example/acme/gen . --dry-run");
    folder.shell(&format!("{} {arguments}", script("publish")), code)
}

#[test]
fn a_tag_must_be_the_version_of_the_manifest() {
    let folder = Repository(tempfile::tempdir().expect("a folder"));
    folder.shell(&format!("{} v{VERSION}", script("check-tag")), 0);
    for command in [
        format!("{} {VERSION}", script("check-tag")),
        format!("{} v{VERSION}-other", script("check-tag")),
        format!("{} v0.0.1 https://git.example/gen .", script("packages")),
        format!(
            "{} v0.0.1 https://git.example/gen . --dry-run",
            script("publish")
        ),
    ] {
        let wanted = format!("Cargo.toml has version {VERSION}");
        assert_has(&folder.shell(&command, 1), &[&wanted]);
    }
}

#[test]
#[ignore = "needs sha256sum"]
fn a_release_has_every_package_and_its_checksum() {
    let folder = with_all_packages();
    let command = publish(&folder, 0);
    assert_has(
        &command,
        &[&format!("gh release create v{VERSION} "), " SHA256SUMS"],
    );
    let checked = folder.shell("sha256sum --check SHA256SUMS", 0);
    let files = Vec::from_iter(checked.lines().filter_map(|line| line.strip_suffix(": OK")));
    assert_eq!(files.len(), 20, "{checked}");
    assert_has(&command, &files);

    let project = super::package::project(serde_json::json!({}));
    let runtimes = folder.path();
    let packaged = project.shell(
        &format!("\"$GEN\" package --version 1.0.0 --runtimes {runtimes:?}"),
        0,
    );
    assert!(!packaged.contains("warning"), "{packaged}");
}

#[test]
#[ignore = "needs sha256sum"]
fn nothing_is_published_with_a_missing_or_damaged_package() {
    for (fault, message) in [
        ("rm *macosx*arm64.whl", "arm64.whl is missing"),
        ("rm gen-runtime-windows_arm64.exe", "arm64.exe is missing"),
        ("echo more | tee -a *darwin-arm64.tar.gz", "FAILED"),
        ("touch provider_gen-0-macosx_arm64.whl", "Several packages"),
    ] {
        let folder = with_all_packages();
        folder.shell(fault, 0);
        let output = publish(&folder, 1);
        assert_has(&output, &[message]);
        assert!(!output.contains("gh release"), "{output}");
    }
}
