//! Reports a value that the server has not stored as planned, and makes its [`Finding`]. `settle` calls it for each
//! difference that remains after the repairs.
//!
//! | The server has | Result |
//! | --- | --- |
//! | Another value than the planned one, even a similar one, or still has a removed one, even as a mask | An error |
//! | No property for a value that it has never shown, a value of another type, or further elements | A warning |
//! | Another computed value, someone else's change, its own order, further keys, or its own spelling of an imported create-only value | A line in the log |
//!
//! ```text
//! Error: The API did not store a value as planned
//! The API returns another value for `size` than was planned. The state has what the API returns. …
//! ```
//!
//! No message has a value, since users may have marked any as sensitive. Nor does one point at its attribute, or
//! Terraform would print that line of the configuration.

use super::settle::Written;
use crate::convergence::findings::{Finding, Mismatch, Significance};
use crate::convergence::{Difference, observations};
use crate::declaration::Kind;
use crate::failure::{Failure, Observation, Trait, Warning};
use crate::resource::update::unconfirmed;
use crate::resource::wrappers::default_values::differs_only_in_ignored;
use crate::resource::{members, write};
use crate::value::canonical_form::Respelling;
use crate::value::{Misfit, View, changed, declared, is_zero, member};
use crate::wire::request::{Content, Phase};
use tfsdk::{Diagnostics, Step, Value};

/// The result in the table above.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Error,
    Warning(Warning),
    Silence,
}

/// `stored` is the object on the server.
pub(super) fn outcome(
    written: Written<'_>,
    difference: &Difference,
    stored: &Value,
    misfits: &[Misfit],
) -> Outcome {
    let (attributes, client) = (
        written.resource.declaration.attributes,
        written.exchange.client,
    );
    let objects = [written.content.plan, stored];
    if differs_only_in_ignored(attributes, client, &difference.path, objects) {
        return Outcome::Silence;
    }
    if misfit_at(difference, misfits).is_some() {
        return Outcome::Warning(Warning::UnreadableValue);
    }
    if client.is_inspected() {
        return Outcome::Warning(Warning::Waived);
    }
    match difference.significance {
        Significance::Harmless | Significance::Unsendable => Outcome::Silence,
        Significance::Addition => Outcome::Warning(Warning::AddedElements),
        Significance::Contradiction if is_kept_change_of_others(written, difference, stored) => {
            Outcome::Silence
        }
        Significance::Contradiction if is_never_shown(written, difference, stored) => {
            Outcome::Warning(Warning::UnreadableValue)
        }
        Significance::Contradiction => Outcome::Error,
    }
}

fn misfit_at<'a>(difference: &Difference, misfits: &'a [Misfit]) -> Option<&'a Misfit> {
    let path = &difference.path;
    let mut nested = misfits.iter().filter(|one| !one.path.is_root());
    nested.find(|one| path.starts_with(&one.path) || one.path.starts_with(path))
}

/// Whether the argument is as planned, except for what someone else has set since the plan, and the requests have kept.
/// The comparison takes an element of a set with such a member for another element.
fn is_kept_change_of_others(written: Written<'_>, difference: &Difference, stored: &Value) -> bool {
    let chain = observations::chain(written.resource.declaration, &difference.path);
    let theirs = written
        .exchange
        .concurrent_changes()
        .unconfigured()
        .cloned();
    let (Some(argument), Some(theirs)) = (chain.first(), theirs) else {
        return false;
    };
    let mut sent = written.content.plan.clone();
    theirs.put_into(&mut sent);
    let [planned, sent, stored] =
        [written.content.plan, &sent, stored].map(|object| member(object, argument.name));
    changed(argument, sent, planned) && !changed(argument, stored, sent)
}

/// Whether responses lack the property, also before the write.
fn is_never_shown(written: Written<'_>, difference: &Difference, stored: &Value) -> bool {
    // Without a read before the write, the state has what the last refresh has shown.
    let baseline = written.exchange.pre_read().baseline();
    let before = (baseline.as_ref()).map_or(written.content.prior, |read| &read.value);
    unconfirmed::is_omitted(written, difference, stored)
        && before.get(&difference.path).is_none_or(is_zero)
}

/// Reports one difference between the plan and the `stored` object, whose response had the `misfits`.
pub(super) fn report(
    written: Written<'_>,
    difference: &Difference,
    outcome: Outcome,
    (stored, misfits): (&Value, &[Misfit]),
    diagnostics: &mut Diagnostics,
) -> Finding {
    let declaration = written.resource.declaration;
    let (exchange, path) = (written.exchange, &difference.path);
    let Content {
        config,
        prior,
        plan,
        ..
    } = written.content;
    let address = observations::address(declaration, path);
    if let Some(misfit) = misfit_at(difference, misfits) {
        // The API has a value, but it does not match the schema and was decoded as null. That has its own warning.
        exchange.warn_of(misfit, plan, diagnostics);
        let observation = exchange.observation_of(misfit, plan);
        return Finding::new(address, difference.mismatch, observation.as_ref());
    }
    // A `case` has what an observation is made from: the three values at `path`, and the last response.
    let observation = exchange.case(declaration, path, config, prior, plan, |case| {
        case.of_difference(difference)
    });
    let finding = Finding::new(address.clone(), difference.mismatch, observation.as_ref());
    let argument = Argument::at(written.content, difference);
    let cause = Cause::of(written, difference, &argument, stored);
    let name = exchange.shown_text(&path.to_string());
    let what = describe(name.as_str(), difference, &argument)
        + cause.explanation()
        + &failed_expression(written, difference, stored).unwrap_or_default();
    if let Outcome::Warning(warning) = outcome {
        let detail = Failure::new(what)
            .advise(advice_after_warning(written, difference, &argument))
            .suggest(declaration.type_name, observation);
        let (summary, detail) = (cause.summary(), detail.to_string());
        if warning == Warning::Waived {
            warning.report_at(path.clone(), summary, detail, diagnostics);
        } else {
            warning.report(summary, detail, diagnostics);
        }
        return finding;
    }
    let mut failure = Failure::new(what)
        .and("The state has what the API returns.")
        .advise(advice_after_error(&argument, cause));
    // A value that no request had may be someone else's change, which no line should hide.
    // Nor should one hide a member that has not come or gone.
    let is_of_members = declared(declaration.attributes, &address)
        .is_some_and(|collection| members::has_members(declaration, collection));
    let has_line = match cause {
        Cause::Similar => true,
        Cause::NotStored => !is_of_members,
        Cause::ChangedByOthers | Cause::NotSent => false,
    };
    if has_line {
        let (condition, fact) = accepting_fact(difference, &argument);
        let line = Observation::Attribute(address, fact);
        failure = failure.suggest_if(condition, declaration.type_name, &line);
    }
    if written.content.phase == Phase::Create {
        failure = failure.tainted();
    }
    // What the response proves takes the place of the line that holds only under a condition.
    let failure = failure.suggest(declaration.type_name, observation);
    failure.report(cause.summary(), diagnostics);
    finding
}

/// A sentence on the mapping's `equal`, if that could not compare the value.
fn failed_expression(
    written: Written<'_>,
    difference: &Difference,
    stored: &Value,
) -> Option<String> {
    let declaration = written.resource.declaration;
    let mut respelling = Respelling::new(View::Returned);
    let kind = Kind::Object(declaration.attributes);
    respelling.everywhere(&kind, written.content.plan, stored);
    let chain = observations::chain(declaration, &difference.path);
    let why = chain
        .iter()
        .find_map(|attribute| respelling.failures.get(attribute.name))?;
    Some(format!(
        " The expression at `equal` in the provider's mapping failed: {why}."
    ))
}

/// The value at the path of a difference. Null and unknown are `None`.
struct Argument<'a> {
    config: Option<&'a Value>,
    prior: Option<&'a Value>,
    plan: Option<&'a Value>,
}

impl<'a> Argument<'a> {
    fn at(content: Content<'a>, difference: &Difference) -> Self {
        let value_in = |object: &'a Value| {
            object
                .get(&difference.path)
                .filter(|value| !value.is_null() && !value.is_unknown())
        };
        Self {
            config: value_in(content.config),
            prior: value_in(content.prior),
            plan: value_in(content.plan),
        }
    }

    /// The plan may have shown a removed value as null, or as known after apply.
    fn is_removed(&self) -> bool {
        self.prior.is_some() && self.plan.is_none()
    }

    fn is_unchanged(&self) -> bool {
        self.prior.is_some() && self.plan == self.prior
    }
}

/// Why the server has another value than the plan.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cause {
    /// It has stored something that may mean the same: another spelling, another order or further elements.
    Similar,
    /// Someone else has changed it since the plan, and the update has kept that.
    ChangedByOthers,
    /// A request has set or removed it, without that effect.
    NotStored,
    /// No request has included it.
    NotSent,
}

impl Cause {
    fn of(
        written: Written<'_>,
        difference: &Difference,
        argument: &Argument<'_>,
        stored: &Value,
    ) -> Self {
        if difference.mismatch == Mismatch::Similar {
            return Self::Similar;
        }
        // Changes of unconfigured values since the plan, which the requests have kept on purpose.
        let changes_of_others = written
            .exchange
            .concurrent_changes()
            .unconfigured()
            .cloned();
        let is_theirs = argument.is_unchanged()
            && changes_of_others.is_some_and(|changes| changes.has_changed(&difference.path));
        if is_theirs || is_kept_change_of_others(written, difference, stored) {
            return Self::ChangedByOthers;
        }
        if argument.is_removed() || was_sent(written, difference) {
            Self::NotStored
        } else {
            Self::NotSent
        }
    }

    fn summary(self) -> &'static str {
        match self {
            Self::Similar => "The API stored a similar value",
            Self::NotStored => "The API did not store a value as planned",
            Self::ChangedByOthers | Self::NotSent => "The API has a value that was not planned",
        }
    }

    fn explanation(self) -> &'static str {
        match self {
            Self::Similar => {
                " The two are similar, but the provider cannot prove that they mean the same."
            }
            Self::ChangedByOthers => {
                " The read before the update showed that someone else has changed it since the plan."
            }
            Self::NotStored => "",
            Self::NotSent => {
                " The request did not include the value, so the API or someone else has set it."
            }
        }
    }
}

/// Whether an accepted request has included the value, or has added or removed an element of its collection.
fn was_sent(written: Written<'_>, difference: &Difference) -> bool {
    let declaration = written.resource.declaration;
    let chain = observations::chain(declaration, &difference.path);
    let ledger = written.exchange.ledger().clone();
    ledger
        .accepted()
        .any(|entry| write::had(declaration, entry, &chain))
        || ledger
            .edited_collections()
            .any(|name| difference.is_in(name))
}

fn describe(name: &str, difference: &Difference, argument: &Argument<'_>) -> String {
    if argument.config.is_none() && argument.is_removed() {
        return format!(
            "`{name}` was removed from the configuration, but the API still returns a value for it."
        );
    }
    match difference.mismatch {
        Mismatch::Kept => format!("The API returns a value for `{name}`, where none was planned."),
        Mismatch::Missing => {
            format!("The API returns no value for `{name}`, where one was planned.")
        }
        _ => format!("The API returns another value for `{name}` than was planned."),
    }
}

fn advice_after_error(argument: &Argument<'_>, cause: Cause) -> &'static str {
    match cause {
        Cause::ChangedByOthers | Cause::NotSent => "Apply again to restore the planned value.",
        _ if argument.is_removed() => {
            "If it is the API's default, configure it. Otherwise clear it outside Terraform."
        }
        _ => "Run `terraform plan` to see it, and configure a value that the API keeps.",
    }
}

/// The fact about the server under which the difference is harmless, in words and for the mapping.
fn accepting_fact(difference: &Difference, argument: &Argument<'_>) -> (&'static str, Trait) {
    let is_attribute = matches!(difference.path.steps().last(), Some(Step::Attribute(_)));
    match difference.mismatch {
        Mismatch::Similar => ("the API's spelling always means the same", Trait::Respelled),
        _ if is_attribute && argument.is_removed() => {
            ("the API cannot clear this value", Trait::NeverCleared)
        }
        _ => (
            "the API applies this value, but its responses do not show that",
            Trait::NeverShown,
        ),
    }
}

fn advice_after_warning(
    written: Written<'_>,
    difference: &Difference,
    argument: &Argument<'_>,
) -> &'static str {
    let chain = observations::chain(written.resource.declaration, &difference.path);
    let is_create_only = chain.iter().any(|attribute| attribute.replaces);
    match difference.significance {
        Significance::Addition | Significance::Unsendable if is_create_only => {
            "No update can change it, so plans show no diff. Check the object in the API."
        }
        Significance::Addition => {
            "The next plan shows the added elements. Configure them, or apply that plan to remove them."
        }
        _ if argument.config.is_some() => {
            "If the next plan shows a diff, configure a value that the API keeps."
        }
        _ => "Run `terraform plan` to see whether that causes a diff.",
    }
}
