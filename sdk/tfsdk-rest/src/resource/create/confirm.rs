//! Checks the id of a new object by reading the object. This runs when the create's response has given an id, and that
//! id is in doubt: for example, the response has other values that may be the id (*candidates*, collected in the
//! `evidence`). A read *matches* if it returns the configured values.
//!
//! ```text
//! POST /drinks {"name": "Tea"} -> {"id": 7, "uuid": "a1"}
//! GET /drinks/7                -> 404
//! GET /drinks/a1               -> {"name": "Tea"}           so the state gets id = "a1"
//! ```
//!
//! If no candidate reads the object, `other_type` searches the list for it.
//!
//! An id is *assigned* if the API chooses it, and not the configuration. Each call of `response.created` updates the
//! state that Terraform keeps even if the create then fails. Null there leaves the object out of the state.

use super::creation::{Creation, NewObject};
use super::{changed_id, conflict, id_errors, other_type};
use crate::failure::Failure;
use crate::resource::identity::evidence::{Evidence, Source};
use crate::resource::identity::likeness::Likeness;
use crate::resource::lookup::candidates::{self, Confirmed};
use crate::resource::read;
use crate::resource::waiting::consistency;
use crate::value::look_up;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// Keeps the id of `object`, or switches it and the state in `response` to a better one. Fails if none finds the object.
pub(super) async fn confirm_id(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    // An object that is still being created is read back after its operation.
    if object.underway.has_tasks() || is_id_certain(creation, evidence, &object.state) {
        return Ok(());
    }
    // For example, the path is `/drinks/{drink_id}`, and `id` is the only candidate in the response.
    let is_obvious =
        evidence.is_named_alike() && evidence.other_candidates(&object.state).next().is_none();
    if is_obvious && !other_type::may_be_of_other_type(creation, evidence, object) {
        return Ok(());
    }

    // Until a read decides, a link to the object is the safest id to leave in the state.
    let other_link = evidence
        .other_candidates(&object.state)
        .find(|candidate| candidate.source == Source::Link);
    let state_from_link = other_link.and_then(|link| evidence.with_id(&object.state, link));
    response.created(
        state_from_link
            .clone()
            .unwrap_or_else(|| object.state.clone()),
    );

    let check = IdCheck {
        creation,
        evidence,
        expected: creation.expected(object),
        has_other_link: other_link.is_some(),
    };
    let mut retries = consistency::read_retries(declaration, exchange);
    let wrong_id_error = loop {
        let read = match check.read(&object.state).await {
            Reading::ByCurrentId(read) => read,
            Reading::ByBetterId(found) => {
                return switch_id(creation, evidence, found, object, response);
            }
        };
        match read {
            Ok(Some(read)) if check.is_other_object(&read) => {
                // The state must not keep this id, or a destroy would delete the other object.
                response.created(state_from_link.unwrap_or(Value::Null));
                break id_errors::wrong_object(creation, &object.state);
            }
            Ok(Some(read)) => {
                object.read = Some(read);
                return Ok(());
            }
            // The read has failed or found nothing. A declared wait will read the object for longer.
            _ if creation.polls_object() => return Ok(()),
            _ if check.keeps_id_after_interrupt() => return Ok(()),
            // An obvious id is unlikely to be the cause, so this error gets no advice about ids.
            Err(failure) if is_obvious => return Err(failure),
            Err(failure) => return Err(id_errors::unreadable(creation, failure)),
            Ok(None) => {
                let may_read_again =
                    consistency::pause_for_new(declaration, exchange, &mut retries, &object.state)
                        .await;
                if may_read_again {
                    continue;
                }
                if check.keeps_id_after_interrupt() {
                    return Ok(());
                }
                break id_errors::not_found(creation, &object.state);
            }
        }
    };
    other_type::identify_by_values(creation, evidence, object, response, wrong_id_error).await
}

/// Whether the mapping says where the id is, or the id comes from a link to the object.
fn is_id_certain(creation: &Creation<'_>, evidence: &Evidence, state: &Value) -> bool {
    let has_id_location = creation.operation.told.is_some();
    let is_mapped = has_id_location && creation.is_assigned(evidence.name);
    let is_from_link = evidence.candidates.first().is_some_and(|best| {
        best.source == Source::Link && Some(&best.text) == evidence.current_id(state).as_ref()
    });
    is_mapped || is_from_link
}

/// Compares the objects that the current id and the other candidates read.
struct IdCheck<'a> {
    creation: &'a Creation<'a>,
    evidence: &'a Evidence,
    /// The configured values, as the create's response spells them.
    expected: Value,
    /// Whether the response has a link to the object, with another id than the current one.
    has_other_link: bool,
}

enum Reading<'a> {
    /// No other candidate is better. Has the result of the read by the current id, which is `Ok(None)` after a 404.
    ByCurrentId(Result<Option<Decoded>, Failure>),
    /// Another candidate reads the new object, and the current id does not.
    ByBetterId(Confirmed<'a>),
}

impl<'a> IdCheck<'a> {
    /// Reads by the id in `state`, and by the other candidates unless that read matches.
    async fn read(&self, state: &Value) -> Reading<'a> {
        let (declaration, exchange) = (self.creation.declaration, self.creation.exchange);
        let mut read = read::fetch_main(declaration, exchange, state).await;
        if matches!(&read, Ok(Some(found)) if self.is_match(found)) {
            return Reading::ByCurrentId(read);
        }
        let alternative = candidates::first_confirmed(
            declaration,
            exchange,
            self.evidence,
            state,
            &self.expected,
        );
        let Some(alternative) = alternative.await else {
            return Reading::ByCurrentId(read);
        };
        // Both ids may be valid, and the first read may have come before the object was visible. So it is repeated.
        if !matches!(read, Ok(Some(_))) {
            read = read::fetch_main(declaration, exchange, state).await;
        }
        let keeps_current_id = match &read {
            Ok(Some(found)) => self.is_same_object(found, &alternative.read),
            Ok(None) => false,
            // An outage says nothing against the id.
            Err(failure) => failure.is_transient(),
        };
        if keeps_current_id {
            Reading::ByCurrentId(read)
        } else {
            Reading::ByBetterId(alternative)
        }
    }

    fn likeness(&self, expected: &Value, read: &Decoded) -> Likeness {
        Likeness::of(
            self.creation.declaration.attributes,
            self.evidence.name,
            expected,
            &read.value,
        )
    }

    /// Whether no value of `read` differs from the expected one. If a link suggests another id, that is too little
    /// evidence, and at least one value must also be equal.
    fn is_match(&self, read: &Decoded) -> bool {
        let likeness = self.likeness(&self.expected, read);
        if self.has_other_link {
            likeness.is_match()
        } else {
            likeness.different == 0
        }
    }

    fn is_same_object(&self, one: &Decoded, other: &Decoded) -> bool {
        let id = self.evidence.name;
        self.likeness(&self.expected, one) == self.likeness(&self.expected, other)
            && look_up(&one.value, id) == look_up(&other.value, id)
    }

    /// Whether an assigned id reads an object that is like neither the create's response nor the configuration.
    fn is_other_object(&self, read: &Decoded) -> bool {
        self.creation.is_assigned(self.evidence.name)
            && self.likeness(&self.expected, read).is_another()
            && self.likeness(self.creation.config, read).is_another()
    }

    /// Whether Ctrl-C has ended the check, and no link contradicts the id. An error would be no safer than keeping the
    /// id: it taints the resource, and the next apply would delete the object with that id.
    fn keeps_id_after_interrupt(&self) -> bool {
        self.creation.exchange.is_cut_short() && !self.has_other_link
    }
}

/// Switches `object` to the id of `found`. If the id was configured, saves that state and fails instead, because
/// Terraform accepts a state that differs from the plan only together with an error.
fn switch_id(
    creation: &Creation<'_>,
    evidence: &Evidence,
    found: Confirmed<'_>,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    // An object that had this name before the create is not the new one, so it must stay out of the state.
    conflict::refuse_namesake(creation, &found.state)
        .inspect_err(|_| response.created(Value::Null))?;
    if !creation.is_assigned(evidence.name) {
        let failure = changed_id::found_by_other_id(creation, evidence, &found, &object.state);
        response.created(found.state);
        return Err(failure);
    }
    object.state = found.state;
    object.read = Some(found.read);
    Ok(())
}
