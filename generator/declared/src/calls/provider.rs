//! The provider block: its URLs, arguments and connection, and the old provider beside it.

use super::authentication::{scheme, signing, source};
use super::{Reference, declared, digits, pairs, reference, slice, text, texts};
use gen_model::model;

/// Adds everything to a new `Provider` but its types.
pub fn with_settings(
    mut built: declared::Provider,
    model: &model::Provider,
    before_request: Option<declared::BeforeRequest>,
) -> declared::Provider {
    let extensions = &model.extensions;
    let schemes = model.authentication.iter();
    let schemes = schemes.map(|stated| scheme(stated, extensions.schemes.get(stated.name())));
    set_nonempty!(built.address(text(&model.registry)));
    set_nonempty!(built.doc(text(&model.description)));
    set_nonempty!(built.variables(slice(model.variables.iter().map(variable))));
    set_nonempty!(built.parameters(slice(model.parameters.iter().map(parameter))));
    set_nonempty!(built.servers(slice(model.servers.iter().map(server))));
    set_nonempty!(built.authentication(slice(schemes)));
    set_nonempty!(built.signing(signing(&model.signing)));
    set_some!(built.connection(model.connection.as_ref().map(connection)));
    set_nonempty!(built.headers(pairs(&model.headers)));
    set_some!(built.before_request(before_request));
    set_nonempty!(built.arguments(slice(extensions.arguments.iter().map(argument))));
    let literal_braces = extensions.literal_braces.iter().map(|value| text(value));
    set_nonempty!(built.literal_braces(slice(literal_braces)));
    set!(built.controls());
    set!(built.safeguards(slice(model.safeguards(declared::Safeguard::OTHER_TYPES))));
    set_if!(
        extensions.require_credentials,
        built.requiring_credentials()
    );
    built
}

fn variable((name, variable): (&String, &model::Variable)) -> declared::Variable {
    let mut built = call!(variable(text(name), text(&variable.environment)));
    set_some!(built.otherwise(variable.default.as_deref().map(text)));
    set_nonempty!(built.among(texts(&variable.values)));
    set_nonempty!(built.describe(text(&variable.description)));
    built
}

fn parameter((name, parameter): (&String, &model::PathParameter)) -> declared::Parameter {
    let mut built = call!(parameter(text(name), text(&parameter.environment)));
    set_nonempty!(built.describe(text(&parameter.description)));
    built
}

fn server((name, server): (&String, &model::Server)) -> declared::Server {
    let environment = text(&server.environment);
    call!(server(text(name), environment, text(&server.default)))
}

/// An argument that the `before_request` hook and the token requests may name.
fn argument((name, argument): (&String, &model::HookArgument)) -> declared::HookArgument {
    let mut built = call!(hook_argument(text(name), text(&argument.environment)));
    set_if!(!argument.sensitive, built.not_sensitive());
    set_nonempty!(built.describe(text(&argument.description)));
    built
}

fn connection(connection: &model::Connection) -> Reference<declared::Connection> {
    let mut built = call!(connection());
    set_some!(built.authority(connection.authority.as_ref().map(source)));
    if let (Some(certificate), Some(key)) = (&connection.certificate, &connection.certificate_key) {
        set!(built.certificate(source(certificate), source(key)));
    }
    set_some!(built.insecure(connection.insecure.as_ref().map(source)));
    set_some!(built.extra_headers(connection.extra_headers.as_ref().map(source)));
    set_nonempty!(built.retry_codes(slice(connection.retry_codes.iter().copied())));
    set_some!(built.retries(connection.retries));
    set_some!(built.timeout(connection.timeout));
    if let Some((requests, seconds)) = connection.rate_limit {
        set!(built.rate_limit(digits(requests), digits(seconds)));
    }
    set_some!(built.concurrency(connection.concurrency.map(digits)));
    reference(built)
}

/// The old provider to which this one forwards the types that it lacks.
pub fn beside(old: &model::Beside) -> declared::Beside {
    let arguments = old.arguments.iter();
    let arguments = arguments.map(|(name, sources)| (text(name), texts(sources)));
    let mut built = call!(Beside::new(text(&old.executable)));
    set!(built.arguments(slice(arguments)));
    built
}
