//! Keeps regenerated types compatible with the previous model, the *lock* (`model.yaml`): a type stays as it is while
//! the document allows that. The precedence is: the mapping, the lock, inference. No rule of inference knows about
//! this.
//!
//! 1. `spelling` recognises the names that the document has only changed.
//! 2. `operations` gives each proposal its locked operations, below the mapping's entry.
//! 3. `resource` lowers the resource. If its envelopes differ, it lowers it again with the locked ones.
//! 4. `resource::merge`, `attribute` and `data_source` pair the locked attributes with the inferred ones, and merge
//!    them. `entry` and `attribute::stated` determine which decisions belong to the mapping.
//! 5. `fit` checks the result against the document, and repeats the merge without the decisions that no longer work.
//!
//! `place` and [`crate::fit`] look things up in the document; the lock has no copy of the old one.
//!
//! A type that equals its locked form skips the merge, and the lock's descriptions are read only once a type differs. A
//! merge that fails [`crate::check`] gives way to inference. `evolve::offers` reports what `--update` would change.

mod attribute;
pub mod data_source;
mod demands;
mod entry;
mod fit;
pub mod invocation;
mod new_scopes;
pub mod operations;
mod place;
pub mod removed;
mod request;
pub mod resource;
pub mod spelling;

pub use body::{Body, is_sent, request_location};
pub use entry::{is_ignored, record};
pub use index::Index;
pub use place::Place;

use crate::fit::{body, index, requirements};
use crate::mapping::Mapping;
use crate::model::{Action, DataSource, Ephemeral, Provider, Resource};
use crate::openapi::Api;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The previous model.
#[derive(Clone, Copy)]
pub struct Previous<'a> {
    /// It may lack descriptions and the reasons of nested attributes.
    pub model: &'a Provider,
    pub file: Option<&'a dyn ModelFile>,
    /// The types of `--update`. An empty name stands for all.
    pub updates: &'a [String],
    /// Whether the run only shows what would change, so that nothing stops it.
    pub is_preview: bool,
}

/// Reads the whole model, which only a type that differs needs.
pub trait ModelFile {
    fn whole(&self) -> Option<&Provider>;
}

impl<'a> Previous<'a> {
    fn whole(self) -> &'a Provider {
        self.file.and_then(ModelFile::whole).unwrap_or(self.model)
    }
}

/// What inference gives for the types that the lock has kept, by their names without the prefix.
#[derive(Debug, Default)]
pub struct Inferred {
    pub resources: BTreeMap<String, Resource>,
    /// `None` if it gives none.
    pub data_sources: BTreeMap<String, Option<DataSource>>,
    pub actions: BTreeMap<String, Action>,
    pub ephemeral: BTreeMap<String, Ephemeral>,
}

impl Inferred {
    pub fn is_empty(&self) -> bool {
        self.resources.is_empty()
            && self.data_sources.is_empty()
            && self.actions.is_empty()
            && self.ephemeral.is_empty()
    }
}

/// The lock while a provider is lowered. The default keeps nothing.
#[derive(Default)]
pub struct Locked<'a> {
    previous: Option<Previous<'a>>,
    index: Index,
    contested: RefCell<BTreeSet<String>>,
    pub inferred: RefCell<Inferred>,
}

impl<'a> Locked<'a> {
    /// The lock is ignored if it was written for another mapping version.
    pub fn new(api: &Api, mapping: &Mapping, previous: Option<Previous<'a>>) -> Self {
        let version = mapping.version.unwrap_or_default().recorded();
        let previous = previous.filter(|one| one.model.mapping_version == version);
        Self {
            index: previous.map(|_| Index::new(api)).unwrap_or_default(),
            previous,
            contested: RefCell::default(),
            inferred: RefCell::default(),
        }
    }

    pub fn keeps_any(&self) -> bool {
        self.previous.is_some()
    }

    /// Whether the type differs from its locked form, so that a mapping key may be needed to overrule the lock.
    pub fn is_contested(&self, name: &str) -> bool {
        self.contested.borrow().contains(name)
    }

    /// Whether `--update` names the type, whose `name` has no prefix.
    fn is_updated(&self, name: &str) -> bool {
        self.previous.is_some_and(|previous| {
            let full = format!("{}_{name}", previous.model.name);
            let mut updates = previous.updates.iter();
            updates.any(|one| one.is_empty() || one == name || *one == full)
        })
    }

    /// The locked version of a type, unless `is_same` holds for it or `--update` names it. Records it as contested.
    fn differing<T>(
        &self,
        name: &str,
        types: fn(&Provider) -> &BTreeMap<String, T>,
        is_same: impl FnOnce(&T) -> bool,
    ) -> Option<&'a T> {
        let previous = self.previous.filter(|_| !self.is_updated(name))?;
        let type_name = format!("{}_{name}", previous.model.name);
        let differs = !is_same(types(previous.model).get(&type_name)?);
        self.contested
            .borrow_mut()
            .extend(differs.then(|| name.to_owned()));
        differs.then(|| types(previous.whole()).get(&type_name))?
    }
}

fn without_prefix<'n>(provider: &Provider, type_name: &'n str) -> &'n str {
    let rest = type_name.strip_prefix(provider.name.as_str());
    rest.and_then(|rest| rest.strip_prefix('_'))
        .unwrap_or(type_name)
}
