//! Derives the `subcategory` of each registry page of a large provider from the tags of its operations.
//!
//! The lock keeps each page where it is. So the 31st type of a provider without categories gets none, and regroups no
//! other page.

use crate::lower::locked::Index;
use crate::model::{Operation, Provider};
use crate::naming;
use crate::openapi::Api;
use crate::source::Tree;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Up to so many types, the registry's alphabetical list is easier to read than groups.
const MOST_UNGROUPED: usize = 30;

pub fn add(api: &Api, index: &Index, locked: Option<&Provider>, provider: &mut Provider) {
    for page in provider.pages.values_mut() {
        page.category_is_mapped = !page.category.is_empty();
    }
    let kept = locked
        .filter(|locked| locked.docs)
        .map(|locked| kept_categories(locked, provider))
        .unwrap_or_default();
    let is_grouped = if kept.is_empty() {
        main_operations(provider).count() > MOST_UNGROUPED
    } else {
        kept.values().any(|category| !category.is_empty())
    };
    let mut categories = BTreeMap::new();
    if is_grouped {
        categories = by_tags(api, index, provider);
    }
    categories.extend(kept);
    categories.retain(|_, category| !category.is_empty());
    for (name, category) in categories {
        let page = provider.pages.entry(name).or_default();
        if !page.category_is_mapped {
            page.category = category;
        }
    }
}

/// The category, which may be empty, of each type that both models have, and that neither mapping gives one.
fn kept_categories(locked: &Provider, provider: &Provider) -> BTreeMap<String, String> {
    let is_mapped = |model: &Provider, name: &str| {
        let page = model.pages.get(name);
        page.is_some_and(|page| page.category_is_mapped)
    };
    let current: BTreeMap<_, _> = main_operations(provider).into_map();
    main_operations(locked)
        .map(|(name, _)| name)
        .filter(|name| current.contains_key(name))
        .filter(|name| !is_mapped(locked, name) && !is_mapped(provider, name))
        .map(|name| {
            let category = locked.pages.get(name).map(|page| page.category.clone());
            (name.clone(), category.unwrap_or_default())
        })
        .into_map()
}

/// The category of each type that has a telling tag.
fn by_tags(api: &Api, index: &Index, provider: &Provider) -> BTreeMap<String, String> {
    // A resource and its data source have one page entry, and the resource comes first.
    let mut tags: BTreeMap<&String, &[String]> = BTreeMap::new();
    for (name, call) in main_operations(provider) {
        if let Some(first) = index.all(call).first() {
            tags.entry(name).or_insert(&api.operations[*first].tags);
        }
    }
    let mut uses: BTreeMap<&String, usize> = BTreeMap::new();
    for tag in tags.values().copied().flatten() {
        *uses.entry(tag).or_default() += 1;
    }
    // A tag that nearly all types have, such as `v1`, groups nothing.
    uses.retain(|_, count| *count * 10 < tags.len() * 9);
    // The registry puts a category into its navigation as it is.
    let titles: BTreeMap<&String, String> = uses
        .into_keys()
        .map(|tag| (tag, title(api, tag)))
        .filter(|(_, title)| !title.contains(['<', '>', '`', '\n']))
        .into_map();
    tags.into_iter()
        .filter_map(|(name, own)| {
            let title = own.iter().find_map(|tag| titles.get(tag))?;
            Some((name.clone(), title.clone()))
        })
        .into_map()
}

fn main_operations(provider: &Provider) -> impl Iterator<Item = (&String, &Operation)> {
    let resources = provider
        .resources
        .iter()
        .map(|(name, one)| (name, &one.operations.create));
    let sources = provider
        .data_sources
        .iter()
        .map(|(name, one)| (name, &one.read));
    let actions = provider.actions.iter().map(|(name, one)| (name, &one.call));
    let ephemeral = provider
        .ephemeral
        .iter()
        .map(|(name, one)| (name, &one.open));
    resources.chain(sources).chain(actions).chain(ephemeral)
}

/// The title that the document declares for the tag, or else the tag as words.
fn title(api: &Api, tag: &str) -> String {
    let file = api.sources.file(api.file);
    let declared = file.tree.list("tags");
    let own = declared
        .iter()
        .find(|one| one.get("name").and_then(Tree::as_str) == Some(tag));
    let stated = own.and_then(|own| own.get("x-displayName").or(own.get("summary"))?.as_str());
    stated.map_or_else(|| as_title(tag), |title| title.trim().to_owned())
}

/// `SSH Keys` for `ssh_keys` and `SSHKeys`. A tag that is a title already stays.
fn as_title(tag: &str) -> String {
    let is_title = tag.starts_with(char::is_uppercase) && tag.contains(' ');
    let Some(words) = naming::words(tag).filter(|words| !is_title && !words.is_empty()) else {
        return tag.trim().to_owned();
    };
    if words.len() == 1 && tag.starts_with(char::is_uppercase) {
        return tag.to_owned();
    }
    let spelled = words.iter().map(|word| {
        let mut capitalised = word.clone();
        capitalised.get_mut(..1).map(str::make_ascii_uppercase);
        naming::acronym(word).unwrap_or(capitalised)
    });
    Vec::from_iter(spelled).join(" ")
}

#[test]
fn a_tag_becomes_a_title() {
    let tags = [
        "ssh_keys",
        "sshKeys",
        "dcim",
        "Access policies",
        "APIKeys",
        "ReservedDomains",
        "日本",
    ];
    let titles = [
        "SSH Keys",
        "SSH Keys",
        "DCIM",
        "Access policies",
        "API Keys",
        "Reserved Domains",
        "日本",
    ];
    assert_eq!(tags.map(as_title), titles);
}
