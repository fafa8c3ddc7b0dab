//! Tries the values of a response that may be an id (see `identity::evidence`), by reading the object with each.
//!
//! ```text
//! candidates 900 and 7, expected name = "Tea"
//! GET /drinks/900 -> {"name": "Cola"}    another object
//! GET /drinks/7   -> {"name": "Tea"}     confirmed
//! ```

use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::resource::identity::evidence::{Candidate, Evidence};
use crate::resource::identity::likeness::Likeness;
use crate::resource::read;
use crate::wire::response::Decoded;
use tfsdk::Value;

/// Bounds the requests that one response can cause.
const MAX_CANDIDATES: usize = 4;

/// An id by which the object was read.
pub(crate) struct Confirmed<'e> {
    pub candidate: &'e Candidate,
    /// The state with that id.
    pub state: Value,
    pub read: Decoded,
}

/// The best candidate in `evidence`, other than the id in `state`, that reads an object like `expected`. How alike the
/// two must be depends on the candidate's source: a link needs no agreement, and a mere hint such as `drink_id` needs a
/// match.
pub(crate) async fn first_confirmed<'e>(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    evidence: &'e Evidence,
    state: &Value,
    expected: &Value,
) -> Option<Confirmed<'e>> {
    let candidates = Vec::from_iter(evidence.other_candidates(state).take(MAX_CANDIDATES));
    for candidate in candidates {
        let Some(state_with_candidate) = evidence.with_id(state, candidate) else {
            continue;
        };
        // APIs refuse an id of the wrong format with all kinds of statuses.
        let Ok(Some(read)) = read::fetch_main(declaration, exchange, &state_with_candidate).await
        else {
            continue;
        };
        let likeness = Likeness::of(declaration.attributes, evidence.name, expected, &read.value);
        if candidate.source.is_confirmed_by(likeness) {
            return Some(Confirmed {
                candidate,
                state: state_with_candidate,
                read,
            });
        }
    }
    None
}
