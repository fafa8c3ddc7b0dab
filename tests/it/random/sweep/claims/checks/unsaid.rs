//! What a sheet promises unless it says otherwise.

use super::attributes::{in_api, is_replacing, is_stored, removals, stored};
use super::follow_ups::{OF_FOLLOW_UP, lacks_requirement};
use super::lifecycle::{is_task, polls_object};
use super::{Claim, Meaning, Verdict, each};
use super::{data_sources, validators};
use crate::random::sweep::claims::sheet::matched;
use crate::random::sweep::claims::values::{at, scalars};
use tfsdk_rest::observe::Stop;
use tfsdk_testing::Action;

/// Those about the whole sheet go with the row `create`, which each has once.
pub(super) const PROMISES: &[(&[&str], &[Meaning])] = &[
    (&["create"], OF_SHEET),
    (&["create", "update", "destroy"], OF_WRITE),
    (&["then"], OF_FOLLOW_UP),
    (&["attribute"], OF_ARGUMENT),
];

const OF_SHEET: &[Meaning] = &[
    ("(each step succeeds)", succeeds),
    (
        "(only an ambiguous flag outlasts its removal)",
        keeps_only_ambiguous_flags,
    ),
    ("(each request has a row)", has_all_requests),
    ("(each input is named)", names_all_inputs),
    (
        "(no question calls a sent value unsent)",
        asks_only_of_unsent,
    ),
    (
        "(no other validator refuses a value)",
        validators::names_all,
    ),
    (
        "(a data source has no other attribute)",
        data_sources::names_all,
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
    let may_refuse = claim
        .sheet
        .says("destroy", &["fails, %", "refused unless %"]);
    each(claim.history.steps(), |step| {
        let replaces = claim
            .sheet
            .arguments()
            .any(|address| is_replacing(claim, step, address));
        let destroys = step.action == Some(Action::Delete) || replaces && !step.states[0].is_null();
        let Some(error) = &step.error else {
            return true;
        };
        let is_refused = may_refuse && destroys;
        let is_announced = step.stops.contains(&Stop::Secret) && asks_about_stop(claim, error);
        is_refused || lacks_requirement(claim, step) || is_announced || step.has_kept_removal()
    })
}

/// Whether a question has announced a stop for a secret or an unread value that `error` names.
fn asks_about_stop(claim: &Claim<'_>, error: &str) -> bool {
    let questions = claim.sheet.questions.iter();
    let messages = questions.filter_map(|question| question["message"].as_str());
    let mut secrets = messages
        .filter_map(|message| matched("Does an update without `%` keep that %? %", message));
    secrets.any(|parts| error.contains(&format!("`{}`", parts[0])))
}

/// A removed flag that stays true may have been kept, or reset to a default of true. Unless a create has shown that
/// default, the provider cannot distinguish the two, and fails. No other removal may.
fn keeps_only_ambiguous_flags(claim: &Claim<'_>) -> Verdict {
    let applies = &claim.history.applies;
    let failed = applies
        .iter()
        .filter(|step| step.has_kept_removal())
        .filter_map(|step| Some((step, step.error.as_ref()?)));
    each(failed, |(step, error)| {
        let is_ambiguous = |address: &str| {
            let hides_default = !applies[0].configured(address)[1].is_empty();
            let stored = claim.stored(step, address);
            claim.sheet.says_of(address, &["bool, %"])
                && hides_default
                && step.removes(address)
                && stored.iter().all(|value| value.contains("true"))
        };
        let is_explained = |one: &str| {
            let mut flags = claim.sheet.arguments().filter(|name| is_ambiguous(name));
            flags.any(|name| one.contains(&format!("`{name}` was removed")))
        };
        each(error.split("error: ").skip(1), is_explained) == Some(true)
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
    let is_update = claim
        .sheet
        .says("destroy", &["does not delete the object, but sets %"]);
    let is_named = is_update || claim.sheet.says("wait", &["%delete", "%delete%"]);
    polls_object(&claim.history.destroy).then_some(is_named)
}

fn writes_first(claim: &Claim<'_>) -> Verdict {
    if claim.row.says(&[
        "reads the object first",
        "checks for an existing object first",
        "checks for an existing object first, %",
        "may check for an existing object first",
        "may read the object first",
        "% may read the object first",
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
    if !is_plain(claim, &["never sent to the API", "sent by %/rotate"]) {
        return None;
    }
    is_stored(claim)
}

/// A server may mask a secret, and an import cannot know which elements are Terraform's.
fn is_read_back(claim: &Claim<'_>) -> Verdict {
    let exceptions = [
        "drift is not detected",
        "sensitive",
        "write-only",
        "keeps elements that were added outside Terraform",
    ];
    let import = &claim.history.import;
    let [_, configured] = import.configured(&claim.row.subject);
    if !is_plain(claim, &exceptions) || configured.is_empty() {
        return None;
    }
    let mut imported = in_api(claim, scalars(at(&import.states[1], &claim.row.subject)));
    let [_, mut held] = stored(claim, import);
    // An import leaves a zero value unset.
    imported.remove("false");
    held.remove("false");
    Some(imported == held)
}

fn is_cleared(claim: &Claim<'_>) -> Verdict {
    let outcomes = [
        "unsetting it keeps%",
        "default %",
        "the API's default is %",
        "unsetting it restores%",
        "% if unset",
        "unsetting it lets the server %",
        "unsetting it leaves the value on the server",
        "changing or unsetting it causes no diff",
    ];
    if !is_plain(claim, &["sent only on create"]) || claim.row.says(&outcomes) {
        return None;
    }
    // The server decides what null makes of a flag.
    if claim.row.text.starts_with("bool") && claim.row.says(&["unsetting it sends null"]) {
        return None;
    }
    each(removals(claim), |step| {
        stored(claim, step)[1].iter().all(|value| value == "false")
    })
}
