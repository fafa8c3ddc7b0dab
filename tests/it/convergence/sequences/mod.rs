//! Random sequences of changes against servers with random behaviour, checked on the server's data.
//!
//! `SEQUENCES` sets their number.

mod run;
pub(crate) mod server;
mod steps;

use super::{WIDGET, attach};
use generator::mapping::Refresh;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use run::{Run, foreign};
use serde_json::{Value as Json, json};
use server::{Behaviour, Null, Omitted, Server, document};
use std::cell::{Cell, RefCell};
use std::sync::{Arc, Mutex, PoisonError};
use steps::{Arguments, Outside, Step};
use tests::scripted::Scripted;

fn arguments() -> impl Strategy<Value = Vec<(&'static str, Json)>> {
    let values = vec![
        ("description", json!(["one", " Two ", ""])),
        ("note", json!(["a", "b"])),
        ("admin", json!([true, false])),
        ("retries", json!([0, 3, 5])),
        ("tier", json!(["basic", "gold"])),
        ("keep_days", json!([30, 90])),
        ("timezone", json!(["UTC", "Europe/Oslo"])),
        ("tags", json!([["b", "a"], ["a"], ["c", "a", "d"], []])),
        ("labels", json!([{"a": "1"}, {"a": "2", "b": "x"}, {}])),
        (
            "access",
            json!([{"reason": "r"}, {"reason": "r", "viewers": ["v"], "public": true}, {"viewers": ["w"], "public": false}]),
        ),
        (
            "rules",
            json!([[{"port": 2}, {"port": 1, "description": "d"}], [{"port": 1}], [{"port": 3}, {"port": 2, "description": "e"}]]),
        ),
    ];
    let one = (select(values), 0..5_usize)
        .prop_map(|((name, values), index)| (name, values[index].clone()));
    proptest::collection::vec(one, 1..7)
}

fn step() -> impl Strategy<Value = Step> {
    let drift = vec![
        ("description", json!("DRIFT")),
        ("note", json!("drift")),
        ("admin", json!(true)),
        ("retries", json!(9)),
        ("tags", json!(["drift"])),
        ("labels", json!({"drift": "x"})),
        ("rules", json!([{"port": 9}])),
        ("access", json!({"public": true})),
    ];
    let additions = vec![
        ("tags", json!(["drift"])),
        ("labels", json!({"drift": "x"})),
        ("rules", json!([{"port": 9}])),
        ("access", json!({"viewers": ["drift"]})),
    ];
    let outside = || {
        prop_oneof![
            select(drift.clone()).prop_map(Outside::Sets),
            select(additions.clone()).prop_map(Outside::Adds)
        ]
    };
    let unstorable = vec![
        ("timezone", "Eruope/Rome"),
        ("note", "a long note"),
        ("zone", "moon"),
    ];
    prop_oneof![
        6 => arguments().prop_map(Step::Configure),
        1 => select(vec!["a", "b", "c"]).prop_map(Step::Rename),
        2 => outside().prop_map(Step::Drift),
        2 => (arguments(), outside()).prop_map(|(arguments, outside)| Step::Race(arguments, outside)),
        1 => (arguments(), outside()).prop_map(|(arguments, outside)| Step::Ignored(arguments, outside)),
        1 => arguments().prop_map(Step::LaggingUpdate),
        1 => arguments().prop_map(Step::LostUpdate),
        1 => select(unstorable).prop_map(|(name, value)| Step::Unstorable(name, value)),
        3 => select(vec![Step::LaggingCreate, Step::LostCreate, Step::GetOrCreate, Step::ReuseId, Step::AddUndocumented, Step::Regenerate]),
        3 => select(vec![Step::DeleteOutside, Step::Import, Step::Import, Step::FailedCreate, Step::TakenName, Step::Misrouted]),
    ]
}

pub(crate) fn behaviour() -> impl Strategy<Value = Behaviour> {
    let omitted = select(vec![
        Omitted::Resets,
        Omitted::Keeps,
        Omitted::KeepsNested,
        Omitted::BlanksStrings,
    ]);
    let null = select(vec![Null::Resets, Null::Ignores, Null::Rejects]);
    let rare = || proptest::bool::weighted(0.25);
    let flags = (any::<[bool; 9]>(), [rare(), rare(), rare(), rare()]);
    (omitted, null, flags).prop_map(|(omitted, null, (usual, rare))| {
        let [
            patch,
            tasks,
            omits_zero,
            fills,
            normalises,
            reorders,
            upserts,
            rejects_undocumented,
            evolves,
        ] = usual;
        let [hides_missing, shuffles, adds_null, needs_note] = rare;
        Behaviour {
            patch,
            tasks,
            omitted,
            null,
            omits_zero,
            fills,
            normalises,
            reorders,
            upserts,
            hides_missing,
            rejects_undocumented,
            evolves,
            shuffles,
            adds_null,
            needs_note,
        }
    })
}

#[test]
fn the_server_ends_up_as_configured() {
    run_random_sequences(Refresh::Read);
}

#[test]
fn the_server_ends_up_as_configured_with_refreshes_from_the_list() {
    let saved = run_random_sequences(Refresh::List);
    assert!(saved > 0, "no plan has used the list");
}

/// A sequence mostly waits between polls, so many run at once. Returns the number of plans without a read.
fn run_random_sequences(refresh: Refresh) -> usize {
    const THREADS: u32 = 20;
    let count: u32 = std::env::var("SEQUENCES").map_or(200, |count| count.parse().unwrap());
    std::thread::scope(|scope| {
        let start = |seed: u32| {
            scope.spawn(move || {
                let sequences = (
                    behaviour(),
                    arguments(),
                    proptest::collection::vec(step(), 1..6),
                );
                run_sequences(seed.into(), count.div_ceil(THREADS), refresh, &sequences)
            })
        };
        let threads = Vec::from_iter((0..THREADS).map(start));
        threads.into_iter().map(|one| one.join().unwrap()).sum()
    })
}

#[test]
fn rare_sequences_end_as_configured() {
    let merging = Behaviour {
        omitted: Omitted::KeepsNested,
        ..Behaviour::default()
    };
    let ignoring = Behaviour {
        null: Null::Ignores,
        ..merging
    };
    let resetting = Behaviour {
        patch: true,
        ..Behaviour::default()
    };
    let public = Outside::Sets(("access", json!({"public": true})));
    let viewer = Outside::Adds(("access", json!({"viewers": ["drift"]})));
    let change = |note| vec![("note", json!(note))];
    for (behaviour, steps) in [
        (
            merging,
            vec![Step::Race(
                vec![("access", json!({"reason": "r"}))],
                public.clone(),
            )],
        ),
        (
            ignoring,
            vec![Step::Drift(public.clone()), Step::Drift(viewer.clone())],
        ),
        (
            ignoring,
            vec![
                Step::Race(change("a"), public),
                Step::Race(change("b"), viewer),
            ],
        ),
        (
            resetting,
            vec![Step::LaggingUpdate(vec![("tags", json!([]))])],
        ),
        (
            Behaviour {
                needs_note: true,
                ..resetting
            },
            vec![Step::Race(
                vec![("admin", json!(true))],
                Outside::Sets(("note", json!("drift"))),
            )],
        ),
    ] {
        run_sequences(
            0,
            1,
            Refresh::Read,
            &Just((behaviour, vec![("description", json!("one"))], steps)),
        );
    }
}

fn run_sequences(
    seed: u64,
    cases: u32,
    refresh: Refresh,
    sequences: &impl Strategy<Value = (Behaviour, Arguments, Vec<Step>)>,
) -> usize {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap();
    let server = Arc::new(Mutex::new(Server::default()));
    let shared = server.clone();
    let api = runtime.block_on(Scripted::start(move |line, body| {
        shared
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .respond(line, body)
    }));
    let mut mapping = "rules: [{match: '*:tags', type: list}]\n".to_owned();
    if refresh == Refresh::List {
        mapping += "resources: {widget: {refresh: list, list: {call: GET /widgets, pagination: link_header}}}";
    }
    let saved = Cell::new(0);
    let cores = [false, true].map(|patch| {
        [false, true].map(|tasks| {
            RefCell::new([false, true].map(|evolves| {
                let document = document(Behaviour {
                    patch,
                    tasks,
                    evolves,
                    ..Behaviour::default()
                });
                runtime.block_on(attach(&document, &mapping, &api.url))
            }))
        })
    });
    let config = Config {
        cases,
        rng_seed: RngSeed::Fixed(seed),
        max_shrink_iters: 200,
        max_shrink_time: 30_000,
        failure_persistence: None,
        ..Config::default()
    };
    let result = TestRunner::new(config).run(sequences, |(behaviour, arguments, steps)| {
        let mut cores =
            cores[usize::from(behaviour.patch)][usize::from(behaviour.tasks)].borrow_mut();
        let [core, regenerated] = &mut *cores;
        core.set_state(WIDGET, None);
        let config = arguments
            .into_iter()
            .chain([("name", json!("a")), ("zone", json!("south"))])
            .collect();
        let mut run = Run {
            core,
            regenerated: Some(regenerated),
            server: &server,
            config,
            endpoint: &api.url,
            refresh,
            saved: &saved,
            is_imported: false,
            is_unwritten: false,
        };
        *run.server() = Server {
            behaviour,
            widgets: [("foreign".to_owned(), foreign())].into(),
            ..Server::default()
        };
        runtime.block_on(async {
            run.create_siblings().await;
            run.converge().await;
            for step in steps {
                run.take(step).await;
            }
            run.core.destroy(WIDGET).await.unwrap();
        });
        api.take();
        prop_assert!(run.own_ids().is_empty(), "an orphan is left");
        Ok(())
    });
    if let Err(failure) = result {
        panic!("{failure}");
    }
    saved.get()
}
