//! The adaptations that a script may cause. The writes of other clients are the cause of none.

use super::run::{Script, Step};
use super::server::Trouble;
use super::shape::{Feature, Rewrite};
use crate::random::sweep::judge::{Fault, Kind, require};
use tfsdk_rest::observe::Adaptation;

pub fn require_causes(
    script: &Script,
    step: &Step,
    adaptations: &[Adaptation],
) -> Result<(), Fault> {
    adaptations.iter().try_for_each(|adaptation| {
        let is_caused = has_cause(*adaptation, script, step);
        require(is_caused, Kind::NeedlessAdaptation, || {
            adaptation.name().to_owned()
        })
    })
}

fn has_cause(adaptation: Adaptation, script: &Script, step: &Step) -> bool {
    use Adaptation::*;
    let shape = &script.shape;
    let lags = matches!(step.trouble, Some(Trouble::Lag(_) | Trouble::Stale(_)));
    match adaptation {
        // Every server chooses durations, to which a removed one returns.
        ObservedDefault => true,
        // The expression puts back what a full body omits, or the server keeps a removed secret that a request omits.
        ClearKept => shape.rewrite == Rewrite::OntoCurrent || shape.has(Feature::KeepsSecrets),
        RestoreReset | RestoreEmpty | RepeatUnchanged => shape.has(Feature::ResetsFilters),
        // The value that the expression has put back looks like a read that lags.
        RecentEdits => lags || shape.rewrite == Rewrite::OntoCurrent,
        NewVersion => lags && shape.rewrite == Rewrite::NextRevision,
        ResendUnconfirmed => script.steps.iter().any(fails_writes),
        ClearRejected => fails_writes(step),
        _ => false,
    }
}

fn fails_writes(step: &Step) -> bool {
    matches!(step.trouble, Some(Trouble::Crash(_) | Trouble::Refusal(_)))
}
