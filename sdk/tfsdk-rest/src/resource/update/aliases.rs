//! Repeats an update whose change was undone by an alias. A full-body update sends back the properties that Terraform
//! does not manage, and one of them may contradict an argument, as an undocumented `disabled` does `enabled`.

use super::shown;
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Kind};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::waiting::consistency;
use crate::resource::write::{Write, attempts};
use crate::resource::{RestResource, read, repair};
use crate::wire::request::Decision;
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Each suspected property costs a write and a read.
const MAX_SUSPECTS: usize = 4;

/// Repeats the update without one suspected property at a time, and returns the object afterwards. A property whose
/// absence changes nothing is sent back again.
pub(super) async fn retry_without_aliases(write: Write<'_>, mut stored: Decoded) -> Decoded {
    let resource = write.resource;
    let (exchange, known, decision) = (write.exchange, write.arguments, write.decision);
    // A read that merely lags would make every property look like an alias.
    let mut retries = consistency::read_retries(resource.declaration, exchange);
    while !suspects(resource, exchange, decision, &stored).is_empty() && retries.pause().await {
        if let Ok(Some(found)) = read::fetch(resource.declaration, exchange, known).await {
            stored = found;
        }
    }
    let resend = async |stored: &Value| -> Result<Decoded, Failure> {
        exchange.adapt(Adaptation::DropAlias);
        let mut again = decision.clone();
        again.keep_lowered(decision.content(), stored);
        let reply = attempts::send_planned(write.with(&again)).await?;
        repair::read_rewritten(resource, exchange, &reply.accepted_write()?, known).await
    };
    let mut to_restore = None;
    for suspect in suspects(resource, exchange, decision, &stored) {
        let ignored = shown::ignored_changes(resource, decision, &stored.value).len();
        if ignored == 0 {
            break;
        }
        exchange.pre_read().forget(&suspect);
        let Ok(found) = Box::pin(resend(&stored.value)).await else {
            let withheld = to_restore.into_iter().chain([suspect]);
            exchange.pre_read().withhold(withheld);
            return stored;
        };
        let is_alias = shown::ignored_changes(resource, decision, &found.value).len() < ignored;
        to_restore = (!is_alias).then_some(suspect);
        exchange.pre_read().keep(to_restore.clone());
        stored = found;
    }
    if to_restore.is_some() {
        match Box::pin(resend(&stored.value)).await {
            Ok(found) => return found,
            Err(_) => exchange.pre_read().withhold(to_restore),
        }
    }
    stored
}

fn suspects(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    stored: &Decoded,
) -> Vec<Kept> {
    let mut kept = exchange.pre_read().kept().to_vec();
    // A collection under `members` is the argument itself, and a body without it may empty it.
    kept.retain(|property| !matches!(property.reason, Reason::Members | Reason::Elements));
    if !kept.is_empty() {
        let ignored = shown::ignored_changes(resource, decision, &stored.value);
        kept.retain(|property| {
            ignored
                .iter()
                .any(|attribute| may_be_alias(property, attribute, decision))
        });
        kept.truncate(MAX_SUSPECTS);
    }
    kept
}

fn may_be_alias(property: &Kept, attribute: &Attribute, decision: &Decision) -> bool {
    let are_flags = matches!(
        (&property.value, attribute.kind),
        (Json::Bool(_), Kind::Boolean)
    );
    are_flags
        || property.is_named_like(attribute)
        || property.repeats_old(attribute, decision.content())
}
