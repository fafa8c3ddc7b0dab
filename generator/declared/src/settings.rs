//! Converts the provider block of the model (URLs, authentication, connection) to the runtime's declaration.

use super::{leak, pairs, slice, text, texts};
use gen_model::model::{self, Authentication, Flow, KeyLocation};
use tfsdk_rest::declaration as declared;

/// The provider without its types.
pub(crate) fn provider(model: &model::Provider) -> declared::Provider {
    let endpoint = declared::Endpoint {
        default: text(&model.endpoint.default),
        environment: text(&model.endpoint.environment),
    };
    let variables = model
        .variables
        .iter()
        .map(|(name, one)| declared::Variable {
            attribute: text(name),
            environment: text(&one.environment),
            default: one.default.as_deref().map(text),
            values: texts(&one.values),
            doc: text(&one.description),
        });
    let parameters = model.parameters.iter().map(|(name, one)| {
        declared::parameter(text(name), text(&one.environment)).describe(text(&one.description))
    });
    let servers = model.servers.iter().map(|(name, one)| {
        declared::server(text(name), text(&one.environment), text(&one.default))
    });
    let plain = declared::Provider::new(text(&model.name), text(&model.version), endpoint);
    declared::Provider {
        address: match model.registry.as_str() {
            "" => plain.address,
            address => text(address),
        },
        doc: text(&model.description),
        variables: slice(variables),
        parameters: slice(parameters),
        servers: slice(servers),
        authentication: slice(
            model
                .authentication
                .iter()
                .map(|one| scheme(one, &model.extensions)),
        ),
        signing: signing(&model.signing),
        connection: model.connection.as_ref().map(connection),
        headers: pairs(&model.headers),
        safeguards: slice(model.safeguards(declared::Safeguard::OTHER_TYPES)),
        has_controls: true,
        requires_credentials: model.extensions.require_credentials,
        arguments: slice(model.extensions.arguments.iter().map(argument)),
        literal_braces: slice(model.extensions.literal_braces.iter().map(|one| text(one))),
        ..plain
    }
}

/// The old provider to which this one forwards the types that it lacks, if the model names one.
pub fn beside(model: &model::Provider) -> Option<tfsdk_rest::Beside> {
    let old = model.extensions.beside.as_ref()?;
    let arguments = old.arguments.iter();
    let arguments = arguments.map(|(name, sources)| (text(name), texts(sources)));
    Some(tfsdk_rest::Beside::new(text(&old.executable)).arguments(slice(arguments)))
}

fn argument((name, one): (&String, &model::HookArgument)) -> declared::HookArgument {
    let argument = declared::hook_argument(text(name), text(&one.environment))
        .describe(text(&one.description));
    match one.sensitive {
        true => argument,
        false => argument.not_sensitive(),
    }
}

pub(crate) fn signing(alternatives: &[Vec<String>]) -> declared::Signing {
    slice(alternatives.iter().map(|names| texts(names)))
}

pub(crate) fn source(source: &model::Source) -> declared::Source {
    (text(&source.attribute), text(&source.environment))
}

fn connection(connection: &model::Connection) -> &'static declared::Connection {
    let optional = |one: &Option<model::Source>| one.as_ref().map(source);
    leak(declared::Connection {
        authority: optional(&connection.authority),
        certificate: optional(&connection.certificate).zip(optional(&connection.certificate_key)),
        insecure: optional(&connection.insecure),
        extra_headers: optional(&connection.extra_headers),
        retry_codes: slice(connection.retry_codes.iter().copied()),
        retries: connection.retries,
        timeout: connection.timeout,
        rate_limit: connection.rate_limit,
        concurrency: connection.concurrency,
    })
}

fn scheme(scheme: &Authentication, all: &model::Extensions) -> declared::Authentication {
    let extension = all.schemes.get(scheme.name());
    match scheme {
        Authentication::ApiKey {
            attribute,
            environment,
            location,
            name,
            prefix,
        } => declared::api_key(
            text(attribute),
            text(environment),
            placement(*location, name, prefix),
        ),
        Authentication::Bearer {
            attribute,
            environment,
        } => declared::bearer(text(attribute), text(environment)),
        Authentication::Basic {
            username,
            username_environment,
            password,
            password_environment,
        } => declared::Authentication::Basic {
            attributes: (text(username), text(password)),
            environment: (text(username_environment), text(password_environment)),
            digest: extension.is_some_and(|one| one.digest),
        },
        Authentication::Granted(own) => {
            let plain = grant(own);
            declared::granted(leak(extension.map_or(plain, |one| extended(plain, one))))
        }
    }
}

fn extended(plain: declared::Grant, extension: &model::SchemeExtension) -> declared::Grant {
    let oidc = |oidc: &model::Oidc| {
        let flow = match oidc.flow {
            model::OidcFlow::JwtBearer => declared::OidcFlow::JwtBearer,
            model::OidcFlow::TokenExchange => declared::OidcFlow::TokenExchange,
            _ => declared::OidcFlow::ClientAssertion,
        };
        ([source(&oidc.token), source(&oidc.file)], flow)
    };
    let discovery = extension.discovery.as_ref();
    declared::Grant {
        discovery: discovery.map(|one| (source(&one.url), text(&one.default))),
        key_id: extension.private_key_jwt.as_ref().map(source),
        oidc: extension.oidc.as_ref().map(oidc),
        login: extension.login.as_ref().map(login),
        login_body: extension.login_body.as_deref().map(text),
        is_basic_login: extension.basic_login,
        ..plain
    }
}

fn placement(location: KeyLocation, name: &str, prefix: &str) -> declared::Placement {
    match (location, prefix) {
        (KeyLocation::Header, "") => declared::Placement::Header(text(name)),
        (KeyLocation::Header, _) => declared::Placement::Prefixed(text(name), text(prefix)),
        (KeyLocation::Query, _) => declared::Placement::Query(text(name)),
        (KeyLocation::Form, _) => declared::Placement::Form(text(name)),
        (KeyLocation::Cookie, _) => declared::Placement::Cookie(text(name)),
    }
}

fn login(login: &model::Login) -> declared::Login {
    let mut declared = declared::Login::new(slice(login.steps.iter().map(login_request)))
        .needs(texts(&login.needs))
        .sends(pairs(&login.sends))
        .returns_cookies(texts(&login.cookies))
        .expires(text(&login.expires));
    if !login.expired.is_empty() {
        declared = declared.expired(super::operation::gone(&login.expired));
    }
    match &login.logout {
        Some(logout) => declared.logout(login_request(logout)),
        None => declared,
    }
}

fn login_request(request: &model::LoginRequest) -> declared::LoginRequest {
    let method = match request.method {
        model::Method::Get => declared::Method::Get,
        model::Method::Post => declared::Method::Post,
        model::Method::Put => declared::Method::Put,
        model::Method::Patch => declared::Method::Patch,
        model::Method::Delete => declared::Method::Delete,
    };
    let outputs = request.outputs.iter().map(|(name, output)| {
        let declared = declared::LoginOutput::new(text(name), text(&output.from))
            .matching(text(&output.pattern));
        if output.url_encoded {
            declared.url_decoded()
        } else {
            declared
        }
    });
    let mut declared = declared::LoginRequest::new(method, text(&request.path))
        .parameters(pairs(&request.parameters))
        .with_body(text(&request.body))
        .outputs(slice(outputs));
    if request.from_host {
        declared = declared.at_host();
    }
    if request.form {
        declared = declared.form_encoded();
    }
    declared
}

fn grant(grant: &model::Grant) -> declared::Grant {
    let first = source(&grant.first);
    let second = grant.second.as_ref().map_or(first, source);
    let mut plain = match grant.flow {
        Flow::ClientCredentials => declared::client_credentials(first, second),
        Flow::Password => declared::user_password(first, second),
        Flow::RefreshToken => declared::refresh_token(first),
        Flow::Login => declared::login(first, second, text(&grant.default_address)),
        Flow::Command => declared::token_command(first),
        Flow::File => declared::token_file(first),
    };
    if let Some(client) = &grant.client {
        plain = plain.client(source(&client.id), source(&client.secret));
    }
    if let Some(address) = &grant.address {
        plain = plain.asked_at(source(address), text(&grant.default_address));
    }
    if let Some(names) = &grant.names {
        plain = plain.names(text(&names.username), text(&names.password));
    }
    if let Some(place) = &grant.placement {
        plain = plain.placed(placement(place.location, &place.name, &place.prefix));
    }
    declared::Grant {
        scopes: texts(&grant.scopes),
        fields: pairs(&grant.fields),
        client_in_body: grant.client_in_body,
        form: grant.form,
        token: grant.token.as_deref().map_or(plain.token, text),
        ..plain
    }
}
