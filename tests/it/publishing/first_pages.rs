//! The pages of a document like those that tutorials and frameworks have.

use super::assert_has;
use crate::commands::Project;
use crate::generation::golden::{model_of, sdk};
use generator::generate;

const DOCUMENT: &str = include_str!("shop.yaml");

fn page(title: &str, name: &str) -> String {
    let document = DOCUMENT.replace("Acme Shop API", title);
    let provider = title.split(' ').next().expect("a word").to_lowercase();
    let model = model_of(
        document,
        Some(format!("provider: {{name: {provider}}}")),
        &provider,
    );
    let files = generate(&model, &sdk()).expect("files");
    files
        .get(&format!("docs/resources/{name}.md"))
        .expect(name)
        .to_owned()
}

#[test]
fn an_example_without_required_arguments_shows_those_that_define_the_object() {
    assert_has(
        &page("Acme Shop API", "order"),
        &[r#"resource "acme_order" "example" {
  pet_id   = acme_pet.example.id
  quantity = 7
}"#],
    );
}

#[test]
fn an_example_has_literals_except_for_secrets() {
    assert_has(
        &page("Acme Shop API", "pet"),
        &[r#"resource "acme_pet" "example" {
  age        = 1
  breed      = "example-breed"
  expires_on = "2036-05-01"
  name       = "doggie"
  password   = var.password
}"#],
    );
}

#[test]
fn the_text_is_about_the_object() {
    let pet = page("Acme Shop API", "pet");
    assert_has(
        &pet,
        &[
            "\nManages a pet in Acme Shop.\n\n## Example",
            "`breed` (String, Forces new resource) The breed of the pet.",
            "`status` (String)\n",
        ],
    );
    assert_has(&page("Pet API", "pet"), &["\nManages a pet.\n"]);
}

#[test]
fn a_page_says_once_that_every_change_replaces() {
    let order = page("Acme Shop API", "order");
    assert_eq!(
        order
            .matches("Changing any argument replaces the order.")
            .count(),
        1
    );
    assert!(!order.contains("Forces new resource"), "{order}");
}

#[test]
fn a_page_has_one_import_with_the_id_of_the_document() {
    let order = page("Acme Shop API", "order");
    assert_has(
        &order,
        &["```shell\nterraform import acme_order.example \"10\"\n```"],
    );
    assert!(!order.contains("import {"), "{order}");
    assert_has(
        &page("Acme Shop API", "pet"),
        &["terraform import acme_pet.example \"<id>\""],
    );
}

#[test]
fn gen_test_accepts_examples_that_leave_arguments_to_the_provider_block() {
    let project = Project::new(include_str!("../../cases/given-once-for-all/openapi.yaml"));
    project.write(
        "mapping.yaml",
        include_str!("../../cases/given-once-for-all/mapping.yaml"),
    );
    assert_has(&project.text("test --name acme"), &[" 0 wrong\n"]);
}

/// The mock returns no `slug` of a pet, and no response has the `id` of a collar.
#[test]
fn gen_test_accepts_the_examples() {
    let text = Project::new(DOCUMENT).text("test");
    assert_has(&text, &[" 0 only validated, 0 wrong\n", "\n4 passed"]);
}

#[test]
fn an_example_has_literals_for_its_own_key_and_for_an_open_object() {
    let calls = "put /plots/{plot_id} Plot=data@Data Plot=data@Data Create or replace a plot
        get /plots/{plot_id} - Plot=data@Data
        delete /plots/{plot_id} - -";
    let mut document = crate::generation::inference::conventions::document(calls);
    document["components"]["schemas"]["Data"] = serde_json::json!({"type": "object",
        "additionalProperties": true, "properties": {"layout": {"type": "object"}}});
    let mapping = "provider: {name: garden}".to_owned();
    let model = model_of(document.to_string(), Some(mapping), "garden");
    let files = generate(&model, &sdk()).expect("files");
    let page = files.get("docs/resources/plot.md").expect("a page");
    assert_has(
        page,
        &[
            r#"= "example-plot""#,
            r#"environment = jsonencode("production")"#,
        ],
    );
    assert!(!page.contains("variable"), "{page}");
}
