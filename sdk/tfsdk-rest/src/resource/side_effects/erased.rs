//! Warns of the values that a request could not send back, and that the object has lost or may have lost: secrets that
//! reads mask, and unmanaged properties that were *withheld*, mostly because the server rejected them.
//!
//! ```text
//! GET  {"name": "a", "owner": "ann", "pin": "****"}
//! PUT  {"name": "b"}                                   the server has rejected `owner`
//! GET  {"name": "b", "owner": "ann", "pin": ""}        warns of `pin`
//! ```
//!
//! This file collects the paths for one warning from four sources:
//!
//! | Source | Checked by |
//! | --- | --- |
//! | Withheld properties | `withheld`, against a read after the writes |
//! | Masked secrets | `masked`, against the same read |
//! | Secrets in elements, and properties of a sub-object | The write itself, which records them in `omitted_secrets` |
//! | The parts that a conversion hides | `hidden_losses` |

use super::intended::forget_removed;
use super::masked::Masked;
use super::withheld::is_lost;
use super::{AfterWrites, hidden_losses, losses};
use crate::exchange::{Exchange, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::preserve::reads;
use crate::resource::update::shown;
use crate::wire::request::Decision;
use crate::wire::request::kept::{self, Kept};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// Runs after the writes of an RPC. Gives one warning with all erased values. `losses` then warns of what else has
/// changed outside the arguments.
pub(crate) async fn warn_of_erased(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let rpc = AfterWrites {
        resource,
        exchange,
        known,
        decision,
    };
    // These two warn of values that were sent back, but may have been a mask (`***`) or the hash of a secret.
    exchange.warn_of_starred(diagnostics);
    exchange.warn_of_rehashed(diagnostics);
    let paths = erased_paths(rpc).await;
    warn(exchange, &paths.join("`, `"), diagnostics);
    let already_named = BTreeSet::from_iter(paths);
    Box::pin(losses::warn_of_losses(rpc, &already_named, diagnostics)).await;
}

/// The paths of the erased values.
struct Lost {
    withheld: Vec<String>,
    /// From the three other sources. These may be of attributes, which the plan may remove on purpose.
    others: BTreeSet<String>,
}

impl Lost {
    /// Whether a path ends in the same property as `path`. Only that is compared, since one source may say
    /// `rules/*/note` and another `rules/0/note`.
    fn has_property_of(&self, path: &str) -> bool {
        let mut paths = self.withheld.iter().chain(&self.others);
        paths.any(|lost| last_step(lost) == last_step(path))
    }
}

/// The paths for the warning, each once, with the withheld properties first.
async fn erased_paths(rpc: AfterWrites<'_>) -> Vec<String> {
    let mut lost = lost_withheld_and_secrets(rpc).await;
    let mut hidden = Box::pin(hidden_losses::hidden_losses(rpc)).await;
    hidden.retain(|path| !lost.has_property_of(path));
    lost.others.extend(hidden);
    if !lost.others.is_empty() {
        forget_removed(rpc.resource.declaration, rpc.decision, &mut lost.others);
    }
    lost.others.retain(|path| !lost.withheld.contains(path));
    lost.withheld.into_iter().chain(lost.others).collect()
}

/// The first three sources of the table above.
async fn lost_withheld_and_secrets(rpc: AfterWrites<'_>) -> Lost {
    let (attributes, content) = (rpc.resource.declaration.attributes, rpc.decision.content());
    let mut withheld = rpc.exchange.pre_read().take_withheld();
    // `owner` is meant to change if the plan changes `owner_id`.
    withheld.retain(|property| !property.expands_changed(attributes, content));
    // The third source needs no read: the writes have checked these paths, or no read can.
    let mut others = rpc.exchange.omitted_secrets().take_paths();
    let masked = Masked::take_unchecked(rpc);

    // If this read fails, every withheld property counts as lost.
    let needs_read = !withheld.is_empty() || !masked.is_empty();
    if needs_read && let Some(after) = Box::pin(read_written(rpc)).await {
        for masked in &masked {
            others.extend(masked.lost_in(&after, rpc));
        }
        // The properties that a further request would send back.
        let unmanaged_after = kept::of(attributes, content, &after);
        withheld.retain(|property| is_lost(rpc, property, &after, &unmanaged_after));
    }
    // A path is a JSON pointer without its leading slash.
    let path_of = |property: &Kept| property.pointer[1..].to_owned();
    Lost {
        withheld: withheld.iter().map(path_of).collect(),
        others,
    }
}

/// Reads the object's JSON until it shows the write. If the write changed nothing that reads return, a stale read
/// looks like a fresh one, so the last of a few reads is taken.
async fn read_written(rpc: AfterWrites<'_>) -> Option<Json> {
    let mut retries = Retries::new(rpc.exchange, None);
    loop {
        let read = reads::read_object(rpc.resource, rpc.exchange, rpc.known);
        let read = read.await.ok()??;
        if shown::shows_update(rpc.resource, rpc.decision, &read.value) || !retries.pause().await {
            return Some(read.captured.json);
        }
    }
}

pub(super) fn last_step(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

fn warn(exchange: &Exchange<'_>, names: &str, diagnostics: &mut Diagnostics) {
    if names.is_empty() {
        return;
    }
    let names = exchange.shown_text(names);
    let summary = format!("The API has reset values that are not configured: `{names}`");
    let detail = Failure::new(format!(
        "The request replaced the object, and the provider could not send back `{names}`, which Terraform does not \
         manage. Check these values in the API, and set them again there."
    ))
    .for_maintainer("describe them in an overlay, or name a partial `update` in the mapping.");
    diagnostics.warning(summary, detail.to_string());
}
