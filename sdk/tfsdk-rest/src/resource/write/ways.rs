//! Lists the bodies (*ways*) that can express a planned update, in the order in which they are tried. Documents rarely
//! say how a value is cleared, or whether the server needs the values that it has chosen itself.
//!
//! | Way | Body, if the plan changes `name` and removes `note` |
//! | --- | --- |
//! | As planned | `{"name": "b", "note": null}` |
//! | Another way to clear | `{"name": "b", "note": ""}` |
//! | With the old values that the server has derived from `name` | Also has `"slug": "a"` |

use super::{Write, in_body};
use crate::client::observe::Adaptation;
use crate::convergence::Memory;
use crate::declaration::{Body, Operation};
use crate::resource::preserve::{repeat, unchanged};
use crate::resource::update::decide;
use crate::value::member;
use crate::wire::request::{Decision, kind};
use tfsdk::Value;

/// One way to send a write, with its departures from the planned request.
pub(crate) struct Way {
    pub decision: Decision,
    pub adaptations: Vec<Adaptation>,
}

impl Way {
    pub(crate) fn new(decision: Decision, adaptations: impl Into<Vec<Adaptation>>) -> Self {
        Self {
            decision,
            adaptations: adaptations.into(),
        }
    }
}

/// The planned way, and then those of the other rows that give a different request.
pub(super) fn ways_to_send(write: Write<'_>) -> Vec<Way> {
    let (update, memory) = (write.operation, write.resource.memory());
    let mut base = with_values_to_preserve(write, &memory);
    unchanged::spare_unchanged(write, &mut base.decision);
    let first = first_way(write, &memory, &base);

    let mut ways = ways_with_other_values(write, &memory, &base.decision, &first.decision);
    // A way that differs only in an attribute of another request, such as a follow-up, would repeat the rejected body.
    ways.retain(|way| {
        let (plan, first_plan) = (way.decision.content().plan, first.decision.content().plan);
        in_body(write.resource.declaration, update)
            .any(|attribute| member(plan, attribute.name) != member(first_plan, attribute.name))
    });

    ways.insert(0, first);
    ways
}

/// The planned decision, plus the values that the request could otherwise erase. `memory` is what earlier writes have
/// shown about the server.
fn with_values_to_preserve(write: Write<'_>, memory: &Memory) -> Way {
    let (update, content) = (write.operation, write.decision.content());
    let mut way = Way::new(write.decision.clone(), []);
    if memory.has_values() {
        // The server has filled in values that are not configured, such as a default `region`.
        way.decision.keep_filled(memory, content.prior);
        // A setting that moves to its other name now looks unchanged there, since the server had filled that in.
        decide::add_new_names(&mut way.decision);
        if differs_in_body(update, &way.decision, content.plan) {
            way.adaptations.push(Adaptation::KeepFilled);
        }
    }
    // A version such as `revision` is unknown in the plan, but the body needs its prior value.
    way.decision.send_versions(content.prior);
    // An earlier update has shown that this server resets what a body omits.
    if memory.blanks_omitted() && write.is_main() {
        let repeated = repeat::unchanged_arguments(write.with(&way.decision));
        if !repeated.is_empty() && kind(update) != Body::Full {
            way.adaptations.push(Adaptation::RepeatUnchanged);
        }
        for name in repeated {
            way.decision.resend(name);
        }
        // Such a server would also reset the unconfigured values that someone else has set since the plan.
        if kind(update) == Body::Changed {
            repeat::resend_changes_of_others(
                write.resource,
                write.exchange,
                content,
                &mut way.decision,
            );
        }
    }
    way
}

/// `base`, with the likeliest value to clear each removed argument.
fn first_way(write: Write<'_>, memory: &Memory, base: &Way) -> Way {
    let (update, prior) = (write.operation, write.decision.content().prior);
    let cleared_plan = |memory: &Memory| {
        let removal = decide::removal_by(write.resource.declaration, update, memory, prior);
        removal.first(base.decision.content().plan)
    };
    let mut way = Way::new(
        base.decision.clearing(cleared_plan(memory)),
        base.adaptations.clone(),
    );
    let has_update_mask = update.mask.is_some();
    if has_update_mask {
        keep_changes(&base.decision, &mut way.decision);
    }
    // A default that the server was seen to choose takes the place of the documented way to clear. That is logged.
    if memory.has_values() {
        let as_documented = cleared_plan(&Memory::default());
        if differs_in_body(update, &way.decision, &as_documented) {
            way.adaptations.push(Adaptation::ObservedDefault);
        }
    }
    way
}

/// The ways that clear by another value, and that have the old derived values.
/// `base` is the decision before any value to clear was chosen, and `first` that of the first way.
fn ways_with_other_values(
    write: Write<'_>,
    memory: &Memory,
    base: &Decision,
    first: &Decision,
) -> Vec<Way> {
    let declaration = write.resource.declaration;
    let (update, content) = (write.operation, write.decision.content());
    let mut ways = Vec::new();

    let removal = decide::removal_by(declaration, update, memory, content.prior);
    for cleared_plan in removal.after_rejection(base.content().plan) {
        ways.push(Way::new(
            base.clearing(cleared_plan),
            [Adaptation::ClearRejected],
        ));
    }

    // A derived value follows a changed argument, as a slug follows a name. The server may require the old one.
    let derived = decide::derived_attributes(declaration, memory, content);
    if derived.names().next().is_some() {
        let mut with_derived = first.clone();
        with_derived.send_slugs(&derived);
        ways.push(Way::new(with_derived, [Adaptation::ResendDerived]));
    }
    ways
}

/// Sends a removed argument also if it had the value that clears it, such as `false`. The update mask could otherwise be
/// empty, which some APIs take to mean every property.
fn keep_changes(planned: &Decision, cleared: &mut Decision) {
    for attribute in planned.changes() {
        if !cleared.effect(attribute).is_change() {
            cleared.resend(attribute.name);
        }
    }
}

/// Whether the body of `update` has another value under `decision` than `plan` has.
fn differs_in_body(update: &Operation, decision: &Decision, plan: &Value) -> bool {
    let decided = decision.content().plan;
    let differs = |name: &&str| member(decided, name) != member(plan, name);
    decided != plan && decision.sent_by(update).iter().any(differs)
}
