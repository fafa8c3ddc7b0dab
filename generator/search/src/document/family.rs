//! A [`Family`] is what one search tests: a create, and the operations that may read, update and delete its objects.

use super::Operation;
use gen_model::naming;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::id;

/// The candidate operations for each lifecycle step of one resource type, the likeliest first.
#[derive(Clone, Debug)]
pub struct Family {
    pub create: Operation,
    /// Single-object reads and lists.
    pub reads: Vec<Operation>,
    pub updates: Vec<Operation>,
    pub deletes: Vec<Operation>,
    /// The words of the create's path, without its verb.
    pub topic: Vec<String>,
    /// The indexes of operations that win a tie.
    pub(super) preferred: Vec<usize>,
    /// The stems of the names under which reads and deletes take a key, computed on first use.
    pub(super) key_stems: std::sync::OnceLock<Vec<String>>,
    /// See [`Family::unwrap_rows`].
    pub(crate) unwraps_rows: bool,
}

/// A folded name in the singular and without the noun as a prefix: `id` for `petids`, and empty for `pets`.
pub(super) fn stem(name: &str, noun: &str) -> String {
    // An irregular plural begins like its noun, and is slow to form.
    let may_have_noun = name.as_bytes().first() == noun.as_bytes().first();
    let rest = may_have_noun.then(|| {
        name.strip_prefix(&naming::plural(noun))
            .or(name.strip_prefix(noun))
    });
    let rest = rest.flatten().unwrap_or(name);
    rest.strip_suffix('s').unwrap_or(rest).to_owned()
}

pub(super) fn is_id(stem: &str) -> bool {
    stem.is_empty() || id::OPAQUE.contains(&stem)
}

impl Family {
    /// The path parameter of the create that names the new object.
    pub fn own_parameter(&self) -> Option<&str> {
        self.create.wording.last_parameter.as_deref()
    }

    /// Whether the create's request body has an id for the object.
    pub fn takes_id(&self) -> bool {
        let home = self.create.main_object();
        self.create
            .body()
            .any(|one| one.parent() == home && self.names_id(&one.name))
    }

    pub(crate) fn noun(&self) -> &str {
        self.topic.last().map_or("", String::as_str)
    }

    /// A folded name without the noun before it.
    pub(crate) fn stem(&self, name: &str) -> String {
        stem(name, self.noun())
    }

    /// Whether a folded name says that a value is the object's own id.
    pub(crate) fn names_id(&self, name: &str) -> bool {
        is_id(&self.stem(name))
    }

    /// Whether a folded name is usual for the object's own id or name.
    pub(crate) fn may_name_key(&self, name: &str) -> bool {
        self.names_id(name) || id::KEYS.contains(&self.stem(name).as_str())
    }

    /// Whether an object of the create could be read and deleted again.
    pub fn is_complete(&self) -> bool {
        let is_usable = |read: &Operation| self.may_list(read) || self.takes_key(read);
        !self.deletes.is_empty() && self.reads.iter().any(is_usable)
    }

    /// Lets the operations with these indexes be tried first, and be kept if they work.
    pub fn prefer(&mut self, indexes: Vec<usize>) {
        for all in [&mut self.reads, &mut self.updates, &mut self.deletes] {
            all.order_by_key(|one| !indexes.contains(&one.index));
        }
        self.preferred = indexes;
    }

    /// Lets the search find an object that each list element wraps, as in `rows.*.entry`. Inference does without
    /// that, because no server confirms its result.
    pub fn unwrap_rows(&mut self) {
        self.unwraps_rows = true;
    }

    pub(crate) fn prefers(&self, operation: &Operation) -> bool {
        self.preferred.contains(&operation.index)
    }

    /// All its operations, each once.
    pub fn operations(&self) -> impl Iterator<Item = &Operation> {
        let others = self.reads.iter().chain(&self.updates).chain(&self.deletes);
        std::iter::once(&self.create).chain(others.filter(|one| one.index != self.create.index))
    }
}
