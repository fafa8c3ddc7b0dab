//! The text of a login's row: its requests with their outputs, what the session sends, and when it is renewed.

use super::provider::without_user;
use super::request;
use crate::spelling::{quoted, word};
use gen_model::model::{Gone, Grant, Login, LoginOutput, LoginRequest};
use std::collections::BTreeMap;

pub(super) fn text(grant: &Grant, login: &Login) -> String {
    let steps = Vec::from_iter(login.steps.iter().map(|step| self::step(grant, step)));
    let mut sent = parameters(&login.sends);
    sent.extend(login.cookies.iter().map(|name| match name.as_str() {
        "*" => "all its cookies".to_owned(),
        name => format!("the cookie {}", word(name)),
    }));
    let expiry = match login.expires.as_str() {
        "" => "it expires".to_owned(),
        location => format!("the expiry at {}", word(location)),
    };
    let mut text = format!(
        "the login {}; requests then have {}; it is repeated before {expiry}, and after a {}",
        steps.join("; then "),
        sent.join(" and "),
        expired(&login.expired)
    );
    if let Some(logout) = &login.logout {
        text += &format!("; the logout is {}", step(grant, logout));
    }
    text
}

fn step(grant: &Grant, step: &LoginRequest) -> String {
    let address = match (step.path.as_str(), step.from_host) {
        ("", _) => word(&without_user(&grant.default_address)),
        (path, true) => format!("{} on the endpoint's host", word(path)),
        (path, false) => word(path),
    };
    let mut text = format!("{} {address}", step.method.as_str());
    let mut sent = parameters(&step.parameters);
    if !step.body.is_empty() {
        let kind = if step.form { "form" } else { "body" };
        sent.push(format!("the {kind} {}", request::template(&step.body)));
    }
    if !sent.is_empty() {
        text += &format!(" with {}", sent.join(" and "));
    }
    let outputs = Vec::from_iter(step.outputs.iter().map(output));
    if !outputs.is_empty() {
        text += &format!(" returns {}", outputs.join(" and "));
    }
    text
}

fn output((name, output): (&String, &LoginOutput)) -> String {
    let mut text = match output.from.as_str() {
        "" => format!("{name} in the body"),
        location => format!("{name} at {}", word(location)),
    };
    if !output.pattern.is_empty() {
        text += &format!(", matching {}", quoted(&output.pattern));
    }
    if output.url_encoded {
        text += ", URL-encoded";
    }
    text
}

fn parameters(all: &BTreeMap<String, String>) -> Vec<String> {
    let parameter = |(place, template): (&String, &String)| {
        let (kind, name) = place.split_once(':').unwrap_or((place, "password"));
        // A constant may be a secret.
        let value = match template.contains('{') {
            true => template.clone(),
            false => request::constant(name, template)
                .trim_matches('"')
                .to_owned(),
        };
        match kind {
            "basic" => format!("HTTP basic authentication as {}", quoted(&value)),
            "header" => format!("the header {}", quoted(&format!("{name}: {value}"))),
            kind => format!("the {kind} {}", quoted(&format!("{name}={value}"))),
        }
    };
    all.iter().map(parameter).collect()
}

fn expired(stated: &[Gone]) -> String {
    if stated.is_empty() {
        return "401 or 403".to_owned();
    }
    let others = stated.iter().filter(|one| one.status != 401);
    others.fold("401".to_owned(), |text, Gone { status, body }| {
        match body.as_str() {
            "" => format!("{text} or {status}"),
            body => format!("{text} or {status} with {}", request::template(body)),
        }
    })
}
