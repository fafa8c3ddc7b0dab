//! Keeps a regenerated provider compatible with the previous model, the *lock* (`model.yaml`): a type stays as it is while
//! the document allows that. The mapping takes precedence over the lock, and the lock over inference.
//!
//! ```text
//! locked      team {title: string, tags: list}
//! inferred    team {name: string, tags: set, colour: string}      `name` and `title` are the same property
//! merged      team {title: string, tags: list, colour: string}
//! ```
//!
//! | Question, in the order of a run | Modules |
//! | --- | --- |
//! | Which names has the document only respelled? | `spelling` |
//! | Which operations does a resource keep? | `operations` |
//! | Which mapping keys have changed, and so overrule the lock? | `entry` |
//! | Do users write the numbers of an enum, or names? | `value_names`; `stated_values` for those in the mapping |
//! | How is a type merged? | `resource`, `data_source`, `invocation` (actions and ephemeral resources) |
//! | How are its attributes and requests merged? | `attribute`, `request`, `role` |
//! | Does the document still have an attribute's property? | `place` |
//! | Does the merged type fit the document? | `fit` |
//! | Which changes of the API must the author hear of? | `api_changes` |
//!
//! | Term | Meaning |
//! | --- | --- |
//! | locked, inferred, merged | As the lock has it; as the current document and mapping give it without a lock; the result |
//! | type | A resource, data source, action or ephemeral resource. Its `name` is `team`, its `type_name` `acme_team` |
//! | entry | A type's part of the mapping, such as `resources.team` |
//! | address | The dotted Terraform path of an attribute, such as `disk.size`. Its `wire` is its property in responses |
//! | call | A request of the model. The *documented* operation is its counterpart in the document |
//! | envelope | The property around the object: a call's `wraps` in the request, its `unwraps` in the response |
//! | key | The attributes that identify a resource's object (`Resource::import`) |
//!
//! The lock has no copy of the old document, so every check asks the current one. A type that equals its locked form skips
//! the merge. A merge that fails [`crate::check`] gives way to inference. `evolve::offers` reports what `--update` would
//! change.
//!
//! The provider block has no merge: `provider/server.rs` and `provider/authentication/keeping.rs` keep its endpoint and
//! credentials, and `provider/connection.rs` whether it has `ca_certificate`.

pub mod api_changes;
mod attribute;
pub mod data_source;
mod entry;
mod fit;
pub mod invocation;
pub mod operations;
mod place;
mod request;
pub mod resource;
mod role;
pub mod spelling;
mod stated_values;
pub mod value_names;

pub use body::{Body, is_sent, request_location};
pub use entry::{is_ignored, record};
pub use index::Index;
pub use place::Place;

use crate::fit::{body, index, requirements};
use crate::model::{Action, AttributeMap, DataSource, Ephemeral, Operation, Provider, Resource};
use crate::openapi::Api;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The previous model.
#[derive(Clone, Copy)]
pub struct Previous<'a> {
    /// The lock as it is first read, for speed possibly without descriptions and the reasons of nested attributes.
    pub model: &'a Provider,
    /// Reads the rest on demand.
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
    /// `None` for a data source that only the lock has.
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
pub struct Lock<'a> {
    previous: Option<Previous<'a>>,
    index: Index,
    /// The types that differ from their locked form.
    contested: RefCell<BTreeSet<String>>,
    pub inferred: RefCell<Inferred>,
}

impl<'a> Lock<'a> {
    pub fn new(api: &Api, previous: Option<Previous<'a>>) -> Self {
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

    /// The locked attributes of a resource, unless `--update` names it. `name` has no prefix.
    pub fn attributes_of(&self, name: &str) -> Option<&'a AttributeMap> {
        let model = self.previous?.model;
        let resource = model.resources.get(&format!("{}_{name}", model.name))?;
        (!self.is_updated(name)).then_some(&*resource.attributes)
    }

    /// Whether the document's `path` asks for another key than the locked `call` did. It never does without a lock.
    fn asks_for_other_key(
        &self,
        api: &Api,
        path: &str,
        call: &Operation,
        attributes: &AttributeMap,
    ) -> bool {
        self.previous.is_some_and(|previous| {
            !spelling::paths::other_keys(api, previous.model, call, attributes, path).is_empty()
        })
    }

    /// Whether `--update` names the type, whose `name` has no prefix.
    fn is_updated(&self, name: &str) -> bool {
        self.previous.is_some_and(|previous| {
            let type_name = format!("{}_{name}", previous.model.name);
            let mut updates = previous.updates.iter();
            updates.any(|update| update.is_empty() || update == name || *update == type_name)
        })
    }

    /// The locked version of a type that needs a merge, which is then recorded as contested. `None` if the lock lacks
    /// the type, if `is_same` holds for it, or if `--update` names it. `types` selects its map, such as the resources.
    fn differing<T>(
        &self,
        name: &str,
        types: fn(&Provider) -> &BTreeMap<String, T>,
        is_same: impl FnOnce(&T) -> bool,
    ) -> Option<&'a T> {
        self.differing_from(name, name, types, is_same)
    }

    /// As [`Self::differing`], for a type that the lock has as `locked_name`.
    fn differing_from<T>(
        &self,
        locked_name: &str,
        name: &str,
        types: fn(&Provider) -> &BTreeMap<String, T>,
        is_same: impl FnOnce(&T) -> bool,
    ) -> Option<&'a T> {
        let previous = self.previous?;
        let type_name = format!("{}_{locked_name}", previous.model.name);
        if self.is_updated(name) || is_same(types(previous.model).get(&type_name)?) {
            return None;
        }
        self.contested.borrow_mut().insert(name.to_owned());
        types(previous.whole()).get(&type_name)
    }
}

/// `team` for the type `acme_team` of the provider `acme`.
fn without_prefix<'n>(provider_name: &str, type_name: &'n str) -> &'n str {
    let rest = type_name.strip_prefix(provider_name);
    rest.and_then(|rest| rest.strip_prefix('_'))
        .unwrap_or(type_name)
}
