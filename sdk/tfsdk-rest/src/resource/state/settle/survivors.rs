//! Decides whether the values that a write and its repairs could not remove are accepted as the server's own.
//!
//! After an import, for example, the state has values of *unknown origin*: a user or the server may have set them. One
//! that the configuration lacks, and that the server keeps, is a *survivor*.
//!
//! ```text
//! imported state    labels = { team = "a", managed = "true" }
//! configured        labels = { team = "a" }
//! stored            {"team": "a", "managed": "true"}     one warning, and later plans do not show `managed`
//! ```

use super::observe::observe;
use super::refresh::next_refresh;
use super::repairs::Repairs;
use super::{Observed, Written};
use crate::convergence::Leniency;
use crate::value::member;
use tfsdk::Diagnostics;

/// Whether survivors must wait for the next apply, because one failed repair does not show that the server insists on
/// them. There is no further delay after an import or an earlier one, which the memory has as a *missed write*.
pub(super) fn needs_another_apply(written: Written<'_>, repairs: &Repairs) -> bool {
    let memory = written.resource.memory();
    repairs.has_failed && memory.has_unknown_origins() && !memory.has_missed_write()
}

/// Repeats the comparison `strict`, this time accepting survivors. An attribute whose next refresh differs between the
/// two has survivors, and gets one warning.
pub(super) fn accept_survivors(
    written: Written<'_>,
    strict: Observed,
    diagnostics: &mut Diagnostics,
) -> Observed {
    let resource = written.resource;
    if !resource.memory().has_unknown_origins() {
        return strict;
    }
    let lenient = observe(written, strict.stored.clone(), Leniency::Survivors);
    let origin = match resource.memory().is_imported() {
        true => "from before the import",
        false => "from an earlier write or an import",
    };
    let declaration = resource.declaration;
    let strict_state = next_refresh(declaration, written.content.plan, &strict);
    let lenient_state = next_refresh(declaration, written.content.plan, &lenient);
    for attribute in declaration.attributes {
        let name = attribute.name;
        let has_survivors = member(&strict_state, name) != member(&lenient_state, name);
        // A value that is stored in a similar spelling has its own warning, or the mapping accepts it (`equal: similar`).
        let has_become_similar = lenient
            .compared
            .similar
            .iter()
            .any(|similar| similar.is_in(name) && !strict.compared.similar.contains(similar));
        if !has_survivors || attribute.may_be_similar() || has_become_similar {
            continue;
        }
        diagnostics.warning(
            "The API keeps values that are not configured",
            format!(
                "`{}` has values {origin} that the API does not remove. The \
                 provider now treats them as set by the server, and plans do not show them. \
                 No action is needed.",
                attribute.name
            ),
        );
    }
    lenient
}
