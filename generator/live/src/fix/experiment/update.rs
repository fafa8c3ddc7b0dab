//! Sends one raw update to the object of the live test's experiment, and reads the object to see what changed.

use super::Experiment;
use super::requests::{Change, Variant};
use crate::body;
use crate::fixture::status::Pauses;
use crate::server::Exchange;
use crate::table::{Response, Style, Write};
use gen_model::model::IfMatch;
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_rest::observe::HttpRequest;
use tokio::time::Instant;

/// How long a read may lag, until an update has shown how long it takes.
pub const FIRST_READ_LAG: Duration = Duration::from_secs(2);

impl Experiment<'_> {
    /// The request variant with which updates have worked so far.
    pub(super) fn variant(&self) -> Variant {
        Variant {
            dialect: self.table.dialect.clone(),
            ..Variant::default()
        }
    }

    pub(super) fn request(
        &self,
        variant: &Variant,
        values: &[(String, Json)],
    ) -> Result<HttpRequest, String> {
        let object = self.context.server.object(self.subject.index);
        let change = Change {
            config: &self.subject.instance.config,
            read: &self.subject.read,
            id: object.id(),
            token: &self.table.token,
            values,
        };
        let mut request = self.requests.update(variant, &change)?;
        let update = self.test_plan.resource.operations.update.as_ref();
        let sends_etag = variant.dialect.needs_etag
            || update.is_some_and(|one| one.if_match == Some(IfMatch::Needed));
        if let Some(etag) = self.subject.etag.clone().filter(|_| sends_etag) {
            request.headers.push(("if-match".to_owned(), etag));
        }
        Ok(request)
    }

    /// Sets the subject's argument, or removes it if `value` is null, and updates the subject's configuration and read.
    pub(super) async fn update(&mut self, variant: &Variant, path: &str, value: &Json) -> Write {
        let before = self.subject.read.clone();
        let base = (self.table.first_config(), &*self.subject.instance.marker);
        let changes = self.fixture.changes(base, path, value).await;
        let sent = match self.request(variant, &changes) {
            Ok(request) => self.write(&request).await,
            Err(why) => Err(Response::unsent(why)),
        };
        if !matches!(&sent, Err(rejected) if (400..500).contains(&rejected.status)) {
            for (path, value) in &changes {
                self.fixture
                    .note_change(&self.subject.instance, path, value);
            }
        }
        let exchange = match sent {
            Ok(exchange) => exchange,
            Err(rejected) => return Write::Rejected(rejected),
        };
        if variant.operation.is_none() && exchange.status != 202 {
            self.table
                .updated
                .get_or_insert_with(|| exchange.body.clone());
        }
        for (path, value) in changes {
            body::set(&mut self.subject.instance.config, &path, value);
        }
        self.follow_id(&exchange, path).await;
        self.list_early(self.subject.index).await;
        self.await_change(&exchange, &before, value).await;
        Write::Accepted {
            before,
            after: self.subject.read.clone(),
        }
    }

    async fn follow_id(&mut self, update: &Exchange, path: &str) {
        let index = self.subject.index;
        let is_rename = self.test_plan.name.as_deref() == Some(path);
        let has_moved = update.status != 202
            && self
                .try_returned_ids(index, &self.subject.instance, update)
                .await;
        // The provider follows an id that is made from the name.
        self.table.moves_id |= has_moved && !is_rename;
    }

    /// Reads until the object differs from `before`, for as long as reads may lag. Stores null if it is lost.
    async fn await_change(&mut self, update: &Exchange, before: &Json, value: &Json) {
        let mut subject = std::mem::take(&mut self.subject);
        let (started, mut pauses) = (Instant::now(), Pauses::within(self.longest_read_lag));
        for attempt in 0.. {
            if self.refresh(&mut subject, &update.body).await.is_none() {
                subject.read = Json::Null;
                break;
            }
            if subject.read != *before {
                self.longest_read_lag = match attempt {
                    0 if self.longest_read_lag == FIRST_READ_LAG => Duration::ZERO,
                    0 => self.longest_read_lag,
                    _ => (3 * started.elapsed()).max(FIRST_READ_LAG + Duration::from_secs(1)),
                };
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
        self.subject = subject;
    }

    /// After a rejected `change`, sends the update without it. Returns the error if that is rejected too.
    pub(super) async fn control(&mut self, path: &str, change: &Write) -> Option<Response> {
        let rejected = change
            .rejection()
            .filter(|_| self.test_plan.is_updated(path))?;
        let is_partial = self.style() == Some(Style::Changed);
        if is_partial && self.has_updated() {
            return None;
        }
        let request = self.request(&self.variant(), &[]).ok()?;
        let Err(error) = self.write(&request).await else {
            let mut subject = self.subject.clone();
            self.refresh(&mut subject, &Json::Null).await?;
            self.subject = subject;
            return None;
        };
        // A server may reject a partial update only because it is empty.
        (!is_partial && !self.has_updated() || error == *rejected).then_some(error)
    }

    /// Sends a malformed update, to record an error that a `gone` entry must not match.
    pub(super) async fn write_invalid(&mut self) {
        let is_unusual = self
            .table
            .deletion
            .as_ref()
            .is_none_or(|one| !matches!(one.after.status, 200..300 | 404 | 410));
        let request = self.request(&self.variant(), &[]);
        if let (Ok(mut request), true) = (request, is_unusual) {
            request.body = b"{".to_vec();
            self.table.invalid = self.write(&request).await.err();
        }
    }
}
