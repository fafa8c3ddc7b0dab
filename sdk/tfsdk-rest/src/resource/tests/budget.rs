//! Servers that never stop refusing, and one that only limits the rate.

use super::*;
use crate::Client;
use crate::mock::{Answer, Call, Front, Mock, answer, assert_silent, client, text};
use crate::resource::RestResourceType;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tfsdk::resource::ResourceType;
use tfsdk::{Context, Diagnostics, Value};
use tokio::task::JoinSet;

/// The manual states this number.
const MOST_REQUESTS: usize = 20;

static PUT: Binding = PATCHED.update(put("/stands/{stand}/drinks/{drink_id}"));
static DRINKS: Resource = Resource::new("kiosk_drink", DRINK, &PUT);

#[derive(Clone, Copy, Debug)]
enum Rpc {
    Create,
    Read,
    Update,
    Delete,
}

async fn run(client: &Arc<Client>, rpc: Rpc) -> Diagnostics {
    let front = Front {
        resource: RestResourceType::new(&DRINKS).resource(Some(client.clone())),
        context: Context::default(),
        declaration: &DRINKS,
        private: Default::default(),
    };
    let arguments = |name: &str| [("stand", Value::from("n")), ("name", name.into())];
    let object = |name| {
        let [stand, name] = arguments(name);
        front.object(&[("id", 7.into()), ("mode", "auto".into()), stand, name])
    };
    let prior = object("Tea");
    let work = async {
        match rpc {
            Rpc::Create => front.create(&arguments("Tea")).await.diagnostics,
            Rpc::Read => front.read(&prior).await.diagnostics,
            Rpc::Update => {
                front
                    .update(&prior, &arguments("Mate"), object("Mate"))
                    .await
                    .diagnostics
            }
            Rpc::Delete => front.delete(&prior).await,
        }
    };
    let ended = tokio::time::timeout(Duration::from_secs(30), work).await;
    ended.unwrap_or_else(|_| panic!("{rpc:?} does not end"))
}

fn refusal(call: &Call, status: u16) -> Answer {
    let refusal = answer(status, r#"{"message": "not now"}"#).header("retry-after", "0");
    refusal.header("location", call.path())
}

/// Returns `status` to every write. Each read finds an object in which another property has changed, so that a write which
/// has waited is built again.
async fn refusing_writes(status: u16) -> Mock {
    let reads = AtomicUsize::new(0);
    Mock::start(move |call| {
        if call.method() != "GET" {
            return refusal(call, status);
        }
        let visits = reads.fetch_add(1, Ordering::Relaxed);
        answer(
            200,
            format!(r#"{{"id": 7, "name": "Tea", "mode": "auto", "visits": {visits}}}"#),
        )
    })
    .await
}

async fn require_end_under(status: u16) {
    let refusing_all = Mock::start(move |call| refusal(call, status)).await;
    for mock in [refusing_all, refusing_writes(status).await] {
        let client = client(&mock.address, Some("token")).await;
        for rpc in [Rpc::Create, Rpc::Read, Rpc::Update, Rpc::Delete] {
            let earlier = mock.calls().len();
            run(&client, rpc).await;
            let sent = &mock.lines()[earlier..];
            assert!(
                sent.len() <= MOST_REQUESTS,
                "{rpc:?} under {status}: {sent:?}"
            );
        }
    }
}

#[tokio::test]
async fn each_rpc_ends_whichever_status_the_server_keeps_returning() {
    let is_defined = |status: &u16| {
        let code = http::StatusCode::from_u16(*status);
        code.is_ok_and(|code| code.canonical_reason().is_some())
    };
    let checks: JoinSet<_> = (200..600)
        .filter(is_defined)
        .map(require_end_under)
        .collect();
    checks.join_all().await;
}

fn count_puts(mock: &Mock) -> usize {
    mock.calls()
        .iter()
        .filter(|call| call.method() == "PUT")
        .count()
}

#[tokio::test]
async fn a_write_that_is_built_anew_gets_no_new_retries() {
    for status in [429, 503] {
        let mock = refusing_writes(status).await;
        let errors = text(&run(&client(&mock.address, Some("token")).await, Rpc::Update).await);
        assert!(errors.contains(&format!("returned {status}")), "{errors}");
        assert_eq!(count_puts(&mock), 4);
    }
}

#[tokio::test]
async fn the_rereads_of_another_refused_write_are_no_progress() {
    let mock = Mock::start(|call| match call.method() {
        "GET" => answer(200, TEA),
        _ => refusal(call, 429),
    })
    .await;
    let client = client(&mock.address, Some("token")).await;
    tokio::join!(run(&client, Rpc::Update), run(&client, Rpc::Update));
    // Only the first read of one is progress for the other.
    assert!((8..=11).contains(&count_puts(&mock)), "{:#?}", mock.lines());
}

#[tokio::test]
async fn a_large_apply_gets_through_a_rate_limit() {
    let arrivals = AtomicUsize::new(0);
    let mock = Mock::start(
        move |call| match arrivals.fetch_add(1, Ordering::Relaxed) % 3 {
            0 => answer(200, TEA),
            _ => refusal(call, 429),
        },
    )
    .await;
    let client = client(&mock.address, Some("token")).await;
    let create_ten = |client: Arc<Client>| async move {
        for _ in 0..10 {
            assert_silent(&run(&client, Rpc::Create).await);
        }
    };
    let parallel: JoinSet<_> = std::iter::repeat_n(client, 10).map(create_ten).collect();
    parallel.join_all().await;
}
