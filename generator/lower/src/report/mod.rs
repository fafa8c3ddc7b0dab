//! Relates a model to the document and the mapping that it was built from, for `gen explain` and `gen coverage`.

mod coverage;
mod entity;
mod explain;
mod summary;

pub use coverage::{Counts, Coverage, Operation, Status, Use};
pub use explain::{Explanation, Unknown, explain};

use crate::diagnostic::{Diagnostic, harmless};
use crate::mapping::Mapping;
use crate::model::{self, Provider};
use crate::openapi::{self, Api};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A model together with its inputs.
#[derive(Debug)]
pub struct Analysis {
    pub api: Api,
    pub mapping: Mapping,
    pub model: Provider,
    /// `None` if the model has all types.
    pub partial: Option<Partial>,
    /// Indexes of the document's operations, by method and path as the model spells them.
    operations: BTreeMap<(model::Method, String), Vec<usize>>,
    pub(crate) proposed: Rc<crate::lower::Proposed>,
    /// The lock and the names under which a repair is tried.
    pub(crate) inputs: crate::Inputs,
    /// The diagnostics about single types, also those that the mapping dismisses.
    pub(crate) warned: Vec<Diagnostic>,
}

/// What a model covers that was lowered for a command about a few resources.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partial {
    /// The type names of those resources. Their sheets and questions are those of the whole provider.
    pub subjects: BTreeSet<String>,
    /// The proposals that were not lowered.
    pub(crate) left_out: BTreeSet<String>,
}

impl Analysis {
    pub fn new(api: Api, mapping: Mapping, model: Provider) -> Self {
        let mut operations = BTreeMap::<_, Vec<usize>>::new();
        for (index, operation) in api.operations.iter().enumerate() {
            operations
                .entry(crate::lower::spelled(operation))
                .or_default()
                .push(index);
        }
        Self {
            api,
            mapping,
            model,
            partial: None,
            operations,
            proposed: Default::default(),
            inputs: Default::default(),
            warned: Vec::new(),
        }
    }

    /// Its proposals, if they fit `api`: an entry may add an operation, and proposals refer to operations by index.
    pub(crate) fn proposals_for(&self, api: &Api) -> Rc<crate::lower::Proposed> {
        match api.operations.len() == self.api.operations.len() {
            true => self.proposed.clone(),
            false => Rc::default(),
        }
    }

    /// The data sources that the mapping could add, by name.
    pub fn opt_in_data_sources(&self) -> Vec<(String, &openapi::Operation)> {
        let all = crate::lower::opt_in_data_sources(&self.api, &self.mapping, &self.model);
        let entry = |(name, index): (String, usize)| (name, &self.api.operations[index]);
        all.into_iter().map(entry).collect()
    }

    /// The indexes of the document's operations for `call`; several if their paths differ only in a `#variant` suffix.
    fn indexes(&self, call: &model::Operation) -> &[usize] {
        let found = self.operations.get(&(call.method, call.path.clone()));
        found.map_or(&[], Vec::as_slice)
    }

    /// The document's operations with one of `methods` whose path, as the model spells it, starts with `prefix`.
    pub fn operations_from(
        &self,
        methods: &[model::Method],
        prefix: &str,
    ) -> Vec<&openapi::Operation> {
        let mut indexes = Vec::new();
        for method in methods {
            let later = self.operations.range((*method, prefix.to_owned())..);
            let below =
                later.take_while(|((own, path), _)| own == method && path.starts_with(prefix));
            indexes.extend(below.flat_map(|(_, all)| all.iter().copied()));
        }
        indexes.sort_unstable();
        indexes
            .into_iter()
            .map(|index: usize| &self.api.operations[index])
            .collect()
    }

    /// The operation of the document that `call` stands for.
    pub fn documented(&self, call: &model::Operation) -> Option<&openapi::Operation> {
        self.indexes(call)
            .first()
            .map(|index| &self.api.operations[*index])
    }

    /// The index of the operation that `call` stands for.
    pub fn index_of(&self, call: &model::Operation) -> Option<usize> {
        self.indexes(call).first().copied()
    }

    /// Whether the mapping's `ignore` names the operation.
    pub fn is_ignored(&self, operation: &openapi::Operation) -> bool {
        let mut entries = self.mapping.ignore.iter();
        entries.any(|entry| crate::lower::means(&entry.value, operation))
    }

    /// The model with the further lists by which `gen import` finds objects.
    pub fn model_for_import(&self) -> Provider {
        let mut model = self.model.clone();
        let documented = |call: &model::Operation| self.documented(call);
        crate::lower::add_import_lists(&self.api, &self.mapping, &mut model, documented);
        model
    }

    /// Whether the document gives the elements of the list the schema of the read.
    pub fn lists_what_it_reads(&self, resource: &model::Resource) -> bool {
        use crate::infer::json_pointer::{normalize, schema_at};
        let schema = |call: &Option<model::Operation>, below: &str| {
            let call = call.as_ref()?;
            let pointer = match call.unwraps.as_str() {
                "" => String::new(),
                unwraps => normalize(unwraps),
            };
            let found = schema_at(
                &self.api,
                self.documented(call)?.success()?,
                &(pointer + below),
            )?;
            Some(self.api.schema(&found).position.clone())
        };
        let read = schema(&resource.operations.read, "");
        read.is_some() && read == schema(&resource.operations.list, "/0")
    }

    /// A type name without the provider's prefix, as the mapping has it.
    pub fn short<'a>(&self, type_name: &'a str) -> &'a str {
        let rest = type_name.strip_prefix(&self.model.name);
        rest.and_then(|rest| rest.strip_prefix('_'))
            .unwrap_or(type_name)
    }
}

/// `text` on one line, with control characters escaped.
pub fn one_line(text: &str) -> String {
    harmless(&text.split_whitespace().collect::<Vec<_>>().join(" "))
}
