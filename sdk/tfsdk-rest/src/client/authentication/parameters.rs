//! The arguments that each security scheme adds to the provider block.

use super::login;
use crate::declaration::{Authentication, Flow, Grant, Login, Provider, Source};

/// One provider argument of a security scheme.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Parameter {
    pub source: Source,
    /// What it is, for the documentation of the provider block.
    pub what: &'static str,
    pub secrecy: Secrecy,
    pub need: Need,
    pub shape: Shape,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Secrecy {
    Secret,
    Open,
}

/// Whether the scheme can be used without the argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Need {
    Needed,
    Optional,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    Text,
    /// A program and its arguments.
    Words,
}

const fn secret(source: Source, what: &'static str) -> Parameter {
    Parameter {
        source,
        what,
        secrecy: Secrecy::Secret,
        need: Need::Needed,
        shape: Shape::Text,
    }
}

const fn open(source: Source, what: &'static str) -> Parameter {
    let mut parameter = secret(source, what);
    parameter.secrecy = Secrecy::Open;
    parameter
}

/// The arguments of a scheme: the required ones first, in the order of their declaration.
pub(crate) fn parameters(scheme: &Authentication, provider: &Provider) -> Vec<Parameter> {
    match *scheme {
        Authentication::ApiKey {
            attribute,
            environment,
            ..
        } => vec![secret((attribute, environment), "The API key.")],
        Authentication::Bearer {
            attribute,
            environment,
        } => vec![secret((attribute, environment), "The bearer token.")],
        Authentication::Basic {
            attributes,
            environment,
            ..
        } => user((attributes.0, environment.0), (attributes.1, environment.1)).into(),
        Authentication::Granted(grant) => match grant.login {
            Some(login) => of_login(grant, login, provider),
            None => of_grant(grant, grant.key_id),
        },
    }
}

fn of_login(grant: &Grant, declared: Login, provider: &Provider) -> Vec<Parameter> {
    let mut all = of_grant(grant, None);
    if !login::has_user(grant) {
        all.clear();
    }
    let needed =
        hook_parameters(provider).filter(|argument| declared.needs.contains(&argument.source.0));
    all.extend(needed.map(|argument| Parameter {
        need: Need::Needed,
        ..argument
    }));
    all
}

/// The arguments of the `before_request` hook.
pub(crate) fn hook_parameters(provider: &Provider) -> impl Iterator<Item = Parameter> {
    let arguments = provider.arguments.iter();
    arguments.map(|argument| match argument.sensitive {
        true => optional(secret(argument.source, argument.doc)),
        false => optional(open(argument.source, argument.doc)),
    })
}

/// The arguments for an identity token and for its file.
pub(crate) fn oidc_parameters([token, file]: [Source; 2]) -> [Parameter; 2] {
    [
        secret(
            token,
            "An identity token of the platform that runs Terraform, in place of a stored secret.",
        ),
        open(
            file,
            "The path of a file that holds the identity token. It is read for each token request.",
        ),
    ]
    .map(optional)
}

const fn optional(mut parameter: Parameter) -> Parameter {
    parameter.need = Need::Optional;
    parameter
}

fn user(name: Source, password: Source) -> [Parameter; 2] {
    [
        open(name, "The username to authenticate with."),
        secret(password, "The password to authenticate with."),
    ]
}

/// With `key_id`, which comes last, a private key replaces the client secret.
fn of_grant(grant: &Grant, key_id: Option<Source>) -> Vec<Parameter> {
    let proof = match key_id {
        Some(_) => "The OAuth 2 client's private key, as PEM or a file path.",
        None => "The OAuth 2 client secret.",
    };
    let first = grant.first;
    let mut parameters = match (grant.flow, grant.second) {
        (Flow::ClientCredentials, second) => {
            let id = open(first, "The OAuth 2 client ID.");
            let secrets = second.map(|second| secret(second, proof));
            std::iter::once(id).chain(secrets).collect()
        }
        (Flow::Password | Flow::Login, Some(second)) => user(first, second).to_vec(),
        (Flow::Password | Flow::Login, None) => Vec::new(),
        (Flow::RefreshToken, _) => vec![secret(first, "The OAuth 2 refresh token.")],
        (Flow::Command, _) => vec![Parameter {
            shape: Shape::Words,
            ..open(
                first,
                "A program that prints the access token, and its arguments. It runs without a \
                 shell and with Terraform's privileges, so use only a program that others cannot \
                 modify.",
            )
        }],
        (Flow::File, _) => vec![open(
            first,
            "The path of a file that contains the access token. Anyone who can read the file can \
             use the token.",
        )],
    };
    if let Some((id, client_secret)) = grant.client {
        let client = [
            open(id, "The OAuth 2 client ID."),
            secret(client_secret, proof),
        ];
        // An assertion cannot be signed without either.
        parameters.extend(match key_id {
            Some(_) => client,
            None => client.map(optional),
        });
    }
    let what = "The ID of the private key, sent as `kid` in the client assertion.";
    parameters.extend(key_id.map(|source| optional(open(source, what))));
    parameters
}
