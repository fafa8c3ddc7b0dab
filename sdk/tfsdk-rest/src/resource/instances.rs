//! Prevents two wrong deletes: of an object that another resource instance has taken over (`create_before_destroy` with
//! an adopting create), and of a new object to which the server has given a deleted object's id.

use super::RestResource;
use super::evidence::Likeness;
use crate::client::Client;
use crate::declaration::{Method, Presence};
use crate::exchange::Exchange;
use crate::value::time::creation_time;
use crate::value::{at, declared, untyped};
use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// The creation times of the new objects that this process has read since. A refresh cannot save that in the private
/// state. Without it, a long-lived process, as in `gen test`, would wait for each deleted object as if it were new.
fn found() -> MutexGuard<'static, BTreeSet<u64>> {
    static FOUND: Mutex<BTreeSet<u64>> = Mutex::new(BTreeSet::new());
    FOUND.lock().unwrap_or_else(PoisonError::into_inner)
}

impl RestResource {
    /// The values by which the read addresses the object; `None` if they may address several.
    fn object_key(&self, state: &Value) -> Option<String> {
        let binding = self.declaration.binding;
        let read = binding
            .read
            .as_ref()
            .filter(|read| read.method == Method::Get && binding.owns_listed.is_empty())?;
        let parameters = read.query.iter().chain(read.headers).chain(read.cookies);
        let sources = parameters.filter_map(|(_, one)| one.source());
        let names = self.identity().into_iter().chain(sources);
        let values =
            Json::from_iter(names.map(|name| untyped::json(at(state, name)).unwrap_or_default()));
        Some(format!("{} {values}", self.declaration.type_name))
    }

    /// Records that this instance has just created or adopted the object.
    pub(super) fn note_created(&self, client: &Client, state: &Value) {
        client.recent.add_keys(self.referable_values(state));
        self.private.get().unread_since = Some(client.recent.add(self.object_key(state)));
    }

    /// Records that a refresh or an update has found the object, which is therefore no longer new.
    pub(super) fn note_found(&self, client: &Client, state: &Value) {
        self.remember_endpoint();
        client.recent.take(|| self.object_key(state));
        if let Some(created) = self.private.get().unread_since.take() {
            found().insert(created);
        }
    }

    /// The time of the create, unless the object has been found since.
    pub(super) fn unread_since(&self) -> Option<SystemTime> {
        let created = self.private.get().unread_since?;
        (!found().contains(&created)).then(|| UNIX_EPOCH + Duration::from_micros(created))
    }

    /// Whether another instance has taken the object over in this run, as the replacement does under
    /// `create_before_destroy` if its create adopts. Warns if so.
    pub(super) fn is_taken_over(&self, prior: &Value, diagnostics: &mut Diagnostics) -> bool {
        let client = self.client.as_ref();
        let created = client.and_then(|client| client.recent.take(|| self.object_key(prior)));
        let is_taken_over = created.is_some() && created != self.private.get().unread_since;
        if is_taken_over {
            diagnostics.warning(
                format!("{} was not destroyed", self.declaration.type_name),
                "A create in this run has returned the same object, which the new instance now manages. To replace \
                 the object itself, remove `create_before_destroy` or give the new object another name.",
            );
        }
        is_taken_over
    }

    /// Whether the server has given the id of a deleted object to `found`: it is younger, and has another name.
    /// Warns if so.
    pub(super) fn is_successor(
        &self,
        exchange: &Exchange<'_>,
        prior: &Value,
        found: &Value,
        diagnostics: &mut Diagnostics,
    ) -> bool {
        let attributes = self.declaration.attributes;
        let times = creation_time(prior).and_then(|own| Some((own, creation_time(found)?)));
        let is_successor = times
            .is_some_and(|(own, other)| own.is_before(other.time, Duration::from_secs(1)))
            && self.identity().last().is_some_and(|id| {
                declared(attributes, id).is_some_and(|one| one.presence == Presence::Computed)
                    && Likeness::of(attributes, id, prior, found).is_another()
            });
        if is_successor {
            diagnostics.warning(
                format!("{} counts as deleted", self.declaration.type_name),
                format!(
                    "The object with its ID{} was created later and has other values, so the API has reused the ID. The \
                     resource was removed from the state. If it is the same object, import it before you apply.",
                    self.shown_ids(exchange, prior)
                ),
            );
        }
        is_successor
    }
}
