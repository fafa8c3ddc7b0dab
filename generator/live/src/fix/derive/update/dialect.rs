//! Turns the update's *dialect* into fixes. If the model's update fails, the experiment varies the request until one
//! works, and the dialect records how that one differed.
//!
//! ```text
//! PUT {"note": "xqza"}                422
//! PUT {"name": "a", "note": "xqza"}   200   update: {body: full}
//! ```

use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::TestPlan;
use crate::table::{Style, Table, full_template};
use gen_model::model::{Attribute, Body, IfMatch, Operation, Presence, Sent};
use serde_json::Value as Json;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let Some(update) = &facts.resource.operations.update else {
        return Vec::new();
    };
    let dialect = &facts.table.dialect;
    // As in "PUT returns 422".
    let failure = format!("{} {}", update.method.as_str(), dialect.because);
    let mut fixes = Vec::new();
    if dialect.needs_etag && update.if_match != Some(IfMatch::Needed) {
        fixes.push(Fix::new(
            &["etag"],
            "required",
            &format!("{failure} without `If-Match`"),
        ));
    }
    if let Some(mask) = dialect.mask.as_deref()
        && update.mask.is_none()
    {
        fixes.push(Fix::new(
            &["update", "mask"],
            mask,
            &format!("{failure} without `{mask}`"),
        ));
    }
    // The server has rejected updates without a create-only argument. `replace: false` makes them send it too.
    if let Some(needed) = &dialect.with
        && facts
            .attribute(needed)
            .is_some_and(|attribute| attribute.sent == Sent::OnCreate)
    {
        fixes.push(Fix::attribute(
            needed,
            "replace",
            false,
            &format!("{failure} without it"),
        ));
    }
    if let Some(unwanted) = &dialect.without {
        fixes.extend(body_without(facts, update, unwanted));
    } else if let Some((body, content)) = working_body(facts, update) {
        fixes.push(Fix::new(
            &["update", "body"],
            body,
            &format!("{failure} for the provider's body, and works with {content}"),
        ));
    }
    fixes.into_iter().map(Need::from).collect()
}

/// Lists all arguments but `unwanted`, such as an idempotency key, unless the body is such a list already.
fn body_without(facts: &Facts, update: &Operation, unwanted: &str) -> Option<Fix> {
    if matches!(update.body, Body::Only(_)) {
        return None;
    }
    let names = updated_arguments(facts).map(|(name, _)| name.as_str());
    let others = Json::from_iter(names.filter(|name| *name != unwanted));
    let evidence = format!("the server ignores an update that repeats `{unwanted}`");
    Some(Fix::new(&["update", "body"], others, &evidence))
}

/// The mapping's `body` that worked, and a description of its content; `None` if the model has it, or if it would
/// take a template that cannot be built.
fn working_body(facts: &Facts, update: &Operation) -> Option<(Json, &'static str)> {
    let dialect = &facts.table.dialect;
    let has_template = matches!(update.body, Body::Fixed(_));
    // The update has worked only if it repeated the object's name in an update-only argument.
    if let Some(argument) = &dialect.name_in {
        // A template that the model already has is not replaced.
        if has_template {
            return None;
        }
        return Some((
            template_with_name_in(facts, argument)?,
            "the name in another property",
        ));
    }
    if dialect.style == Style::of(update) {
        return None;
    }
    Some(match dialect.style? {
        Style::Full if has_template => (full_template(facts.resource)?, "all arguments"),
        Style::Full => ("full".into(), "all arguments"),
        Style::Changed => ("changed".into(), "only the changes"),
        Style::Echo => ("echo".into(), "the whole object as it was read"),
    })
}

/// A body with all arguments, and the object's name in place of `argument`: `{new_name: "{name}", note: "{note}"}`.
fn template_with_name_in(facts: &Facts, argument: &str) -> Option<Json> {
    let object_name = facts.test_plan.name.as_ref()?;
    let properties = updated_arguments(facts).map(|(name, attribute)| {
        let source = if name == argument { object_name } else { name };
        (attribute.request_property(), format!("{{{source}}}"))
    });
    Some(properties.collect())
}

fn updated_arguments<'a>(facts: &Facts<'a>) -> impl Iterator<Item = (&'a String, &'a Attribute)> {
    facts.resource.attributes.iter().filter(|(_, attribute)| {
        attribute.presence != Presence::Computed
            && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
    })
}

/// Makes the update's `body` in the fix a template with all arguments, if an update erases those that it omits.
/// In the template of a `PATCH`, `{*}` stands only for the changed arguments, so each one is spelled out instead.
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
