//! Decides between a reference such as `project` and its *namesake*, a field `project_id` of the same object. The reduced
//! reference would take that name, and only one of the two should stay an argument.
//!
//! | Case | The reference | The namesake |
//! | --- | --- | --- |
//! | The mapping names the namesake, or requests require both | Stays an object | Stays |
//! | Requests prefer the reference, and responses have it | Becomes `project_id` | Is removed |
//! | Requests prefer the reference, and responses lack it | Stays an object | Stays |
//! | Requests prefer the namesake | Becomes noise if it is a copy of another object | Stays |

use crate::lower::field::conventions::{Row, Table, noise};
use crate::model::Fact;
use crate::naming;

/// Applies the table to the reference in row `at`, and returns whether it may take the `name` of its key.
pub fn claim_name(table: &mut Table<'_>, at: usize, name: &str) -> bool {
    let reference = &table.rows[at];
    if name == reference.name || !table.is_taken(name) {
        return true;
    }
    let Some(namesake_at) = table.position(name) else {
        return false;
    };
    let namesake = &table.rows[namesake_at];
    let are_both_required = namesake.is_required() && reference.is_required();
    if table.is_mentioned(namesake) || are_both_required {
        return false;
    }
    let is_returned = reference.read.is_some();
    if is_better_argument(reference, namesake) {
        // The reference replaces the namesake, unless only the namesake shows the value in responses.
        table.rows[namesake_at].is_merged = is_returned;
        return is_returned;
    }
    // The namesake is the argument. The reference is then only a copy of another object in responses.
    let noun = naming::singular(&reference.name);
    if is_returned && noise::names_other_object(table.site.collections, &noun) {
        let reference = &mut table.rows[at];
        reference.remove_from_requests(table.api);
        reference.note(
            Fact::Noise.rule(),
            format!("`{name}` selects the same object"),
        );
    }
    false
}

/// Whether requests rather ask for the `reference` than for its `namesake`.
fn is_better_argument(reference: &Row, namesake: &Row) -> bool {
    if namesake.sent.is_none() {
        return true;
    }
    // A field is inherited if requests have it only because they share the schema of responses.
    let is_only_one_declared = !reference.is_inherited() && namesake.is_inherited();
    !namesake.is_required() && (reference.is_required() || is_only_one_declared)
}
