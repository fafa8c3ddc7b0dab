//! The exact requests and messages for some draws.

use super::draw::{Address, Draw, Feature, Intrusion, Limit, Trouble, Update};
use super::run::{CLUSTER, Run};
use serde_json::{Value as Json, json};
use tfsdk_testing::{Failure, unknown};

fn pool(name: &str, size: u64) -> Json {
    json!({"name": name, "size": size, "zone": "north"})
}

fn with(mut pool: Json, name: &str, value: impl Into<Json>) -> Json {
    pool[name] = value.into();
    pool
}

/// A cluster with `pools`, whose ids are `p1`, `p2` and so on.
async fn created(draw: Draw, pools: &[Json]) -> Run {
    let started = Run::start(&Draw { version: 5, ..draw }, Default::default()).await;
    let mut run = started.unwrap_or_else(|fault| panic!("{}", fault.detail));
    writes(&mut run, pools).await;
    run
}

async fn apply(run: &mut Run, pools: &[Json]) -> Result<(), Failure> {
    let config = run.config(&json!(pools));
    run.core.apply(CLUSTER, config).await.map(drop)
}

async fn writes(run: &mut Run, pools: &[Json]) -> Vec<String> {
    apply(run, pools).await.unwrap();
    run.api.take_writes()
}

fn names(run: &Run) -> Vec<String> {
    let server = run.api.state();
    Vec::from_iter(server.pools.iter().map(|pool| pool.name().to_owned()))
}

#[tokio::test]
async fn a_patch_has_the_changes_and_the_id_of_a_fresh_read() {
    let mut run = created(
        Draw::default(),
        &[pool("a", 1), with(pool("b", 1), "note", "x")],
    )
    .await;
    let config = run.config(&json!([pool("b", 1), pool("a", 2)]));
    let plan = run.core.plan(CLUSTER, config.clone()).await.unwrap();
    run.api.state().intrude(Intrusion::Recreate);
    run.core.apply_plan(&plan, config).await.unwrap();
    let wanted = [
        r#"PATCH /clusters/c1/pools/p3 {"size":2}"#,
        r#"PATCH /clusters/c1/pools/p2 {"note":""}"#,
    ];
    assert_eq!(run.api.take_writes(), wanted);
}

#[tokio::test]
async fn a_wrapped_put_has_the_id_beside_all_properties() {
    let draw = Draw {
        update: Update::Put,
        address: Address::Body,
        features: vec![Feature::Wrapped, Feature::Listed],
        ..Draw::default()
    };
    let mut run = created(draw, &[with(pool("a", 1), "note", "x"), pool("b", 1)]).await;
    let wanted = [
        r#"PUT /clusters/c1/pools {"pool":{"note":"x","size":2,"affinity":"spread"},"poolId":"p1"}"#,
        r#"POST /clusters/c1/pools/remove {"poolId":"p2"}"#,
    ];
    assert_eq!(
        writes(&mut run, &[with(pool("a", 2), "note", "x")]).await,
        wanted
    );
}

#[tokio::test]
async fn another_order_sends_nothing() {
    let mut run = created(Draw::default(), &[pool("a", 1), pool("b", 1)]).await;
    assert_eq!(
        writes(&mut run, &[pool("b", 1), pool("a", 1)]).await,
        [""; 0]
    );
    assert_eq!(run.state()[0]["id"], "p2");
}

#[tokio::test]
async fn a_key_must_be_unique() {
    let mut run = created(Draw::default(), &[pool("a", 1)]).await;
    let config = run.config(&json!([pool("a", 1), pool("b", 1), pool("a", 2)]));
    let error = run
        .core
        .plan(CLUSTER, config)
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("`pools[2]` has the same `name` as `pools[0]`"),
        "{error}"
    );
}

#[tokio::test]
async fn an_unknown_value_may_replace_its_element() {
    let mut run = created(Draw::default(), &[pool("a", 1), pool("b", 1)]).await;
    let open = [
        with(pool("a", 1), "zone", unknown()),
        with(pool("b", 1), "size", unknown()),
    ];
    let plan = run
        .core
        .plan(CLUSTER, run.config(&json!(open)))
        .await
        .unwrap();
    let [warning] = &plan.warnings[..] else {
        panic!("{:?}", plan.warnings);
    };
    assert!(
        warning.to_string().contains("`zone` of `pools[0]`"),
        "{warning}"
    );
    let known = run.config(&json!([with(pool("a", 1), "zone", "south"), pool("b", 2)]));
    run.core.apply_plan(&plan, known).await.unwrap();
    let ids = Vec::from_iter(run.state().into_iter().map(|pool| pool["id"].clone()));
    assert_eq!(ids, ["p3", "p2"]);
}

#[tokio::test]
async fn a_refused_addition_removes_nothing() {
    let mut run = created(Draw::default(), &[pool("a", 1)]).await;
    run.api.state().trouble = Some(Trouble::Refusal(0));
    let error = apply(&mut run, &[pool("b", 1)])
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains(r#"the `name` "b" was not added to `pools`"#),
        "{error}"
    );
    assert_eq!(run.api.take_writes().len(), 1);
    assert_eq!(names(&run), ["a"]);
}

#[tokio::test]
async fn an_addition_with_a_500_is_not_reported_as_undone() {
    let mut run = created(Draw::default(), &[pool("a", 1)]).await;
    run.api.state().trouble = Some(Trouble::Crash(0));
    let error = apply(&mut run, &[pool("a", 1), pool("b", 1)])
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains(r#"the `name` "b" may or may not have been added to `pools`"#),
        "{error}"
    );
    assert_eq!(names(&run), ["a", "b"]);
}

#[tokio::test]
async fn a_full_list_loses_one_element_for_each_new_one() {
    for limit in [Limit::Documented, Limit::InMapping] {
        let draw = Draw {
            limit,
            ..Draw::default()
        };
        let mut run = created(draw, &["a", "b", "c"].map(|name| pool(name, 1))).await;
        let sent = writes(&mut run, &["a", "d", "e"].map(|name| pool(name, 1))).await;
        let sent = Vec::from_iter(sent.iter().filter_map(|line| line.split(' ').next()));
        assert_eq!(sent.join(" "), "DELETE POST DELETE POST");
        assert_eq!(names(&run), ["a", "d", "e"]);
    }
}

#[tokio::test]
async fn an_element_of_others_is_not_replaced_by_a_second_apply_either() {
    let draw = Draw {
        features: vec![Feature::Shared],
        ..Draw::default()
    };
    let mut run = created(draw, &[pool("a", 1)]).await;
    run.api.state().intrude(Intrusion::Add);
    let wanted = [pool("a", 1), pool("other2", 1)];
    for _ in 0..2 {
        let error = apply(&mut run, &wanted).await.unwrap_err().to_string();
        assert!(error.contains("the API already has one"), "{error}");
    }
    assert_eq!(run.api.take_writes(), [""; 0]);
}

#[tokio::test]
async fn the_plan_shows_that_a_removed_argument_replaces_its_element() {
    let draw = Draw {
        version: 3,
        update: Update::None,
        ..Draw::default()
    };
    let started = Run::start(&draw, Default::default()).await;
    let mut run = started.unwrap_or_else(|fault| panic!("{}", fault.detail));
    writes(&mut run, &[with(pool("a", 1), "note", "x")]).await;
    let config = run.config(&json!([pool("a", 1)]));
    let plan = run.core.plan(CLUSTER, config.clone()).await.unwrap();
    let warnings = format!("{:?}", plan.warnings);
    assert!(warnings.contains("`note` of `pools[0]`"), "{warnings}");
    run.core.apply_plan(&plan, config).await.unwrap();
    assert_eq!(run.state()[0]["id"], "p2");
}

#[tokio::test]
async fn no_request_goes_to_an_element_that_was_added_since_the_plan() {
    let same_key = with(pool("other3", 1), "zone", "east");
    for (intrusion, wanted) in [
        (Intrusion::Recreate, vec![pool("b", 1)]),
        (
            Intrusion::Recreate,
            vec![with(pool("a", 1), "zone", "south"), pool("b", 2)],
        ),
        (Intrusion::Add, vec![pool("a", 1), pool("b", 1), same_key]),
    ] {
        let mut run = created(Draw::default(), &[pool("a", 1), pool("b", 1)]).await;
        let config = run.config(&json!(wanted));
        let plan = run.core.plan(CLUSTER, config.clone()).await.unwrap();
        run.api.state().intrude(intrusion);
        let error = run
            .core
            .apply_plan(&plan, config)
            .await
            .unwrap_err()
            .to_string();
        assert!(error.contains("since the plan"), "{error}");
        assert_eq!(run.api.take_writes(), [""; 0]);
        assert!(!writes(&mut run, &wanted).await.is_empty());
    }
}

#[tokio::test]
async fn renewed_ids_stop_no_removal() {
    let mut run = created(Draw::default(), &[pool("a", 1), pool("b", 1)]).await;
    let config = run.config(&json!([pool("b", 1)]));
    let plan = run.core.plan(CLUSTER, config.clone()).await.unwrap();
    for pool in &mut run.api.state().pools {
        pool.values["id"] = json!(format!("q{}", pool.serial));
    }
    run.core.apply_plan(&plan, config).await.unwrap();
    assert_eq!(names(&run), ["b"]);
}

#[tokio::test]
async fn a_new_element_takes_over_someone_elses_only_with_the_values_that_it_has() {
    for features in [vec![Feature::Shared], vec![Feature::Shared, Feature::Map]] {
        let draw = Draw {
            features: [features, vec![Feature::Secrets]].concat(),
            ..Draw::default()
        };
        let mut run = created(draw, &[pool("a", 1)]).await;
        run.api.state().intrude(Intrusion::Add);
        let size = run.api.state().pool("other2").unwrap().values["size"].clone();
        let theirs = json!({"name": "other2", "size": size, "zone": "east"});
        for (name, value) in [
            ("size", json!(1)),
            ("zone", json!("west")),
            ("password", json!("hunter-b")),
        ] {
            let pools = [pool("a", 2), with(theirs.clone(), name, value)];
            let error = apply(&mut run, &pools).await.unwrap_err().to_string();
            assert!(
                error.contains(&format!("not overwritten its `{name}`")),
                "{error}"
            );
            assert!(run.api.take_writes().is_empty());
            assert_eq!(run.state().len(), 1);
        }
        assert!(
            writes(&mut run, &[pool("a", 1), theirs.clone()])
                .await
                .is_empty()
        );
        let pools = [pool("a", 1), with(theirs, "size", 1)];
        assert_eq!(writes(&mut run, &pools).await.len(), 1);
    }
}

#[tokio::test]
async fn the_first_apply_after_an_import_sets_the_secret_of_a_shared_element() {
    let draw = Draw {
        features: vec![Feature::Secrets, Feature::Shared],
        ..Draw::default()
    };
    let pools = [with(pool("a", 1), "password", "hunter-a")];
    let mut run = created(draw, &pools).await;
    run.core.set_state(CLUSTER, None);
    run.core.import(CLUSTER, "c1").await.unwrap();
    let config = run.config(&json!(pools));
    let plan = run.core.plan(CLUSTER, config.clone()).await.unwrap();
    let warnings = run.core.apply_plan(&plan, config).await.unwrap();
    assert!(warnings.is_empty(), "{warnings:?}");
    assert!(run.api.take_writes().concat().contains("hunter-a"));
}
