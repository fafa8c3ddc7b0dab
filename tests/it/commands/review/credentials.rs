//! The questions about key material, a key's prefix, and a provider without a credential.

use super::types::{KILNS, MAPPING, project};
use crate::commands::{Project, assert_has, elements};
use serde_json::{Value, json};

fn questions(project: &Project, name: &str, kind: &str) -> Vec<Value> {
    let sheets = project.json(&format!("review {name}"));
    let mut all = elements(&sheets["sheets"][0]["questions"]).to_vec();
    all.retain(|question| text(&question["id"]).starts_with(kind));
    all
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

fn add_line(project: &Project, line: &Value) {
    project.write("mapping.yaml", &format!("{MAPPING}{}\n", text(line)));
}

fn with_scheme(description: &str) -> Project {
    let scheme = json!({"type": "apiKey", "in": "header", "name": "Authorization", "description": description});
    project(
        &format!("{KILNS}  securitySchemes: {{key: {scheme}}}\nsecurity: [{{key: []}}]\n"),
        MAPPING,
    )
}

#[test]
fn a_demanded_prefix_is_a_question_whose_repair_sends_it() {
    for (description, prefix) in [
        ("A key with required prefix \"Token\"", "Token "),
        ("Send `Authorization: Kiln-Key <key>`.", "Kiln-Key "),
        ("The format is `Token token=YOUR_KEY`.", "Token token="),
        (
            "Format: `Token {key}`\n\nOld keys expire automatically",
            "Token ",
        ),
        ("It uses the Bearer scheme.", "Bearer "),
    ] {
        let kilns = with_scheme(description);
        let asked = questions(&kilns, "provider", "credential.prefix");
        assert_eq!(asked.len(), 1, "{description}");
        add_line(&kilns, &asked[0]["repair"][0]);
        let sheet = kilns.text("review");
        assert_has(&sheet, &[&format!("\"Authorization: {prefix}{{")]);
        assert!(!sheet.contains("[credential."), "{sheet}");
    }
}

#[test]
fn a_draft_has_the_demanded_prefix() {
    let kilns = with_scheme("Send `Authorization: Kiln-Key <key>`.");
    kilns.text("init --force");
    let sheet = kilns.text("review");
    assert_has(&sheet, &["\"Authorization: Kiln-Key {"]);
    assert!(!sheet.contains("[credential."), "{sheet}");
}

#[test]
fn other_descriptions_demand_no_prefix() {
    for description in [
        "Token of your account.",
        "Keys have the prefix `sk_`.",
        "Send it without the Bearer prefix.",
        "Send `Authorization: KEY` with each request.",
    ] {
        let asked = questions(&with_scheme(description), "provider", "credential.");
        assert!(asked.is_empty(), "{description}");
    }
}

#[test]
fn a_provider_without_a_credential_is_asked_about_until_the_mapping_answers() {
    let kilns = project(KILNS, MAPPING);
    let asked = questions(&kilns, "provider", "credential.none");
    let example = json!("provider: {auth: {token: {to: bearer}}, extra_headers: true}");
    assert_has(text(&asked[0]["message"]), &[text(&example)]);
    for line in [&example, &asked[0]["dismissal"]] {
        add_line(&kilns, line);
        assert!(
            questions(&kilns, "provider", "credential.").is_empty(),
            "{line}"
        );
    }
    let notes = kilns.output("coverage", 0).stderr;
    assert!(!String::from_utf8_lossy(&notes).contains("`declined`"));
}

#[test]
fn the_scheme_of_an_unused_login_does_not_show_how_to_authenticate() {
    let mut document: serde_json::Value = serde_yaml::from_str(KILNS).expect("YAML");
    document["components"]["securitySchemes"] =
        json!({"basic": {"type": "http", "scheme": "basic"}});
    let login = json!({"security": [{"basic": []}], "responses": {"204": {"description": "Done"}}});
    document["paths"]["/device-login"] = json!({"post": login});
    let kilns = project(&document.to_string(), MAPPING);
    let asked = questions(&kilns, "provider", "credential.none");
    assert_has(
        text(&asked[0]["message"]),
        &["only operations that it does not use"],
    );
}

#[test]
fn coverage_lists_the_questions_about_credentials_until_they_are_dismissed() {
    for kilns in [
        project(KILNS, MAPPING),
        with_scheme("It uses the Bearer scheme."),
    ] {
        let asked = questions(&kilns, "provider", "credential.");
        let coverage = kilns.json("coverage");
        assert_eq!(coverage["provider_questions"], json!(asked));
        assert!(!coverage["questions"].to_string().contains("credential."));
        let headline = format!("provider: {}", text(&asked[0]["message"]));
        for command in ["coverage", "coverage --format markdown"] {
            assert_has(&kilns.text(command), &[&headline]);
        }
        add_line(&kilns, &asked[0]["dismissal"]);
        assert_eq!(kilns.json("coverage")["provider_questions"], json!([]));
    }
}
