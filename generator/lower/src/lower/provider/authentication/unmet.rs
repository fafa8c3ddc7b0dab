//! Warns where the generated provider could not authenticate as the document requires: unsupported or undefined
//! schemes, and credentials that are never sent.

use super::{Access, Way, mechanism};
use crate::diagnostic::{Code, Diagnostic, Sink, surely};
use crate::mapping::Mapping;
use crate::model::Authentication;
use crate::naming;
use crate::openapi::{Api, Mechanism, SecurityScheme};
use crate::source::{Position, Tree};
use std::collections::BTreeSet;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Warns of unsupported and undefined schemes, unless the mapping configures the authentication.
pub fn report(api: &Api, mapping: &Mapping, sink: &mut Sink) {
    // An entry without `scheme` replaces whatever the document requires.
    let mut entries = mapping.provider.auth.values();
    let is_replaced = entries.any(|entry| entry.scheme.is_none());
    for (name, scheme) in &api.security_schemes {
        let is_covered = mapping.provider.hooks.before_request
            || mechanism::has_entry(mapping, name)
            || mechanism::infers_digest(api, name)
            // A token cannot replace a signature.
            || is_replaced && api.mechanism(name) != Some(Mechanism::SigV4);
        if let Some(warning) = unsupported(api, mapping, name, scheme).filter(|_| !is_covered) {
            sink.push(warning);
        }
    }
    if is_replaced {
        return;
    }
    let mut reported = BTreeSet::new();
    for (name, place) in requirements(api) {
        if !api.security_schemes.contains_key(&name) && reported.insert(name.clone()) {
            sink.push(undefined(api, &name, &place));
        }
    }
}

fn unsupported(
    api: &Api,
    mapping: &Mapping,
    name: &str,
    scheme: &SecurityScheme,
) -> Option<Diagnostic> {
    let hook = Suggestion::at(["provider"]).set("hooks", Value::list(["before_request"]));
    let entry = |key: &str| Suggestion::at(["provider", "auth", key]).set("scheme", name);
    let (problem, help) = match (api.mechanism(name), scheme) {
        (Some(Mechanism::SigV4), _) => (
            "is not supported: it is AWS Signature Version 4, not an API key".to_owned(),
            format!(
                "add {hook} to the mapping and sign requests in the Rust file that this creates; \
                 docs/guides/rust.md has the code"
            ),
        ),
        (Some(Mechanism::Signature(place)), _) => (
            format!("may not be an API key: `{place}` suggests a signature of each request"),
            format!(
                "add {hook} to the mapping and compute it in the Rust file that this creates; if \
                 it is a constant, confirm that with {}",
                entry("api_key")
            ),
        ),
        (_, SecurityScheme::Other(why)) if !why.is_empty() && !api.is_http_scheme(name) => (
            format!("is invalid: {why}"),
            format!(
                "correct it in the document, with an overlay if the document is not yours; or, \
                 if the API accepts a bearer token, add {} to the mapping",
                entry("token")
            ),
        ),
        (_, SecurityScheme::Other(why)) if !why.is_empty() => (
            format!("is not supported: {why}"),
            format!(
                "add {hook} to the mapping and implement the scheme in the Rust file that this \
                 creates; or, if the API also accepts a token, add {} (its `prefix` replaces \
                 `Bearer`)",
                entry("token")
            ),
        ),
        _ => return None,
    };
    let is_key = matches!(scheme, SecurityScheme::ApiKey { .. })
        && !mechanism::is_left_to_hook(api, mapping, name);
    let mut warning =
        Diagnostic::warning(Code::Unread, format!("security scheme `{name}` {problem}"));
    if let Some(place) = api.scheme_places.get(name) {
        warning = warning.at(
            place,
            if is_key {
                "sent as a constant"
            } else {
                "not used"
            },
        );
    }
    Some(warning.help(help))
}

/// The scheme names in all `security` requirements, with their locations.
fn requirements(api: &Api) -> Vec<(String, Position)> {
    let documents = api.documents.iter().map(|file| Position::root(*file));
    let calls = api.operations.iter();
    let calls = calls.map(|operation| operation.position.clone());
    let mut all = Vec::new();
    for owner in documents.chain(calls) {
        let file = api.sources.file(owner.file);
        let wanted = file
            .at(&owner.pointer)
            .and_then(|node| node.get("security"));
        let alternatives = wanted.map(Tree::elements).unwrap_or_default();
        for (name, _) in alternatives.iter().flat_map(Tree::members) {
            all.push((name.to_string(), owner.child("security")));
        }
    }
    all
}

fn undefined(api: &Api, name: &str, place: &Position) -> Diagnostic {
    let message = format!("the document has no security scheme `{name}`");
    let help = match surely(api.security_schemes.keys(), name) {
        Some(nearest) => format!("did you mean `{nearest}`?"),
        None => format!(
            "define the scheme, with an overlay if the document is not yours, or configure \
             authentication: {} sends a bearer token",
            Suggestion::at(["provider", "auth", "token"])
        ),
    };
    Diagnostic::warning(Code::Malformed, message)
        .at(place, "not used for authentication")
        .help(help)
}

/// Warns of the entries whose credential no operation asks for. The provider refuses it when it is configured.
pub fn never_sent(api: &Api, access: &Access, locked: &[Authentication], sink: &mut Sink) {
    for way in &access.ways {
        let Some(entry) = way.entry.as_ref().filter(|_| !access.sends(api, way)) else {
            continue;
        };
        let message = format!(
            "`{}` is never sent: no operation of the document accepts such a credential",
            way.authentication.name()
        );
        // An entry that an earlier release has accepted stays a warning.
        let is_released = locked
            .iter()
            .any(|one| one.name() == way.authentication.name());
        let diagnostic = match way.extension.login {
            Some(_) if !is_released => Diagnostic::error(Code::MappingContradiction, message),
            _ => Diagnostic::warning(Code::MappingContradiction, message),
        };
        sink.push(
            diagnostic
                .at(entry, "the provider refuses it")
                .help("say how it is sent with `to`, and leave out `scheme`; or name the `scheme` that the operations require"),
        );
    }
}

/// Warns that two schemes obtain tokens differently but share an attribute, so only the first is used.
pub fn warn_shared_attribute(api: &Api, first: &Way, other: &Way, sink: &mut Sink) {
    let (Some(kept), Some(lost)) = (first.schemes.first(), other.schemes.first()) else {
        return;
    };
    let message = format!(
        "security schemes `{kept}` and `{lost}` obtain tokens differently, but share the \
         attribute `{}`",
        first.authentication.name()
    );
    let mut warning = Diagnostic::warning(Code::Conflict, message);
    if let Some(place) = api.scheme_places.get(lost) {
        warning = warning.at(place, format!("authenticates like `{kept}`"));
    }
    let name = naming::attribute(lost).unwrap_or_else(|_| "other".to_owned());
    let entry = Suggestion::at(["provider", "auth", &name]).set("scheme", lost.as_str());
    sink.push(warning.help(format!("to separate them, add {entry} to the mapping")));
}
