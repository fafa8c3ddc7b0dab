//! The questions about the provider's credentials. They belong to no type, and do not fail `--strict`.

use super::question::{Question, Topic};
use super::{Entry, prefix};
use crate::audit::Kind;
use crate::mapping::Mapping;
use crate::model::{Authentication, KeyLocation, Provider};
use crate::openapi::{Api, SecurityScheme};
use crate::report::Analysis;
use tfsdk_conventions::suggestion::{Suggestion, Value};
use tfsdk_conventions::{fold, secret};

/// Their name under `declined`.
pub const NAME: &str = "provider";

pub fn questions(analysis: &Analysis) -> Vec<Question> {
    of_model(&analysis.api, &analysis.mapping, &analysis.model)
}

fn of_model(api: &Api, mapping: &Mapping, model: &Provider) -> Vec<Question> {
    // The hook may add or change any credential.
    if model.extensions.before_request {
        return Vec::new();
    }
    let methods = model.authentication.iter();
    let prefixes = methods.filter_map(|method| missing_prefix(api, mapping, model, method));
    no_credential(api, mapping, model)
        .into_iter()
        .chain(prefixes)
        .collect()
}

/// Those that the mapping does not answer.
pub fn entries(analysis: &Analysis) -> Vec<Entry> {
    let mut open = questions(analysis);
    open.retain(|question| !question.is_answered(&analysis.mapping));
    super::locate(analysis, open.iter_mut().collect());
    open.iter().map(entry).collect()
}

/// The same without their places in the document.
pub fn unlocated_entries(api: &Api, mapping: &Mapping, model: &Provider) -> Vec<Entry> {
    let mut open = of_model(api, mapping, model);
    open.retain(|question| !question.is_answered(mapping));
    open.iter().map(entry).collect()
}

fn entry(question: &Question) -> Entry {
    Entry {
        resources: Vec::new(),
        unrepaired: Vec::new(),
        repair: Vec::from_iter(question.provider_line.clone()),
        ..Entry::of(&[question])
    }
}

fn question(model: &Provider, id: String, message: String) -> Question {
    Question::new(
        model,
        NAME,
        id,
        Topic::Fault(Kind::CredentialUnset),
        message,
    )
}

fn no_credential(api: &Api, mapping: &Mapping, model: &Provider) -> Option<Question> {
    let cause = why_no_credential(api, mapping, model)?;
    let mut headers = model.headers.keys();
    let mut schemes = api.security_schemes.values();
    if headers.any(|name| secret::is_conceivable(name))
        || schemes.any(|one| *one == SecurityScheme::Certificate)
    {
        return None;
    }
    let fault = match model.extensions.fallback_credentials {
        true => "sends no credential unless users set its optional `token` or `headers`",
        false
            if model.authentication.is_empty()
                || model.main_requests().all(|one| one.anonymous) =>
        {
            "sends no credential"
        }
        false => "may send the wrong credential",
    };
    let token = Value::object([("token", Value::object([("to", "bearer".into())]))]);
    let example = Suggestion::at([NAME])
        .set("auth", token)
        .set("extra_headers", true);
    let message = format!(
        "the provider {fault}, because {cause}; if the API needs one, add it to the mapping, as in {example}"
    );
    Some(question(model, "credential.none".to_owned(), message))
}

fn why_no_credential(api: &Api, mapping: &Mapping, model: &Provider) -> Option<&'static str> {
    model.main_requests().next()?;
    if model.authentication.is_empty() && !api.security_schemes.is_empty() {
        return Some("it uses none of the document's security schemes");
    }
    if api.security_schemes.is_empty() && !model.has_known_credential() {
        return Some("the document has no security scheme");
    }
    if model.main_requests().all(|call| call.anonymous) {
        return Some("the `security` of each operation is empty");
    }
    let is_borrowed = mapping.provider.auth.is_empty()
        && gen_lower::lower::lacks_documented_credential(api, model);
    is_borrowed.then_some("only operations that it does not use have a security scheme")
}

fn missing_prefix(
    api: &Api,
    mapping: &Mapping,
    model: &Provider,
    method: &Authentication,
) -> Option<Question> {
    let attribute = method.name();
    let (header, sent) = match method {
        Authentication::ApiKey {
            location: KeyLocation::Header,
            name,
            prefix,
            ..
        } => (name.as_str(), prefix.as_str()),
        Authentication::Bearer { .. } => ("Authorization", "Bearer "),
        _ => return None,
    };
    let stated = mapping.provider.auth.get(attribute);
    if stated.is_some_and(|stated| stated.prefix.is_some()) {
        return None;
    }
    let schemes = match stated.and_then(|stated| stated.scheme.as_ref()) {
        Some(scheme) => vec![&scheme.value],
        None => schemes_of(api, method),
    };
    let (scheme, wanted) = schemes.iter().find_map(|scheme| {
        let mut wanted = prefix::demanded(&description(api, scheme)?, header);
        // The API's description may be about any of its schemes.
        if wanted.is_empty() && api.security_schemes.len() == 1 {
            wanted = prefix::in_header_lines(&api.description, header);
        }
        if wanted
            .iter()
            .any(|prefix| prefix.eq_ignore_ascii_case(sent))
        {
            return None;
        }
        Some((*scheme, wanted.into_iter().next()?))
    })?;
    let message = format!(
        "the document asks for the prefix \"{wanted}\" before `{attribute}`, and the provider {}",
        if sent.is_empty() {
            "adds none"
        } else {
            "adds another"
        }
    );
    let mut question = question(model, format!("credential.prefix/{attribute}"), message);
    question.position = api.scheme_places.get(scheme).cloned();
    if schemes.len() == 1 {
        let entry = Suggestion::at([NAME, "auth", attribute]).set("scheme", scheme.as_str());
        question.provider_line = Some(entry.set("prefix", wanted.as_str()).line());
    }
    Some(question)
}

/// The schemes that are sent as `method` is, or only the one that it is named after.
fn schemes_of<'a>(api: &'a Api, method: &Authentication) -> Vec<&'a String> {
    let alike = api
        .security_schemes
        .iter()
        .filter(|(_, scheme)| match (scheme, method) {
            (
                SecurityScheme::ApiKey { location, name },
                Authentication::ApiKey { name: header, .. },
            ) => location == "header" && name.eq_ignore_ascii_case(header),
            (SecurityScheme::Bearer, Authentication::Bearer { .. }) => true,
            _ => false,
        });
    let names = Vec::from_iter(alike.map(|(name, _)| name));
    let namesake = names
        .iter()
        .copied()
        .find(|name| fold(name) == fold(method.name()));
    namesake.map_or(names, |name| vec![name])
}

fn description(api: &Api, scheme: &str) -> Option<String> {
    let place = api.scheme_places.get(scheme)?;
    let file = api.sources.file(place.file);
    let text = file
        .at(&place.pointer)?
        .get("description")
        .and_then(|text| text.as_str());
    Some(text.unwrap_or_default().to_owned())
}
