//! Finds the `ignore` entries whose attribute existed under earlier rules, and that today's inference does not make.
//!
//! ```text
//! mapping     attributes: {owner: {ignore: true}}
//! inferred    owner_id
//! ```
//!
//! Such an entry was right, so it gets a warning in place of the error for a misspelling. The model lists it under
//! `skipped`, by which the next run knows it.

use super::Lock;
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, Target};
use crate::lower::ModelFile;
use crate::mapping::Mapping;
use crate::model::{Provider, Skipped};
use crate::source::Position;

const REASON: &str = "the mapping ignores it, and it is no longer inferred";

pub(crate) struct StaleIgnore {
    resource: String,
    address: String,
    position: Position,
}

/// The stale entries among the errors of a lowering, which are in `sink`.
pub(crate) fn find(mapping: &Mapping, lock: &Lock, sink: &Sink) -> Vec<StaleIgnore> {
    let Some(previous) = lock.previous().filter(|_| sink.has_errors()) else {
        return Vec::new();
    };
    let mut all = Vec::new();
    for (resource, entry) in &mapping.resources {
        let ignored = entry.attributes.iter().filter(|(_, one)| one.ignore);
        all.extend(ignored.map(|(address, settings)| StaleIgnore {
            resource: resource.clone(),
            address: address.clone(),
            position: settings.position.clone(),
        }));
    }
    all.retain(|one| one.is_unmatched(sink) && one.was_accepted(lock.whole().unwrap_or(previous)));
    all
}

impl StaleIgnore {
    fn is_unmatched(&self, sink: &Sink) -> bool {
        sink.diagnostics().iter().any(|error| {
            let target = error.labels.first().map(|label| &label.target);
            (error.code, error.severity) == (Code::MappingUnmatched, Severity::Error)
                && matches!(target, Some(Target::Node(position, _)) if *position == self.position)
        })
    }

    fn was_accepted(&self, locked: &Provider) -> bool {
        locked.is_from_earlier_rules() || locked.skipped.contains(&self.skipped(locked))
    }

    fn skipped(&self, model: &Provider) -> Skipped {
        Skipped {
            subject: format!("{}_{}.{}", model.name, self.resource, self.address),
            reason: REASON.to_owned(),
            deliberate: true,
        }
    }

    pub(crate) fn remove_from(&self, mapping: &mut Mapping) {
        if let Some(entry) = mapping.resources.get_mut(&self.resource) {
            entry
                .attributes
                .retain(|address, _| *address != self.address);
        }
    }

    pub(crate) fn report(&self, model: &mut Provider, sink: &mut Sink) {
        let Self {
            resource, address, ..
        } = self;
        let message = format!("`{resource}` no longer has an attribute `{address}` to ignore");
        let help =
            "remove the entry; if `gen diff` shows the property under a new name, ignore that";
        let warning = Diagnostic::warning(Code::MappingUnmatched, message);
        sink.push(warning.at(&self.position, "").help(help));
        let skipped = self.skipped(model);
        model.skipped.push(skipped);
        model.skipped.sort();
    }
}
