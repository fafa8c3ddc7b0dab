//! Composes the description of one attribute on a registry page: the OpenAPI description or title, the resource that it
//! refers to or else its format, its allowed values, its limits and its rules.

mod format;
mod limits;
mod rules;
#[cfg(test)]
mod tests;
mod text;
mod unexplained;

pub use text::{append, blocks};

use super::Documentation;
use super::lead::{indefinite, stems};
use super::markdown::{Block, code};
use super::prose::line;
use crate::model::data::Title;
use crate::model::reference::{self, Target};
use crate::model::{Attribute, Fact, Kind, Operation, Page, Presence, Reason};
use crate::view::site::Site;
use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

/// A longer description says more than what a filter selects.
const MOST_FILTER_WORDS: usize = 12;

/// Finished descriptions of the attributes of shared objects, by [`Entry::shared`], name and [`Entry::is_argument`]. A
/// large API has each such object on dozens of pages.
pub type Cache = Mutex<HashMap<(String, bool), Vec<Block>>>;

/// The type that a page is about.
pub struct Owner<'a> {
    pub docs: &'a Documentation<'a>,
    /// The resource's type name, also on the pages of its data sources.
    pub type_name: &'a str,
    /// The noun for one of its objects, such as "SSH key"; empty for an action or an ephemeral resource.
    pub noun: String,
    /// The attribute that lists the objects in a plural data source; otherwise empty.
    pub root: &'a str,
    /// The operation that creates or reads it.
    pub operation: &'a Operation,
    /// The page's own type name.
    pub page: &'a str,
}

pub struct Entry<'a> {
    pub site: Site<'a>,
    pub attribute: &'a Attribute,
    /// Identifies its object on all pages, if that is a shared one or inside one.
    pub shared: Option<&'a str>,
    /// Whether plans hide its value, or that of an enclosing attribute.
    pub is_secret: bool,
    /// Whether the user sets it.
    pub is_argument: bool,
    /// Whether a name is that of a sibling attribute or, outside shared objects, of a top-level one.
    pub is_known: &'a dyn Fn(&str) -> bool,
}

impl Owner<'_> {
    pub fn describe(&self, entry: &Entry<'_>) -> Vec<Block> {
        let name = entry.site.name;
        let is_cached = |_: &&str| {
            !entry.attribute.description.is_empty()
                && !entry.is_secret
                && !reference::may_refer_when_nested(name, entry.attribute)
                && self.target(entry).is_none()
        };
        let Some(object) = entry.shared.filter(is_cached) else {
            return self.compose(entry);
        };
        let key = ([object, ".", name].concat(), entry.is_argument);
        let cache = || {
            self.docs
                .descriptions
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        let known = cache().get(&key).cloned();
        known.unwrap_or_else(|| {
            let blocks = self.compose(entry);
            cache().insert(key, blocks.clone());
            blocks
        })
    }

    fn compose(&self, entry: &Entry<'_>) -> Vec<Block> {
        let (name, attribute) = (entry.site.name, entry.attribute);
        let mut blocks = self.description(entry);
        if !["", Page::DEPRECATED].contains(&attribute.deprecated.as_str()) {
            append(&mut blocks, &line(&attribute.deprecated));
        }
        if entry.is_argument {
            for sentence in rules::sentences(name, attribute, entry.is_secret) {
                append(&mut blocks, &sentence);
            }
        } else if let Some(sentence) = rules::possible_values(attribute) {
            append(&mut blocks, &sentence);
        }
        if let Some(sentence) = rules::changes_with(attribute) {
            append(&mut blocks, &sentence);
        }
        blocks
    }

    /// The document's description or else a generated one, followed by the target of a reference or the argument's format.
    fn description(&self, entry: &Entry<'_>) -> Vec<Block> {
        let (site, attribute) = (self.in_object(entry.site), entry.attribute);
        let is_root = entry.site.object.is_empty();
        let mut parameters = self.operation.path_parameters.values();
        let is_in_path =
            is_root && parameters.any(|one| one == site.name) || reference::is_in_path(attribute);
        let is_borrowed = attribute.is(Fact::BorrowedDescription);
        let resource = self.docs.provider.resources.get(self.type_name);
        // The path parameters of a data source are not those of the create.
        let is_resource =
            resource.is_some_and(|one| one.operations.create.method == self.operation.method);
        let longer = resource
            .filter(|_| is_root && (is_resource || !entry.is_argument))
            .and_then(|one| one.page_text(site.name));
        let mut written = longer.unwrap_or(own_description(attribute));
        if (is_resource || !entry.is_argument) && describes_filter(site.name, written) {
            written = "";
        }
        let mut blocks = text::blocks(written, entry.is_known);
        if let Some(target) = self.target(entry) {
            append(&mut blocks, &self.reference(attribute, target));
            return blocks;
        }
        let is_key = is_borrowed || is_in_path || reference::is_collapsed(attribute);
        if blocks.is_empty() {
            let sentence = self.describe_by_name(site, attribute, is_key);
            blocks.extend(sentence.map(Block::Paragraph));
        }
        if entry.is_argument
            && let Some(sentence) = format::sentence(site.name, attribute)
        {
            append(&mut blocks, &sentence);
        }
        blocks
    }

    /// "The `id` of an [`acme_track`](…)."
    fn reference(&self, attribute: &Attribute, (target, key): Target<'_>) -> String {
        let with_article = indefinite(&target.replace('_', " "));
        let article = match attribute.kind {
            Kind::List(_) | Kind::Set(_) => "each",
            _ => with_article.split(' ').next().unwrap_or_default(),
        };
        let link = self.docs.link(&code(target), target);
        format!("The {} of {article} {link}.", code(key))
    }

    /// A data source has references of its own only where its resource lacks the attribute.
    fn target(&self, entry: &Entry<'_>) -> Option<Target<'_>> {
        let (provider, address) = (self.docs.provider, self.in_object(entry.site).address());
        let own = provider.reference(self.page, &address);
        let found = own.or_else(|| provider.reference(self.type_name, &address))?;
        Some(found.target())
    }

    /// Makes the site relative to one object of the type, by removing a data source's list from its address.
    fn in_object<'s>(&self, site: Site<'s>) -> Site<'s> {
        let object = match site.object.split_once('.').unwrap_or((site.object, "")) {
            (first, rest) if first == self.root => rest,
            _ => site.object,
        };
        Site { object, ..site }
    }
}

/// "Filter orders by status", from a schema that a property shares with a parameter of the list.
fn describes_filter(name: &str, description: &str) -> bool {
    let start = description.trim_start_matches(|one: char| !one.is_ascii_alphanumeric());
    if !start.starts_with(['F', 'f']) {
        return false;
    }
    let words = stems(description);
    let by = words.iter().position(|word| word == "by");
    let criterion = by.map_or(&[][..], |by| &words[by..]);
    words.first().is_some_and(|word| word == "filter")
        && words.len() <= MOST_FILTER_WORDS
        && stems(name).iter().all(|word| criterion.contains(word))
}

/// The words of the document or the mapping about the attribute itself: its description, or else its title.
pub fn own_description(attribute: &Attribute) -> &str {
    let (text, _) = attribute.description_and_default();
    if text.is_empty() && attribute.inline {
        // The page does not show a variant's discriminator.
        let mut members = attribute.kind.members();
        let constant = members.find(|member| member.presence == Presence::Constant);
        return constant.map_or("", |constant| &constant.description);
    }
    let is_foreign = attribute.is(Fact::BorrowedDescription) || text == Page::UNDESCRIBED;
    if text.is_empty() || is_foreign {
        return Reason::find(&attribute.reasons).map_or("", |Title(title)| title);
    }
    text
}
