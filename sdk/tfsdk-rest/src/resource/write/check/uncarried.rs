//! Finds the changes that would reach the state, but not the API, because no request carries them.
//!
//! | When | Looks at | Example | Result |
//! | --- | --- | --- | --- |
//! | In the plan | The declared operations | No update has `region` | A warning, since an error would prevent `-replace` |
//! | Before an update | Its requests, if no read would show the value, or the resource has no update at all | None has `password` | An error |
//! | After a write | The ledger | An expression has dropped `password` | An error, and the state keeps the prior value |
//!
//! After a write, `state::settle` checks the values that reads show. So only the unreadable ones are checked here.
//! `exempt` has the changes that need no request at all.
//!
//! `write::takes` asks whether an operation can send a value, and `write::had` whether a request really did.

use super::exempt::{changes_only_state, describes_create, is_for_the_api};
use crate::declaration::{Attribute, Kind, Method, Operation, When};
use crate::exchange::Exchange;
use crate::exchange::ledger::Ledger;
use crate::failure::{Failure, Stop, Warning};
use crate::resource::update::decide;
use crate::resource::write::follow_ups::follow_ups;
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS, is_unreadable};
use crate::resource::{RestResource, switches};
use crate::value::secrets::may_be_secret;
use crate::value::{at, member, put};
use crate::wire::request::{Decision, Phase, address, misses_change};
use tfsdk::{AttributePath, Diagnostics, Value};

/// An attribute after those that contain it, such as `[login, password]`.
type Chain = Vec<&'static Attribute>;

/// In a plan, warns of each change that no operation can send: the value is *fixed*.
pub(super) fn warn_of_fixed_changes(
    resource: &RestResource,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    for chain in uncarried_changes(resource, decision, |chain| can_update(resource, chain)) {
        if describes_create(resource, &chain) {
            let detail = "Only the create sends it, so its new value only changes the state.";
            warn(&chain, detail, diagnostics);
        } else {
            warn_of_fixed(&chain, diagnostics);
        }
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
    let is_tolerated = |chain: &[&Attribute]| is_unreadable(chain) || can_update(resource, chain);
    let fixed = uncarried_changes(resource, decision, is_tolerated);
    if fixed.is_empty() {
        return Ok(());
    }
    Err(Failure::new(format!(
        "The API cannot update objects of this resource type, so `{}` cannot be changed in place. \
         Replace the object with `terraform apply -replace`.",
        names_of(&fixed)
    )))
}

/// Fails before any request of an update if none of them has the change of an unreadable value. That of a readable one
/// is tried, since the server may derive it from another.
pub(crate) fn check_sendable(resource: &RestResource, decision: &Decision) -> Result<(), Failure> {
    let due = decide::update_requests(resource, decision);
    let is_tolerated = |chain: &[&Attribute]| {
        let takes = |operation| write::takes(resource.declaration, operation, chain, Phase::Update);
        !is_unreadable(chain)
            || due.operations().any(takes)
            || switches::belongs_to_switch(resource, chain, Phase::Update)
            || describes_create(resource, chain)
    };
    let unsendable = uncarried_changes(resource, decision, is_tolerated);
    let Some(first) = unsendable.first() else {
        return Ok(());
    };
    let names = names_of(&unsendable);
    let is_removal =
        can_update(resource, first) && member(decision.wanted(), first[0].name).is_null();
    let failure = if is_removal {
        Failure::new(format!("`{names}` cannot be removed, because no request can clear it. Nothing was changed."))
            .or_advise("Restore the value, or add it to `ignore_changes` to leave it on the server.")
            .for_maintainer("if the API clears it for null or an empty value, state that with `clear` in the mapping.")
    } else {
        Failure::new(format!("`{names}` cannot be updated, because no request can send it. Nothing was changed."))
            .or_advise("Restore the value, add it to `ignore_changes`, or replace the object with `terraform apply -replace`.")
    };
    Err(failure.stopping(Stop::Unsendable))
}

/// After a write, fails for each unreadable change that no accepted request has carried, and gives the state of an update
/// its prior value. Also fails if a secret in the state is outdated.
pub(crate) fn check_carried(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    updated_state: Option<&mut Value>,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let unsent = unsent_changes(resource, exchange, decision);
    if unsent.is_empty() {
        return check_current_secrets(exchange);
    }
    let failure = Failure::new(format!(
        "The change of `{}` was not sent to the API: no request had it, and no read shows it.",
        names_of(&unsent)
    ))
    .or_advise(
        "Make it outside Terraform and add the argument to `ignore_changes`, or report this to the provider's maintainer.",
    );
    if exchange.client.is_inspected() {
        exchange.report_wrong_result("A value was not sent to the API", failure, diagnostics);
        return Ok(());
    }
    if let Some(state) = updated_state {
        restore_prior(resource, &unsent, decision.content().prior, state);
    }
    Err(failure)
}

fn restore_prior(resource: &RestResource, unsent: &[Chain], prior: &Value, state: &mut Value) {
    for chain in unsent {
        let secret = address(chain);
        let versions = resource.declaration.binding.versions.iter();
        let versions = versions.filter(|(own, _)| *own == secret);
        for name in versions.map(|(_, version)| *version).chain([chain[0].name]) {
            put(state, name, at(prior, name).clone());
        }
    }
}

fn names_of(chains: &[Chain]) -> String {
    let addresses: Vec<_> = chains.iter().map(|chain| address(chain)).collect();
    addresses.join("` and `")
}

fn unsent_changes(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
) -> Vec<Chain> {
    let declaration = resource.declaration;
    let is_hidden_argument = |attribute: &Attribute| {
        attribute.is_argument() && (attribute.sensitive || is_unreadable(&[attribute]))
    };
    let reads_show_every_argument = declaration.binding.read.is_some()
        && !Kind::Object(declaration.attributes).has(is_hidden_argument);
    if reads_show_every_argument {
        return Vec::new();
    }
    let ledger = exchange.ledger().clone();
    let is_accounted_for = |chain: &[&Attribute]| {
        is_checked_by_read(resource, &ledger, chain)
            || describes_create(resource, chain)
            || is_first_value_of_trigger(resource, chain, decision.phase)
            || switches::belongs_to_switch(resource, chain, decision.phase)
            || ledger
                .accepted()
                .any(|entry| write::had(declaration, entry, chain))
    };
    uncarried_changes(resource, decision, is_accounted_for)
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

/// Fails if a follow-up has renewed a generated secret without returning its new value.
fn check_current_secrets(exchange: &Exchange<'_>) -> Result<(), Failure> {
    let outdated = exchange.ledger().take_outdated_secrets();
    let names: Vec<_> = outdated.into_iter().collect();
    if names.is_empty() {
        return Ok(());
    }
    let failure = Failure::new(format!(
        "The response to a follow-up request has a mask for `{}` that does not fit the value in the state, which may \
         be outdated.",
        names.join("`, `")
    ));
    Err(failure.or_advise("If the request has renewed the secret, get the new value from the API."))
}

pub(crate) fn warn_of_fixed(chain: &[&Attribute], diagnostics: &mut Diagnostics) {
    let detail = "No update of this object can send it. Restore the value, add it to `ignore_changes`, or replace the \
         object with `terraform apply -replace`.";
    warn(chain, detail, diagnostics);
}

fn warn(chain: &[&Attribute], detail: &str, diagnostics: &mut Diagnostics) {
    let path = AttributePath::root().attribute(chain[0].name);
    let detail = format!("`{}` cannot be updated. {detail}", address(chain));
    Warning::StateOnly.report_at(path, "A value cannot be updated", detail, diagnostics);
}
