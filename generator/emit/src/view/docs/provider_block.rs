//! Describes the authentication and connection arguments of the `provider` block, for registry pages.

use super::prose::{code, line};
use crate::model::OidcFlow;
use crate::model::{Authentication, Beside, Connection, Flow, Grant, KeyLocation, Provider};

/// An attribute of the provider block, for its page.
pub struct Argument<'a> {
    /// The argument's name and its environment variable.
    pub source: (&'a str, &'a str),
    /// The type as the page shows it, such as [`SECRET`].
    pub options: &'static str,
    pub text: String,
}

pub const SECRET: &str = "String, Sensitive";
pub const STRING: &str = "String";
pub const STRINGS: &str = "List of String";

/// The attributes of all authentication schemes and of the hook. Schemes may share one.
pub fn credentials(provider: &Provider) -> impl Iterator<Item = Argument<'_>> {
    let schemes = provider.authentication.iter();
    let schemes = schemes.flat_map(|scheme| {
        authentication(provider, scheme)
            .into_iter()
            .chain(oidc_arguments(provider, scheme))
    });
    schemes.chain(hook_arguments(provider))
}

/// The attributes that the `before_request` hook reads, and the optional ones of a token request.
pub fn hook_arguments(provider: &Provider) -> impl Iterator<Item = Argument<'_>> {
    own_arguments(provider).filter(|one| !provider.extensions.is_login_input(one.source.0))
}

fn own_arguments(provider: &Provider) -> impl Iterator<Item = Argument<'_>> {
    provider.extensions.arguments.iter().map(|(name, one)| {
        let options = if one.sensitive { SECRET } else { STRING };
        let text = match one.description.as_str() {
            "" => "Used to authenticate requests.".to_owned(),
            text => line(text),
        };
        argument((name, &one.environment), options, text)
    })
}

/// The attributes of one authentication scheme.
pub fn authentication<'a>(provider: &'a Provider, scheme: &'a Authentication) -> Vec<Argument<'a>> {
    let mut arguments = base_arguments(scheme);
    let format = provider.extensions.formats.get(scheme.name());
    if let Some((format, first)) = format.zip(arguments.first_mut()) {
        first.text = format!("{} {}", first.text, line(format));
    }
    let Some(extension) = provider.extensions.schemes.get(scheme.name()) else {
        return arguments;
    };
    if let Some(login) = &extension.login {
        let is_needed = |one: &Argument<'_>| login.needs.iter().any(|name| name == one.source.0);
        arguments.retain(|one| !is_needed(one));
        let after_user = if login.needs.iter().any(|name| name == scheme.name()) {
            0
        } else {
            2
        };
        let after_user = arguments.len().min(after_user);
        arguments.splice(
            after_user..after_user,
            own_arguments(provider).filter(is_needed),
        );
    }
    if let Some(key_id) = &extension.private_key_jwt {
        for secret in arguments.iter_mut().filter(|one| one.text == CLIENT_SECRET) {
            PRIVATE_KEY.clone_into(&mut secret.text);
        }
        arguments.push(argument(key_id.pair(), STRING, KEY_ID));
    }
    if let Some(discovery) = &extension.discovery {
        let text = format!("{DISCOVERY}{}", default_url(&discovery.default));
        arguments.push(argument(discovery.url.pair(), STRING, text));
    }
    arguments
}

/// The attributes for an identity token, if the scheme takes one.
pub fn oidc_arguments<'a>(provider: &'a Provider, scheme: &Authentication) -> Vec<Argument<'a>> {
    let extension = provider.extensions.schemes.get(scheme.name());
    let Some(oidc) = extension.and_then(|one| one.oidc.as_ref()) else {
        return Vec::new();
    };
    let how = match oidc.flow {
        OidcFlow::JwtBearer => "as a JWT grant (RFC 7523)",
        OidcFlow::TokenExchange => "in a token exchange (RFC 8693)",
        _ => "as a client assertion (RFC 7523)",
    };
    let token = format!(
        "An identity token of the platform that runs Terraform, in place of a stored secret. It is sent {how}, \
         which the token endpoint must accept."
    );
    let file =
        "The path of a file that holds the identity token. It is read for each token request.";
    vec![
        argument(oidc.token.pair(), SECRET, token),
        argument(oidc.file.pair(), STRING, file),
    ]
}

fn default_url(default: &str) -> String {
    match default {
        "" => String::new(),
        path if path.starts_with('/') => {
            format!(" Defaults to {} on the host of `endpoint`.", code(path))
        }
        path if path.starts_with('.') => {
            format!(" Defaults to {}, relative to `endpoint`.", code(path))
        }
        default => format!(" Defaults to {}.", code(default)),
    }
}

/// The scheme's arguments, before extensions add to them.
fn base_arguments(scheme: &Authentication) -> Vec<Argument<'_>> {
    match scheme {
        Authentication::ApiKey {
            attribute,
            environment,
            location,
            name,
            ..
        } => {
            let place = match location {
                KeyLocation::Header => "header",
                KeyLocation::Query => "query parameter",
                KeyLocation::Form => "form field or query parameter",
                KeyLocation::Cookie => "cookie",
            };
            let text = format!("The API key, sent in the {} {place}.", code(name));
            vec![argument((attribute, environment), SECRET, text)]
        }
        Authentication::Bearer {
            attribute,
            environment,
        } => vec![argument(
            (attribute, environment),
            SECRET,
            "The bearer token.",
        )],
        Authentication::Basic {
            username,
            username_environment,
            password,
            password_environment,
        } => vec![
            argument((username, username_environment), STRING, USER),
            argument((password, password_environment), SECRET, PASSWORD),
        ],
        Authentication::Granted(grant) => grant_arguments(grant),
    }
}

const USER: &str = "The username.";
const PASSWORD: &str = "The user's password.";
const ID: &str = "The OAuth client ID.";
const CLIENT_SECRET: &str = "The OAuth client secret.";
const PRIVATE_KEY: &str =
    "The OAuth client's private key (RSA, P-256, P-384 or Ed25519), as PEM or a file path.";
const KEY_ID: &str = "The ID of the private key, if the server needs it to find the public key.";
const DISCOVERY: &str = "The URL of the OpenID Connect issuer or its discovery document. It is not used if the token URL is set.";
const PROGRAM: &str = "A command that prints the token: the program and its arguments. It runs \
                       without a shell and with Terraform's privileges, so use only a trusted one. \
                       The environment variable takes space-separated words or a JSON list.";

fn argument<'a>(
    source: (&'a str, &'a str),
    options: &'static str,
    text: impl Into<String>,
) -> Argument<'a> {
    Argument {
        source,
        options,
        text: text.into(),
    }
}

fn grant_arguments(grant: &Grant) -> Vec<Argument<'_>> {
    let first = (
        grant.first.attribute.as_str(),
        grant.first.environment.as_str(),
    );
    let mut arguments = vec![match grant.flow {
        Flow::ClientCredentials => argument(first, STRING, ID),
        Flow::Password | Flow::Login => argument(first, STRING, USER),
        Flow::RefreshToken => argument(first, SECRET, "The OAuth refresh token."),
        Flow::Command => argument(first, STRINGS, PROGRAM),
        Flow::File => argument(first, STRING, "The path of a file that holds the token."),
    }];
    let second = match grant.flow {
        Flow::ClientCredentials => CLIENT_SECRET,
        _ => PASSWORD,
    };
    let client = grant.client.as_ref();
    let optional = [
        (grant.second.as_ref(), SECRET, second),
        (client.map(|client| &client.id), STRING, ID),
        (client.map(|client| &client.secret), SECRET, CLIENT_SECRET),
    ];
    for (source, options, text) in optional {
        if let Some(source) = source {
            let source = (source.attribute.as_str(), source.environment.as_str());
            arguments.push(argument(source, options, text));
        }
    }
    if let Some(address) = &grant.address {
        let source = (address.attribute.as_str(), address.environment.as_str());
        let default = default_url(&grant.default_address);
        arguments.push(argument(
            source,
            STRING,
            format!("The URL of the token endpoint.{default}"),
        ));
    }
    arguments
}

/// The TLS and header attributes.
pub fn connection(connection: &Connection) -> Vec<Argument<'_>> {
    let all = [
        (
            &connection.authority,
            "String",
            "CA certificates to trust in addition to the system's, as PEM or a file path.",
        ),
        (
            &connection.certificate,
            "String",
            "The client certificate for mutual TLS, as PEM or a file path.",
        ),
        (
            &connection.certificate_key,
            SECRET,
            "The private key of the client certificate, as PEM or a file path.",
        ),
        (
            &connection.insecure,
            "Boolean",
            "Skips TLS certificate verification, which lets others read and alter requests.",
        ),
        (
            &connection.extra_headers,
            "Map of String, Sensitive",
            "Headers to add to every request. The environment variable takes one `Name: value` per line.",
        ),
    ];
    let given = all.into_iter().filter_map(|(source, options, text)| {
        let source = source.as_ref()?;
        let names = (source.attribute.as_str(), source.environment.as_str());
        Some(argument(names, options, text))
    });
    given.collect()
}

/// The note that the pages list only the arguments added to the block of the old provider that runs alongside.
pub fn old_provider_note(old: &Beside) -> String {
    format!(
        "The `provider` block also has all arguments of {}. Some of those apply only to its types.",
        code(&old.executable)
    )
}

/// `` `token` (String) … ``
pub fn item(name: &str, options: &str, text: &str, environment: &str) -> String {
    let mut item = format!("{} ({options}) {text}", code(name));
    if !item.ends_with(['.', '!', '?']) {
        item.push('.');
    }
    if !environment.is_empty() {
        item += &format!(" Environment variable: {}.", code(environment));
    }
    item
}
