//! The provider's name as its vendor would choose it: the product in the title, confirmed by the host.

use crate::naming;
use crate::openapi::Api;
use crate::source::Tree;

/// Words of a title that describe the document or the kind of product.
const GENERIC: &str = "admin administration apache api apis application backend client definition developer doc \
    docs documentation engine extension http management official openapi oss platform proto public reference \
    rest restful server service spec specification swagger the web";
/// Labels of a host that name no vendor.
const LABELS: &str = "api apis app cloud co com console dev example gateway host internal io local localhost net \
    org rest sandbox server staging test www";
/// The titles that frameworks give a document by default.
const DEFAULT_TITLES: [&str; 3] = ["fastapi", "ninjaapi", "myapi"];

fn is_in(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|one| one == word)
}

/// Empty when neither the title nor the host has a name.
pub fn conventional(api: &Api) -> String {
    let title = api.title.replace('\u{2019}', "'").replace("'s ", " ");
    let mut words = naming::words(&title).unwrap_or_default();
    if DEFAULT_TITLES.contains(&words.concat().as_str()) {
        words.clear();
    }
    let labels = labels(api);
    let in_title = |name: &&String| {
        let mut runs = (1..=3).flat_map(|length| words.windows(length));
        !is_in(GENERIC, name) && runs.any(|run| run.concat() == **name)
    };
    let prefixes = extension_prefixes(api);
    if let Some(name) = labels.iter().chain(&prefixes).find(in_title) {
        return name.clone();
    }
    words.retain(|word| !is_in(GENERIC, word));
    let of_title = naming::provider(&words.join(" "));
    match labels.into_iter().next() {
        Some(label) if of_title.is_empty() && naming::words(&title).is_some() => label,
        _ => of_title,
    }
}

/// The labels of the first host that may name a vendor, from the right, without the top-level domain.
fn labels(api: &Api) -> Vec<String> {
    let mut urls = api
        .servers
        .iter()
        .filter_map(|one| one.url.split_once("://"));
    let authority = urls
        .next()
        .and_then(|(_, rest)| rest.split(['/', ':']).next());
    let labels = authority.unwrap_or_default().rsplit('.').skip(1);
    let labels = labels.map(|label| label.to_ascii_lowercase().replace('-', ""));
    let is_name = |label: &String| naming::is_provider_name(label) && !is_in(LABELS, label);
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
