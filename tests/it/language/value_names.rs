//! Users write names for the numbers of an enum: by `as`, or because the document has them.

use super::*;
use crate::runtime::convergence::api::document as widgets;
use generator::model::{Attribute, Kind, Literal, Migration, Validator};
use tfsdk_testing::Action;

const NO_LINES: &str = "version: 7";
const NAMES: &str = "attributes: {speed: {as: {slow: 1, fast: 2}}}";

fn numbers() -> Json {
    json!({"type": "integer", "enum": [1, 2]})
}

fn named(values: &[i64], names: &[&str]) -> Json {
    json!({"type": "integer", "enum": values, "x-enum-varnames": names})
}

fn with_speed(schema: Json) -> Json {
    widgets("put", json!({"speed": schema}))
}

fn speed(model: &Provider) -> &Attribute {
    &model.resources["acme_widget"].attributes["speed"]
}

fn allowed(attribute: &Attribute) -> String {
    let mut validators = attribute.validators.iter();
    let values = validators.find_map(|check| match check {
        Validator::OneOf(values) => Some(values.join(" ")),
        _ => None,
    });
    values.unwrap_or_default()
}

fn translation(rows: &[(&str, &str)]) -> Migration {
    let rows = rows.iter();
    Migration::Translate {
        path: "speed".to_owned(),
        values: rows
            .map(|(from, to)| ((*from).to_owned(), (*to).to_owned()))
            .collect(),
    }
}

fn last_steps(model: &Provider) -> &[Migration] {
    let upgrades = &model.resources["acme_widget"].state.upgrades;
    upgrades.last().map_or(&[][..], |upgrade| &upgrade.derived)
}

#[tokio::test]
async fn one_line_names_a_value_in_each_place() {
    let list = json!({"type": "array", "items": numbers()});
    let document = widgets(
        "put",
        json!({
            "speed": numbers(),
            "steps": list,
            "modes": {"type": "array", "items": numbers(), "uniqueItems": true},
            "motor": {"type": "object", "properties": {"speed": numbers()}},
        }),
    );
    let rule = "rules: [{match: '*:**.{speed,steps,modes}', as: {slow: 1, fast: 2}}]";
    let mut api = api(&document, rule, |store, line, body| {
        store.respond(line, body)
    })
    .await;
    let config = json!({"name": "a", "speed": "fast", "steps": ["fast", "slow"],
        "modes": ["slow"], "motor": {"speed": "slow"}});
    api.converges(&config).await;
    let stored = api.first();
    assert_eq!(
        json!([
            stored["speed"],
            stored["steps"],
            stored["modes"],
            stored["motor"]
        ]),
        json!([2, [2, 1], [1], {"speed": 1}])
    );
    api.import("w1").await;
    assert_eq!(api.plan(&config).await.action, Action::NoOp);
    let error = api
        .refused_plan(&json!({"name": "a", "steps": ["fsat"]}))
        .await;
    assert!(error.contains("slow"), "{error}");
}

#[tokio::test]
async fn a_number_without_a_name_is_read_and_sent_back() {
    let document = with_speed(named(&[1, 2], &["Slow", "Fast"]));
    let mapping = mapping(7, "attributes: {speed: {default: server}}");
    let mut api = api(&document, &mapping, |store, line, body| {
        store.respond(line, body)
    })
    .await;
    api.converges(&json!({"name": "a", "speed": "fast"})).await;
    api.set("speed", json!(9));
    let configured = json!({"name": "a", "speed": "fast"});
    assert_eq!(api.plan(&configured).await.action, Action::Update);
    api.converges(&json!({"name": "b"})).await;
    assert_eq!(api.first()["speed"], json!(9));
}

#[tokio::test]
async fn the_name_of_zero_may_be_omitted_from_responses() {
    let document = with_speed(named(&[0, 1], &["Off", "On"]));
    let mut api = api(&document, NO_LINES, |store, line, body| {
        let (status, mut widget) = store.respond(line, body);
        if let Some(members) = widget.as_object_mut() {
            members.retain(|_name, value| *value != 0);
        }
        (status, widget)
    })
    .await;
    for speed in ["off", "on", "off"] {
        api.converges(&json!({"name": "a", "speed": speed})).await;
    }
}

#[tokio::test]
async fn a_table_under_from_adds_to_the_names() {
    let document = with_speed(named(&[1, 2], &["Slow", "Fast"]));
    let entry = mapping(7, "attributes: {speed: {from: {as: {slow: null}}}}");
    let mut api = api(&document, &entry, |store, line, body| {
        let (status, mut widget) = store.respond(line, body);
        if let Some(members) = widget.as_object_mut() {
            members.retain(|_name, value| *value != 1);
        }
        (status, widget)
    })
    .await;
    for (speed, number) in [("fast", 2), ("slow", 1)] {
        api.converges(&json!({"name": "a", "speed": speed})).await;
        assert_eq!(api.first()["speed"], number);
    }
}

#[test]
fn other_lines_take_a_name_or_a_number() {
    let mut schema = named(&[1, 2, 3], &["Slow", "Fast", "Broken"]);
    schema["default"] = json!(1);
    for (slow, fast, broken) in [("slow", "fast", "broken"), ("1", "2", "3")] {
        let entry = format!(
            "wait: {{field: speed, done: [{slow}, {fast}], fail: [{broken}]}}, attributes: {{speed: {{default: {fast}, \
            example: {slow}, validate: {{one_of: [{slow}, {fast}]}}, replace: {{when: {{from: {fast}, to: {slow}}}}}}}}}"
        );
        let model = regenerated(None, &with_speed(schema.clone()), &mapping(7, &entry));
        assert_eq!(speed(&model).default, Some(Literal::String("fast".into())));
        assert_eq!(speed(&model).example, Some(Literal::String("slow".into())));
        assert_eq!(allowed(speed(&model)), "slow fast");
        let wait = &model.resources["acme_widget"].waiting.waits[0];
        assert_eq!(
            json!([wait.done, wait.fail]),
            json!([["slow", "fast"], ["broken"]])
        );
    }
}

#[test]
fn a_name_in_a_line_becomes_the_number_where_that_is_compared() {
    let document = with_speed(named(&[1, 2], &["Slow", "Fast"]));
    let entry = "wait: {field: speed, done: [fast]}, soft_delete: {field: speed, values: [slow]}";
    let released = regenerated(None, &with_speed(numbers()), NO_LINES);
    for (previous, done) in [(None, "fast"), (Some(&released), "2")] {
        let model = regenerated(previous, &document, &mapping(7, entry));
        let widget = &model.resources["acme_widget"];
        assert_eq!(widget.waiting.waits[0].done, [done]);
        assert_eq!(widget.soft_delete.as_ref().unwrap().values, ["1"]);
    }
}

#[test]
fn a_type_keeps_the_numbers_of_a_new_provider() {
    let document = with_speed(named(&[1, 2], &["Slow", "Fast"]));
    let entry = mapping(7, "attributes: {speed: {type: integer}}");
    let numbered = regenerated(None, &document, &entry);
    assert_eq!(speed(&numbered).kind, Kind::Integer);
    let restored = regenerated(Some(&numbered), &document, NO_LINES);
    assert_eq!(allowed(speed(&restored)), "slow fast");
}

#[test]
fn the_lock_keeps_numbers_and_offers_the_names() {
    let released = regenerated(None, &with_speed(numbers()), NO_LINES);
    let document = with_speed(named(&[1, 2], &["Slow", "Fast"]));
    let model = regenerated(Some(&released), &document, NO_LINES);
    assert_eq!(speed(&model).kind, Kind::Integer);
    assert_eq!(
        model.data_sources["acme_widget"].attributes["speed"].kind,
        Kind::Integer
    );
    assert_eq!(model.resources["acme_widget"].schema_version, 0);
    let messages = lowered_after(Some(&released), &document, NO_LINES).1;
    let is_offer = |note: &Diagnostic| note.message.contains("`--update acme_widget` offers");
    assert!(messages.iter().any(is_offer), "{messages:#?}");
}

#[test]
fn the_lock_keeps_released_names() {
    let released = regenerated(
        None,
        &with_speed(named(&[1, 2], &["Slow", "Fast"])),
        NO_LINES,
    );
    let after =
        |previous: &Provider, schema| regenerated(Some(previous), &with_speed(schema), NO_LINES);
    let renamed = after(&released, named(&[1, 2, 3], &["Low", "High", "Turbo"]));
    assert_eq!(allowed(speed(&renamed)), "slow fast turbo");
    assert_eq!(renamed.resources["acme_widget"].schema_version, 0);
    let unnamed = after(&released, json!({"type": "integer", "enum": [1, 2, 3]}));
    assert_eq!(allowed(speed(&unnamed)), "slow fast 3");
    // Configurations may have "3" by now.
    let named_late = after(&unnamed, named(&[1, 2, 3], &["Slow", "Fast", "Turbo"]));
    assert_eq!(allowed(speed(&named_late)), "slow fast 3");
}

#[test]
fn each_change_of_the_line_has_a_state_upgrade() {
    let document = with_speed(numbers());
    let released = regenerated(None, &document, NO_LINES);
    let named = regenerated(Some(&released), &document, &mapping(7, NAMES));
    assert_eq!(allowed(speed(&named)), "slow fast");
    assert_eq!(
        last_steps(&named),
        [translation(&[("1", "slow"), ("2", "fast")])]
    );
    let other = mapping(7, &NAMES.replace("fast", "quick"));
    let renamed = regenerated(Some(&named), &document, &other);
    assert_eq!(last_steps(&renamed), [translation(&[("fast", "quick")])]);
    let numbered = regenerated(Some(&named), &document, NO_LINES);
    for (old, new) in [
        (&released, &named),
        (&named, &renamed),
        (&named, &numbered),
        (&released, &renamed),
    ] {
        let changes = format!("{:?}", generator::evolve::diff(old, new));
        assert!(changes.contains("upgrades existing states"), "{changes}");
    }
    assert_eq!(speed(&numbered).kind, Kind::Integer);
    assert_eq!(
        last_steps(&numbered),
        [
            translation(&[("slow", "1"), ("fast", "2")]),
            Migration::ToInteger("speed".into())
        ]
    );
}

#[test]
fn a_default_that_gets_its_name_has_not_changed() {
    let document = with_speed(json!({"type": "integer", "enum": [1, 2], "default": 2}));
    let released = regenerated(None, &document, NO_LINES);
    let named = regenerated(Some(&released), &document, &mapping(7, NAMES));
    let changes = format!("{:?}", generator::evolve::diff(&released, &named));
    assert!(
        changes.contains("changed its type") && !changes.contains("default"),
        "{changes}"
    );
}

#[test]
fn a_set_of_members_has_the_names_of_its_elements() {
    let modes =
        json!({"type": "array", "readOnly": true, "items": named(&[1, 2], &["Eco", "Night"])});
    let mut document = widgets("put", json!({"modes": modes}));
    let parameter =
        |name| json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}});
    let edit = json!({"responses": {"204": {"description": ""}}});
    document["paths"]["/widgets/{id}/modes/{mode}"] =
        json!({"parameters": [parameter("id"), parameter("mode")], "put": edit, "delete": edit});
    let entry = "members: {modes: {add: 'PUT /widgets/{id}/modes/{mode}', remove: 'DELETE /widgets/{id}/modes/{mode}'}}";
    let model = regenerated(None, &document, &mapping(7, entry));
    assert_eq!(
        allowed(&model.resources["acme_widget"].attributes["modes"]),
        "eco night"
    );
}

#[test]
fn a_table_for_each_direction_has_a_validator() {
    let entry = "attributes: {speed: {type: string, to: {as: {slow: 1}}, from: {as: {slow: 1}}}}";
    let model = regenerated(None, &with_speed(numbers()), &mapping(7, entry));
    assert_eq!(allowed(speed(&model)), "slow 2");
}

#[test]
fn a_wrong_line_is_reported_with_its_fix() {
    for (keys, fix) in [
        ("as: {1: slow, 2: fast}", "write `as: {slow: 1, fast: 2}`"),
        (
            "to: {as: {slow: 1, fast: 2}}",
            "write `as: {slow: 1, fast: 2}` in the entry itself",
        ),
        ("as: [slow, fast]", "as in `{slow: 1, fast: 2}`"),
        ("as: {slow: 1, fast: 1}", "give each name its own value"),
        ("as: {slow: 1, fast: 22}", "use one of 1, 2"),
        ("as: {slow: '1', fast: '2'}", "without quotes"),
    ] {
        let entry = mapping(7, &format!("attributes: {{speed: {{{keys}}}}}"));
        let messages = format!("{:?}", lowered(&with_speed(numbers()), &entry).1);
        assert!(messages.contains(fix), "{keys}: {messages}");
    }
}
