//! Decides which release a provider behaves as where 0.1.5 and 0.1.6 conflict. `replay::conflicts` finds those places.
//!
//! The locks of both name no release, so only the mapping can decide. Until it does, the provider behaves as 0.1.6, each
//! new lock keeps the question open, and `gen provider` and `gen diff` ask it.

use super::Lock;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::Mapping;
use crate::model::{BehavesAs, Provider};
use crate::replay::conflicts::{self, Conflict};
use tfsdk_conventions::suggestion::Suggestion;

pub(super) fn decide(model: &mut Provider, mapping: &Mapping, lock: &Lock, sink: &mut Sink) {
    if let Some(stated) = mapping.provider.hooks.behaves_as {
        model.extensions.behaves_as = (stated == BehavesAs::Release015).then_some(stated);
        return;
    }
    let Some(previous) = lock.previous() else {
        return;
    };
    let open = inherited(previous, model);
    if open.is_empty() {
        return;
    }
    model.extensions.behaves_as = Some(BehavesAs::Undecided);
    // `gen diff` has them in its result.
    if !lock.is_preview {
        for conflict in open {
            let note = Diagnostic::note(Code::BreakingChange, conflict.sentence());
            sink.push(note.help(release_lines()));
        }
    }
}

/// The places in `new` whose behaviour may differ from that in `old`, although the two models are the same there.
pub fn undecided(old: &Provider, new: &Provider) -> Vec<Conflict> {
    if !is_undecided(new) {
        return Vec::new();
    }
    inherited(old, new)
}

/// The mapping line for each meaning.
pub fn release_lines() -> String {
    let line = |release: &str| Suggestion::at(["provider"]).set("behaves_as", release);
    format!(
        "write {} if the mapping was written for 0.1.5, or {} if for 0.1.6",
        line("0.1.5"),
        line("0.1.6")
    )
}

fn is_undecided(model: &Provider) -> bool {
    model.extensions.behaves_as == Some(BehavesAs::Undecided)
}

/// A place that the lock lacks was written for the present release.
fn inherited(previous: &Provider, model: &Provider) -> Vec<Conflict> {
    if !is_undecided(previous) {
        return Vec::new();
    }
    let earlier = conflicts::of(previous);
    let mut all = conflicts::of(model);
    all.retain(|conflict| earlier.iter().any(|other| other.continues_as(conflict)));
    all
}
