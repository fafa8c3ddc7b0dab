//! Makes a candidate of every object that has a delete, with a create or a read, and is no resource yet. It runs on the
//! finished provider, so it covers whatever inference has missed, and changes no type.
//!
//! ```text
//! POST   /programs/public      public_program: {create: POST /programs/public, read: "GET /programs/{id}", …}
//! POST   /programs/prebuilt    prebuilt_program: {create: POST /programs/prebuilt, read: "GET /programs/{id}", …}
//! GET    /programs/{id}
//! DELETE /programs/{id}
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which unused operations act on one kind of object? | `families` |
//! | Which of them may create it? | `creates` |
//! | What is the candidate called? | `names` |
//! | Which mapping entries may make it a resource? | `entries` |
//! | Does such an entry work? | `trial` |

mod creates;
mod entries;
mod families;
mod names;
mod trial;

use self::entries::Entry;
use self::families::{Family, Operations};
use self::names::Names;
use self::trial::Trials;
use super::why_held_back;
use crate::audit::Audit;
use crate::infer::{self, Proposal, bulk};
use crate::lower::context::Context;
use crate::lower::lint::settings_of;
use crate::mapping::Extent;
use crate::model::{Candidate, Confidence, Confirmation, Doubt, Provider};
use crate::openapi::Api;
use std::collections::BTreeMap;
use tfsdk_conventions::suggestion::{Suggestion, Value};

struct Offer {
    name: String,
    candidate: Candidate,
    /// The operations that it would use, by index.
    operations: Vec<usize>,
}

/// The keys of the mapping entry that makes the candidate a resource. `None` if no entry is known to work.
pub fn confirming_keys(candidate: &Candidate) -> Option<Vec<(String, Value)>> {
    match &candidate.confirmed_by {
        Confirmation::Path => Some(vec![("at".to_owned(), candidate.at.as_str().into())]),
        Confirmation::Entry(entry) => settings_of(entry),
        Confirmation::Unknown => None,
    }
}

/// Those keys as a line of the mapping.
pub fn confirming_line(name: &str, candidate: &Candidate) -> Option<Suggestion> {
    let keys = confirming_keys(candidate)?.into_iter();
    Some(keys.fold(Suggestion::resource(name), |line, (key, value)| {
        line.set(&key, value)
    }))
}

/// `proposals` are the selected ones, from which the types of `provider` were lowered.
pub fn add(context: Context<'_>, proposals: &[Proposal], provider: &mut Provider) {
    if context.mapping.generate.resources != Extent::Auto {
        return;
    }
    let offers = offers(context, proposals, provider);
    let mut reasons = BTreeMap::new();
    for Offer {
        name,
        candidate,
        operations,
    } in offers
    {
        if let Some(known) = provider.candidates.get_mut(&name) {
            add_entry(known, candidate);
            continue;
        }
        let because = why_held_back(&name, &candidate);
        for index in operations {
            let call = context.api.operations[index].call();
            let reason = format!("`{name}` cannot be a resource: {because}");
            reasons.entry(call).or_insert(reason);
        }
        provider.candidates.insert(name, candidate);
    }
    for skipped in provider
        .skipped
        .iter_mut()
        .filter(|skipped| !skipped.deliberate)
    {
        if let Some(reason) = reasons.remove(&skipped.subject) {
            skipped.reason = reason;
        }
    }
}

/// Completes a candidate of inference that lacks an entry. Its own cause stays the gravest.
fn add_entry(known: &mut Candidate, offered: Candidate) {
    known.confirmed_by = offered.confirmed_by;
    known
        .doubts
        .extend(offered.doubts.into_iter().map(|doubt| Doubt {
            confidence: Confidence::Medium,
            ..doubt
        }));
}

fn offers(context: Context<'_>, proposals: &[Proposal], provider: &Provider) -> Vec<Offer> {
    let operations = Operations::new(context, proposals, provider);
    let families = operations.families();
    if families.is_empty() {
        return Vec::new();
    }
    let audit = Audit::new(context.api, provider);
    let trials = Trials {
        context,
        audit: &audit,
    };
    let mut names = Names::new(context, proposals, provider);
    let mut offers = Vec::new();
    for family in &families {
        offers.extend(of_family(&trials, &mut names, family));
    }
    offers
}

/// One offer for each kind of create, or else one that says why the object has none.
fn of_family(trials: &Trials<'_>, names: &mut Names, family: &Family<'_>) -> Vec<Offer> {
    let api = trials.context.api;
    let noun = names.of_object(api, family);
    let kinds = names::kinds(api, family);
    let is_one_of_several = family.is_managed || kinds.len() > 1;
    let (mut offers, mut first_failure) = (Vec::new(), None);
    for (kind, creates) in kinds {
        let (name, known) = match kind {
            Some(kind) if is_one_of_several => (names.unique(&format!("{kind}_{noun}")), None),
            None if family.is_managed => continue,
            _ => (noun.clone(), family.known),
        };
        match trials.first_working(&name, known, family, &creates) {
            Ok((create, mut entry)) => {
                if is_one_of_several {
                    let (call, item) = (
                        api.operations[create].call(),
                        infer::path(api, &family.object),
                    );
                    entry.cause =
                        format!("`{call}` is one of several creates of the objects at `{item}`");
                }
                offers.push(with_entry(trials, name, family, create, entry));
            }
            Err(failure) => first_failure = first_failure.or(Some(failure)),
        }
    }
    let is_candidate = trials.audit.provider.candidates.contains_key(&noun);
    if offers.is_empty() && !family.is_managed && !is_candidate {
        offers.extend(without_create(trials, noun, family, first_failure));
    }
    offers
}

fn with_entry(
    trials: &Trials<'_>,
    name: String,
    family: &Family<'_>,
    create: usize,
    entry: Entry,
) -> Offer {
    let confirmation = Confirmation::Entry(entry.text());
    let candidate = candidate(
        trials,
        family,
        "create.needs_entry",
        entry.cause,
        confirmation,
    );
    Offer {
        name,
        candidate,
        operations: family.object.operations().chain([create]).collect(),
    }
}

/// An object that can be updated is still worth managing, once something else has created it.
fn without_create(
    trials: &Trials<'_>,
    name: String,
    family: &Family<'_>,
    failure: Option<String>,
) -> Option<Offer> {
    let api = trials.context.api;
    let item = infer::path(api, &family.object);
    let cause = match (family.twin, failure) {
        (Some(twin), _) => format!("`{twin}` has the objects of `{item}` at another path"),
        (None, Some(failure)) => failure,
        (None, None) => format!("no operation was found that creates the objects at `{item}`"),
    };
    let adoption = entries::adoption(api, &family.object, &cause);
    let adoption = adoption.and_then(|entry| trials.verified(&name, family.known, entry).ok());
    let (cause, confirmation) = match adoption {
        Some(entry) => (entry.cause.clone(), Confirmation::Entry(entry.text())),
        None if is_object(api, family) => (cause, Confirmation::Unknown),
        None => return None,
    };
    Some(Offer {
        name,
        candidate: candidate(trials, family, "create.missing", cause, confirmation),
        operations: family.object.operations().collect(),
    })
}

/// Whether the delete removes one object. Otherwise it clears or stops something, as `DELETE /logs` does.
fn is_object(api: &Api, family: &Family<'_>) -> bool {
    let object = &family.object;
    let delete = object.delete.map(|delete| &api.operations[delete]);
    let is_written = !family.creates.is_empty() && object.read.is_some();
    let is_bulk = delete.is_some_and(|delete| bulk::is_bulk(api, delete));
    let is_shown = object.read.or(object.list).is_some();
    let has_item = family.key.is_some() && (is_shown || !is_bulk);
    is_written || has_item
}

fn candidate(
    trials: &Trials<'_>,
    family: &Family<'_>,
    rule: &str,
    because: String,
    confirmed_by: Confirmation,
) -> Candidate {
    let doubt = Doubt {
        rule: rule.to_owned(),
        because,
        confidence: Confidence::Low,
        alternatives: Vec::new(),
    };
    Candidate {
        at: infer::path(trials.context.api, &family.object).to_owned(),
        doubts: vec![doubt],
        confirmed_by,
    }
}
