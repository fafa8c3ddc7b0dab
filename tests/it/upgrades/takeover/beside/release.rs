//! A crate with an old provider, and the packages of its release script and of `gen package`.

use super::{ENDPOINT, OLD, Project, assert_has, mapping, project, widget_server};
use crate::publishing::UNCOMPRESSED;
use std::process::Command;
use tests::build;
use tfsdk_testing::terraform::{Mirror, Workspace};

#[track_caller]
fn shell(project: &Project, script: &str, code: i32) -> String {
    let mut bash = Command::new("bash");
    let output = bash
        .args(["-ec", script])
        .env("GEN", build::program("gen"))
        .current_dir(project.path(""))
        .output()
        .expect("bash runs");
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert_eq!(output.status.code(), Some(code), "{script}\n{text}");
    text
}

#[test]
fn only_a_crate_with_an_old_provider_has_the_forwarding_code() {
    let project = project("provider: {name: kiosk}");
    for (option, has) in [(String::new(), false), (format!(" --beside {OLD}"), true)] {
        let folder = format!("crate-{has}");
        project.run(&format!("provider --out {folder}{option}"), 0);
        let mut cargo = tfsdk_testing::cargo::command();
        let tree = cargo
            .args(["tree", "--offline", "--locked"])
            .current_dir(project.path(&folder));
        let tree = tree.output().expect("cargo runs");
        assert!(
            tree.status.success(),
            "{}",
            String::from_utf8_lossy(&tree.stderr)
        );
        assert_eq!(
            String::from_utf8_lossy(&tree.stdout).contains("tfsdk-beside"),
            has
        );
        assert_eq!(
            project
                .path(&folder)
                .join("vendored-sdk/tfsdk-beside")
                .exists(),
            has
        );
        shell(
            &project,
            &format!("rustfmt --check --edition 2024 {folder}/src/main.rs"),
            0,
        );
    }
}

/// Cargo builds a file with some text, and lists no dependencies.
const NO_COMPILER: &str = r#"
    rustup() { :; }
    cargo() {
        case $1 in
            build) echo new >built; echo '{"executable": "built"}' ;;
            metadata) echo '{"packages": []}' ;;
            -vV) echo 'host: x86_64-unknown-linux-gnu' ;;
        esac
    }
    export -f rustup cargo
"#;

#[test]
#[ignore = "needs Terraform and jq"]
fn terraform_runs_both_providers_of_a_release() {
    let widgets = widget_server();
    let project = project(&mapping(&format!("licence: TERMS, {ENDPOINT}"), ""));
    project.write("TERMS", "Terms of the old provider");
    project.run(
        &format!(
            "provider --out crate --sdk {}",
            build::root().join("sdk").display()
        ),
        0,
    );
    let binary = build::linked(&project.path("crate"));
    shell(
        &project,
        &format!(
            "{NO_COMPILER}{UNCOMPRESSED} bash crate/scripts/release.sh dry-run 3.0.0 {binary:?}"
        ),
        0,
    );
    let workspace = Workspace::with_mirror(&Mirror::new(project.path("crate/dist/mirror")));
    let example = std::fs::read_to_string(project.path("crate/examples/provider/provider.tf"));
    let block = format!(
        "provider \"kiosk\" {{\nfiles_endpoint = \"{0}\"\nendpoint = \"{0}\"\n}}",
        widgets.url
    );
    let required = example.expect("an example");
    let required = required
        .split("provider \"kiosk\"")
        .next()
        .unwrap_or_default();
    let widget =
        "resource \"kiosk_widget\" \"it\" { name = provider::kiosk::label(\"tea\", \"2\") }";
    workspace.write("main.tf", &format!("{required}{block}\n{widget}\n"));
    workspace.init().success();
    workspace.apply().success();

    let suite = tfsdk_acceptance::Suite::new(
        project.path("crate").to_string_lossy().into_owned().leak(),
        binary.to_string_lossy().into_owned().leak(),
    );
    suite.lifecycle("kiosk_widget");
}

#[test]
#[ignore = "needs zip, unzip, jq and sha256sum"]
fn a_release_packs_only_pinned_executables_with_their_licences() {
    let platforms = "platforms: {linux_arm64: arm/old, windows_amd64: windows.zip}";
    let project = project(&mapping(platforms, ""));
    let files = "mkdir arm; echo for arm >arm/old; echo Terms >arm/LICENSE; echo for windows >terraform-provider-kiosk.exe
        zip -qj windows.zip terraform-provider-kiosk.exe arm/LICENSE";
    shell(&project, files, 0);
    project.run("provider --out crate --sdk 0.1", 0);
    let release = |script: &str, code| {
        let function = "release() { bash crate/scripts/release.sh \"$@\"; }";
        shell(
            &project,
            &format!("{NO_COMPILER}{function}\n{script}"),
            code,
        )
    };
    let packed = release(
        &format!(
            "release build 3.0.0 linux_arm64; release build 3.0.0 windows_amd64; release package 3.0.0
            unzip -q crate/dist/3.0.0/release/*linux_arm64.zip -d linux; test -x linux/beside/{OLD}
            cat linux/beside/*; (cd linux/beside && sha256sum --check SHA256SUMS)
            unzip -p crate/dist/3.0.0/release/*windows_amd64.zip beside/{OLD}.exe beside/LICENSE"
        ),
        0,
    );
    assert_has(&packed, &["for arm", ": OK", "for windows"]);
    assert_eq!(packed.matches("Terms").count(), 2, "{packed}");
    for (script, message) in [
        (
            "release build 3.0.0 darwin_arm64",
            "platforms has no darwin_arm64",
        ),
        (
            "rm arm/LICENSE; release build 3.0.0 linux_arm64",
            "no licence file",
        ),
        (
            "echo other >arm/old; release build 3.0.0 linux_arm64",
            "does not have the pinned checksum",
        ),
    ] {
        assert_has(&release(script, 1), &[message]);
    }
}

#[test]
#[ignore = "needs zip and unzip"]
fn the_runtime_is_packaged_only_with_pinned_executables_and_their_licences() {
    let files = "mkdir arm; echo for arm >arm/old; echo Terms >arm/LICENSE; echo for windows >terraform-provider-kiosk.exe
        zip -qj windows.zip terraform-provider-kiosk.exe arm/LICENSE";
    let project = project(&mapping(
        "platforms: {linux_arm64: arm/old, windows_amd64: windows.zip}",
        "",
    ));
    shell(&project, files, 0);
    crate::publishing::package::write_runtimes(&project.path("runtimes"));
    let package = "\"$GEN\" package --spec openapi.yaml --runtimes runtimes";
    let script = format!(
        "{package} --version 3.0.0 --platform linux_arm64,windows_amd64
        unzip -q dist/3.0.0/release/*linux_arm64.zip -d linux; test -x linux/beside/{OLD}; cat linux/beside/*
        unzip -p dist/3.0.0/release/*windows_amd64.zip beside/{OLD}.exe beside/LICENSE"
    );
    let packed = shell(&project, &script, 0);
    assert_has(&packed, &["for arm", "for windows"]);
    assert_eq!(packed.matches("Terms").count(), 2, "{packed}");
    let missing = shell(
        &project,
        &format!("{package} --version 3.0.0 --platform darwin_arm64"),
        1,
    );
    assert_has(&missing, &["darwin_arm64 is not in the mapping"]);
    let unlicensed = shell(
        &project,
        &format!("rm arm/LICENSE; {package} --version 3.0.0 --platform linux_arm64"),
        1,
    );
    assert_has(&unlicensed, &["no licence file"]);

    let pinned = format!(
        "platforms: {{linux_arm64: {{file: arm/old, sha256: {}}}}}",
        "a".repeat(64)
    );
    project.write("mapping.yaml", &mapping(&pinned, ""));
    let replaced = shell(
        &project,
        &format!("{package} --version 3.0.1 --platform linux_arm64"),
        1,
    );
    assert_has(&replaced, &["does not have the pinned checksum"]);
}
