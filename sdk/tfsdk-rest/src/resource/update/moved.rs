//! Finds an object again after an update has changed its id, as renaming does when the id is a slug of the name.
//!
//! ```text
//! PATCH /pages/old-title {"title": "New Title"}  204
//! GET   /pages/old-title                         404
//! GET   /pages                                   1. the only listed object with the planned values
//! GET   /pages/new-title                         2. or else the id with the slug of the new name
//! ```

use super::Update;
use crate::declaration::{Attribute, Presence, Resource};
use crate::exchange::Exchange;
use crate::failure::{Failure, Observation, Trait};
use crate::resource::identity::likeness::Likeness;
use crate::resource::lookup::in_list;
use crate::resource::{identity, read};
use crate::value::time::creation_time;
use crate::value::{at, declared, fill, put};
use crate::wire;
use tfsdk::Value;

/// The object after an update that may have changed its id without returning it. `None` if the old id still reads it,
/// or if it cannot be found.
pub(super) async fn locate_renamed(update: Update<'_>) -> Result<Option<Value>, Failure> {
    let (declaration, exchange) = (update.resource.declaration, update.exchange);
    let (plan, prior) = (update.request.plan, update.request.prior);
    // The last key is the object's own id. The plan has it as unknown if the update may change it.
    let own_id = wire::identity(declaration).pop();
    let may_change_id = own_id.is_some_and(|id| at(plan, id).is_unknown());
    if !may_change_id || declaration.binding.read.is_none() {
        return Ok(None);
    }
    let is_at_old_id = read::fetch_main(declaration, exchange, prior)
        .await?
        .is_some();
    if is_at_old_id {
        return Ok(None);
    }
    Ok(find_moved(declaration, exchange, plan, Some(prior)).await)
}

/// The only object with the planned values, if the server assigns ids. Without `prior`, only the list is searched.
pub(super) async fn find_moved(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    prior: Option<&Value>,
) -> Option<Value> {
    let id = wire::identity(declaration).pop()?;
    if !is_assigned_by_server(declaration, id) {
        return None;
    }
    let mut listed = in_list::look_alikes(declaration, exchange, plan, Likeness::is_match).await;
    if let Some(prior) = prior {
        listed.retain(|found| may_be_same_object(found, prior));
    }
    match listed.len() {
        0 => find_by_slug(declaration, exchange, id, plan, prior?).await,
        1 => listed.pop(),
        // Picking one of several could put someone else's object into the state.
        _ => None,
    }
}

/// Guesses the new id from each changed argument, and accepts it if a read finds an object with the planned values
/// there.
async fn find_by_slug(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    id: &'static str,
    plan: &Value,
    prior: &Value,
) -> Option<Value> {
    let old_id = at(prior, id).as_str()?;
    for argument in declaration
        .attributes
        .iter()
        .filter(|attribute| attribute.is_argument())
    {
        let Some(new_id) = with_new_slug(old_id, argument, plan, prior) else {
            continue;
        };
        let mut candidate = prior.clone();
        put(&mut candidate, id, Value::string(new_id));
        if let Ok(Some(mut found)) = read::fetch_main(declaration, exchange, &candidate).await
            && Likeness::of(declaration.attributes, id, plan, &found.value).is_match()
            && may_be_same_object(&found.value, prior)
        {
            fill(&mut found.value, &wire::identity(declaration), &candidate);
            return Some(found.value);
        }
    }
    None
}

/// `7-new-title` for the id `7-old-title`, if the plan changes `argument` from `Old Title` to `New Title`. `None` if
/// the id lacks the old slug, or that does not change.
fn with_new_slug(
    old_id: &str,
    argument: &Attribute,
    plan: &Value,
    prior: &Value,
) -> Option<String> {
    let old = slug(at(prior, argument.name).as_str()?);
    let new = slug(at(plan, argument.name).as_str()?);
    if old.is_empty() || old == new || !old_id.contains(&old) {
        return None;
    }
    Some(old_id.replacen(&old, &new, 1))
}

fn slug(name: &str) -> String {
    let words = name.split(|character: char| !character.is_alphanumeric());
    Vec::from_iter(words.filter(|word| !word.is_empty()))
        .join("-")
        .to_lowercase()
}

/// An object with another creation time is another object.
fn may_be_same_object(found: &Value, prior: &Value) -> bool {
    match (creation_time(found), creation_time(prior)) {
        (Some(found), Some(prior)) => found.time == prior.time,
        _ => true,
    }
}

/// Checks the ids of the `returned` object against the plan. If they differ and the planned ids no longer find the
/// object, stores the new ids and fails. Terraform has promised the old ids to other resources, and the next refresh
/// would take the object for deleted.
pub(super) async fn check_changed_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    returned: &Value,
    state: &mut Value,
) -> Result<(), Failure> {
    let differing = identity::differing_ids(declaration, plan, returned);
    if differing.is_empty() || declaration.binding.read.is_none() {
        return Ok(());
    }
    if read::fetch(declaration, exchange, plan).await?.is_some() {
        return Ok(());
    }
    let mut changes = Vec::new();
    let mut observation = None;
    for (name, planned, new) in &differing {
        put(state, name, new.clone());
        let (planned, new) = (exchange.shown(planned), exchange.shown(new));
        changes.push(format!("`{name}` was {planned} and is now {new}"));
        // From this observation, the error suggests a mapping line that plans the id as unknown.
        if observation.is_none() && is_assigned_by_server(declaration, name) {
            observation = Some(Observation::Attribute(name.to_string(), Trait::NewId));
        }
    }
    let failure = Failure::new(format!(
        "The update was accepted and changed the object's ID: {}. The state has the new ID. \
         Apply again to update the resources that refer to it.",
        changes.join(" and ")
    ));
    Err(failure.suggest(declaration.type_name, observation))
}

fn is_assigned_by_server(declaration: &'static Resource, key: &str) -> bool {
    declared(declaration.attributes, key).is_some_and(|key| key.presence == Presence::Computed)
}
