//! Sends one raw update to the test object, and reads the object to see what changed.
//!
//! `update(encoding, "motto", "tf-abc-1")` returns the reads before and after, or the error. If the read after it shows
//! no change, it is repeated for a short time, since reads may lag behind writes.

use super::encoding::Encoding;
use super::requests::Change;
use super::{Assignment, Experiment};
use crate::body;
use crate::fixture::status::Pauses;
use crate::server::Exchange;
use crate::table::{Response, Write};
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
    pub(super) fn update_request(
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
            || update.is_some_and(|update| update.if_match == Some(IfMatch::Needed));
        if sends_etag && let Some(etag) = self.object.etag.clone() {
            request.headers.push(("if-match".to_owned(), etag));
        }
        Ok(request)
    }

    /// Sets the test object's argument, or removes it if `value` is null. The test object then has the new configuration
    /// and the read after the update.
    pub(super) async fn update(&mut self, encoding: &Encoding, path: &str, value: &Json) -> Write {
        let before = self.object.read.clone();
        let first_config_and_marker = (self.table.first_config(), &*self.object.instance.marker);
        // The changes include the argument's companions, which it needs or excludes. An update that removes the
        // argument or restores its first value also gives them their values from the first configuration.
        let changes = self
            .fixture
            .changes(first_config_and_marker, path, value)
            .await;
        let sent = match self.update_request(encoding, &changes) {
            Ok(request) => self.send_write(&request).await,
            Err(why) => Err(Response::unsent(why)),
        };
        // Unless the status is 4xx, the server may have stored the values, even with a 500. They are noted in case they
        // make the object undeletable.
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
        // `derive` looks for the update's envelope in the first response. A 202 has a task, and not the object.
        if encoding.uses_own_update() && exchange.status != 202 {
            self.table
                .updated
                .get_or_insert_with(|| exchange.body.clone());
        }
        for (path, value) in changes {
            body::set(&mut self.object.instance.config, &path, value);
        }
        self.follow_id(&exchange, path).await;
        // If the list is going to be compared with the read, requesting it first saves a request.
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
        // An id that changes with the name needs no mapping line, because the provider follows it by itself.
        self.table.moves_id |= has_moved && !is_rename;
    }

    /// Reads until the object differs from `before`, for as long as reads may lag. Stores null if it is lost. `value` is
    /// what the update has sent.
    ///
    /// It also adapts that wait to the server, so that updates which are ignored do not each cost `FIRST_READ_LAG`.
    async fn await_change(&mut self, update: &Exchange, before: &Json, value: &Json) {
        let mut test_object = std::mem::take(&mut self.object);
        let (started, mut pauses) = (Instant::now(), Pauses::within(self.longest_read_lag));
        let is_lag_unmeasured = self.longest_read_lag == FIRST_READ_LAG;
        for attempt in 0.. {
            if self
                .read_settled(&mut test_object, &update.body)
                .await
                .is_none()
            {
                test_object.read = Json::Null;
                break;
            }
            if test_object.read != *before {
                if attempt > 0 {
                    // Reads lag. The new limit stays above `FIRST_READ_LAG`, so that it counts as measured.
                    self.longest_read_lag =
                        (3 * started.elapsed()).max(FIRST_READ_LAG + Duration::from_secs(1));
                } else if is_lag_unmeasured {
                    // The first read has shown the change, so reads do not lag.
                    self.longest_read_lag = Duration::ZERO;
                }
                break;
            }
            if !pauses.next().await {
                // The server has probably ignored the value, and may ignore many more, so later waits are short.
                // A removal (a null `value`) that changes nothing does not shorten them.
                if is_lag_unmeasured && !value.is_null() {
                    self.longest_read_lag = FIRST_READ_LAG / 8;
                }
                break;
            }
        }
        self.object = test_object;
    }
}
