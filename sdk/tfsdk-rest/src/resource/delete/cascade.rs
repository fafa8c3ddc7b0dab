//! Stops a delete that would cascade to other objects, unless users have set `force_destroy`. Terraform destroys the
//! children that it manages first, so those that remain are someone else's.
//!
//! | A listed child | Stops the delete |
//! | --- | --- |
//! | Exists | Yes |
//! | Was destroyed in this run, or its own read shows it gone or moved | No: the list lags |
//! | Was there at the end of the parent's create | No: the server has created it with the parent |
//! | The list cannot be read to its end | Yes |
//!
//! `force_destroy` is no attribute of the model: `resource/wrappers/force_destroy.rs` adds it, and only the delete sees it.

use super::children::Children;
use crate::declaration::{Cascade, Resource};
use crate::exchange::Exchange;
use crate::failure::{Failure, Stop};
use crate::resource::identity::object_key::object_key;
use crate::resource::waiting::consistency;
use crate::resource::{RestResource, identity, read};
use crate::value::at;
use crate::wire::request::argument;
use tfsdk::{Context, Value};

/// The most children that an error names.
const MOST_NAMED: usize = 3;

/// Records the children that the server has created together with the new object. If a list fails, those are unknown, and
/// the destroy asks for `force_destroy`.
pub(crate) async fn note_initial_children(
    resource: &RestResource,
    context: &Context,
    state: &Value,
) {
    for cascade in resource.declaration.cascades {
        if let Ok(Some(children)) = Children::of(resource, cascade, state)
            && let Ok(exchange) = children.exchange(context)
            && let Ok(listed) = children.list(&exchange).await
        {
            let names = listed.children.iter();
            let names = names.filter_map(|child| record_name(children.declaration(), child));
            resource.private.get().initial_children.extend(names);
        }
    }
}

/// `acme_frame 3`. It lacks the ids of the parents, which a rename may change.
fn record_name(declaration: &'static Resource, child: &Value) -> Option<String> {
    if identity::own_id_attribute(declaration)?.sensitive {
        return None;
    }
    let id = argument(at(child, identity::own_id(declaration)?))?;
    Some(format!("{} {id}", declaration.type_name))
}

/// Fails if the delete of the object with this `state` may take other objects.
pub(super) async fn check(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    state: &Value,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    if *at(state, declaration.forced_by) == Value::Bool(true) {
        return Ok(());
    }
    for cascade in declaration.cascades {
        let failure = match find_lasting(resource, exchange.context, cascade, state).await {
            Ok(found) if found.is_empty() || is_own_test_object(resource, exchange) => continue,
            Ok(found) => has_children(declaration, cascade, &found),
            Err(failure) => cannot_list(declaration, cascade, failure),
        };
        // An object that is gone takes nothing, and many APIs deny the lists below it.
        let has_read = declaration.binding.read.is_some();
        if has_read
            && matches!(
                read::fetch_main(declaration, exchange, state).await,
                Ok(None)
            )
        {
            return Ok(());
        }
        return Err(failure.stopping(Stop::Cascade));
    }
    Ok(())
}

/// The live test imports the objects that it has created, and so loses the record of their initial children.
fn is_own_test_object(resource: &RestResource, exchange: &Exchange<'_>) -> bool {
    exchange.client.is_inspected() && !resource.private.get().created
}

/// Like `find`, after a short wait for children that Terraform may be destroying in parallel.
async fn find_lasting(
    resource: &RestResource,
    context: &Context,
    cascade: &Cascade,
    state: &Value,
) -> Result<Vec<String>, Failure> {
    let Some(children) = Children::of(resource, cascade, state)? else {
        return Ok(Vec::new());
    };
    let exchange = children.exchange(context)?;
    let mut retries = consistency::read_retries(children.declaration(), &exchange);
    loop {
        let found = find(resource, &children, &exchange, state).await?;
        if found.is_empty() || !retries.pause().await {
            return Ok(found);
        }
    }
}

/// The ids of the first children that the delete would take: one more than an error names.
async fn find(
    resource: &RestResource,
    children: &Children,
    exchange: &Exchange<'_>,
    state: &Value,
) -> Result<Vec<String>, Failure> {
    let declaration = children.declaration();
    let initial = resource.private.get().initial_children.clone();
    let own_key = object_key(resource.declaration, state);
    // The root of a tree may be its own parent.
    let is_other = |child: &Value| {
        object_key(declaration, child) != own_key
            && record_name(declaration, child).is_none_or(|name| !initial.contains(&name))
    };
    let describe = |child: &Value| {
        identity::describe_ids(declaration, exchange, child)
            .unwrap_or_else(|| "one without an id".to_owned())
    };
    let listed = children.list(exchange).await?;
    let mut found = Vec::new();
    for child in &listed.children {
        if found.len() <= MOST_NAMED
            && is_other(child)
            && children.is_confirmed(exchange, child).await
        {
            found.push(describe(child));
        }
    }
    for child in &listed.undecided {
        if found.is_empty() && is_other(child) && children.is_child_by_read(exchange, child).await?
        {
            found.push(describe(child));
        }
    }
    Ok(found)
}

fn has_children(declaration: &Resource, cascade: &Cascade, found: &[String]) -> Failure {
    let named = found[..found.len().min(MOST_NAMED)].join("; ");
    let more = if found.len() > MOST_NAMED {
        "; and more"
    } else {
        ""
    };
    Failure::new(format!(
        "The delete was not sent, because the API would also delete the {} objects that belong to this one: \
         {named}{more}.",
        cascade.type_name
    ))
    .advise(&format!(
        "Delete or move them first. If Terraform manages them, do that in a separate apply, for example with \
         `-target`. {}",
        how_to_force(declaration)
    ))
}

fn cannot_list(declaration: &Resource, cascade: &Cascade, failure: Failure) -> Failure {
    failure.unsent("The delete").advise(&format!(
        "The API would also delete the {} objects that belong to this one, and the provider cannot check that \
         there are none. {}",
        cascade.type_name,
        how_to_force(declaration)
    ))
}

fn how_to_force(declaration: &Resource) -> String {
    format!(
        "To delete them too, set `{} = true`, and apply that change before the destroy or replacement.",
        declaration.forced_by
    )
}
