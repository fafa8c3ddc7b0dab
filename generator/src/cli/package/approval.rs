//! Decides from the status whether a provider may be released: never with a type that has failed its live test, unless
//! the overrides waive that, and under `--strict` only if every type is reviewed and proven.

use crate::cli::arguments::{Format, InputArguments};
use crate::cli::report;
use crate::cli::status::{Status, TypeStatus};
use crate::diagnostic::harmless;
use crate::files::Problem;
use crate::report::one_line;
use serde_json::{Value as Json, json};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::suggestion::Suggestion;

/// How many names a message lists.
const SHOWN: usize = 10;

/// Prints the status, and fails if it rules out a release.
pub fn check(status: &Status, input: &InputArguments) -> Result<(), Problem> {
    if input.format != Format::Json {
        report::out(&harmless(&text(status)));
    }
    let failed = addresses(status, TypeStatus::has_failed);
    if let Some(first) = failed.first() {
        let waiver = Suggestion::at(["resources", *first]).set("skip", "REASON");
        return Err(Problem {
            sentence: format!("the live test has failed for {}", list(&failed)),
            help: format!(
                "correct the mapping and run `gen test --live URL --record`, or waive it in the overrides with \
                {waiver}; nothing was written"
            ),
        });
    }
    let open: Vec<String> = [
        ("unreviewed", addresses(status, TypeStatus::is_unreviewed)),
        ("unproven", addresses(status, TypeStatus::is_unproven)),
    ]
    .into_iter()
    .filter(|(_, names)| !names.is_empty())
    .map(|(state, names)| format!("{state}: {}", list(&names)))
    .collect();
    if !input.strict || open.is_empty() {
        return Ok(());
    }
    Err(Problem {
        sentence: format!(
            "with `--strict`, every type must be reviewed and proven; {}",
            open.join("; ")
        ),
        help: "accept each sheet with `gen review NAME --accept`, and run `gen test --live URL --record`; nothing was \
            written"
            .to_owned(),
    })
}

pub fn json(status: &Status) -> Json {
    let waived: serde_json::Map<String, Json> = waivers(status)
        .map(|(address, reason)| (address.to_owned(), reason.into()))
        .into_map();
    json!({
        "unreviewed": addresses(status, TypeStatus::is_unreviewed),
        "unproven": addresses(status, TypeStatus::is_unproven),
        "waived": waived,
    })
}

fn text(status: &Status) -> String {
    let mut text = format!("{}\n{}", status.headline(), status.table());
    // The table only counts the types that are no resources.
    let unreviewed = addresses(status, |other| {
        !other.is_resource() && other.is_unreviewed()
    });
    if !unreviewed.is_empty() {
        text += &format!("Unreviewed: {}\n", list(&unreviewed));
    }
    for (address, reason) in waivers(status) {
        text += &format!("Waived `{address}`: {}\n", one_line(reason));
    }
    text
}

/// The address of each type whose live test is waived, with the reason.
fn waivers(status: &Status) -> impl Iterator<Item = (&str, &str)> {
    status.types.iter().filter_map(|own| {
        let reason = own.live.as_ref()?.waiver.as_deref()?;
        Some((own.address.as_str(), reason))
    })
}

fn addresses(status: &Status, is_wanted: impl Fn(&TypeStatus) -> bool) -> Vec<&str> {
    let wanted = status.types.iter().filter(|own| is_wanted(own));
    wanted.map(|own| own.address.as_str()).collect()
}

fn list(names: &[&str]) -> String {
    let shown = &names[..names.len().min(SHOWN)];
    let mut text = format!("`{}`", shown.join("`, `"));
    if names.len() > SHOWN {
        text += &format!(" and {} more", names.len() - SHOWN);
    }
    text
}
