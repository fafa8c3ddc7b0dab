//! Stops a request in which a conversion of the mapping would lose or change a value that the plan keeps.

use super::Exchange;
use crate::declaration::{Attribute, Operation};
use crate::failure::{Failure, RISKY_WRITE, Stop};
use crate::hooks::{Cause, Evidence, Loss};
use crate::value::{places, pointer};
use crate::wire::request::{Decision, Effect, Payload, element_body, is_json_patch};
use tfsdk::value::json::Json;

impl Exchange<'_> {
    /// Fails for the first of the losses in `evidence` whose value is in `payload`. The expressions of a partial body get
    /// other values too.
    pub(super) fn require_no_loss(
        &self,
        operation: &Operation,
        decision: &Decision,
        evidence: &Evidence,
        payload: &Payload,
    ) -> Result<(), Failure> {
        let mut losses = evidence.losses.take();
        if losses.is_empty() {
            return Ok(());
        }
        let (names, replaced) = (payload.names(), decision.replaced_by(operation));
        losses.retain(|loss| {
            let chain = places::chain(self.attributes, &loss.address);
            let is_replaced = replaced
                .iter()
                .any(|attribute| attribute.name == loss.address);
            is_replaced
                || chain
                    .last()
                    .is_none_or(|attribute| names.contains(&property(attribute)))
        });
        match losses.first() {
            Some(loss) => Err(self.stop_for(operation, loss)),
            None => Ok(()),
        }
    }

    /// A JSON Patch removes a collection as a whole, and so also the elements that a `from` hides.
    pub(super) fn require_no_hidden_removal(
        &self,
        operation: &Operation,
        decision: &Decision,
        current: Option<&Json>,
    ) -> Result<(), Failure> {
        if !is_json_patch(operation) {
            return Ok(());
        }
        let Some(transforms) = self.transforms else {
            return Ok(());
        };
        for attribute in decision.changes() {
            let is_removed = decision.effect(attribute) == Effect::Remove;
            if !is_removed || !transforms.may_hide_part_of(attribute) {
                continue;
            }
            let evidence = Evidence {
                is_full: true,
                ..self.read_so_far(operation, decision, current)?
            };
            let whole = element_body(decision, None)?;
            let whole = transforms.element(decision, whole, current, Some(&evidence))?;
            let remains = whole.pointer(&pointer::in_request(attribute));
            if remains
                .and_then(Json::as_array)
                .is_some_and(|elements| !elements.is_empty())
            {
                let loss = Loss {
                    address: attribute.name.to_owned(),
                    cause: Cause::HiddenPart,
                };
                return Err(self.stop_for(operation, &loss));
            }
        }
        Ok(())
    }

    fn stop_for(&self, operation: &Operation, loss: &Loss) -> Failure {
        let name = self.shown_text(&loss.address);
        let (reason, advice, fix) = match loss.cause {
            Cause::HiddenPart => (
                format!("it would lose a part of `{name}` that no plan shows"),
                "If the plan removes one element and adds another, apply these changes one after the other. Otherwise \
                 report this to the provider's maintainer.",
                "a `from` expression hides that part. Let `to` copy it from `$current`.",
            ),
            Cause::UnknownForm => (
                format!("it may change `{name}`, which the plan keeps"),
                "Configure that argument, or report this to the provider's maintainer.",
                "the attribute has a `to` expression, and no `from` says in which form responses have it. Add one with \
                 the inverse, or with `.` if they have the value as users write it.",
            ),
        };
        let (method, path) = (operation.method.http(), operation.path);
        let mut failure = Failure::new(format!("{method} {path} was not sent, because {reason}."))
            .introduced_by(RISKY_WRITE);
        if !self.ledger().has_written() {
            failure = failure.and("Nothing was changed.");
        }
        let failure = failure.or_advise(advice).for_maintainer(fix);
        failure.stopping(Stop::LossyConversion)
    }
}

fn property(attribute: &Attribute) -> String {
    let place = pointer::in_request(attribute);
    pointer::unescape(place.rsplit('/').next().unwrap_or_default())
}
