//! The lines in the errors and warnings of a running provider. A test's name starts with its row in `failure/advice.rs`
//! of `tfsdk-rest`, and goes on with `lookalike` if there must be no line.

mod absence;
mod differences;
mod identity;
mod refusals;
mod requests;
mod similarities;
mod values;

use super::{complaints, described, line_with, merged, suggested};
use crate::runtime::convergence::api::{Api, Response, Store, api, document, inspected, text_of};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const WIDGET: &str = "acme_widget.w";

/// Lines must work in the last released meaning of a mapping, and in the newest.
const VERSIONS: [u8; 2] = [3, 4];

trait Server: Fn(&mut Store, &str, &Json) -> Response + Clone + Send + 'static {}

impl<T: Fn(&mut Store, &str, &Json) -> Response + Clone + Send + 'static> Server for T {}

fn mapping(version: u8, entry: &str) -> String {
    format!("version: {version}\nresources: {{widget: {{{entry}}}}}")
}

/// `script` returns what went wrong on a new server. That has a line with `part`, with which nothing does.
async fn cures(
    (document, entry): (&Json, &str),
    server: impl Server,
    script: impl AsyncFn(&mut Api) -> String,
    part: &str,
) -> String {
    let mut problem = String::new();
    for version in VERSIONS {
        let before = mapping(version, entry);
        problem = script(&mut api(document, &before, server.clone()).await).await;
        let after = merged(&before, line_with(&problem, part));
        let mut new = complaints(document, &after);
        // The line may make a key of the former entry redundant.
        new.retain(|one| {
            let key = one
                .split_once("` has no effect: ")
                .map(|parts| &parts.0[1..]);
            !key.is_some_and(|key| entry.contains(&format!("{key}: ")))
        });
        assert_eq!(new, [""; 0], "{after}");
        let left = script(&mut api(document, &after, server.clone()).await).await;
        assert_eq!(left, "", "{after}");
    }
    problem
}

/// Applies each configuration, up to the first warning, error or lasting diff.
async fn apply_all(api: &mut Api, configs: &[Json]) -> String {
    // Terraform leaves it to the provider whether an identity may change.
    api.core.allow_identity_changes();
    for config in configs {
        let plan = match api.core.plan(WIDGET, config.clone()).await {
            Ok(plan) => plan,
            Err(failure) => return failure.to_string(),
        };
        let applied = api.core.apply_plan(&plan, config.clone()).await;
        let mut problem = applied.map_or_else(|why| why.to_string(), |all| text_of(&all));
        if problem.is_empty() {
            problem = unless_planned(api, config, Action::NoOp).await;
        }
        if !problem.is_empty() {
            return problem;
        }
    }
    String::new()
}

/// What is wrong with the next plan.
async fn unless_planned(api: &mut Api, config: &Json, action: Action) -> String {
    match api.core.plan(WIDGET, config.clone()).await {
        Ok(_) if !api.core.read_warnings().is_empty() => text_of(api.core.read_warnings()),
        Ok(plan) if plan.action == action || !plan.warnings.is_empty() => text_of(&plan.warnings),
        Ok(plan) => format!("the plan is {:?}", plan.action),
        Err(failure) => failure.to_string(),
    }
}

/// [`cures`] for a sequence of configurations.
async fn cures_applies(
    subject: (&Json, &str),
    server: impl Server,
    configs: &[Json],
    part: &str,
) -> String {
    cures(
        subject,
        server,
        async |api| apply_all(api, configs).await,
        part,
    )
    .await
}

/// [`cures_applies`] for a harmless difference, of which only the live test learns.
async fn cures_live_test(
    (document, entry): (&Json, &str),
    server: impl Server,
    configs: &[Json],
    part: &str,
) {
    for version in VERSIONS {
        let before = mapping(version, entry);
        let mut plain = api(document, &before, server.clone()).await;
        assert_eq!(apply_all(&mut plain, configs).await, "");
        let mut live = inspected(document, &before, server.clone()).await;
        let problem = apply_all(&mut live, configs).await;
        let after = merged(&before, line_with(&problem, part));
        let mut live = inspected(document, &after, server.clone()).await;
        assert_eq!(apply_all(&mut live, configs).await, "", "{after}");
    }
}

/// `script` goes wrong, and no line is suggested without a condition.
async fn no_line(
    (document, entry): (&Json, &str),
    server: impl Server,
    script: impl AsyncFn(&mut Api) -> String,
) -> String {
    let mut problem = String::new();
    for version in VERSIONS {
        problem = script(&mut api(document, &mapping(version, entry), server.clone()).await).await;
        assert_no_line(&problem);
    }
    problem
}

#[track_caller]
fn assert_no_line(problem: &str) {
    let is_message = !problem.is_empty() && !problem.starts_with("the plan is");
    // A line under a condition is a question for the maintainer, and no claim about the server.
    let is_claim = |line: &&str| !line.starts_with("For the provider's maintainer: if ");
    let claims = Vec::from_iter(problem.lines().filter(is_claim)).join("\n");
    assert!(is_message && suggested(&claims).is_empty(), "{problem:?}");
}

/// [`no_line`] for a sequence of configurations.
async fn no_line_for(subject: (&Json, &str), server: impl Server, configs: &[Json]) -> String {
    no_line(subject, server, async |api| apply_all(api, configs).await).await
}

fn storing(value: Json) -> impl Server {
    editing(move |widget| {
        widget["it"] = value.clone();
        widget
            .as_object_mut()
            .unwrap()
            .retain(|_, one| !one.is_null());
    })
}

/// An update changes only the members for which `takes` holds.
fn choosy(takes: fn(&str, &Json) -> bool) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match line.split_once(' ') {
        Some(("PATCH" | "PUT", path)) => {
            let mut body = body.clone();
            body.as_object_mut()
                .unwrap()
                .retain(|name, value| takes(name, value));
            store.respond(&format!("PATCH {path}"), &body)
        }
        _ => store.respond(line, body),
    }
}

fn with(update: &str, schema: Json) -> Json {
    document(update, json!({"it": schema}))
}

fn texts() -> Json {
    json!({"type": "array", "items": of_type("string")})
}

/// A server that changes each widget that it stores.
fn editing(edit: impl Fn(&mut Json) + Clone + Send + 'static) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| store.editing(line, body, &edit)
}

fn of_type(name: &str) -> Json {
    json!({"type": name})
}

fn named(name: &str) -> Json {
    json!({"name": name})
}

/// A widget `a` with each of these values in `it`.
fn with_it<const N: usize>(values: [Json; N]) -> [Json; N] {
    values.map(|value| json!({"name": "a", "it": value}))
}
