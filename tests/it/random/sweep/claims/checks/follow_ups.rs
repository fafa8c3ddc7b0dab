//! The phrases about a follow-up request: exactly when it is sent, and what a switch sets and requires.

use super::requests::requests;
use super::{Claim, Meaning, Verdict, each};
use crate::random::sweep::claims::history::Step;
use crate::random::sweep::claims::values::{at, scalars};
use tfsdk_testing::Action;

const NEEDS_CONFIGURED: &str = "needs % to be %: otherwise other follow-up requests set that first and restore it afterwards, \
    but the apply fails if % is not configured";

pub(super) const THEN: &[Meaning] = &[
    ("sent after every create", |claim| {
        is_sent_if(claim, "create", |_| true)
    }),
    (
        "not sent after create, as its body has no argument",
        |claim| is_sent_if(claim, "create", |_| false),
    ),
    ("sent after create if % has a value", |claim| {
        is_sent_if(claim, "create", |step| {
            let has_default = |name| claim.sheet.says_of(name, &["default %"]);
            named(claim)
                .into_iter()
                .any(|name| has_value(step, name) || has_default(name))
        })
    }),
    ("sent after every update request", |claim| {
        is_sent_if(claim, "update", |step| {
            step.first(claim.sheet.text("update")).is_some()
        })
    }),
    (
        "not sent on update, as it has no updatable argument",
        |claim| is_sent_if(claim, "update", |_| false),
    ),
    ("sent on update if % changes", is_sent_for_changes),
    ("sent before the delete", precedes_delete),
    (
        "sent before the delete, unless the object has that value already",
        |claim| {
            let effect = claim.row.parts("sets % to %")?;
            let destroy = &claim.history.destroy;
            if destroy.stored[0][effect[0]] == effect[1] {
                return Some(destroy.first(&claim.row.text).is_none());
            }
            precedes_delete(claim)
        },
    ),
    ("sent after the delete", |claim| {
        are_in_order(
            &claim.history.destroy,
            [claim.sheet.text("destroy"), &claim.row.text],
        )
    }),
    ("sent after each read, to fetch %", |claim| {
        Some(claim.history.refresh.first(&claim.row.text).is_some())
    }),
    ("sent for each element that is added to %", |claim| {
        is_sent_for_elements(claim, [1, 0])
    }),
    ("sent for each element that is removed from %", |claim| {
        is_sent_for_elements(claim, [0, 1])
    }),
    ("{%} is filled from %.%", has_element_in_path),
    (
        "the path with attribute names is %{id}/editors/{%.%}",
        has_element_in_path,
    ),
    ("sets % to its configured value", |claim| {
        each(requests(claim), |(step, sent)| {
            sent.response[claim.parts[0]] == step.configs[1][claim.parts[0]]
        })
    }),
    ("sets % to %", |claim| {
        each(requests(claim), |(_, sent)| {
            sent.response[claim.parts[0]] == claim.parts[1]
        })
    }),
    (
        "sent after create or on update if needed to reach the configured values",
        is_needed,
    ),
    (NEEDS_CONFIGURED, meets_requirement),
];

/// What a sheet promises by naming no occasion in a create, or none in an update.
pub(super) const OF_FOLLOW_UP: &[Meaning] = &[("(it has no other occasion)", |claim| {
    let sheet = claim.sheet;
    let is_named = |patterns: &[&str]| {
        let mut rows = sheet
            .labelled("then")
            .filter(|row| row.text == claim.row.text);
        rows.any(|row| {
            row.says(patterns) || row.says(&["sent for each %", "sent after each read%"])
        })
    };
    let in_create = is_named(&["sent after create%", "sent after every create"]);
    let in_update = is_named(&["sent %n update %", "sent after every update request"]);
    each(requests(claim), |(step, _)| {
        (in_create || !step.did(Action::Create)) && (in_update || !step.did(Action::Update))
    })
})];

fn is_sent_if(claim: &Claim<'_>, label: &str, is_due: impl Fn(&Step) -> bool) -> Verdict {
    each(claim.history.occasions(label), |step| {
        step.first(&claim.row.text).is_some() == is_due(step)
    })
}

/// The arguments in `a, b or c`.
fn named<'a>(claim: &Claim<'a>) -> Vec<&'a str> {
    if claim.parts[0] == "any updatable argument" {
        let excepted = [
            "not in the update request",
            "in the body of neither create nor update",
        ];
        let arguments = claim.sheet.arguments();
        return arguments
            .filter(|address| !claim.sheet.says_of(address, &excepted))
            .collect();
    }
    let names = claim.parts[0].split(" or ");
    names.flat_map(|names| names.split(", ")).collect()
}

fn has_value(step: &Step, name: &str) -> bool {
    let mut values = at(&step.configs[1], name).into_iter();
    values.any(|value| !value.is_null())
}

/// An edit may leave the plan as it is, and a plan may undo drift. So a request is due if both the configuration and the
/// state change, and allowed if either does.
fn is_sent_for_changes(claim: &Claim<'_>) -> Verdict {
    each(claim.history.occasions("update"), |step| {
        let changes = named(claim).into_iter().map(|name| {
            let [before, after] = step.states.each_ref().map(|state| scalars(at(state, name)));
            let has_new_value = before != after && !step.configured(name)[1].is_empty();
            let differs = at(&step.states[0], name) != at(&step.states[1], name);
            (
                step.changes(name) && has_new_value,
                step.changes(name) || differs,
            )
        });
        let changes = Vec::from_iter(changes);
        if step.first(&claim.row.text).is_some() {
            changes.iter().any(|(_, is_allowed)| *is_allowed)
        } else {
            !changes.iter().any(|(is_due, _)| *is_due)
        }
    })
}

fn are_in_order(step: &Step, operations: [&str; 2]) -> Verdict {
    let position = |operation: &str| step.exchanges.iter().position(|sent| sent.is(operation));
    let [first, second] = operations.map(position);
    Some(first.is_some() && first < second)
}

fn precedes_delete(claim: &Claim<'_>) -> Verdict {
    are_in_order(
        &claim.history.destroy,
        [&claim.row.text, claim.sheet.text("destroy")],
    )
}

/// `sides` has the index of the configuration that has the element, and of the one that lacks it.
fn is_sent_for_elements(claim: &Claim<'_>, sides: [usize; 2]) -> Verdict {
    each(requests(claim), |(step, _)| {
        let configured = step.configured(claim.parts[0]);
        !configured[sides[0]].is_subset(&configured[sides[1]])
    })
}

fn has_element_in_path(claim: &Claim<'_>) -> Verdict {
    each(requests(claim), |(step, sent)| {
        let [before, after] = step.configured(claim.parts[1]);
        let elements = if claim.parts[2] == "added" {
            &after - &before
        } else {
            &before - &after
        };
        elements
            .iter()
            .any(|element| sent.request.path().ends_with(element.as_str()))
    })
}

/// It is sent only if a switched value differs from the configuration, and then the object gets that value.
fn is_needed(claim: &Claim<'_>) -> Verdict {
    let effects = claim
        .sheet
        .labelled("then")
        .filter_map(|row| row.parts("sets % to %"));
    let names = Vec::from_iter(effects.map(|effect| effect[0]));
    let mut steps = requests(claim);
    steps.retain(|(step, _)| !step.did(Action::Delete));
    each(steps, |(step, _)| {
        let differs = |stored: &serde_json::Value| {
            let mut configured = names.iter().filter(|name| has_value(step, name));
            configured.any(|name| stored[name] != step.configs[1][name])
        };
        differs(&step.stored[0]) && !differs(&step.stored[1])
    })
}

fn meets_requirement(claim: &Claim<'_>) -> Verdict {
    let [name, value] = [claim.parts[0], claim.parts[1]];
    let mut refused = claim
        .history
        .applies
        .iter()
        .filter(|step| lacks_requirement(claim, step));
    let is_met = each(requests(claim), |(step, sent)| {
        sent.response[name] == value && step.stored[1][name] == step.configs[1][name]
    });
    // The update of other arguments precedes the follow-up requests.
    let updates = |step: &Step| usize::from(step.first(claim.sheet.text("update")).is_some());
    let has_failed = |step: &Step| step.error.is_some() && step.writes().count() == updates(step);
    Some(is_met? && refused.all(has_failed))
}

/// Whether the sheet says that `step` fails, because it needs a switch whose requirement is neither met nor configured.
pub(super) fn lacks_requirement(claim: &Claim<'_>, step: &Step) -> bool {
    claim.sheet.labelled("then").any(|row| {
        let (Some(effect), Some(needed)) = (row.parts("sets % to %"), row.parts(NEEDS_CONFIGURED))
        else {
            return false;
        };
        step.changes(effect[0])
            && !has_value(step, needed[0])
            && step.stored[0][needed[0]] != needed[1]
    })
}
