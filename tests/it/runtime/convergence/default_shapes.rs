//! Default labels in lists of strings, in lists of keys and values, and inside an object.

use super::WIDGET;
use super::api::{Store, api, document};
use crate::commands::Project;
use crate::runtime::advice::{complaints, line_with, merged};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use tfsdk_testing::Action;
use tfsdk_testing::terraform::{Mirror, Workspace};

type Labels<'a> = &'a [(&'a str, &'a str)];

/// How an API has its labels. A string is a key without its value.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    Strings,
    Pairs,
    PairSet,
    Nested,
    /// Beside a value that the server computes.
    NestedWithUid,
}

const SHAPES: [Shape; 5] = [
    Shape::Strings,
    Shape::Pairs,
    Shape::PairSet,
    Shape::Nested,
    Shape::NestedWithUid,
];

fn map(labels: Labels<'_>) -> Json {
    json!(BTreeMap::from_iter(labels.iter().copied()))
}

impl Shape {
    fn is_nested(self) -> bool {
        matches!(self, Self::Nested | Self::NestedWithUid)
    }

    fn properties(self) -> Json {
        let text = json!({"type": "string"});
        let pair = json!({"type": "object", "required": ["key"], "properties": {"key": text, "value": text}});
        let mut members =
            json!({"labels": {"type": "object", "additionalProperties": text}, "note": text});
        if self == Self::NestedWithUid {
            members["uid"] = json!({"type": "string", "readOnly": true});
        }
        match self {
            Self::Strings => json!({"labels": {"type": "array", "items": text}}),
            Self::Pairs => json!({"labels": {"type": "array", "items": pair}}),
            Self::PairSet => {
                json!({"labels": {"type": "array", "items": pair, "uniqueItems": true}})
            }
            _ => json!({"metadata": {"type": "object", "properties": members}}),
        }
    }

    fn mapping(self, version: u8) -> String {
        let address = if self.is_nested() {
            "metadata.labels"
        } else {
            "labels"
        };
        // By its name it would be a set.
        let rules = match self {
            Self::Strings => "[{match: '*:labels', type: list}]",
            _ => "[]",
        };
        format!("version: {version}\nprovider: {{default_values: [{address}]}}\nrules: {rules}")
    }

    fn defaults(self, labels: Labels<'_>) -> Json {
        match self {
            Self::Strings => self.value(labels),
            _ => map(labels),
        }
    }

    fn value(self, labels: Labels<'_>) -> Json {
        let all = labels.iter();
        match self {
            Self::Strings => all.map(|(key, _)| json!(key)).collect(),
            _ if self.is_nested() => map(labels),
            _ => all
                .map(|(key, value)| json!({"key": key, "value": value}))
                .collect(),
        }
    }

    /// Without labels, the object around them is left out too.
    fn config(self, labels: Labels<'_>) -> Json {
        match labels {
            [] => json!({"name": "w"}),
            _ if self.is_nested() => {
                json!({"name": "w", "metadata": {"labels": self.value(labels)}})
            }
            _ => json!({"name": "w", "labels": self.value(labels)}),
        }
    }

    fn pointer(self) -> &'static str {
        if self.is_nested() {
            "/metadata/labels"
        } else {
            "/labels"
        }
    }

    #[track_caller]
    fn assert_has(self, stored: Option<&Json>, [defaults, own]: [Labels<'_>; 2]) {
        let wanted = BTreeMap::from_iter(defaults.iter().chain(own).copied());
        let entries = |value: &Json| {
            let mut all: Vec<String> = match value {
                Json::Array(all) => all.iter().map(Json::to_string).collect(),
                Json::Object(all) => all
                    .iter()
                    .map(|(key, one)| format!("{key}={one}"))
                    .collect(),
                _ => Vec::new(),
            };
            all.sort();
            all
        };
        assert_eq!(
            entries(stored.unwrap_or(&Json::Null)),
            entries(&self.value(&Vec::from_iter(wanted))),
            "{self:?} {defaults:?} {own:?}"
        );
    }

    fn respond(self, store: &mut Store, line: &str, body: &Json) -> (u16, Json) {
        store.editing(line, body, |widget| {
            if self == Self::NestedWithUid {
                widget["metadata"]["uid"] = json!("u1");
            }
        })
    }
}

#[tokio::test]
async fn any_change_of_defaults_or_own_entries_is_one_update() {
    let defaults: [Labels<'_>; 3] = [&[("team", "a")], &[("cost", "1"), ("team", "b")], &[]];
    let own: [Labels<'_>; 4] = [
        &[],
        &[("team", "a")],
        &[("zone", "x"), ("app", "x")],
        &[("team", "c")],
    ];
    for (shape, update) in SHAPES
        .into_iter()
        .flat_map(|one| [(one, "put"), (one, "patch")])
    {
        let document = document(update, shape.properties());
        let respond =
            move |store: &mut Store, line: &str, body: &Json| shape.respond(store, line, body);
        let mut api = api(&document, &shape.mapping(4), respond).await;
        for step in (0..12).flat_map(|at| [at, at * 7 % 12]) {
            let (defaults, own) = (defaults[step / 4], own[step % 4]);
            eprintln!("{shape:?} {update} {defaults:?} {own:?}");
            let block =
                json!({"endpoint": api.server.url, "default_labels": shape.defaults(defaults)});
            api.core.configure(block).await.unwrap();
            let config = shape.config(own);
            api.converges(&config).await;
            api.core.refresh(WIDGET).await.unwrap();
            assert_eq!(api.plan(&config).await.action, Action::NoOp);
            shape.assert_has(api.first().pointer(shape.pointer()), [defaults, own]);
        }
        assert_eq!(api.ids(), ["w1"]);
    }
}

#[tokio::test]
async fn drift_is_repaired_and_an_import_in_another_order_plans_nothing() {
    let (team, app) = (("team", "a"), ("app", "x"));
    for (shape, version) in SHAPES.into_iter().flat_map(|one| [(one, 1), (one, 4)]) {
        eprintln!("{shape:?} {version}");
        let document = document("put", shape.properties());
        let respond =
            move |store: &mut Store, line: &str, body: &Json| shape.respond(store, line, body);
        let mut api = api(&document, &shape.mapping(version), respond).await;
        let block = json!({"endpoint": api.server.url, "default_labels": shape.defaults(&[team])});
        api.core.configure(block).await.unwrap();
        for own in [&[app][..], &[]] {
            let config = shape.config(own);
            api.converges(&config).await;
            let set = |api: &super::api::Api, labels: Labels<'_>| {
                let mut store = api.store();
                let widget = store.widgets.get_mut("w1").unwrap();
                *widget.pointer_mut(shape.pointer()).unwrap() = shape.value(labels);
            };
            for drifted in [&[app][..], &[team, app, ("b", "c")]] {
                set(&api, drifted);
                api.core.refresh(WIDGET).await.unwrap();
                assert_eq!(api.plan(&config).await.action, Action::Update);
                api.converges(&config).await;
                shape.assert_has(api.first().pointer(shape.pointer()), [&[team], own]);
            }
            set(&api, &[&[team], own].concat());
            api.import("w1").await;
            api.core.refresh(WIDGET).await.unwrap();
            assert_eq!(api.plan(&config).await.action, Action::NoOp, "{own:?}");
        }
    }
}

#[tokio::test]
async fn two_attributes_share_an_object_that_is_not_configured() {
    let mut properties = Shape::NestedWithUid.properties();
    properties["metadata"]["properties"]["annotations"] =
        properties["metadata"]["properties"]["labels"].clone();
    let mapping = "provider: {default_values: [metadata.labels, metadata.annotations]}";
    let respond = |store: &mut Store, line: &str, body: &Json| {
        Shape::NestedWithUid.respond(store, line, body)
    };
    let mut api = api(&document("put", properties), mapping, respond).await;
    let (some, none): (Labels<'_>, Labels<'_>) = (&[("team", "a")], &[]);
    for (labels, annotations, metadata) in [
        (some, some, Json::Null),
        (none, some, Json::Null),
        (some, none, json!({"note": "n"})),
        (some, some, Json::Null),
    ] {
        let block = json!({"endpoint": api.server.url, "default_labels": map(labels), "default_annotations": map(annotations)});
        api.core.configure(block).await.unwrap();
        let config = json!({"name": "w", "metadata": metadata});
        api.converges(&config).await;
        let stored = api.first()["metadata"].clone();
        Shape::Nested.assert_has(stored.get("labels"), [labels, none]);
        Shape::Nested.assert_has(stored.get("annotations"), [annotations, none]);
        assert_eq!(
            stored["note"].as_str().unwrap_or_default(),
            metadata["note"].as_str().unwrap_or_default()
        );
    }
}

#[test]
fn an_entry_needs_its_address() {
    let all = complaints(
        &document("put", Shape::Pairs.properties()),
        "provider: {default_values: [{lists: true}]}",
    );
    assert!(all.concat().contains("an object with `at`"), "{all:?}");
}

/// Widgets have a map of labels, and gadgets the `shape`.
fn beside_a_map(shape: Shape) -> Json {
    let labels = json!({"labels": {"type": "object", "additionalProperties": {"type": "string"}}});
    let mut both = document("put", labels);
    for (path, item) in document("put", shape.properties())["paths"]
        .as_object()
        .unwrap()
    {
        both["paths"][path.replace("widget", "gadget")] = item.clone();
    }
    both
}

fn takers(project: &Project) -> Json {
    project.json("model")["extensions"]["default_values"].clone()
}

#[test]
fn a_list_beside_a_map_takes_defaults_only_with_the_line_of_the_warning() {
    let (document, before) = (beside_a_map(Shape::Pairs), Shape::Pairs.mapping(4));
    let project = Project::new(&document.to_string());
    project.write("mapping.yaml", &before);
    assert_eq!(takers(&project), json!({"labels": ["acme_widget"]}));
    let output = project.command("model").output().unwrap();
    let after = merged(
        &before,
        line_with(&String::from_utf8_lossy(&output.stderr), "lists"),
    );
    assert_eq!(complaints(&document, &after), [""; 0]);
    project.write("mapping.yaml", &after);
    assert_eq!(
        takers(&project),
        json!({"labels": ["acme_gadget", "acme_widget"]})
    );
}

#[test]
fn one_argument_serves_labels_at_several_addresses() {
    let project = Project::new(&beside_a_map(Shape::Nested).to_string());
    project.write(
        "mapping.yaml",
        "provider: {default_values: [labels, metadata.labels]}",
    );
    let wanted = json!({"labels": ["acme_widget"], "metadata.labels": ["acme_gadget"]});
    assert_eq!(takers(&project), wanted);
}

#[test]
fn a_locked_list_keeps_its_defaults_when_the_document_gains_a_map() {
    let (grown, mapping) = (beside_a_map(Shape::Pairs), Shape::Pairs.mapping(4));
    let mut before = grown.clone();
    (before["paths"].as_object_mut().unwrap()).retain(|path, _| path.contains("gadget"));
    let old = crate::language::regenerated(None, &before, &mapping);
    let new = crate::language::regenerated(Some(&old), &grown, &mapping);
    assert_eq!(
        new.extensions.default_values["labels"],
        ["acme_gadget", "acme_widget"]
    );
}

#[test]
fn what_the_provider_could_not_fill_in_takes_no_defaults() {
    let mut with_id = Shape::Pairs.properties();
    with_id["labels"]["items"]["properties"]["id"] = json!({"type": "string", "readOnly": true});
    let mut with_required = Shape::Nested.properties();
    with_required["metadata"]["required"] = json!(["note"]);
    for (shape, properties, entry, because) in [
        (Shape::Pairs, with_id, "", "another type"),
        (
            Shape::Nested,
            with_required,
            "",
            "optional object with required members",
        ),
        (
            Shape::Nested,
            Shape::Nested.properties(),
            "metadata: {replace: true}",
            "would replace",
        ),
        (
            Shape::Pairs,
            Shape::Pairs.properties(),
            "labels: {block: list}",
            "is a block",
        ),
    ] {
        let mapping = format!(
            "{}\nresources: {{widget: {{attributes: {{{entry}}}}}}}",
            shape.mapping(4)
        );
        let all = complaints(&document("put", properties), &mapping);
        assert!(all.iter().any(|one| one.contains(because)), "{all:?}");
    }
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "needs Terraform"]
    fn terraform_creates_changes_removes_and_imports_each_shape() {
        for shape in SHAPES {
            let server = FakeApi::scripted_with(Store::default(), move |store, line, body| {
                shape.respond(store, line, body)
            });
            let project = Project::new(&document("put", shape.properties()).to_string());
            project.write("mapping.yaml", &shape.mapping(4));
            let installed = project.json("install --mirror mirror");
            let workspace =
                Workspace::with_mirror(&Mirror::new(installed["mirror"].as_str().unwrap()));
            workspace.write(
                "versions.tf",
                installed["required_providers"].as_str().unwrap(),
            );
            let (team, other, app) = (("team", "a"), ("team", "b"), ("app", "x"));
            let steps: [[Labels<'_>; 2]; 6] = [
                [&[team], &[]],
                [&[team], &[app]],
                [&[other, ("cost", "1")], &[app]],
                [&[other], &[("team", "own"), app]],
                [&[], &[app]],
                [&[], &[]],
            ];
            for (step, [defaults, own]) in steps.into_iter().enumerate() {
                eprintln!("{shape:?} {defaults:?} {own:?}");
                let config = shape.config(own);
                let arguments = config.as_object().unwrap().iter();
                let arguments =
                    String::from_iter(arguments.map(|(name, one)| format!("{name} = {one}\n")));
                // These values are unknown while Terraform plans.
                let late = |text: String| match step {
                    1 => text.replace("\"x\"", "terraform_data.late.output"),
                    3 => text.replace("\"app\"", "(terraform_data.late.output)"),
                    _ => text,
                };
                let configuration = format!(
                    "resource \"terraform_data\" \"late\" {{ input = \"{}\" }}\n\
                provider \"acme\" {{\nendpoint = \"{}\"\ndefault_labels = {}\n}}\n\
                resource \"acme_widget\" \"w\" {{\n{}}}",
                    ["", "x", "", "app", "", ""][step],
                    server.url,
                    shape.defaults(defaults),
                    late(arguments),
                );
                workspace.write("main.tf", &configuration);
                if step == 0 {
                    workspace.init().success();
                }
                workspace.apply().success();
                workspace.expect_empty_plan();
                let stored = server.state().widgets["w1"].clone();
                shape.assert_has(stored.pointer(shape.pointer()), [defaults, own]);
                let state = workspace.attributes(WIDGET).unwrap();
                shape.assert_has(state.get("labels_all"), [defaults, own]);
                shape.assert_has(state.pointer(shape.pointer()), [&[], own]);
                if [0, 2].contains(&step) {
                    workspace.run(&["state", "rm", WIDGET]).success();
                    workspace.import(WIDGET, "w1").success();
                    workspace.expect_empty_plan();
                }
            }
            workspace.destroy().success();
            assert!(server.state().widgets.is_empty());
        }
    }
}
