//! A sheet is true: each statement of `gen review` about a drawn provider is compared with what that provider does.
//!
//! A seed gives a `subject`: a `widget` of the main sweep, which varies bodies and attributes, or a `tray`, which varies
//! the lifecycle. `history` runs its provider and records everything, without knowing the model. `sheet` has the JSON of
//! `gen review`, and `checks` has the meaning of each phrase. A phrase without a meaning fails the test.
//!
//! `SEED` and `DRAWS` choose the seeds, and `DRAWS=1` prints the sheet and the history. `TESTED_GEN` names another `gen`, whose
//! sheets are then compared with this runtime.

mod checks;
mod history;
mod sheet;
mod subject;
mod tray;
mod values;
mod widget;

use super::{Dice, in_parallel, number};
use history::History;
use sheet::Sheet;
use std::collections::BTreeMap;
use subject::Subject;
use tray::{Addition, Tray};

fn observe(subject: Subject) -> Result<(Sheet, History), String> {
    let sheet = Sheet::of(&subject)?;
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().build().unwrap();
    let history = runtime.block_on(History::of(subject, sheet.text("import")));
    Ok((sheet, history.map_err(|fault| fault.detail)?))
}

fn check(seed: u64, is_verbose: bool) -> Result<checks::Outcome, String> {
    let dice = &mut Dice(seed);
    let subject = if dice.chance(65) {
        widget::subject(dice)
    } else {
        Tray::new(dice).subject()
    };
    if is_verbose {
        println!("{}\n\n{}\n", subject.document, subject.mapping);
    }
    let (sheet, history) = observe(subject)?;
    if is_verbose {
        println!("{sheet}\n{history}");
    }
    Ok(checks::judge(&sheet, &history))
}

#[test]
fn a_sheet_states_what_its_provider_does() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 12));
    let outcomes = in_parallel(first, count, |seed| (seed, check(seed, count == 1)));
    let mut confirmed = BTreeMap::from_iter(checks::patterns().map(|pattern| (pattern, 0)));
    let mut failures = Vec::new();
    for (seed, outcome) in outcomes {
        let outcome = outcome.unwrap_or_else(|error| checks::Outcome {
            faults: vec![error],
            confirmed: Vec::new(),
        });
        for pattern in outcome.confirmed {
            *confirmed.entry(pattern).or_default() += 1;
        }
        if !outcome.faults.is_empty() {
            failures.push(format!("SEED={seed}: {}", outcome.faults.join("\n    ")));
        }
    }
    for (pattern, times) in confirmed {
        println!("{times:>6} confirmed: {pattern}");
    }
    let summary = format!(
        "{} of {count} draws fail; repeat one with DRAWS=1",
        failures.len()
    );
    assert!(failures.is_empty(), "{}\n{summary}", failures.join("\n"));
}

#[test]
fn a_sheet_that_leaves_out_any_validator_fails() {
    let (sheet, history) = observe(Tray::VERSIONED.with(Addition::Validators).subject()).unwrap();
    let mut tried = 0;
    for (index, row) in sheet.rows.iter().enumerate() {
        let is_validator =
            |detail: &&String| detail.contains("must ") || detail.contains("conflicts ");
        for validator in row.details.iter().filter(is_validator) {
            let mut edited = sheet.clone();
            edited.rows[index]
                .details
                .retain(|detail| detail != validator);
            let faults = checks::judge(&edited, &history).faults;
            assert_eq!(faults.len(), 1, "{}: {validator}: {faults:?}", row.subject);
            tried += 1;
        }
    }
    assert_eq!(tried, 20, "{sheet}");
}

#[test]
fn a_false_or_unknown_statement_fails() {
    let (sheet, history) = observe(Tray::VERSIONED.subject()).unwrap();
    assert_eq!(checks::judge(&sheet, &history).faults, [""; 0]);
    for (label, subject, statement) in [
        ("attribute", "is_active", "false if unset"),
        ("attribute", "depth", "default 3"),
        (
            "attribute",
            "version",
            "the API requires it on update, but the provider does not send it",
        ),
        ("attribute", "note", "forces replacement"),
        ("attribute", "note", "unsetting it keeps the current value"),
        ("attribute", "note", "glows in the dark"),
        ("update", "", "sends all arguments"),
        (
            "destroy",
            "",
            "sends nothing: the object stays on the server",
        ),
        ("gone", "", "removed from state on 404"),
    ] {
        let mut edited = sheet.clone();
        let mut rows = edited.rows.iter_mut();
        let row = rows.find(|row| row.label == label && row.subject == subject);
        row.unwrap().details.push(statement.to_owned());
        let faults = checks::judge(&edited, &history).faults;
        assert!(
            faults.iter().any(|fault| fault.ends_with(statement)),
            "{statement}: {faults:?}"
        );
    }
}

#[test]
fn a_sheet_has_no_delete_that_the_lock_holds_back() {
    let mut subject = Tray::VERSIONED.subject();
    let mut earlier = subject.document.clone();
    earlier["paths"]["/trays/{id}"]
        .as_object_mut()
        .unwrap()
        .remove("delete");
    subject.locked_document = Some(earlier);
    let (sheet, history) = observe(subject).unwrap();
    assert!(!history.destroy.stored[1].is_null());
    assert_eq!(checks::judge(&sheet, &history).faults, [""; 0]);
}

mod slow {
    use super::*;

    #[test]
    fn rare_combinations_are_stated_truly() {
        for (seed, combination) in [
            (771_000_016, "an update mask for a removed false flag"),
            (771_000_156, "a write-only value that no update takes"),
            (
                771_000_164,
                "a version inside an object with its own request",
            ),
            (
                903_000_456,
                "a further read of a part that nothing has written yet",
            ),
            (
                903_000_832,
                "a default of a value that only a follow-up request sends",
            ),
            (771_000_801, "a shared collection whose default is null"),
            (811_141_162, "a removed flag whose unseen default is true"),
            (295_182_760, "a PATCH that lists its arguments"),
            (295_182_787, "a switch before the delete"),
            (295_182_818, "a masked secret in an element of others"),
        ] {
            assert_eq!(check(seed, false).unwrap().faults, [""; 0], "{combination}");
        }
    }

    #[test]
    fn validators_follow_ups_templates_and_data_sources_are_stated_truly() {
        let mut additions = vec![Addition::Validators, Addition::DataSource, Addition::Resize];
        additions.extend(Addition::PINGS.map(|ping| Addition::Ping("", ping)));
        for addition in additions {
            let (sheet, history) = observe(Tray::VERSIONED.with(addition).subject()).unwrap();
            let faults = checks::judge(&sheet, &history).faults;
            assert_eq!(faults, [""; 0], "{addition:?}\n{sheet}\n{history}");
        }
    }
}
