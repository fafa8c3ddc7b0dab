//! Deletes an object of the live test by a raw request, and records how the server then shows that it is gone.

use super::{Experiment, Subject};
use crate::body;
use crate::fixture::status::Pauses;
use crate::server::{Exchange, deletion_mark};
use crate::table::Deletion;
use std::time::Duration;

/// How long an object may outlive its delete.
const SLOW_DELETE: Duration = Duration::from_secs(10);

impl Experiment<'_> {
    /// Deletes the object, and records the read after it in `self.table`. Returns whether the object is gone.
    pub(super) async fn delete(&mut self, subject: Subject) -> bool {
        let server = &self.context.server;
        let object = server.object(subject.index);
        let read = object
            .read
            .as_ref()
            .and_then(|read| read.request(object.id(), &object.scope));
        let delete = object
            .delete_request(object.id())
            .filter(|_| !self.test_plan.is_singleton());
        if let Some((read, mut delete)) = read.zip(delete) {
            let mut deleted = self.write(&delete).await;
            if let (Err(412 | 428), Some(etag)) =
                (deleted.as_ref().map_err(|one| one.status), &subject.etag)
            {
                delete.headers.push(("if-match".to_owned(), etag.clone()));
                deleted = self.write(&delete).await;
            }
            if deleted.is_ok() || self.fixture.delete_in_steps(subject.index).await {
                self.table.deletion = self.watch_deletion(&subject, &read).await;
            }
        }
        let patience = match self.table.deletion {
            Some(_) => Duration::ZERO,
            None => self.context.options.timeout,
        };
        let is_gone = server.remove(subject.index, patience).await.is_ok();
        if !is_gone {
            self.context.abandon(subject.index);
        }
        is_gone
    }

    /// Repeats `read` until it no longer shows the object, or the time is up, and returns the last response.
    async fn watch_deletion(
        &self,
        subject: &Subject,
        read: &tfsdk_rest::observe::HttpRequest,
    ) -> Option<Deletion> {
        let server = &self.context.server;
        let exists = |read: &Exchange| {
            let is_marked =
                body::is_marked(&read.body, &subject.instance.marker) || read.body == subject.read;
            read.is_success() && is_marked && deletion_mark(&read.body).is_none()
        };
        let mut after = server.send(read).await.ok()?;
        let was_slow = exists(&after);
        let mut pauses = Pauses::within(SLOW_DELETE.min(self.context.options.timeout));
        while exists(&after) && pauses.next().await {
            after = server.send(read).await.ok()?;
        }
        let listed = match after.status {
            404 | 410 => None,
            _ => server.list(&server.object(subject.index)).await,
        };
        let lacks_it = |all: Vec<_>| {
            !all.iter()
                .any(|one| body::is_marked(one, &subject.instance.marker))
        };
        Some(Deletion {
            before: subject.read.clone(),
            after: (&after).into(),
            was_slow,
            is_unlisted: listed.is_some_and(|(all, _)| lacks_it(all)),
        })
    }
}
