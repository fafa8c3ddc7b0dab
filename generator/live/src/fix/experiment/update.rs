//! Sends one raw update to the test object, and reads the object to see what changed.
//!
//! `update(encoding, "motto", "tf-abc-1")` returns the reads before and after, or the error. If the read after it shows
//! no change, it is repeated for a short time, since reads may lag behind writes.

use super::requests::{Change, Encoding};
use super::{Assignment, Experiment};
use crate::body;
use crate::fixture::status::Pauses;
use crate::server::Exchange;
use crate::table::{Response, Style, Write};
use gen_model::model::{IfMatch, Operation};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_rest::observe::HttpRequest;
use tokio::time::Instant;

/// How long a read may lag, until an update has shown how long it takes.
pub const FIRST_READ_LAG: Duration = Duration::from_secs(2);

impl Experiment<'_> {
    /// The request encoding with which updates have worked so far.
    pub(super) fn encoding(&self) -> Encoding {
        Encoding {
            dialect: self.table.dialect.clone(),
            ..Encoding::default()
        }
    }

    /// The same for another operation than the resource's update, if one is given.
    pub(super) fn encoding_for(&self, operation: Option<Operation>) -> Encoding {
        Encoding {
            operation,
            ..self.encoding()
        }
    }

    /// Builds the update that gives the test object these values.
    pub(super) fn request(
        &self,
        encoding: &Encoding,
        values: &[Assignment],
    ) -> Result<HttpRequest, String> {
        let object = self.context.server.object(self.object.index);
        let change = Change {
            config: &self.object.instance.config,
            read: &self.object.read,
            id: object.id(),
            token: &self.table.token,
            values,
        };
        let mut request = self.requests.update(encoding, &change)?;
        let update = self.test_plan.resource.operations.update.as_ref();
        let sends_etag = encoding.dialect.needs_etag
            || update.is_some_and(|one| one.if_match == Some(IfMatch::Needed));
        if sends_etag && let Some(etag) = self.object.etag.clone() {
            request.headers.push(("if-match".to_owned(), etag));
        }
        Ok(request)
    }

    /// Sets the test object's argument, or removes it if `value` is null, and updates the test object's configuration and read.
    pub(super) async fn update(&mut self, encoding: &Encoding, path: &str, value: &Json) -> Write {
        let before = self.object.read.clone();
        let base = (self.table.first_config(), &*self.object.instance.marker);
        let changes = self.fixture.changes(base, path, value).await;
        let sent = match self.request(encoding, &changes) {
            Ok(request) => self.write(&request).await,
            Err(why) => Err(Response::unsent(why)),
        };
        // After any other response, also a 500, the server may have stored the values.
        let is_refused = matches!(&sent, Err(rejected) if (400..500).contains(&rejected.status));
        if !is_refused {
            for (path, value) in &changes {
                self.fixture.note_change(&self.object.instance, path, value);
            }
        }
        let exchange = match sent {
            Ok(exchange) => exchange,
            Err(rejected) => return Write::Rejected(rejected),
        };
        if encoding.operation.is_none() && exchange.status != 202 {
            self.table
                .updated
                .get_or_insert_with(|| exchange.body.clone());
        }
        for (path, value) in changes {
            body::set(&mut self.object.instance.config, &path, value);
        }
        self.follow_id(&exchange, path).await;
        self.list_early(self.object.index).await;
        self.await_change(&exchange, &before, value).await;
        Write::Accepted {
            before,
            after: self.object.read.clone(),
        }
    }

    /// Takes over a new id that the update has given the object.
    async fn follow_id(&mut self, update: &Exchange, path: &str) {
        let index = self.object.index;
        let is_rename = self.test_plan.name.as_deref() == Some(path);
        let has_moved = update.status != 202
            && self
                .try_returned_ids(index, &self.object.instance, update)
                .await;
        // The provider follows an id that is made from the name.
        self.table.moves_id |= has_moved && !is_rename;
    }

    /// Reads until the object differs from `before`, for as long as reads may lag. Stores null if it is lost.
    async fn await_change(&mut self, update: &Exchange, before: &Json, value: &Json) {
        let mut test_object = std::mem::take(&mut self.object);
        let (started, mut pauses) = (Instant::now(), Pauses::within(self.longest_read_lag));
        for attempt in 0.. {
            if self.refresh(&mut test_object, &update.body).await.is_none() {
                test_object.read = Json::Null;
                break;
            }
            if test_object.read != *before {
                if attempt > 0 {
                    // Reads lag. The limit is above `FIRST_READ_LAG`, which stands for "not measured".
                    self.longest_read_lag =
                        (3 * started.elapsed()).max(FIRST_READ_LAG + Duration::from_secs(1));
                } else if self.longest_read_lag == FIRST_READ_LAG {
                    self.longest_read_lag = Duration::ZERO;
                }
                break;
            }
            if !pauses.next().await {
                // An update that changes nothing is no sign of a lag, and there may be many.
                if self.longest_read_lag == FIRST_READ_LAG && !value.is_null() {
                    self.longest_read_lag = FIRST_READ_LAG / 8;
                }
                break;
            }
        }
        self.object = test_object;
    }

    /// After a rejected `change`, sends the update without it. Returns the error if that is rejected too, since the
    /// argument is then not to blame.
    pub(super) async fn repeat_without_change(
        &mut self,
        path: &str,
        change: &Write,
    ) -> Option<Response> {
        let rejected = change.rejection()?;
        if !self.test_plan.is_updated(path) {
            return None;
        }
        let is_partial = self.style() == Some(Style::Changed);
        if is_partial && self.has_updated() {
            return None;
        }
        let request = self.request(&self.encoding(), &[]).ok()?;
        let Err(error) = self.write(&request).await else {
            let mut test_object = self.object.clone();
            self.refresh(&mut test_object, &Json::Null).await?;
            self.object = test_object;
            return None;
        };
        // A server may reject a partial update only because it is empty.
        let is_update_broken = !is_partial && !self.has_updated();
        (is_update_broken || error == *rejected).then_some(error)
    }

    /// Sends a malformed update, to record an error that a `gone` entry must not match.
    pub(super) async fn write_invalid(&mut self) {
        // No `gone` entry is needed if a deleted object reads as 404 or 410, and none with a status of 2xx can match an error.
        let is_unusual = self
            .table
            .deletion
            .as_ref()
            .is_none_or(|one| !matches!(one.after.status, 200..300 | 404 | 410));
        let request = self.request(&self.encoding(), &[]);
        if is_unusual && let Ok(mut request) = request {
            request.body = b"{".to_vec();
            self.table.invalid = self.write(&request).await.err();
        }
    }
}
