//! The scripts of a generated crate, run as its workflows run them.

use super::{GENERATE, Repository, UNCOMPRESSED, assert_has};
use tests::build;
use tfsdk_testing::terraform::{Mirror, Workspace};

const MAPPING: &str = "provider: {registry: acme/prefect}\n";

const COMMIT: &str =
    "git -c user.name=a -c user.email=a@example.com commit --no-gpg-sign --allow-empty -m a";

/// A repository whose dependencies are small local crates, so that cargo lists them without a network.
fn with_local_dependencies() -> Repository {
    let repository = Repository::new(MAPPING);
    let script = r#"
        package() { printf '[package]\nname = "%s"\nversion = "1.0.0"\nedition = "2024"\nlicense = "MIT"\n' "$1"; }
        for crate in vendored-sdk/sdk crates/{bundler,bare,windows,testing}; do
            mkdir -p $crate/src
            touch $crate/src/lib.rs
            package ${crate#*/} >$crate/Cargo.toml
        done
        echo 'Terms of the SDK' >vendored-sdk/LICENSE-MIT
        echo 'Terms of bundled code' >crates/bundler/src/NOTICE
        echo 'Terms of the Windows crate' >crates/windows/COPYING
        echo 'Terms of the provider' >LICENSE
        chmod +x LICENSE
        rm -f Cargo.lock
        package terraform-provider-prefect >Cargo.toml
        echo '[workspace]
            [dependencies]
            sdk.path = "vendored-sdk/sdk"
            bundler.path = "crates/bundler"
            bare.path = "crates/bare"
            [target."cfg(windows)".dependencies]
            windows.path = "crates/windows"
            [dev-dependencies]
            testing.path = "crates/testing"' >>Cargo.toml"#;
    repository.shell(script, 0);
    repository
}

/// In place of the compiler's output, a binary holds the version and target that cargo was given.
const NO_COMPILER: &str = r#"
    rustup() { :; }
    cargo() {
        if [[ $1 != build ]]; then command cargo "$@"; return; fi
        echo "$PROVIDER_VERSION ${*: -1}" >built
        echo '{"executable": "built"}'
    }
    export -f rustup cargo"#;

#[test]
#[ignore = "needs Terraform and jq"]
fn terraform_installs_the_dry_run() {
    let repository = with_local_dependencies();
    let binary = build::program("terraform-provider-prefect");
    repository.shell(
        &format!("{UNCOMPRESSED} bash scripts/release.sh dry-run v1.2.3 {binary:?}"),
        0,
    );
    let workspace = Workspace::with_mirror(&Mirror::new(repository.path().join("dist/mirror")));
    workspace.write("main.tf", &repository.read("examples/provider/provider.tf"));
    assert_has(&workspace.init().success().stdout, &["acme/prefect v1.2.3"]);
    workspace.validate().success();
}

#[test]
#[ignore = "needs Terraform and jq"]
fn only_a_build_that_serves_its_schema_on_this_machine_is_verified() {
    let repository = Repository::new("provider: {registry: tf.example.com/my_org/prefect}");
    let provider = build::program("terraform-provider-prefect");
    let host = "$(terraform version -json | jq -r .platform)";
    for (binary, platform, code, message) in [
        (format!("{provider:?}"), host, 0, "serves its schema"),
        (
            format!("{provider:?}"),
            "windows_arm64",
            1,
            "cannot install",
        ),
        (
            "$(type -P true)".to_owned(),
            host,
            1,
            "does not serve its schema",
        ),
    ] {
        let script = format!(
            "platform={platform}
            install -D -m 644 {binary} dist/1.2.3-rc1/bin/$platform/terraform-provider-prefect_v1.2.3-rc1
            bash scripts/release.sh verify v1.2.3-rc1 $platform"
        );
        assert_has(&repository.shell(&script, code), &[message]);
    }
}

#[test]
#[ignore = "needs unzip, jq and sha256sum"]
fn a_release_has_the_names_that_registries_expect() {
    let repository = with_local_dependencies();
    repository.write("scripts/sign.sh", "cp \"$1\" \"$2\"");
    let script = r#"
        for platform in {linux,darwin,windows}_{amd64,arm64}; do bash scripts/release.sh build v1.2.3 $platform; done
        bash scripts/release.sh package v1.2.3
        bash scripts/release.sh sign v1.2.3
        cd dist/1.2.3/release
        name=terraform-provider-prefect
        sha256sum --check ${name}_1.2.3_SHA256SUMS.sig
        unzip -p ${name}_1.2.3_linux_arm64.zip ${name}_v1.2.3
        unzip -p ${name}_1.2.3_windows_amd64.zip ${name}_v1.2.3.exe
        cat ${name}_1.2.3_manifest.json"#;
    let output = repository.shell(&format!("{NO_COMPILER}{script}"), 0);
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
#[ignore = "needs unzip and jq"]
fn a_zip_carries_the_licences_of_what_is_linked_for_its_platform() {
    let repository = with_local_dependencies();
    let script = r#"
        for platform in {linux,windows}_amd64; do bash scripts/release.sh build 1.2.3 $platform; done
        bash scripts/release.sh package 1.2.3
        cp dist/1.2.3/release/*SUMS first
        bash scripts/release.sh build 1.2.3 linux_amd64
        cargo() { exit 1; }
        bash scripts/release.sh package 1.2.3
        cmp first dist/1.2.3/release/*SUMS
        for os in linux windows; do unzip -q dist/1.2.3/release/*_${os}_amd64.zip -d $os; done
        test -x linux/terraform-provider-prefect_v1.2.3
        test ! -x linux/LICENSE
        test ! -x linux/THIRD-PARTY-NOTICES.txt"#;
    repository.shell(&format!("{NO_COMPILER}{script}"), 0);
    assert_eq!(repository.read("linux/LICENSE"), "Terms of the provider\n");
    let linux = repository.read("linux/THIRD-PARTY-NOTICES.txt");
    let windows = repository.read("windows/THIRD-PARTY-NOTICES.txt");
    assert_has(
        &linux,
        &[
            "Rust standard library",
            "musl C library",
            "Terms of the SDK",
            "Terms of bundled code",
            "bare 1.0.0: MIT\n\nThis crate ships no licence text.",
        ],
    );
    assert_has(&windows, &["Terms of the Windows crate"]);
    assert!(!windows.contains("musl"), "{windows}");
    for absent in ["Windows", "testing", &repository.path().to_string_lossy()] {
        assert!(!linux.contains(absent), "`{absent}` in:\n{linux}");
    }
}

#[test]
#[ignore = "needs unzip"]
fn a_given_binary_is_packaged_without_cargo_and_jq_with_a_warning() {
    let repository = Repository::new(MAPPING);
    let tools = "awk bash cp dirname grep mkdir mktemp rm sed sort tr uname";
    repository.shell(
        &format!("mkdir tools; ln -s $(command -v {tools}) tools"),
        0,
    );
    let binary = "terraform-provider-prefect_v1.2.3";
    let by_hand = format!("mkdir -p dist/1.2.3/bin/linux_arm64; cp README.md $_/{binary}");
    let failing_cargo = "ln -s $(type -P false) tools/cargo; ln -s cargo tools/jq";
    for (preparation, arguments, licence) in [
        (by_hand.as_str(), "package 1.2.3", ""),
        ("touch LICENSE", "dry-run 1.2.3 README.md", "LICENSE\n"),
        (failing_cargo, "dry-run 1.2.3 README.md", "LICENSE\n"),
    ] {
        let script = format!(
            "rm -rf dist; {preparation}; PATH=$PWD/tools bash scripts/release.sh {arguments}"
        );
        assert_has(
            &repository.shell(&script, 0),
            &["warning: ", "lacks the licence notices"],
        );
        let files = repository.shell("unzip -Z1 dist/1.2.3/release/*.zip", 0);
        assert_eq!(files, format!("{licence}{binary}\n"));
    }
}

#[test]
#[ignore = "needs jq and gpg"]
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
    let repository = with_local_dependencies();
    let too_early = repository.shell("GPG_FINGERPRINT=a bash scripts/release.sh sign 1.2.3", 1);
    assert_has(&too_early, &["has not been built"]);
    repository.shell(script, 0);
}

#[test]
fn a_tag_that_breaks_the_previous_one_needs_a_major_version() {
    let repository = Repository::new(MAPPING);
    let release = |version: &str, code| {
        let script = format!(
            "install -D README.md dist/{version}/bin/linux_arm64/terraform-provider-prefect_v{version}
            bash scripts/release.sh package v{version}"
        );
        repository.shell(&script, code)
    };
    repository.shell(
        &format!("git init; git add .; {COMMIT}; git tag v1.9.0; git tag v1.10.0"),
        0,
    );
    release("1.11.0", 0);
    let renamed = "resources: {variable: {attributes: {tags: {rename: labels}}}}";
    repository.write("mapping.yaml", &format!("{MAPPING}{renamed}"));
    repository.shell(
        &format!("{GENERATE}; git add .; {COMMIT}; git tag v1.11.0"),
        0,
    );
    assert_has(
        &release("1.11.0", 1),
        &["would break the users of 1.10.0", "`labels`"],
    );
    release("2.0.0-rc1", 0);
}

#[test]
#[ignore = "needs sha256sum"]
fn a_workflow_without_gen_packages_with_the_one_of_its_checks() {
    let repository = Repository::new(MAPPING);
    let script = r#"
        mkdir -p release/bin
        printf '#!/bin/sh\nexec "%s" "$@"\n' "$GEN" >release/bin/gen
        tar -czf gen.tar.gz release
        source=$PWD/gen.tar.gz#sha256=$(sha256sum gen.tar.gz | cut -c 1-64)
        sed -i "s|GEN_SOURCE: .*|GEN_SOURCE: '$source'|" .github/workflows/regeneration.yml
        install -D README.md dist/1.2.3/bin/linux_arm64/terraform-provider-prefect_v1.2.3
        export GEN=absent
        if CI= bash scripts/release.sh package 1.2.3; then exit 9; fi
        CI=true bash scripts/release.sh package 1.2.3"#;
    let wanted = ["gen is not on the PATH", "Packaged acme/prefect 1.2.3"];
    assert_has(&repository.shell(script, 0), &wanted);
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
#[ignore = "needs zip, unzip, curl and sha256sum"]
fn a_prebuilt_gen_is_installed_only_with_its_checksum() {
    let repository = Repository::new(MAPPING);
    repository.write("provider_gen-1.data/scripts/gen", "#!/bin/sh\necho wheel\n");
    repository.write("gen-1/bin/gen", "#!/bin/sh\necho archive\n");
    repository.write("gen-1/bin/gen-runtime", "runtime");
    repository.write("broken/bin/gen", "#!/bin/sh\nexit 1\n");
    let pack = r#"
        zip -qr gen.whl provider_gen-1.data
        tar -czf gen.tar.gz gen-1
        tar -czf broken.tar.gz broken
        tar -czf other.tar.gz scripts"#;
    repository.shell(pack, 0);
    let install = |source: &str, code| {
        let script = format!(
            r#"cargo() {{ exit 9; }}; export -f cargo
            sum() {{ sha256sum "$1" | cut -c 1-64; }}
            GEN_SOURCE={source} bash scripts/install-gen.sh --root tools"#
        );
        repository.shell(&script, code)
    };
    let installed = || repository.shell("tools/bin/*", 0);
    install("gen.whl#sha256=$(sum gen.whl)", 0);
    assert_eq!(installed(), "wheel\n");
    install("file://$PWD/gen.tar.gz#sha256=$(sum gen.tar.gz)", 0);
    assert_eq!(installed(), "archive\n");
    assert_eq!(repository.read("tools/bin/gen-runtime"), "runtime");
    for (source, message) in [
        ("gen.whl", "needs its checksum"),
        ("gen.whl#abc123", "needs its checksum"),
        ("gen.whl#sha256=", "64 hexadecimal digits"),
        ("gen.whl#sha256=$(sum gen.tar.gz)", "has the checksum"),
        ("other.tar.gz#sha256=$(sum other.tar.gz)", "not a wheel"),
        ("broken.tar.gz#sha256=$(sum broken.tar.gz)", "does not run"),
    ] {
        assert_has(&install(source, 1), &[message]);
        assert_eq!(installed(), "archive\n");
    }
}

#[test]
fn the_report_follows_a_pull_request() {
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

#[test]
fn a_namespace_may_have_an_underscore() {
    let repository = Repository::new("provider: {registry: tf.example.com/my_org/prefect}");
    repository.write(
        "dist/1.2.3/bin/linux_arm64/terraform-provider-prefect_v1.2.3",
        "built",
    );
    repository.shell("bash scripts/release.sh mirror 1.2.3", 0);
    let index = repository.read("dist/mirror/tf.example.com/my_org/prefect/1.2.3.json");
    assert_has(
        &index,
        &["terraform-provider-prefect_1.2.3_linux_arm64.zip"],
    );

    let installed = repository.shell("\"$GEN\" install --spec openapi.yaml --mirror mirror", 0);
    assert_has(&installed, &["needs Terraform 1.16 or later"]);
    assert!(
        repository
            .path()
            .join("mirror/tf.example.com/my_org/prefect")
            .is_dir()
    );
}

#[test]
fn try_installs_the_build_of_the_tests_and_install_an_optimised_one() {
    // The binary holds the profile and the version that cargo was given.
    let cargo = r#"
        cargo() {
            if [[ $1 == tree ]]; then echo 'terraform-provider-prefect v0.1.0'; return; fi
            echo "$3 ${PROVIDER_VERSION:-unset}" >terraform-provider-prefect
            echo '{"executable":"terraform-provider-prefect"}'
        }
        export -f cargo"#;
    let repository = Repository::new(MAPPING);
    for (profile, arguments, version, built) in [
        ("", "try", "0.1.0", "dev unset\n"),
        ("", "try v1.2.3", "1.2.3", "dev 1.2.3\n"),
        ("", "install", "0.1.0", "release 0.1.0\n"),
        ("dist", "install 1.2.3", "1.2.3", "dist 1.2.3\n"),
    ] {
        let script = format!(
            "{cargo}
            HOME=$PWD PROVIDER_PROFILE={profile} bash scripts/release.sh {arguments} >log
            cat .terraform.d/plugins/registry.terraform.io/acme/prefect/{version}/*/*_v{version}"
        );
        assert_eq!(repository.shell(&script, 0), built, "{arguments}");
    }
}

mod builds {
    use super::*;

    #[test]
    #[ignore = "needs jq"]
    fn the_archive_of_gen_carries_the_licences_of_its_dependencies() {
        let repository = Repository::new(MAPPING);
        let archive = build::root().join("scripts/archive");
        let script = format!(
            r#"tar -xzf "$({archive:?} --binary "$GEN" --out .)"
        gen-*/bin/gen-runtime --version
        cp gen-*/share/doc/gen/THIRD-PARTY-NOTICES.txt ."#
        );
        repository.shell(&script, 0);
        assert_has(
            &repository.read("THIRD-PARTY-NOTICES.txt"),
            &["= clap ", "= ring ", "Permission is hereby granted"],
        );
    }
}
