//! Writes the *lead* of a registry page: an opening sentence such as "Manages a frame of a hive.", followed by the
//! OpenAPI description.

mod filler;
mod grammar;
mod inherited;
mod logins;
mod vocabulary;

pub use grammar::{indefinite, plural, stems};
pub use inherited::LEAST_SHARED;

use super::markdown::{Block, Links, parse, print};
use super::prose::{code, plain, series};
use crate::model::reference::Parents;
use crate::model::{
    DataSource, Fact, Lookup, Operation, Page, Presence, Provider, Reason, Resource, Validator,
};
use crate::naming;
use crate::view::name::without_prefix;
use grammar::{inflected, with_article};
use std::collections::{BTreeMap, HashSet};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;
use vocabulary::Vocabulary;

/// Writes the leads of all pages of a provider.
pub struct Leads<'a> {
    provider: &'a Provider,
    pub vocabulary: Vocabulary<'a>,
    /// By resource type.
    nouns: BTreeMap<&'a str, String>,
    inherited: HashSet<&'a str>,
}

impl<'a> Leads<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut leads = Self {
            provider,
            vocabulary: Vocabulary::new(provider),
            nouns: BTreeMap::new(),
            inherited: inherited::descriptions(provider),
        };
        let noun = |(name, one): (&'a String, &Resource)| {
            (
                name.as_str(),
                leads.phrase(leads.short(name), &one.description, &one.reasons),
            )
        };
        leads.nouns = provider.resources.iter().map(noun).into_map();
        leads
    }

    pub fn resource(&self, type_name: &str, parents: &Parents<'_>) -> Vec<Block> {
        let resource = &self.provider.resources[type_name];
        let parent = parents.nearest(type_name, resource);
        let lead = self.association_lead(type_name, parent).unwrap_or_else(|| {
            let (words, place) = self.noun_and_scope(
                self.short(type_name),
                &resource.description,
                &resource.reasons,
                parent,
            );
            format!(
                "Manages {}{place}.",
                with_article(&words, is_one_of_many(resource))
            )
        });
        self.with_description(type_name, lead, &resource.description, &resource.reasons)
    }

    /// The lead of an association, if its other side is known to be an object of its own.
    fn association_lead(&self, type_name: &str, parent: Option<&str>) -> Option<String> {
        let parent = parent
            .filter(|_| Fact::Association.is_among(&self.provider.resources[type_name].reasons))?;
        let own = without_parent_words(self.short(type_name), self.short(parent));
        let other = own
            .trim_end_matches("_association")
            .trim_end_matches("_attachment");
        let exists = |name: &String| self.short(name) == other;
        let is_object = other != own
            || self
                .provider
                .resources
                .keys()
                .chain(self.provider.data_sources.keys())
                .any(|name| exists(name) && name != type_name);
        is_object.then(|| {
            format!(
                "Manages the link between {} and {}.",
                indefinite(&self.noun(parent)),
                indefinite(&self.vocabulary.words(other))
            )
        })
    }

    /// Returns the object's noun and its scope: "frame" and " of a hive", or "hive" and " in ACME".
    fn noun_and_scope(
        &self,
        name: &str,
        description: &str,
        reasons: &[Reason],
        parent: Option<&str>,
    ) -> (String, String) {
        let own = parent.map_or(name, |parent| {
            without_parent_words(name, self.short(parent))
        });
        let words = self.phrase(own, description, reasons);
        // Avoid "a hive frame of a hive".
        let is_new = |parent: &String| {
            stems(parent)
                .last()
                .is_some_and(|last| !stems(&words).contains(last))
        };
        let place = match parent.map(|parent| self.noun(parent)).filter(is_new) {
            Some(parent) => format!(" of {}", indefinite(&parent)),
            None => match self.vocabulary.product_beside(&words) {
                Some(product) => format!(" in {product}"),
                None => String::new(),
            },
        };
        (words, place)
    }

    pub fn data_source(
        &self,
        type_name: &str,
        source: &DataSource,
        parents: &Parents<'_>,
    ) -> Vec<Block> {
        let name = self.resource_of(type_name, source);
        let resource = name.map(|name| &self.provider.resources[name]);
        let parent = parents.above(name.unwrap_or(type_name), &source.read, false);
        let (words, place) = match name.zip(resource) {
            Some((name, one)) => {
                self.noun_and_scope(self.short(name), &one.description, &one.reasons, parent)
            }
            None => self.noun_and_scope(
                self.short(type_name).trim_end_matches("_list"),
                "",
                &source.reasons,
                parent,
            ),
        };
        let keys = Vec::from_iter(lookup_keys(source).into_iter().map(|name| code(name)));
        let has_argument = source
            .arguments
            .values()
            .any(|one| one.presence == Presence::Required);
        let is_one_of_many = resource.map_or(
            has_key(&source.read) || source.read.path_parameters.is_empty() && has_argument,
            is_one_of_many,
        );
        let lead = match &source.lookup {
            Lookup::Many(_) => {
                let scope = self
                    .scope(&source.read, &words)
                    .filter(|_| parent.is_none());
                format!("Lists the {}{}.", plural(&words), scope.unwrap_or(place))
            }
            Lookup::One if keys.is_empty() => {
                format!("Reads {}{place}.", with_article(&words, is_one_of_many))
            }
            Lookup::One => format!(
                "Looks up {}{place} by {}.",
                with_article(&words, true),
                series(&keys, "or")
            ),
        };
        self.with_description(type_name, lead, &source.description, &source.reasons)
    }

    /// " of an account" for `/accounts/{account_id}/members`, where no resource manages accounts.
    fn scope(&self, list: &Operation, words: &str) -> Option<String> {
        let (_, last) = list.path.rsplit_once('{')?;
        let name = list.path_parameters.get(last.split_once('}')?.0)?;
        let (stem, key) = name.rsplit_once('_')?;
        let is_key = id::OPAQUE.contains(&key) || id::is_name(key);
        let is_collection = naming::fold(&list.path).contains(&naming::fold(&naming::plural(stem)));
        let is_new = !stems(stem).iter().any(|word| stems(words).contains(word));
        (is_key && is_collection && is_new)
            .then(|| format!(" of {}", indefinite(&self.vocabulary.words(stem))))
    }

    /// The noun for one object of a resource type.
    pub fn noun(&self, type_name: &str) -> String {
        self.nouns[type_name].clone()
    }

    /// The noun for one object of a data source, which may be that of a resource.
    pub fn source_noun(&self, type_name: &str, source: &DataSource) -> String {
        let name = self.short(type_name).trim_end_matches("_list");
        match (self.resource_of(type_name, source), &source.lookup) {
            (Some(resource), _) => self.noun(resource),
            (None, Lookup::One) => self.phrase(name, &source.description, &source.reasons),
            (None, Lookup::Many(_)) => {
                inflected(&self.phrase(name, "", &source.reasons), naming::singular)
            }
        }
    }

    /// The resource whose objects the data source reads or lists.
    pub fn resource_of(&self, type_name: &str, source: &DataSource) -> Option<&'a str> {
        let name = match source.lookup {
            Lookup::One => type_name.to_owned(),
            Lookup::Many(_) => naming::singular(type_name.trim_end_matches("_list")),
        };
        Some(self.provider.resources.get_key_value(&name)?.0)
    }

    /// The first section of the document's description, or the start of a long one. The rest is the API's manual.
    pub fn product(&self) -> Vec<Block> {
        const LONGEST: usize = 1_000;
        let is_heading = |one: &Block| matches!(one, Block::Heading(..));
        let blocks = parse(&self.provider.description, Links::Resolvable);
        let section = blocks.into_iter().skip_while(is_heading);
        let mut section =
            logins::without_logins(section.take_while(|one| !is_heading(one)).collect());
        if print(&section).len() > LONGEST {
            section.truncate(1);
        }
        section
    }

    /// Whether a description is that of a base class, which pages do not show.
    pub fn is_inherited(&self, description: &str) -> bool {
        self.inherited.contains(description)
    }

    /// The opening sentence and the description. A description that is written for Terraform's users stands alone.
    fn with_description(
        &self,
        type_name: &str,
        lead: String,
        description: &str,
        reasons: &[Reason],
    ) -> Vec<Block> {
        let openings = [
            "Manages ",
            "Provides a ",
            "Provides an ",
            "Use this data source ",
        ];
        if Fact::MappedDescription.is_among(reasons) {
            return parse(description, Links::Resolvable);
        }
        if self.is_inherited(description) {
            return vec![Block::Paragraph(lead)];
        }
        if openings.iter().any(|one| description.starts_with(one)) {
            return parse(description, Links::Resolvable);
        }
        let mut blocks = introduction(&format!("{type_name} {lead}"), description, reasons);
        blocks.insert(0, Block::Paragraph(lead));
        blocks
    }

    fn short<'n>(&self, type_name: &'n str) -> &'n str {
        without_prefix(&self.provider.name, type_name)
    }

    /// The noun for the type `name`: the document's own, unless that is less specific than the name.
    fn phrase(&self, name: &str, description: &str, reasons: &[Reason]) -> String {
        let own = stems(name);
        let is_prose = |noun: &&str| {
            noun.bytes()
                .all(|one| one.is_ascii_alphanumeric() || b" -".contains(&one))
        };
        let says_as_much = |noun: &&str| {
            let words = stems(noun);
            let is_plural = |text: &str| naming::singular(text) != text;
            is_plural(&noun.to_ascii_lowercase().replace(' ', "_")) == is_plural(name)
                && (words.len() >= own.len()
                    || words.len() > 1
                        && words.len() + 1 == own.len()
                        && words.iter().any(|word| !own.contains(word)))
        };
        match Page::noun(reasons).filter(is_prose).filter(says_as_much) {
            Some(noun) => self.vocabulary.without_title_case(&plain(noun)),
            None => self.vocabulary.words(&in_order_of(description, name)),
        }
    }
}

/// A type's description, without the paragraphs that add nothing to the words in `shown`.
pub fn introduction(shown: &str, description: &str, reasons: &[Reason]) -> Vec<Block> {
    if Fact::BorrowedDescription.is_among(reasons) {
        return Vec::new();
    }
    let known = stems(shown);
    let mut blocks = super::attribute::blocks(description, &|_| false);
    blocks.retain(
        |block| !matches!(block, Block::Paragraph(text) if filler::is_filler(text, &known)),
    );
    if let Some(Block::Paragraph(first)) = blocks.first_mut() {
        filler::drop_represents(first);
    }
    blocks
}

/// The arguments of which one selects the object, if that is not simply its id.
fn lookup_keys(source: &DataSource) -> Vec<&String> {
    let is_alternative = |validator: &Validator| {
        matches!(
            validator,
            Validator::ExactlyOneOf(_) | Validator::AtLeastOneOf(_)
        )
    };
    let id = source
        .arguments
        .iter()
        .filter(|(_, one)| source.search.is_some() && one.validators.iter().any(is_alternative));
    let by = source.search.iter().flat_map(|search| &search.by);
    let mut keys = Vec::new();
    for key in id
        .map(|(name, _)| name)
        .chain(by)
        .chain(source.read.among.values())
    {
        if !keys.contains(&key) {
            keys.push(key);
        }
    }
    keys
}

fn has_key(read: &Operation) -> bool {
    Template::new(&read.path).ends_in_parameter()
}

/// Whether the resource is a member of a collection, and not a singleton such as settings, whose path ends in no key.
pub fn is_one_of_many(resource: &Resource) -> bool {
    let (create, read) = (&resource.operations.create, &resource.operations.read);
    let is_fixed = |read: &Operation| {
        read.among.is_empty()
            && !has_key(read)
            && read.inputs().count() <= create.path_parameters.len()
            && (read.path == create.path || resource.import.len() <= create.path_parameters.len())
    };
    resource.element.is_some() || !read.as_ref().is_some_and(is_fixed)
}

/// `node_pool` for `kubernetes_node_pool` below `kubernetes_cluster`.
fn without_parent_words<'n>(name: &'n str, parent: &str) -> &'n str {
    let mut rest = name;
    while let Some((word, after)) = rest.split_once('_')
        && parent.split('_').any(|own| own == word)
    {
        rest = after;
    }
    rest
}

/// Orders `name` like the description: `provider_ldap` and "LDAPProvider Serializer" give `ldap_provider`.
fn in_order_of(description: &str, name: &str) -> String {
    let title = Some(description).filter(|text| text.len() < 2 * name.len() + 16);
    let mut said = title.and_then(naming::words).unwrap_or_default();
    let is_short = said.len() <= name.split('_').count() + 1;
    said.retain(|word| name.split('_').any(|own| own == word));
    let is_same = is_short
        && said.len() == name.split('_').count()
        && name
            .split('_')
            .all(|word| said.iter().any(|own| own == word));
    if is_same {
        said.join("_")
    } else {
        name.to_owned()
    }
}
