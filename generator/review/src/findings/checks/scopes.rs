//! Can the user set a scope, such as `teamId`, that the operations take as an optional parameter?

use super::words;
use crate::audit::subject::{Step, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::openapi::{Location, Parameter, SecurityScheme};

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let parameters = subject.create.documented.parameters.iter();
    let scopes = parameters.filter(|one| is_unset_scope(subject, one));
    let findings = scopes.map(|parameter| {
        let name = parameter.name.as_str();
        let message = format!(
            "{} of {} operations take the optional scope `{name}`, which no argument sets",
            subject.audit.optional_parameters.get(name).unwrap_or(&0),
            subject.api.operations.len()
        );
        let finding = Finding::new(Kind::ScopeUnset, name, &parameter.position, message);
        let is_repairable = !is_computed(subject, name);
        finding.repaired_by(is_repairable.then(|| Repair::Parameter(name.to_owned())))
    });
    findings.collect()
}

/// Whether a computed attribute has the parameter's name. It would fill the parameter, and users still could not set it.
fn is_computed(subject: &Subject<'_>, parameter: &str) -> bool {
    let mut attributes = subject.resource.attributes.values();
    attributes.any(|attribute| attribute.wire == parameter && !attribute.presence.is_argument())
}

fn is_unset_scope(subject: &Subject<'_>, parameter: &Parameter) -> bool {
    let name = &parameter.name;
    let is_scope = words::is_scope(name) || words::says_on_behalf(&parameter.description);
    let count = subject.audit.optional_parameters.get(name.as_str());
    let is_common = count.is_some_and(|count| 5 * count >= subject.api.operations.len());
    if parameter.required || !is_scope || !is_common {
        return false;
    }
    let is_dropped = |step: &Step<'_>| {
        let sent = match parameter.location {
            Location::Query => &step.call.query,
            Location::Header => &step.call.headers,
            Location::Cookie => &step.call.cookies,
            Location::Path => return false,
        };
        let is_header = parameter.location == Location::Header;
        let is_same =
            |other: &String| other == name || is_header && other.eq_ignore_ascii_case(name);
        let mut declared = step.documented.parameters_in(parameter.location);
        declared.any(|other| is_same(&other.name)) && !sent.keys().any(is_same)
    };
    let is_credential = subject.api.security_schemes.values().any(|scheme| {
        matches!(scheme, SecurityScheme::ApiKey { name: own, .. } if own.eq_ignore_ascii_case(name))
    });
    let is_constant =
        (subject.audit.provider.headers.keys()).any(|own| own.eq_ignore_ascii_case(name));
    // A parameter of the create alone is one of its options.
    let is_everywhere = subject.steps.len() > 1
        && subject
            .steps
            .iter()
            .filter(|one| one.role != Role::Update)
            .all(is_dropped);
    is_everywhere && !is_credential && !is_constant
}
