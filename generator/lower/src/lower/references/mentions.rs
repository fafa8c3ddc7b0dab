//! Picks the proposals that some resources may refer to, so that a command about those need not lower all types.
//!
//! For `rack` with the argument `tenant_id`, those are `tenant` and `tenant_group`, but not `circuit`.

use super::schemas;
use super::sites::{Name, Site};
use crate::infer::Proposal;
use crate::lower::locked::Index;
use crate::model::data::StatedReference;
use crate::model::reference::may_refer;
use crate::model::{Provider, Reason};
use crate::naming::{self, fold};
use crate::openapi::Api;
use std::collections::BTreeSet;
use tfsdk_conventions::id;

#[derive(Default)]
pub struct Mentions {
    /// Folded, and in the singular.
    words: BTreeSet<String>,
    /// What the schemas of referenced objects stand for.
    entities: Vec<String>,
    /// The paths of the reads with a query, which may be those of other types too.
    reads: BTreeSet<String>,
}

impl Mentions {
    /// Those of all resources of the model.
    pub fn of(api: &Api, provider: &Provider) -> Self {
        let (mut mentions, index) = (Self::default(), Index::new(api));
        for resource in provider.resources.values() {
            for site in Site::all(&resource.attributes) {
                if site.is_argument && may_refer(site.attribute) {
                    mentions.add_name(&Name::of(&site));
                }
            }
            for stated in Reason::all::<StatedReference<'_>>(&resource.reasons) {
                let type_name = stated.target.and_then(|target| target.split('.').next());
                mentions.words.extend(type_name.map(last_word));
            }
            let entities = schemas::referenced_entities(api, &index, resource);
            mentions.entities.extend(entities);
            let reads = resource.operations.read.iter();
            let with_query = reads.filter(|read| !read.query.is_empty());
            mentions
                .reads
                .extend(with_query.map(|read| read.path.clone()));
        }
        mentions
    }

    fn add_name(&mut self, name: &Name) {
        let stem = name.stem();
        if id::OPAQUE.contains(&stem) || id::NATURAL.contains(&stem) {
            return;
        }
        let without_name = stem.strip_suffix("name").unwrap_or(stem);
        let words = [last_word(stem), fold(without_name), fold(&name.whole)];
        self.words.extend(words);
    }

    /// Whether a word of its name, or the end of one of its paths, is mentioned.
    pub fn may_mean(&self, api: &Api, proposal: &Proposal) -> bool {
        let is_mentioned = |word: &str| self.words.contains(&naming::singular(&fold(word)));
        let ends_in_mention = |index: usize| {
            let path: &str = &api.operations[index].path;
            let mut last = path.trim_end_matches('/').rsplit('/').take(2);
            self.reads.contains(path) || last.any(is_mentioned)
        };
        let noun = last_word(&proposal.name);
        proposal.name.split('_').any(is_mentioned)
            || proposal.operations().any(ends_in_mention)
            || self.entities.iter().any(|entity| entity.ends_with(&noun))
    }
}

fn last_word(name: &str) -> String {
    naming::singular(name.rsplit('_').next().unwrap_or(name))
}
