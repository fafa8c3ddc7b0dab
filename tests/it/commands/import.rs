//! `gen import`, against a scripted server.

use super::{Project, assert_has};
use fake_api::FakeApi;
use generator::adopt::Names;
use generator::view::hcl::quoted;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use serde_json::{Value as Json, json};
use std::cell::Cell;
use std::collections::BTreeSet;
use tests::preview::{Preview, assert_only_imports};
use tfsdk::address::Address;
use tfsdk_testing::terraform::Workspace;

const HOSTILE: &str = r#"([$%{}"\\~# a1\x00-\x1f]|[$%]{1,3}\{|for|é|\x{202e}|.){0,8}"#;
const MAPPING: &str = "\
version: 1
resources:
  member: {at: '/teams/{team_id}/members', attributes: {password: {write_only: true}}}
";

fn hostile() -> impl Strategy<Value = String> {
    proptest::string::string_regex(HOSTILE).expect("a pattern")
}

pub(super) struct Club {
    pub project: Project,
    api: FakeApi,
    workspace: Workspace,
    requests: Cell<usize>,
}

impl Club {
    /// `objects` are responses by path; a number is a status. A list has the objects below its path.
    pub fn start(objects: Json) -> Self {
        let api = FakeApi::scripted(move |line, _| {
            let path = line.trim_start_matches("GET ").trim_end_matches("?page=1");
            let all = objects.as_object().expect("paths").iter();
            let below =
                all.filter(|(key, _)| key.rsplit_once('/').is_some_and(|(list, _)| list == path));
            match &objects[path] {
                Json::Number(status) => (status.to_string().parse().expect("a status"), Json::Null),
                Json::Null if path.ends_with("settings") => (404, Json::Null),
                Json::Null => (200, below.map(|(_, one)| one.clone()).collect()),
                found => (200, found.clone()),
            }
        });
        let project = Project::new(include_str!("club.yaml"));
        project.write("mapping.yaml", MAPPING);
        Self {
            project,
            api,
            workspace: Workspace::new(),
            requests: Cell::new(0),
        }
    }

    #[track_caller]
    pub fn run(&self, words: &str, code: i32) -> String {
        self.run_with(&[], words, code)
    }

    #[track_caller]
    pub fn run_with(&self, environment: &[(&str, &str)], words: &str, code: i32) -> String {
        let mut command = self.project.command(words);
        command
            .envs(environment.iter().copied())
            .arg("--out")
            .arg(self.workspace.path())
            .env("CLUB_ENDPOINT", &self.api.url);
        let output = command.output().expect("gen runs");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        assert_eq!(output.status.code(), Some(code), "{text}");
        let requests = self.api.take();
        assert!(requests.iter().all(|(line, _)| line.starts_with("GET ")));
        self.requests.set(requests.len());
        text
    }

    /// The number of requests of the last run.
    pub fn requests(&self) -> usize {
        self.requests.get()
    }

    pub fn file(&self, name: &str) -> String {
        std::fs::read_to_string(self.workspace.path().join(name)).unwrap_or_default()
    }

    fn assert_only_imports(&mut self, count: usize) {
        let preview = Preview::start(
            self.project
                .command("preview")
                .env("CLUB_ENDPOINT", &self.api.url),
        );
        preview.attach(&mut self.workspace);
        assert_only_imports(&self.workspace, count);
    }
}

fn otters() -> Json {
    json!({
        "/teams/1": {"id": "1", "name": "Otters"},
        "/teams/1/settings": {"open": true},
        "/teams/1/members/7": {"id": "7", "name": "Ann", "pin": "hunter2"},
    })
}

async fn checked_import_of_children() -> Club {
    let mut club = Club::start(otters());
    let report = club.run("import", 0);
    assert_has(
        &report,
        &[
            "club_note: it has no list",
            "club_hall: it needs `--set region=VALUE`",
        ],
    );
    assert!(!report.contains("review"), "{report}");
    let member = club.file("club_member.tf");
    assert_has(
        &member,
        &[
            "= club_team.otters.id",
            "ignore_changes = [invited_by, password]",
        ],
    );
    assert!(!(member + &club.file("variables.tf") + &report).contains("hunter2"));
    for name in ["pin", "password", "invited_by"] {
        let variable = format!("TF_VAR_club_member_otters_ann_{name}");
        assert_has(&report, &[&variable]);
        club.workspace.env(&variable, "hunter2");
    }
    club
}

#[tokio::test(flavor = "multi_thread")]
async fn children_refer_to_parents_and_secrets_become_variables() {
    checked_import_of_children().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_only_imports_children_and_parents() {
    checked_import_of_children().await.assert_only_imports(3);
}

async fn checked_import_of_hostile_text() -> Club {
    let labels = vec((hostile(), hostile()), 300).new_tree(&mut TestRunner::deterministic());
    let club = Club::start(json!({
        "/teams/1": {"id": "1", "name": "a-b", "labels": Json::from_iter(labels.expect("labels").current())},
        "/teams/2": {"id": "2", "name": "A B", "size": u64::MAX, "labels": {"for": "$${x}"}},
        "/teams/3": {"id": "3", "name": "a_b_2", "seats": [{"row": -0.1, "remark": ""}, {}]},
        "/teams/4": {"id": "4", "name": "水", "extra": {"a": [1, null, {"b": "${c}"}], "d": {}}},
        "/teams/5": {"id": "5", "name": "", "level": "not in the enum"},
        "/teams/%24%7Bx%7D%22": {"id": "${x}\"", "name": "\"}\n%{ if ${file(\"x\")}\u{1b}[2J"},
    }));
    let report = club.run("import", 0);
    assert!(!report.contains("review"), "{report}");
    assert_has(
        &club.file("club_team.tf"),
        &[
            "\"a_b_2_2\"",
            "\"n4\"",
            "\"for\" =",
            "18446744073709551615",
            "= -0.1",
            "$${c}",
        ],
    );
    assert!(club.file("club_team.tf").lines().count() > 200);
    club
}

#[tokio::test(flavor = "multi_thread")]
async fn hostile_names_and_values_are_escaped() {
    checked_import_of_hostile_text().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_reads_hostile_names_and_values_back_exactly() {
    checked_import_of_hostile_text()
        .await
        .assert_only_imports(6);
}

async fn checked_import_with_failures() -> Club {
    let club = Club::start(json!({
        "/teams": [{"id": "1", "name": "open"}, {"id": "2", "name": "closed"}],
        "/teams/1": {"id": "1", "name": "open"},
        "/teams/2": 403,
        "/teams/2/members": 403,
        "/regions/north/halls/1": {"id": "1", "name": "first page"},
        "/regions/north/halls?page=2": 400,
        "/regions/south/halls/1": {"id": "1", "name": "elsewhere"},
    }));
    let report = club.run("import --set region=north --set region=south", 1);
    assert_has(
        &report,
        &[
            "failed: club_team.closed:",
            "failed: club_member:",
            "failed: club_hall:",
            "page 2",
        ],
    );
    club
}

#[tokio::test(flavor = "multi_thread")]
async fn failures_are_reported_and_the_rest_is_written() {
    checked_import_with_failures().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_imports_the_rest_after_failures() {
    checked_import_with_failures().await.assert_only_imports(3);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_parent_that_is_not_imported_is_named_by_its_id() {
    let club = Club::start(otters());
    assert_has(&club.run("import --type membr", 1), &["`club_member`"]);
    assert_has(&club.run("import --set regio=a", 1), &["`region`"]);
    assert_has(&club.run("import --type note", 1), &["no file written"]);
    let report = club.run("import --type member --format json", 0);
    assert_has(
        &report,
        &[r#""resources":{"club_member":["club_member.otters_ann"]}"#],
    );
    assert_has(&club.file("club_member.tf"), &["= \"1\""]);
}

async fn checked_import_by_identity() -> Club {
    let club = Club::start(json!({"/regions/a%2Fb/halls/1": {"id": "1", "name": "x"}}));
    club.run("import --set region=a/b", 0);
    assert_has(
        &club.file("imports.tf"),
        &["identity = {", "region = \"a/b\""],
    );
    club
}

#[tokio::test(flavor = "multi_thread")]
async fn an_id_with_the_separator_in_it_is_imported_by_identity() {
    checked_import_by_identity().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform 1.12"]
async fn newer_terraform_imports_by_identity() {
    tests::terraform_version::require(12);
    checked_import_by_identity().await.assert_only_imports(1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_plan_that_will_not_be_empty_is_reported() {
    let club = Club::start(otters());
    club.project.write("mapping.yaml", "version: 1\nresources: {team: {at: /teams, attributes: {name: {validate: {pattern: '^x'}}}}}");
    assert_has(
        &club.run("import", 0),
        &["review: club_team.otters: its plan"],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn one_existing_file_keeps_all_from_being_written() {
    let club = Club::start(otters());
    club.workspace.write("variables.tf", "# mine");
    assert_has(&club.run("import", 1), &["variables.tf` exists"]);
    assert_eq!(
        club.file("variables.tf") + &club.file("imports.tf"),
        "# mine"
    );
}

proptest! {
    #[test]
    fn addresses_are_canonical_and_unique(labels in vec(prop_oneof![hostile(), "[aA](_2){0,2}"], 0..12)) {
        let (mut names, mut seen) = (Names::default(), BTreeSet::new());
        for label in labels {
            let address = Address::managed("club_team", names.unique(&label));
            prop_assert_eq!(address.to_string().parse::<Address>(), Ok(address.clone()));
            prop_assert!(seen.insert(address));
        }
    }

    #[test]
    fn a_quoted_string_parses_to_itself(text in hostile()) {
        let literal = quoted(&text);
        prop_assert!(!literal.contains(char::is_control));
        let parsed = format!("a.b[{literal}]").parse::<Address>();
        prop_assert_eq!(parsed, Ok(Address::managed("a", "b").instance(text)));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bad_element_does_not_cost_the_others() {
    for bad in [
        json!({"name": "Nameless"}),
        json!({"id": "0", "name": ["Odd"]}),
    ] {
        let mut objects = otters();
        objects["/teams/0"] = bad;
        let club = Club::start(objects);
        assert!(!club.run("import", 1).contains("bug"));
        assert_has(&club.file("club_team.tf"), &["Otters"]);
    }
}

async fn checked_import_of_free_form_secrets(kind: &str) -> Club {
    let labels = json!({
        "apiKey": "hunter2",
        "database": "postgres://ann:hunter2@db.example/a",
        "hook": "https://a.example/?a=b&token=hunter2",
        "json": "{ \"a\": [{\"password\": \"hunter2\"}] }",
        "pem": "-----BEGIN PRIVATE KEY-----\nhunter2",
        "yaml": "a:\n  client-secret: hunter2",
        "plain": "ssh://git@a.example:22/?author=ann",
    });
    let extra = json!({"env": [{"name": "DB_PASSWORD", "value": "hunter2"}], "max_tokens": 512});
    let mut club = Club::start(
        json!({"/teams/1": {"id": "1", "name": "a", "labels": labels, "extra": extra}}),
    );
    let mapping = json!({"resources": {"team": {"attributes": {"extra": {"type": kind}}}}});
    club.project.write("mapping.yaml", &mapping.to_string());
    let report = club.run("import --type team", 0);
    assert_eq!(report.matches("looks like a secret").count(), 7, "{report}");
    let team = club.file("club_team.tf");
    assert_has(&team, &["author=ann", "DB_PASSWORD", "= 512"]);
    assert!(!(team + &club.file("variables.tf") + &report).contains("hunter2"));
    for (key, value) in labels.as_object().expect("labels") {
        let name = format!("TF_VAR_club_team_a_labels_{}", key.to_lowercase());
        club.workspace.env(&name, value.as_str().expect("text"));
    }
    club.workspace
        .env("TF_VAR_club_team_a_extra_env_0_value", "hunter2");
    club
}

#[tokio::test(flavor = "multi_thread")]
async fn secrets_in_free_form_values_become_variables() {
    for kind in ["json", "dynamic"] {
        checked_import_of_free_form_secrets(kind).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_imports_free_form_secrets_without_showing_them() {
    for kind in ["json", "dynamic"] {
        let mut club = checked_import_of_free_form_secrets(kind).await;
        let preview = Preview::start(
            club.project
                .command("preview")
                .env("CLUB_ENDPOINT", &club.api.url),
        );
        preview.attach(&mut club.workspace);
        club.workspace.run(&["fmt", "-check", "-diff"]).success();
        let applied = club
            .workspace
            .run(&["apply", "-auto-approve", "-no-color"])
            .success()
            .text();
        assert!(
            applied.contains("1 imported") && !applied.contains("hunter2"),
            "{applied}"
        );
        assert!(
            club.api
                .take()
                .iter()
                .all(|(line, _)| line.starts_with("GET "))
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_list_that_never_ends_is_given_up() {
    for (length, pages, message) in [
        (1, 6, "more than 5 objects"),
        (0, 1000, "1000 consecutive empty pages"),
    ] {
        let mut club = Club::start(json!({}));
        let mut page = 0;
        club.api = FakeApi::scripted(move |_, _| {
            page += 1;
            let items = vec![json!({"id": page.to_string(), "name": "a"}); length];
            let status = if page > pages { 400 } else { 200 };
            (
                status,
                json!({"items": items, "next": format!("/teams?after={page}")}),
            )
        });
        let list = r##"{type: array, items: {$ref: "#/components/schemas/Team"}}"##;
        let paged =
            format!("{{type: object, properties: {{items: {list}, next: {{type: string}}}}}}");
        club.project.write(
            "openapi.yaml",
            &include_str!("club.yaml").replace(list, &paged),
        );
        assert_has(
            &club.run("import --limit 5", 1),
            &[message, "no file written"],
        );
    }
    Club::start(otters()).run("import --limit 1", 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn only_values_that_cannot_be_found_are_asked_for() {
    let club = Club::start(json!({}));
    let run = |from, to| {
        club.project.write("mapping.yaml", "version: 1");
        club.project.write(
            "openapi.yaml",
            &include_str!("club.yaml").replace::<&str>(from, to),
        );
        club.run("import", 0)
    };
    // The list of teams will supply `team_id`.
    let report = run("  /teams", "  /leagues/{league}/teams");
    assert_has(&report, &["member: it needs `--set league=VALUE`"]);
    // Without teams there is nowhere to look.
    let report = run("/members", "/years/{year}/members");
    assert!(!report.contains("--set year"), "{report}");
    for known in ["default: south", "validate: {one_of: [north, south]}"] {
        let club = Club::start(json!({"/regions/south/halls/1": {"id": "1", "name": "a"}}));
        let mapping = format!("resources:\n hall:\n  attributes:\n   region: {{{known}}}");
        club.project.write("mapping.yaml", &mapping);
        assert_has(&club.run("import", 0), &["1 club_hall"]);
    }
}

#[test]
fn a_short_credential_is_masked_without_garbling_other_words() {
    let logger = tfplugin6::log::Logger::new(std::io::sink(), None);
    logger.add_secret("e");
    assert_eq!(
        logger.masked(r"e refused the key 'e': Bearer%20e, key=e&a\ne\u0020e, key_e"),
        r"*** refused the key '***': Bearer%20***, key=***&a\n***\u0020***, key_***"
    );
}

#[tokio::test]
async fn a_list_with_a_nested_parent_is_not_said_to_be_missing() {
    let project =
        Project::new(&crate::runtime::convergence::shared_lists::nested_names().to_string());
    project.write(
        "mapping.yaml",
        crate::runtime::convergence::shared_lists::NESTED_NAMES,
    );
    let api = FakeApi::scripted(|_, _| (200, json!([])));
    for words in ["import", "import --set metadata.namespace=a"] {
        let mut command = project.command(words);
        let output = command.env("ACME_ENDPOINT", &api.url).output();
        let text = String::from_utf8(output.expect("gen runs").stdout).expect("UTF-8");
        assert!(text.contains("its parent is a nested attribute"), "{text}");
    }
}
