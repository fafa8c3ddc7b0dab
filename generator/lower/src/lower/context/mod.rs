//! The inputs and shared state of all passes. `trial` lowers a type apart from some of that state.

pub mod relatives;
pub mod skip_reasons;
pub mod trial;
pub mod undeleted;

use self::relatives::Relatives;
use self::skip_reasons::SkipReasons;
use self::undeleted::WithoutDelete;
use crate::audit::Audit;
use crate::infer::Proposal;
use crate::infer::evidence::CollectionDeletes;
use crate::lower::attribute::cache::Objects;
use crate::lower::attribute::scope::{Scope, Updatable};
use crate::lower::overrides::entry;
use crate::lower::overrides::rules::Rules;
use crate::lower::provider::server::Servers;
use crate::lower::reference::operation_index::Calls;
use crate::mapping::{Mapping, OperationMapping, ResourceMapping};
use crate::model::{Attributes, Provider};
use crate::openapi::{Api, Operation};
use crate::source::Position;
use std::rc::Rc;

/// The inputs and collectors that every type of the provider is lowered with.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub api: &'a Api,
    pub mapping: &'a Mapping,
    pub servers: &'a Servers<'a>,
    pub without_delete: &'a WithoutDelete,
    pub collection_deletes: &'a CollectionDeletes,
    pub skip_reasons: &'a SkipReasons,
    pub calls: &'a Calls,
    pub rules: &'a Rules<'a>,
    pub objects: &'a Rc<Objects>,
    /// The selected proposals; empty until they are known.
    pub relatives: &'a Relatives,
    /// Whether the search is comparing proposals. A last resort for the id would hide the better one.
    pub is_pairing: bool,
    /// Present while certain findings hold resources back.
    pub audit: Option<&'a Audit<'a>>,
}

impl<'a> Context<'a> {
    pub fn operation(self, index: Option<usize>) -> Option<&'a Operation> {
        index.map(|index| &self.api.operations[index])
    }

    /// The settings for lowering the attributes of a root object. `open` has the position of its schema, to detect
    /// recursion.
    pub fn scope(self, open: Vec<Position>, noun: &str, entry: Option<&ResourceMapping>) -> Scope {
        Scope {
            open,
            noun: noun.to_owned(),
            collections: self.mapping.defaults.collections,
            overrides: entry::tree_overrides(entry),
            objects: self.objects.clone(),
            ..Scope::default()
        }
    }

    /// Deduplicates nested objects against the types so far. Doing it late would keep thousands of copies in memory.
    pub fn share(self, attributes: &mut Attributes) {
        self.objects.known.borrow_mut().unite(attributes);
    }
}

/// The type being lowered: a proposal (its inferred operations) and its `entry` in the mapping.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    pub context: Context<'a>,
    pub proposal: &'a Proposal,
    pub entry: Option<&'a ResourceMapping>,
}

impl<'a> Subject<'a> {
    /// The entry as the user wrote it. `entry` also has the keys that `assembly::pairing` found.
    pub fn user_entry(self) -> Option<&'a ResourceMapping> {
        match self.proposal.is(crate::model::Fact::Paired) {
            true => self.context.mapping.resources.get(&self.proposal.name),
            false => self.entry,
        }
    }

    /// The name of its entry in the mapping, which need not exist yet.
    pub fn entry_name(self) -> &'a str {
        let split = self
            .proposal
            .reasons
            .iter()
            .find_map(crate::model::Reason::split_entry);
        split.unwrap_or(&self.proposal.name)
    }

    /// The mapping of one operation: `subject.step(|entry| &entry.read)`.
    pub fn step(
        self,
        pick: fn(&ResourceMapping) -> &Option<OperationMapping>,
    ) -> Option<&'a OperationMapping> {
        pick(self.entry?).as_ref()
    }

    /// The scope of a resource whose object has the schema at `root`.
    pub fn scope(self, root: &Position, updatable: Updatable) -> Scope {
        Scope {
            updatable,
            server_defaults: self.context.mapping.defaults.server_defaults,
            ..self
                .context
                .scope(vec![root.clone()], &self.proposal.noun, self.entry)
        }
    }

    pub fn with_entry(self, entry: Option<&'a ResourceMapping>) -> Self {
        Self { entry, ..self }
    }

    pub fn with_proposal(self, proposal: &'a Proposal) -> Self {
        Self { proposal, ..self }
    }

    pub fn type_name(self, provider: &Provider) -> String {
        format!("{}_{}", provider.name, self.proposal.name)
    }
}
