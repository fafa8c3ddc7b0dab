//! Actions and ephemeral resources over HTTP. Terraform 1.14 is the first that calls actions, so
//! they are proved against our own core; sessions are proved under the real program too.

mod declaration;

use crate::attach::attach;
use fake_api::{FakeApi, Log, Request, Response};
use serde_json::json;
use tfsdk_testing::{Core, Failure};

async fn core(server: &FakeApi) -> Core {
    attach(&declaration::PROVIDER, &server.url).await
}

fn errors(failure: Failure) -> String {
    match failure {
        Failure::Errors(messages) => {
            let messages = messages.iter();
            let lines = messages.map(|one| format!("{}: {}", one.summary, one.detail));
            lines.collect::<Vec<_>>().join("\n")
        }
        other => panic!("{other}"),
    }
}

fn stirring(call: &Request, last: &str) -> Response {
    match call.line.as_str() {
        "POST /drinks/a%2F7/stir" => {
            let began = json!({"message": "with a spoon", "check": 3});
            Response::new(202, began).header("Location", "/jobs/1")
        }
        "GET /jobs/1" if call.before < 2 => Response::new(200, json!({"state": "STIRRING"})),
        "GET /jobs/1" => Response::new(200, json!({"state": last, "why": "too fast"})),
        "GET /drinks/a%2F7/checks/3" => Response::empty(200),
        _ => Response::empty(404),
    }
}

#[tokio::test]
async fn an_action_tells_how_far_it_is() {
    let server = FakeApi::with_log(|call, _| stirring(call, "STIRRED"));
    let mut core = core(&server).await;
    let config = json!({"drink_id": "a/7", "times": 3});
    let said = core.invoke("kiosk_drink_stir", config).await.unwrap();
    assert_eq!(
        said,
        [
            "Calling POST /drinks/a%2F7/stir",
            "GET /jobs/1 reports `STIRRING`",
            "POST /drinks/a%2F7/stir returned 202 Accepted: message = with a spoon",
        ]
    );
    assert_eq!(server.count("GET /jobs/1"), 3);
    assert_eq!(server.count("GET /drinks/a%2F7/checks/3"), 1);
}

#[tokio::test]
async fn what_fails_later_is_an_error_with_the_reason() {
    let server = FakeApi::with_log(|call, _| stirring(call, "SPILLED"));
    let mut core = core(&server).await;
    let config = json!({"drink_id": "a/7"});
    let failure = core.invoke("kiosk_drink_stir", config).await.unwrap_err();
    let text = errors(failure);
    assert!(text.starts_with("Action kiosk_drink_stir failed"), "{text}");
    assert!(text.contains("`SPILLED`: too fast"), "{text}");
    assert!(text.contains("before you invoke it again"), "{text}");
}

#[tokio::test]
async fn a_time_limit_of_the_configuration_holds() {
    let server = FakeApi::with_log(|call, _| match call.line.as_str() {
        "GET /jobs/1" => Response::new(200, json!({"state": "STIRRING"})),
        _ => stirring(call, "STIRRED"),
    });
    let mut core = core(&server).await;
    let config = json!({"drink_id": "a/7", "timeouts": {"invoke": "1s"}});
    let failure = core.invoke("kiosk_drink_stir", config).await.unwrap_err();
    let text = errors(failure);
    assert!(text.contains("STIRRING"), "{text}");
}

#[tokio::test]
async fn refusals_say_what_the_server_said() {
    let server = FakeApi::with_log(|call, _| match call.line.as_str() {
        "POST /clean?quietly=true" => Response::new(422, json!({"message": "k3y has no mop"})),
        "POST /clean" => Response::new(200, json!({"message": "done, k3y", "dust": {"grams": 12}})),
        _ => Response::empty(404),
    });
    let mut core = core(&server).await;
    let loud = json!({"key": "k3y"});
    let said = core.invoke("kiosk_clean", loud).await.unwrap();
    let last = said.last().unwrap();
    assert!(
        last.ends_with("dust.grams = 12") && !last.contains("k3y"),
        "{last}"
    );
    let quiet = json!({"key": "k3y", "quietly": true});
    let text = errors(core.invoke("kiosk_clean", quiet).await.unwrap_err());
    assert!(
        text.contains("has no mop") && !text.contains("k3y"),
        "{text}"
    );
    let lost = json!({"drink_id": "9"});
    let text = errors(core.invoke("kiosk_drink_stir", lost).await.unwrap_err());
    assert!(text.contains("Check the action's arguments"), "{text}");
}

fn sessions(call: &Request, _: &Log) -> Response {
    match call.line.as_str() {
        "POST /sessions" => Response::new(
            201,
            json!({"id": format!("s{}", call.before), "key": "k3y", "left": 1200}),
        ),
        "POST /sessions/s0/renew" => Response::new(200, json!({"left": 3600})),
        line if line.starts_with("DELETE") => Response::empty(204),
        _ => Response::empty(404),
    }
}

#[tokio::test]
async fn a_session_lasts_as_long_as_the_run() {
    let server = FakeApi::with_log(sessions);
    let mut core = core(&server).await;
    let config = json!({"user": "ann"});
    let mut opened = core.open("kiosk_session", config).await.unwrap();
    let first = opened.renew_at.unwrap();
    core.renew(&mut opened).await.unwrap();
    assert!(opened.renew_at.unwrap() > first + 2000);
    core.close(opened).await.unwrap();
    assert_eq!(
        server.lines(),
        [
            "POST /sessions",
            "POST /sessions/s0/renew",
            "DELETE /sessions/s0"
        ]
    );
}
