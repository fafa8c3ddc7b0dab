//! Fails an update that has changed an output although the plan kept it, because the declaration says that it changes only
//! with other arguments. Without an error, the state would have to keep the old value, and the rest of the apply would
//! hand that to the resources that refer to it.
//!
//! ```text
//! slug changes with name    the plan changes note, and keeps slug = "tea"    the server then has "tea-hot"
//! ```

use super::settle::Written;
use crate::convergence::{Difference, observations};
use crate::failure::{Failure, Observation, Trait};
use std::collections::BTreeSet;
use tfsdk::Diagnostics;

/// Reports each such output once. `accepted` are the differences from the plan that are no fault otherwise.
pub(super) fn report(
    written: Written<'_>,
    accepted: &[&Difference],
    diagnostics: &mut Diagnostics,
) {
    let declaration = written.resource.declaration;
    let outputs: BTreeSet<&str> = accepted
        .iter()
        .filter_map(|difference| outdated_output(written, difference))
        .collect();
    for output in outputs {
        let line = Observation::Attribute(output.to_owned(), Trait::ComputedChanged);
        let failure = Failure::new(format!(
            "The update was applied, and has changed `{output}`, which the plan showed as unchanged. The state has the \
             new value."
        ))
        .advise("Apply again to update the resources that refer to it.")
        .suggest(declaration.type_name, Some(line));
        let summary = format!("`{output}` has changed although the plan did not show it");
        failure.report(summary, diagnostics);
    }
}

/// The address of the output that has `difference`, if the update has caused that.
fn outdated_output(written: Written<'_>, difference: &Difference) -> Option<&'static str> {
    let (declaration, prior) = (written.resource.declaration, written.content.prior);
    if declaration.binding.changes_with.is_empty() || prior.is_null() {
        return None;
    }
    let path = &difference.path;
    let address = observations::address(declaration, path);
    let is_around = |output: &&str| {
        let rest = address.strip_prefix(*output);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    let outputs = declaration.binding.changes_with.iter();
    let output = outputs.map(|(output, _)| *output).find(is_around)?;

    // A value that had moved before the write is someone else's change, which the next refresh shows.
    let baseline = written.exchange.pre_read().baseline();
    let had_moved = baseline.is_some_and(|read| read.value.get(path) != prior.get(path));
    let configured = written.content.config.get(path);
    let is_configured = configured.is_some_and(|value| !value.is_null());
    (!had_moved && !is_configured).then_some(output)
}
