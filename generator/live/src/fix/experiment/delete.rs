//! Deletes an object by a raw request, and records how the server then shows that it is gone.
//!
//! After `DELETE /pets/7`, the read may return 404, 403, or 200 with `"state": "deleted"`, at once or after some seconds.
//! Unless it is 404 or 410, the list shows whether the object is really gone.

use super::{Experiment, TestObject};
use crate::body;
use crate::fixture::status::Pauses;
use crate::server::{Exchange, deletion_mark};
use crate::table::Deletion;
use std::time::Duration;
use tfsdk_rest::observe::HttpRequest;

/// How long an object may outlive its delete.
const SLOW_DELETE: Duration = Duration::from_secs(10);

impl Experiment<'_> {
    /// Deletes the object, and records the read after it in `self.table`. Returns whether the object is gone.
    pub(super) async fn delete(&mut self, test_object: TestObject) -> bool {
        let server = &self.context.server;
        let object = server.object(test_object.index);
        let read = object
            .read
            .as_ref()
            .and_then(|read| read.request(object.id(), &object.scope));
        if !self.test_plan.is_singleton()
            && let Some(read) = read
            && let Some(delete) = object.delete_request(object.id())
            && self.send_delete(&test_object, delete).await
        {
            self.table.deletion = self.watch_deletion(&test_object, &read).await;
        }
        // The cleanup confirms the deletion. It need not wait for the server if the reads above have waited already.
        let patience = match self.table.deletion {
            Some(_) => Duration::ZERO,
            None => self.context.options.timeout,
        };
        let is_gone = server.remove(test_object.index, patience).await.is_ok();
        if !is_gone {
            self.context.abandon(test_object.index);
        }
        is_gone
    }

    /// Sends the delete, and again with `If-Match` if the server asks for that. If it is still rejected, it tries the steps
    /// that must come first, such as a deactivation. Returns whether one was accepted.
    async fn send_delete(&mut self, test_object: &TestObject, mut delete: HttpRequest) -> bool {
        let mut deleted = self.send_write(&delete).await;
        if let Err(rejected) = &deleted
            && matches!(rejected.status, 412 | 428)
            && let Some(etag) = &test_object.etag
        {
            delete.headers.push(("if-match".to_owned(), etag.clone()));
            deleted = self.send_write(&delete).await;
        }
        deleted.is_ok() || self.fixture.delete_in_steps(test_object.index).await
    }

    /// Repeats `read` until it no longer shows the object, or the time is up, and returns the last response.
    async fn watch_deletion(
        &self,
        test_object: &TestObject,
        read: &HttpRequest,
    ) -> Option<Deletion> {
        let server = &self.context.server;
        let marker = &test_object.instance.marker;
        let exists = |response: &Exchange| {
            // An object without a marker is recognised by its earlier read.
            let is_same_object =
                body::is_marked(&response.body, marker) || response.body == test_object.read;
            // A deletion mark is a property such as `"state": "deleted"`.
            response.is_success() && is_same_object && deletion_mark(&response.body).is_none()
        };
        let mut after = server.send(read).await.ok()?;
        let was_slow = exists(&after);
        let mut pauses = Pauses::within(SLOW_DELETE.min(self.context.options.timeout));
        while exists(&after) && pauses.next().await {
            after = server.send(read).await.ok()?;
        }
        let listed = match after.status {
            404 | 410 => None,
            _ => server.list(&server.object(test_object.index)).await,
        };
        let is_unlisted = listed.is_some_and(|(elements, _)| {
            !elements
                .iter()
                .any(|element| body::is_marked(element, marker))
        });
        Some(Deletion {
            before: test_object.read.clone(),
            after: (&after).into(),
            was_slow,
            is_unlisted,
        })
    }
}
