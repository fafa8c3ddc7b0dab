//! What `gen` decides and prints for an old provider.

use super::{ENDPOINT, OLD, assert_has, mapping, project};
use serde_json::{Value as Json, json};
use std::fs;
use std::os::unix::fs::PermissionsExt as _;

fn names(model: &Json, kind: &str) -> Vec<String> {
    model[kind]
        .as_object()
        .into_iter()
        .flat_map(|all| all.keys().cloned())
        .collect()
}

#[test]
fn a_type_that_both_have_stays_until_it_is_taken_over() {
    let project = project("{}");
    let model = project.result(&format!("model --beside {OLD}"), 0);
    assert_eq!(names(&model, "resources"), ["kiosk_widget"]);
    assert!(!names(&model, "data_sources").contains(&"kiosk_cards".to_owned()));

    project.write(
        "mapping.yaml",
        &mapping(ENDPOINT, "resources: {card: {takes_over: framework}}"),
    );
    let model = project.result("model", 0);
    assert_eq!(names(&model, "resources"), ["kiosk_card", "kiosk_widget"]);
    assert!(!names(&model, "data_sources").contains(&"kiosk_cards".to_owned()));

    project.write(
        "mapping.yaml",
        &mapping("takes_over: [data.kiosk_cards]", ""),
    );
    assert!(names(&project.result("model", 0), "data_sources").contains(&"kiosk_cards".to_owned()));
}

#[test]
fn the_states_of_a_moved_type_get_no_upgrade_from_the_lock() {
    let moved =
        "{at: /cards, takes_over: framework, import: '{id}', attributes: {size: {type: string}}}";
    // It was prepared under its old name, or was served under another.
    for before in ["card: {import: '{id}'}", "ticket: /cards"] {
        let project = project(&mapping(ENDPOINT, &format!("resources: {{{before}}}")));
        project.install();
        project.write(
            "mapping.yaml",
            &mapping(ENDPOINT, &format!("resources: {{card: {moved}}}")),
        );
        let changes = project.result("install --mirror mirror", 0)["changes"].to_string();
        assert_has(&changes, &["is now generated"]);
        let model =
            fs::read_to_string(project.install().with_file_name("model.yaml")).expect("a model");
        let model: Json = serde_yaml::from_str(&model).expect("YAML");
        assert_eq!(
            model["resources"]["kiosk_card"]["schema_version"], 0,
            "{before}"
        );
    }
}

#[test]
fn a_move_that_breaks_is_a_breaking_change_once_and_so_is_the_way_back() {
    let project = project(&mapping(ENDPOINT, ""));
    project.write("versions.tf", "terraform {\nrequired_providers {\nkiosk = { source = \"acme/kiosk\", version = \"2.7.0\" }\n}\n}\n");
    let install = || project.text("install --mirror mirror --out versions.tf", 0);
    assert_has(
        &install(),
        &["acme/kiosk 2.7.1", "ignore these arguments", "`region`"],
    );
    project.write(
        "mapping.yaml",
        &mapping(ENDPOINT, "resources: {card: {takes_over: framework}}"),
    );
    assert_has(
        &install(),
        &[
            "breaking change: resource `kiosk_card`: `points` was removed",
            "acme/kiosk 2.7.2",
        ],
    );
    assert!(!install().contains("breaking"));
    project.write(
        "mapping.yaml",
        &mapping(
            ENDPOINT,
            "resources: {crad: {at: /cards, takes_over: framework}}",
        ),
    );
    assert_has(&project.text("model", 0), &["did you mean `kiosk_card`?"]);
    project.write("mapping.yaml", &mapping(ENDPOINT, ""));
    assert_has(
        &install(),
        &[
            "`kiosk_card` is now the old provider's",
            "import the object again",
        ],
    );
}

#[test]
fn the_documents_server_is_the_default_only_if_the_mapping_has_the_old_endpoint() {
    let project = project(&mapping("", ""));
    assert_has(
        &project.text("model", 0),
        &["may not be the one that the old provider uses"],
    );
    assert_eq!(project.result("model", 0)["endpoint"]["default"], "");
    project.write("mapping.yaml", &mapping(ENDPOINT, ""));
    assert_eq!(
        project.result("model", 0)["endpoint"]["default"],
        "https://api.acme.example"
    );
}

#[test]
fn the_diff_lists_the_old_types_and_what_a_move_would_break() {
    let project = project(&mapping(ENDPOINT, ""));
    let diff = project.result("diff", 0);
    let remaining = diff["remaining"].as_array().expect("a list");
    let distances = Vec::from_iter(
        remaining
            .iter()
            .map(|one| one["differences"].as_u64().unwrap_or(u64::MAX)),
    );
    assert!(distances.is_sorted() && distances[0] < u64::MAX, "{diff}");
    let has = |diff: &Json, kind: &str, name: &str| {
        let mut all = diff["remaining"].as_array().into_iter().flatten();
        all.any(|one| one["kind"] == kind && one["name"] == name)
    };
    assert!(has(&diff, "resource", "kiosk_card") && has(&diff, "function", "label"));
    assert_has(
        &project.text("diff", 0),
        &["`kiosk_widget` was added", "resource `kiosk_card`: "],
    );

    project.write(
        "mapping.yaml",
        &mapping(ENDPOINT, "resources: {card: {takes_over: framework}}"),
    );
    let diff = project.result("diff", 3);
    assert!(!has(&diff, "resource", "kiosk_card") && has(&diff, "data source", "kiosk_cards"));
    let mut breaking = diff["changes"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|one| one["breaking"] == true);
    assert!(breaking.all(|one| one["name"] == "kiosk_card"), "{diff}");

    project.write("mapping.yaml", "{}");
    assert_has(&project.text("diff", 2), &["nothing to compare with"]);
}

#[test]
fn a_draft_takes_over_nothing() {
    let project = project("");
    project.run(&format!("init --force --beside {OLD}"), 0);
    let draft = fs::read_to_string(project.path("mapping.yaml")).expect("a draft");
    assert_has(
        &draft,
        &["# takes_over: framework", &format!("executable: {OLD}")],
    );
    assert_eq!(
        names(&project.result("model", 0), "resources"),
        ["kiosk_widget"]
    );
}

#[test]
fn mistakes_in_the_mapping_are_shown_where_they_are() {
    let project = project("");
    for (beside, message) in [
        (
            "arguments: {endpiont: endpoint}",
            "did you mean `endpoint`?",
        ),
        (
            "arguments: {endpoint: files_endpiont}",
            "did you mean `files_endpoint`?",
        ),
        (
            "arguments: {endpoint: '{endpoint'}",
            "is not an argument or an environment variable",
        ),
        (
            "arguments: {endpoint: headers}",
            "a `map(string)` cannot give the value of a `string`",
        ),
        (
            "takes_over: [data.kiosk_crads]",
            "did you mean `data.kiosk_cards`?",
        ),
        (
            "takes_over: [kiosk_card]",
            "a resource needs `takes_over` in its own entry",
        ),
        (
            "platforms: {linux_x64: old}",
            "a platform such as `linux_amd64`",
        ),
        ("platforms: {linux_arm64: absent}", "cannot read"),
        (
            "platforms: {linux_arm64: {file: 'https://acme.example/old.zip'}}",
            "sha256",
        ),
        ("arguments: {max_retries: insecure}", "a `bool` cannot give"),
        (
            "arguments: {endpoint.host: region}",
            "not an entry of a map",
        ),
        ("licence: absent", "cannot read"),
    ] {
        project.write("mapping.yaml", &mapping(beside, ""));
        assert_has(&project.text("model", 1), &[message, "mapping.yaml:3"]);
    }
}

#[test]
fn a_file_that_is_not_a_provider_is_named() {
    let project = project("{}");
    for (name, script, mode, message) in [
        ("text", "words", 0o644, "Permission denied"),
        (
            "chatty",
            "#!/bin/sh\nprintf '\\033[31mhello\\n'; exec sleep 600",
            0o755,
            "instead of a provider's handshake",
        ),
        (
            "failing",
            "#!/bin/sh\necho no library >&2; exit 7",
            0o755,
            "(exit status: 7): no library",
        ),
        (
            "plain",
            "#!/bin/sh\necho '1|5|unix|socket|grpc|'",
            0o755,
            "it offers no TLS",
        ),
    ] {
        project.write(name, script);
        fs::set_permissions(project.path(name), fs::Permissions::from_mode(mode)).expect("a mode");
        let text = project.text(&format!("install --mirror mirror --beside {name}"), 1);
        assert_has(&text, &[&format!("the old provider `{name}`"), message]);
        assert!(!text.contains('\u{1b}') && !project.path("mirror").exists());
    }
    assert_has(
        &project.text("model --beside absent", 1),
        &["`absent` is missing"],
    );
}

#[test]
fn a_model_runs_nothing() {
    let project = project(&mapping(ENDPOINT, ""));
    project.run("provider --out crate", 0);
    fs::remove_file(project.path(OLD)).expect("removed");
    let mut replay = std::process::Command::new(tests::build::program("gen"));
    replay.args(["provider", "--model", "crate", "--out", "crate", "--check"]);
    assert!(
        replay
            .current_dir(project.path(""))
            .output()
            .expect("gen runs")
            .status
            .success()
    );
}

#[test]
fn another_old_executable_is_another_version() {
    let project = project(&mapping(ENDPOINT, ""));
    project.write("LICENSE.txt", "Terms");
    let first = project.install();
    assert!(first.with_file_name("beside/LICENSE.txt").is_file());
    assert_eq!(
        project.result("install --mirror mirror --locked", 0)["written"],
        json!(false)
    );

    let copy = fs::read(project.path(OLD)).expect("an executable");
    fs::remove_file(project.path(OLD)).expect("removed");
    fs::write(project.path("longer"), [&copy[..], b"\0"].concat()).expect("written");
    // A file that this process has written may still be open in a child that another test is starting.
    let mut install = std::process::Command::new("install");
    assert!(
        install
            .args(["longer", OLD])
            .current_dir(project.path(""))
            .status()
            .expect("it runs")
            .success()
    );
    assert_ne!(project.install(), first);

    project.write(
        "mapping.yaml",
        "provider: {name: kiosk, registry: acme/kiosk}",
    );
    assert_has(
        &project.text("install --mirror mirror --verbose", 0),
        &[OLD, "resource `kiosk_stand` was removed"],
    );
}

#[test]
fn only_a_source_for_the_host_keeps_the_documents_server() {
    let project = project("");
    let mut document: Json = std::fs::read_to_string(project.path("openapi.yaml"))
        .expect("a document")
        .parse()
        .expect("JSON");
    let variables = json!({"host": {"default": "api.acme.example"}, "stage": {"default": "v1"}});
    document["servers"] = json!([{"url": "https://{host}/{stage}", "variables": variables}]);
    project.write("openapi.yaml", &document.to_string());
    for (variable, default) in [("host", "https://{host}/{stage}"), ("stage", "/{stage}")] {
        let arguments = format!("arguments: {{{variable}: relay_name}}");
        project.write("mapping.yaml", &mapping(&arguments, ""));
        assert_eq!(project.result("model", 0)["endpoint"]["default"], default);
    }
}

#[test]
fn an_import_does_not_ignore_the_old_providers_endpoint() {
    let project = project(&mapping(
        "arguments: {endpoint: env:PATH}",
        "  endpoint: http://127.0.0.1:1\n",
    ));
    assert_has(
        &project.text("import --out found", 1),
        &["PATH is set", "KIOSK_ENDPOINT"],
    );
}
