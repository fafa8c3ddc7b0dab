//! The steps of the generated workflows, run outside GitHub.

use super::{Repository, assert_has};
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

#[test]
fn a_release_waits_for_a_check_that_fails_when_the_crate_is_out_of_date() {
    let repository = Repository::new(MAPPING);
    let (release, checks) = (
        workflow(&repository, "release"),
        workflow(&repository, "regeneration"),
    );
    assert_eq!(release["jobs"]["build"]["needs"], "check");
    assert_eq!(
        release["jobs"]["check"]["uses"],
        "./.github/workflows/regeneration.yml"
    );
    assert!(checks["on"].get("workflow_call").is_some());
    let check = step(&checks, "Check");
    let script = format!(
        "gen() {{ \"$GEN\" \"$@\"; }}; SPEC={}; {}",
        checks["env"]["SPEC"],
        check["run"].as_str().expect("a script")
    );
    repository.shell(&script, 0);
    repository.write("mapping.yaml", "provider: {registry: other/prefect}");
    repository.shell(&script, 3);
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
