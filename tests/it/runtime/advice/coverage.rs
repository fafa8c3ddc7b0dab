//! No line is suggested without a test.

use std::path::Path;

/// The path and the text of each Rust file below a folder of the workspace, without tests.
fn sources(folder: &str) -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let entries = std::fs::read_dir(root.join(folder)).expect(folder);
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let files = names
        .filter(|name| !name.contains("tests"))
        .flat_map(|name| {
            let path = format!("{folder}/{name}");
            match std::fs::read_to_string(root.join(&path)) {
                Ok(text) => vec![(path, text.split("mod tests {").next().unwrap().to_owned())],
                Err(_) => sources(&path),
            }
        });
    files.collect()
}

/// In snake case.
fn variants(source: &str, name: &str) -> Vec<String> {
    let (_, body) = source.split_once(&format!("enum {name} {{")).expect(name);
    let lines = body.lines().take_while(|line| *line != "}").map(str::trim);
    let snake = |line: &str| {
        let letters = line.chars().take_while(char::is_ascii_alphabetic);
        let letters = letters.map(|one| match one.is_ascii_uppercase() {
            true => format!("_{}", one.to_ascii_lowercase()),
            false => one.to_string(),
        });
        String::from_iter(letters)[1..].to_owned()
    };
    lines
        .filter(|line| line.starts_with(char::is_uppercase))
        .map(snake)
        .collect()
}

#[test]
fn each_row_of_the_providers_advice_has_a_test_and_a_lookalike() {
    let source = include_str!("../../../../sdk/tfsdk-rest/src/failure/advice.rs");
    let tests = String::from_iter(
        sources("tests/it/runtime/advice/runtime")
            .into_iter()
            .map(|file| file.1),
    );
    let mut names = [variants(source, "Observation"), variants(source, "Trait")].concat();
    assert!(names.len() > 20, "{names:?}");
    names.retain(|name| {
        let [all, lookalikes] = ["", "lookalike_"]
            .map(|kind| tests.matches(&format!("async fn {name}_{kind}")).count());
        name != "attribute" && (lookalikes == 0 || all == lookalikes)
    });
    assert_eq!(names, [""; 0]);
}

/// How a line with each key of the mapping starts in a message.
fn starts() -> Vec<String> {
    let schema = generator::mapping::schema();
    let blocks = schema["$defs"]
        .as_object()
        .unwrap()
        .values()
        .chain([&schema]);
    let keys = blocks.filter_map(|block| block["properties"].as_object());
    let starts = Vec::from_iter(
        keys.flat_map(|keys| keys.keys())
            .map(|key| format!("`{key}: ")),
    );
    assert!(starts.contains(&"`replace: ".to_owned()));
    starts
}

#[test]
fn the_generator_spells_no_line_by_hand() {
    // These quote what the mapping has, give the value for a key that the message marks, or are stored in models.
    // `gen explain` shows the syntax of each key.
    const QUOTED: &[(&str, &str)] = &[
        ("rules/fit.rs", "`type: set` gives"),
        ("explain/attribute.rs", "attributes: {{{key}"),
        ("resource/refresh.rs", "`refresh: list`"),
        ("operation/conditional_headers.rs", "sets `etag: required`"),
        ("lifecycle/soft_delete.rs", "`soft_delete: none`"),
        ("attribute/noise.rs", "{{ignore: false}}` keeps"),
        ("check/layout.rs", "`block: "),
        ("draft/inferred.rs", "`sensitive: false`"),
        ("stainless/config.rs", "`create: post /pets`"),
        ("replay/nesting.rs", "`kind: json`"),
        ("checks/effects.rs", "has `replace: false`"),
        ("check/operation.rs", "`extra: true` adds"),
        ("resource/missing_create.rs", "with `wrap: "),
        ("evolve/first_contact.rs", "`sensitive: false` on"),
        ("evolve/retired.rs", "`behaves_as: "),
        ("evolve/retired.rs", "`hook_points: "),
        ("replay/mod.rs", "`behaves_as: "),
        ("replay/mod.rs", "`hook_points: "),
        ("checks/effects.rs", "has `read: never`"),
        ("checks/effects.rs", "such as `error: "),
        ("overrides/value_table.rs", "write `as: {table}`"),
    ];
    // These show `gen.project.yaml`, which is not a mapping but shares the keys `specs` and `lock`.
    const OF_PROJECT_FILE: &[(&str, &str)] = &[
        ("project/manifest.rs", "{specs: "),
        ("project/mod.rs", "{specs: "),
        ("project/search.rs", "{specs: "),
        ("project/shared.rs", "`lock: "),
    ];
    // Reasons, which models store, end with the line that undoes their rule.
    const UNDOING: &[(&str, &str)] = &[
        (
            "attribute/labelled_enum.rs",
            "`{name}: {{default: server}}`",
        ),
        ("attribute/listed_secrets.rs", "`sensitive: false`"),
        ("suspicion/hiding.rs", "`sensitive: false`"),
        ("lifecycle/children.rs", "`read: always`"),
        ("attribute/required_tags.rs", "`computed: true`"),
        ("attribute/required_tags.rs", "`required: true`"),
        ("attribute/variants.rs", "`rename: {former}`"),
        (
            "conventions/key_references/mod.rs",
            "`{}.{member}: {{ignore: false}}`",
        ),
        (
            "conventions/server_values/mod.rs",
            "`{}: {{default: server}}`",
        ),
        ("identity/assigned_id.rs", "`{name}: {{{undo}}}`"),
        (
            "identity/standalone_name.rs",
            "`attributes: {{{full}: {{}}}}`",
        ),
        ("names/standalone.rs", "`resources: {{{former}: {{}}}}`"),
        ("operation/query_values.rs", "`create: {body: none}`"),
        ("presence/described_secrets.rs", "`sensitive: false`"),
        ("required_inputs/delete_body.rs", "`delete: {body: none}`"),
        ("required_inputs/mod.rs", "`optional: true`"),
        ("required_inputs/mod.rs", "`update: {body: full}`"),
        (
            "lifecycle/imported_settings.rs",
            "`{address}: {{optional: true}}`",
        ),
        ("refinement/namesakes.rs", "`read: always`"),
        ("refinement/open_keys.rs", "`sensitive: true`"),
        ("phases/pruning.rs", "`{address}: {{ignore: false}}`"),
        ("phases/pruning.rs", "`{name}: {{volatile: true}}`"),
    ];
    let starts = starts();
    let mut faults = Vec::new();
    let folders = [
        "generator/lower/src",
        "generator/review/src/findings",
        "generator/src",
        "generator/emit/src/render",
    ];
    let files = folders.into_iter().flat_map(sources);
    for (path, text) in files {
        let is_quoted = |line: &str| {
            QUOTED
                .iter()
                .chain(UNDOING)
                .chain(OF_PROJECT_FILE)
                .any(|(file, part)| path.ends_with(file) && line.contains(part))
        };
        let code = text
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"));
        for line in code.filter(|line| line.contains(": ") && !is_quoted(line)) {
            let plain = line.replace("`{{", "`").replace("`{", "`");
            let has_key = plain.contains('`') && starts.iter().any(|start| plain.contains(start));
            if has_key || line.contains("}: {{") {
                faults.push(format!("{path}: {}", line.trim()));
            }
        }
    }
    assert_eq!(faults, [""; 0]);
}

#[test]
fn the_provider_the_live_test_and_the_import_spell_no_line_by_hand() {
    // These describe what the mapping has or lacks.
    const QUOTED: [&str; 2] = ["`refresh: list` may", "`refresh: list` is not"];
    const ADVICE: [&str; 2] = ["failure/advice.rs", "poll/advice.rs"];
    let starts = starts();
    let mut faults = Vec::new();
    let folders = [
        "sdk/tfsdk-rest/src",
        "generator/live/src",
        "generator/src/adopt",
    ];
    for (path, text) in folders.into_iter().flat_map(sources) {
        let is_advice = ADVICE.iter().any(|file| path.ends_with(file));
        let is_runtime = path.starts_with("sdk") && !is_advice;
        let code = text
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"));
        for line in code.filter(|line| !QUOTED.iter().any(|one| line.contains(one))) {
            if starts.iter().any(|start| line.contains(start))
                || is_runtime && line.contains("Suggestion")
                || line.contains("write a hook")
            {
                faults.push(format!("{path}: {}", line.trim()));
            }
        }
    }
    assert_eq!(faults, [""; 0]);
}
