//! `sets` and `requires`: their errors, and the cases that `sweep::whole::pump` does not draw.

use super::*;

const START: &str = "{call: 'POST /widgets/{id}/start', sets: {state: up}}";
const STOP: &str = "{call: 'POST /widgets/{id}/stop', sets: {state: down}}";

fn machines() -> Json {
    let mut document = document(
        "crud /widgets name! W=id,name,state,size
        post /widgets/{id}/start - -
        post /widgets/{id}/stop - -
        post /widgets/{id}/resize size!,force -",
    );
    let properties = &mut document["components"]["schemas"]["W"]["properties"];
    properties["state"]["enum"] = json!(["new", "up", "halting", "down"]);
    properties["locked"] = json!({"type": "boolean"});
    document
}

/// A stop shows `halting` in the next read, and has no effect on the widget `stuck`.
async fn machine(entry: &str) -> Api {
    serving(&machines(), &mapping(5, entry), |object, line, body| {
        match line {
            "POST /widgets" => {
                *object = json!({"id": "w1", "name": body["name"], "state": "new", "size": "s"})
            }
            "POST /widgets/w1/start" => object["state"] = json!("up"),
            "POST /widgets/w1/stop" if object["name"] == "stuck" => {}
            "POST /widgets/w1/stop" => object["state"] = json!("halting"),
            "POST /widgets/w1/resize" if object["state"] == "down" => {
                object["size"] = body["size"].clone()
            }
            "GET /widgets/w1" if object["state"] == "halting" => {
                let shown = object.clone();
                object["state"] = json!("down");
                return Some((200, shown));
            }
            "GET /widgets/w1" => {}
            _ => return None,
        }
        Some((200, object.clone()))
    })
    .await
}

/// The last segments of the requests that an apply of `config` sends to the widget's own operations.
async fn verbs(api: &mut Api, config: Json) -> String {
    api.server.take();
    api.converges(&config).await;
    let lines = api.server.take_lines();
    Vec::from_iter(
        lines
            .iter()
            .filter_map(|line| line.strip_prefix("POST /widgets/w1/")),
    )
    .join(" ")
}

#[tokio::test]
async fn a_required_state_is_entered_and_left_only_if_it_is_configured() {
    let resize =
        "{call: 'POST /widgets/{id}/resize', sets: {size: '{size}'}, requires: {state: down}}";
    let api = &mut machine(&format!("then: [{START}, {STOP}, {resize}]")).await;
    assert_eq!(
        verbs(api, json!({"name": "a", "state": "up", "size": "s"})).await,
        "start"
    );
    assert_eq!(
        verbs(api, json!({"name": "a", "state": "up", "size": "m"})).await,
        "stop resize start"
    );
    assert_eq!(
        verbs(api, json!({"name": "a", "size": "m", "force": "yes"})).await,
        ""
    );
    let error = api
        .try_apply(&json!({"name": "a", "size": "l"}))
        .await
        .unwrap_err();
    assert!(error.contains("No operation leads"), "{error}");
    assert_eq!(api.first()["state"], "up");
}

#[tokio::test]
async fn a_value_that_no_operation_sets_is_valid_only_while_the_object_has_it() {
    let entry = format!(
        "then: [{START}, {STOP}], attributes: {{state: {{validate: {{one_of: [new, up, down]}}}}}}"
    );
    let (api, new) = (
        &mut machine(&entry).await,
        json!({"name": "a", "state": "new"}),
    );
    assert_eq!(verbs(api, new.clone()).await, "");
    assert_eq!(
        verbs(api, json!({"name": "a", "state": "up"})).await,
        "start"
    );
    let error = api.core.plan(WIDGET, new).await.unwrap_err().to_string();
    assert!(error.contains("only to `down` or `up`"), "{error}");
}

#[tokio::test]
async fn a_wait_for_the_attribute_ends_at_each_switched_value() {
    let wait = "wait: {field: state, done: [new, up], every: 1ms}, timeouts: {create: 5s}";
    let api = &mut machine(&format!("then: [{START}, {STOP}], {wait}")).await;
    assert_eq!(
        verbs(api, json!({"name": "a", "state": "down"})).await,
        "stop"
    );
}

#[tokio::test]
async fn a_switch_without_effect_fails_with_the_true_state() {
    let api = &mut machine(&format!(
        "then: [{START}, {STOP}], timeouts: {{update: 2s}}"
    ))
    .await;
    api.converges(&json!({"name": "stuck", "state": "up"}))
        .await;
    let error = api
        .try_apply(&json!({"name": "stuck", "state": "down"}))
        .await
        .unwrap_err();
    assert!(error.contains("`state` is not updated"), "{error}");
    assert_eq!(api.core.state(WIDGET).unwrap().json()["state"], "up");
}

#[tokio::test]
async fn the_state_decides_for_a_value_that_no_read_shows() {
    let entry = "then: [{call: 'POST /widgets/{id}/start', sets: {enabled: true}}, \
        {call: 'POST /widgets/{id}/stop', sets: {enabled: false}}], \
        attributes: {enabled: {undocumented: true, type: bool, read: never}}";
    let api = &mut machine(entry).await;
    assert_eq!(
        verbs(api, json!({"name": "a", "enabled": false})).await,
        "stop"
    );
    assert_eq!(
        verbs(api, json!({"name": "a", "enabled": true})).await,
        "start"
    );
    assert_eq!(verbs(api, json!({"name": "a"})).await, "");
}

#[tokio::test]
async fn a_value_that_the_create_sets_late_is_not_sent_again() {
    let calls = "crud /widgets name!,host W=id,name,host\npost /widgets/{id}/attach host! -";
    let entry = "then: [{call: 'POST /widgets/{id}/attach', sets: {host: '{host}'}}]";
    let mut api = serving(&document(calls), &mapping(5, entry), |reads, line, _| {
        match line {
            "POST /widgets" => *reads = json!(0),
            "GET /widgets/w1" => *reads = json!(reads.as_u64()? + 1),
            _ => return None,
        }
        let host = (reads.as_u64()? > 3).then_some("h");
        Some((200, json!({"id": "w1", "name": "a", "host": host})))
    })
    .await;
    assert_eq!(verbs(&mut api, json!({"name": "a", "host": "h"})).await, "");
}

#[test]
fn a_statement_that_cannot_hold_is_an_error() {
    for (keys, rest, expected) in [
        ("sets: {stat: up}", "", "did you mean `state`"),
        ("sets: {state: upp}", "", "does not allow the value `upp`"),
        (
            "sets: {state: up}, requires: {state: [dwn]}",
            "",
            "does not allow the value `dwn`",
        ),
        ("sets: {locked: shut}", "", "`true` or `false`"),
        ("sets: {size: '{size}'}", "", "does not send `size`"),
        ("sets: {size: {size}}", "", "in quotes"),
        ("sets: {size: '{name}'}", "", "another name"),
        ("sets: {size: null}", "", "no request under `then` sets it"),
        ("sets: {id: x}", "", "identifies the object"),
        ("sets: [state]", "", "attributes with their values"),
        ("requires: none", "", "no effect without `sets`"),
        ("sets: {state: up}, when: delete", "", "before_delete"),
        (
            "sets: {state: up}",
            "attributes: {state: {computed: true}}",
            "as an argument",
        ),
        (
            "sets: {state: up}",
            "attributes: {state: {ignore: true}}",
            "state",
        ),
        (
            "sets: {state: down}",
            "soft_delete: {field: state, values: [down]}",
            "counts as deleted",
        ),
    ] {
        let entry = format!("then: [{{call: 'POST /widgets/{{id}}/start', {keys}}}], {rest}");
        let (model, messages) = lowered(&machines(), &mapping(5, &entry));
        assert!(
            model.is_none() && format!("{messages:?}").contains(expected),
            "{entry}: {messages:#?}"
        );
    }
}

#[test]
fn new_switches_are_compatible_and_another_effect_is_breaking() {
    let next =
        |old: Option<&Provider>, entry: &str| regenerated(old, &machines(), &mapping(5, entry));
    let breaking = |old: &Provider, new: &Provider| {
        let changes = generator::evolve::diff(old, new).into_iter();
        Vec::from_iter(
            changes
                .filter(|change| change.breaking)
                .map(|change| change.what),
        )
    };
    let entry = format!("then: [{START}, {STOP}]");
    let plain = next(None, "at: /widgets");
    let switched = next(Some(&plain), &entry);
    assert_eq!(breaking(&plain, &switched), [""; 0]);
    let other = next(
        Some(&switched),
        &entry.replace("{state: up}", "{state: up}, requires: {state: down}"),
    );
    assert_eq!(
        breaking(&switched, &other),
        ["changed `sets` or `requires` of `POST /widgets/{id}/start`"]
    );
    let undone = &next(Some(&other), "at: /widgets").resources["acme_widget"];
    assert_eq!(undone.switches().count(), 0);
    assert_eq!(
        undone.attributes["state"].presence,
        generator::model::Presence::Computed
    );
}
