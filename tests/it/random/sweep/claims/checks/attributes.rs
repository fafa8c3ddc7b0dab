//! The phrases about one attribute: where it is sent, what it does while unset or removed, and what it replaces.

use super::requests::requests_of;
use super::{Claim, Meaning, Verdict, each};
use crate::random::sweep::claims::history::{Exchange, Step};
use crate::random::sweep::claims::values::{Scalars, at, scalars};
use crate::random::sweep::values::FOREIGN;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

pub(super) const ATTRIBUTE: &[Meaning] = &[
    ("%, required", is_in_state),
    ("%, optional", is_in_state),
    ("%, computed", is_in_state),
    ("%, constant", |claim| {
        is_in_state(claim).map(|is_there| !is_there)
    }),
    ("or the write-only % in its place", has_twin),
    ("always %", |claim| {
        is_sent_while_unset(claim, &stated_value(claim))
    }),
    ("default %", |claim| {
        is_sent_while_unset(claim, &stated_value(claim))
    }),
    ("defaults to the provider's %", |claim| {
        is_sent_while_unset(claim, &claim.history.provider[claim.parts[0]])
    }),
    ("the API's default is %", |claim| {
        if claim.row.says(&["unsetting it keeps the current value"]) {
            return starts_with_default(claim);
        }
        is_reset(claim, &stated_value(claim))
    }),
    ("false if unset", |claim| {
        each(unset_steps(claim), |step| {
            !stored(claim, step)[1].contains("true")
        })
    }),
    ("unsetting it restores the server's default", |claim| {
        is_reset(claim, &Json::Null)
    }),
    (
        "unsetting it restores the server's default or sends false",
        |claim| is_reset(claim, &json!(false)),
    ),
    ("unsetting it keeps the current value", is_kept),
    (
        "unsetting it clears it, and one that was never set stays",
        |claim| {
            each(removals(claim), |step| {
                let [before, after] = stored(claim, step);
                after.is_empty() || after != before
            })
        },
    ),
    ("taken for the object's version", |claim| {
        each(unset_steps(claim), |step| {
            let in_state = at(&step.states[0], &claim.row.subject);
            first_sent(claim, step)
                .iter()
                .all(|sent| in_state.contains(sent))
        })
    }),
    ("may be true by default", |claim| {
        each(removals(claim), |step| {
            let is_nullable = first_sent(claim, step).contains(&&Json::Null);
            let mut sent = step.writes().flat_map(|write| in_body(claim, write));
            !is_nullable || sent.all(|value| *value != false)
        })
    }),
    ("unsetting it leaves the value on the server", is_kept),
    ("unsetting it sends null", |claim| {
        removal_sends(claim, Json::is_null)
    }),
    ("unsetting it sends an empty value", |claim| {
        removal_sends(claim, |value| {
            !value.is_null() && scalars(vec![value]).is_empty()
        })
    }),
    ("unsetting it only omits it from requests", |claim| {
        each(removals(claim), |step| first_sent(claim, step).is_empty())
    }),
    (
        "unsetting it lets the server clear it or choose a default",
        |claim| {
            each(removals(claim), |step| {
                let sends_no_value = scalars(first_sent(claim, step))
                    .iter()
                    .all(|value| value == "false");
                step.writes().next().is_some() && sends_no_value
            })
        },
    ),
    ("null in a new element unless it is set", |claim| {
        let mut creates = unset_steps(claim);
        creates.retain(|step| step.did(Action::Create));
        each(creates, |step| {
            scalars(at(&step.states[1], &claim.row.subject)).is_empty()
        })
    }),
    ("null is sent while it is unset", is_null_while_unset),
    ("forces replacement", |claim| {
        replaces(claim, &claim.row.subject)
    }),
    ("forces replacement when % changes", |claim| {
        replaces(claim, &claim.row.subject)
    }),
    ("forces replacement when it is unset", |claim| {
        replaces(claim, &claim.row.subject)
    }),
    ("forces replacement when it shrinks", |claim| {
        replaces(claim, &claim.row.subject)
    }),
    ("never sent to the API", |claim| {
        each(&claim.history.applies, |step| {
            first_sent(claim, step).is_empty()
        })
    }),
    ("in the body of neither create nor update", |claim| {
        is_not_written_by(claim, &["create", "update"])
    }),
    ("not in the % request", |claim| {
        is_not_written_by(claim, &claim.parts)
    }),
    ("sent only on create", |claim| {
        is_not_written_by(claim, &["update"])
    }),
    (
        "sent only by the update request, which also follows a create",
        |claim| is_not_written_by(claim, &["create"]),
    ),
    (
        "the API % it on %, but the provider does not send it",
        |claim| {
            each(main_requests(claim, &claim.parts[1..]), |(_, sent)| {
                in_body(claim, sent).is_empty()
            })
        },
    ),
    ("sent by %", is_sent_by),
    ("also sent by %", is_sent_by),
    ("changed by calling %", is_sent_by),
    ("sent as string", |claim| {
        each(
            claim
                .history
                .applies
                .iter()
                .flat_map(|step| first_sent(claim, step)),
            |value| !value.is_number(),
        )
    }),
    ("in the API %", |claim| {
        let applies = claim.history.applies.iter();
        each(applies.flat_map(|step| first_sent(claim, step)), |value| {
            !value.is_string()
        })
    }),
    ("sent in the API property %, read from %", is_stored),
    ("API property %", is_stored),
    ("drift is not detected", |claim| {
        is_unread(claim, &claim.row.subject)
    }),
    ("not updated by a refresh", |claim| {
        is_unread(claim, &claim.row.subject)
    }),
    ("a refresh does not set it", |claim| {
        is_unread(claim, &claim.row.subject)
    }),
    ("write-only", |claim| {
        each(&claim.history.applies, |step| {
            scalars(at(&step.states[1], &claim.row.subject)).is_empty()
        })
    }),
    ("changing or unsetting it causes no diff", |claim| {
        each(removals(claim), |step| step.did(Action::NoOp))
    }),
    (
        "keeps elements that were added outside Terraform",
        leaves_others,
    ),
];

fn stated_value(claim: &Claim<'_>) -> Json {
    serde_json::from_str(claim.parts[0]).unwrap_or_else(|_| json!(claim.parts[0]))
}

pub(super) fn stored(claim: &Claim<'_>, step: &Step) -> [Scalars; 2] {
    claim.stored(step, &claim.row.subject)
}

fn in_body<'a>(claim: &Claim<'_>, sent: &'a Exchange) -> Vec<&'a Json> {
    at(&sent.body, &claim.sheet.property(&claim.row.subject))
}

/// The attribute in the first write of `step` that has it.
fn first_sent<'a>(claim: &Claim<'_>, step: &'a Step) -> Vec<&'a Json> {
    let mut values = step.writes().map(|sent| in_body(claim, sent));
    values.find(|values| !values.is_empty()).unwrap_or_default()
}

/// The successful applies whose configuration has the object around the attribute.
pub(super) fn steps<'a>(claim: &Claim<'a>) -> Vec<&'a Step> {
    let outer = claim.row.subject.rsplit_once('.').map(|(outer, _)| outer);
    let applies = claim
        .history
        .applies
        .iter()
        .filter(|step| step.error.is_none());
    applies
        .filter(|step| outer.is_none_or(|outer| !step.configured(outer)[1].is_empty()))
        .collect()
}

fn unset_steps<'a>(claim: &Claim<'a>) -> Vec<&'a Step> {
    let mut steps = steps(claim);
    steps.retain(|step| step.configured(&claim.row.subject)[1].is_empty());
    steps
}

pub(super) fn removals<'a>(claim: &Claim<'a>) -> Vec<&'a Step> {
    let mut steps = steps(claim);
    steps.retain(|step| step.removes(&claim.row.subject));
    steps
}

/// The steps that give the attribute a new value.
fn assignments<'a>(claim: &Claim<'a>) -> Vec<&'a Step> {
    let mut steps = steps(claim);
    steps.retain(|step| {
        let [before, after] = step.configured(&claim.row.subject);
        step.changes(&claim.row.subject) && !after.is_empty() && before != after
    });
    steps
}

fn is_in_state(claim: &Claim<'_>) -> Verdict {
    each(steps(claim), |step| {
        !at(&step.states[1], &claim.row.subject).is_empty()
    })
}

/// Whether each object with the secret also has the twin, without a value. `sweep::twins` configures twins.
fn has_twin(claim: &Claim<'_>) -> Verdict {
    each(steps(claim), |step| {
        let secrets = at(&step.states[1], &claim.row.subject);
        at(&step.states[1], claim.parts[0]) == vec![&Json::Null; secrets.len()]
    })
}

fn is_sent_while_unset(claim: &Claim<'_>, value: &Json) -> Verdict {
    each(unset_steps(claim), |step| {
        stored(claim, step)[1] == scalars(vec![value])
    })
}

/// Whether a create without the attribute has stored the stated value.
fn starts_with_default(claim: &Claim<'_>) -> Verdict {
    let create = &claim.history.applies[0];
    let [_, chosen] = stored(claim, create);
    let is_shown = create.configured(&claim.row.subject)[1].is_empty() && !chosen.is_empty();
    let default = scalars(vec![&stated_value(claim)]);
    is_shown.then(|| chosen.iter().all(|value| default.contains(value)))
}

/// A removal gives what the server chose for an object without the argument. If it never had to, `fallback` or the
/// server's choice.
fn is_reset(claim: &Claim<'_>, fallback: &Json) -> Verdict {
    let create = &claim.history.applies[0];
    let began_unset = create.configured(&claim.row.subject)[1].is_empty();
    let [_, chosen] = stored(claim, create);
    each(removals(claim), |step| {
        let [before, after] = stored(claim, step);
        if began_unset && !chosen.is_empty() {
            return after == chosen;
        }
        let is_left_to_server =
            step.writes().next().is_some() && scalars(first_sent(claim, step)).is_empty();
        let is_flag = claim.row.text.starts_with("bool");
        let is_zero = after.iter().all(|value| value == "false");
        after == scalars(vec![fallback])
            || is_zero
            || is_left_to_server && (is_flag || before != after)
    })
}

fn is_kept(claim: &Claim<'_>) -> Verdict {
    each(removals(claim), |step| {
        let [before, after] = stored(claim, step);
        before == after
    })
}

fn removal_sends(claim: &Claim<'_>, is_stated: fn(&Json) -> bool) -> Verdict {
    each(removals(claim), |step| {
        each(first_sent(claim, step), is_stated) == Some(true)
    })
}

fn is_null_while_unset(claim: &Claim<'_>) -> Verdict {
    let mut steps = unset_steps(claim);
    steps.retain(|step| step.did(Action::Create) || step.removes(&claim.row.subject));
    steps.retain(|step| {
        !(step.did(Action::Create) && claim.sheet.says_of(&claim.row.subject, &["sent by %"]))
    });
    each(steps, |step| {
        each(first_sent(claim, step), Json::is_null) == Some(true)
    })
}

/// Whether the sheet says that `step` replaces the object because of this attribute.
pub(super) fn is_replacing(claim: &Claim<'_>, step: &Step, address: &str) -> bool {
    let says = |statement: &str| claim.sheet.says_of(address, &[statement]);
    let [before, after] = step.configured(address);
    let is_named = says("forces replacement")
        || says("forces replacement when % changes") && before != after && !after.is_empty()
        || says("forces replacement when it is unset") && after.is_empty()
        || says("forces replacement when it shrinks") && after < before;
    is_named && step.changes(address)
}

/// The steps that must replace the object. The rows of the arguments say what a removal does.
pub(super) fn replacements<'a>(claim: &Claim<'a>, address: &str) -> Vec<&'a Step> {
    let has_new_value = |step: &Step| {
        claim
            .sheet
            .arguments()
            .filter(|inner| inner.starts_with(address))
            .any(|inner| {
                let [before, after] = step.configured(inner);
                before != after && !after.is_empty() && after != claim.stored(step, inner)[0]
            })
    };
    let is_conditional = !claim.sheet.says_of(address, &["forces replacement"]);
    let steps = claim.history.applies[1..].iter();
    steps
        .filter(|step| {
            is_replacing(claim, step, address) && (is_conditional || has_new_value(step))
        })
        .collect()
}

fn replaces(claim: &Claim<'_>, address: &str) -> Verdict {
    each(replacements(claim, address), |step| {
        matches!(step.action, Some(Action::Replace) | None)
    })
}

fn main_requests<'a>(claim: &Claim<'a>, labels: &[&str]) -> Vec<(&'a Step, &'a Exchange)> {
    let rows = claim
        .sheet
        .rows
        .iter()
        .filter(|row| labels.iter().any(|label| *label == row.label));
    rows.flat_map(|row| requests_of(claim, row)).collect()
}

/// A body that replaces the object may have the value that the server has already.
fn is_not_written_by(claim: &Claim<'_>, labels: &[&str]) -> Verdict {
    each(main_requests(claim, labels), |(step, sent)| {
        let [before, after] = step.configured(&claim.row.subject);
        let new = &(&after - &before) - &stored(claim, step)[0];
        new.is_disjoint(&scalars(in_body(claim, sent)))
    })
}

fn is_sent_by(claim: &Claim<'_>) -> Verdict {
    let mut steps = assignments(claim);
    steps.retain(|step| step.did(Action::Update));
    each(steps, |step| {
        claim.parts[0]
            .split(" and ")
            .any(|operation| step.first(operation).is_some())
    })
}

pub(super) fn is_stored(claim: &Claim<'_>) -> Verdict {
    let is_create_only = claim
        .sheet
        .says_of(&claim.row.subject, &["sent only on create"]);
    let mut steps = assignments(claim);
    steps.retain(|step| !is_create_only || step.did(Action::Create));
    each(steps, |step| {
        let [_, configured] = step.configured(&claim.row.subject);
        in_api(claim, configured) == stored(claim, step)[1]
    })
}

/// Terraform's `values` as the sheet says that the API has them.
pub(super) fn in_api(claim: &Claim<'_>, values: Scalars) -> Scalars {
    let Some(parts) = claim.row.parts("in the API %") else {
        return values;
    };
    let table: Json = serde_json::from_str(parts[0]).unwrap();
    scalars(values.iter().map(|value| &table[value]).collect())
}

/// An import has only its id, and defaults.
pub(super) fn is_unread(claim: &Claim<'_>, address: &str) -> Verdict {
    let is_key = claim
        .sheet
        .text("import")
        .contains(&format!("{{{address}}}"));
    if is_key
        || claim
            .sheet
            .says_of(address, &["default %", "the API's default is %"])
    {
        return None;
    }
    Some(scalars(at(&claim.history.import.states[1], address)).is_empty())
}

fn leaves_others(claim: &Claim<'_>) -> Verdict {
    let property = claim.sheet.property(&claim.row.subject);
    let has_foreign = |object: &Json| json!(at(object, &property)).to_string().contains(FOREIGN);
    each(claim.history.occasions("update"), |step| {
        has_foreign(&step.stored[0]) == has_foreign(&step.stored[1])
    })
}
