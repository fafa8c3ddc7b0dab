//! The scripts of a generated crate, run as its workflows run them.

use super::{GENERATE, Repository, assert_has};
use tests::build;
use tfsdk_testing::terraform::{Mirror, Workspace};

const MAPPING: &str = "provider: {registry: acme/prefect}\n";

#[test]
#[ignore = "needs Terraform and zip"]
fn terraform_installs_the_dry_run() {
    let repository = Repository::new(MAPPING);
    let binary = build::program("terraform-provider-prefect");
    repository.shell(
        &format!("ZIPOPT=-0 bash scripts/release.sh dry-run v1.2.3 {binary:?}"),
        0,
    );
    let workspace = Workspace::with_mirror(&Mirror::new(repository.path().join("dist/mirror")));
    workspace.write("main.tf", &repository.read("examples/provider/provider.tf"));
    assert_has(&workspace.init().success().stdout, &["acme/prefect v1.2.3"]);
    workspace.validate().success();
}

#[test]
#[ignore = "needs zip, unzip and sha256sum"]
fn a_release_has_the_names_that_registries_expect() {
    let repository = Repository::new(MAPPING);
    repository.write("scripts/sign.sh", "cp \"$1\" \"$2\"");
    // In place of the compiler's output, the binary holds the version and target that cargo was given.
    let script = r#"
        rustup() { :; }; cargo() { echo "$PROVIDER_VERSION ${*: -1}" >built; echo built; }; jq() { cat; }
        export -f rustup cargo jq
        for platform in {linux,darwin,windows}_{amd64,arm64}; do bash scripts/release.sh build v1.2.3 $platform; done
        bash scripts/release.sh package v1.2.3
        bash scripts/release.sh sign v1.2.3
        cd dist/1.2.3/release
        name=terraform-provider-prefect
        sha256sum --check ${name}_1.2.3_SHA256SUMS.sig
        unzip -p ${name}_1.2.3_linux_arm64.zip ${name}_v1.2.3
        unzip -p ${name}_1.2.3_windows_amd64.zip ${name}_v1.2.3.exe
        cat ${name}_1.2.3_manifest.json"#;
    let output = repository.shell(script, 0);
    assert_eq!(output.matches(": OK").count(), 7, "{output}");
    assert_has(
        &output,
        &[
            "1.2.3 aarch64-unknown-linux-musl",
            "1.2.3 x86_64-pc-windows-msvc",
            "[\"6.0\"]",
        ],
    );
    assert_has(
        &repository.shell("bash scripts/release.sh package ../..", 1),
        &["not a version"],
    );
}

#[test]
#[ignore = "needs zip and gpg"]
fn gpg_verifies_the_signature_of_a_mirrored_release() {
    let script = r#"
        export GNUPGHOME=$PWD/keys GPG_FINGERPRINT=a@example.com GPG_PASSPHRASE='two words'
        mkdir -m 700 keys
        echo 's2k-count 65536' >keys/gpg-agent.conf
        trap 'gpgconf --kill all' EXIT
        gpg --batch --passphrase "$GPG_PASSPHRASE" --quick-generate-key $GPG_FINGERPRINT ed25519
        bash scripts/release.sh dry-run 1.2.3 README.md
        rm -r dist/mirror
        bash scripts/release.sh sign 1.2.3
        bash scripts/release.sh mirror 1.2.3
        gpg --verify dist/1.2.3/release/*SUMS{.sig,}
        for copy in dist/mirror/*/acme/prefect/*.zip; do cmp "$copy" dist/1.2.3/release/*.zip; done"#;
    let repository = Repository::new(MAPPING);
    let too_early = repository.shell("bash scripts/release.sh sign 1.2.3", 1);
    assert_has(&too_early, &["has not been packaged"]);
    repository.shell(script, 0);
}

#[test]
fn gen_is_installed_from_the_revision_of_the_sdk() {
    let repository = Repository::new(MAPPING);
    repository.regenerate(MAPPING);
    let call = repository.shell(
        "cargo() { echo \"$*\"; }; export -f cargo; bash scripts/install-gen.sh",
        0,
    );
    assert_has(
        &call,
        &["--git https://git.example/sdk --rev abc123 generator"],
    );
    assert_has(
        &repository.shell(&format!("{GENERATE} --sdk https://git.example/sdk"), 1),
        &["no revision"],
    );
}

#[test]
fn the_report_follows_a_pull_request() {
    const COMMIT: &str =
        "git -c user.name=a -c user.email=a@example.com commit --no-gpg-sign --allow-empty -m a";
    const REPORT: &str = "bash scripts/regeneration.sh HEAD --spec openapi.yaml";
    let repository = Repository::new(MAPPING);
    let report = |code, parts: &[&str]| assert_has(&repository.shell(REPORT, code), parts);
    repository.shell("git init", 0);
    report(1, &["base revision was not found"]);
    repository.shell(COMMIT, 0);
    report(0, &["The provider is new."]);
    repository.shell(&format!("git add .; {COMMIT}"), 0);
    report(0, &["Up to date.", "None.", "## API coverage"]);
    repository.write(
        "mapping.yaml",
        &format!("{MAPPING}resources: {{variable: {{attributes: {{tags: {{rename: labels}}}}}}}}"),
    );
    report(3, &["Out of date", "    differs  ", "`labels`"]);
    repository.shell(GENERATE, 0);
    report(4, &["Up to date.", "`labels`"]);
    repository.shell(&format!("ALLOW_BREAKING=true {REPORT}"), 0);
    repository.write("mapping.yaml", "nonsense: 1");
    report(1, &["gen provider failed", "nonsense"]);
}

#[test]
#[ignore = "needs shellcheck and actionlint"]
fn linters_accept_scripts_and_workflows() {
    let repository = Repository::new(MAPPING);
    for (linter, files) in [
        ("shellcheck", "scripts/*.sh"),
        ("actionlint", ".github/workflows/*"),
    ] {
        repository.shell(&format!("{linter} {files}"), 0);
    }
}
