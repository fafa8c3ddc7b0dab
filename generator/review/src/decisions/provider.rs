//! The rows of the provider block: servers, credentials as they are sent, scopes and constant headers.

use super::{About, Decided, request, safeguards};
use crate::digest;
use crate::row::{Label, Row};
use crate::spelling::{name_of, quoted, word, words};
use gen_model::model::{Authentication, Flow, Grant, KeyLocation, Provider};
use serde_json::json;

pub fn rows(model: &Provider) -> Vec<Decided<'_>> {
    let mut rows = Vec::from_iter(servers(model).into_iter().map(Decided::from));
    for (scheme, decision) in model.authentication.iter().zip(digest::credentials(model)) {
        let row = Row::new(Label::Credential, scheme.name(), &credential(model, scheme));
        rows.push(row.deciding(decision).into());
    }
    rows.extend(credentials_together(model).map(Decided::from));
    if model.extensions.require_credentials {
        let text = "a provider without credentials fails before its first request";
        rows.push(
            Row::new(Label::Settings, "require_credentials", text)
                .deciding(json!(true))
                .into(),
        );
    }
    for name in model.parameters.keys() {
        let text = format!(
            "{name}: set once in the provider block, as the default for each resource that has it"
        );
        rows.push(Decided {
            row: Row::new(Label::Scope, name, &text).deciding(json!(name)),
            about: About::Scope,
        });
    }
    for (name, value) in &model.headers {
        let text = format!(
            "every request sends {}: {}",
            word(name),
            request::constant(name, value)
        );
        rows.push(
            Row::new(Label::Header, name, &text)
                .deciding(json!(value))
                .into(),
        );
    }
    if model.extensions.before_request {
        let text = "a hand-written hook may change every request";
        rows.push(
            Row::new(Label::Settings, "hooks", text)
                .deciding(json!(true))
                .into(),
        );
    }
    rows.extend(safeguards::rows(model).into_iter().map(Decided::from));
    rows
}

fn servers(model: &Provider) -> Vec<Row> {
    let others = model
        .servers
        .iter()
        .map(|(name, server)| (name.as_str(), &server.default));
    let urls = [("endpoint", &model.endpoint.default)]
        .into_iter()
        .chain(others);
    let urls = urls.map(|(name, url)| {
        let text = match url.as_str() {
            "" => format!("{name} has no default"),
            path if path.starts_with('/') => format!(
                "{name} has no default, because the document gives only the path {}",
                word(path)
            ),
            url => format!("{name} defaults to {}", word(&without_user(url))),
        };
        Row::new(Label::Server, name, &text).deciding(json!(url))
    });
    let variables = model.variables.iter().map(|(name, variable)| {
        let text = match &variable.default {
            Some(value) => format!(
                "the URL's variable {name} defaults to {}",
                request::constant(name, value)
            ),
            None => format!("the URL's variable {name} has no default"),
        };
        let allowed = (!variable.values.is_empty())
            .then(|| format!("must be one of {}", words(&variable.values)));
        Row::new(Label::Server, name, &text)
            .with_details(allowed)
            .deciding(json!(variable.default))
    });
    urls.chain(variables).collect()
}

/// A URL may hold a password.
pub(super) fn without_user(url: &str) -> String {
    let parts = url
        .split_once("://")
        .and_then(|(scheme, rest)| Some((scheme, rest.rsplit_once('@')?.1)));
    parts.map_or_else(
        || url.to_owned(),
        |(scheme, rest)| format!("{scheme}://{rest}"),
    )
}

fn credential(model: &Provider, scheme: &Authentication) -> String {
    let name = scheme.name();
    let extension = model.extensions.schemes.get(name);
    let sent = match scheme {
        Authentication::ApiKey {
            location,
            name: key,
            prefix,
            ..
        } => placed(*location, key, prefix, name),
        Authentication::Bearer { .. } => bearer(name),
        Authentication::Basic { .. } if extension.is_some_and(|extension| extension.digest) => {
            "by HTTP digest authentication".to_owned()
        }
        Authentication::Basic {
            username, password, ..
        } => placed(
            KeyLocation::Header,
            "Authorization",
            "Basic ",
            &format!("base64 of {username}:{password}"),
        ),
        Authentication::Granted(grant) => {
            let login = model.extensions.login(name);
            let needs = login
                .iter()
                .flat_map(|login| &login.needs)
                .map(String::as_str);
            let further = needs.filter(|input| *input != name);
            let mut credentials = words(Vec::from_iter(
                scheme.attributes().into_iter().chain(further),
            ));
            if extension.is_some_and(|extension| extension.basic_login) {
                credentials += ", by HTTP basic authentication";
            }
            if let Some(body) = extension.and_then(|extension| extension.login_body.as_deref()) {
                credentials += &format!(", in the body {}", request::template(body));
            }
            let obtained =
                login.map_or_else(|| granted(grant), |login| super::login::text(grant, login));
            return format!("{credentials}: {obtained}");
        }
    };
    format!("{}: sent {sent}", words(scheme.attributes()))
}

fn placed(location: KeyLocation, key: &str, prefix: &str, value: &str) -> String {
    match location {
        KeyLocation::Header => format!(
            "as the header {}",
            quoted(&format!("{key}: {prefix}{{{value}}}"))
        ),
        KeyLocation::Query => format!("in the query as {}", quoted(&format!("{key}={{{value}}}"))),
        KeyLocation::Form => format!(
            "in the form, or else the query, as {}",
            quoted(&format!("{key}={{{value}}}"))
        ),
        KeyLocation::Cookie => format!("as the cookie {}", quoted(&format!("{key}={{{value}}}"))),
    }
}

fn bearer(value: &str) -> String {
    placed(KeyLocation::Header, "Authorization", "Bearer ", value)
}

fn granted(grant: &Grant) -> String {
    let mut origin = match grant.flow {
        Flow::Command => "a token from a command".to_owned(),
        Flow::File => "a token from a file".to_owned(),
        _ if grant.default_address.is_empty() => {
            format!("a token obtained by the {} flow", name_of(&grant.flow))
        }
        _ => format!(
            "a token obtained by the {} flow from {}",
            name_of(&grant.flow),
            word(&without_user(&grant.default_address))
        ),
    };
    if !grant.scopes.is_empty() {
        origin += &format!(
            " with the scopes {}",
            crate::spelling::first_words(&grant.scopes, 8)
        );
    }
    format!("{origin}, sent {}", token_placement(grant))
}

fn token_placement(grant: &Grant) -> String {
    match &grant.placement {
        Some(placement) => placed(
            placement.location,
            &placement.name,
            &placement.prefix,
            "token",
        ),
        None => bearer("token"),
    }
}

fn credentials_together(model: &Provider) -> Option<Row> {
    let text = match (&model.authentication[..], &model.signing[..]) {
        ([], _) => "none: requests are not authenticated".to_owned(),
        ([_], _) => return None,
        (_, []) => "any one of these credentials is enough".to_owned(),
        (_, sets) => format!("a request needs {}", request::alternatives(sets)),
    };
    Some(Row::new(Label::Credential, "", &text))
}
