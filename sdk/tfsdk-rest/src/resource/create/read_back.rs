//! Gets the new object as the server has stored it, in the last step of a create, with as few requests as is safe. The
//! first row that applies decides:
//!
//! | Case | Source |
//! | --- | --- |
//! | The resource has no read | The response to the create |
//! | A follow-up was sent, or the object needs several reads | A new read |
//! | A wait or the check of the id has read the object | That read |
//! | `POST /drinks` has returned every attribute | That response |
//! | Otherwise | A new read |

use super::creation::{Creation, NewObject};
use super::{find, id_errors};
use crate::exchange::{check_types, warn_of_misfits};
use crate::failure::Failure;
use crate::resource::waiting::consistency;
use crate::resource::{identity, read};
use crate::value::{at, fill, put};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::{Diagnostics, Value};

/// The object as the server has stored it, with its confirmed id. `None` if no response has the object.
/// `has_written_again` says whether follow-ups or requests for members were sent after the create.
pub(super) async fn read_back(
    creation: &Creation<'_>,
    object: &mut NewObject,
    has_written_again: bool,
    diagnostics: &mut Diagnostics,
) -> Result<Option<Decoded>, Failure> {
    let declaration = creation.declaration;
    let needs_new_read = has_written_again || read::has_further_reads(declaration);
    let earlier_read = object.read.take();
    let stored = if declaration.binding.read.is_none() {
        object.returned.clone()
    } else if needs_new_read {
        Some(read_stable(creation, &object.state, None).await?)
    } else if earlier_read.is_none() && is_response_enough(creation, object) {
        object.returned.clone()
    } else {
        Some(read_stable(creation, &object.state, earlier_read).await?)
    };
    let Some(stored) = stored else {
        return Ok(None);
    };
    warn_of_misfits(creation.exchange, &stored, diagnostics);
    let value = with_confirmed_id(creation, stored.value, &object.state);
    Ok(Some(Decoded { value, ..stored }))
}

/// Whether the response to the create has the whole, final object, and the mapping asks for no check by a read.
fn is_response_enough(creation: &Creation<'_>, object: &NewObject) -> bool {
    let returned = object.returned.as_ref();
    let has_every_attribute = returned.is_some_and(|returned| returned.lacks.is_empty());
    let is_asynchronous = object.underway.has_tasks();
    // `find` says that the returned id is unreliable, and `consistency` may require several equal reads.
    let mapping_requires_read =
        find::id_search(creation).is_some() || consistency::reads_must_agree(creation.declaration);
    has_every_attribute && !is_asynchronous && !mapping_requires_read
}

/// Reads the object until the responses agree as the mapping requires. An `earlier_read` counts as the first.
async fn read_stable(
    creation: &Creation<'_>,
    state: &Value,
    earlier_read: Option<Decoded>,
) -> Result<Decoded, Failure> {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    let first = match earlier_read {
        Some(read) => Some(read),
        None => consistency::fetch_new(declaration, exchange, state).await?,
    };
    let first = first.ok_or_else(|| id_errors::not_found(creation, state))?;
    let stable = consistency::read_until_stable(declaration, exchange, state, first).await?;
    check_types(exchange, &stable)?;
    Ok(stable)
}

/// Puts the ids of `state` into `stored`. An assigned id always comes from `state`, because earlier steps have verified
/// it, and the body's `id` may be another value. A configured id is only filled in where the body has none.
fn with_confirmed_id(creation: &Creation<'_>, mut stored: Value, state: &Value) -> Value {
    identity::take_unusable_ids(creation.declaration, &mut stored);
    let identity = wire::identity(creation.declaration);
    for name in identity.iter().filter(|name| creation.is_assigned(name)) {
        put(&mut stored, name, at(state, name).clone());
    }
    fill(&mut stored, &identity, state);
    stored
}
