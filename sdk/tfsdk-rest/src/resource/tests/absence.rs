//! An object leaves the state only on evidence that it is gone.

use super::*;
use crate::mock::{Answer, Call, Front, Mock, answer, text};
use tfsdk::resource::{ReadRequest, ReadResponse};
use tfsdk::{PrivateState, Value};

static LISTED: Resource = Resource::new(
    "kiosk_drink",
    DRINK,
    &Binding::new()
        .create(post("/drinks"))
        .read(get("/drinks/{id}"))
        .delete(delete("/drinks/{id}"))
        .list(get("/drinks")),
);

type Server = fn(&Call) -> Answer;

fn page(status: u16, title: &str) -> Answer {
    answer(status, format!("<html><title>{title}</title></html>"))
        .header("content-type", "text/html")
}

fn missing(message: &str) -> Answer {
    answer(404, format!(r#"{{"message": "{message}"}}"#))
}

fn tea(front: &Front) -> Value {
    front.object(&[("id", 7.into()), ("stand", "n".into())])
}

async fn refreshed(
    resource: &'static Resource,
    server: Server,
    private: PrivateState,
) -> ReadResponse {
    let front = Front::new(resource, &Mock::start(server).await).await;
    let prior = tea(&front);
    let mut response = ReadResponse {
        state: Some(prior.clone()),
        private,
        ..ReadResponse::default()
    };
    let request = ReadRequest {
        context: &front.context,
        prior: &prior,
        identity: &Value::Null,
    };
    front.resource.read(request, &mut response).await;
    response
}

async fn destroyed(resource: &'static Resource, server: Server) -> String {
    let front = Front::new(resource, &Mock::start(server).await).await;
    text(&front.delete(&tea(&front)).await)
}

#[tokio::test]
async fn a_404_of_a_proxy_is_an_error() {
    let proxies: [(&Resource, Server); 6] = [
        (&BY_PATCH, |_| page(404, "No such page")),
        (&BY_PATCH, |call| {
            page(
                404,
                &format!("Cannot {} (request {})", call.line, call.line.len()),
            )
        }),
        (&BY_PATCH, |call| {
            page(
                if call.line == "GET /stands" { 200 } else { 404 },
                "Sign in",
            )
        }),
        (&BY_PATCH, |_| answer(404, "404 page not found")),
        (&BY_PATCH, |_| missing("no Route matched with those values")),
        (&LISTED, |_| missing("Not Found")),
    ];
    for (index, (resource, server)) in proxies.into_iter().enumerate() {
        let response = refreshed(resource, server, PrivateState::new()).await;
        assert!(response.state.is_some(), "{index}");
        for error in [
            text(&response.diagnostics),
            destroyed(resource, server).await,
        ] {
            assert!(error.contains("`endpoint`"), "{index}: {error}");
        }
    }
}

#[tokio::test]
async fn a_404_of_the_api_is_evidence() {
    fn only(call: &Call, line: &str, status: u16) -> Answer {
        if call.line == line {
            answer(status, "[]")
        } else {
            page(404, "Not Found")
        }
    }
    let apis: [(&str, &Resource, Server); 7] = [
        ("HTML", &LISTED, |call| only(call, "GET /drinks", 200)),
        ("no permission to list", &LISTED, |call| {
            only(call, "GET /drinks", 403)
        }),
        ("no list", &BY_PATCH, |call| {
            only(call, "GET /stands/n/drinks", 405)
        }),
        ("deleted parent", &BY_PATCH, |call| {
            only(call, "GET /stands", 200)
        }),
        ("empty list", &LISTED, |call| {
            missing(if call.line == "GET /drinks" {
                "none yet"
            } else {
                "no such drink"
            })
        }),
        ("JSON", &BY_PATCH, |_| missing("Not Found")),
        ("410", &LISTED, |_| page(410, "Gone")),
    ];
    for (name, resource, server) in apis {
        let response = refreshed(resource, server, PrivateState::new()).await;
        let warning = match name {
            // A gateway may lack only the route of a nested object.
            "no list" | "deleted parent" => {
                "kiosk_drink counts as deleted: GET /stands/n/drinks/7 returned an HTML page with 404, which may come \
                 from a gateway and not from the API, and the object was removed from the state. If it still exists, \
                 import it again."
            }
            _ => "",
        };
        assert_eq!(
            (text(&response.diagnostics), response.state),
            (warning.to_owned(), None),
            "{name}"
        );
        assert_eq!(
            destroyed(resource, server).await,
            warning.replace("GET", "DELETE"),
            "{name}"
        );
    }
}

#[tokio::test]
async fn a_changed_endpoint_must_show_that_it_is_the_api() {
    let seen = refreshed(&BY_PATCH, |_| answer(200, TEA), PrivateState::new())
        .await
        .private;
    let wrong = refreshed(&BY_PATCH, |_| missing("Not Found"), seen.clone()).await;
    assert!(text(&wrong.diagnostics).contains("has changed"));
    let empty: Server = |call| {
        if call.line == "GET /stands" {
            answer(200, "[]")
        } else {
            missing("Not Found")
        }
    };
    assert_eq!(refreshed(&BY_PATCH, empty, seen).await.state, None);
}

#[tokio::test]
async fn a_route_that_comes_back_loses_nothing() {
    let lagging: Server = |call| {
        if call.before == 0 && call.line.ends_with('7') {
            page(404, "No route")
        } else {
            answer(200, TEA)
        }
    };
    let response = refreshed(&BY_PATCH, lagging, PrivateState::new()).await;
    assert_eq!(
        response.state.unwrap().attribute("name"),
        Some(&"Tea".into())
    );
}

#[tokio::test]
async fn an_object_that_is_still_read_was_not_deleted() {
    let hiding: Server = |call| {
        if call.line == "GET /drinks/7" {
            answer(200, TEA)
        } else {
            missing("")
        }
    };
    assert!(
        destroyed(&LISTED, hiding)
            .await
            .contains("stays in the state")
    );
}

#[tokio::test]
async fn a_failed_import_names_the_format_of_the_id() {
    let servers: [(Server, &str); 3] = [
        (|_| page(404, "No such page"), "Cannot import"),
        (|_| answer(422, "not a UUID"), "Cannot import"),
        (|_| missing("No such drink"), "No kiosk_drink to import"),
    ];
    for (server, summary) in servers {
        let mut private = PrivateState::new();
        crate::private_state::Record {
            memory: crate::convergence::Memory::of_import().into(),
            ..Default::default()
        }
        .save(&Default::default(), &mut private);
        let text = text(&refreshed(&BY_PATCH, server, private).await.diagnostics);
        assert!(text.starts_with(summary), "{text}");
        assert!(
            text.contains("import ID") && text.contains("<stand>/<id>"),
            "{text}"
        );
        assert!(!text.contains("proxy"), "{text}");
    }
}

#[tokio::test]
async fn null_or_an_empty_list_is_checked_like_a_404() {
    fn reading(call: &Call, list: &str, object: &str) -> Answer {
        answer(
            200,
            if call.line == "GET /drinks" {
                list
            } else {
                object
            },
        )
    }
    let gone: [(&Resource, Server); 4] = [
        (&LISTED, |call| reading(call, "[]", "null")),
        (&LISTED, |call| reading(call, "[]", "[]")),
        (&BY_PATCH, |_| answer(200, "null")),
        (&BY_PUT, |_| answer(200, r#"{"data": null}"#)),
    ];
    for (index, (resource, server)) in gone.into_iter().enumerate() {
        let response = refreshed(resource, server, PrivateState::new()).await;
        assert_eq!(
            (text(&response.diagnostics), response.state),
            (String::new(), None),
            "{index}"
        );
    }
    let kept: [(&Resource, Server, &str); 2] = [
        (
            &LISTED,
            |call| reading(call, r#"[{"id": 7}]"#, "null"),
            "returned no object, but the API's list has",
        ),
        (
            &BY_PUT,
            |_| answer(200, r#"{"data": null, "error": "denied"}"#),
            "contains no object",
        ),
    ];
    for (resource, server, part) in kept {
        let response = refreshed(resource, server, PrivateState::new()).await;
        let message = text(&response.diagnostics);
        assert!(
            response.state.is_some() && message.contains(part),
            "{message}"
        );
    }
}
