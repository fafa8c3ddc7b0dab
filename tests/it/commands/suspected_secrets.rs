//! A suspected secret is hidden until the mapping says otherwise, also under a lock.

use super::{Project, assert_has, elements};
use serde_json::{Value, json};

const DOCUMENT: &str = include_str!("../../cases/suspected-secrets/openapi.yaml");
const TYPES: &str = "\
data_sources: {keypad: {call: GET /keypad}}
actions: {open: 'POST /gates/{cookie}/open'}
ephemeral: {visit: POST /visits}
";

fn gates(lines: &str) -> Project {
    let project = Project::new(DOCUMENT);
    map(&project, lines);
    project
}

fn map(project: &Project, lines: &str) {
    project.write("mapping.yaml", &format!("{TYPES}{lines}\n"));
}

fn lock(project: &Project) {
    project.write("model.yaml", &project.text("model"));
}

/// Whether the resource and its plural data source hide the attribute.
fn hides(project: &Project, flags: &str, address: &str) -> [bool; 2] {
    ["gate", "data.gates"].map(|name| {
        let explained = project.text(&format!("explain {name}.{address}{flags}"));
        let summary = explained.lines().next().expect("a line");
        summary.contains("sensitive")
    })
}

fn notes(project: &Project) -> String {
    String::from_utf8(project.output("coverage", 0).stderr).expect("UTF-8")
}

fn questions(project: &Project) -> Vec<String> {
    let coverage = project.json("coverage");
    let ids = elements(&coverage["questions"]).iter();
    let ids = ids.filter_map(|one| one["id"].as_str()?.strip_prefix("secret.shown/"));
    ids.map(str::to_owned).collect()
}

#[test]
fn a_suspected_value_is_hidden_without_a_question() {
    let project = gates("lint: {unmarked_secrets: error}");
    assert_eq!(questions(&project), [""; 0]);
    for address in
        "access_key back.pin cookie env_vars.value front.pin otp root_key seed".split(' ')
    {
        let is_hidden = address != "cookie";
        assert_eq!(hides(&project, "", address), [is_hidden; 2], "{address}");
    }
    let why = "its name is that of key material; `sensitive: false` shows it";
    assert_has(&project.text("review gate"), &[why]);
    assert_has(&project.text("explain data.gates.root_key"), &[why]);
    assert!(!project.text("model").contains("123456"), "the example");
}

#[test]
fn an_entry_a_rule_or_a_dismissal_shows_the_value_with_and_without_a_lock() {
    for (lines, address) in [
        (
            "resources: {gate: {attributes: {otp: {sensitive: false}}}}",
            "otp",
        ),
        ("rules: [{match: '*:**.pin', sensitive: false}]", "back.pin"),
        (
            "declined: {gate: [{secret.shown/back.pin: no secret}]}",
            "back.pin",
        ),
        (
            "declined: {'*': [{secret.shown/env_vars.value: no secret}]}",
            "env_vars.value",
        ),
        (
            "declined: {gate: [{secret.shown/env_vars: no secret}]}",
            "env_vars.value",
        ),
        (
            "resources: {gate: {attributes: {otp: {rename: code}}}}\ndeclined: {gate: [{secret.shown/otp: no secret}]}",
            "code",
        ),
    ] {
        let project = gates("");
        lock(&project);
        map(&project, lines);
        for flags in ["", " --lock model.yaml"] {
            assert_eq!(
                hides(&project, flags, address),
                [false; 2],
                "{lines}{flags}"
            );
            assert_eq!(
                hides(&project, flags, "root_key"),
                [true; 2],
                "{lines}{flags}"
            );
        }
        assert!(!notes(&project).contains("no such question"), "{lines}");
    }
    let misspelled = gates("declined: {gate: [{secret.shown/opt: no secret}]}");
    assert_has(
        &notes(&misspelled),
        &["gate: secret.shown/opt", "no such question"],
    );
}

#[test]
fn another_name_or_type_does_not_show_the_value() {
    let lines = "resources: {gate: {attributes: {otp: {rename: code}, front: {type: json}}}}";
    let project = gates(lines);
    for address in ["code", "front"] {
        assert_eq!(hides(&project, "", address), [true; 2], "{address}");
    }
}

#[test]
fn what_identifies_an_object_stays_visible_and_a_lookup_stays() {
    let lines = "resources: {gate: {import: '{cookie}/{seed}', derived: {label: '{front.pin}'}, data_sources: {one: {by: [otp]}}}}";
    let project = gates(lines);
    assert_eq!(hides(&project, "", "seed"), [false; 2]);
    assert_eq!(hides(&project, "", "front.pin"), [false; 2]);
    assert_eq!(hides(&project, "", "otp"), [true; 2]);
    let source = &project.json("model")["data_sources"]["yard_gate"];
    assert_eq!(source["search"]["by"], json!(["otp"]));
}

#[test]
fn the_members_of_a_list_with_requests_of_its_own_are_hidden() {
    let paths = r##"paths:
  /gates/{cookie}/guards:
    parameters: [{name: cookie, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        "200":
          description: Done
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Guard"}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Guard"}}}}
      responses: {"204": {description: Done}}
  /gates/{cookie}/guards/{seed}:
    parameters:
      - {name: cookie, in: path, required: true, schema: {type: string}}
      - {name: seed, in: path, required: true, schema: {type: string}}
    delete: {responses: {"204": {description: Done}}}
"##;
    let guard = "    Guard: {type: object, required: [seed], properties: {seed: {type: string}, pin: {type: string}}}\n";
    let lines = "resources: {gate: {members: {guards: {key: seed, list: 'GET /gates/{cookie}/guards', \
        add: 'POST /gates/{cookie}/guards', remove: 'DELETE /gates/{cookie}/guards/{guards.seed}'}}}}";
    let project = gates(lines);
    project.write(
        "openapi.yaml",
        &(DOCUMENT.replacen("paths:\n", paths, 1) + guard),
    );
    let sheet = project.text("review gate");
    let is_hidden = |address| {
        sheet
            .lines()
            .any(|line| line.contains(address) && line.contains("sensitive"))
    };
    assert_has(&sheet, &["guards.seed:"]);
    assert!(
        is_hidden("guards.pin:") && !is_hidden("guards.seed:"),
        "{sheet}"
    );
}

#[test]
fn a_lock_is_stable_and_a_newly_hidden_value_is_reported() {
    let project = gates("declined: {gate: [{secret.shown/back.pin: no secret}]}");
    lock(&project);
    let again = project.output("model --lock model.yaml", 0);
    assert_eq!(String::from_utf8_lossy(&again.stderr), "");
    assert_eq!(
        String::from_utf8_lossy(&again.stdout),
        project.read("model.yaml")
    );

    map(&project, "rules: [{match: '*:root_key', sensitive: false}]");
    lock(&project);
    map(&project, "");
    let diff = project.output("diff model.yaml --format json", 3).stdout;
    let diff: Value = serde_json::from_slice(&diff).expect("JSON");
    let is_reported = |change: &Value| {
        change["attribute"] == "root_key" && change.to_string().contains("is now sensitive")
    };
    assert!(elements(&diff["changes"]).iter().any(is_reported), "{diff}");
}

#[test]
fn the_key_of_another_type_is_no_secret() {
    let document = include_str!(
        "../../scenarios/apply/secrets/qualified-identifier-key-is-not-a-secret/openapi.yaml"
    );
    let model = crate::generation::golden::model_of(document.to_owned(), None, "acme");
    assert!(!model.resources["acme_shelf"].attributes["warehouse_acme_key"].sensitive);
}
