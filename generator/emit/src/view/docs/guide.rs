//! Computes the provider's authentication guide, `docs/guides/authentication.md`: a section for each security scheme.

use super::prose::code;
use super::provider_block;
use super::provider_block::Argument;
use crate::model::{Authentication, Flow, KeyLocation, Provider};
use crate::view::examples::hcl::{assignments, block, quoted};
use serde::Serialize;
use tfsdk_conventions::collections::OrderBy;

/// `docs/guides/authentication.md`.
#[derive(Clone, Debug, Serialize)]
pub struct GuideView {
    introduction: String,
    methods: Vec<MethodView>,
}

#[derive(Clone, Debug, Serialize)]
struct MethodView {
    heading: String,
    arguments: Vec<String>,
    example: String,
}

pub fn authentication_guide(provider: &Provider) -> GuideView {
    let methods = provider.authentication.iter();
    let methods = methods.filter(|one| provider.extensions.offers(one.name()));
    let methods = methods.flat_map(|one| {
        [method(provider, one)]
            .into_iter()
            .chain(oidc_method(provider, one))
    });
    let of_hook = Vec::from_iter(provider_block::hook_arguments(provider));
    let signing = (!of_hook.is_empty())
        .then(|| section(&provider.name, "Request signing", &of_hook, of_hook.len()));
    GuideView {
        introduction: introduction(provider),
        methods: methods.chain(signing).collect(),
    }
}

fn introduction(provider: &Provider) -> String {
    if let Some(old) = &provider.extensions.beside {
        return provider_block::old_provider_note(old);
    }
    if provider.authentication.is_empty() && provider.extensions.arguments.is_empty() {
        let consequence = match provider.extensions.before_request {
            true => {
                "Any authentication, such as request signing, is done by the provider's \
                 `before_request` hook, whose code determines where credentials come from."
            }
            false => {
                "If the API requires authentication, such as request signing, the provider's \
                 maintainer must add it."
            }
        };
        return format!("The `provider` block has no arguments for credentials. {consequence}");
    }
    let mut text =
        "Set credentials in the `provider` block or in environment variables. The block takes \
        precedence. Environment variables keep secrets out of configuration and plan files."
            .to_owned();
    if provider.extensions.fallback_credentials {
        text += " The API's documentation names no credential, so these are optional. Other headers go into `headers`.";
    }
    if provider.signing.is_empty() && provider.authentication.len() > 1 {
        text += " One of the following methods is enough.";
    }
    if !provider.signing.is_empty() {
        text += "\n\nConfigure one of the following. The sections below list all arguments of each method.\n";
    }
    for together in &provider.signing {
        let names: Vec<_> = together.iter().map(|name| code(name)).collect();
        text += &match names.is_empty() {
            true => "\n- no credentials".to_owned(),
            false => format!("\n- {}", names.join(" together with ")),
        };
    }
    text
}

fn method(provider: &Provider, scheme: &Authentication) -> MethodView {
    let (title, needed) = title_and_needed(provider, scheme);
    let arguments = provider_block::authentication(provider, scheme);
    section(&provider.name, title, &arguments, needed)
}

fn oidc_method(provider: &Provider, scheme: &Authentication) -> Option<MethodView> {
    let Authentication::Granted(grant) = scheme else {
        return None;
    };
    let mut arguments = provider_block::oidc_arguments(provider, scheme);
    let file = arguments.pop()?;
    let id = grant
        .client
        .as_ref()
        .map_or(&grant.first, |client| &client.id);
    let mut others = provider_block::authentication(provider, scheme).into_iter();
    arguments.extend(
        others
            .find(|one| one.source == id.pair())
            .into_iter()
            .chain([file]),
    );
    Some(section(&provider.name, "Workload identity", &arguments, 2))
}

/// The provider arguments that the preferred authentication method needs, for the index page.
pub(super) fn first_credentials(provider: &Provider) -> Vec<Argument<'_>> {
    if !provider.has_known_credential() {
        return Vec::new();
    }
    let offered = provider
        .authentication
        .iter()
        .filter(|one| provider.extensions.offers(one.name()));
    let mut offered = Vec::from_iter(offered);
    // Cookies come last: they are usually browser sessions.
    offered.order_by_key(|one| {
        matches!(
            one,
            Authentication::ApiKey {
                location: KeyLocation::Cookie,
                ..
            }
        )
    });
    offered.order_by_key(|one| provider.extensions.example_scheme.as_deref() != Some(one.name()));
    let group_of = |scheme: &&Authentication| {
        provider
            .signing
            .iter()
            .find(|names| names.iter().any(|name| name == scheme.name()))
    };
    let together = offered.iter().find_map(group_of);
    let schemes = offered
        .into_iter()
        .filter(|one| together.is_none_or(|names| names.iter().any(|name| name == one.name())));
    let needed = schemes
        .take(together.map_or(1, Vec::len))
        .flat_map(|scheme| {
            let unknown_url = match scheme {
                Authentication::Granted(grant) if grant.default_address.is_empty() => {
                    grant.address.as_ref()
                }
                _ => None,
            };
            let has_discovery = provider
                .extensions
                .schemes
                .get(scheme.name())
                .is_some_and(|one| one.discovery.is_some());
            let count = title_and_needed(provider, scheme).1;
            let all = provider_block::authentication(provider, scheme)
                .into_iter()
                .enumerate();
            all.filter(move |(at, one)| {
                *at < count
                    || !has_discovery
                        && unknown_url.is_some_and(|url| url.attribute == one.source.0)
            })
        });
    let mut all = Vec::from_iter(
        needed
            .map(|(_, one)| one)
            .chain(provider_block::hook_arguments(provider)),
    );
    all.dedup_by_key(|one| one.source.0);
    all
}

/// The heading of a method, and how many of its arguments must be set.
fn title_and_needed(provider: &Provider, scheme: &Authentication) -> (&'static str, usize) {
    let extension = provider.extensions.schemes.get(scheme.name());
    match scheme {
        Authentication::ApiKey { .. } => ("API key", 1),
        Authentication::Bearer { .. } => ("Bearer token", 1),
        Authentication::Basic { .. } if extension.is_some_and(|one| one.digest) => {
            ("HTTP digest authentication", 2)
        }
        Authentication::Basic { .. } => ("HTTP basic authentication", 2),
        Authentication::Granted(grant) => match grant.flow {
            Flow::ClientCredentials => ("OAuth 2.0 client credentials", 2),
            Flow::Password => ("OAuth 2.0 password grant", 2),
            Flow::RefreshToken => ("OAuth 2.0 refresh token", 1),
            Flow::Login => {
                let needs = extension.and_then(|one| Some(one.login.as_ref()?.needs.len()));
                (
                    "Login",
                    needs.unwrap_or(0) + if grant.second.is_some() { 2 } else { 0 },
                )
            }
            Flow::Command => ("Token from a command", 1),
            Flow::File => ("Token from a file", 1),
        },
    }
}

/// The example sets the first `needed` arguments.
fn section(provider: &str, title: &str, arguments: &[Argument<'_>], needed: usize) -> MethodView {
    let names: Vec<_> = arguments
        .iter()
        .take(needed)
        .map(|one| one.source.0)
        .collect();
    let variables = names
        .iter()
        .map(|name| block(&format!("variable {}", quoted(name)), "sensitive = true"));
    let values = names.iter().map(|name| (name, format!("var.{name}")));
    let configured = block(
        &format!("provider {}", quoted(provider)),
        &assignments(values),
    );
    let items = arguments
        .iter()
        .map(|one| provider_block::item(one.source.0, one.options, &one.text, one.source.1));
    MethodView {
        heading: format!("{title} ({})", code(names[0])),
        arguments: items.collect(),
        example: Vec::from_iter(variables.chain([configured])).join("\n\n"),
    }
}
