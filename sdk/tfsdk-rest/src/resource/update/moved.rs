//! Finds an object again after an update has changed its id, as renaming does when the id is a slug of the name.

use crate::declaration::{Presence, Resource};
use crate::exchange::Exchange;
use crate::failure::{Failure, Observation, Trait};
use crate::resource::identity::evidence::Likeness;
use crate::resource::lookup::in_list;
use crate::resource::{identity, read};
use crate::value::time::creation_time;
use crate::value::{at, declared, fill, put};
use crate::wire;
use tfsdk::Value;

/// The object after an update that may have changed its id without returning it; `None` if the old id still reads it.
pub(super) async fn locate_renamed(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    prior: &Value,
) -> Result<Option<Value>, Failure> {
    let own_id = wire::identity(declaration).pop();
    if !own_id.is_some_and(|id| at(plan, id).is_unknown())
        || declaration.binding.read.is_none()
        || read::fetch_main(declaration, exchange, prior)
            .await?
            .is_some()
    {
        return Ok(None);
    }
    Ok(find_moved(declaration, exchange, plan, Some(prior)).await)
}

/// The only object with the planned values: in the list, or under the slug of a name that differs from `prior`.
pub(super) async fn find_moved(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    prior: Option<&Value>,
) -> Option<Value> {
    let (attributes, id) = (declaration.attributes, wire::identity(declaration).pop()?);
    declared(attributes, id).filter(|one| one.presence == Presence::Computed)?;
    let since = prior.and_then(creation_time).map(|one| one.time);
    let is_as_old = |found: &Value| {
        since
            .zip(creation_time(found))
            .is_none_or(|(own, other)| own == other.time)
    };
    let mut listed = in_list::look_alikes(declaration, exchange, plan, Likeness::is_match).await;
    listed.retain(is_as_old);
    if !listed.is_empty() {
        return listed.pop().filter(|_| listed.is_empty());
    }
    let prior = prior?;
    let old = at(prior, id).as_str()?;
    for attribute in attributes.iter().filter(|one| one.is_argument()) {
        let names = [prior, plan].map(|object| at(object, attribute.name).as_str().map(slug));
        let [Some(before), Some(after)] = names else {
            continue;
        };
        if before.is_empty() || before == after || !old.contains(&before) {
            continue;
        }
        let mut moved = prior.clone();
        let new = old.replacen(&before, &after, 1);
        put(&mut moved, id, Value::string(new));
        if let Ok(Some(mut found)) = read::fetch_main(declaration, exchange, &moved).await
            && Likeness::of(attributes, id, plan, &found.value).is_match()
            && is_as_old(&found.value)
        {
            fill(&mut found.value, &wire::identity(declaration), &moved);
            return Some(found.value);
        }
    }
    None
}

/// Handles an update response whose ids differ from the plan. Unless the planned ids still find the object, stores
/// the new ids and fails, because the next refresh would take the object for deleted.
pub(super) async fn check_changed_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    returned: &Value,
    state: &mut Value,
) -> Result<(), Failure> {
    let other = identity::differing_ids(declaration, plan, returned);
    if other.is_empty() || declaration.binding.read.is_none() {
        return Ok(());
    }
    if read::fetch(declaration, exchange, plan).await?.is_some() {
        return Ok(());
    }
    let mut changed = other.iter().map(|(name, ..)| *name);
    let assigned = changed.find(|name| {
        declared(declaration.attributes, name).is_some_and(|one| one.presence == Presence::Computed)
    });
    let observed = assigned.map(|name| Observation::Attribute(name.to_owned(), Trait::NewId));
    let mut moves = Vec::new();
    for (name, planned, answered) in &other {
        put(state, name, answered.clone());
        let (planned, answered) = (exchange.shown(planned), exchange.shown(answered));
        moves.push(format!("`{name}` was {planned} and is now {answered}"));
    }
    Err(Failure::new(format!(
        "The update was accepted and changed the object's ID: {}. The state has the new ID. \
         Apply again to update the resources that refer to it.",
        moves.join(" and ")
    ))
    .suggest(declaration.type_name, observed))
}

fn slug(name: &str) -> String {
    let words = name.split(|sign: char| !sign.is_alphanumeric());
    Vec::from_iter(words.filter(|word| !word.is_empty()))
        .join("-")
        .to_lowercase()
}
