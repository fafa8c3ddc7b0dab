//! Candidates for the update: what its body has, and which operation it is.

use super::Evidence;
use crate::live::body;
use crate::live::fix::Fix;
use crate::live::outcome::{Cause, Step};
use crate::model::{Body, Kind, Method, Presence, Sent};
use serde_json::json;

const SETTINGS: [&str; 8] = [
    "config",
    "configuration",
    "edit",
    "options",
    "rename",
    "settings",
    "tune",
    "update",
];

fn has_failed_update(evidence: &Evidence) -> bool {
    let is_write = matches!(
        evidence.step,
        Step::Update | Step::Remove | Step::Rename | Step::Reference | Step::Drift
    );
    let failure = evidence.failure;
    // A value that nobody configured is the server's business.
    let is_unconfigured =
        evidence.step != Step::Remove && body::get(&failure.config, &failure.attribute).is_null();
    is_write
        && (failure.rejection().is_some() || !is_unconfigured)
        && !matches!(evidence.failure.cause, Cause::NotRead | Cause::NotAwaited)
}

pub fn style(evidence: &Evidence) -> Vec<Fix> {
    let Some(update) = evidence
        .recipe
        .resource
        .operations
        .update
        .as_ref()
        .filter(|_| has_failed_update(evidence))
    else {
        return Vec::new();
    };
    let (failure, method) = (evidence.failure, update.method.as_str());
    let symptom = match (failure.rejection(), failure.cause) {
        (Some(rejected), _) if matches!(rejected.status, 412 | 428) => {
            return vec![Fix::new(
                &["etag"],
                "required".into(),
                &format!("{method} returns {} without `If-Match`", rejected.status),
            )];
        }
        (Some(rejected), _) if matches!(rejected.status, 404 | 405) => return Vec::new(),
        (_, Cause::Timeout) => return Vec::new(),
        (Some(rejected), _) => format!("returns {}", rejected.status),
        (None, Cause::Overwritten) => "erases other values".to_owned(),
        _ => "does not store the change".to_owned(),
    };
    let is_partial = update.body == Body::Changed
        || update.body == Body::ByMethod && update.method == Method::Patch;
    let styles = match is_partial {
        true => [
            ("full", "all arguments"),
            ("echo", "the whole object as it was read"),
        ],
        false => [
            ("changed", "only the changes"),
            ("echo", "the whole object as it was read"),
        ],
    };
    let fix = |(style, what): (&str, &str)| {
        Fix::new(
            &["update", "body"],
            style.into(),
            &format!("{method} {symptom} unless it sends {what}"),
        )
    };
    let parameters = evidence
        .analysis
        .documented(update)
        .into_iter()
        .flat_map(|one| &one.parameters);
    let masks = parameters
        .filter(|one| update.mask.is_none() && one.name.to_lowercase().ends_with("mask"))
        .map(|one| {
            Fix::new(
                &["update", "mask"],
                one.name.as_str().into(),
                &format!("{method} {symptom} without `{}`", one.name),
            )
        });
    masks.chain(styles.map(fix)).collect()
}

/// An update that needs the object's name in a property that no create has, such as `pool` for `name`.
pub fn respelled_name(evidence: &Evidence) -> Vec<Fix> {
    let recipe = evidence.recipe;
    let rejected = evidence
        .failure
        .rejection()
        .filter(|_| has_failed_update(evidence));
    let (Some(rejected), Some(name)) = (rejected, &recipe.name) else {
        return Vec::new();
    };
    let mut sent: Vec<_> = recipe.resource.attributes.iter().collect();
    sent.retain(|(_, one)| {
        one.presence != Presence::Computed && matches!(one.sent, Sent::Always | Sent::OnUpdate)
    });
    let words = body::words(&rejected.body);
    let wanted = sent.iter().find(|(_, one)| {
        let property = one.request_property();
        one.sent == Sent::OnUpdate
            && one.kind == Kind::String
            && rejected.sent.get(&property).is_none()
            && words.contains(&body::normalised(&property))
    });
    let Some((_, wanted)) = wanted else {
        return Vec::new();
    };
    let mut body: serde_json::Value = sent
        .iter()
        .map(|(name, one)| (one.request_property(), format!("{{{name}}}")))
        .collect();
    body[wanted.request_property()] = format!("{{{name}}}").into();
    let why = format!(
        "an update returns {} unless `{}` has the name",
        rejected.status,
        wanted.request_property()
    );
    vec![Fix::new(&["update", "body"], body, &why)]
}

/// Another documented write at the object's URL, or one segment below it, that takes the attribute.
pub fn other_operation(evidence: &Evidence) -> Vec<Fix> {
    let (operations, path) = (
        &evidence.recipe.resource.operations,
        &evidence.failure.attribute,
    );
    let (Some(read), Some(attribute)) = (&operations.read, evidence.recipe.attribute(path)) else {
        return Vec::new();
    };
    let is_ignored_by_create =
        evidence.step == Step::Create && evidence.failure.cause == Cause::NotStored;
    let own = operations
        .update
        .as_ref()
        .map(|one| (one.method, one.path.as_str()));
    let mut fixes = Vec::new();
    for (method, url, operation) in evidence
        .documented()
        .filter(|_| has_failed_update(evidence) || is_ignored_by_create)
    {
        let rest = url
            .strip_prefix(read.path.trim_end_matches('/'))
            .map(|rest| rest.trim_end_matches('/'));
        let Some(rest) = rest.filter(|rest| {
            rest.is_empty() || rest.starts_with('/') && !rest[1..].contains(['/', '{'])
        }) else {
            continue;
        };
        let schema = operation
            .body()
            .and_then(|body| body.schema.as_ref())
            .map(|position| evidence.analysis.api.schema(position));
        let takes_it =
            schema.is_some_and(|schema| schema.property(&attribute.request_property()).is_some());
        if matches!(method, Method::Get | Method::Delete)
            || !takes_it
            || own == Some((method, &url)) && !is_ignored_by_create
        {
            continue;
        }
        // Any other POST below an object may create something that the journal does not know.
        if method == Method::Post && !rest.is_empty() && !SETTINGS.contains(&&rest[1..]) {
            continue;
        }
        let call = format!("{} {url}", method.as_str());
        let why = format!("only {call} stores `{path}`");
        if !is_ignored_by_create {
            fixes.push(Fix::new(&["update", "call"], call.as_str().into(), &why));
        }
        if !rest.is_empty() || is_ignored_by_create {
            fixes.push(Fix::new(
                &["then"],
                json!([{"call": call, "body": [path]}]),
                &why,
            ));
        }
    }
    fixes
}
