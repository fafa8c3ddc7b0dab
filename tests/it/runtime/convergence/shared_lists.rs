//! `refresh: list`: few requests, and the plans of single reads.

use super::api::{Api, Response, Store, api, content, document};
use super::mismatches::text;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const MAPPING: &str = "resources: {widget: {at: /widgets, refresh: list, \
    list: {call: GET /widgets, pagination: {offset: skip}}}}";

/// Pages of ten. `edit` changes each element.
fn paged(edit: fn(&mut Json)) -> impl Fn(&mut Store, &str, &Json) -> Response {
    move |store, line, body| match line.strip_prefix("GET /widgets?skip=") {
        Some(_) if store.count > 0 => (500, json!({"message": "no list today"})),
        Some(skip) => {
            let all = store.widgets.values().skip(skip.parse().unwrap());
            let mut page = Vec::from_iter(all.take(10).cloned());
            page.iter_mut().for_each(edit);
            (200, page.into())
        }
        None => store.respond(line, body),
    }
}

fn config(index: usize) -> Json {
    json!({"name": format!("n{index}"), "note": "mine"})
}

fn address(index: usize) -> String {
    format!("acme_widget.w{index}")
}

async fn managing(count: usize, edit: fn(&mut Json)) -> Api {
    let mut document = document("put", json!({"note": text()}));
    document["paths"]["/widgets"]["get"]["parameters"] =
        json!([{"name": "skip", "in": "query", "schema": {"type": "integer"}}]);
    let mut api = api(&document, MAPPING, paged(edit)).await;
    for index in 1..=count {
        api.core
            .apply(&address(index), config(index))
            .await
            .unwrap();
    }
    api
}

/// A new run of Terraform plans these objects. Returns its actions, and the numbers of pages and of reads.
async fn run(api: &mut Api, indexes: &[usize], shares: bool) -> (Vec<Action>, usize, usize) {
    let block = json!({"endpoint": api.server.url, "refresh_from_list": shares});
    api.core.configure(block).await.unwrap();
    api.lines();
    let mut actions = Vec::new();
    for index in indexes {
        actions.push(
            api.core
                .plan(&address(*index), config(*index))
                .await
                .unwrap()
                .action,
        );
    }
    let lines = api.lines();
    let pages = lines.iter().filter(|line| line.contains('?')).count();
    (actions, pages, lines.len() - pages)
}

#[tokio::test]
async fn unchanged_objects_cost_their_pages_unless_the_user_objects() {
    let mut api = managing(30, |_| {}).await;
    let all = Vec::from_iter(1..=30);
    assert_eq!(
        run(&mut api, &all, true).await,
        (vec![Action::NoOp; 30], 3, 2)
    );
    assert_eq!(
        run(&mut api, &all, false).await,
        (vec![Action::NoOp; 30], 0, 30)
    );
    assert_eq!(run(&mut api, &[7], true).await, (vec![Action::NoOp], 0, 1));
}

#[tokio::test]
async fn a_few_objects_do_not_read_a_long_list() {
    let mut api = managing(30, |_| {}).await;
    let foreign = (0..5_000).map(|number| format!("a{number}"));
    let foreign = foreign.map(|id| (id.clone(), json!({"id": id, "name": "foreign"})));
    api.store().widgets.extend(foreign);
    assert_eq!(
        run(&mut api, &[1, 2, 3], true).await,
        (vec![Action::NoOp; 3], 3, 3)
    );
    let all = Vec::from_iter(1..=30);
    assert_eq!(
        run(&mut api, &all, true).await,
        (vec![Action::NoOp; 30], 10, 30)
    );
}

#[tokio::test]
async fn a_list_ends_at_32_megabytes() {
    let mut api = managing(30, |_| {}).await;
    let foreign = (0..80).map(|number| format!("a{number}"));
    let foreign = foreign.map(|id| (id.clone(), json!({"id": id, "name": "x".repeat(1 << 20)})));
    api.store().widgets.extend(foreign);
    let all = Vec::from_iter(1..=30);
    assert_eq!(
        run(&mut api, &all, true).await,
        (vec![Action::NoOp; 30], 4, 30)
    );
}

#[tokio::test]
async fn a_list_that_fails_or_differs_from_the_reads_is_dropped() {
    let all = Vec::from_iter(1..=8);
    let mut api = managing(8, |_| {}).await;
    api.store().count = 1;
    // The list is dropped after its three retries.
    assert_eq!(
        run(&mut api, &all, true).await,
        (vec![Action::NoOp; 8], 4, 8)
    );
    let mut api = managing(8, |element| element["note"] = Json::Null).await;
    assert_eq!(
        run(&mut api, &all, true).await,
        (vec![Action::NoOp; 8], 1, 8)
    );
}

/// As in Kubernetes, `metadata` has the object's name and its parent's.
pub(crate) fn nested_names() -> Json {
    let object = |properties: Json| json!({"type": "object", "properties": properties});
    let metadata = object(json!({"name": text(), "namespace": text()}));
    let widget = object(json!({"metadata": metadata, "note": text()}));
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
    let responses = |schema: &Json| json!({"responses": {"200": content(schema)}});
    let write = json!({"requestBody": content(&widget), "responses": {"200": content(&widget)}});
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {
        "/namespaces/{namespace}/widgets": {"parameters": [parameter("namespace")], "post": write,
            "get": responses(&json!({"type": "array", "items": widget}))},
        "/namespaces/{namespace}/widgets/{name}": {"parameters": [parameter("namespace"), parameter("name")],
            "put": write, "get": responses(&widget), "delete": responses(&widget)},
    }})
}

pub(crate) const NESTED_NAMES: &str = "resources: {widget: {at: '/namespaces/{namespace}/widgets', \
    refresh: list, id: [metadata.namespace, metadata.name]}}";

#[tokio::test]
async fn objects_with_nested_names_share_the_list_of_their_parent() {
    let mut api = api(&nested_names(), NESTED_NAMES, |store, line, body| {
        let (method, path) = line.split_once(' ').unwrap();
        if method == "POST" {
            let name = body["metadata"]["name"].as_str().unwrap();
            store.widgets.insert(format!("{path}/{name}"), body.clone());
            return (200, body.clone());
        }
        let below = store.widgets.iter().filter(|one| one.0.starts_with(path));
        match store.widgets.get(path) {
            _ if path.ends_with("widgets") => (200, below.map(|one| one.1.clone()).collect()),
            Some(widget) => (200, widget.clone()),
            None => (404, json!({"message": "no such widget"})),
        }
    })
    .await;
    let config = |index: usize| {
        let (name, namespace) = (format!("n{}", index / 2), ["a", "b"][index % 2]);
        json!({"metadata": {"name": name, "namespace": namespace}, "note": "mine"})
    };
    for index in 0..60 {
        api.core
            .apply(&address(index), config(index))
            .await
            .unwrap();
    }
    api.store()
        .widgets
        .get_mut("/namespaces/b/widgets/n20")
        .unwrap()["note"] = json!("drift");
    api.store().widgets.remove("/namespaces/a/widgets/n25");
    let block = json!({"endpoint": api.server.url});
    api.core.configure(block).await.unwrap();
    api.lines();
    for index in 0..60 {
        let plan = api.core.plan(&address(index), config(index)).await.unwrap();
        let action = match index {
            41 => Action::Update,
            50 => Action::Create,
            _ => Action::NoOp,
        };
        assert_eq!(plan.action, action, "{index}");
    }
    let lines = api.lines();
    assert!(lines.len() < 35, "{lines:?}");
    assert!(api.core.schemas().lists.is_empty());
}

#[tokio::test]
async fn a_write_or_a_second_read_discards_the_list() {
    for writes in [true, false] {
        let mut api = managing(5, |_| {}).await;
        run(&mut api, &[1, 2, 3], true).await;
        api.store().widgets.get_mut("w4").unwrap()["note"] = json!("drift");
        let (address, config) = match writes {
            true => (address(9), config(9)),
            false => (address(3), config(3)),
        };
        api.core.apply(&address, config).await.unwrap();
        let plan = api
            .core
            .plan("acme_widget.w4", self::config(4))
            .await
            .unwrap();
        assert_eq!(plan.action, Action::Update);
    }
}

#[test]
fn any_drift_or_deletion_is_planned() {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap();
    let settings = Config {
        cases: 12,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..Config::default()
    };
    let action =
        prop_oneof![6 => Just(Action::NoOp), 1 => Just(Action::Update), 1 => Just(Action::Create)];
    let order = Just(Vec::from_iter(1..=25_usize)).prop_shuffle();
    let checked = TestRunner::new(settings).run(
        &(order, proptest::collection::vec(action, 25)),
        |(order, expected)| {
            let actions = runtime.block_on(async {
                let mut api = managing(25, |_| {}).await;
                // A missing object that was never read would be waited for.
                run(&mut api, &order, false).await;
                for (index, action) in order.iter().zip(&expected) {
                    let (mut store, id) = (api.store(), format!("w{index}"));
                    match action {
                        Action::Update => {
                            store.widgets.get_mut(&id).unwrap()["note"] = json!("drift")
                        }
                        Action::Create => drop(store.widgets.remove(&id)),
                        _ => {}
                    }
                }
                run(&mut api, &order, true).await.0
            });
            prop_assert_eq!(actions, expected);
            Ok(())
        },
    );
    checked.unwrap();
}

#[tokio::test]
async fn deleted_objects_share_one_walk_of_the_list() {
    let mut api = managing(200, |_| {}).await;
    let all = Vec::from_iter(1..=200);
    // An object that has never been read is given time to appear.
    run(&mut api, &all, false).await;
    let states = Vec::from_iter(
        all.iter()
            .map(|index| api.core.state(&address(*index)).cloned()),
    );
    api.store()
        .widgets
        .retain(|id, _| id.ends_with(['1', '3', '5', '7', '9']));
    for shares in [false, true] {
        for (index, state) in all.iter().zip(&states) {
            api.core.set_state(&address(*index), state.clone());
        }
        let (actions, pages, reads) = run(&mut api, &all, shares).await;
        assert_eq!(actions, [Action::NoOp, Action::Create].repeat(100));
        assert!(
            pages <= 22 && reads <= 202,
            "{pages} pages and {reads} reads"
        );
    }
}

#[test]
fn a_list_whose_schema_lacks_an_argument_is_skipped_with_a_warning() {
    let access = |members| json!({"type": "object", "properties": members});
    let properties = json!({"note": text(), "access": access(json!({"reason": text(), "viewers": text()})),
        "state": {"type": "string", "readOnly": true}});
    for (omitted, named) in [
        ("/note", Some("`note`")),
        ("/access/properties/viewers", Some("`access.viewers`")),
        ("/state", None),
    ] {
        let mut document = document("put", properties.clone());
        let list = &mut document["paths"]["/widgets"]["get"]["responses"]["200"]["content"]["application/json"];
        let (parent, name) = omitted.rsplit_once('/').unwrap();
        let parent = list["schema"]["items"]["properties"]
            .pointer_mut(parent)
            .unwrap();
        parent.as_object_mut().unwrap().remove(name).unwrap();
        for mapping in [
            "defaults: {refresh: list}",
            "resources: {widget: {refresh: list}}",
        ] {
            let complaints = crate::runtime::advice::complaints(&document, mapping).concat();
            assert!(
                named.map_or(complaints.is_empty(), |name| complaints.contains(name)),
                "{complaints}"
            );
            let provider = super::declare(std::path::Path::new(""), &document, mapping);
            assert_eq!(
                provider.resources[0].binding.refreshes_from_list,
                named.is_none()
            );
        }
    }
}
