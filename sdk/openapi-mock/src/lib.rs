//! A stateful mock server for the API that an OpenAPI document describes.
//!
//! It shares no code with the generator, so it can catch the generator's mistakes. A request is matched
//! to a `route`, decoded by [`codec`], checked by `validate`, applied to the `store` by `read` or
//! `write`, and shaped by `respond`. `stated` serves the resources that a mapping corrects.
//! The crate's `README.md` describes the behaviour.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How does a test start and disturb the server? | `server`, `faults`, `foreign`, `additions` |
//! | Which routes and schemas does the document have? | `document`, `routes`, `route`, `schema` |
//! | Which route does a request match, and is it valid? | `request`, `codec`, `validate`, `waivers` |
//! | Where did an invalid value come from? | `origin` |
//! | What does it do to the stored objects? | `read`, `write`, `keyed`, `patch`, `store` |
//! | Which values does the server add? | `ids`, `complete`, `unsent`, `sample`, `etag` |
//! | Where does a body have the object? | `envelope`, `locate`, `words` |
//! | What else does a response have? | `respond`, `page`, `receipt`, `task`, `progress`, `login`, `moves` |
//! | How is a resource served that the mapping corrects? | `description`, `statement`, `stated`, `pointer`, `select` |

mod additions;
pub mod codec;
mod complete;
#[doc(hidden)]
pub mod description;
mod document;
mod envelope;
mod etag;
mod faults;
mod foreign;
mod ids;
mod keyed;
mod locate;
mod login;
mod moves;
#[doc(hidden)]
pub mod origin;
mod page;
pub mod patch;
mod pointer;
mod progress;
mod read;
mod receipt;
mod request;
mod respond;
mod route;
mod routes;
mod sample;
mod schema;
mod select;
mod server;
mod stated;
mod statement;
mod store;
mod task;
mod unsent;
mod validate;
mod waivers;
mod words;
mod write;

pub use additions::Addition;
pub use document::Document;
pub use faults::Faults;
#[doc(hidden)]
pub use progress::Polled;
pub use server::{Exchange, Mock, Options};
pub use statement::Statement;
#[doc(hidden)]
pub use validate::Breach;
pub use validate::Lack;

/// Why a mock cannot start.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("the document has no `paths` object")]
    NoPaths,
    #[error("cannot listen on port {port}: {source}")]
    Listen { port: u16, source: std::io::Error },
}

/// A key at the document's root. If it is `true`, responses have no `Location` or `ETag` that the document omits.
pub const STRICT: &str = "x-mock-strict";
