//! Sends one raw write and waits until the server has carried it out.
//!
//! ```text
//! PATCH /pets/7   429                      send it again
//! PATCH /pets/7   202 {"task": 3}          poll the task
//! GET /pets/7     {"status": "updating"}   read until the status settles
//! ```

use super::{Experiment, TestObject};
use crate::fixture::status::Pauses;
use crate::server::Exchange;
use crate::table::Response;
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_rest::observe::HttpRequest;

/// How long a write is repeated while the server returns 429 or 503.
const LONGEST_BUSY: Duration = Duration::from_secs(30);

impl Experiment<'_> {
    /// Sends a write and waits for the task that it may start. A failed task counts as a rejection. The error has the
    /// status 0 if nothing was sent.
    pub(super) async fn send_write(&mut self, request: &HttpRequest) -> Result<Exchange, Response> {
        // The recorded traffic starts afresh with each write, and a list that was fetched before it is outdated.
        self.context.server.take_traffic();
        self.discard_early_list();
        let exchange = self
            .send_patiently(request)
            .await
            .map_err(Response::unsent)?;
        if !exchange.is_success() {
            return Err((&exchange).into());
        }
        match self.fixture.finished_task(&exchange).await {
            Some(task) if task.has_failed() => Err(Response {
                status: exchange.status,
                body: task.last,
            }),
            task => {
                // The table keeps the first task of the experiment.
                self.table.task = self.table.task.take().or(task);
                Ok(exchange)
            }
        }
    }

    /// Repeats a write that the server was too busy for, unless it may have created something.
    async fn send_patiently(&self, request: &HttpRequest) -> Result<Exchange, String> {
        let (server, mut pauses) = (&self.context.server, Pauses::within(LONGEST_BUSY));
        let objects = server.own_object_count();
        loop {
            let exchange = server.send(request).await?;
            // Each create adds an object to the journal, even if it fails.
            let is_create = server.own_object_count() != objects;
            let is_busy = match exchange.status {
                429 => true,
                503 => !is_create,
                _ => false,
            };
            if !is_busy || !pauses.next().await {
                return Ok(exchange);
            }
        }
    }

    /// Reads the object again, with its ETag. If that read or the write's response has a busy status, it waits until the
    /// server has finished. `None` if the object is not found.
    pub(super) async fn read_settled(
        &mut self,
        test_object: &mut TestObject,
        write_response: &Json,
    ) -> Option<()> {
        let server = &self.context.server;
        test_object.read = server.look_up(test_object.index).await.found()?;
        // A busy status may show in either of the two. `settled` gives `None` if it does not, or if it never ends.
        for response in [test_object.read.clone(), write_response.clone()] {
            // The write's response may be a task, whose status is not the object's.
            let is_same_object = crate::body::is_marked(&response, &test_object.instance.marker);
            if is_same_object
                && let Some(settled) = self.fixture.settled(test_object.index, &response).await
            {
                // The table keeps the first example of the object while it is busy, and afterwards.
                self.table
                    .settling
                    .get_or_insert([response, settled.clone()]);
                test_object.read = settled;
                break;
            }
        }
        let traffic = server.traffic();
        test_object.etag = traffic
            .last()
            .and_then(|read| read.header("etag"))
            .map(str::to_owned);
        Some(())
    }
}

impl Response {
    /// Stands for a request that could not be built or sent.
    pub(super) fn unsent(why: String) -> Self {
        Self {
            status: 0,
            body: why.into(),
        }
    }

    pub(super) fn is_unsent(&self) -> bool {
        self.status == 0
    }
}

impl From<&Exchange> for Response {
    fn from(exchange: &Exchange) -> Self {
        Self {
            status: exchange.status,
            body: exchange.body.clone(),
        }
    }
}
