//! Replaces a generated value that the document forbids, and repeats the test.
//!
//! The values come from the provider's schema, which may allow more than the document: it has no limits of path
//! parameters, no slow patterns, and no members that only an update requires.
//!
//! ```text
//! project = "example"                GET /projects/example/keys    too short
//! project = "xxxxxxxxxxxxxxxid101"   the request is valid, so the value was the test's
//! ```

use crate::{Case, Cause, Check, Report, Step, Values, Verdict};
use openapi_mock::Breach;
use openapi_mock::origin::{Offence, Origin};
use serde_json::Value as Json;
use tfsdk_cases::ResourceChecks;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::fold;

const MOST_AMENDMENTS: usize = 12;
const MOST_CANDIDATES: usize = 4;

/// The values of one test.
#[derive(Clone, PartialEq)]
pub(crate) struct Inputs {
    pub case: Case,
    pub checks: Option<ResourceChecks>,
}

/// Runs the test until it fails for no generated value. `overrides` are the owner's for this resource, and stay.
pub(crate) fn until_valid(
    mut inputs: Inputs,
    overrides: &Json,
    run: impl Fn(&Inputs) -> Report,
) -> Report {
    let mut report = run(&inputs);
    let first_create = report.outcome.steps.get(&Step::Create).cloned();
    for _ in 0..MOST_AMENDMENTS {
        let mut offences = report.offences.iter();
        let Some(offence) = offences.find(|one| one.origin == Origin::Client) else {
            break;
        };
        let is_of_removal = matches!(report.checks.get(&Check::Remove), Some(Verdict::Failed(_)));
        let amendment = Amendment {
            offence,
            is_of_removal,
            overrides,
        };
        match amendment.attempt(&inputs, &run) {
            Attempt::Valid(amended) => (inputs, report) = *amended,
            Attempt::NoValidValue => {
                report.lacks_valid_value = cause(&report) == Some(Cause::InvalidRequest);
                break;
            }
            Attempt::NotOfTheTest => break,
        }
    }
    report.has_amended_create = first_create.as_ref() != report.outcome.steps.get(&Step::Create);
    // The owner's overrides or hook may be what makes a configuration invalid.
    let has_hook = inputs.checks.is_some_and(|one| one.has_validating_hook);
    if cause(&report) == Some(Cause::InvalidConfiguration) && overrides.is_null() && !has_hook {
        report.lacks_valid_value = true;
    }
    report
}

fn cause(report: &Report) -> Option<Cause> {
    report.failure().map(|(_, failure)| failure.cause)
}

enum Attempt {
    /// With these values, the offence is gone.
    Valid(Box<(Inputs, Report)>),
    NoValidValue,
    /// No generated value decides it.
    NotOfTheTest,
}

/// A value in a configuration.
struct Place<'a> {
    /// The attribute or property that has it.
    name: &'a str,
    /// Whether it is inside a JSON string, where names are the API's.
    is_json: bool,
}

struct Amendment<'a> {
    offence: &'a Offence,
    /// Whether the step `remove` has failed.
    is_of_removal: bool,
    overrides: &'a Json,
}

impl Amendment<'_> {
    fn attempt(&self, inputs: &Inputs, run: impl Fn(&Inputs) -> Report) -> Attempt {
        let offence = self.offence;
        // The provider decides the form of a request, and which argument fills a parameter. In a body, an argument may
        // have several types.
        match offence.breach {
            Breach::Form => return Attempt::NotOfTheTest,
            Breach::Type if !offence.at.starts_with("/body") => return Attempt::NotOfTheTest,
            _ => {}
        }
        if self.amended(inputs, &Json::from(["other"])).is_none() {
            return Attempt::NotOfTheTest;
        }
        let candidates = offence.valid.iter();
        let candidates = candidates.filter_map(|value| self.amended(inputs, value));
        for amended in candidates.filter(changes_on_update).take(MOST_CANDIDATES) {
            let report = run(&amended);
            // An invalid configuration would only keep `remove` from running.
            let evades_step = self.is_of_removal && report.has_invalid_removal;
            if cause(&report) == Some(Cause::InvalidConfiguration) || evades_step {
                continue;
            }
            let persists = |other: &Offence| {
                let is_alike = other.value == offence.value || other.breach == Breach::Type;
                other.at == offence.at && is_alike
            };
            if report.offences.iter().any(persists) {
                return Attempt::NotOfTheTest;
            }
            return Attempt::Valid(Box::new((amended, report)));
        }
        // Samples cannot show that two limits have no common value.
        match offence.breach {
            Breach::Limit => Attempt::NoValidValue,
            Breach::Variant if offence.valid.is_empty() => Attempt::NoValidValue,
            _ => Attempt::NotOfTheTest,
        }
    }

    /// `None` if no generated value is the offending one.
    fn amended(&self, inputs: &Inputs, valid: &Json) -> Option<Inputs> {
        let mut names = self.offence.names();
        let name = names.pop().unwrap_or_default();
        if self.offence.breach != Breach::Missing {
            // Several arguments may have the same value.
            let named = self.replaced(inputs, valid, |own| fold(own) == fold(&name));
            return named.or_else(|| self.replaced(inputs, valid, |_| true));
        }
        if !self.offence.at.starts_with("/body") {
            return self.with_argument(inputs, &snake_case(&name), valid);
        }
        // A provider must require what the body itself requires.
        let parent = fold(&names.pop()?);
        self.edited(inputs, |place, value| {
            if let Some(members) = value.as_object_mut()
                && fold(place.name) == parent
            {
                let (name, member) = match place.is_json {
                    true => (name.clone(), valid.clone()),
                    false => (snake_case(&name), as_attributes(valid)),
                };
                members.entry(name).or_insert(member);
            }
        })
    }

    fn with_argument(&self, inputs: &Inputs, name: &str, valid: &Json) -> Option<Inputs> {
        let mut amended = inputs.clone();
        let is_open = !inputs.case.create.contains_key(name) && !self.is_overridden(name);
        amended.case.create.insert(name.to_owned(), valid.clone());
        is_open.then_some(amended)
    }

    fn replaced(
        &self,
        inputs: &Inputs,
        valid: &Json,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Option<Inputs> {
        let (old, new) = (text(&self.offence.value), text(valid));
        let mut amended = self.edited(inputs, |place, value| {
            if text(value) != old || !is_wanted(place.name) {
                return;
            }
            *value = match value {
                _ if place.is_json => valid.clone(),
                Json::String(_) => new.clone().into(),
                _ => as_attributes(valid),
            };
        })?;
        if self.offence.at.starts_with("/path") {
            let given = std::mem::take(&mut amended.case.given).into_iter();
            let moved = given.map(|(path, object)| (replace_segment(&path, &old, &new), object));
            amended.case.given = moved.into_map();
        }
        Some(amended)
    }

    /// `None` if `edit` changes no generated value.
    fn edited(&self, inputs: &Inputs, edit: impl Fn(&Place, &mut Json)) -> Option<Inputs> {
        let mut amended = inputs.clone();
        let Inputs { case, checks } = &mut amended;
        let removed = checks.iter_mut().flat_map(|checks| &mut checks.remove);
        for (name, value) in (case.create.iter_mut().chain(&mut case.update)).chain(removed) {
            if !self.is_overridden(name) {
                let is_json = false;
                visit(&Place { name, is_json }, value, &edit);
            }
        }
        (amended != *inputs).then_some(amended)
    }

    fn is_overridden(&self, argument: &str) -> bool {
        let mut steps = ["create", "update", "remove"].into_iter();
        steps.any(|step| self.overrides[step].get(argument).is_some())
    }
}

fn changes_on_update(Inputs { case, .. }: &Inputs) -> bool {
    let mut changes = case.update.iter();
    changes.all(|(name, value)| case.create.get(name) != Some(value))
}

/// Edits everything in `value`, also inside a JSON string, and then `value` itself.
fn visit(place: &Place, value: &mut Json, edit: &impl Fn(&Place, &mut Json)) {
    match value {
        Json::Array(all) => all.iter_mut().for_each(|one| visit(place, one, edit)),
        Json::Object(all) => all
            .iter_mut()
            .for_each(|(name, one)| visit(&Place { name, ..*place }, one, edit)),
        Json::String(text) => {
            if let Ok(old @ (Json::Object(_) | Json::Array(_))) = serde_json::from_str(text) {
                let (mut new, is_json) = (old.clone(), true);
                visit(&Place { is_json, ..*place }, &mut new, edit);
                if new != old {
                    *text = new.to_string();
                    return;
                }
            }
        }
        _ => {}
    }
    edit(place, value);
}

fn text(value: &Json) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}

fn replace_segment(path: &str, old: &str, new: &str) -> String {
    let segments = path
        .split('/')
        .map(|one| if one == old { new } else { one });
    Vec::from_iter(segments).join("/")
}

/// A value of the API with the usual names of its attributes. Validation rejects a wrong guess.
fn as_attributes(value: &Json) -> Json {
    match value {
        Json::Array(all) => all.iter().map(as_attributes).collect(),
        Json::Object(all) => {
            let members = all.iter();
            let members = members.map(|(name, one)| (snake_case(name), as_attributes(one)));
            Values::from_iter(members).into()
        }
        scalar => scalar.clone(),
    }
}

fn snake_case(name: &str) -> String {
    let (mut snake, mut previous) = (String::new(), ' ');
    for letter in name.chars() {
        if letter.is_uppercase() && previous.is_lowercase() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
        previous = letter;
    }
    snake.replace(['-', '.'], "_")
}
