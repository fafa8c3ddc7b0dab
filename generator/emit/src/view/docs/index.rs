//! Computes the provider's registry page, `docs/index.md`: introduction, example, authentication and links.

use super::lead::{is_one_of_many, plural};
use super::markdown::{Block, print};
use super::prose::{code, own_block, plain, quoted, series};
use super::{Documentation, guide, page, provider_arguments, provider_block};
use crate::model::{Fact, OnDestroy, Page, Presence, ReferenceEvidence};
use crate::view::IndexView;
use crate::view::examples::example::required_provider;
use crate::view::examples::hcl::{self, assignments, block};
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The most resources that the first sentence names.
const MOST_NAMED: usize = 6;

/// Further sections: [`IndexView`] is public, and cannot gain fields.
#[derive(Clone, Debug, Serialize)]
pub struct IndexSections {
    authentication: String,
    /// Empty when the document has none.
    links: Vec<String>,
}

pub fn index(docs: &Documentation<'_>) -> IndexView {
    let provider = docs.provider;
    let mut blocks = vec![Block::Paragraph(introduction(docs))];
    blocks.extend(docs.leads.product());
    blocks.extend(
        provider
            .extensions
            .beside
            .as_ref()
            .map(|old| Block::Paragraph(provider_block::old_provider_note(old))),
    );
    IndexView {
        page_title: quoted(&format!("{} Provider", docs.vendor())),
        summary: page::summary(&blocks),
        heading: format!("{} Provider", docs.vendor()),
        description: print(&blocks),
        source: plain(&provider.registry),
        example: example(docs),
        arguments: provider_arguments::items(provider),
    }
}

pub fn sections(docs: &Documentation<'_>) -> IndexSections {
    let credentials = guide::first_credentials(docs.provider);
    let names = Vec::from_iter(credentials.iter().map(|one| code(one.source.0)));
    let variables = Vec::from_iter(credentials.iter().map(|one| code(one.source.1)));
    let guide = "The [authentication guide](guides/authentication.md)";
    let authentication = match names.len() {
        0 => format!("{guide} describes how the provider gets its credentials."),
        count => format!(
            "Set {} in the `provider` block, or the environment variable{} {}. {guide} has {}.",
            series(&names, "and"),
            if count > 1 { "s" } else { "" },
            series(&variables, "and"),
            match docs.provider.authentication.len() > count {
                true => "the other methods",
                false => "the details",
            }
        ),
    };
    let links = docs
        .provider
        .pages
        .get(Page::INDEX)
        .map(|page| own_block(&page.note));
    IndexSections {
        authentication,
        links: Vec::from_iter(links),
    }
}

fn introduction(docs: &Documentation<'_>) -> String {
    let (provider, vendor) = (docs.provider, docs.vendor());
    let ranked = ranked(docs);
    let link = |name: &&str| {
        let noun = docs.leads.noun(name);
        let words = if is_one_of_many(&provider.resources[*name]) {
            plural(&noun)
        } else {
            noun
        };
        format!("[{words}]({})", docs.path(name))
    };
    let named = series(
        &Vec::from_iter(ranked.iter().take(MOST_NAMED).map(link)),
        "and",
    );
    let manages = match ranked.len() {
        0 if provider.data_sources.is_empty() => {
            return format!("The {vendor} provider lets Terraform work with {vendor}.");
        }
        0 => {
            return format!(
                "The {vendor} provider reads information from {vendor} through data sources."
            );
        }
        1..=MOST_NAMED => format!("The {vendor} provider manages {named} in {vendor}."),
        _ => format!("The {vendor} provider manages resources in {vendor}, such as {named}."),
    };
    match provider.data_sources.is_empty() {
        true => manages,
        false => format!("{manages} Its data sources read existing objects."),
    }
}

/// The resource types, first those that most others depend on.
fn ranked<'a>(docs: &Documentation<'a>) -> Vec<&'a str> {
    let resources = &docs.provider.resources;
    let mut dependents: BTreeMap<&str, usize> = BTreeMap::new();
    for (name, resource) in resources {
        let referenced = docs
            .provider
            .references_of(name)
            .filter(|(address, reference)| {
                !address.contains('.') && reference.evidence == ReferenceEvidence::Schema
            })
            .map(|(_, reference)| reference.resource.as_str());
        for target in referenced.chain(docs.usage.parents.nearest(name, resource)) {
            *dependents.entry(target).or_default() += 1;
        }
    }
    let mut all = Vec::from_iter(resources.keys().map(String::as_str));
    all.sort_by_cached_key(|name| {
        let one = &resources[*name];
        let is_minor = !one.deprecated.is_empty()
            || !is_one_of_many(one)
            || Fact::Association.is_among(&one.reasons);
        (
            is_minor,
            Reverse(dependents.get(name).copied()),
            name.matches('_').count(),
            Reverse(one.attributes.len()),
        )
    });
    all
}

/// Requires and configures the provider, and uses one type. It has no version, which only a release knows.
fn example(docs: &Documentation<'_>) -> String {
    let provider = docs.provider;
    let mut blocks = vec![required_provider(provider)];
    let mut values = Vec::new();
    for (name, options) in needed_arguments(docs) {
        let variable = format!("{}_{name}", provider.name.replace('-', "_"));
        let kind = if options == provider_block::STRINGS {
            "list(string)"
        } else {
            "string"
        };
        let sensitive =
            (options == provider_block::SECRET).then(|| ("sensitive", "true".to_owned()));
        let body = assignments([("type", kind.to_owned())].into_iter().chain(sensitive));
        blocks.push(block(
            &format!("variable {}", hcl::quoted(&variable)),
            &body,
        ));
        values.push((name, format!("var.{variable}")));
    }
    blocks.push(block(
        &format!("provider {}", hcl::quoted(&provider.name)),
        &assignments(values),
    ));
    blocks.extend(first_use(docs));
    blocks.join("\n\n")
}

/// The arguments without which no request works, each with its type.
fn needed_arguments<'a>(docs: &Documentation<'a>) -> Vec<(&'a str, &'static str)> {
    let provider = docs.provider;
    let default = &provider.endpoint.default;
    let endpoint = (default.is_empty() || default.starts_with('/')).then_some("endpoint");
    let variables = provider
        .variables
        .iter()
        .filter(|(_, one)| one.default.is_none())
        .map(|(name, _)| name);
    let addresses = endpoint.into_iter().chain(
        variables
            .chain(provider.parameters.keys())
            .map(String::as_str),
    );
    let credentials = guide::first_credentials(provider)
        .into_iter()
        .map(|one| (one.source.0, one.options));
    let all = addresses
        .map(|name| (name, provider_block::STRING))
        .chain(credentials);
    all.filter(|(name, _)| provider.extensions.offers(name))
        .collect()
}

/// The simplest example: a resource that a destroy removes again, or else a data source.
fn first_use(docs: &Documentation<'_>) -> Option<String> {
    let provider = docs.provider;
    let is_generated = |name: &str| {
        provider
            .pages
            .get(name)
            .is_none_or(|page| page.examples.is_empty())
    };
    let is_harmless = |name: &&str| {
        let one = &provider.resources[*name];
        is_one_of_many(one)
            && one.on_destroy == OnDestroy::Delete
            && one.protected_by.is_empty()
            && one.deprecated.is_empty()
            && is_generated(name)
    };
    // A resource with waits is probably infrastructure that costs money.
    let complexity = |name: &&str| {
        let (text, waits) = (
            docs.usage.resource(name),
            &provider.resources[*name].waiting.waits,
        );
        let count = |part: &str| text.matches(part).count();
        (
            count(" \"example\" {"),
            count("var."),
            !waits.is_empty(),
            count("name ") == 0,
            count(" = ").max(2),
        )
    };
    let resource = ranked(docs)
        .into_iter()
        .filter(is_harmless)
        .min_by_key(complexity)
        .map(|name| docs.usage.resource(name));
    resource.or_else(|| {
        let mut sources = provider
            .data_sources
            .iter()
            .filter(|(name, _)| is_generated(name) && !provider.resources.contains_key(*name));
        let (name, _) = sources.find(|(_, one)| {
            one.search.is_none()
                && one
                    .arguments
                    .values()
                    .all(|one| one.presence != Presence::Required)
        })?;
        Some(docs.usage.data_source(name))
    })
}
