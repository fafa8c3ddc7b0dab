//! `gen diff schema.json`, and layouts in the diff of two models.

use super::Project;

#[test]
fn an_inferred_provider_differs_in_every_way_that_the_draft_repairs() {
    let project = Project::new();
    let robot = "robot: {attributes: {speed: {computed: true}}}";
    let door = "door: {attributes: {width: {required: true}, title: {sensitive: true}}}";
    project.write(
        "mapping.yaml",
        &format!(
            "provider: {{name: depot, registry: other/depot}}\nresources: {{{robot}, {door}}}"
        ),
    );
    let breaking = project.breaking("schema.json");
    for wanted in [
        "depot renamed",
        "depot.region removed",
        "depot_crate state",
        "depot_crate.id type",
        "depot_crate.seal sensitive",
        "depot_crate.site_slug required",
        "depot_crate.timeouts removed",
        "depot_crate.weight type",
        "depot_door state",
        "depot_door.title sensitive",
        "depot_door.width required",
        "depot_robot.id removed",
        "depot_robot.metadata type",
        "depot_robot.speed presence",
        "depot_robot_v1 removed",
    ] {
        assert!(
            breaking.iter().any(|one| one == wanted),
            "no `{wanted}` in {breaking:#?}"
        );
    }
    let text = String::from_utf8(project.run("diff schema.json", 3).stdout).expect("UTF-8");
    super::assert_has(
        &text,
        &[
            "schema version fell from 2 to 0",
            "`metadata` is an attribute instead of a block",
        ],
    );
}

#[test]
fn each_line_of_a_hint_removes_its_change() {
    let project = Project::new();
    let before =
        "provider: {name: depot}\nresources: {door: {attributes: {title: {sensitive: true}}}}";
    project.write("mapping.yaml", before);
    let text = String::from_utf8(project.run("diff schema.json", 3).stdout).expect("UTF-8");
    let count = project.breaking("schema.json").len();
    for part in [
        "schema_version",
        "takes_over",
        "sensitive: true",
        "sensitive: false",
    ] {
        let line = crate::runtime::advice::line_with(&text, part);
        project.write(
            "mapping.yaml",
            &crate::runtime::advice::merged(before, line),
        );
        assert_eq!(project.breaking("schema.json").len(), count - 1, "{line}");
    }
}

#[test]
fn nothing_breaks_for_a_schema_that_the_draft_covers() {
    let mut schema = super::schema();
    let provider = &mut schema["provider_schemas"]["registry.terraform.io/acme/depot"];
    let resources = provider["resource_schemas"]
        .as_object_mut()
        .expect("resources");
    resources.retain(|name, _| name == "depot_door" || name.starts_with("depot_robot"));
    provider
        .as_object_mut()
        .expect("a provider")
        .retain(|key, _| key == "resource_schemas");
    let project = Project::with_schema(&schema);
    project.run("init --from schema.json --strict", 0);
    project.run("diff schema.json", 0);
}

#[test]
fn a_changed_layout_is_breaking() {
    let project = Project::new();
    let mapping =
        |door: &str| project.write("mapping.yaml", &format!("resources: {{door: {{{door}}}}}"));
    mapping(
        r#"takes_over: sdkv2, derived: {a: "{id}", b: "{id}"}, attributes: {lock: {block: list}}"#,
    );
    project.run("provider --out crate --no-lock", 0);
    project.run("diff crate", 0);
    mapping(r#"derived: {a: "doors/{id}", c: "{id}"}, attributes: {lock: {block: single}}"#);
    let wanted = [
        "depot_door state",
        "depot_door.a id",
        "depot_door.b removed",
        "depot_door.lock type",
    ];
    assert_eq!(project.breaking("crate"), wanted);
}
