//! How many calls are made, when, and when again: over HTTP, under Terraform's rules.

mod server;

use crate::attach::attach_with;
use serde_json::{Value, json};
use std::time::{Duration, Instant};
use tfsdk_rest::RestProvider;
use tfsdk_rest::declaration::{
    Attribute, Binding, Connection, Endpoint, Provider, Resource, Step, connection, delete, get,
    patch, post, string,
};
use tfsdk_testing::Core;

static DRINK: &[Attribute] = &[
    string("id").computed().keeps_prior_value(),
    string("stand").required(),
];
static FREE: Binding = Binding::new()
    .create(post("/drinks"))
    .read(get("/drinks/{id}"))
    .update(patch("/drinks/{id}"))
    .delete(delete("/drinks/{id}"));
static LOCKED: Binding = FREE.lock("stand/{stand}");
static SHORT: Binding = FREE.timeouts(&[(Step::Create, 2)]);

static TWO_AT_ONCE: Connection = connection().concurrency(2);
static IN_TURN: Connection = connection().concurrency(1);
static SLOW: Connection = connection().rate_limit(5, 1);

const fn provider(resource: &'static [&'static Resource]) -> Provider {
    let endpoint = Endpoint {
        default: "",
        environment: "TFSDK_REST_TEST_ENDPOINT",
    };
    Provider::new("kiosk", "1.0.0", endpoint).resources(resource)
}

static AT_ONCE: Provider =
    provider(&[&Resource::new("kiosk_drink", DRINK, &FREE)]).connection(&TWO_AT_ONCE);
static PACED: Provider = provider(&[&Resource::new("kiosk_drink", DRINK, &FREE)]).connection(&SLOW);
static ALONE: Provider = provider(&[&Resource::new("kiosk_drink", DRINK, &LOCKED)]);
static HASTY: Provider =
    provider(&[&Resource::new("kiosk_drink", DRINK, &SHORT)]).connection(&IN_TURN);
static PATIENT: Provider = provider(&[&Resource::new("kiosk_drink", DRINK, &FREE)]);

const TEA: &str = "kiosk_drink.tea";

/// A response time in which parallel requests overlap even on a busy machine.
const OVERLAP_MS: u64 = 1_000;

fn at(stand: &str) -> Value {
    json!({"stand": stand})
}

/// Provider blocks of one process.
async fn blocks<const N: usize>(declaration: &'static Provider, url: &str) -> [Core; N] {
    let provider = RestProvider::new(declaration);
    let mut cores = Vec::new();
    for _ in 0..N {
        cores.push(attach_with(provider.clone(), json!({"endpoint": url})).await);
    }
    cores.try_into().ok().unwrap()
}

#[tokio::test]
async fn all_blocks_together_make_no_more_calls_at_once_than_allowed() {
    let server = server::start();
    let [mut a, mut b, mut c, mut d] = blocks(&AT_ONCE, &server.url).await;
    server.state().delay_ms = OVERLAP_MS;
    let (a, b, c, d) = tokio::join!(
        a.apply(TEA, at("a")),
        b.apply(TEA, at("b")),
        c.apply(TEA, at("c")),
        d.apply(TEA, at("d")),
    );
    for applied in [a, b, c, d] {
        applied.unwrap();
    }
    assert_eq!(server.state().most_at_once[""], 2);
}

#[tokio::test]
async fn all_blocks_together_keep_the_pace() {
    let server = server::start();
    let [mut a, mut b] = blocks(&PACED, &server.url).await;
    let life = async |core: &mut Core| {
        core.apply(TEA, at("a")).await.unwrap();
        core.refresh(TEA).await.unwrap();
        core.destroy(TEA).await.unwrap();
    };
    let begin = Instant::now();
    tokio::join!(life(&mut a), life(&mut b));
    let arrived = server.state().arrived.clone();
    assert!(arrived.len() >= 6, "{arrived:?}");
    // Measured from the start, because a busy machine can delay a request but not hasten one.
    for (earlier_requests, arrival) in (0..).zip(arrived) {
        let after = arrival.duration_since(begin);
        assert!(
            after >= Duration::from_secs(earlier_requests / 5),
            "{after:?}"
        );
    }
}

#[tokio::test]
async fn what_has_one_key_is_worked_on_by_one_at_a_time() {
    let server = server::start();
    let [mut a, mut b, mut c] = blocks(&ALONE, &server.url).await;
    server.state().delay_ms = OVERLAP_MS;
    let life = async |core: &mut Core, [first, second]: [&str; 2]| {
        core.apply(TEA, at(first)).await.unwrap();
        core.apply(TEA, at(second)).await.unwrap();
        core.destroy(TEA).await.unwrap();
    };
    tokio::join!(
        life(&mut a, ["north", "east"]),
        life(&mut b, ["north", "east"]),
        life(&mut c, ["south", "west"])
    );
    assert_eq!(server.state().most_at_once["north"], 1);
    assert_eq!(server.state().most_at_once["east"], 1);
    assert!(server.state().most_at_once[""] >= 2, "others need not wait");
}

#[tokio::test]
async fn waiting_for_a_turn_takes_no_longer_than_the_operation_may() {
    let server = server::start();
    let [mut a, mut b] = blocks(&HASTY, &server.url).await;
    server.state().delay_ms = 15_000;
    let begin = Instant::now();
    let (_, failed) = tokio::join!(a.apply(TEA, at("a")), async {
        while server.requests().is_empty() {
            assert!(begin.elapsed() < Duration::from_secs(60), "no request");
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        b.apply(TEA, at("b"))
            .await
            .map_err(|failure| (failure.to_string(), begin.elapsed()))
    });
    let (failure, after) = failed.unwrap_err();
    assert!(after < Duration::from_millis(14_000), "{after:?}");
    assert!(
        failure.contains("was not sent because the operation took too long")
            && failure.contains("the provider sends at most 1 request at a time"),
        "{failure}"
    );
    assert!(b.state(TEA).is_none());
    server.state().delay_ms = 0;
    b.apply(TEA, at("b")).await.unwrap();
    b.destroy(TEA).await.unwrap();
}

#[tokio::test]
async fn a_server_that_wants_more_time_than_there_is_is_not_waited_for() {
    for (declaration, said) in [
        (&PATIENT, "the provider waits 300 s at most"),
        (&HASTY, "remain until the operation times out"),
    ] {
        let server = server::start();
        let [mut core] = blocks(declaration, &server.url).await;
        server.state().throttled = (1, "3600");
        let begin = Instant::now();
        let failure = core.apply(TEA, at("a")).await.unwrap_err().to_string();
        assert!(begin.elapsed() < Duration::from_secs(120));
        assert_eq!(server.state().arrived.len(), 1);
        assert!(
            failure.contains("429")
                && failure.contains("asks to wait 3600 s")
                && failure.contains(said),
            "{failure}"
        );
        assert!(core.state(TEA).is_none());
        core.apply(TEA, at("a")).await.unwrap();
        core.destroy(TEA).await.unwrap();
    }
}

#[tokio::test]
async fn a_short_wait_is_kept() {
    let server = server::start();
    let [mut core] = blocks(&PATIENT, &server.url).await;
    server.state().throttled = (2, "1");
    let begin = Instant::now();
    core.apply(TEA, at("a")).await.unwrap();
    assert!(begin.elapsed() >= Duration::from_secs(2));
    assert_eq!(server.state().arrived.len(), 3);
    core.destroy(TEA).await.unwrap();
}
