//! Do requests have the user's credential, and does it come from the provider?

use super::words;
use crate::audit::subject::Subject;
use crate::audit::{Finding, Kind};
use crate::fit::Role;
use crate::lexicon::{has_phrase, last_word};
use crate::openapi::{Location, SecurityScheme};
use tfsdk_conventions::is_listed;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    Vec::from_iter(in_header(subject).or_else(|| anonymous(subject)))
}

/// The read declares a credential as a header, which the provider block does not have.
fn in_header(subject: &Subject<'_>) -> Option<Finding> {
    let read = subject.step(Role::Read)?;
    let provider = subject.audit.provider;
    let is_provided = |header: &str| {
        let mut schemes = subject.api.security_schemes.values();
        schemes.any(|one| matches!(one, SecurityScheme::ApiKey { name, .. } if name.eq_ignore_ascii_case(header)))
            || provider.headers.keys().any(|name| name.eq_ignore_ascii_case(header))
    };
    let mut headers = read
        .documented
        .parameters_in(Location::Header)
        .filter(|one| {
            is_listed(&last_word(&one.name), words::CREDENTIAL_HEADERS)
                && !has_phrase(&one.name, &["idempot", "partition"])
                && !is_provided(&one.name)
        });
    headers.find_map(|header| {
        let name = &header.name;
        let is_anonymous = read.call.anonymous || !provider.has_known_credential();
        let sent = (read.call.headers.iter()).find(|(sent, _)| sent.eq_ignore_ascii_case(name));
        let fault = match sent.map(|(_, value)| value.attribute()) {
            Some(Some(address)) => {
                format!("is the argument `{address}`, so it appears in the state and in import IDs")
            }
            Some(None) => "is a constant, so users cannot give their own".to_owned(),
            None if is_anonymous && has_phrase(&header.description, &["auth"]) => {
                "is never sent".to_owned()
            }
            None => return None,
        };
        let message = format!("the credential `{name}` {fault}; it belongs under `provider.auth`");
        Some(Finding::new(
            Kind::CredentialUnset,
            name,
            &header.position,
            message,
        ))
    })
}

/// Hardly any API that has credentials lets anybody create and delete.
fn anonymous(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create;
    let delete = subject.step(Role::Delete)?;
    if !create.call.anonymous
        || !delete.call.anonymous
        || !subject.audit.provider.has_known_credential()
    {
        return None;
    }
    let message = format!(
        "`{}` and `{}` are sent without the provider's credential, because their `security` is empty",
        create.documented.call(),
        delete.documented.call()
    );
    Some(Finding::new(
        Kind::CredentialUnset,
        "",
        &create.documented.position,
        message,
    ))
}
