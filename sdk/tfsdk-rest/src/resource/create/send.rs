//! Sends the create request. After a timeout or a 5xx, looks for the object that it may have created.

use super::conflict::{self, Before};
use super::{ORPHAN_ADVICE, orphans, singleton};
use crate::client::observe::Adaptation;
use crate::declaration::{Operation, Resource};
use crate::exchange::{Exchange, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::identity::evidence::Likeness;
use crate::resource::lookup::{in_list, occupant};
use crate::resource::members::adoption;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::unmanaged;
use crate::resource::waiting::{consistency, references};
use crate::resource::write::Write;
use crate::resource::write::element::{self, Intent};
use crate::resource::write::rejection::{self, Fallbacks};
use crate::resource::{RestResource, identity, import, read};
use crate::value::fill;
use crate::wire;
use crate::wire::request::Decision;
use tfsdk::Value;
use tfsdk_conventions::Template;

/// Sends the create. That of a singleton keeps what the object has, as an update does.
pub(super) async fn request_create(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    create: &'static Operation,
    decision: &Decision,
    before: &Before,
) -> Result<Reply, Failure> {
    let plan = decision.content().plan;
    let write = Write::new(resource, exchange, create, plan, decision);
    if *before != Before::Unknown || !adoption::always_exists(resource.declaration) {
        return send_create(write, before).await;
    }
    // A singleton exists already, and others may have elements in it.
    let _turn = shared_object::take_turn_for_update(resource, exchange, plan).await?;
    Box::pin(read_singleton(write)).await?;
    let shared = Box::pin(shared_collections::with_foreign(write))
        .await
        .ok()
        .flatten();
    Box::pin(singleton::build_on_singleton(write)).await;
    let with_foreign = write.with(shared.as_ref().unwrap_or(decision));
    let reply = Box::pin(send_create(with_foreign, before)).await?;
    if matches!(reply, Reply::Accepted(_)) {
        shared_object::record_update(write);
    }
    Ok(reply)
}

/// Sends the request, again with a simpler body if the API rejects a part that the provider added.
async fn send_create(write: Write<'_>, before: &Before) -> Result<Reply, Failure> {
    let declaration = write.resource.declaration;
    let (exchange, create, decision) = (write.exchange, write.operation, write.decision);
    let plan = write.arguments;
    // The parent in the path may be new and not visible yet, so allow time for retries.
    if Template::new(create.path).has_parameters()
        && exchange
            .client
            .recent
            .has_any_within(consistency::lag(declaration, exchange))
    {
        exchange.set_patience(Some(references::patience_for_new(declaration, exchange)));
    }
    let mut fallbacks = Fallbacks::default();
    let (mut retries, mut checks) = (None, 0);
    let adding = exchange.adding();
    let sent = if adoption::always_exists(declaration) {
        write
    } else {
        Write {
            exchange: &adding,
            ..write
        }
    };
    let failure = loop {
        let reply = element::send_as(sent, Intent::Put).await;
        if let Ok(Reply::Refused(failure, _)) = &reply
            && exchange.pause_before_check(&mut checks).await
        {
            let orphans = Box::pin(orphans(declaration, exchange, plan, before)).await;
            if orphans.is_empty() {
                continue;
            }
            return Err(with_import_advice(
                declaration,
                exchange,
                failure.clone(),
                &orphans,
            ));
        }
        if let Ok(reply @ (Reply::Gone(failure) | Reply::Refused(failure, _))) = &reply {
            let rejection = failure.rejection();
            if references::awaits_reference(
                declaration,
                exchange,
                decision,
                (reply, rejection),
                &mut retries,
            )
            .await
            {
                continue;
            }
            if matches!(reply, Reply::Refused(_, Refusal::Other))
                && exchange.pre_read().withhold_mentioned(rejection)
            {
                exchange.adapt(Adaptation::DropNamedProperty);
                continue;
            }
            if rejection::simplify_body(write, (reply, rejection), &mut fallbacks) {
                continue;
            }
        }
        match reply {
            Ok(Reply::Refused(failure, Refusal::Fault)) => {
                break failure.and(&format!(
                    "The API may have created the object despite the error: {ORPHAN_ADVICE}."
                ));
            }
            Err(failure) if failure.is_unanswered() => break failure,
            reply => {
                exchange.set_patience(Some(consistency::lag(declaration, exchange)));
                return reply;
            }
        }
    };
    Err(Box::pin(with_orphans(declaration, exchange, plan, before, failure)).await)
}

/// Reads a singleton before its first write, which must preserve the unconfigured values like any update.
async fn read_singleton(write: Write<'_>) -> Result<(), Failure> {
    match unmanaged::read_before_write(write).await {
        Err(failure)
            if failure.is_transient()
                && conflict::is_unavailable(
                    write.resource.declaration,
                    write.exchange,
                    write.arguments,
                )
                .await =>
        {
            Err(failure)
        }
        // Before the first write, APIs fail this read with all kinds of statuses.
        Err(failure) if may_hide_object(&failure) => {
            write.exchange.concurrent_changes().mark_unread();
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Adds the import IDs of the objects that the failed create may have left.
async fn with_orphans(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    before: &Before,
    failure: Failure,
) -> Failure {
    if !occupant::is_keyed(declaration) || exchange.context.is_cancelled() {
        return failure;
    }
    // After a timeout, the API may still be creating the object.
    let can_look = in_list::collection(declaration).is_some()
        || identity::missing_identity(declaration, plan).is_empty();
    let may_come = can_look && matches!(failure.status(), None | Some(504));
    let mut retries = Retries::new(exchange, None);
    loop {
        let found = orphans(declaration, exchange, plan, before).await;
        if !found.is_empty() {
            return with_import_advice(declaration, exchange, failure, &found);
        }
        if !may_come || !retries.pause().await {
            return failure;
        }
    }
}

async fn orphans(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    before: &Before,
) -> Vec<Value> {
    let mut found = objects_like(declaration, exchange, plan).await;
    found.retain(|object| orphans::may_be_orphan(declaration, exchange, plan, before, object));
    found
}

fn with_import_advice(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    failure: Failure,
    orphans: &[Value],
) -> Failure {
    let count = match orphans.len() {
        1 => "an object".to_owned(),
        count => format!("{count} objects"),
    };
    failure.advise(&format!(
        "The API now has {count} with the configured values. Before you apply again, import the one that this \
         request created{}.", import::import_hint(declaration, exchange, orphans)))
}

async fn objects_like(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Vec<Value> {
    if !identity::missing_identity(declaration, plan).is_empty() {
        let fits = |likeness: Likeness| likeness.same > 0 && !likeness.is_another();
        return in_list::look_alikes(declaration, exchange, plan, fits).await;
    }
    let found = read::fetch_main(declaration, exchange, plan)
        .await
        .ok()
        .flatten();
    Vec::from_iter(found.map(|mut found| {
        fill(&mut found.value, &wire::identity(declaration), plan);
        found.value
    }))
}

/// Whether a read has failed as it could for an object that has values: with 403 or 500, but not with 400 or `200 null`.
fn may_hide_object(failure: &Failure) -> bool {
    matches!(failure.status(), Some(401 | 403 | 500..)) && !failure.rejection().reports_absence()
}
