//! Derives the `subcategory` of each registry page of a large provider from the tags of its operations.

use crate::lower::locked::Index;
use crate::model::{Operation, Provider};
use crate::naming;
use crate::openapi::Api;
use crate::source::Tree;
use std::collections::BTreeMap;

/// Up to so many types, the registry's alphabetical list is easier to read than groups.
const MOST_UNGROUPED: usize = 30;

pub fn add(api: &Api, index: &Index, provider: &mut Provider) {
    let types = Vec::from_iter(main_operations(provider));
    if types.len() <= MOST_UNGROUPED {
        return;
    }
    // A resource and its data source have one page entry, and the resource comes first.
    let mut tags: BTreeMap<String, &[String]> = BTreeMap::new();
    for (name, call) in types {
        if let Some(first) = index.all(call).first() {
            tags.entry(name.clone())
                .or_insert(&api.operations[*first].tags);
        }
    }
    let mut uses: BTreeMap<&String, usize> = BTreeMap::new();
    for tag in tags.values().copied().flatten() {
        *uses.entry(tag).or_default() += 1;
    }
    // A tag that nearly all types have, such as `v1`, groups nothing.
    uses.retain(|_, count| *count * 10 < tags.len() * 9);
    let titles = uses.into_keys().map(|tag| (tag, title(api, tag)));
    // The registry puts a category into its navigation as it is.
    let titles =
        BTreeMap::from_iter(titles.filter(|(_, title)| !title.contains(['<', '>', '`', '\n'])));
    for (name, own) in &tags {
        if let Some(title) = own.iter().find_map(|tag| titles.get(tag)) {
            let page = provider.pages.entry(name.clone()).or_default();
            if page.category.is_empty() {
                page.category.clone_from(title);
            }
        }
    }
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
