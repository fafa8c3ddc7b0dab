//! Random sequences of changes against servers with random behaviour, checked on the server's data.
//!
//! `SEQUENCES` sets their number, and `SEED` the first seed.

mod meanings;
mod run;
pub(crate) mod server;
mod steps;

use super::{Declared, WIDGET, declare};
use crate::random::known_failures::Known;
use crate::random::sweep::stops::{StopLog, Tally};
use crate::random::{check_seeds, runner};
use fake_api::FakeApi;
use generator::mapping::Refresh;
use meanings::{REWRITES, SHELF};
use proptest::prelude::*;
use proptest::sample::select;
use run::{Run, foreign};
use serde_json::{Value as Json, json};
use server::{Behaviour, Null, Omitted, Server, document};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use steps::{Arguments, Outside, Step};
use tfsdk_rest::RestProvider;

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
            SHELF,
            json!([{"id": "top"}, {"id": "middle"}, {"id": "low"}, {"id": "top"}]),
        ),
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
        (SHELF, json!({"id": "bottom"})),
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
        2 => select(REWRITES.to_vec()).prop_map(Step::Rewritten),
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
    let Report { saved, .. } = run_sequence(
        Refresh::List,
        (Behaviour::default(), Vec::new(), Vec::new()),
    );
    assert!(saved > 0, "no plan has used the list");
    run_random_sequences(Refresh::List);
}

fn run_random_sequences(refresh: Refresh) {
    let tallies = Mutex::new(Vec::new());
    check_seeds(("SEQUENCES", 20), 40, |seed| {
        let Report { excused, tally, .. } = run_seed(refresh, seed)?;
        tallies.lock().unwrap().push(tally);
        if !excused.is_empty() {
            println!("known failures of SEED={seed} {refresh:?}: {excused:?}");
        }
        Ok(())
    });
    let tally: Tally = tallies.into_inner().unwrap().into_iter().sum();
    tally.require_within_limit("sequences");
}

/// What has happened in a sequence that passes.
#[derive(Default)]
struct Report {
    /// The number of plans without a read.
    saved: usize,
    /// The known failures that have occurred.
    excused: BTreeSet<Known>,
    tally: Tally,
}

fn run_seed(refresh: Refresh, seed: u64) -> Result<Report, String> {
    let sequences = (
        behaviour(),
        arguments(),
        proptest::collection::vec(step(), 1..6),
    );
    let report = RefCell::default();
    let result = runner(seed).run(&sequences, |sequence| {
        report.replace(run_sequence(refresh, sequence));
        Ok(())
    });
    result.map_err(|failure| format!("{failure:?}"))?;
    Ok(report.take())
}

/// Checks the cases at once, since a sequence mostly waits between polls.
fn check_all<T: Sync>(cases: &[T], check: impl Fn(&T) -> Result<(), String> + Sync) {
    let check = &check;
    let failures = std::thread::scope(|scope| {
        let threads = Vec::from_iter(cases.iter().map(|case| scope.spawn(move || check(case))));
        let results = threads.into_iter().map(|one| one.join().unwrap());
        Vec::from_iter(results.filter_map(Result::err))
    });
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn each_known_failure_still_occurs_on_its_seed() {
    check_all(Known::SEEDS, |(failure, seed)| {
        match run_seed(Refresh::Read, *seed)?.excused.contains(failure) {
            true => Ok(()),
            false => Err(format!(
                "{failure:?} does not occur with SEED={seed}: delete the entry, or give it another seed"
            )),
        }
    });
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
            Behaviour {
                fills: true,
                ..resetting
            },
            vec![Step::LostUpdate(change("a"))],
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
        run_sequence(
            Refresh::Read,
            (behaviour, vec![("description", json!("one"))], steps),
        );
    }
}

#[test]
fn each_rewritten_value_is_judged_in_an_update_and_in_a_create() {
    let cases = Vec::from_iter(REWRITES.into_iter().enumerate());
    check_all(&cases, |&(index, rewrite)| {
        let behaviour = Behaviour {
            patch: index % 2 == 0,
            ..Behaviour::default()
        };
        let steps = vec![
            Step::Rewritten(rewrite),
            Step::Rename("b"),
            Step::RewrittenInCreate(rewrite),
        ];
        run_sequence(Refresh::Read, (behaviour, Vec::new(), steps));
        Ok(())
    });
}

/// Lowers each document once.
fn declared(behaviour: Behaviour, evolves: bool, refresh: Refresh) -> &'static Declared {
    static ALL: [OnceLock<Declared>; 32] = [const { OnceLock::new() }; 32];
    let bits = [
        behaviour.patch,
        behaviour.tasks,
        behaviour.hides_missing,
        evolves,
        refresh == Refresh::List,
    ];
    let index = bits
        .into_iter()
        .fold(0, |index, bit| 2 * index + usize::from(bit));
    ALL[index].get_or_init(|| {
        let mut mapping = "rules: [{match: '*:tags', type: list}]\n".to_owned();
        if behaviour.hides_missing {
            mapping += "defaults: {gone: [404, 403]}\n";
        }
        if refresh == Refresh::List {
            mapping += "resources: {widget: {refresh: list, list: {call: GET /widgets, pagination: link_header}}}";
        }
        let mut document = document(Behaviour { evolves, ..behaviour });
        meanings::describe(&mut document);
        declare(Path::new(""), &document, &mapping)
    })
}

#[tokio::main(flavor = "current_thread")]
async fn run_sequence(
    refresh: Refresh,
    (behaviour, arguments, steps): (Behaviour, Arguments, Vec<Step>),
) -> Report {
    let server = Arc::new(Mutex::new(Server {
        behaviour,
        widgets: [("foreign".to_owned(), foreign())].into(),
        ..Server::default()
    }));
    let shared = server.clone();
    let api = FakeApi::scripted(move |line, body| {
        shared
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .respond(line, body)
    });
    let fixed = [("name", json!("a")), ("zone", json!("south"))];
    let stops = Arc::<StopLog>::default();
    let provider = RestProvider::new(declared(behaviour, false, refresh));
    let mut run = Run {
        core: stops.start(provider, &api.url).await,
        stops,
        server: &server,
        config: arguments.into_iter().chain(fixed).collect(),
        endpoint: &api.url,
        refresh,
        saved: 0,
        is_imported: false,
        excused: RefCell::default(),
    };
    run.create_siblings().await;
    run.converge().await;
    for step in steps {
        run.take(step).await;
    }
    run.core.destroy(WIDGET).await.unwrap();
    assert!(run.own_ids().is_empty(), "an orphan is left");
    Report {
        saved: run.saved,
        excused: run.excused.take(),
        tally: run.stops.tally(),
    }
}

mod slow {
    use super::*;

    #[test]
    fn seeds_that_have_shown_a_fault_pass() {
        let seeds = [
            135, 574, 1645, 1698, 2359, 2733, 5260, 10133, 11277, 11726, 701037, 2400675,
            115587788, 115588001, 295182875, 295182928,
        ];
        check_all(&seeds, |seed| run_seed(Refresh::Read, *seed).map(drop));
        check_all(&[295182875, 295182928], |seed| {
            run_seed(Refresh::List, *seed).map(drop)
        });
    }
}
