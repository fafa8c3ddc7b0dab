//! Collects the document's own terms for its objects from schema names, operation ids, summaries and tags. `names` uses
//! them to spell type names.

use super::{Proposal, path};
use crate::lexicon::{nouns, references};
use crate::naming;
use crate::openapi::Api;
use gen_search::words::{local_id, singulars};
use std::collections::BTreeMap;
use tfsdk_conventions::is_listed;

/// The compounds in the names of the document's schemas: `configmap` is `config_map`. Also the abbreviations
/// that its summaries write out.
pub struct Vocabulary(BTreeMap<String, String>);

impl Vocabulary {
    pub fn of(api: &Api, proposals: &[Proposal]) -> Self {
        let mut compounds = BTreeMap::new();
        let creatable = proposals.iter().filter(|one| one.create.is_some());
        for name in creatable.filter_map(|one| schema_name(api, one)) {
            let words = singulars(&name);
            let runs = (2..=5).flat_map(|length| words.windows(length));
            for run in runs.filter(|run| run.last().is_some_and(|last| last.len() > 2)) {
                if !is_listed(&run.concat(), nouns::COMPOUNDS) {
                    compounds.entry(run.concat()).or_insert(run.join("_"));
                }
            }
        }
        for (short, long) in nouns::TYPE_ABBREVIATIONS {
            let mut summaries = api.operations.iter().map(|one| one.summary.to_lowercase());
            if summaries.any(|summary| summary.contains(&long[..long.len() - 1])) {
                compounds.insert(short.to_owned(), long.to_owned());
            }
        }
        Self(compounds)
    }

    /// A singular path segment with its compounds split and its abbreviations written out.
    pub fn spell(&self, segment: &str) -> String {
        let spelled = segment
            .split('_')
            .map(|word| self.0.get(word).map_or(word, String::as_str));
        Vec::from_iter(spelled).join("_")
    }
}

/// The name of the object's schema, without a package.
fn schema_name(api: &Api, proposal: &Proposal) -> Option<String> {
    let name = qualified_schema_name(api, proposal)?;
    name.rsplit('.').next().map(str::to_owned)
}

fn qualified_schema_name(api: &Api, proposal: &Proposal) -> Option<String> {
    let response = api.operations[proposal.read.or(proposal.create)?].success()?;
    let noun = super::names::noun_of(path(api, proposal));
    let (_, object) = super::unwrap(api, response, &noun.as_str().into());
    api.schema(&object).name()
}

/// Whether the name of the object's schema or the summary of its create has a word of `module`, or both are missing.
pub fn may_mention(api: &Api, proposal: &Proposal, module: &str) -> bool {
    let summary = proposal
        .create
        .map(|create| &api.operations[create].summary);
    let texts = qualified_schema_name(api, proposal)
        .into_iter()
        .chain(summary.cloned());
    let said = texts
        .flat_map(|text| singulars(&text))
        .collect::<Vec<_>>()
        .concat();
    said.is_empty()
        || module
            .split('_')
            .any(|word| said.contains(&naming::singular(word)))
}

fn has_run(source: &[String], phrase: &[&str]) -> bool {
    source.windows(phrase.len().max(1)).any(|run| run == phrase)
}

/// The words, in the singular, of one object's schema name and of its create's summary, id and tag.
#[derive(Default)]
pub struct Evidence {
    schema: Vec<String>,
    summary: Vec<String>,
    id: Vec<String>,
    tag: Vec<String>,
}

impl Evidence {
    pub fn of(api: &Api, proposal: &Proposal, create: usize) -> Self {
        let create = &api.operations[create];
        Self {
            schema: singulars(&schema_name(api, proposal).unwrap_or_default()),
            summary: singulars(&create.summary),
            id: singulars(local_id(create)),
            tag: singulars(create.tags.first().map_or("", String::as_str)),
        }
    }

    fn sources(&self) -> [&[String]; 4] {
        [&self.schema, &self.summary, &self.id, &self.tag]
    }

    pub fn has(&self, word: &str) -> bool {
        self.mentions(&[word]) > 0
    }

    /// How many of the sources have these words in a row.
    pub fn mentions(&self, phrase: &[&str]) -> usize {
        self.sources()
            .into_iter()
            .filter(|source| has_run(source, phrase))
            .count()
    }

    /// The words that `compound` consists of in a summary or a schema name.
    pub fn split(&self, compound: &str) -> Option<String> {
        let sources = [&self.summary, &self.schema].into_iter();
        let mut runs = sources.flat_map(|source| (2..=4).flat_map(|length| source.windows(length)));
        let is_split =
            |run: &&[String]| run.iter().all(|word| word.len() > 2) && run.concat() == compound;
        let run = runs
            .find(is_split)
            .filter(|_| !is_listed(compound, nouns::COMPOUNDS))?;
        Some(run.join("_"))
    }

    /// The name of the schema and the tag, without the fillers around them.
    pub fn terms(&self) -> impl Iterator<Item = Vec<&str>> {
        [&self.schema, &self.tag].into_iter().filter_map(|source| {
            let is_meaningful = |word: &String| !is_listed(word, nouns::FILLERS);
            let term = &source[source.iter().position(is_meaningful)?
                ..=source.iter().rposition(is_meaningful)?];
            term.iter()
                .all(is_meaningful)
                .then(|| term.iter().map(String::as_str).collect())
        })
    }

    /// Whether the summary or the operation id has these words in a row.
    pub fn is_in_operation(&self, phrase: &[&str]) -> bool {
        has_run(&self.summary, phrase) || has_run(&self.id, phrase)
    }

    /// Takes the name of the request's schema where the response's has none.
    pub fn or_request(mut self, api: &Api, create: usize) -> Self {
        let body = gen_search::field::request(&api.operations[create]);
        if let Some(name) = body
            .filter(|_| self.schema.is_empty())
            .and_then(|body| api.schema(body).name())
        {
            self.schema = singulars(name.rsplit('.').next().unwrap_or_default());
        }
        self
    }

    pub fn attaches(&self) -> bool {
        self.summary
            .iter()
            .chain(&self.id)
            .any(|word| word == "attach")
    }

    pub fn is_schema(&self, noun: &str) -> bool {
        self.schema.join("_") == noun
    }

    /// Whether the schema's name is `noun` and at most a suffix such as `Dto`.
    pub fn is_schema_of(&self, noun: &str) -> bool {
        let mut words = self.schema.clone();
        words.pop_if(|last| is_listed(last, references::OWN_SCHEMA_SUFFIXES));
        words.join("_") == noun
    }

    pub fn is_tag(&self, word: &str) -> bool {
        self.tag.join("_") == word
    }

    /// A fuller name for a noun of one word: `feature_flag` for `flag`, `pull_request` for `pull`.
    /// The words in `known` are in the path already.
    pub fn phrase(&self, noun: &str, known: &[&str]) -> Option<String> {
        let is_compound = |word: &String| *word == format!("web{noun}");
        if let Some(compound) = self
            .sources()
            .into_iter()
            .flatten()
            .find(|word| is_compound(word))
        {
            return Some(compound.clone());
        }
        let is_new = |word: &&String| {
            let is_known = known
                .iter()
                .any(|one| one.split('_').any(|term| term == *word));
            !is_known && word.len() > 1 && word.chars().all(|one| one.is_ascii_lowercase())
        };
        let has = |source: &[String], pair: &[String]| source.windows(2).any(|term| term == pair);
        // Generated operation ids and summaries repeat each other, and a tag may name a whole product.
        let is_agreed = |pair: &&[String]| {
            let [schema, summary, id, tag] = self.sources().map(|source| has(source, pair));
            summary && (schema || tag || id) || schema && (id || tag)
        };
        let pairs = self.summary.windows(2).chain(self.schema.windows(2));
        let mut pairs = pairs.filter(is_agreed);
        let found = pairs.find(|pair| match pair {
            [before, term] if term == noun => is_new(&before) && !is_listed(before, nouns::FILLERS),
            // A following word counts only if the schema's name starts with the pair and the summary has it too.
            [term, after] if term == noun => {
                is_new(&after) && self.schema.starts_with(pair) && has(&self.summary, pair)
            }
            _ => false,
        });
        found.map(|pair| pair.join("_"))
    }
}
