//! What the pages make of a document's descriptions, examples and tags.

use super::assert_has;
use crate::golden::{model_of, sdk};
use generator::files::FileSet;
use generator::generate;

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
            "(String) Enable the fence.\n  - true\n  - false\n\n  Allowed values: `true`, `false`.\n",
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
            &["`home_id` (Number) The ID of the home ([`green_site`](../resources/site.md))."],
        );
        assert_has(
            &page,
            &[
                "`former_id` (Number) The ID of the former ([`green_site`]",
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
        &["(Number) Where it lies. See [`green_site`](../resources/site.md)."],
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
