//! Finds the changes that would reach the state, but not the API, because no request carries them.
//!
//! | When | Looks at | Example | Result |
//! | --- | --- | --- | --- |
//! | In the plan | The declared operations | No update has `region` | A warning |
//! | Before an update | The same, if the resource has no update at all | Reads return `region` | An error |
//! | After a write | The ledger | An expression has dropped `password` | A warning |
//!
//! After a write, `state::settle` checks the values that reads show. So only the unreadable ones are checked here.
//! `exempt` has the changes that need no request at all.
//!
//! `write::takes` asks whether an operation can send a value, and `write::had` whether a request really did.

use super::exempt::{changes_only_state, is_for_the_api};
use crate::declaration::{Attribute, Kind, Method, Operation, When};
use crate::exchange::Exchange;
use crate::exchange::ledger::Ledger;
use crate::failure::Failure;
use crate::resource::write::follow_ups::follow_ups;
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS, is_unreadable};
use crate::resource::{RestResource, switches};
use crate::value::member;
use crate::value::secrets::may_be_secret;
use crate::wire::request::{Decision, Phase, address, misses_change};
use tfsdk::{AttributePath, Diagnostics};

/// An attribute after those that contain it, such as `[login, password]`.
type Chain = Vec<&'static Attribute>;

/// In a plan, warns of each change that no operation can send: the value is *fixed*.
pub(super) fn warn_of_fixed_changes(
    resource: &RestResource,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    for chain in uncarried_changes(resource, decision, |chain| can_update(resource, chain)) {
        warn_of_fixed(&chain, diagnostics);
    }
}

/// Fails before any request if a readable value changes, and the resource has no update.
pub(crate) fn check_updatable_at_all(
    resource: &RestResource,
    decision: &Decision,
) -> Result<(), Failure> {
    if resource.declaration.binding.update.is_some() {
        return Ok(());
    }
    // An unreadable value gets only the warning in the plan.
    let is_tolerated = |chain: &[&Attribute]| is_unreadable(chain) || can_update(resource, chain);
    let fixed = uncarried_changes(resource, decision, is_tolerated);
    if fixed.is_empty() {
        return Ok(());
    }
    let names = Vec::from_iter(fixed.iter().map(|chain| address(chain))).join("` and `");
    Err(Failure::new(format!(
        "The API cannot update objects of this resource type, so `{names}` cannot be changed in place. \
         Replace the object with `terraform apply -replace`."
    )))
}

/// After a write, warns of outdated secrets, and of each unreadable change that no accepted request has carried.
pub(crate) fn warn_of_uncarried(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let declaration = resource.declaration;
    warn_of_outdated_secrets(exchange, diagnostics);
    let is_hidden_argument = |attribute: &Attribute| {
        attribute.is_argument() && (attribute.sensitive || is_unreadable(&[attribute]))
    };
    let reads_show_every_argument = declaration.binding.read.is_some()
        && !Kind::Object(declaration.attributes).has(is_hidden_argument);
    if reads_show_every_argument {
        return;
    }
    let ledger = exchange.ledger().clone();
    let is_accounted_for = |chain: &[&Attribute]| {
        is_checked_by_read(resource, &ledger, chain)
            || is_first_value_of_trigger(resource, chain, decision.phase)
            || switches::belongs_to_switch(resource, chain, decision.phase)
            || ledger
                .accepted()
                .any(|entry| write::had(declaration, entry, chain))
    };
    for chain in uncarried_changes(resource, decision, is_accounted_for) {
        warn_of_unsent(&chain, decision, diagnostics);
    }
}

fn warn_of_unsent(chain: &[&Attribute], decision: &Decision, diagnostics: &mut Diagnostics) {
    let is_removed = member(decision.wanted(), chain[0].name).is_null();
    let (problem, detail) = match is_removed {
        true => (
            "was not removed from the API",
            "The state no longer has it, but no request can clear it. Remove it outside Terraform.",
        ),
        false => (
            "was not sent to the API",
            "The state has the planned value, but no request had it, and no read shows it. Set it outside \
             Terraform, or report this to the provider's maintainer.",
        ),
    };
    warn(chain, problem, detail, diagnostics);
}

/// Whether the read after the write would reveal that the value was not sent.
fn is_checked_by_read(resource: &RestResource, ledger: &Ledger, chain: &[&Attribute]) -> bool {
    // A mask in the read would hide that an expression has dropped a secret.
    let is_dropped = ledger
        .accepted()
        .any(|entry| entry.decision.rewritten.dropped.contains(&address(chain)));
    resource.declaration.binding.read.is_some() && !is_unreadable(chain) && !is_dropped
}

/// Whether a create has a *trigger*: an argument such as `rotation_month`, whose change sends `POST /keys/1/rotate`.
/// Its first value triggers nothing, so no request needs to have it. A possible secret never counts as a trigger.
fn is_first_value_of_trigger(resource: &RestResource, chain: &[&Attribute], phase: Phase) -> bool {
    let is_triggered = |operation: &Operation| {
        operation.method == Method::Post
            && write::takes(resource.declaration, operation, chain, Phase::Update)
    };
    phase == Phase::Create
        && !may_be_secret(chain[0])
        && follow_ups(resource, When::Update).any(is_triggered)
}

/// Whether any request of an update can send the last attribute of `chain`.
pub(crate) fn can_update(resource: &RestResource, chain: &[&Attribute]) -> bool {
    !carriers(resource, chain, Phase::Update).is_empty()
        || switches::belongs_to_switch(resource, chain, Phase::Update)
}

/// The main operation and the follow-ups of `phase` that can send the last attribute of `chain`.
fn carriers(
    resource: &RestResource,
    chain: &[&Attribute],
    phase: Phase,
) -> Vec<&'static Operation> {
    let declaration = resource.declaration;
    let (main, when) = match phase {
        Phase::Create => (&declaration.binding.create, When::Create),
        Phase::Update => (&declaration.binding.update, When::Update),
    };
    let main = main
        .iter()
        .filter(|main| write::takes(declaration, main, chain, phase));
    // A follow-up changes an object that exists, so it is judged as an update even after a create.
    let further = follow_ups(resource, when)
        .filter(|follow_up| write::takes(declaration, follow_up, chain, Phase::Update));
    main.chain(further).collect()
}

/// The outermost changes that the caller cannot account for, except those that need no request.
fn uncarried_changes(
    resource: &RestResource,
    decision: &Decision,
    is_accounted_for: impl Fn(&[&Attribute]) -> bool,
) -> Vec<Chain> {
    let mut uncarried: Vec<Chain> = Vec::new();
    decision.walk(&mut |attribute, chain, step| {
        if !step.effect(attribute).is_change() {
            return SKIP_MEMBERS;
        }
        // A body template may have only the first element of a list, while the second changes. That counts only for
        // an unreadable list, since the comparison after the write reports it for any other.
        let is_missed_by_templates = || {
            let carriers = carriers(resource, chain, step.phase);
            !carriers.is_empty()
                && carriers
                    .iter()
                    .all(|carrier| misses_change(carrier, &address(chain), step))
        };
        let is_missed_unnoticed = || is_unreadable(chain) && is_missed_by_templates();
        if is_accounted_for(chain) && !is_missed_unnoticed() {
            return DESCEND;
        }
        let needs_no_request = step.phase == Phase::Update
            && changes_only_state(resource, chain, step.prior, step.wanted);
        // The elements of a collection share an address.
        let is_listed_already = uncarried
            .iter()
            .any(|earlier| address(earlier) == address(chain));
        if !is_listed_already && !needs_no_request && is_for_the_api(resource, chain) {
            uncarried.push(chain.to_vec());
        }
        SKIP_MEMBERS
    });
    uncarried
}

/// Warns of the generated secrets that a follow-up may have renewed without returning their new values.
fn warn_of_outdated_secrets(exchange: &Exchange<'_>, diagnostics: &mut Diagnostics) {
    let outdated = exchange.ledger().take_outdated_secrets();
    for secret in outdated {
        let detail = format!(
            "The response to a follow-up request has a mask for `{secret}` that does not fit the value in the \
             state. If the request has renewed it, get the new value from the API."
        );
        diagnostics.warning(
            format!("A secret in the state may be outdated: `{secret}`"),
            detail,
        );
    }
}

pub(crate) fn warn_of_fixed(chain: &[&Attribute], diagnostics: &mut Diagnostics) {
    let detail = "No update of this object can send it, so its new value only changes the state. Restore the value, or \
                  replace the object with `terraform apply -replace`.";
    warn(chain, "cannot be updated", detail, diagnostics);
}

fn warn(chain: &[&Attribute], problem: &str, detail: &str, diagnostics: &mut Diagnostics) {
    diagnostics.attribute_warning(
        AttributePath::root().attribute(chain[0].name),
        format!("A value {problem}"),
        format!("`{}` {problem}. {detail}", address(chain)),
    );
}
