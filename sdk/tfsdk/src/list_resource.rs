//! List resources: finding objects that exist already, for `list` blocks and bulk imports.
//!
//! A list resource has the name of a managed resource type with an identity. Terraform 1.14 asks
//! for a number of objects; they are streamed to it one by one as they are found.
//!
//! ```
//! use async_trait::async_trait;
//! use tfsdk::Value;
//! use tfsdk::list_resource::{ListItem, ListRequest, ListResource, ListResults};
//!
//! struct Drinks;
//!
//! #[async_trait]
//! impl ListResource for Drinks {
//!     async fn list(&self, request: ListRequest<'_>, results: &mut ListResults) {
//!         for name in ["tea", "milk"] {
//!             let drink = Value::object([("name", Value::from(name))]);
//!             let item = ListItem {
//!                 display_name: name.to_owned(),
//!                 identity: drink.clone(),
//!                 resource: request.include_resource.then_some(drink),
//!                 ..ListItem::default()
//!             };
//!             if results.push(item).await.is_break() {
//!                 return;
//!             }
//!         }
//!     }
//! }
//! ```

use crate::diagnostics::Diagnostics;
use crate::schema::Schema;
use crate::{Context, Value};
use async_trait::async_trait;
use std::ops::ControlFlow;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;

/// A list resource type.
pub trait ListResourceType<Data>: Send + Sync {
    /// The full name of the managed resource type whose objects it finds.
    fn type_name(&self) -> &str;

    /// The schema of the `config` block of a `list`, such as filters. Called at most once per
    /// process.
    fn schema(&self) -> Schema;

    /// Creates the list resource. `data` is `None` during validation, before the provider is
    /// configured.
    fn list_resource(&self, data: Option<Arc<Data>>) -> Box<dyn ListResource>;
}

/// Lists the objects of one resource type.
#[async_trait]
pub trait ListResource: Send + Sync {
    /// Validates the configuration beyond its schema. Values may be unknown.
    async fn validate(&self, request: ValidateListRequest<'_>) -> Diagnostics {
        let _ = request;
        Diagnostics::new()
    }

    /// The default timeout, used unless `timeouts = { list = "5m" }` is configured. `None` means no
    /// timeout.
    fn time_limit(&self) -> Option<Duration> {
        None
    }

    /// Sends each object with [`ListResults::push`], until that returns `Break`. A panic becomes an
    /// error diagnostic. If the client disconnects, the future is dropped at its next await point.
    async fn list(&self, request: ListRequest<'_>, results: &mut ListResults);
}

/// A request to validate a configuration.
#[derive(Debug)]
pub struct ValidateListRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `config` block, with unknowns.
    pub config: &'a Value,
    /// Whether whole objects are wanted: a bool, possibly unknown or null.
    pub include_resource: &'a Value,
    /// How many objects are wanted: a number, possibly unknown or null.
    pub limit: &'a Value,
}

/// A request to list objects.
#[derive(Debug)]
pub struct ListRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `config` block, wholly known.
    pub config: &'a Value,
    /// Whether full resources are requested. Otherwise identities suffice, and additional API
    /// requests should be skipped.
    pub include_resource: bool,
    /// How many objects are wanted at most; `None` for all. [`ListResults::push`] keeps count, but
    /// pages of the API need not be larger.
    pub limit: Option<u64>,
}

/// The stream of list results.
#[derive(Debug)]
pub struct ListResults {
    sender: mpsc::Sender<ListItem>,
}

impl ListResults {
    /// A small buffer lets the provider run a little ahead of a slow client.
    pub(crate) fn new() -> (Self, mpsc::Receiver<ListItem>) {
        let (sender, receiver) = mpsc::channel(32);
        (Self { sender }, receiver)
    }

    /// Sends an object or a diagnostic. Returns `Break` when the limit is reached, an error was
    /// reported, or the client has disconnected.
    pub async fn push(&mut self, item: ListItem) -> ControlFlow<()> {
        match self.sender.send(item).await {
            Ok(()) => ControlFlow::Continue(()),
            Err(_) => ControlFlow::Break(()),
        }
    }

    /// Reports diagnostics that concern no single object. An error among them ends the list.
    pub async fn report(&mut self, diagnostics: Diagnostics) -> ControlFlow<()> {
        self.push(ListItem {
            diagnostics,
            ..ListItem::default()
        })
        .await
    }
}

/// One object that was found.
#[derive(Clone, Debug, Default)]
pub struct ListItem {
    /// The name shown to users; derived from the identity when empty.
    pub display_name: String,
    /// Its identity, complete. When it is null, its attributes are taken from those of `resource`
    /// that have the same names.
    pub identity: Value,
    /// Its state, if whole objects are wanted: an object of the managed resource's schema.
    pub resource: Option<Value>,
    /// Errors and warnings. An error ends the list.
    pub diagnostics: Diagnostics,
}
