//! Prints a `model::Authentication` as a Rust builder call, such as `bearer("token", "ACME_TOKEN")`.

use super::expression::{Expression, atom, call, reference, slice, string, tuple, with_list};
use crate::model::{self, Authentication, Flow, Grant, KeyLocation, SchemeExtension, Source};
use std::collections::BTreeMap;

pub fn scheme(scheme: &Authentication, extension: Option<&SchemeExtension>) -> Expression {
    match scheme {
        Authentication::ApiKey {
            attribute,
            environment,
            location,
            name,
            prefix,
        } => {
            let placement = placement(*location, name, prefix);
            call(
                "api_key",
                [string(attribute), string(environment), placement],
            )
        }
        Authentication::Bearer {
            attribute,
            environment,
        } => call("bearer", [string(attribute), string(environment)]),
        Authentication::Basic {
            username,
            username_environment,
            password,
            password_environment,
        } => call(
            if extension.is_some_and(|one| one.digest) {
                "digest"
            } else {
                "basic"
            },
            [
                tuple([string(username), string(password)]),
                tuple([string(username_environment), string(password_environment)]),
            ],
        ),
        Authentication::Granted(grant) => {
            let chain = extension.into_iter().fold(granted(grant), extended);
            call("granted", [reference(chain)])
        }
    }
}

fn extended(mut chain: Expression, extension: &SchemeExtension) -> Expression {
    if let Some(discovery) = &extension.discovery {
        chain = chain.method(
            "discovery",
            [source(&discovery.url), string(&discovery.default)],
        );
    }
    if let Some(key_id) = &extension.private_key_jwt {
        chain = chain.method("private_key_jwt", [source(key_id)]);
    }
    if let Some(oidc) = &extension.oidc {
        let flow = atom(format!("OidcFlow::{:?}", oidc.flow));
        chain = chain.method("oidc", [source(&oidc.token), source(&oidc.file), flow]);
    }
    if extension.basic_login {
        chain = chain.method("basic_login", []);
    }
    if let Some(body) = &extension.login_body {
        chain = chain.method("login_body", [string(body)]);
    }
    match &extension.login {
        Some(stated) => chain.method("steps", [login(stated)]),
        None => chain,
    }
}

/// Security requirements: alternatives, each a list of schemes that are used together.
pub fn signing(signing: &[Vec<String>]) -> Expression {
    let alternatives = signing.iter().map(|names| {
        let names = names.iter().map(|name| string(name));
        slice(names.collect())
    });
    slice(alternatives.collect())
}

fn placement(location: KeyLocation, name: &str, prefix: &str) -> Expression {
    let builder = match (location, prefix) {
        (KeyLocation::Header, "") => "Placement::Header",
        (KeyLocation::Header, prefix) => {
            return call("Placement::Prefixed", [string(name), string(prefix)]);
        }
        (KeyLocation::Query, _) => "Placement::Query",
        (KeyLocation::Form, _) => "Placement::Form",
        (KeyLocation::Cookie, _) => "Placement::Cookie",
    };
    call(builder, [string(name)])
}

/// The pair of a provider argument and its environment variable.
pub fn source(source: &Source) -> Expression {
    tuple([string(&source.attribute), string(&source.environment)])
}

fn login(login: &model::Login) -> Expression {
    let names = |all: &[String]| all.iter().map(|name| string(name)).collect();
    let mut chain = call(
        "Login::new",
        [slice(login.steps.iter().map(login_request).collect())],
    );
    chain = with_list(chain, "needs", names(&login.needs));
    chain = with_list(chain, "sends", templates(&login.sends));
    chain = with_list(chain, "returns_cookies", names(&login.cookies));
    if !login.expires.is_empty() {
        chain = chain.method("expires", [string(&login.expires)]);
    }
    if !login.expired.is_empty() {
        chain = chain.method("expired", [super::destroy::gone(&login.expired)]);
    }
    match &login.logout {
        Some(logout) => chain.method("logout", [login_request(logout)]),
        None => chain,
    }
}

fn login_request(request: &model::LoginRequest) -> Expression {
    let method = atom(format!("Method::{:?}", request.method));
    let mut chain = call("LoginRequest::new", [method, string(&request.path)]);
    if request.from_host {
        chain = chain.method("at_host", []);
    }
    chain = with_list(chain, "parameters", templates(&request.parameters));
    if !request.body.is_empty() {
        chain = chain.method("with_body", [string(&request.body)]);
    }
    if request.form {
        chain = chain.method("form_encoded", []);
    }
    with_list(
        chain,
        "outputs",
        request.outputs.iter().map(login_output).collect(),
    )
}

fn login_output((name, output): (&String, &model::LoginOutput)) -> Expression {
    let mut chain = call("LoginOutput::new", [string(name), string(&output.from)]);
    if !output.pattern.is_empty() {
        chain = chain.method("matching", [string(&output.pattern)]);
    }
    match output.url_encoded {
        true => chain.method("url_decoded", []),
        false => chain,
    }
}

fn templates(all: &BTreeMap<String, String>) -> Vec<Expression> {
    let all = all.iter();
    all.map(|(place, template)| tuple([string(place), string(template)]))
        .collect()
}

/// A flow that obtains a token.
fn granted(grant: &Grant) -> Expression {
    let first = source(&grant.first);
    let pair = |builder| {
        let second = grant.second.as_ref().unwrap_or(&grant.first);
        call(builder, [first.clone(), source(second)])
    };
    let mut chain = match grant.flow {
        Flow::ClientCredentials => pair("client_credentials"),
        Flow::Password => pair("user_password"),
        Flow::RefreshToken => call("refresh_token", [first]),
        Flow::Login => {
            let second = grant.second.as_ref().unwrap_or(&grant.first);
            let path = string(&grant.default_address);
            call("login", [first, source(second), path])
        }
        Flow::Command => call("token_command", [first]),
        Flow::File => call("token_file", [first]),
    };
    if let Some(client) = &grant.client {
        chain = chain.method("client", [source(&client.id), source(&client.secret)]);
    }
    if let Some(address) = &grant.address {
        let default = string(&grant.default_address);
        chain = chain.method("asked_at", [source(address), default]);
    }
    if !grant.scopes.is_empty() {
        let scopes = grant.scopes.iter().map(|scope| string(scope));
        chain = chain.method("scopes", [slice(scopes.collect())]);
    }
    if !grant.fields.is_empty() {
        let fields = grant.fields.iter();
        let fields = fields.map(|(name, value)| tuple([string(name), string(value)]));
        chain = chain.method("fields", [slice(fields.collect())]);
    }
    if grant.client_in_body {
        chain = chain.method("client_in_body", []);
    }
    if let Some(names) = &grant.names {
        chain = chain.method("names", [string(&names.username), string(&names.password)]);
    }
    if grant.form {
        chain = chain.method("as_form", []);
    }
    if let Some(token) = &grant.token {
        chain = chain.method("token", [string(token)]);
    }
    if let Some(model::Placement {
        location,
        name,
        prefix,
    }) = &grant.placement
    {
        chain = chain.method("placed", [placement(*location, name, prefix)]);
    }
    chain
}
