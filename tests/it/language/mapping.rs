//! The mapping language as a whole: its vocabulary, its precedence, and its JSON Schema.

use crate::generation::model::surface;
use generator::diagnostic::{Sink, Style, render};
use generator::model::{Presence, Provider};
use generator::source::Sources;
use generator::view::Sdk;
use generator::{Inputs, generate, mapping, understand};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use tests::build::root;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure};

/// The model of a mapping that lies in `tests/language/` and names its documents.
fn model(text: &str) -> Provider {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let number = sources
        .add(&root().join("tests/language/mapping.yaml"), text.to_owned())
        .expect("YAML");
    let inputs = Inputs {
        document: mapping::first_spec(&sources, number, &mut sink).expect("a document"),
        mapping: Some(number),
        ..Inputs::default()
    };
    let (sources, model) = understand(sources, &inputs, &mut sink);
    let messages: Vec<_> = sink
        .diagnostics()
        .iter()
        .map(|one| render(one, &sources, Style::Plain))
        .collect();
    model.unwrap_or_else(|_| panic!("{}", messages.join("\n")))
}

fn read(path: &str) -> String {
    std::fs::read_to_string(root().join(path)).expect(path)
}

fn files(model: &Provider) -> BTreeMap<String, String> {
    let files = generate(model, &Sdk::Version("1".to_owned())).expect("a crate");
    files
        .iter()
        .map(|(path, text)| (path.to_owned(), text.to_owned()))
        .collect()
}

#[test]
fn the_whole_vocabulary_takes_effect() {
    let model = model(&read("tests/language/mapping.yaml"));
    let (wanted, facts) = (read("tests/language/wanted.txt"), surface::surface(&model));
    let missing = surface::missing(&wanted, &facts);
    assert!(
        missing.is_empty(),
        "{}\nlacks {missing:#?}",
        facts.join("\n")
    );
    let files = files(&model);
    for (page, text) in [
        ("resources/boat", "subcategory: \"Fleet\""),
        ("resources/boat", "-> **Note** Sailing boats need a mast."),
        (
            "resources/boat",
            "```terraform\nresource \"harbour_boat\" \"ferry\"",
        ),
        ("resources/boat", "Painted on the bow."),
        ("resources/boat", "Use masts."),
        ("data-sources/boats", "subcategory: \"Fleet\""),
        ("data-sources/forecast", "Updated hourly."),
    ] {
        let page = &files[&format!("docs/{page}.md")];
        assert!(page.contains(text), "{text} is not in\n{page}");
    }
}

#[tokio::test]
async fn the_provider_enforces_checks_and_relations() -> Result<(), Failure> {
    let model = model(&read("tests/language/mapping.yaml"));
    let provider = RestProvider::new(generator::declared::provider(&model));
    let mut core = Core::direct(tfsdk::serve::service(provider)).await?;
    for (config, valid) in [
        (
            json!({"name": "a", "masts": 7, "labels": {"a": "b"}, "force": true}),
            true,
        ),
        (json!({"name": "a", "masts": 8}), false),
        (json!({"name": "a", "name_prefix": "b"}), false),
        (json!({"name": "a", "radio": {"channel": 1}}), false),
    ] {
        let failure = core.validate("harbour_boat.a", config.clone()).await.err();
        assert_eq!(failure.is_none(), valid, "{config}: {failure:?}");
    }
    core.shut_down().await
}

#[test]
fn rules_that_exclude_each_other_on_some_attributes_are_no_error() {
    let model = model(
        "provider: {specs: [api.yaml]}\nrules:\n\
        - {match: '*:**', clear: send_empty, volatile: true}\n\
        - {match: 'boat:crew.rank', type: dynamic}",
    );
    assert_eq!(
        model.resources["harbour_boat"].attributes["paint"].presence,
        Presence::Optional
    );
}

#[test]
fn docs_tests_and_lists_can_be_turned_off() {
    let model =
        model("provider: {specs: [office.yaml]}\ngenerate: {docs: false, tests: none, list: none}");
    assert!(!model.tests);
    assert!(model.resources["harbour_clerk"].operations.list.is_none());
    assert!(
        !files(&model)
            .keys()
            .any(|path| path.starts_with("docs/") || path.starts_with("examples/"))
    );
}

#[test]
fn later_rules_override_earlier_ones_and_entries_override_rules() {
    use Presence::{Optional, OptionalComputed, Required};
    for (first, second, entry, wanted) in [
        (
            "sensitive: true",
            "replace: true",
            "",
            Some((Optional, true)),
        ),
        (
            "default: server",
            "sensitive: true",
            "",
            Some((OptionalComputed, true)),
        ),
        ("default: a", "required: true", "", Some((Required, false))),
        (
            "required: true",
            "sensitive: true",
            "name: {default: a}",
            Some((OptionalComputed, true)),
        ),
        (
            "sensitive: false",
            "sensitive: true",
            "name: {sensitive: false}",
            Some((Optional, false)),
        ),
        (
            "computed: true, stable: true",
            "sensitive: true",
            "name: {required: true}",
            Some((Required, true)),
        ),
        (
            "default: server, volatile: true",
            "default: server",
            "name: {clear: send_null}",
            Some((Optional, false)),
        ),
        ("ignore: true", "sensitive: true", "", None),
        ("ignore: true", "ignore: false", "", Some((Optional, false))),
        (
            "sensitive: true",
            "ignore: true",
            "name: {replace: true}",
            Some((Optional, true)),
        ),
    ] {
        let model = model(&format!(
            "provider: {{specs: [office.yaml]}}\ndefaults: {{server_defaults: never}}\n\
             rules: [{{match: '*:name', {first}}}, {{match: 'clerk:n*', {second}}}]\n\
             resources: {{clerk: {{attributes: {{{entry}}}}}}}"
        ));
        let name = model.resources["harbour_clerk"].attributes.get("name");
        assert_eq!(
            name.map(|one| (one.presence, one.sensitive)),
            wanted,
            "{first}; {second}; {entry}"
        );
    }
}

#[test]
fn a_rule_skips_what_it_does_not_fit_and_records_what_it_set() {
    let model = model(
        "provider: {specs: [office.yaml]}\nrules: [{match: '*:*', replace: true, equal: uuid}]",
    );
    for (name, keys) in [("name", "`replace`, `equal`"), ("id", "`equal`")] {
        let reason = model.resources["harbour_clerk"].attributes[name]
            .reasons
            .last()
            .expect("a reason");
        assert_eq!(reason.rule, "mapping.rule");
        assert_eq!(reason.because, format!("the rule `*:*` sets {keys}"));
    }
}

#[test]
fn the_schema_and_the_reference_are_fresh() {
    for (path, text) in [
        (
            "docs/mapping.schema.json",
            format!("{:#}\n", mapping::schema()),
        ),
        ("docs/reference/mapping.md", mapping::reference()),
    ] {
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(root().join(path), &text).expect("written");
        }
        assert!(
            read(path) == text,
            "{path} is stale: UPDATE=1 cargo test -p tests mapping"
        );
    }
}

fn mappings(folder: &Path) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(folder)
        .expect("a folder")
        .map(|entry| entry.expect("readable").path());
    let all = paths.flat_map(|path| {
        if path.is_dir() {
            mappings(&path)
        } else {
            vec![path]
        }
    });
    all.filter(|path| path.to_string_lossy().ends_with("mapping.yaml"))
        .collect()
}

/// Whether the reader accepts the text, and what the schema objects to.
fn verdicts(
    schema: &(boon::Schemas, boon::SchemaIndex),
    path: &Path,
    text: &str,
) -> (bool, Vec<String>) {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let Ok(number) = sources.add(path, text.to_owned()) else {
        return (false, Vec::new());
    };
    mapping::read(&sources, number, &mut sink);
    let value = sources.file(number).tree.to_value();
    let faults = schema
        .0
        .validate(&value, schema.1)
        .err()
        .iter()
        .map(|error| format!("{error:#}"))
        .collect();
    (!sink.has_errors(), faults)
}

fn validator() -> (boon::Schemas, boon::SchemaIndex) {
    let (mut compiler, mut schemas) = (boon::Compiler::new(), boon::Schemas::new());
    compiler
        .add_resource("urn:gen:mapping", mapping::schema())
        .expect("a URL");
    let index = compiler
        .compile("urn:gen:mapping", &mut schemas)
        .expect("a valid schema");
    (schemas, index)
}

#[test]
fn the_schema_accepts_every_mapping_that_the_reader_accepts() {
    let (schema, mut count) = (validator(), 0);
    for path in ["specs", "tests"]
        .iter()
        .flat_map(|folder| mappings(&root().join(folder)))
    {
        let text = std::fs::read_to_string(&path).expect("text");
        let (accepted, faults) = verdicts(&schema, &path, &text);
        if accepted || !path.starts_with(root().join("tests/errors")) {
            assert!(
                accepted && faults.is_empty(),
                "{}: {faults:?}",
                path.display()
            );
            count += 1;
        }
    }
    assert!(count > 50, "only {count} mappings were found");
}

#[test]
fn the_examples_of_the_guide_are_valid() {
    let schema = validator();
    let prefixes = [
        "guides/",
        "reference/breaking-changes",
        "reference/hooks",
        "reference/inference",
        "reference/mapping",
        "reference/runtime",
        "reference/testing",
    ];
    let manual = prefixes.map(tests::manual::pages).concat();
    let blocks = manual.split("```yaml\n").skip(1);
    // `commands::manual` checks the overrides.
    for rest in blocks.filter(|rest| !rest.starts_with("# overrides.yaml")) {
        let text = rest.split("```").next().unwrap_or_default();
        let (accepted, faults) = verdicts(&schema, Path::new("mapping.yaml"), text);
        let names_files = text.contains("include:") || text.contains("examples:");
        assert!(
            (accepted || names_files) && faults.is_empty(),
            "{text}{faults:?}"
        );
    }
}

#[test]
fn the_schema_and_the_reader_refuse_wrong_mappings() {
    let schema = validator();
    for text in [
        "version: 8",
        "resorces: {}",
        "provider: {name: Harbour}",
        "provider: {specs: [{prefix: /a}]}",
        "generate: {tests: true}",
        "rules: [{ignore: true}]",
        "rules: [{match: 'a:b', at: c}]",
        "resources: {a: {timeouts: {create: soon}}}",
        "resources: {a: {then: [{call: b, wen: create}]}}",
        "resources: {a: {attributes: {b: {sensitive: yes}}}}",
        "resources: {a: {attributes: {b: {order: {key: c, by: d}}}}}",
        "data_sources: {a: {query: {}}}",
        "lint: {low_confidence: off}",
    ] {
        let (accepted, faults) = verdicts(&schema, Path::new("mapping.yaml"), text);
        assert!(!accepted && !faults.is_empty(), "{text}");
    }
}
