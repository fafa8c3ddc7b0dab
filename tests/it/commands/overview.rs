//! What `gen provider` and `gen init` print, and that the reasons for unused operations are true of the document.

use super::{Project, assert_has};
use serde_json::{Value as Json, json};

const DOCUMENT: &str = include_str!("overview.yaml");

fn document() -> Json {
    serde_yaml::from_str(DOCUMENT).expect("YAML")
}

/// The document with only the paths that begin with one of `prefixes`.
fn with_paths(prefixes: &[&str]) -> Json {
    let mut document = document();
    let paths = document["paths"].as_object_mut().expect("paths");
    paths.retain(|path, _| prefixes.iter().any(|prefix| path.starts_with(prefix)));
    document
}

fn project(prefixes: &[&str]) -> Project {
    Project::new(&with_paths(prefixes).to_string())
}

const TYPES: &str = "
  Endpoint     https://api.acme.example/v1
  Credentials  ACME_TOKEN

  acme_crate  create read update delete import
  acme_order  create read        delete import
  Data sources: crate, order
";

#[test]
fn both_commands_name_the_types_the_decisions_and_one_next_command() {
    let project = project(&["/crates", "/orders"]);
    let generated = project.text("provider --out out --sdk 1 --name acme");
    let options = "--spec openapi.yaml --name acme";
    assert!(
        generated.starts_with(&format!("Generated provider acme in out{TYPES}")),
        "{generated}"
    );
    let decisions = |options: &str| {
        format!(
            "\nDecide before release:
  1. acme_order: any change replaces the object.
     gen review order{options}
  2. The registry address acme/acme is a placeholder.
     Set `provider.registry` in the mapping.\n\n"
        )
    };
    let end = format!(
        "{}Next: gen review {options}\n",
        decisions(&format!(" {options}"))
    );
    assert!(generated.ends_with(&end), "{generated}");

    let drafted = project.text("init");
    assert!(
        drafted.starts_with("Drafted provider acme in mapping.yaml\n"),
        "{drafted}"
    );
    assert_has(
        &drafted,
        &[TYPES, &decisions(""), "Next: gen review crate\n"],
    );
}

#[test]
fn questions_beyond_the_fifth_lead_to_their_sheet() {
    let mut document = with_paths(&["/crates"]);
    for letter in 'a'..='g' {
        document["components"]["schemas"]["Crate"]["properties"][format!("{letter}_zone")] =
            json!({"type": "string", "description": "It cannot be changed."});
    }
    let project = Project::new(&document.to_string());
    assert_has(
        &project.text("provider --out out --sdk 1"),
        &["  6. 2 more questions, about acme_crate.\n     gen review crate --spec openapi.yaml\n"],
    );
}

#[test]
fn a_name_that_is_only_a_fallback_is_the_first_decision() {
    let mut document = with_paths(&["/crates"]);
    document["info"]["title"] = json!("FastAPI");
    document["servers"] = json!([]);
    for command in ["provider --out out --sdk 1", "init"] {
        let text = Project::new(&document.to_string()).text(command);
        assert_has(
            &text,
            &["  1. The document names no product", "`--name NAME`"],
        );
    }
}

#[test]
fn the_copy_of_the_sdk_is_counted_apart() {
    let project = project(&["/crates"]);
    let text = project.text("provider --out out --sdk vendored");
    let line = text.lines().find(|line| line.contains("files written"));
    let own: usize = line
        .and_then(|line| line.split_whitespace().next()?.parse().ok())
        .expect(&text);
    assert!(own < 60, "{text}");
    assert_has(&text, &["files of the SDK written to vendored-sdk/"]);
    assert_has(&text, &["`gen test", "runs the provider on a mock"]);
}

#[test]
fn a_put_beside_the_chosen_patch_is_no_loss() {
    let project = project(&["/crates"]);
    let text = project.text("provider --out out --sdk 1 --strict");
    assert!(!text.contains("unused"), "{text}");
    project.text("coverage --strict");
    project.write("mapping.yaml", "lint: {unused_operations: error}");
    project.text("model");
}

#[test]
fn a_provider_without_resources_says_why_and_is_not_sent_to_their_test() {
    let only_reads = project(&["/colours"]).text("provider --out out --sdk 1");
    assert_has(
        &only_reads,
        &[
            "No resources: the document has only reads.",
            "Next: gen install",
        ],
    );
    let unpaired = project(&["/colours", "/tickets"]).text("provider --out out --sdk 1");
    assert_has(
        &unpaired,
        &[
            "No resources: a resource needs",
            "\n    POST /tickets: ",
            "under `resources`",
        ],
    );
}

#[test]
fn repeated_warnings_are_one_and_follow_the_result() {
    let mut document = with_paths(&["/orders"]);
    for (name, kind) in [
        ("a", "float"),
        ("b", "text"),
        ("c", "bool"),
        ("d", "datetime"),
    ] {
        document["components"]["schemas"]["Crate"]["properties"][name] =
            json!({"type": format!("{kind}32")});
    }
    let project = Project::new(&document.to_string());
    let both = |words: &str| {
        let path = project.0.path().join("both");
        let file = std::fs::File::create(path).expect("a file");
        let mut command = project.command(words);
        let status = command
            .stdout(file.try_clone().expect("a file"))
            .stderr(file)
            .status();
        assert!(status.expect("gen runs").success());
        project.read("both")
    };
    let text = both("provider --out out --sdk 1");
    let (_, below) = text.split_once("files written").expect(&text);
    let last = text.lines().next_back().expect("a line");
    assert!(last.starts_with("Next: gen review"), "{text}");
    assert_eq!(below.matches("warning[G105]").count(), 1, "{text}");
    assert_has(below, &["3 more like it, about text32, bool32, datetime32"]);
    let verbose = both("provider --out out --verbose");
    assert_eq!(verbose.matches("warning[G105]").count(), 4, "{verbose}");
}

fn response_type(operation: &Json) -> &Json {
    &operation["responses"]["200"]["content"]["application/json"]["schema"]["type"]
}

fn has_media(body: &Json, name: &str) -> bool {
    body["content"].get(name).is_some()
}

/// Whether the document shows what a kind of reason states about an operation of the path item.
type Claim = fn(operation: &Json, item: &Json) -> bool;

const CLAIMS: [(&str, Claim); 11] = [
    ("is updated by `PATCH", |_, item| item["patch"].is_object()),
    ("it returns 201 Created", |one, _| {
        one["responses"]["201"].is_object()
    }),
    ("no read or delete of it was found", |_, item| {
        item["get"].is_null() && item["delete"].is_null()
    }),
    ("no resource uses this POST", |one, item| {
        *one == item["post"] && one["responses"]["201"].is_null()
    }),
    ("no resource uses this DELETE", |one, item| {
        *one == item["delete"]
    }),
    ("it takes a list", |one, _| {
        one["requestBody"]["content"]["application/json"]["schema"]["type"] == "array"
    }),
    ("XML is not supported", |one, _| {
        has_media(&one["requestBody"], "application/xml")
    }),
    ("it returns `image/png`", |one, _| {
        has_media(&one["responses"]["200"], "image/png")
    }),
    ("has no JSON schema", |one, _| response_type(one).is_null()),
    ("it returns a value that is not an object", |one, _| {
        response_type(one) == "string"
    }),
    ("no data source reads it", |one, _| {
        [json!("object"), json!("array")].contains(response_type(one))
    }),
];

#[test]
fn each_kind_of_reason_is_true_of_the_document() {
    let (document, model) = (document(), Project::new(DOCUMENT).json("model"));
    let mut unseen = Vec::from(CLAIMS.map(|(words, _)| words));
    for skipped in model["skipped"].as_array().expect("a list") {
        let [subject, reason] = ["subject", "reason"].map(|key| skipped[key].as_str().expect(key));
        let Some((method, path)) = subject.split_once(' ') else {
            continue;
        };
        let item = &document["paths"][path];
        let claim = CLAIMS.iter().find(|(words, _)| reason.contains(words));
        let (words, holds) = claim.unwrap_or_else(|| panic!("{subject}: no claim for: {reason}"));
        assert!(
            holds(&item[method.to_lowercase()], item),
            "{subject}: {reason}"
        );
        unseen.retain(|other| other != words);
    }
    assert_eq!(unseen, [""; 0], "{:#}", model["skipped"]);
}
