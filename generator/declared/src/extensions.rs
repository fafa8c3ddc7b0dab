//! Converts the settings of the provider block, and the layouts, to the runtime's `Extensions`.

use super::settings::{login, source};
use super::{leak, pairs, slice, text, texts};
use gen_model::model::{self, Nesting, Predecessor, Resource};
use tfsdk_rest::declaration as declared;
use tfsdk_rest::observe::Codec;

/// The extensions of the crate of `model`, without hooks.
pub fn extensions(model: &model::Provider) -> declared::Extensions {
    let laid_out = model.resources.iter().filter(|(_, one)| one.has_layout());
    let layouts = laid_out.map(|(name, resource)| leak(layout(name, resource)));
    let schemes = &model.extensions.schemes;
    let discovery = schemes.iter().filter_map(|(name, one)| {
        let discovery = one.discovery.as_ref()?;
        Some((text(name), source(&discovery.url), text(&discovery.default)))
    });
    let keys = schemes
        .iter()
        .filter_map(|(name, one)| Some((text(name), source(one.private_key_jwt.as_ref()?))));
    let defaults = model.extensions.default_values.iter();
    let defaults =
        defaults.map(|(name, types)| (text(name), slice(types.iter().map(|one| text(one)))));
    let oidc = schemes.iter().filter_map(|(name, one)| {
        let oidc = one.oidc.as_ref()?;
        let flow = match oidc.flow {
            model::OidcFlow::JwtBearer => declared::OidcFlow::JwtBearer,
            model::OidcFlow::TokenExchange => declared::OidcFlow::TokenExchange,
            _ => declared::OidcFlow::ClientAssertion,
        };
        Some((text(name), source(&oidc.token), source(&oidc.file), flow))
    });
    with_safeguards(model)
        .controls()
        .login_bodies(slice(
            model
                .extensions
                .login_bodies()
                .map(|(name, body)| (text(name), text(body))),
        ))
        .default_values(slice(defaults))
        .layouts(slice(layouts))
        .digest(slice(model.extensions.digest().map(text)))
        .basic_logins(slice(model.extensions.basic_logins().map(text)))
        .literal_braces(slice(
            model
                .extensions
                .literal_braces
                .iter()
                .map(|literal| text(literal)),
        ))
        .logins(slice(
            model
                .extensions
                .logins()
                .map(|(name, stated)| (text(name), login(stated))),
        ))
        .discovery(slice(discovery))
        .private_key_jwt(slice(keys))
        .oidc(slice(oidc))
        .arguments(slice(model.extensions.arguments.iter().map(argument)))
}

fn with_safeguards(model: &model::Provider) -> declared::Extensions {
    let safeguards = model.declared_safeguards();
    let safeguards = safeguards.map(|(name, own)| (text(&name), slice(own)));
    declared::Extensions::new().safeguards(slice(safeguards))
}

/// The codec of one resource, with its expressions.
#[doc(hidden)]
pub fn codec(type_name: &str, resource: &Resource) -> Codec {
    Codec::new(super::resource(type_name, resource)).with_expressions()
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

fn layout(type_name: &str, resource: &Resource) -> declared::Layout {
    let state = &resource.state;
    let blocks = state.blocks.iter().map(|(address, nesting)| {
        let nesting = match nesting {
            Nesting::List => declared::Nesting::List,
            Nesting::Set => declared::Nesting::Set,
            _ => declared::Nesting::Single,
        };
        (text(address), nesting)
    });
    let layout = declared::Layout::of(text(type_name))
        .blocks(slice(blocks))
        .derived(pairs(&state.derived));
    let layout = super::hooks::add_to_layout(layout, resource);
    match state.takes_over {
        Some(Predecessor::SdkV2) => layout.takes_over(declared::Predecessor::SdkV2),
        Some(_) => layout.takes_over(declared::Predecessor::Framework),
        None => layout,
    }
}
