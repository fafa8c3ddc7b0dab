//! Words the warning for a value that the server has not stored as planned, and makes the [`Finding`] that later plans
//! repeat. `settle` calls it for each difference that remains after the repairs.
//!
//! ```text
//! Warning: The API did not store a value as planned
//! `size` was planned as 2, but the API returns 1. If the next plan shows a diff, configure a value that the API keeps.
//! ```
//!
//! The summary and an optional explanation depend on the [`Cause`]. The advice also depends on whether the argument is
//! configured. An *observation* may follow, which tells the provider's maintainer what the API has done.

use super::settle::{SIMILAR_VALUE_ADVICE, Written};
use crate::convergence::findings::{Finding, Mismatch};
use crate::convergence::{Difference, observations};
use crate::failure::paragraph;
use crate::resource::write;
use crate::value::{Misfit, Resemblance};
use crate::wire::request::Content;
use tfsdk::{Diagnostics, Value};

/// Emits the warning for one difference between the plan and the stored object, whose response had the `misfits`.
pub(super) fn warn(
    written: Written<'_>,
    difference: &Difference,
    misfits: &[Misfit],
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
    let mut nested = misfits.iter().filter(|one| !one.path.is_root());
    if let Some(misfit) =
        nested.find(|one| path.starts_with(&one.path) || one.path.starts_with(path))
    {
        // The API has a value, but it does not match the schema and was decoded as null. That has its own warning.
        exchange.warn_of(misfit, plan, diagnostics);
        let observation = exchange.observation_of(misfit, plan);
        return Finding::new(address, difference.mismatch, observation.as_ref());
    }
    // A `case` has what an observation is made from: the three values at `path`, and the last response.
    let observation = exchange.case(declaration, path, config, prior, plan, |case| {
        case.of_difference(difference)
    });
    let argument = Argument::at(written.content, difference);
    let contrast = describe_contrast(written, difference, &argument);
    let cause = Cause::of(written, difference, &argument);
    let (summary, explanation) = (cause.summary(), cause.explanation());
    let advice = advice(difference, &argument, cause);
    let detail = format!(
        "`{}` {contrast}.{explanation} {advice}{}",
        exchange.shown_text(&path.to_string()),
        paragraph(declaration.type_name, observation.as_ref())
    );
    diagnostics.attribute_warning(path.clone(), summary, detail);
    Finding::new(address, difference.mismatch, observation.as_ref())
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
    /// The `resemblance` of the difference says which.
    Similar,
    /// Someone else has changed it since the plan, and the update has kept that.
    ChangedByOthers,
    /// A request has set or removed it, without that effect.
    NotStored,
    /// No request has included it.
    NotSent,
}

impl Cause {
    fn of(written: Written<'_>, difference: &Difference, argument: &Argument<'_>) -> Self {
        if difference.mismatch == Mismatch::Similar {
            return Self::Similar;
        }
        // Changes of unconfigured values since the plan, which the requests have kept on purpose.
        let changes_of_others = written
            .exchange
            .concurrent_changes()
            .unconfigured()
            .cloned();
        if argument.is_unchanged()
            && changes_of_others.is_some_and(|changes| changes.has_changed(&difference.path))
        {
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
            Self::Similar => " The provider cannot prove that both mean the same.",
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

/// The words after the attribute's name, such as "was planned as 2, but the API returns 1".
fn describe_contrast(
    written: Written<'_>,
    difference: &Difference,
    argument: &Argument<'_>,
) -> String {
    let exchange = written.exchange;
    let [planned, returned] = match &difference.values {
        Some((planned, returned)) => exchange
            .shown_pair([planned, returned])
            .map(|value| value.to_string()),
        None => ["(sensitive value)"; 2].map(str::to_owned),
    };
    if argument.config.is_none() && argument.is_removed() {
        format!("was removed from the configuration, but the API returns {returned}")
    } else if returned == "null" {
        // Responses often omit what is decoded as null.
        format!("was planned as {planned}, but the API returns no value for it")
    } else {
        format!("was planned as {planned}, but the API returns {returned}")
    }
}

fn advice(difference: &Difference, argument: &Argument<'_>, cause: Cause) -> &'static str {
    // A similar value, such as `refs/heads/main` for `main`, warns in every plan.
    if difference.resemblance == Resemblance::Similar {
        return SIMILAR_VALUE_ADVICE;
    }
    // The server's list has further elements.
    if difference.resemblance == Resemblance::Extended {
        return "The next plan shows the added elements. Configure them, or apply that plan to remove them.";
    }
    let is_configured = argument.config.is_some();
    match cause {
        // What remains is a rearranged value, such as a list in another order. It is accepted without proof.
        Cause::Similar => {
            "Plans show no diff for this pair, and this warning is not repeated. If the meaning differs, configure \
             a value that the API keeps."
        }
        Cause::ChangedByOthers if is_configured => "Apply again to restore the configured value.",
        _ if is_configured => {
            "If the next plan shows a diff, configure a value that the API keeps."
        }
        _ if argument.is_removed() => {
            "If the next plan shows a diff, configure the API's value, or clear it outside Terraform."
        }
        _ => "Run `terraform apply -refresh-only` to record the API's value.",
    }
}
