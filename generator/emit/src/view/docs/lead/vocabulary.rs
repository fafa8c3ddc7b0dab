//! Learns how the OpenAPI document capitalises the words of type names (`SSH`, `GitHub`), for registry pages.

use super::grammar::stems;
use crate::model::Provider;
use crate::naming;
use std::collections::{BTreeMap, HashMap, HashSet};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::is_listed;

/// The words of a title that name no product.
const NAMELESS: &str = "admin api app application client core demo developer example external fast fastapi management my \
    open openapi public rest sample server service swagger test web";

pub struct Vocabulary<'a> {
    /// The words of names that the document does not write in lower case.
    spellings: BTreeMap<&'a str, &'a str>,
    pub vendor: String,
    /// The vendor with the rest of the product's name, if the title has that: "Redocly Museum".
    product: String,
}

impl<'a> Vocabulary<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut own = Self {
            spellings: spellings(provider),
            vendor: String::new(),
            product: String::new(),
        };
        let title = Vec::from_iter(
            provider
                .title
                .split(|one: char| !one.is_ascii_alphanumeric()),
        );
        let in_title = |word: &str| {
            // The name may join several words of the title.
            let mut runs = (1..=3).flat_map(|length| title.windows(length));
            let found = runs
                .find(|run| run.concat().eq_ignore_ascii_case(word))
                .map(|run| run.join(" "));
            found
                .or_else(|| own.spelled(word))
                .unwrap_or_else(|| capitalised(word))
        };
        let words = provider.name.split(['-', '_']).map(in_title);
        own.vendor = Vec::from_iter(words).join(" ");
        own.product = product(&provider.title, &own.vendor)
            .unwrap_or(&own.vendor)
            .to_owned();
        own
    }

    /// The product in which `noun` is managed. `None` where that says nothing, as in "a widget in Widget".
    pub fn product_beside(&self, noun: &str) -> Option<&str> {
        let (noun, product) = (stems(noun), stems(&self.product));
        let is_repeated = product.last().is_some_and(|word| noun.contains(word));
        let is_nameless = product.iter().all(|word| is_listed(word, NAMELESS));
        (!is_repeated && !is_nameless).then_some(&self.product)
    }

    /// `SSH keys` for `ssh_keys`. A lone initial capital is kept only at the start: later, it is rarely a proper noun.
    pub fn words(&self, name: &str) -> String {
        let mut is_name = true;
        let words = name.split('_').filter(|word| !word.is_empty()).map(|word| {
            let spelled = self
                .spelled(word)
                .filter(|one| is_name || has_inner_capital(one) || one.len() < 3);
            is_name &= spelled.is_some();
            spelled.unwrap_or_else(|| word.to_owned())
        });
        Vec::from_iter(words).join(" ")
    }

    /// The document's phrase. If it capitalises every word, only names and acronyms keep their capitals.
    pub fn without_title_case(&self, phrase: &str) -> String {
        if phrase
            .split(' ')
            .any(|word| word.starts_with(char::is_lowercase))
        {
            let words = phrase.split(' ').map(|word| {
                naming::acronym(&word.to_ascii_lowercase())
                    .filter(|_| !has_inner_capital(word))
                    .unwrap_or(word.to_owned())
            });
            return Vec::from_iter(words).join(" ");
        }
        let usual = self.words(&phrase.to_ascii_lowercase().replace(' ', "_"));
        let words = phrase.split(' ').zip(usual.split(' '));
        let kept = words.map(|(own, usual)| if has_inner_capital(own) { own } else { usual });
        Vec::from_iter(kept).join(" ")
    }

    fn spelled(&self, word: &str) -> Option<String> {
        let plural = || Some(format!("{}s", self.spellings.get(word.strip_suffix('s')?)?));
        let own = self.spellings.get(word).map(|one| (*one).to_owned());
        own.clone()
            .filter(|one| has_inner_capital(one))
            .or_else(|| naming::acronym(word))
            .or(own)
            .or_else(plural)
    }
}

/// "Redocly Museum" for the title "Redocly Museum API": the vendor and one more name.
fn product<'t>(title: &'t str, vendor: &str) -> Option<&'t str> {
    let product = title.strip_suffix(" API")?;
    let name = product.strip_prefix(vendor)?.strip_prefix(' ')?;
    let mut letters = name.chars();
    let is_name =
        letters.next()?.is_ascii_uppercase() && letters.all(|one| one.is_ascii_lowercase());
    (is_name && !is_listed(&name.to_ascii_lowercase(), NAMELESS)).then_some(product)
}

pub fn capitalised(text: &str) -> String {
    let mut text = text.to_owned();
    text.get_mut(..1).map(str::make_ascii_uppercase);
    text
}

fn has_inner_capital(word: &str) -> bool {
    word.bytes().skip(1).any(|one| one.is_ascii_uppercase())
}

/// `XAA` of `XAAAccessProfile`.
fn leading_acronym(word: &str) -> Option<&str> {
    let capitals = word.bytes().take_while(u8::is_ascii_uppercase).count();
    (capitals > 3 && word.len() > capitals + 1).then(|| &word[..capitals - 1])
}

/// The most frequent spelling of each word inside the sentences about attributes, unless that is in lower case.
fn spellings(provider: &Provider) -> BTreeMap<&str, &str> {
    let types = provider
        .resources
        .keys()
        .chain(provider.data_sources.keys());
    let wanted = HashSet::<&str>::from_iter(types.flat_map(|name| name.split(['_', '-'])));
    let attributes = provider
        .resources
        .values()
        .flat_map(|one| one.attributes.values());
    let descriptions = HashSet::<&str>::from_iter(attributes.map(|one| one.description.as_str()));
    let sentences = descriptions
        .into_iter()
        .flat_map(|one| one.split(['.', '\n']));
    let inside = sentences.flat_map(|one| {
        // After a dash or a colon, a capital begins a label.
        let pairs = one
            .split_ascii_whitespace()
            .zip(one.split_ascii_whitespace().skip(1));
        pairs
            .filter(|(before, word)| {
                before.ends_with(char::is_alphabetic) || has_inner_capital(word)
            })
            .map(|(_, word)| word)
    });
    // Titles capitalise every word, so only their inner capitals count.
    let titles = provider
        .resources
        .values()
        .flat_map(|one| one.description.split_ascii_whitespace());
    let titles = titles.chain(
        provider
            .pages
            .values()
            .flat_map(|page| page.category.split(' ')),
    );
    let titles = titles
        .flat_map(|word| [Some(word), leading_acronym(word)])
        .flatten();
    let mut counts: HashMap<&str, usize> = HashMap::new();
    for word in inside.chain(titles.filter(|word| has_inner_capital(word))) {
        *counts.entry(word.trim_end_matches([',', '.'])).or_default() += 1;
    }
    let mut by_word: BTreeMap<&str, Vec<(usize, &str)>> = BTreeMap::new();
    for (spelled, count) in counts {
        if let Some(word) = wanted
            .get(spelled.to_ascii_lowercase().as_str())
            .filter(|word| word.len() > 1)
        {
            by_word.entry(word).or_default().push((count, spelled));
        }
    }
    let best = by_word.into_iter().filter_map(|(word, all)| {
        let (count, spelled) = all.iter().max()?;
        // An ordinary noun is often capitalised too, and a proper noun is never written in lower case.
        let is_proper = *count > 2 && all.iter().all(|(_, one)| *one != word);
        (has_inner_capital(spelled) || is_proper).then_some((word, *spelled))
    });
    best.into_map()
}
