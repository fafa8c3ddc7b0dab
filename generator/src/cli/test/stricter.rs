//! Repeats a test whose values the document refuses. Values come from the model, whose validators may allow more: it
//! has no limits of path parameters, no slow patterns, and no members that only an update requires.

use super::schemas::{below, in_response, sent_object};
use super::{Arguments, Reports, overridden};
use crate::files::Problem;
use crate::lifecycle::Tests;
use crate::model::{Attribute, AttributeMap, Kind, Literal, Presence, Resource, Sent, Validator};
use crate::openapi::{Api, Schema, Shape};
use crate::report::Analysis;
use crate::source::Position;
use crate::{lower, view};
use tfsdk_acceptance::{Cases, Cause, Checks};

/// How deep inside objects values are adapted.
const DEPTH: usize = 4;

/// Of the tests that are `explained` by the mapping, only those are repeated whose values failed as it states.
pub fn repeat_refused(
    reports: &mut Reports,
    explained: &Reports,
    arguments: &Arguments,
    analysis: &Analysis,
    tests: Tests<'_>,
) -> Result<(), Problem> {
    let causes = |name: &String| {
        let report = reports.get(name);
        let as_stated = report.and_then(|one| one.as_stated.as_deref());
        let runs = report.filter(|_| !explained.contains_key(name)).into_iter();
        Vec::from_iter(
            runs.chain(as_stated)
                .filter_map(|run| Some(run.failure()?.1.cause)),
        )
    };
    if analysis
        .model
        .resources
        .keys()
        .all(|name| causes(name).is_empty())
    {
        return Ok(());
    }
    let mut stricter = analysis.model.clone();
    for (name, resource) in &mut stricter.resources {
        if causes(name).contains(&Cause::InvalidRequest) {
            restrict_to_requests(analysis, resource);
        }
        if causes(name).contains(&Cause::UnexpectedPlan) {
            restrict_to_responses(analysis, resource);
        }
    }
    let mut cases = overridden(arguments, view::cases(&stricter), Cases::overridden)?;
    let checks = overridden(
        arguments,
        view::checks(&stricter, &cases),
        Checks::overridden,
    )?;
    cases.resources.retain(|name, case| {
        let has_other_values = tests.cases.resources.get(name) != Some(case)
            || tests.checks.resources.get(name) != checks.resources.get(name);
        !causes(name).is_empty() && case.skip.is_none() && has_other_values
    });
    let repeated = Tests {
        cases: &cases,
        checks: &checks,
        ..tests
    };
    reports.extend(repeated.run(&analysis.model, |_| {}));
    Ok(())
}

fn restrict_to_requests(analysis: &Analysis, resource: &mut Resource) {
    let api = &analysis.api;
    for call in resource.operations.steps().into_iter().flatten() {
        let Some(operation) = analysis.documented(call) else {
            continue;
        };
        for (parameter, name) in &call.path_parameters {
            let schema = operation
                .parameter(parameter)
                .and_then(|one| one.schema.as_ref());
            if let (Some(schema), Some(attribute)) = (schema, resource.attributes.get_mut(name)) {
                restrict_scalar(&api.schema(schema), attribute);
            }
        }
        for (parameter, argument) in call.query.iter().chain(&call.headers) {
            if operation
                .parameter(parameter)
                .is_some_and(|one| one.required)
                && let Some(name) = argument.attribute()
                && let Some(attribute) = resource.attributes.get_mut(name)
                && attribute.presence != Presence::Computed
                && attribute.sent == Sent::Always
            {
                attribute.presence = Presence::Required;
            }
        }
        if let Some(object) = sent_object(analysis, call) {
            restrict_members(api, &object, &mut resource.attributes, 0);
        }
    }
}

/// A string that responses have as a number must be one.
fn restrict_to_responses(analysis: &Analysis, resource: &mut Resource) {
    let Some(read) = &resource.operations.read else {
        return;
    };
    for attribute in resource.attributes.values_mut() {
        if attribute.kind == Kind::String
            && let Some(position) = in_response(analysis, read, attribute)
            && matches!(
                analysis.api.schema(&position).shape,
                Shape::Integer | Shape::Number
            )
        {
            attribute
                .validators
                .push(Validator::Pattern("^[0-9]+$".to_owned()));
        }
    }
}

fn restrict_members(api: &Api, object: &Position, attributes: &mut AttributeMap, depth: usize) {
    for attribute in attributes.values_mut() {
        let sent_at = match attribute.sent_at.as_str() {
            "" => &attribute.wire,
            other => other,
        };
        let Some(position) = below(api, object, sent_at) else {
            continue;
        };
        let schema = api.schema(&position);
        restrict_scalar(&schema, attribute);
        let inner = match attribute.kind {
            Kind::Object(_) => &position,
            _ => schema.element().unwrap_or(&position),
        };
        if depth < DEPTH
            && attribute.presence != Presence::Computed
            && let Some(members) = attribute.kind.object_mut()
        {
            require_members(&api.schema(inner), members);
            restrict_members(api, inner, members, depth + 1);
        }
    }
}

/// Requires what the schema does, and one member if it may refuse an empty object.
fn require_members(schema: &Schema, members: &mut AttributeMap) {
    let is_optional = |one: &&mut Attribute| {
        matches!(
            one.presence,
            Presence::Optional | Presence::OptionalComputed
        ) && !one.is_form()
    };
    for member in members.values_mut().filter(is_optional) {
        if schema
            .property(&member.wire)
            .is_some_and(|one| one.required)
        {
            member.presence = Presence::Required;
        }
    }
    let may_be_empty = schema.min_properties.unwrap_or(0) == 0 && schema.choice().is_none();
    let is_empty = members
        .values()
        .all(|one| one.presence != Presence::Required);
    if is_empty
        && !may_be_empty
        && let Some(first) = members.values_mut().find(is_optional)
    {
        first.presence = Presence::Required;
    }
}

fn restrict_scalar(schema: &Schema, attribute: &mut Attribute) {
    if matches!(attribute.kind, Kind::Scalar(_)) && attribute.example.is_none() {
        // Where a number is allowed too, a string usually has a format.
        attribute.example = Some(Literal::String("1".to_owned()));
    }
    if attribute.kind != Kind::String {
        return;
    }
    let validators = &mut attribute.validators;
    validators.extend(schema.min_length.map(Validator::LengthAtLeast));
    validators.extend(schema.max_length.map(Validator::LengthAtMost));
    // Without repeated groups, a pattern is fast and allows only some of its strings.
    let patterns = schema.patterns.iter();
    let patterns = patterns.map(|pattern| pattern.replace(")+", ")").replace(")*", ")?"));
    validators.extend(
        patterns
            .filter(|one| lower::is_safe_pattern(one))
            .map(Validator::Pattern),
    );
    let values = Vec::from_iter(
        schema
            .values
            .iter()
            .filter_map(|one| one.as_str())
            .map(str::to_owned),
    );
    if !values.is_empty() {
        validators.push(Validator::OneOf(values));
    }
}
