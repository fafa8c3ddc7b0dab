//! `refresh: list`: few requests, and the plans of single reads.

use super::api::{Api, Response, Store, api, document};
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
    assert_eq!(
        run(&mut api, &all, true).await,
        (vec![Action::NoOp; 8], 1, 8)
    );
    let mut api = managing(8, |element| element["note"] = Json::Null).await;
    assert_eq!(
        run(&mut api, &all, true).await,
        (vec![Action::NoOp; 8], 1, 8)
    );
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
