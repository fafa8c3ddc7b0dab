//! Derives the mapping entries for a resource's update (body, operation, headers), and `replace` for arguments that no
//! update changes. The input is the responses that the live test recorded after sending a recognisable value, a
//! *tracer*.

use super::values::CLEARING_KEYS;
use super::{Facts, Fix, Need, is_stated};
use crate::body;
use crate::plan::TestPlan;
use crate::table::blame::named_arguments;
use crate::table::trace::{Trace, select};
use crate::table::{Argument, Response, Style, Table, full_template};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Body, IfMatch, Method, Operation, Presence, Sent};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// Proposes entries for the ways in which working updates differed from the model's: ETag, field mask or body.
pub fn dialect(facts: &Facts) -> Vec<Need> {
    let (dialect, Some(update)) = (&facts.table.dialect, &facts.resource.operations.update) else {
        return Vec::new();
    };
    let fix = |keys: &[&str], value: Json, condition: &str| {
        Fix::new(
            keys,
            value,
            &format!("{} {} {condition}", update.method.as_str(), dialect.because),
        )
    };
    let mut fixes = Vec::new();
    if dialect.needs_etag && update.if_match != Some(IfMatch::Needed) {
        fixes.push(fix(&["etag"], "required".into(), "without `If-Match`"));
    }
    if let Some(mask) = dialect.mask.as_deref().filter(|_| update.mask.is_none()) {
        fixes.push(fix(
            &["update", "mask"],
            mask.into(),
            &format!("without `{mask}`"),
        ));
    }
    let is_unsent = |name: &&String| {
        facts
            .attribute(name)
            .is_some_and(|one| one.sent == Sent::OnCreate)
    };
    if let Some(name) = dialect.with.as_ref().filter(is_unsent) {
        fixes.push(fix(
            &["attributes", name, "replace"],
            false.into(),
            "without it",
        ));
    }
    if let Some(name) = dialect
        .without
        .as_ref()
        .filter(|_| !matches!(update.body, Body::Only(_)))
    {
        let all = facts.resource.attributes.iter();
        let others = all.filter(|(own, one)| *own != name && is_in_update(one));
        let others = Json::from_iter(others.map(|(own, _)| own.as_str()));
        let evidence = format!("the server ignores an update that repeats `{name}`");
        fixes.push(Fix::new(&["update", "body"], others, &evidence));
    }
    let body = match (
        &dialect.name_in,
        dialect
            .style
            .filter(|style| Some(*style) != Style::of(update)),
    ) {
        _ if dialect.without.is_some() => None,
        (Some(other), _) => {
            with_name(facts, update, other).map(|body| (body, "the name in another property"))
        }
        (_, Some(Style::Full)) if matches!(update.body, Body::Fixed(_)) => {
            full_template(facts.resource).map(|body| (body, "all arguments"))
        }
        (_, Some(Style::Full)) => Some(("full".into(), "all arguments")),
        (_, Some(Style::Changed)) => Some(("changed".into(), "only the changes")),
        (_, Some(Style::Echo)) => Some(("echo".into(), "the whole object as it was read")),
        (_, None) => None,
    };
    fixes.extend(body.map(|(body, what)| {
        fix(
            &["update", "body"],
            body,
            &format!("unless it sends {what}"),
        )
    }));
    fixes.into_iter().map(Need::from).collect()
}

/// Spells out the arguments in the fix's template for the update, if that erases those which it omits.
pub fn with_full_template(mut fix: Fix, table: &Table, test_plan: &TestPlan) -> Fix {
    if !table.erases_omitted || table.dialect.style != Some(Style::Full) {
        return fix;
    }
    for (keys, value) in &mut fix.entries {
        let body = match &keys[..] {
            [step] if step == "update" => value.get_mut("body"),
            [step, key] if step == "update" && key == "body" => Some(value),
            _ => None,
        };
        if let Some((body, template)) = body.zip(full_template(&test_plan.resource)) {
            *body = template;
        }
    }
    fix
}

fn is_in_update(attribute: &Attribute) -> bool {
    attribute.presence != Presence::Computed
        && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
}

/// Proposes `PUT` in place of a `PATCH` that cannot remove a value, unless the `PUT` might affect child objects.
pub fn put(facts: &Facts) -> Vec<Need> {
    let fix = put_for_patch(facts).filter(|_| !facts.table.has_children);
    Vec::from_iter(fix.map(Need::from))
}

/// Builds the entry that replaces the `PATCH` by a `PUT`, if only the `PUT` could remove a value.
pub fn put_for_patch(facts: &Facts) -> Option<Fix> {
    let update = facts.resource.operations.update.as_ref();
    let update = update.filter(|one| one.method == Method::Patch)?;
    let path = facts.table.needs_put.as_ref()?;
    let mut evidence = format!("PATCH leaves a removed value of `{path}`, and PUT does not");
    if facts.table.has_children {
        evidence += "; first check that PUT keeps the objects below this one";
    }
    Some(Fix::new(
        &["update", "call"],
        format!("PUT {}", update.path),
        &evidence,
    ))
}

/// A body with all arguments, and the object's name in the property of `other`.
fn with_name(facts: &Facts, update: &Operation, other: &str) -> Option<Json> {
    let name = facts
        .test_plan
        .name
        .as_ref()
        .filter(|_| !matches!(update.body, Body::Fixed(_)))?;
    let sent = facts
        .resource
        .attributes
        .iter()
        .filter(|(_, one)| is_in_update(one));
    let source = |own: &String| {
        if own == other {
            name.clone()
        } else {
            own.clone()
        }
    };
    Some(
        sent.map(|(own, one)| (one.request_property(), format!("{{{}}}", source(own))))
            .collect(),
    )
}

/// Proposes `then` or another update operation for arguments that only such an operation stores.
pub fn operations(facts: &Facts) -> Vec<Need> {
    let operations = &facts.resource.operations;
    let is_used = |call: &str| {
        let mut all = operations
            .update
            .iter()
            .chain(operations.then.iter().map(|one| &one.call));
        all.any(|one| call == one.call())
    };
    let mut calls = BTreeMap::<&str, Vec<&str>>::new();
    for (path, argument) in &facts.table.arguments {
        if let Some(call) = argument.call.as_deref().filter(|call| !is_used(call)) {
            let root = body::root(path);
            let roots = calls.entry(call).or_default();
            if !roots.contains(&root) {
                roots.push(root);
            }
        }
    }
    let Some((call, paths)) = calls.first_key_value() else {
        return Vec::new();
    };
    let evidence = format!("only {call} stores `{}`", paths[0]);
    let all: Json = calls
        .iter()
        .map(|(call, paths)| json!({"call": call, "body": paths}))
        .collect();
    let follow_ups = Fix::new(&["then"], all, &evidence);
    let replaces_update = calls.len() == 1 && !updates_anything(facts);
    let update = replaces_update.then(|| Fix::new(&["update", "call"], *call, &evidence));
    vec![Need(update.into_iter().chain([follow_ups]).collect())]
}

/// Whether the model's own update has stored some argument.
pub fn updates_anything(facts: &Facts) -> bool {
    let mut all = facts
        .table
        .arguments
        .iter()
        .filter(|(_, one)| one.call.is_none());
    all.any(|(path, one)| in_update(facts, path, one).is_some_and(|trace| trace.is_stored()))
}

/// Where the read after an update shows the argument's tracer.
pub fn in_update<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> Option<Trace> {
    argument.trace(&facts.tracer(path, &argument.value))
}

/// Where the read after a create shows the argument's tracer.
pub fn in_create<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> Option<Trace> {
    if facts.test_plan.name.as_deref() == Some(path) {
        let name = body::get(facts.config(), path);
        return Some(
            facts
                .tracer(path, name)
                .in_object(&Json::Null, facts.table.first_read()?),
        );
    }
    let trace = facts
        .tracer(path, &argument.value)
        .in_create(argument.create.as_ref()?)?;
    // A value that differs between two identical creates is generated, and not an altered tracer.
    let mut twins = facts.table.twin_reads().into_iter();
    Some(match &trace {
        Trace::Altered(keys)
            if twins.any(|(one, other)| select(one, keys) != select(other, keys)) =>
        {
            Trace::Ignored
        }
        Trace::Altered(keys) if is_generated(facts, argument, keys) => Trace::Ignored,
        _ => trace,
    })
}

/// Whether the server generates a value at `keys` for every new object, and the tracer left no trace in it.
fn is_generated(facts: &Facts, argument: &Argument, keys: &[String]) -> bool {
    let is_traced = |value: &Json| body::mentions(value, &facts.table.token);
    let mut reads = argument.create.iter().filter_map(|write| write.reads());
    is_traced(&argument.value)
        && reads.any(|(before, after)| {
            !body::is_empty(&select(before, keys)) && !is_traced(&select(after, keys))
        })
}

/// Proposes `replace` for arguments that a create stores and an update refuses.
pub fn replacements(facts: &Facts) -> Vec<Need> {
    let operations = &facts.resource.operations;
    // An update that is the same operation as the create is known to work.
    let is_upsert = operations
        .update
        .iter()
        .any(|one| (one.method, &one.path) == (operations.create.method, &operations.create.path));
    let is_update_sound = is_upsert || updates_anything(facts);
    let replacement = |(path, argument): (&String, &Argument)| {
        facts
            .attribute(path)
            .filter(|one| !one.replaces && argument.control.is_none())?;
        in_create(facts, path, argument).filter(|trace| matches!(trace, Trace::At(_)))?;
        let evidence = match argument.update.as_ref()?.rejection() {
            // Otherwise a replacement would hide an update that is broken for every argument.
            Some(rejected) if !is_update_sound && !body::says_immutable(&rejected.body) => {
                return None;
            }
            Some(rejected) if !refuses_value(facts, path, rejected) => return None,
            Some(rejected) if blames_another(facts, path, &rejected.body) => return None,
            Some(rejected) => format!(
                "an update of it returns {}, and a create takes it",
                rejected.status
            ),
            None if !facts.table.is_of_format_1 || !is_ignored_by_update(facts, path, argument) => {
                return None;
            }
            None => "an update does not change it, and a create does".to_owned(),
        };
        Some(Fix::attribute(path, "replace", true, &evidence).into())
    };
    facts
        .table
        .arguments
        .iter()
        .filter_map(replacement)
        .collect()
}

/// Proposes `required` for the optional arguments that a create needs.
pub fn requirements(facts: &Facts) -> Vec<Need> {
    let is_left_optional = |attribute: &Attribute| {
        let is_decided = if facts.table.is_of_format_1 {
            attribute.is_mapped()
        } else {
            is_stated(attribute, &CLEARING_KEYS)
        };
        attribute.presence != Presence::Required && !is_decided
    };
    let evidence = "the server rejects a create without it";
    let demanded = facts.table.demanded.iter();
    demanded
        .filter(|path| facts.attribute(path).is_some_and(is_left_optional))
        .map(|path| Fix::attribute(path, "required", true, evidence).into())
        .collect()
}

/// Whether a create stored the tracer, and an update was accepted without storing it.
pub(super) fn is_ignored_by_update<'a>(
    facts: &Facts<'a>,
    path: &str,
    argument: &'a Argument,
) -> bool {
    matches!(in_create(facts, path, argument), Some(Trace::At(_)))
        && in_update(facts, path, argument).is_some_and(|trace| !trace.is_stored())
}

/// `replace` for the arguments that an update ignores. That has other causes too, so only the user may add these.
pub fn doubtful_replacements(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Vec<Fix> {
    let facts = Facts::new(table, analysis, test_plan);
    let evidence = "a create stores it, and an update is accepted but does not; first rule out that the server limits the value, \
        applies it later, or needs another argument or operation for it";
    let ignored = table.arguments.iter().filter(|(path, argument)| {
        !test_plan.replaces(path)
            && !argument.takes_twins_value
            && is_ignored_by_update(&facts, path, argument)
    });
    ignored
        .map(|(path, _)| Fix::attribute(path, "replace", true, evidence))
        .collect()
}

/// Whether an error may be about the value, and not about the server or the request as a whole.
fn refuses_value(facts: &Facts, path: &str, rejected: &Response) -> bool {
    matches!(rejected.status, 202 | 400 | 403 | 409 | 422)
        || rejected.status == 500 && error_names(facts, path, &rejected.body)
        || body::says_immutable(&rejected.body)
}

/// Whether an error names other arguments and not this one, so that those may be why the update fails.
fn blames_another(facts: &Facts, path: &str, error: &Json) -> bool {
    !named_arguments(facts.test_plan, error).is_empty()
        && !error_names(facts, path, error)
        && !body::says_immutable(error)
}

fn error_names(facts: &Facts, path: &str, error: &Json) -> bool {
    let mut named = named_arguments(facts.test_plan, error).into_iter();
    named.any(|(name, _)| body::root(path) == *name)
}
