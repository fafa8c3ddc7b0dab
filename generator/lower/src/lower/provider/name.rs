//! Derives the provider's name from the document: the product in the title, confirmed by the host name.

use crate::lexicon::vendors;
use crate::openapi::Api;
use crate::source::{Pointer, Tree};
use crate::{infer, naming};
use std::collections::BTreeSet;
use tfsdk_conventions::is_listed;

/// A word of the title that a host or an extension confirms, else the title without generic words, else a host label.
/// Empty if there is none.
pub fn conventional(api: &Api) -> String {
    let title = api.title.replace('\u{2019}', "'").replace("'s ", " ");
    let mut words = naming::words(&title).unwrap_or_default();
    if vendors::DEFAULT_TITLES.contains(&words.concat().as_str()) {
        words.clear();
    }
    let labels = labels(api);
    let in_title = |name: &&String| {
        let mut runs = (1..=3).flat_map(|length| words.windows(length));
        !is_listed(name, vendors::GENERIC_TITLE_WORDS) && runs.any(|run| run.concat() == **name)
    };
    let prefixes = extension_prefixes(api);
    if let Some(name) = labels.iter().chain(&prefixes).find(in_title) {
        return name.clone();
    }
    words.retain(|word| !is_listed(word, vendors::GENERIC_TITLE_WORDS));
    let of_title = naming::provider(&words.join(" "));
    match labels.into_iter().next() {
        Some(label) if of_title.is_empty() && naming::words(&title).is_some() => label,
        _ => of_title,
    }
}

/// Like [`conventional`], but a title that only describes the API gives way to the vendor in a host.
pub fn publishable(api: &Api) -> String {
    let title = api.title.replace('\u{2019}', "'").replace("'s ", " ");
    let Some(words) = naming::words(&title) else {
        return conventional(api);
    };
    let is_default = vendors::DEFAULT_TITLES.contains(&words.concat().as_str());
    let (nouns, hosts) = (path_nouns(api), hosts(api, words.first()));
    let is_common = |word: &String| {
        is_listed(word, vendors::GENERIC_TITLE_WORDS)
            || is_listed(word, vendors::TOPICS)
            || nouns.contains(&naming::singular(word))
    };
    let mut vendors = hosts.iter().filter_map(|labels| labels.first());
    let in_title = |name: &String| {
        let mut runs = (1..=3).flat_map(|length| words.windows(length));
        !is_default
            && !is_listed(name, vendors::GENERIC_TITLE_WORDS)
            && runs.any(|run| run.concat() == *name)
    };
    // A subdomain such as `keys` names a part of the vendor's API.
    let is_name = |name: &String| !is_common(name) || vendors.clone().any(|one| one == name);
    let known = labels(api).into_iter().chain(extension_prefixes(api));
    let mut known = known.chain(hosts.iter().flatten().cloned());
    if let Some(name) = known.find(|name| in_title(name) && is_name(name)) {
        return name;
    }
    let mut phrases = if is_default {
        Vec::new()
    } else {
        phrases(&title)
    };
    // What follows a brand such as `SysEleven` is one of its products.
    for phrase in phrases
        .iter_mut()
        .filter(|own| !words.contains(&own[0]) && !is_common(&own[0]))
    {
        phrase.truncate(1);
    }
    let product = phrases.iter().find(|phrase| !phrase.iter().all(is_common));
    // One uncommon word is a product. Several that no host confirms may as well be a description.
    let is_product = product.is_some_and(|own| own.len() == 1 && phrases.first() == Some(own));
    match vendors.find(|vendor| vendor.len() > 2 && !is_common(vendor)) {
        Some(vendor) if !is_product => vendor.clone(),
        _ => product
            .or(phrases.first())
            .map_or_else(String::new, |own| naming::provider(&own.join(" "))),
    }
}

/// The parts of a title between punctuation and words such as "for", without generic words and versions.
/// `PeerTube` is one word.
fn phrases(title: &str) -> Vec<Vec<String>> {
    let is_own = |word: &String| {
        let mut number = word.trim_start_matches('v').chars();
        !is_listed(word, vendors::GENERIC_TITLE_WORDS) && !number.all(|one| one.is_ascii_digit())
    };
    let word = |written: &str| {
        let parts = naming::words(written).unwrap_or_default();
        let whole = parts.concat();
        match is_own(&whole) {
            true => parts.into_iter().filter(is_own).collect(),
            false => String::new(),
        }
    };
    let parts = title.split(['(', ')', '[', ']', ':', '|', ',', '&']);
    let parts = parts.flat_map(|part| part.split(" - ")).map(|part| {
        let words = part.split([' ', '-', '_', '.', '/']).map(word);
        Vec::from_iter(words.filter(|word| !word.is_empty()))
    });
    let phrases = parts.flat_map(|words| {
        Vec::from_iter(
            words
                .split(|word| is_listed(word, vendors::TITLE_CONNECTIVES))
                .map(<[_]>::to_vec),
        )
    });
    phrases.filter(|words| !words.is_empty()).collect()
}

/// The singular words in the paths, except in a prefix that all of them have.
fn path_nouns(api: &Api) -> BTreeSet<String> {
    let paths = Vec::from_iter(
        api.operations
            .iter()
            .map(|one| infer::fixed_segments(&one.path)),
    );
    let is_prefix = |at: usize| {
        paths
            .iter()
            .all(|path| path.len() > at + 1 && path[at] == paths[0][at])
    };
    let prefix = (0..4).take_while(|at| is_prefix(*at)).count();
    let segments: BTreeSet<_> = paths
        .iter()
        .flat_map(|path| path.iter().skip(prefix).take(2))
        .collect();
    let names = segments
        .into_iter()
        .filter_map(|one| naming::attribute(one).ok());
    names.map(|name| naming::singular(&name)).collect()
}

/// The labels of the server, and of the vendor's other addresses in the document. A hosting domain counts only
/// for the vendor that the title begins with.
fn hosts(api: &Api, first_word: Option<&String>) -> Vec<Vec<String>> {
    let file = api.sources.file(api.file);
    let places = [
        "/info/contact/url",
        "/info/contact/email",
        "/info/termsOfService",
        "/externalDocs/url",
    ];
    let stated = places
        .into_iter()
        .filter_map(|place| file.at(&Pointer::parse(place))?.as_str());
    let stated = stated.filter_map(|text| text.split_once("://").or(text.split_once('@')));
    let all = std::iter::once(labels(api)).chain(stated.map(|(_, rest)| labels_of(rest)));
    let own = all.filter(|labels| {
        !labels
            .iter()
            .any(|label| is_listed(label, vendors::HOSTING_DOMAINS) && Some(label) != first_word)
    });
    let is_name = |label: &String| {
        !is_listed(label, vendors::GENERIC_TITLE_WORDS)
            && !is_listed(label, vendors::PLACEHOLDER_HOST_LABELS)
    };
    own.map(|labels| labels.into_iter().filter(is_name).collect())
        .collect()
}

/// The labels of the first host that may name a vendor, from the right, without the top-level domain.
fn labels(api: &Api) -> Vec<String> {
    let mut urls = api
        .servers
        .iter()
        .filter_map(|one| one.url.split_once("://"));
    labels_of(urls.next().map_or("", |(_, rest)| rest))
}

fn labels_of(address: &str) -> Vec<String> {
    let authority = address.split(['/', ':']).next();
    let labels = authority.unwrap_or_default().rsplit('.').skip(1);
    let labels = labels.map(|label| label.to_ascii_lowercase().replace('-', ""));
    let is_name = |label: &String| {
        naming::is_provider_name(label) && !is_listed(label, vendors::GENERIC_HOST_LABELS)
    };
    labels.filter(is_name).collect()
}

/// The vendors in the names of extensions on path items: `vault` for `x-vault-sudo`.
fn extension_prefixes(api: &Api) -> Vec<String> {
    let file = api.sources.file(api.file);
    let items = file.tree.get("paths").map_or(&[][..], Tree::members);
    let keys = items.iter().flat_map(|(_, item)| item.members());
    let vendors = keys.filter_map(|(key, _)| Some(key.strip_prefix("x-")?.split_once('-')?.0));
    let mut vendors: Vec<String> = vendors.map(str::to_owned).collect();
    vendors.retain(|vendor| naming::is_provider_name(vendor));
    vendors.dedup();
    vendors
}
