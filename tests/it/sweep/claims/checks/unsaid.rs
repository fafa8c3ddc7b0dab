//! What a sheet promises unless it says otherwise.

use super::attributes::{is_replacing, is_stored, removals, stored};
use super::lifecycle::{is_task, polls_object};
use super::{Claim, Meaning, Verdict, each};
use crate::sweep::claims::sheet::matched;
use crate::sweep::claims::values::{at, scalars};
use tfsdk_testing::Action;

/// Those about the whole sheet go with the row `create`, which each has once.
pub(super) const PROMISES: &[(&[&str], &[Meaning])] = &[
    (&["create"], OF_SHEET),
    (&["create", "update", "destroy"], OF_WRITE),
    (&["attribute"], OF_ARGUMENT),
];

const OF_SHEET: &[Meaning] = &[
    ("(each step succeeds)", succeeds),
    ("(each request has a row)", has_all_requests),
    ("(each input is named)", names_all_inputs),
    (
        "(no question calls a sent value unsent)",
        asks_only_of_unsent,
    ),
    ("(nothing else replaces)", names_all_replacements),
    ("(a destroy awaits nothing else)", names_waits_of_destroy),
];

const OF_WRITE: &[Meaning] = &[("(no read precedes it)", writes_first)];

const OF_ARGUMENT: &[Meaning] = &[
    ("(it is sent)", is_sent),
    ("(it is read back)", is_read_back),
    ("(removal clears it)", is_cleared),
];

fn succeeds(claim: &Claim<'_>) -> Verdict {
    let may_refuse = claim.sheet.says("destroy", &["fails, %", "only while %"]);
    each(claim.history.steps(), |step| {
        let replaces = claim
            .sheet
            .arguments()
            .any(|address| is_replacing(claim, step, address));
        let destroys = step.action == Some(Action::Delete) || replaces && !step.states[0].is_null();
        step.error.is_none() || may_refuse && destroys
    })
}

fn has_all_requests(claim: &Claim<'_>) -> Verdict {
    each(
        claim.history.steps().flat_map(|step| &step.exchanges),
        |sent| is_task(sent) || claim.sheet.rows.iter().any(|row| sent.is(&row.text)),
    )
}

fn names_all_inputs(claim: &Claim<'_>) -> Verdict {
    each(&claim.history.inputs, |input| {
        claim.sheet.to_string().contains(*input)
    })
}

fn asks_only_of_unsent(claim: &Claim<'_>) -> Verdict {
    let messages = claim
        .sheet
        .questions
        .iter()
        .filter_map(|question| question["message"].as_str());
    let unsent =
        messages.filter_map(|message| matched("`%` requires `%`, which is never sent", message));
    each(unsent, |parts| {
        let mut requests = claim
            .history
            .steps()
            .filter_map(|step| step.first(parts[0]));
        requests.all(|sent| at(&sent.body, parts[1]).is_empty())
    })
}

fn names_all_replacements(claim: &Claim<'_>) -> Verdict {
    let steps = claim
        .history
        .steps()
        .filter(|step| step.did(Action::Replace));
    each(steps, |step| {
        claim
            .sheet
            .arguments()
            .any(|address| is_replacing(claim, step, address))
    })
}

fn names_waits_of_destroy(claim: &Claim<'_>) -> Verdict {
    let is_update = claim.sheet.says("destroy", &["updates the object to %"]);
    let is_named = is_update || claim.sheet.says("wait", &["%delete", "%delete%"]);
    polls_object(&claim.history.destroy).then_some(is_named)
}

fn writes_first(claim: &Claim<'_>) -> Verdict {
    if claim.row.says(&[
        "reads first",
        "reads first, %",
        "may read first",
        "% may read first",
    ]) {
        return None;
    }
    let steps = claim.history.occasions(&claim.row.label).into_iter();
    each(steps.filter_map(|step| step.exchanges.first()), |first| {
        first.is_write()
    })
}

/// Whether the row is that of an argument without members, of which the sheet states none of the `exceptions`.
fn is_plain(claim: &Claim<'_>, exceptions: &[&str]) -> bool {
    let address = claim.row.subject.as_str();
    let is_in_path = claim
        .sheet
        .text("create")
        .contains(&format!("{{{address}}}"));
    claim.sheet.arguments().any(|argument| argument == address)
        && !is_in_path
        && !claim.sheet.says_of(address, exceptions)
}

/// The server does not store a rotation in the object.
fn is_sent(claim: &Claim<'_>) -> Verdict {
    if !is_plain(claim, &["never sent", "sent by %/rotate"]) {
        return None;
    }
    is_stored(claim)
}

/// A server may mask a secret, and an import cannot know which elements are Terraform's.
fn is_read_back(claim: &Claim<'_>) -> Verdict {
    let exceptions = [
        "never read back",
        "sensitive",
        "write-only",
        "leaves the elements of others",
    ];
    let import = &claim.history.import;
    let [_, configured] = import.configured(&claim.row.subject);
    if !is_plain(claim, &exceptions) || configured.is_empty() {
        return None;
    }
    let mut imported = scalars(at(&import.states[1], &claim.row.subject));
    let [_, mut held] = stored(claim, import);
    // An import leaves a zero value unset.
    imported.remove("false");
    held.remove("false");
    Some(imported == held)
}

fn is_cleared(claim: &Claim<'_>) -> Verdict {
    let outcomes = [
        "kept when%",
        "default %",
        "documented default %",
        "removal resets%",
        "% if unset",
        "removal sends nothing",
        "no plan shows %",
    ];
    if !is_plain(claim, &["only the create sends it"]) || claim.row.says(&outcomes) {
        return None;
    }
    // The server decides what null makes of a flag.
    if claim.row.text.starts_with("bool") && claim.row.says(&["removal sends null"]) {
        return None;
    }
    each(removals(claim), |step| {
        stored(claim, step)[1].iter().all(|value| value == "false")
    })
}
