//! Collects the resources without a delete operation, and reports them in one warning.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::model::Provider;
use crate::source::Position;
use std::cell::RefCell;
use std::collections::BTreeMap;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// How many resources get a source excerpt; the others are only named.
const MAX_LABELS: usize = 5;

/// The resources without a delete operation, each with the location of its create.
#[derive(Debug, Default)]
pub struct WithoutDelete {
    creates: RefCell<BTreeMap<String, Position>>,
    /// A suggested value for the mapping's `delete`, where some operation seems to delete the object.
    deletes: RefCell<BTreeMap<String, Value>>,
}

impl WithoutDelete {
    /// Records that `resource` has no delete operation.
    pub fn note(&self, resource: &str, create: &Position) {
        let mut known = self.creates.borrow_mut();
        known.insert(resource.to_owned(), create.clone());
    }

    pub fn suggest(&self, resource: &str, delete: Value) {
        self.deletes
            .borrow_mut()
            .insert(resource.to_owned(), delete);
    }

    /// Warns of the recorded resources that the provider has, and forgets all.
    pub fn report(&self, provider: &Provider, sink: &mut Sink) {
        let all = self.creates.take().into_iter();
        let is_generated = |name: &String| {
            let type_name = format!("{}_{name}", provider.name);
            provider.resources.contains_key(&type_name)
        };
        let all: Vec<(String, Position)> = all.filter(|(name, _)| is_generated(name)).collect();
        let Some((first, _)) = all.first() else {
            return;
        };
        let message = match all.len() {
            1 => format!(
                "no operation deletes `{first}`, so `terraform destroy` only removes it from the \
                 state"
            ),
            count => format!(
                "{count} resources have no delete operation, so `terraform destroy` only removes \
                 them \
                 from the state"
            ),
        };
        let mut warning = Diagnostic::warning(Code::NoDelete, message);
        warning.subjects = all.iter().map(|(name, _)| name.clone()).collect();
        for (name, create) in all.iter().take(MAX_LABELS) {
            let label = match all.len() {
                1 => "objects created here are never deleted".to_owned(),
                _ => format!("`{name}` objects created here are never deleted"),
            };
            warning = warning.at(create, label);
        }
        let deletes = self.deletes.take();
        let entry = |name: &str| {
            Suggestion::resource(provider.entry_of(&format!("{}_{name}", provider.name)))
        };
        let lines = all.iter().filter_map(|(name, _)| {
            let line = entry(name).set("delete", deletes.get(name)?.clone());
            Some(line.to_string())
        });
        let mut lines = Vec::from_iter(lines.take(MAX_LABELS));
        lines.dedup();
        let lines = lines.join(" and ");
        let forget = entry(first).set("on_destroy", "forget");
        let mut help = match lines.is_empty() {
            true => format!(
                "if that is intended, write {forget} in the mapping; otherwise name the operation \
                 under `delete`"
            ),
            false => format!(
                "the document has an operation that may do it: write {lines} in the mapping; to \
                 leave the objects, write {forget}"
            ),
        };
        if let Some(others) = all.get(MAX_LABELS..).filter(|others| !others.is_empty()) {
            let others: Vec<String> = others.iter().map(|(name, _)| format!("`{name}`")).collect();
            help.push_str(&format!("; also affected: {}", others.join(", ")));
        }
        sink.push(warning.help(help));
    }
}
