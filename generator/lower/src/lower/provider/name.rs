//! Derives the provider's name from the document: the product in the title, confirmed by the host name.

use super::server_choice::{self, Purpose};
use crate::lexicon::{self, vendors};
use crate::openapi::{Api, Server};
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
    let labels = labels(&api.servers);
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
    by_title_and_hosts(api, &api.title, &labels(&api.servers), &stated_hosts(api))
}

/// Like [`publishable`], without the hosts of mocks and the words of frameworks and samples: "Spring PetClinic" is
/// `petclinic`.
pub fn of_product(api: &Api) -> String {
    let is_mock = |server: &Server| server_choice::purpose(api, server) == Purpose::Mock;
    let (mocks, servers): (Vec<_>, Vec<_>) = api.servers.iter().cloned().partition(is_mock);
    let server = labels(&servers);
    // A service that hosts the mock may also have put its name into the title.
    let services = mocks
        .iter()
        .filter(|one| server_choice::is_hosted_mock(&one.url));
    let mut services = labels(&Vec::from_iter(services.cloned()));
    services.retain(|label| !server.contains(label));
    let is_foreign =
        |label: &String| services.contains(label) || is_listed(label, vendors::FOREIGN_HOST_LABELS);
    let mut stated = stated_hosts(api);
    stated.retain(|labels| !labels.iter().any(is_foreign));
    let name = by_title_and_hosts(api, &api.title, &server, &stated);
    let is_confirmed = server.contains(&name) && is_in_title(&name, &api.title);
    let product = without_words(&api.title, |word| {
        is_sample_word(word) || services.iter().any(|label| label == word)
    });
    let Some(title) = product.filter(|_| !is_confirmed) else {
        return name;
    };
    // The contact of a sample is its author, so only the server may name a vendor.
    let shorter = by_title_and_hosts(api, &format!("{title} API"), &server, &[]);
    match shorter.is_empty() || is_listed(&shorter, vendors::TOPICS) {
        true => name,
        false => shorter,
    }
}

/// Whether the title has nothing but generic words and those of frameworks, as "My App" and "FastAPI" have.
pub fn is_placeholder(title: &str) -> bool {
    let rest = without_words(title, is_sample_word);
    phrases(rest.as_deref().unwrap_or(title)).is_empty()
}

/// Whether `name` consists of words of the title.
pub fn is_in_title(name: &str, title: &str) -> bool {
    let mut rest = name.strip_prefix('n').unwrap_or(name);
    if !rest.starts_with(|first: char| first.is_ascii_digit()) {
        rest = name;
    }
    for word in lexicon::split(&naming::transliterated(title)) {
        rest = rest.strip_prefix(&word).unwrap_or(rest);
    }
    rest.is_empty()
}

/// `WebApplication1` counts as `webapplication`.
fn is_sample_word(word: &str) -> bool {
    let stem = word.trim_end_matches(|last: char| last.is_ascii_digit());
    is_listed(stem, vendors::SAMPLE_TITLE_WORDS) || vendors::DEFAULT_TITLES.contains(&stem)
}

/// The title without the words for which `is_unwanted` holds; `None` if it has none.
fn without_words(title: &str, is_unwanted: impl Fn(&str) -> bool) -> Option<String> {
    let parts = title.split_inclusive(|letter: char| !letter.is_alphanumeric());
    let kept = parts.map(|part| {
        let word = part.trim_end_matches(|letter: char| !letter.is_alphanumeric());
        match is_unwanted(&word.to_lowercase()) {
            true => &part[word.len()..],
            false => part,
        }
    });
    Some(String::from_iter(kept)).filter(|rest| rest != title)
}

/// `server` has the labels of the server's host, and `stated` those of the vendor's other URLs.
fn by_title_and_hosts(api: &Api, title: &str, server: &[String], stated: &[Vec<String>]) -> String {
    let title = title.replace('\u{2019}', "'").replace("'s ", " ");
    let Some(words) = naming::words(&title) else {
        return conventional(api);
    };
    let is_default = vendors::DEFAULT_TITLES.contains(&words.concat().as_str());
    let (nouns, hosts) = (path_nouns(api), hosts(server, stated, words.first()));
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
    let known = server.iter().cloned().chain(extension_prefixes(api));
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

/// The labels of the vendor's other URLs in the document, such as that of its contact.
fn stated_hosts(api: &Api) -> Vec<Vec<String>> {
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
    stated.map(|(_, rest)| labels_of(rest)).collect()
}

/// The labels that may name the vendor, by host. A hosting domain counts only for the vendor that the title begins with.
fn hosts(
    server: &[String],
    stated: &[Vec<String>],
    first_word: Option<&String>,
) -> Vec<Vec<String>> {
    let all = std::iter::once(server.to_vec()).chain(stated.iter().cloned());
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
fn labels(servers: &[Server]) -> Vec<String> {
    let mut urls = servers.iter().filter_map(|one| one.url.split_once("://"));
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
