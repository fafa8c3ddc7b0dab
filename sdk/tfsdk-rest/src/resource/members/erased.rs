//! Checks the update of an element for the secrets that it may erase: in the plan, before the request, and after a partial
//! one that has turned out to reset what it omits.
//!
//! | The read has | The update | Result |
//! | --- | --- | --- |
//! | `"key": "****"` | A `PUT` without `key` | It is not sent |
//! | `"note": "a"`, and no `token` | A `PATCH` without both, which empties `note` | The apply fails, and names `pools.token` |

use super::list::{self, List};
use super::reads::read_list;
use super::requests::{Bodies, ElementUpdate};
use super::session::Session;
use super::snapshot::{Snapshot, StoredElement};
use crate::failure::Failure;
use crate::resource::write::Write;
use crate::resource::write::check::{History, require_none};
use crate::value::secrets::may_be_secret;
use crate::value::{at, is_empty, member};
use crate::wire::request::losses::{Loss, Origin, Replacement};
use crate::wire::request::{Content, Element, MaskFilter, Others, View, object_body};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Checks the elements that the planned update `write` of their parent changes in place.
pub(crate) async fn check_planned_members(write: Write<'_>) -> Result<(), Failure> {
    let content = write.decision.content();
    for list in list::object_lists(write.resource.declaration) {
        let Some(request) = &list.update else {
            continue;
        };
        let [config, plan, prior] =
            [content.config, content.plan, content.prior].map(|parent| Snapshot::of(&list, parent));
        let mut updates = Vec::new();
        for planned in &plan.elements {
            if let (Some(config), Some(prior)) =
                (config.find(&list, planned), prior.find(&list, planned))
                && !list.updated_members(planned, prior).is_empty()
                && list
                    .fixed_change(planned, prior, write.resource.memory().is_imported())
                    .is_none()
            {
                updates.push(Content::update(config, planned, prior));
            }
        }
        if updates.is_empty()
            || View::of(&request.style()) != View::Whole
            || !list.element.has(may_be_secret)
        {
            continue;
        }
        let read = read_list(
            write.resource.declaration,
            write.exchange,
            write.arguments,
            &list,
        )
        .await?;
        for content in updates {
            let Some(element) = read.find(&list, content.prior) else {
                continue;
            };
            let stored = &read.with_json(&list, element);
            let update = ElementUpdate {
                content,
                stored,
                changes_of_others: None,
            };
            let write = Write {
                operation: request.operation,
                ..write
            };
            let is_new = false;
            list.check_secrets(write, &list.update_bodies(request, update), stored, is_new)?;
        }
    }
    Ok(())
}

impl List {
    /// Fails if the first of `bodies` may erase a secret of the element that was read as `stored`. It `is_new` if this write
    /// has added it.
    pub(super) fn check_secrets(
        &self,
        write: Write<'_>,
        bodies: &Bodies,
        stored: &StoredElement,
        is_new: bool,
    ) -> Result<(), Failure> {
        let (list, element) = (self, &bodies.ways[0]);
        let (style, decision) = (&element.style, &element.decision);
        let others = Others {
            kept: bodies.unmanaged.kept(),
            ..Others::default()
        };
        let mut body = object_body(style, decision, others)?;
        MaskFilter::new(decision, &[&stored.json], |_| false).apply(&mut body);
        let history = History::of(write);
        let name = list.attribute.name;
        let is_own =
            history.prior.is_null() || Snapshot::of(list, &history.prior).has(list, &stored.value);
        let in_element = |addresses: &BTreeSet<String>| -> BTreeSet<String> {
            addresses
                .iter()
                .filter_map(|address| address.strip_prefix(name)?.strip_prefix('.'))
                .map(str::to_owned)
                .collect()
        };
        let replacement = Replacement {
            prior: decision.content().prior,
            view: View::of(style),
            origin: match (is_new, is_own) {
                (true, _) => Origin::Terraform,
                (_, true) => history.origin,
                _ => Origin::Imported,
            },
            unset: &in_element(&history.unset),
            unconfirmed: &in_element(&history.unconfirmed),
            versions: &[],
            ..history.replacement(write.with(decision), [&stored.json, &body])
        };
        let losses = replacement.losses().into_iter().map(|loss| Loss {
            name: format!("{name}.{}", loss.name),
            address: format!("{name}.{}", loss.address)
                .trim_end_matches('.')
                .to_owned(),
            ..loss
        });
        require_none(
            write,
            losses
                .filter(|_| !list.attribute.is_kept_by_omission())
                .collect(),
        )
    }
}

impl Session<'_> {
    /// Records the secrets that a partial update has probably erased. No read shows a secret, so the evidence
    /// is another omitted member that had a value `before` and is empty now.
    pub(super) async fn note_reset_secrets(
        &mut self,
        slot: usize,
        element: &Element,
        before: &Value,
    ) -> Result<(), Failure> {
        let (decision, list) = (&element.decision, self.list);
        let omitted_secrets =
            &decision.unchanged_secrets() - &decision.secrets_sent_by(&element.style);
        if omitted_secrets.is_empty() {
            return Ok(());
        }
        let Some(after) = self.locate(slot).await?.map(|stored| stored.value) else {
            return Ok(());
        };
        let sent = decision.sent_by(&element.style);
        let resets_omitted = list.members().iter().any(|attribute| {
            let is_omitted = attribute.is_argument() && !sent.contains(&attribute.name);
            is_omitted
                && !is_empty(member(before, attribute.name))
                && is_empty(member(&after, attribute.name))
        });
        for (address, _) in omitted_secrets {
            if resets_omitted && is_empty(at(&after, &address)) {
                let address = format!("{}.{address}", list.attribute.name);
                self.parent.exchange.ledger().doubt_secret(address);
            }
        }
        Ok(())
    }
}
