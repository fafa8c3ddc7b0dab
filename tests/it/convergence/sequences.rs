//! Random sequences of changes against servers with random behaviour, checked on the server's data.
//!
//! `SEQUENCES` sets their number.

use super::server::{Behaviour, Null, Object, Omitted, Server, document, without_zeros};
use super::{WIDGET, attach};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use serde_json::{Value as Json, json};
use std::cell::RefCell;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tests::scripted::Scripted;
use tfsdk_testing::{Action, Core};

#[derive(Clone, Debug)]
enum Step {
    /// Sets or changes arguments; null removes one.
    Configure(Vec<(&'static str, Json)>),
    Rename(&'static str),
    Drift((&'static str, Json)),
    DeleteOutside,
    Import,
    FailedCreate,
    TakenName,
    Misrouted,
}

fn arguments() -> impl Strategy<Value = Vec<(&'static str, Json)>> {
    let values = vec![
        ("description", json!(["one", " Two ", ""])),
        ("note", json!(["a", "b"])),
        ("admin", json!([true, false])),
        ("retries", json!([0, 3, 5])),
        ("tier", json!(["basic", "gold"])),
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
    prop_oneof![
        6 => arguments().prop_map(Step::Configure),
        1 => select(vec!["a", "b", "c"]).prop_map(Step::Rename),
        2 => select(drift).prop_map(Step::Drift),
        3 => select(vec![Step::DeleteOutside, Step::Import, Step::Import, Step::FailedCreate, Step::TakenName, Step::Misrouted]),
    ]
}

fn behaviour() -> impl Strategy<Value = Behaviour> {
    let omitted = select(vec![
        Omitted::Resets,
        Omitted::Keeps,
        Omitted::KeepsNested,
        Omitted::BlanksStrings,
    ]);
    let null = select(vec![Null::Resets, Null::Ignores, Null::Rejects]);
    (omitted, null, any::<[bool; 7]>()).prop_map(
        |(
            omitted,
            null,
            [
                patch,
                tasks,
                omits_zero,
                fills,
                normalises,
                reorders,
                upserts,
            ],
        )| {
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
            }
        },
    )
}

fn foreign() -> Object {
    json!({"name": "foreign", "description": "THEIRS", "admin": true})
        .as_object()
        .unwrap()
        .clone()
}

struct Run<'a> {
    core: &'a mut Core,
    server: &'a Mutex<Server>,
    config: Json,
    is_imported: bool,
    /// Since the import.
    is_unwritten: bool,
}

impl Run<'_> {
    fn server(&self) -> MutexGuard<'_, Server> {
        self.server.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn own_ids(&self) -> Vec<String> {
        let server = self.server();
        assert_eq!(
            server.widgets.get("foreign"),
            Some(&foreign()),
            "the foreign object was touched"
        );
        server
            .widgets
            .keys()
            .filter(|id| *id != "foreign")
            .cloned()
            .collect()
    }

    async fn plan(&mut self) -> tfsdk_testing::Plan {
        if self.core.state(WIDGET).is_some() {
            self.core.refresh(WIDGET).await.unwrap();
        }
        self.core.plan(WIDGET, self.config.clone()).await.unwrap()
    }

    async fn converge(&mut self) -> Action {
        let plan = self.plan().await;
        let warnings = self
            .core
            .apply_plan(&plan, self.config.clone())
            .await
            .unwrap();
        // An import cannot know what the server filled in, so the first update tries to remove that.
        let may_warn = self.is_unwritten && self.server().behaviour.fills;
        assert!(warnings.is_empty() || may_warn, "{warnings:?}");
        self.is_unwritten &= plan.action == Action::NoOp;
        self.is_imported &= matches!(plan.action, Action::NoOp | Action::Update);
        self.plan().await.expect_empty();
        self.check_server();
        plan.action
    }

    fn check_server(&self) {
        let [id]: [String; 1] = self.own_ids().try_into().expect("one object and no orphan");
        let server = self.server();
        let mut expected = server.complete(self.config.as_object().unwrap().clone());
        if server.behaviour.fills {
            expected.insert("comment".into(), json!("welcome"));
        }
        let stored = server.widgets[&id].clone();
        assert_eq!(
            without_zeros(&stored.into()),
            without_zeros(&expected.into()),
            "not as configured"
        );
        if !server.behaviour.tasks && !self.is_imported {
            assert_eq!(
                self.core.state(WIDGET).unwrap().get("/token"),
                format!("secret-{id}")
            );
        }
    }

    async fn take(&mut self, step: Step) {
        let id = self.own_ids().remove(0);
        let may_replace = matches!(step, Step::Rename(_)) && self.server().behaviour.tasks;
        match step {
            Step::Configure(arguments) => arguments
                .into_iter()
                .for_each(|(name, value)| self.config[name] = value),
            Step::Rename(name) => self.config["name"] = json!(name),
            Step::Drift((name, value)) => {
                let mut server = self.server();
                let mut widget = server.widgets[&id].clone();
                widget.insert(name.to_owned(), value);
                let widget = server.complete(widget);
                server.widgets.insert(id, widget);
            }
            Step::DeleteOutside => drop(self.server().widgets.remove(&id)),
            Step::Import => self.import(&id).await,
            Step::FailedCreate => {
                self.server().fails = true;
                self.refused_create("other").await;
            }
            Step::TakenName => self.refused_create("foreign").await,
            Step::Misrouted => {
                self.server().misrouted = true;
                assert!(
                    self.core.refresh(WIDGET).await.is_err(),
                    "a proxy's 404 counted as gone"
                );
                self.server().misrouted = false;
            }
        }
        assert!(
            self.converge().await != Action::Replace || may_replace,
            "the object was replaced"
        );
    }

    /// As with `-generate-config-out`, the configuration takes over the values that only a create sets.
    async fn import(&mut self, id: &str) {
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, id).await.unwrap();
        let mut generated = self.core.state(WIDGET).unwrap().json();
        generated
            .as_object_mut()
            .unwrap()
            .retain(|name, _| name != "id" && name != "token");
        self.core
            .plan(WIDGET, generated.clone())
            .await
            .unwrap()
            .expect_empty();
        for name in ["zone", "comment"] {
            self.config[name] = generated[name].clone();
        }
        (self.is_imported, self.is_unwritten) = (true, true);
    }

    async fn refused_create(&mut self, name: &str) {
        const OTHER: &str = "acme_widget.other";
        assert!(
            self.core.apply(OTHER, json!({"name": name})).await.is_err(),
            "the create of {name} succeeded"
        );
        if self.core.state(OTHER).is_some() {
            self.core.destroy(OTHER).await.unwrap();
        }
    }
}

/// A sequence mostly waits between polls, so many run at once.
#[test]
fn the_server_ends_up_as_configured() {
    const THREADS: u32 = 20;
    let count: u32 = std::env::var("SEQUENCES").map_or(200, |count| count.parse().unwrap());
    std::thread::scope(|scope| {
        for seed in 0..THREADS {
            scope.spawn(move || run_sequences(seed.into(), count.div_ceil(THREADS)));
        }
    });
}

fn run_sequences(seed: u64, cases: u32) {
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
    let cores = [false, true].map(|patch| {
        [false, true].map(|tasks| {
            let document = document(Behaviour {
                patch,
                tasks,
                ..Behaviour::default()
            });
            RefCell::new(runtime.block_on(attach(
                &document,
                "rules: [{match: '*:tags', type: list}]",
                &api.url,
            )))
        })
    });
    let config = Config {
        cases,
        rng_seed: RngSeed::Fixed(seed),
        max_shrink_iters: 200,
        failure_persistence: None,
        ..Config::default()
    };
    let sequences = (
        behaviour(),
        arguments(),
        proptest::collection::vec(step(), 1..6),
    );
    let result = TestRunner::new(config).run(&sequences, |(behaviour, arguments, steps)| {
        let core =
            &mut cores[usize::from(behaviour.patch)][usize::from(behaviour.tasks)].borrow_mut();
        core.set_state(WIDGET, None);
        let config = arguments
            .into_iter()
            .chain([("name", json!("a")), ("zone", json!("south"))])
            .collect();
        let mut run = Run {
            core,
            server: &server,
            config,
            is_imported: false,
            is_unwritten: false,
        };
        *run.server() = Server {
            behaviour,
            widgets: [("foreign".to_owned(), foreign())].into(),
            ..Server::default()
        };
        runtime.block_on(async {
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
}
