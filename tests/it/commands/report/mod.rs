//! `gen report`. `tests/it/live/html_report.rs` has the tests with a real record of a live test.

mod browser;

use super::project::run;
use super::{Project, assert_has};
use serde_json::{Value, json};

const MARINA: &str = include_str!("marina.yaml");
const PAGE: &str = "report.html";
const HOSTILE: &str =
    "</script></style><img src=x onerror=\"document.title='run'\"> \u{202e}`<b>` '&";

const PLANTED: &str = "\
version: 7
resources:
  boat: {at: /boats, attributes: {name: {replace: true}}}
  locker: {at: /lockers, attributes: {pin: {sensitive: false}}}
  owner: {at: /owners, on_destroy: forget}
";
const RECORD: &str = "\
format: 1
resources:
  marina_berth: {'(object)': {create: proven, update: failed}, length: {update: failed}}
  marina_lease: {'(object)': {create: proven}, note: {remove: accepted}}
";
const OVERRIDES: &str = "rules: [{match: 'lease:note', accept: {remove: the office keeps notes}}]";

/// The page of the type with this address.
pub(super) fn sheet<'p>(page: &'p str, address: &str) -> &'p str {
    between(page, &format!("<article id=\"{address}\""), "</article>")
}

/// One list of the first page.
fn concern<'p>(page: &'p str, key: &str) -> &'p str {
    between(page, &format!("id=\"concern-{key}\""), "</details>")
}

fn between<'p>(page: &'p str, start: &str, end: &str) -> &'p str {
    let (_, rest) = page.split_once(start).expect(start);
    rest.split_once(end).expect(end).0
}

fn page(project: &Project) -> String {
    project.text("report");
    project.read(PAGE)
}

fn write_failure(project: &Project, evidence: &Value) {
    let failures = json!({"format": 1, "resources": {"marina_berth": [evidence]}});
    project.write("live.failures.json", &failures.to_string());
}

/// Everything is accepted but the last change of `owner`, and most other types have one fault.
fn planted(document: &str) -> Project {
    let project = Project::new(document);
    project.write("mapping.yaml", &PLANTED.replace(", on_destroy: forget", ""));
    project.text("review --accept --all");
    project.write("mapping.yaml", PLANTED);
    project.write("live.record.yaml", RECORD);
    project.write("overrides.yaml", OVERRIDES);
    let evidence = json!({
        "check": "update", "argument": "length", "detail": "the server has stored another value",
        "sent": "12.5", "stored": "13",
    });
    write_failure(&project, &evidence);
    project
}

/// Has [`HOSTILE`] in the document, in a server's response, and in the reasons of the mapping and the overrides.
fn hostile() -> Project {
    let text = json!(HOSTILE).to_string();
    let mut document = MARINA.replace("[Leases]", &format!("[{text}]"));
    for sentence in [
        "The full name.",
        "Remind the owner to pay",
        "A registered boat.",
    ] {
        document = document.replace(sentence, &text);
    }
    let project = planted(&document.replace("[sail, motor]", &format!("[sail, {text}]")));
    let dismissal = format!("declined: {{crane: [{{state.unawaited: {text}}}]}}");
    project.write("mapping.yaml", &format!("{PLANTED}{dismissal}"));
    let overrides = OVERRIDES.replace("the office keeps notes", &text);
    project.write("overrides.yaml", &overrides);
    let mut evidence = json!({"repairs": [HOSTILE]});
    for field in [
        "check", "argument", "detail", "request", "response", "sent", "stored",
    ] {
        evidence[field] = json!(HOSTILE);
    }
    write_failure(&project, &evidence);
    project
}

#[test]
fn the_first_page_names_each_fault_and_its_type() {
    let page = page(&planted(MARINA));
    assert_has(&page, &["Not ready for a release", "6 of 7 types reviewed"]);
    for (key, name, words) in [
        ("failed", "berth", "the server has stored another value"),
        ("changed", "owner", "destroy"),
        ("questions", "crane", "Should apply wait for it?"),
        ("secrets", "locker", "<code>pin</code>"),
        ("waived", "lease", "the office keeps notes"),
        ("mapped-replacing", "boat", "<code>name</code>"),
    ] {
        let list = concern(&page, key);
        assert_has(list, &[&format!("href=\"#marina_{name}\""), words]);
        assert_eq!(list.matches("<li>").count(), 1, "{list}");
    }
    assert!(!page.contains("concern-unreviewed"));
}

#[test]
fn a_type_has_its_evidence_its_requests_and_the_text_of_the_document() {
    let page = page(&planted(MARINA));
    assert_has(
        sheet(&page, "marina_berth"),
        &[
            "Sent</dt><dd class=\"code\">12.5<",
            "Stored</dt><dd class=\"code\">13<",
            "gen test berth --live URL --record",
            "PATCH /berths/{id}",
            "The longest boat that fits.",
        ],
    );
    assert_has(
        &page,
        &[
            "data-from=\"marina_lease\" data-to=\"marina_boat\"",
            "The provider uses 27 of 29 operations",
        ],
    );
    for link in page.split("<a href=\"#").skip(1) {
        let id = link.split('"').next().expect("an id");
        let target = format!(" id=\"{id}\"");
        assert_eq!(page.matches(&target).count(), 1, "{id}");
    }
}

#[test]
fn a_shown_secret_inside_a_computed_object_is_listed() {
    let lock = "lock: {type: object, readOnly: true, properties: {password: {type: string}}}";
    let document = MARINA.replace(
        "        pin: {",
        &format!("        {lock}\n        pin: {{"),
    );
    let project = Project::new(&document);
    assert!(!page(&project).contains("concern-secrets"));
    project.write(
        "mapping.yaml",
        "rules: [{match: 'locker:lock.password', sensitive: false}]",
    );
    assert_has(concern(&page(&project), "secrets"), &["lock.password"]);
}

#[test]
fn a_breaking_change_is_listed_also_for_a_type_that_is_gone() {
    let project = Project::new(MARINA);
    let mapping = "version: 7\nprovider: {registry: harbour/marina}\n";
    project.write("mapping.yaml", mapping);
    project.release("1.2.0");
    let changes = "ignore: [crane]\nrules: [{match: 'owner:email', ignore: true}]";
    project.write("mapping.yaml", &format!("{mapping}{changes}"));
    let page = page(&project);
    assert_has(&page, &["Last release: 1.2.0"]);
    assert_has(
        concern(&page, "breaking"),
        &["<code>marina_crane</code>", "<code>email</code>"],
    );
    assert_has(sheet(&page, "marina_owner"), &["Breaking: "]);
}

#[test]
fn the_commands_of_the_page_do_what_they_say() {
    let project = planted(MARINA);
    let before = page(&project);
    for (address, label) in [("marina_crane", "Repair it"), ("marina_owner", "Accept it")] {
        let start = format!("{label}</dt><dd class=\"command\">gen ");
        let words = between(sheet(&before, address), &start, "</dd>");
        run(&project, "", words, 0);
    }
    let after = page(&project);
    assert!(!after.contains("concern-questions"));
    assert_has(sheet(&after, "marina_owner"), &["Review: accepted"]);
}

#[test]
fn foreign_text_stays_text() {
    let page = page(&hostile());
    assert!(page.matches("&lt;img src").count() > 12);
    for forbidden in ["<img", "<b>", "\u{202e}", "://"] {
        assert!(!page.contains(forbidden), "{forbidden}");
    }
    for end in ["</script>", "</style>"] {
        assert_eq!(page.matches(end).count(), 1, "{end}");
    }
}

#[test]
fn no_secret_of_the_inputs_or_the_environment_appears() {
    let password = "password: {type: string, writeOnly: true, example: hunter1, default: hunter2}";
    let document = MARINA
        .replace(
            "        pin: {",
            &format!("        {password}\n        pin: {{"),
        )
        .replace("https://marina", "https://robot:hunter3@marina");
    let project = Project::new(&document);
    project.text("review --accept --all");
    project.write(
        "mapping.yaml",
        "version: 7\nprovider: {headers: {X-Api-Key: hunter4}}\nresources: {locker: {at: /lockers, attributes: {pin: {const: hunter5}}}}",
    );
    project.write(
        "overrides.yaml",
        "resources: {marina_locker: {create: {password: hunter6}}}",
    );
    let mut command = project.command("report");
    let output = command.env("MARINA_TOKEN", "hunter7").output();
    assert!(output.expect("gen runs").status.success());
    let page = project.read(PAGE);
    assert_has(&page, &["password", "X-Api-Key"]);
    let leaks: Vec<&str> = page
        .lines()
        .filter(|line| line.contains("hunter"))
        .collect();
    assert_eq!(leaks, [""; 0]);
}

#[test]
fn the_page_is_the_same_in_every_folder_and_replaces_only_itself() {
    let (first, second) = (planted(MARINA), planted(MARINA));
    assert_eq!(page(&first), page(&second));
    assert_eq!(
        first.json("report --out public/index.html"),
        json!({"report": "public/index.html", "ready": false})
    );
    assert_eq!(first.read("public/index.html"), page(&first));
    assert_has(&first.error("report --strict"), &["must be ready"]);
    assert_has(
        &first.error("report --out mapping.yaml"),
        &["did not write it"],
    );
    assert_eq!(first.read("mapping.yaml"), PLANTED);
    first.write("live.record.yaml", "format: 99");
    assert_has(&first.error("report"), &["live.record.yaml"]);
    first.write("live.record.yaml", RECORD);
    first.write("live.failures.json", "{");
    assert_has(&first.error("report"), &["live.failures.json", "delete it"]);
}
