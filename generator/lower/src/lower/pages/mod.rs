//! Records what the Terraform Registry pages need from the document beside descriptions: categories, each type's noun,
//! and request examples. `gen-emit` writes the pages from the model alone. This runs
//! last, and changes no schema.

mod categories;
mod descriptions;
mod example_value;
mod import_example;
mod nouns;
mod request_example;

use super::locked::Index;
use super::schema::shared_descriptions;
use crate::model::{Fact, Page, Provider, Topic};
use crate::openapi::Api;
use crate::source::Tree;

/// `locked` is the previous model, unless `--update` takes all its decisions again.
pub fn add(api: &Api, locked: Option<&Provider>, provider: &mut Provider) {
    // A type that the lock keeps has the reasons of an earlier document.
    let resources = provider.resources.values_mut().map(|one| &mut one.reasons);
    let sources = provider
        .data_sources
        .values_mut()
        .map(|one| &mut one.reasons);
    for reasons in resources.chain(sources) {
        // `references` has just renewed its own facts.
        reasons.retain(|reason| !reason.is_about(Topic::PAGE) || reason.is(Fact::RefersTo));
    }
    if provider.docs {
        let index = Index::new(api);
        categories::add(api, &index, locked, provider);
        nouns::add(api, &index, provider);
        request_example::add(api, &index, provider);
        import_example::add(api, &index, provider);
        descriptions::mark_titles(api, provider);
        let shared = shared_descriptions::of(api);
        descriptions::mark_shared(&shared, provider);
        descriptions::complete(api, &index, &shared, provider);
        add_links(api, provider);
    }
}

/// The vendor's documentation and support, for the provider's own page.
fn add_links(api: &Api, provider: &mut Provider) {
    let file = api.sources.file(api.file);
    let contact = file.tree.get("info").and_then(|info| info.get("contact"));
    let link = |(title, object): (&str, Option<&Tree>)| {
        let url = object?.get("url")?.as_str()?.trim();
        let is_web = url.starts_with("https://") || url.starts_with("http://");
        let is_whole = !url.contains(|one: char| one.is_whitespace() || "<>".contains(one));
        (is_web && is_whole).then(|| format!("- [{title}](<{url}>)"))
    };
    let links = [
        ("API documentation", file.tree.get("externalDocs")),
        ("Contact", contact),
    ];
    let note = Vec::from_iter(links.into_iter().filter_map(link)).join("\n");
    if !note.is_empty() {
        provider.pages.insert(
            Page::INDEX.to_owned(),
            Page {
                note,
                ..Page::default()
            },
        );
    }
}
