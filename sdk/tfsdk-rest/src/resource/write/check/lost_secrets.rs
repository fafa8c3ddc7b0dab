//! Stops a write that may erase a secret. [`Replacement::losses`] decides that. This file gives it the read, the body and
//! the object's history for each kind of write, and words the error.
//!
//! ```text
//! GET /relays/1  {"name": "mail", "api_key": "*****"}
//! PUT /relays/1  {"name": "post"}                        not sent: it may erase `api_key`
//! ```

use crate::convergence::unshown;
use crate::declaration::{Attribute, Body, Operation};
use crate::failure::{Failure, Observation, Stop, Trait};
use crate::resource::RestResource;
use crate::resource::concurrency::shared_object;
use crate::resource::members::adoption;
use crate::resource::preserve::{repeat, unmanaged};
use crate::resource::write::{DESCEND, Write, is_unreadable};
use crate::value::secrets::may_be_secret;
use crate::value::{is_empty, places, plain_text, pointer};
use crate::wire::request::losses::{Cause, Loss, Origin, Replacement};
use crate::wire::request::{
    Content, Decision, Effect, Payload, Phase, Request, View, address, carries_nested, is_sendable,
    kind,
};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// What Terraform knows of the secrets that the object had before this RPC.
pub(crate) struct History {
    pub prior: Value,
    pub origin: Origin,
    pub unset: BTreeSet<String>,
    pub unconfirmed: BTreeSet<String>,
}

impl History {
    pub(crate) fn of(write: Write<'_>) -> Self {
        let (declaration, record) = (
            write.resource.declaration,
            write.resource.private.get().clone(),
        );
        let mut prior = write.exchange.concurrent_changes().prior().clone();
        let is_adoption = write.exchange.concurrent_changes().is_adoption();
        let is_first_write = prior.is_null() && !write.exchange.ledger().has_written();
        let replaces_all = |create: &Operation| View::of(create) == View::Whole;
        let was_replaced = !is_first_write && declaration.binding.create.iter().any(replaces_all);
        let origin = if record.was_imported() || is_adoption {
            Origin::Imported
        } else if adoption::always_exists(declaration)
            && declaration.binding.element.is_none()
            && !was_replaced
        {
            Origin::Existing
        } else {
            Origin::Terraform
        };
        // The requests that complete a new object find its elements as they were planned.
        if prior.is_null() && !is_first_write {
            prior.clone_from(write.decision.content().plan);
        }
        // Requests have the values that the memory knows, and no other element has had one.
        let known = unshown::addresses(declaration.attributes, &record.memory, &prior);
        Self {
            prior,
            origin,
            unset: record.left_out,
            unconfirmed: &record.unconfirmed - &known,
        }
    }

    /// The comparison of a `body` that replaces all of `read`, to be adjusted for other writes.
    pub(crate) fn replacement<'a>(
        &'a self,
        write: Write<'a>,
        [read, body]: [&'a Json; 2],
    ) -> Replacement<'a> {
        Replacement {
            type_name: write.resource.declaration.type_name,
            decision: write.decision,
            prior: &self.prior,
            read,
            body,
            view: View::Whole,
            is_for_object: true,
            carries: &is_in_updates,
            origin: self.origin,
            unset: &self.unset,
            unconfirmed: &self.unconfirmed,
            versions: write.resource.declaration.binding.versions,
            collections: &[],
        }
    }
}

fn is_in_updates(chain: &[&Attribute]) -> bool {
    chain.iter().all(|one| is_sendable(one, Phase::Update))
}

/// Checks the write of the object itself. `echoed` is the object that an echo starts from.
pub(crate) fn check_object(write: Write<'_>, echoed: Option<&Json>) -> Result<(), Failure> {
    let (exchange, operation) = (write.exchange, write.operation);
    let latest = exchange.pre_read().latest();
    let read = latest
        .as_ref()
        .map_or(&Json::Null, |read| &read.captured.json);
    let read = unmanaged::without_read_only(write.resource, read);
    let body = exchange.object_to_send(operation, write.decision, echoed)?;
    let is_for_object =
        write.is_main() && !matches!(kind(operation), Body::Only(_) | Body::Fixed(_));
    let mut collections = shared_object::collections_in(write.resource);
    collections.retain(|_| is_for_object);
    let carries = |chain: &[&Attribute]| match chain {
        [only] if repeat::is_kept_if_omitted(write.resource, only.name) => false,
        _ => carries_nested(operation, chain, write.decision.phase),
    };
    let history = History::of(write);
    let replacement = Replacement {
        view: view_of_server(write),
        is_for_object,
        carries: &carries,
        collections: &collections,
        ..history.replacement(write, [&read, &body])
    };
    require_none(write, replacement.losses())
}

/// Which part of the object the server replaces with the body.
fn view_of_server(write: Write<'_>) -> View {
    // A repair omits no more than the request that has shown the server to reset values.
    let is_repair = write.exchange.ledger().has_accepted(write.operation);
    match View::of(write.operation) {
        View::Whole if write.is_main() && write.resource.declaration.binding.keeps_omitted => {
            View::Top
        }
        View::Top if write.is_main() && write.resource.memory().blanks_omitted() && !is_repair => {
            View::Whole
        }
        // A JSON Patch that changes single members.
        _ if write.decision.stored.is_some() => View::Merge,
        view => view,
    }
}

/// Checks what hooks and expressions have made of the body: they may drop a secret, or add parts of the object as it was
/// read, which no attribute has.
pub(crate) fn check_rewritten(write: Write<'_>, request: &Request) -> Result<(), Failure> {
    let (exchange, attributes) = (write.exchange, write.resource.declaration.attributes);
    if exchange.transforms.is_none() {
        return Ok(());
    }
    let mut losses = dropped_secrets(write, view_of_server(write));
    let original = exchange
        .pre_read()
        .original()
        .map(|read| read.json)
        .unwrap_or_default();
    let body = Payload::of(request).json();
    let undeclared = Decision::of(&[], Content::unchanged(&Value::Null));
    let history = History::of(write);
    let object = body
        .pointer(&pointer::of(write.operation.wraps))
        .unwrap_or(&Json::Null);
    let mut hidden = Replacement {
        view: view_of_server(write).max(View::Top),
        ..history.replacement(write.with(&undeclared), [&original, object])
    }
    .losses();
    let removed = changed_attributes(write.decision);
    hidden.retain(|loss| {
        let is_named = |one: &Attribute| {
            let property = pointer::of_attribute(one);
            loss.name
                .split('.')
                .any(|step| property.ends_with(&pointer::of(step)))
        };
        // A hidden element goes back without its value, whatever the plan does to the others.
        let is_hidden_pair = loss.cause == Cause::Unread && loss.name.ends_with(".value");
        // The attributes know which elements have such a secret, and the mere JSON does not.
        let is_judged = loss.cause == Cause::Unread
            && any_attribute(attributes, &|one| {
                may_be_secret(one) && !one.returned && is_named(one)
            });
        !is_judged
            && (is_hidden_pair || !removed.iter().any(|one| is_named(one)))
            && !any_attribute(attributes, &|one| {
                one.is_kept_by_omission() && is_named(one)
            })
    });
    losses.extend(hidden);
    losses.extend(in_hidden_elements(write, &history, [&original, object]));
    require_none(write, losses)
}

/// The unread secrets of the elements that a `from` filters out, and that the body sends back. `original` and `body` are
/// as the API has them.
fn in_hidden_elements(
    write: Write<'_>,
    history: &History,
    [original, body]: [&Json; 2],
) -> BTreeSet<Loss> {
    let Some(shown) = write.exchange.pre_read().baseline() else {
        return BTreeSet::new();
    };
    let count = |address: &str, object: &Json| {
        places::of(
            write.decision.attributes,
            address,
            object,
            places::in_response,
        )
        .len()
    };
    let mut losses = history.replacement(write, [original, body]).losses();
    losses.retain(|loss| {
        let has_hidden =
            count(&loss.address, original) > count(&loss.address, &shown.captured.json);
        loss.is_foreign && loss.cause == Cause::Unread && has_hidden
    });
    losses
}

fn any_attribute(attributes: &[Attribute], holds: &dyn Fn(&Attribute) -> bool) -> bool {
    attributes
        .iter()
        .any(|one| holds(one) || any_attribute(one.kind.members(), holds))
}

/// The attributes that the plan removes, or sets as a whole.
fn changed_attributes(decision: &Decision) -> Vec<&'static Attribute> {
    let mut removed = Vec::new();
    decision.walk(&mut |attribute, _, step| {
        let is_edited_as_a_whole =
            attribute.kind.members().is_empty() && step.effect(attribute) == Effect::Set;
        if is_edited_as_a_whole || step.wanted.is_null() && !step.prior.is_null() {
            removed.push(attribute);
        }
        DESCEND
    });
    removed
}

/// The unchanged secrets that an expression has left out of the body that was built last, and that `view` erases.
pub(crate) fn dropped_secrets(write: Write<'_>, view: View) -> BTreeSet<Loss> {
    let declaration = write.resource.declaration;
    let omitted = write.exchange.ledger().expected_secrets().omitted.clone();
    let erased = omitted.into_iter().filter(|address| {
        let chain = places::chain(declaration.attributes, address);
        let is_replaced = chain.len() > 1 || view == View::Whole && write.is_main();
        is_replaced && !chain.iter().any(|one| one.is_kept_by_omission())
    });
    let loss = |address: String| Loss {
        name: address.clone(),
        cause: Cause::Dropped,
        is_foreign: false,
        type_name: declaration.type_name,
        address,
    };
    erased.map(loss).collect()
}

/// Fails with all `losses`, and with the way on for the first.
pub(crate) fn require_none(write: Write<'_>, losses: BTreeSet<Loss>) -> Result<(), Failure> {
    let Some(loss) = losses.first() else {
        return Ok(());
    };
    let names = BTreeSet::from_iter(losses.iter().map(|loss| loss.name.as_str()));
    let names = Vec::from_iter(names).join("`, `");
    let names = plain_text::one_line(&names, 300);
    let noun = match loss.cause {
        Cause::Unimported => "value",
        _ => "secret",
    };
    let failure = super::unsent(
        write,
        &format!("it may erase a {noun}: `{names}`. {}", reason(loss)),
    )
    .or_advise(&way_on(loss))
    .stopping(Stop::Secret);
    if loss.address.is_empty() {
        return Err(with_advice_for_undeclared(write, failure));
    }
    let (condition, fact) = match loss.cause {
        Cause::Digest => ("reads return this secret itself", Trait::KeptBy("mask")),
        Cause::Unimported => (
            "the API keeps this value when a request omits it",
            Trait::KeptBy("omission"),
        ),
        _ => (
            "the API keeps this secret when a request omits it",
            Trait::KeptBy("omission"),
        ),
    };
    let line = Observation::Attribute(loss.address.clone(), fact);
    let failure = failure.suggest_if(condition, loss.type_name, &line);
    Err(match loss.cause {
        Cause::Masked => failure.also_for_maintainer(
            "If it keeps the secret when it gets the mask back, write `mask` instead.",
        ),
        Cause::Digest => failure.also_for_maintainer(
            "If they return a digest, and an omitted secret is kept, write `omission` instead.",
        ),
        _ => failure,
    })
}

fn with_advice_for_undeclared(write: Write<'_>, failure: Failure) -> Failure {
    let failure = failure.for_maintainer(
        "if the API keeps this secret, add an attribute for it with `undocumented`, and say how by `kept_by`. If it \
         keeps all that a request omits, set that request's `body` to `changed`.",
    );
    if !write
        .exchange
        .needs_current(write.operation, write.decision)
    {
        return failure;
    }
    failure.also_for_maintainer(
        "If it comes from a property of `$current` that the request does not need, remove that with `del`.",
    )
}

fn reason(loss: &Loss) -> String {
    let object = match loss.is_foreign {
        true => "sends back a part of the object that this resource does not manage",
        false => "replaces the object",
    };
    let problem = match loss.cause {
        Cause::Masked => "the API does not show the secret's real value".to_owned(),
        Cause::Unread => "no read shows whether that has the secret".to_owned(),
        Cause::Unimported => "no read shows the value that the object may have".to_owned(),
        Cause::Digest => "the API shows a value that may be only a digest of the secret".to_owned(),
        Cause::Unversioned(version) => {
            format!("the write-only value is sent only when `{version}` changes")
        }
        Cause::SetApart => "only a further request has the secret, when it changes".to_owned(),
        Cause::Dropped => {
            "an expression in the provider's mapping leaves the secret out".to_owned()
        }
    };
    format!("The request {object}, and {problem}")
}

fn way_on(loss: &Loss) -> String {
    match loss.cause {
        Cause::Unversioned(version) => format!(
            "Change `{version}` in the same apply. That sends the configured value, or removes the secret if there is none."
        ),
        Cause::SetApart => format!("Change `{}` in the same apply, or make this change outside Terraform.", loss.address),
        Cause::Unimported if !loss.is_foreign => {
            format!("Configure `{}` with the value that the object has or should have. That may be an empty one.", loss.address)
        }
        Cause::Unimported => "Make this change outside Terraform, or manage that element too.".to_owned(),
        _ if loss.is_foreign => {
            "Make this change outside Terraform. If the secret is in an element, you can instead manage that with its secret.".to_owned()
        }
        _ if loss.address.is_empty() || loss.cause == Cause::Dropped => "Make this change outside Terraform.".to_owned(),
        _ => format!(
            "Configure `{}` with the secret, without `ignore_changes`. Use an empty value if the object has none.",
            loss.address
        ),
    }
}

/// Records the secrets that the object lacks after the accepted request of `write`, so that later ones may omit them.
pub(crate) fn note_unset(write: Write<'_>) {
    let (operation, view) = (write.operation, view_of_server(write));
    let (mut set, mut unset) = (BTreeSet::new(), BTreeSet::new());
    let replaced = write.decision.replaced_by(operation);
    write.decision.walk(&mut |attribute, chain, step| {
        let is_sent = replaced.iter().any(|one| one.name == chain[0].name)
            && carries_nested(operation, chain, step.phase);
        let is_erased = view == View::Whole || view == View::Top && chain.len() > 1;
        if is_sent && (is_tracked(attribute) || is_unreadable(chain)) {
            let has_value = !is_empty(step.wanted) && !step.wanted.is_unknown();
            if has_value && step.effect(attribute) != Effect::Remove {
                set.insert(address(chain));
            } else if is_erased || step.effect(attribute) == Effect::Remove {
                unset.insert(address(chain));
            }
        }
        DESCEND
    });
    let is_known_anyway = History::of(write).origin == Origin::Terraform;
    let versions = write.resource.declaration.binding.versions;
    unset.retain(|secret| !is_known_anyway || versions.iter().any(|(own, _)| own == secret));
    let left_out = &mut write.resource.private.get().left_out;
    left_out.retain(|secret| !set.contains(secret));
    left_out.extend(unset);
}

/// Records the readable secrets that a new object lacks. A value that appears later is not one that the server has generated.
pub(crate) fn note_created(resource: &RestResource, state: &Value) {
    let decision = Decision::of(resource.declaration.attributes, Content::unchanged(state));
    decision.walk(&mut |attribute, chain, step| {
        if is_tracked(attribute)
            && attribute.returned
            && attribute.may_be_computed()
            && is_empty(step.wanted)
        {
            resource.private.get().left_out.insert(address(chain));
        }
        DESCEND
    });
}

pub(super) fn is_tracked(attribute: &Attribute) -> bool {
    let holds_unread = !attribute.returned && attribute.kind.has(may_be_secret);
    let is_secret = may_be_secret(attribute) || attribute.is_kept_unread() || holds_unread;
    attribute.is_argument() && is_secret
}
