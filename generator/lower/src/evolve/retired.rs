//! Stops a regeneration that would silently change what a provider sends, because it relies on a retired behaviour.
//!
//! | The provider has | Upgrade step |
//! | --- | --- |
//! | `behaves_as: "0.1.5"` | Check its expressions and `members`, and remove the key |
//! | `hook_points: basic`, or hooks and a lock without `hook_points: all` | Remove double conversions, and write `all` |

use super::Lock;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::Mapping;
use crate::model::{BehavesAs, HookPoints, Provider};
use tfsdk_conventions::suggestion::Suggestion;

/// Reports the steps that the author has yet to take, and records in `model` that its hooks run at all points.
pub(super) fn check(model: &mut Provider, mapping: &Mapping, lock: &Lock, sink: &mut Sink) {
    // A preview writes nothing, and shows what the step will change.
    let stop = |message: &str| match lock.is_preview {
        true => Diagnostic::warning(Code::BreakingChange, message),
        false => Diagnostic::error(Code::BreakingChange, message),
    };
    let (stated, position) = (&mapping.provider.hooks, &mapping.provider.position);
    if stated.behaves_as == Some(BehavesAs::Release015) {
        let error = stop("`behaves_as: \"0.1.5\"` is no longer supported");
        let help = "remove the key, once you have checked the expressions and `members` as the changelog of 0.2.0 describes";
        sink.push(error.at(&position.child("behaves_as"), "").help(help));
    }

    if !model.has_converting_hooks() {
        return;
    }
    model.extensions.hook_points = Some(HookPoints::All);
    let help = format!(
        "remove from the `before_…` hooks each conversion that an `encode` hook also makes, and then write {}",
        Suggestion::at(["provider"]).set("hook_points", "all")
    );
    match stated.points {
        Some(HookPoints::All) => {}
        Some(_) => {
            let error = stop("`hook_points: basic` is no longer supported");
            sink.push(error.at(&position.child("hook_points"), "").help(help));
        }
        // `--no-lock` leaves the hooks in place, so an ignored lock counts too.
        None if lock.inspect_existing(&model.name, Provider::has_unconfirmed_hooks)
            == Some(true) =>
        {
            let error = stop(
                "the crate's hooks may predate `hook_points: all`, under which `encode`, `decode` and `after_read` also run on body templates, deletes, elements and further reads",
            );
            sink.push(error.help(help));
        }
        None => {}
    }
}
