//! Reads an object from the API. `refresh` implements the read RPC, and the `fetch` functions here serve all other RPCs.
//! Their parameter `known` is a state or a plan whose ids address the object.
//!
//! An object may need *further reads* after the *main read*, for attributes that have an endpoint of their own:
//!
//! ```text
//! GET /drinks/7        -> {"name": "Tea"}    main read
//! GET /drinks/7/recipe -> {"steps": 3}       further read
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | What does a refresh put into the state and the private state? | `refresh` |
//! | Does the response to the main read have the object? | `main_read`, `blank` |
//! | Can one shared list request replace the reads of a refresh? | `from_list` |
//! | Does the server return a list in random order? | `shuffled` |

mod blank;
mod from_list;
mod main_read;
mod refresh;
mod shuffled;

pub(super) use blank::is_no_object;
pub(super) use refresh::refresh;
pub(super) use shuffled::finds_shuffled;

use crate::declaration::Resource;
use crate::exchange::{Exchange, further_reads};
use crate::failure::{Failure, NotFound};
use crate::value::at;
use crate::wire::response::Decoded;
use main_read::main_read;
use std::sync::Arc;
use tfsdk::Value;

/// The `address` for [`fetch_with`] when the caller needs no particular attribute.
pub(super) const NO_ATTRIBUTE: &str = "";

/// The result of a read.
#[derive(Debug)]
pub(crate) enum Lookup {
    Found(Decoded),
    /// The API returned a list without the object, or the object marked as deleted.
    Absent,
    /// The response was "not found", null or an empty list. It is included if it need not come from the API.
    NotFound(Option<Arc<NotFound>>),
    /// The response was a 403 that the mapping lists under `gone`.
    Denied(Failure),
}

impl Lookup {
    /// The response that has reported the object as missing, unless that is certainly the API's.
    pub(crate) fn not_found(&self) -> Option<Arc<NotFound>> {
        match self {
            Self::NotFound(missing) => missing.clone(),
            _ => None,
        }
    }

    pub(crate) fn found(self) -> Option<Decoded> {
        match self {
            Self::Found(decoded) => Some(decoded),
            Self::Absent | Self::NotFound(_) | Self::Denied(_) => None,
        }
    }
}

/// Reads the object that `known` identifies; `None` if it is not found.
pub(super) async fn fetch(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    Ok(look_up(declaration, exchange, known).await?.found())
}

/// Like `fetch`, without the further reads, which may fail until the object is ready.
pub(super) async fn fetch_main(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    Ok(main_read(declaration, exchange, known).await?.found())
}

/// Reads the object with at least the attribute at `address`, and with as few requests as that takes. A failure of the
/// further reads is an error only if they supply that attribute.
pub(super) async fn fetch_with(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    address: &str,
) -> Result<Option<Decoded>, Failure> {
    let mut supplied = further_reads::of(declaration).flat_map(further_reads::supplied);
    if supplied.any(|name| address.split('.').next() == Some(name)) {
        return fetch(declaration, exchange, known).await;
    }
    // A further read may also show that the object is deleted, or feed an expression.
    if further_reads::affect_others(declaration, exchange)
        && let Ok(found) = Box::pin(fetch(declaration, exchange, known)).await
    {
        return Ok(found);
    }
    fetch_main(declaration, exchange, known).await
}

/// Like `fetch`, and also says in which way the object was not found.
pub(super) async fn look_up(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Lookup, Failure> {
    // Further reads may need the raw JSON of the main read, which this exchange keeps.
    let reader = further_reads::reader(declaration, exchange);
    let exchange = reader.as_deref().unwrap_or(exchange);
    let mut lookup = main_read(declaration, exchange, known).await?;
    if let Lookup::Found(object) = &mut lookup
        && has_further_reads(declaration)
    {
        let completed = further_reads::complete(declaration, exchange, known, object);
        if Box::pin(completed).await? == further_reads::Outcome::Deleted {
            return Ok(Lookup::Absent);
        }
    }
    Ok(lookup)
}

/// Whether no single response has the whole object.
pub(super) fn has_further_reads(declaration: &'static Resource) -> bool {
    further_reads::of(declaration).next().is_some()
}

/// Whether two states are equal apart from `timeouts`, which no response has.
fn is_same_state(declaration: &'static Resource, one: &Value, other: &Value) -> bool {
    let mut names = declaration.attributes.iter().map(|one| one.name);
    names.all(|name| at(one, name) == at(other, name))
}
