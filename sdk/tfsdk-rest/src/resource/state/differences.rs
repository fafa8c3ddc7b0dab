//! Words the warning for a value that the server has not stored as planned, and makes the [`Finding`] that later plans
//! repeat. `settle` calls it for each difference that remains after the repairs.

use super::settle::{UNTIL_RESPELLED, Written};
use crate::convergence::findings::{Finding, Mismatch};
use crate::convergence::{Difference, observations};
use crate::failure::paragraph;
use crate::resource::write;
use crate::value::Resemblance;
use tfsdk::Diagnostics;

/// Emits the warning for one difference between the plan and the stored object.
pub(super) fn warn(
    written: Written<'_>,
    difference: &Difference,
    diagnostics: &mut Diagnostics,
) -> Finding {
    let declaration = written.resource.declaration;
    let (exchange, path) = (written.exchange, &difference.path);
    let objects @ [_, _, plan] = written.objects();
    let address = observations::address(declaration, path);
    if let Some(misfit) = exchange.unreadable(path) {
        // The API has a value, and only the provider reads it as null.
        exchange.warn_of(&misfit, plan, diagnostics);
        let observation = exchange.observation_of(&misfit, plan);
        return Finding::new(address, difference.mismatch, observation.as_ref());
    }
    let observation = exchange.case(declaration, path, objects, |case| {
        case.of_difference(difference)
    });
    let [planned, returned] = match &difference.values {
        Some((planned, returned)) => exchange
            .shown_pair([planned, returned])
            .map(|one| one.to_string()),
        None => ["(sensitive value)"; 2].map(str::to_owned),
    };
    let [config, prior, plan] = objects.map(|object| {
        object
            .get(path)
            .filter(|value| !value.is_null() && !value.is_unknown())
    });
    let is_similar = difference.mismatch == Mismatch::Similar;
    let is_removed = prior.is_some() && plan.is_none();
    let chain = observations::chain(declaration, path);
    let ledger = exchange.ledger().clone();
    let is_sent = ledger
        .accepted()
        .any(|entry| write::had(declaration, entry, &chain))
        || ledger
            .edited_collections()
            .any(|name| difference.is_in(name));
    let theirs = exchange.concurrent_changes().unconfigured().cloned();
    let is_kept_for_others = !is_similar
        && prior.is_some()
        && plan == prior
        && theirs.is_some_and(|theirs| theirs.has_changed(path));
    let (summary, cause) = match (is_similar, is_removed || is_sent) {
        _ if is_kept_for_others => (
            "The API has a value that was not planned",
            " The read before the update showed that someone else has changed it since the plan.",
        ),
        (true, _) => (
            "The API stored a similar value",
            " The provider cannot prove that both mean the same.",
        ),
        (_, true) => ("The API did not store a value as planned", ""),
        (_, false) => (
            "The API has a value that was not planned",
            " The request did not include the value, so the API or someone else has set it.",
        ),
    };
    // The plan may have shown a removed value as known after apply.
    let contrast = match config.is_none() && is_removed {
        true => {
            format!("was removed from the configuration, but the API returns {returned}")
        }
        false => describe_contrast(&planned, &returned),
    };
    let action = match (config, is_removed) {
        _ if difference.resemblance == Resemblance::Similar => UNTIL_RESPELLED,
        _ if difference.resemblance == Resemblance::Extended => {
            "The next plan shows the added elements. Configure them, or apply that plan to remove them."
        }
        _ if is_similar => {
            "Plans show no diff for this pair, and this warning is not repeated. If the meaning differs, configure \
             a value that the API keeps."
        }
        (Some(_), _) if !is_kept_for_others => {
            "If the next plan shows a diff, configure a value that the API keeps."
        }
        (Some(_), _) => "Apply again to restore the configured value.",
        (None, true) => {
            "If the next plan shows a diff, configure the API's value, or clear it \
             outside Terraform."
        }
        _ => "Run `terraform apply -refresh-only` to record the API's value.",
    };
    let detail = format!(
        "`{}` {contrast}.{cause} {action}{}",
        exchange.shown_text(&path.to_string()),
        paragraph(declaration.type_name, observation.as_ref())
    );
    diagnostics.attribute_warning(path.clone(), summary, detail);
    Finding::new(address, difference.mismatch, observation.as_ref())
}

/// Completes a sentence about an attribute. Responses often omit what is decoded as null.
fn describe_contrast(planned: &str, returned: &str) -> String {
    match (planned, returned) {
        (_, "null") => format!("was planned as {planned}, but the API returns no value for it"),
        _ => format!("was planned as {planned}, but the API returns {returned}"),
    }
}
