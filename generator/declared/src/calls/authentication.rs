//! One security scheme, such as `bearer("token", "ACME_TOKEN")`.

use super::operation::gone;
use super::{Slice, Text, declared, pairs, reference, slice, text, texts};
use gen_model::model::{self, Authentication, Flow, KeyLocation, SchemeExtension};

pub fn scheme(
    scheme: &Authentication,
    extension: Option<&SchemeExtension>,
) -> declared::Authentication {
    match scheme {
        Authentication::ApiKey {
            attribute,
            environment,
            location,
            name,
            prefix,
        } => {
            let placement = placement(*location, name, prefix);
            call!(api_key(text(attribute), text(environment), placement))
        }
        Authentication::Bearer {
            attribute,
            environment,
        } => call!(bearer(text(attribute), text(environment))),
        Authentication::Basic {
            username,
            username_environment,
            password,
            password_environment,
        } => {
            let attributes = (text(username), text(password));
            let environment = (text(username_environment), text(password_environment));
            if extension.is_some_and(|extension| extension.digest) {
                call!(digest(attributes, environment))
            } else {
                call!(basic(attributes, environment))
            }
        }
        Authentication::Granted(stated) => {
            let mut built = grant(stated);
            if let Some(extension) = extension {
                built = with_extension(built, extension);
            }
            call!(granted(reference(built)))
        }
    }
}

/// Security requirements: alternatives, each a list of schemes that are used together.
pub fn signing(alternatives: &[Vec<String>]) -> Slice<Slice<Text>> {
    slice(alternatives.iter().map(|names| texts(names)))
}

/// The pair of a provider argument and its environment variable.
pub fn source(source: &model::Source) -> (Text, Text) {
    (text(&source.attribute), text(&source.environment))
}

fn placement(location: KeyLocation, name: &str, prefix: &str) -> declared::Placement {
    let name = text(name);
    match location {
        KeyLocation::Header if prefix.is_empty() => call!(Placement::Header(name)),
        KeyLocation::Header => call!(Placement::Prefixed(name, text(prefix))),
        KeyLocation::Query => call!(Placement::Query(name)),
        KeyLocation::Form => call!(Placement::Form(name)),
        KeyLocation::Cookie => call!(Placement::Cookie(name)),
    }
}

/// A flow that obtains a token.
fn grant(grant: &model::Grant) -> declared::Grant {
    let first = source(&grant.first);
    let second = source(grant.second.as_ref().unwrap_or(&grant.first));
    let mut built = match grant.flow {
        Flow::ClientCredentials => call!(client_credentials(first, second)),
        Flow::Password => call!(user_password(first, second)),
        Flow::RefreshToken => call!(refresh_token(first)),
        Flow::Login => call!(login(first, second, text(&grant.default_address))),
        Flow::Command => call!(token_command(first)),
        Flow::File => call!(token_file(first)),
    };
    if let Some(client) = &grant.client {
        set!(built.client(source(&client.id), source(&client.secret)));
    }
    if let Some(address) = &grant.address {
        set!(built.asked_at(source(address), text(&grant.default_address)));
    }
    set_nonempty!(built.scopes(texts(&grant.scopes)));
    set_nonempty!(built.fields(pairs(&grant.fields)));
    set_if!(grant.client_in_body, built.client_in_body());
    if let Some(names) = &grant.names {
        set!(built.names(text(&names.username), text(&names.password)));
    }
    set_if!(grant.form, built.as_form());
    set_some!(built.token(grant.token.as_deref().map(text)));
    if let Some(place) = &grant.placement {
        set!(built.placed(placement(place.location, &place.name, &place.prefix)));
    }
    built
}

fn with_extension(mut built: declared::Grant, extension: &SchemeExtension) -> declared::Grant {
    if let Some(discovery) = &extension.discovery {
        set!(built.discovery(source(&discovery.url), text(&discovery.default)));
    }
    set_some!(built.private_key_jwt(extension.private_key_jwt.as_ref().map(source)));
    if let Some(oidc) = &extension.oidc {
        let flow = same_variant!(oidc.flow, OidcFlow => OidcFlow:
            ClientAssertion JwtBearer TokenExchange);
        set!(built.oidc(source(&oidc.token), source(&oidc.file), flow));
    }
    set_if!(extension.basic_login, built.basic_login());
    set_some!(built.login_body(extension.login_body.as_deref().map(text)));
    set_some!(built.steps(extension.login.as_ref().map(login)));
    built
}

fn login(login: &model::Login) -> declared::Login {
    let mut built = call!(Login::new(slice(login.steps.iter().map(login_request))));
    set_nonempty!(built.needs(texts(&login.needs)));
    set_nonempty!(built.sends(pairs(&login.sends)));
    set_nonempty!(built.returns_cookies(texts(&login.cookies)));
    set_nonempty!(built.expires(text(&login.expires)));
    set_nonempty!(built.expired(gone(&login.expired)));
    set_some!(built.logout(login.logout.as_ref().map(login_request)));
    built
}

fn login_request(request: &model::LoginRequest) -> declared::LoginRequest {
    let method = same_variant!(request.method, Method => Method: Get Post Put Patch Delete);
    let mut built = call!(LoginRequest::new(method, text(&request.path)));
    set_if!(request.from_host, built.at_host());
    set_nonempty!(built.parameters(pairs(&request.parameters)));
    set_nonempty!(built.with_body(text(&request.body)));
    set_if!(request.form, built.form_encoded());
    set_nonempty!(built.outputs(slice(request.outputs.iter().map(login_output))));
    built
}

fn login_output((name, output): (&String, &model::LoginOutput)) -> declared::LoginOutput {
    let mut built = call!(LoginOutput::new(text(name), text(&output.from)));
    set_nonempty!(built.matching(text(&output.pattern)));
    set_if!(output.url_encoded, built.url_decoded());
    built
}
