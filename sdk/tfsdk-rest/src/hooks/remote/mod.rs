//! Runs hooks in another process, so that `gen test` can use those of a crate and still send every request itself.
//!
//! `gen` declares the functions of [`forward`] as its hooks. Each encodes its arguments as a `message`, which the
//! crate's test build passes to [`answer`]. A provider calls neither, so its binary has none of this. Not a stable API.

mod answer;
pub mod forward;
mod message;

pub use answer::answer;

use std::sync::OnceLock;

/// Delivers one line to [`answer`], and returns its result.
pub type Transport = Box<dyn Fn(&str) -> Result<String, String> + Send + Sync>;

/// One for the process, because hooks are plain functions.
static TRANSPORT: OnceLock<Transport> = OnceLock::new();

/// Sets the transport of [`forward`], unless it has one.
pub fn connect(transport: Transport) {
    TRANSPORT.get_or_init(|| transport);
}

/// Whether [`forward`] has a transport.
pub fn is_connected() -> bool {
    TRANSPORT.get().is_some()
}
