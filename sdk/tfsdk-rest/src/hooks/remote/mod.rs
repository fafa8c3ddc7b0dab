//! Runs hooks in another process, so that `gen test` can use those of a crate and still send every request itself.
//!
//! `gen` declares the functions of [`forward`] as its hooks. Each encodes its arguments as a `message`, which the
//! crate's test build passes to `answer`. A provider calls neither, so its binary has none of this. Not a stable API.

mod answer;
pub mod forward;
mod message;

pub use answer::answer;

use super::site::Site;
use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock, PoisonError};

/// Delivers one line to `answer`, and returns its result.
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

/// The resource of each data source that has hooks.
static OWNERS: Mutex<BTreeMap<&str, &str>> = Mutex::new(BTreeMap::new());

/// Lets a data source call the hooks of `resource`. The crate need not have the data source.
pub fn share(data_source: &'static str, resource: &'static str) {
    let mut owners = OWNERS.lock().unwrap_or_else(PoisonError::into_inner);
    owners.insert(data_source, resource);
}

fn resource_of(site: Site) -> &'static str {
    let owners = OWNERS.lock().unwrap_or_else(PoisonError::into_inner);
    match owners.get(site.type_name) {
        Some(owner) if site.is_data_source => owner,
        _ => site.type_name,
    }
}
