//! A line that restates inference changes nothing and is no warning. An entry that leaves its inferred twin says so.

use super::*;
use crate::commands::Project;

const CALLS: &str = "post /widgets name!,region,size id,name,region,size,updated_at
    get /widgets - *id,name,region,size,updated_at
    get /widgets/{id} - id,name,region,size,updated_at
    patch /widgets/{id} name,size id,name,region,size,updated_at
    delete /widgets/{id} - -";

fn messages(document: &Json, mapping: &str) -> Vec<String> {
    let (model, messages) = lowered(document, mapping);
    assert!(model.is_some(), "{mapping}: {messages:#?}");
    messages.into_iter().map(|one| one.message).collect()
}

#[test]
fn a_line_that_restates_inference_is_no_warning() {
    let document = document(CALLS);
    for entry in [
        "id: id",
        "wait: none",
        "soft_delete: none",
        "on_destroy: delete",
        "protect: false",
        "read: {unwrap: ''}",
        "update: {body: changed}",
        "data_sources: {one: {by: [name]}}",
        "attributes: {name: {required: true, replace: false, sensitive: false, read: always, type: string}}",
        "attributes: {region: {replace: true, optional: true, required: false}}",
        "attributes: {id: {computed: true}, updated_at: {computed: true, volatile: true}}",
    ] {
        for version in [3, 5] {
            assert_eq!(
                messages(&document, &mapping(version, entry)),
                [""; 0],
                "{entry}"
            );
        }
    }
}

#[test]
fn a_line_that_cannot_take_effect_is_a_warning() {
    for (entry, key) in [
        ("delete: {unwrap: data}", "unwrap"),
        ("attributes: {name: {required: false}}", "required"),
        ("attributes: {id: {computed: false}}", "computed"),
        ("attributes: {name: {order: keep}}", "order"),
    ] {
        let found = messages(&document(CALLS), &mapping(5, entry));
        assert_eq!(
            found,
            [format!(
                "`{key}` has no effect: `widget` is the same without it"
            )]
        );
    }
}

#[test]
fn restating_computed_keeps_the_plan() {
    let [inferred, restated] = ["at: /widgets", "attributes: {updated_at: {computed: true}}"]
        .map(|entry| regenerated(None, &document(CALLS), &mapping(5, entry)))
        .map(|model| model.resources["acme_widget"].attributes["updated_at"].plan);
    assert_eq!(inferred, generator::model::PlanRule::ChangesOnUpdate);
    assert_eq!(restated, inferred);
}

#[test]
fn an_entry_that_leaves_its_inferred_twin_says_so() {
    let orgs = "crud /orgs/{org}/teams name! id,name\ncrud /orgs/{org_id}/keys name! id,name";
    for (document, line, twin, cure) in [
        (
            document(CALLS),
            "resources: {gadget: {create: POST /widgets, read: {list: GET /widgets, where: {id: id}}, update: 'PATCH /widgets/{id}', on_destroy: forget}}",
            "the inferred resource `widget`",
            "\nignore: [widget]",
        ),
        (
            document(orgs),
            "provider:\n  parameters:\n    org: ORG",
            "`org_id`",
            "\n    org_id: ORG_ID",
        ),
    ] {
        let has_twin = |line: &str| {
            let found = messages(&document, &format!("version: 5\n{line}"));
            found
                .iter()
                .any(|one| one.contains(&format!("leaves {twin}")))
        };
        assert!(has_twin(line), "{line}");
        assert!(!has_twin(&format!("{line}{cure}")), "{line}{cure}");
    }
}

#[test]
fn restating_the_default_of_gone_is_no_change() {
    let project = Project::new(&document(CALLS).to_string());
    project.write("mapping.yaml", "version: 5");
    project.write("old.yaml", &project.text("model"));
    project.write("mapping.yaml", &mapping(5, "gone: [410, 404]"));
    assert!(project.text("diff old.yaml").starts_with("0 changes"));
}

#[test]
fn the_sheet_says_that_a_removed_secret_is_cleared() {
    let project =
        Project::new(&document("crud /widgets name!,description id,name,description").to_string());
    let sheet = |keys: &str| {
        project.write(
            "mapping.yaml",
            &mapping(5, &format!("attributes: {{description: {{{keys}}}}}")),
        );
        project.text("review widget --full")
    };
    assert!(
        sheet("sensitive: true")
            .contains("unsetting it clears it, and one that was never set stays")
    );
    assert!(
        sheet("sensitive: true, default: server").contains("unsetting it keeps the current value")
    );
}

#[test]
fn examples_take_a_default_from_the_provider() {
    let mut document = document("crud /zones/{zone}/widgets name!,team! id,name,team");
    document["paths"]["/zones/{zone}/widgets"]["post"]["requestBody"]["content"]["application/json"]
        ["example"] = json!({"name": "north", "team": "porters"});
    let project = Project::new(&document.to_string());
    let parameters = "provider: {parameters: {zone: ZONE, team: {in: [body]}}}";
    project.write(
        "mapping.yaml",
        &format!("version: 5\n{parameters}\nresources: {{widget: '/zones/{{zone}}/widgets'}}"),
    );
    project.text("provider --out out --sdk 1");
    let provider = project.read("out/examples/provider/provider.tf");
    assert!(
        provider.contains("= var.acme_zone") && provider.contains("= var.acme_team"),
        "{provider}"
    );
    let widget = project.read("out/examples/resources/acme_widget/resource.tf");
    assert!(
        widget.contains("north") && !widget.contains("team"),
        "{widget}"
    );
}
