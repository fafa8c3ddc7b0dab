//! What the pages make of a document's descriptions, examples and tags.

use super::{GENERATE, Repository, assert_has};
use crate::generation::golden::{model_of, sdk};
use generator::files::FileSet;
use generator::generate;
use serde_json::json;

const NURSERY: &str = include_str!("nursery.yaml");

fn files(document: &str, mapping: &str) -> FileSet {
    let mapping = format!("provider: {{name: green}}\n{mapping}");
    let model = model_of(document.to_owned(), Some(mapping), "green");
    generate(&model, &sdk()).expect("files")
}

fn page(mapping: &str, path: &str) -> String {
    let files = files(NURSERY, mapping);
    files
        .get(&format!("docs/{path}.md"))
        .expect(path)
        .to_owned()
}

#[test]
fn a_list_or_a_table_that_explains_an_enum_stays_beside_its_allowed_values() {
    assert_has(
        &page("", "resources/plot"),
        &[
            "State of the plot\n  - `sown` - Sown\n  - `fallow` - Resting\n  - `None` - None\n\n  Allowed values: `sown`, `fallow`.\n",
            "(String, Computed until set) Enable the fence.\n  - true\n  - false\n\n  Allowed values: `true`, `false`.\n",
            "  | sun | Six hours a day or more. |\n  | shade | Fewer hours. |\n\n  Allowed values: `sun`, `shade`.\n",
        ],
    );
    assert_has(
        &page("", "data-sources/plot"),
        &["State of the plot\n  - `sown` - Sown\n  - `fallow` - Resting\n"],
    );
}

#[test]
fn another_list_stays_a_list_and_html_stays_text() {
    assert_has(
        &page("", "resources/plot"),
        &["The rules must:\n  1. be short\n  2. name `max_rows`\n\n  &lt;script>x&lt;/script>"],
    );
}

#[test]
fn the_phrases_of_code_generators_stay() {
    assert_has(
        &page("", "resources/plot"),
        &[
            "`max_rows` (Number) RowLimit is the most rows.The gardener sets it. Defaults to `4`.\n",
            "`grown` (String) The grown field.\n\n  This field is part of the `crop` oneof.\n",
        ],
    );
}

#[test]
fn a_reference_is_described_by_its_target_and_not_by_the_text_of_that_schema() {
    for path in ["resources/plot", "data-sources/plot"] {
        let page = page("", path);
        assert_has(
            &page,
            &["`home_id` (Number) The `id` of a [`green_site`](../resources/site.md)."],
        );
        assert_has(
            &page,
            &[
                "`former_id` (Number) The `id` of a [`green_site`]",
                "The ID of the site at Weatherwatch.\n",
            ],
        );
        assert!(
            !page.contains("Adds support") && page.contains("Base of all"),
            "{page}"
        );
    }
    let mapping = "resources: {plot: {attributes: {home_id: {description: Where it lies.}}}}";
    assert_has(
        &page(mapping, "resources/plot"),
        &["(Number) Where it lies. The `id` of a [`green_site`](../resources/site.md)."],
    );
}

#[test]
fn an_example_refers_to_no_namesake_and_invents_no_id() {
    let page = page("", "resources/plot");
    assert_has(
        &page,
        &[
            "home_id            = green_site.example.id",
            "watering_schema_id = var.watering_schema_id",
            "client_id          = var.client_id",
            "opens_at           = var.opens_at",
            "plot               = \"example-plot\"",
            "rows               = 1",
            "state              = \"sown\"",
            "- `plot` (String)\n- `rows` (Number)\n",
        ],
    );
}

#[test]
fn a_collection_beside_the_owner_is_evidence_unless_another_may_be_meant() {
    assert_has(
        &page("", "resources/soil_test"),
        &[
            "group_id  = var.group_id",
            "schema_id = green_soil_schema.example.id",
        ],
    );
    assert_has(
        &page("", "resources/soil_samplegroup"),
        &["Manages a soil sample group in Green Nursery."],
    );
}

#[test]
fn an_introduction_has_the_whole_description() {
    assert_has(
        &page("", "resources/site"),
        &["\n\nManages a site in Green Nursery.\n\nAn array of Sites.\n\n##"],
    );
    assert_has(
        &page("", "resources/plot"),
        &[
            "\n\nManages a plot in Green Nursery.\n\nPlot details. A plot is rented for one season.\n\n##",
        ],
    );
}

#[test]
fn the_index_page_is_about_the_provider() {
    let index = page("", "index");
    assert_has(
        &index,
        &[
            "description: \"The Green provider manages resources in Green, such as sites, plots, clients, groups, soil tests and soil sample groups.\"",
            "  token    = var.green_token\n}\n\nresource \"green_site\" \"example\" {",
            "or the environment variable `GREEN_TOKEN`",
            "- [API documentation](https://example.com/manual)",
        ],
    );
    assert!(
        !index.contains("Introduction") && !index.contains("Paging"),
        "{index}"
    );
}

/// An API with a resource and a data source for each of `count` collections, of which every second has the same tag.
fn tagged(count: usize) -> String {
    let body = "{description: It., content: {application/json: {schema: {properties: {id: {type: string, readOnly: true}, name: {type: string}}}}}}";
    let paths = (b'a'..).take(count).map(|letter| {
        let tags = format!("tags: [v1, 'A <b>tag</b> {letter}', {}]", ["ssh_keys", "beds"][usize::from(letter % 2)]);
        let name = format!("{}_pots", char::from(letter));
        format!(
            "  /{name}:\n    post: {{{tags}, requestBody: {body}, responses: {{201: {body}}}}}\n  \
             /{name}/{{id}}:\n    get: {{{tags}, responses: {{200: {body}}}}}\n    delete: {{responses: {{204: {{description: Gone.}}}}}}\n"
        )
    });
    format!(
        "openapi: 3.0.3\ninfo: {{title: Green, version: '1'}}\ntags: [{{name: beds, x-displayName: Raised Beds}}]\npaths:\n{}",
        String::from_iter(paths)
    )
}

#[test]
fn more_than_thirty_types_are_grouped_by_their_tags_unless_the_mapping_does_it() {
    let category = |files: &FileSet, path: &str| {
        let page = files.get(&format!("docs/{path}.md")).expect(path);
        page.lines()
            .find_map(|line| Some(line.strip_prefix("subcategory: ")?.to_owned()))
    };
    assert_eq!(category(&files(&tagged(15), ""), "resources/a_pot"), None);
    let large = files(&tagged(16), "resources: {c_pot: {docs: {category: Own}}}");
    for (path, wanted) in [
        ("resources/a_pot", "Raised Beds"),
        ("data-sources/b_pot", "SSH Keys"),
        ("resources/c_pot", "Own"),
    ] {
        assert_eq!(
            category(&large, path),
            Some(format!("\"{wanted}\"")),
            "{path}"
        );
    }
}

#[test]
fn the_lock_keeps_the_categories_but_not_those_of_the_mapping() {
    let repository = Repository(tempfile::tempdir().expect("a folder"));
    let generate = |count: usize, mapping: &str, flags: &str| {
        repository.write("openapi.yaml", &tagged(count));
        repository.write("mapping.yaml", &format!("version: 7\n{mapping}"));
        let command = format!(
            "{GENERATE} --mapping mapping.yaml --sdk https://git.example/sdk#abc123 {flags}"
        );
        repository.shell(&command, 0);
    };
    let category = |name: &str| {
        let page = repository.read(&format!("docs/resources/{name}.md"));
        let line = page.lines().find(|line| line.starts_with("subcategory: "));
        line.unwrap_or_default().replace("subcategory: ", "")
    };
    generate(15, "resources: {c_pot: {docs: {category: Own}}}", "");
    let page = repository.read("docs/resources/a_pot.md");

    generate(16, "", "");
    assert_eq!(repository.read("docs/resources/a_pot.md"), page);
    assert_eq!([category("c_pot"), category("p_pot")], ["", ""]);

    generate(16, "", "--update");
    assert_eq!(category("a_pot"), "\"Raised Beds\"");

    generate(17, "", "");
    assert_eq!(category("b_pot"), "\"SSH Keys\"");
    assert_eq!(category("q_pot"), "\"Raised Beds\"");
}

#[test]
fn a_page_states_the_limits_that_the_provider_validates() {
    let files = files(include_str!("limits.yaml"), "");
    let page = files.get("docs/resources/crate.md").expect("a page");
    assert_has(
        page,
        &[
            "The name. Must be 3 to 63 characters long and match `^[a-z]+$`.",
            "Must be non-empty.",
            "Must be exactly 2 characters long.",
            "Must be greater than `0` and at most `12.5`.",
            "Must be at least `2` and a multiple of `2`.",
            "Must have 1 to 5 elements. Each element must be at most 8 characters long.",
            "Each key must be at most 4 characters long. Each value must be at most 9 characters long.",
            r"Must match `^[^\u0060<b>\u0009]*$`.",
        ],
    );
    for unlimited in ["- `id` ", "- `wood` "] {
        let line = page.lines().find(|line| line.starts_with(unlimited));
        assert!(!line.expect(unlimited).contains("Must"), "{page}");
    }
}

/// A document with a resource of each name, whose schemas all have the same description.
fn sharing(description: &str, names: &[&str]) -> String {
    let mut paths = serde_json::Map::new();
    for name in names {
        let properties =
            json!({"id": {"type": "string", "readOnly": true}, "name": {"type": "string"}});
        let schema =
            json!({"type": "object", "description": description, "properties": properties});
        let body =
            json!({"description": "Done", "content": {"application/json": {"schema": schema}}});
        let id =
            json!({"name": "id", "in": "path", "required": true, "schema": {"type": "string"}});
        paths.insert(
            format!("/{name}s"),
            json!({"post": {"requestBody": body, "responses": {"200": body}}}),
        );
        paths.insert(
            format!("/{name}s/{{id}}"),
            json!({
                "parameters": [id],
                "get": {"responses": {"200": body}},
                "delete": {"responses": {"204": {"description": "Done"}}},
            }),
        );
    }
    json!({"openapi": "3.0.3", "info": {"title": "Green", "version": "1"}, "paths": paths})
        .to_string()
}

#[test]
fn the_docstring_of_a_base_class_describes_no_type() {
    let docstring = "Adds support for custom fields and notes to a model.";
    let about_all = "A valve opens when the soil has been dry for an hour.";
    let mapped = format!("resources: {{pump: {{description: {docstring}}}}}");
    for (text, names, mapping, is_shown) in [
        (docstring, &["pump", "hose", "note"][..], "", false),
        (docstring, &["pump", "hose"], "", true),
        (docstring, &["pump", "hose", "rake", "pot"], &mapped, true),
        (
            about_all,
            &["bed_valve", "pot_valve", "lawn_valve"],
            "",
            true,
        ),
    ] {
        let files = files(&sharing(text, names), mapping);
        let has_text = |folder: &str| {
            let path = format!("docs/{folder}/{}.md", names[0]);
            files.get(&path).expect(&path).contains(text)
        };
        assert_eq!(has_text("resources"), is_shown, "{names:?}");
        assert!(is_shown || !has_text("data-sources"), "{names:?}");
        // Locks and records compare the model, which keeps the text.
        assert_has(files.get("model.yaml").expect("a model"), &[text]);
    }
}
