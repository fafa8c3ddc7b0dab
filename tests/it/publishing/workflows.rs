//! The steps of the generated workflows, run outside GitHub.

use super::runner::{Event, Runner, TAG};
use super::{GENERATE, Repository, assert_has};
use serde_json::{Value as Json, json};

const MAPPING: &str = "provider: {registry: acme/prefect}\n";

fn workflow(repository: &Repository, name: &str) -> Json {
    serde_yaml::from_str(&repository.read(&format!(".github/workflows/{name}.yml"))).expect(name)
}

fn step(workflow: &Json, name: &str) -> Json {
    let mut steps = workflow["jobs"]["report"]["steps"]
        .as_array()
        .into_iter()
        .flatten();
    steps.find(|step| step["name"] == name).expect(name).clone()
}

const SHOP_MAPPING: &str = "provider: {name: shop, registry: acme/shop}
resources: {order: {attributes: {quantity: {rename: amount}}}}";
const COMMIT: &str = "git add --all; git commit --quiet --message change";

/// A repository after its first push. It was made from `api.yaml`, and has its mapping in a subfolder.
fn vendor(project_folder: &str, inputs: &str) -> Runner {
    let machine = Repository(tempfile::tempdir().expect("a folder"));
    machine.write("checkout/api.yaml", include_str!("shop.yaml"));
    let mut runner = Runner {
        machine,
        settings: String::new(),
    };
    let begin = format!(
        r#"git init --quiet --initial-branch main
        mkdir terraform
        up=$(realpath --relative-to {project_folder} .)
        cd {project_folder}
        "$GEN" init --spec $up/api.yaml --mapping $(realpath --relative-to . $up/terraform/shop.yaml)"#
    );
    runner.shell(&begin, 0);
    runner
        .machine
        .write("checkout/terraform/shop.yaml", SHOP_MAPPING);
    let push = format!(
        r#""$GEN" provider --out . --sdk vendored {inputs}
        {COMMIT}
        git update-ref refs/remotes/origin/main HEAD
        cd ~
        mkdir -p release/bin
        printf '#!/bin/sh\nexec "%s" "$@"\n' "$GEN" >release/bin/gen
        tar -czf gen.tar.gz release"#
    );
    runner.shell(&push, 0);
    runner.settings = format!(
        "export GEN_INPUTS='{inputs}' GEN_SOURCE=~/gen.tar.gz#sha256=$(sha256sum ~/gen.tar.gz | cut -c 1-64)\n"
    );
    runner
}

#[test]
fn the_checks_use_the_project_wherever_its_files_are() {
    for (project_folder, inputs) in [(".", ""), ("terraform", "--mapping terraform/shop.yaml")] {
        let runner = vendor(project_folder, inputs);
        let checks = runner.workflow("regeneration");
        let pull_request = |code, parts: &[&str]| {
            runner.job(&checks, "report", Event::PullRequest, "", code);
            assert_has(&runner.machine.read("summary"), parts);
            runner.shell("git clean -qxdf", 0);
        };
        runner.job(&checks, "report", Event::Push, "", 0);
        pull_request(0, &["Up to date.", "None.", "## API coverage"]);

        let renamed = SHOP_MAPPING.replace("amount", "pieces");
        runner
            .machine
            .write("checkout/terraform/shop.yaml", &renamed);
        runner.shell(COMMIT, 0);
        runner.job(&checks, "report", Event::Tag, "", 3);
        pull_request(3, &["Out of date", "`pieces`"]);
        runner.shell(&format!("\"$GEN\" provider --out . {inputs}; {COMMIT}"), 0);
        pull_request(4, &["Up to date.", "`amount`"]);
    }
}

#[test]
fn a_release_waits_for_the_checks_and_for_a_start_on_each_platform() {
    let repository = Repository::new(MAPPING);
    let jobs = &workflow(&repository, "release")["jobs"];
    assert_eq!(
        jobs["check"]["uses"],
        "./.github/workflows/regeneration.yml"
    );
    let checks = workflow(&repository, "regeneration");
    assert!(checks["on"].get("workflow_call").is_some());
    for (job, earlier) in [
        ("build", "check"),
        ("verify", "build"),
        ("publish", "verify"),
    ] {
        assert_eq!(jobs[job]["needs"], earlier);
    }
    let platforms = |job: &str| {
        let all = jobs[job]["strategy"]["matrix"]["include"].as_array();
        Vec::from_iter(all.expect(job).iter().map(|one| &one["platform"]))
    };
    assert_eq!(platforms("verify"), platforms("build"));
}

#[test]
fn dependabot_updates_only_the_lock_file_and_yields_to_the_vendors_configuration() {
    let repository = Repository::new(MAPPING);
    let file: Json =
        serde_yaml::from_str(&repository.read(".github/dependabot.yml")).expect("YAML");
    let cargo = &file["updates"][0];
    assert_eq!(cargo["versioning-strategy"], "lockfile-only");
    assert_eq!(cargo["allow"], json!([{"dependency-type": "all"}]));

    repository.shell("mv .github/dependabot.{yml,yaml}", 0);
    repository.shell(&format!("{GENERATE} --check; {GENERATE}"), 0);
    assert!(!repository.path().join(".github/dependabot.yml").exists());
}

#[test]
fn rustup_is_used_only_to_compile_gen() {
    let repository = Repository::new(MAPPING);
    let install = step(&workflow(&repository, "regeneration"), "Install gen");
    let commands = |source: &str| {
        let script = format!(
            "rustup() {{ echo rustup; }}; bash() {{ echo \"$1\"; }}; GEN_SOURCE={source}; {}",
            install["run"].as_str().expect("a script")
        );
        repository.shell(&script, 0)
    };
    assert_eq!(commands("gen.whl#sha256=00"), "scripts/install-gen.sh\n");
    assert_eq!(commands(""), "rustup\nscripts/install-gen.sh\n");
}

#[test]
#[ignore = "needs jq"]
fn the_report_replaces_only_its_own_comment() {
    let repository = Repository::new(MAPPING);
    let comment = step(&workflow(&repository, "regeneration"), "Comment");
    let script = format!(
        r#"gh() {{ if [[ $2 == --paginate ]]; then jq -r "$5" comments.json; else echo "$4 $5"; fi; }}
        export GITHUB_REPOSITORY=a/b NUMBER=7 MARKER='{}'
        {}"#,
        comment["env"]["MARKER"].as_str().expect("a marker"),
        comment["run"].as_str().expect("a script")
    );
    let post = |comments: &[Json]| {
        repository.write("comments.json", &json!(comments).to_string());
        repository.shell(&script, 0)
    };
    let by =
        |id: u8, login: &str, body: &str| json!({"id": id, "user": {"login": login}, "body": body});
    let bot = "github-actions[bot]";
    repository.write("report.md", "## Generated code\n");
    assert_eq!(post(&[]), "POST repos/a/b/issues/7/comments\n");
    let own = repository.read("comment.md");
    assert_has(&own, &["## Generated code"]);
    let others = [by(1, "ann", &own), by(2, bot, "Coverage: 80 %")];
    assert_eq!(post(&others), "POST repos/a/b/issues/7/comments\n");
    let all = [&others[..], &[by(3, bot, &own), by(4, bot, &own)]].concat();
    assert_eq!(post(&all), "PATCH repos/a/b/issues/comments/3\n");
}

mod builds {
    use super::*;

    #[test]
    #[ignore = "needs Terraform, OpenTofu, zip, jq and gpg, and compiles the SDK"]
    fn a_new_repository_passes_every_job_from_its_first_push_to_a_release() {
        let platform = match std::env::consts::ARCH {
            "aarch64" => "linux_arm64",
            _ => "linux_amd64",
        };
        let mut runner = vendor(".", "");
        let (checks, release) = (runner.workflow("regeneration"), runner.workflow("release"));
        let jobs = |workflow: &Json| workflow["jobs"].as_object().map(serde_json::Map::len);
        assert_eq!((jobs(&checks), jobs(&release)), (Some(2), Some(4)));

        runner.job(&checks, "report", Event::Push, "", 0);
        runner.job(&checks, "report", Event::PullRequest, "", 0);
        for cli in ["terraform", "tofu"] {
            let tested = runner.job(&checks, "test", Event::Push, cli, 0);
            assert_has(&tested, &["shop_order", "test result: ok"]);
        }

        runner.job(&release, "build", Event::Tag, platform, 0);
        let verified = runner.job(&release, "verify", Event::Tag, platform, 0);
        assert_has(&verified, &["serves its schema. Resources: 4"]);

        let key = r#"trap 'gpgconf --kill all' EXIT
        gpg --batch --passphrase secret --quick-generate-key a@example.com rsa2048
        gpg --batch --pinentry-mode loopback --passphrase secret --armor --export-secret-keys >~/key
        gpg --batch --yes --delete-secret-keys "$(gpg --list-keys --with-colons | grep -m 1 ^fpr | cut -d : -f 10)""#;
        runner.shell(key, 0);
        runner.settings += "trap 'gpgconf --kill all' EXIT
        SECRET_GPG_PRIVATE_KEY=$(<~/key) SECRET_GPG_PASSPHRASE=secret SECRET_GPG_FINGERPRINT=a@example.com";
        let published = runner.job(&release, "publish", Event::Tag, "", 0);
        assert_has(&published, &["no LICENSE file"]);
        runner.shell("gpg --no-autostart --verify dist/*/release/*SUMS{.sig,}", 0);
        assert_has(
            &runner.machine.read("calls"),
            &[
                "--method POST repos/acme/terraform-provider-shop/issues/7/comments",
                &format!("gh release create {TAG} --verify-tag --generate-notes --prerelease=true"),
                &format!("_{platform}.zip"),
                &format!("_{platform}.cdx.json"),
                "_SHA256SUMS.sig",
                "_manifest.json",
            ],
        );
    }
}
