//! Reports *misfits*: values in a response whose type does not match the schema. They are errors in arguments, and
//! otherwise warnings for a value that is read as null.

use super::Exchange;
use crate::convergence::observations::Case;
use crate::declaration::Resource;
use crate::failure::{Failure, Observation, Warning, paragraph};
use crate::value::{Misfit, Weight};
use crate::wire::response::Decoded;
use tfsdk::{AttributePath, Diagnostics, Value};

const MAX_SHOWN: usize = 5;

const UPGRADE: &str = "Upgrade the provider, or report this to its maintainer, who can convert the value with the \
                       attribute's `from` in the mapping.";

impl Exchange<'_> {
    /// The error for a misfit in a value that the provider needs.
    pub(crate) fn misfit(&self, misfit: &Misfit) -> Failure {
        Failure::new(misfit.describe(&self.secrets).to_string()).or_advise(UPGRADE)
    }

    /// Adds the mapping line that `observation` suggests, if the requests are for a managed resource.
    pub(super) fn suggest(&self, failure: Failure, observation: Option<Observation>) -> Failure {
        match self.resource {
            Some(resource) => failure.suggest(resource.type_name, observation),
            None => failure,
        }
    }

    /// Calls `choose` with the value at `path` in the configuration, the prior state, the plan and the last response.
    pub(crate) fn case<T>(
        &self,
        resource: &Resource,
        path: &AttributePath,
        config: &Value,
        prior: &Value,
        plan: &Value,
        choose: impl FnOnce(&Case<'_>) -> T,
    ) -> T {
        let last = self.ledger().object().cloned();
        choose(&Case {
            resource,
            secrets: &self.secrets,
            path,
            config,
            prior,
            plan,
            response: last.as_ref(),
        })
    }

    /// The mapping change that would make the value readable. `plan` is null unless the response is to a write.
    pub(crate) fn observation_of(&self, misfit: &Misfit, plan: &Value) -> Option<Observation> {
        let is_explicable = misfit.weight != Weight::OtherVariant;
        let resource = self.resource.filter(|_| is_explicable)?;
        self.case(resource, &misfit.path, plan, &Value::Null, plan, |case| {
            case.of_misfit(misfit.scalar.as_ref())
        })
    }

    /// Warns of a value that is read as null.
    pub(crate) fn warn_of(&self, misfit: &Misfit, plan: &Value, diagnostics: &mut Diagnostics) {
        let line = self.resource.zip(self.observation_of(misfit, plan));
        let line = line.map_or_else(String::new, |(own, one)| {
            paragraph(own.type_name, Some(&one))
        });
        let text = misfit.describe(&self.secrets);
        match misfit.weight {
            Weight::OtherVariant => Warning::UnreadableValue.report(
                "Unknown variant in the response",
                format!(
                    "{text} The provider reads the value as null. An update leaves it as it is, unless \
                     its plan changes the value or the list that has it. To manage the value, upgrade the provider, or \
                     ask its maintainer to support this variant."
                ),
                diagnostics,
            ),
            Weight::Computed | Weight::Wrong => Warning::UnreadableValue.report(
                "Unexpected type in the response",
                format!(
                    "{text} The provider cannot read this value and treats it as null; other \
                     attributes are not affected. Do not rely on it in the configuration. \
                     {UPGRADE}{line}"
                ),
                diagnostics,
            ),
        }
    }
}

/// Checks that a decoded response is usable.
///
/// # Errors
/// The values that do not match the schema, as one failure.
pub(crate) fn check_types(exchange: &Exchange<'_>, decoded: &Decoded) -> Result<(), Failure> {
    // Computed values are the whole result of anything but a managed resource.
    let computed = of(decoded, Weight::Computed).filter(|_| exchange.object.is_none());
    let texts: Vec<_> = of(decoded, Weight::Wrong)
        .chain(computed)
        .map(|misfit| misfit.describe(&exchange.secrets).to_string())
        .collect();
    if texts.is_empty() {
        return Ok(());
    }
    let observation =
        of(decoded, Weight::Wrong).find_map(|misfit| exchange.observation_of(misfit, &Value::Null));
    let failure = Failure::new(texts.join("\n")).or_advise(UPGRADE);
    Err(exchange.suggest(failure, observation))
}

/// Warns of the values that are read as null in a response that is usable otherwise.
pub(crate) fn warn_of_misfits(
    exchange: &Exchange<'_>,
    decoded: &Decoded,
    diagnostics: &mut Diagnostics,
) {
    for misfit in of(decoded, Weight::OtherVariant).chain(of(decoded, Weight::Computed)) {
        exchange.warn_of(misfit, &Value::Null, diagnostics);
    }
}

fn of(decoded: &Decoded, weight: Weight) -> impl Iterator<Item = &Misfit> {
    let misfits = decoded.misfits.iter();
    misfits
        .filter(move |misfit| misfit.weight == weight)
        .take(MAX_SHOWN)
}
