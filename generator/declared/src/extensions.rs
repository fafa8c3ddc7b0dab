//! Converts the parts of the model that the runtime's released structs have no field for to its `Extensions`.

use super::settings::{login, source};
use super::{leak, pairs, slice, text, texts};
use gen_model::model::{self, Fact, Nesting, Predecessor, Resource};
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
    let unused = model.unused_updates();
    let oidc = schemes.iter().filter_map(|(name, one)| {
        let oidc = one.oidc.as_ref()?;
        let flow = match oidc.flow {
            model::OidcFlow::JwtBearer => declared::OidcFlow::JwtBearer,
            model::OidcFlow::TokenExchange => declared::OidcFlow::TokenExchange,
            _ => declared::OidcFlow::ClientAssertion,
        };
        Some((text(name), source(&oidc.token), source(&oidc.file), flow))
    });
    let limits = model
        .resources
        .iter()
        .filter_map(|(name, one)| one.max_properties().map(|limit| (text(name), limit)));
    let deactivations = model.deactivations().into_iter();
    let read_only = model.read_only_properties();
    let read_only = read_only.map(|(name, all)| (text(name), slice(all.into_iter().map(text))));
    let polls = model.polls();
    let polls = polls.map(|(address, all)| {
        (
            text(&address),
            slice(all.iter().map(super::operation::poll)),
        )
    });
    let expressions = model.expressions().into_iter();
    let expressions = expressions.map(|(address, all)| (text(&address), pairs(&all)));
    with_safeguards(model)
        .controls()
        .expressions(slice(expressions))
        .read_only(slice(read_only))
        .polls(slice(polls))
        .switches(slice(model.resources.iter().filter_map(switches)))
        .refreshed_from_list(slice(model.refreshed_from_list().map(text)))
        .keeping_omitted(slice(model.resources_with(Fact::KeepsOmitted).map(text)))
        .exact_writes(slice(model.resources_with(Fact::ExactWrites).map(text)))
        .login_bodies(slice(
            model
                .extensions
                .login_bodies()
                .map(|(name, body)| (text(name), text(body))),
        ))
        .default_values(slice(defaults))
        .layouts(slice(layouts))
        .unused_updates(slice(
            unused
                .iter()
                .map(|(name, operations)| (text(name), text(operations))),
        ))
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
        .max_properties(slice(limits))
        .deactivations(slice(
            deactivations.map(|(name, call)| (text(name), text(&call))),
        ))
        .arguments(slice(model.extensions.arguments.iter().map(argument)))
}

fn with_safeguards(model: &model::Provider) -> declared::Extensions {
    let safeguards = model.declared_safeguards();
    let safeguards = safeguards.map(|(name, own)| (text(&name), slice(own)));
    declared::Extensions::new().safeguards(slice(safeguards))
}

fn switches(
    (name, resource): (&String, &Resource),
) -> Option<(&'static str, &'static [declared::Switch])> {
    let pair = |(address, value): (&String, &model::Switched)| {
        let value = match value {
            model::Switched::To(constant) => declared::Switched::To(text(constant)),
            model::Switched::Null => declared::Switched::Null,
            model::Switched::Configured => declared::Switched::Configured,
        };
        (text(address), value)
    };
    let all = resource.switches();
    let converted = all.iter().map(|switch| {
        let sets = slice(switch.sets.iter().map(pair));
        declared::switch(switch.then, sets, slice(switch.requirements().map(pair)))
    });
    (!all.is_empty()).then(|| (text(name), slice(converted)))
}

/// The codec of one resource, with its expressions.
#[doc(hidden)]
pub fn codec(type_name: &str, resource: &Resource) -> Codec {
    Codec::new(super::resource(type_name, resource)).extended(&expressions(type_name, resource))
}

/// Extensions with nothing but the expressions of one resource.
pub(crate) fn expressions(type_name: &str, resource: &Resource) -> declared::Extensions {
    let own = (text(type_name), pairs(&resource.expressions()));
    declared::Extensions::new().expressions(slice([own]))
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
