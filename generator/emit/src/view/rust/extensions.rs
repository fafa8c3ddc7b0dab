//! Prints two statics of the generated crate: a resource's `LAYOUT` (blocks, derived attributes, attribute hooks), and
//! the provider's `EXTENSIONS` (the further settings of its provider block).

use super::authentication::{login, source};
use super::expression::{Expression, atom, call, reference, slice, string, tuple};
use super::layout::right_side;
use crate::model::{BEFORE_REQUEST, Discovery, HookArgument, Provider, Resource};

/// The right side of a resource's `LAYOUT`, if it needs one.
pub fn layout(type_name: &str, module: &str, resource: &Resource) -> Option<String> {
    if !resource.has_layout() {
        return None;
    }
    let state = &resource.state;
    let blocks = state.blocks.iter();
    let blocks = blocks
        .map(|(address, nesting)| tuple([string(address), atom(format!("Nesting::{nesting:?}"))]));
    let derived = state.derived.iter();
    let derived = derived.map(|(name, template)| tuple([string(name), string(template)]));
    let hooks = |point: &str| {
        let addresses = resource.hooked_attributes(point).into_iter();
        Vec::from_iter(addresses.map(|address| {
            let function = super::hooks::function_name(point, address);
            tuple([
                string(address),
                atom(format!("crate::hooks::{module}::{function}")),
            ])
        }))
    };
    let mut layout = call("Layout::of", [string(type_name)]);
    layout = with_list(layout, "blocks", blocks.collect());
    layout = with_list(layout, "derived", derived.collect());
    layout = with_list(layout, "validators", hooks("validate"));
    layout = with_list(layout, "plan_modifiers", hooks("plan"));
    if let Some(predecessor) = state.takes_over {
        layout = layout.method(
            "takes_over",
            [atom(format!("Predecessor::{predecessor:?}"))],
        );
    }
    Some(right_side("pub static LAYOUT: Layout =", &layout))
}

/// The right side of `EXTENSIONS`. `laid_out` are the modules of the resources with a layout.
pub fn extensions<'a>(provider: &Provider, laid_out: impl Iterator<Item = &'a String>) -> String {
    let layouts =
        laid_out.map(|module| reference(atom(format!("crate::resources::{module}::LAYOUT"))));
    let layouts = Vec::from_iter(layouts);
    let model = &provider.extensions;
    let discovery = model.schemes.iter().filter_map(|(name, one)| {
        let Discovery { url, default } = one.discovery.as_ref()?;
        Some(tuple([string(name), source(url), string(default)]))
    });
    let keys = model.schemes.iter().filter_map(|(name, one)| {
        Some(tuple([string(name), source(one.private_key_jwt.as_ref()?)]))
    });
    let mut all = call("Extensions::new", []).method("controls", []);
    all = with_list(all, "layouts", layouts);
    let safeguards = provider.declared_safeguards().map(|(type_name, own)| {
        let own = own.iter().map(|one| atom(format!("Safeguard::{one:?}")));
        tuple([string(&type_name), slice(own.collect())])
    });
    all = with_list(all, "safeguards", safeguards.collect());
    let defaults = model.default_values.iter();
    let defaults = defaults.map(|(name, types)| {
        tuple([
            string(name),
            slice(types.iter().map(|one| string(one)).collect::<Vec<_>>()),
        ])
    });
    all = with_list(all, "default_values", defaults.collect());
    all = with_list(all, "digest", model.digest().map(string).collect());
    all = with_list(all, "discovery", discovery.collect());
    all = with_list(all, "private_key_jwt", keys.collect());
    let oidc = model.schemes.iter().filter_map(|(name, one)| {
        let oidc = one.oidc.as_ref()?;
        let flow = atom(format!("OidcFlow::{:?}", oidc.flow));
        Some(tuple([
            string(name),
            source(&oidc.token),
            source(&oidc.file),
            flow,
        ]))
    });
    all = with_list(all, "oidc", oidc.collect());
    let basic_logins = model.basic_logins().map(string);
    all = with_list(all, "basic_logins", basic_logins.collect());
    let literal = model.literal_braces.iter().map(|text| string(text));
    all = with_list(all, "literal_braces", literal.collect());
    let bodies = model
        .login_bodies()
        .map(|(name, body)| tuple([string(name), string(body)]));
    all = with_list(all, "login_bodies", bodies.collect());
    let logins = model
        .logins()
        .map(|(name, stated)| tuple([string(name), login(stated)]));
    all = with_list(all, "logins", logins.collect());
    if model.before_request {
        let function = format!("crate::hooks::{BEFORE_REQUEST}::{BEFORE_REQUEST}");
        all = all.method("before_request", [atom(function)]);
    }
    all = with_list(
        all,
        "arguments",
        model.arguments.iter().map(argument).collect(),
    );
    right_side("pub static EXTENSIONS: Extensions =", &all)
}

fn argument((name, one): (&String, &HookArgument)) -> Expression {
    let mut argument = call("hook_argument", [string(name), string(&one.environment)]);
    if !one.sensitive {
        argument = argument.method("not_sensitive", []);
    }
    if !one.description.is_empty() {
        argument = argument.method("describe", [string(&one.description)]);
    }
    argument
}

pub(super) fn with_list(
    receiver: Expression,
    method: &'static str,
    elements: Vec<Expression>,
) -> Expression {
    match elements.is_empty() {
        true => receiver,
        false => receiver.method(method, [slice(elements)]),
    }
}
