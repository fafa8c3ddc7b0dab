//! Lets a write of the live test through only if it creates a test object or addresses one.

use super::exchange::{self, Exchange};
use super::{Object, Server};
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::HttpRequest;

impl Server {
    pub(super) fn is_read(&self, request: &HttpRequest) -> bool {
        let is_search = || {
            self.worker()
                .searches
                .iter()
                .any(|route| route.matches(request).is_some())
        };
        // The provider may lack the read with which a search has found an object.
        let reads = |object: &Object| {
            let mut routes = object.read.iter().chain(&object.list);
            object.is_alive()
                && object.is_searched
                && routes.any(|route| route.matches(request).is_some())
        };
        request.method == Method::Get
            || request.method == Method::Post
                && (is_search() || self.state().objects.iter().any(reads))
    }

    /// Checks a request before it is sent. A create is journaled, and any other write gets its target noted in the
    /// worker.
    pub(super) async fn authorise(&self, request: &HttpRequest) -> Result<(), String> {
        if self.is_read(request) {
            return self.expect_findable(request).await;
        }
        let intent = self.worker().intent.clone();
        let create =
            intent.and_then(|one| one.object.create.matches(request).map(|found| (one, found)));
        let verdict = match (self.expect_listed(request), create) {
            (Err(why), _) => Err(why),
            (_, Some((intent, parents))) => self.begin_create(intent, parents, request).await,
            (_, None) => self.begin_write(request).await,
        };
        verdict.map_err(|why| {
            format!(
                "The live test did not send {}: {why}.",
                exchange::line(request)
            )
        })
    }

    async fn begin_write(&self, request: &HttpRequest) -> Result<(), String> {
        let target = self.own_target(request).await?;
        if let Some(updated) = target.as_ref().filter(|one| !one.is_deleted) {
            self.check_update(updated.index, request)?;
        }
        self.worker().target = target;
        Ok(())
    }

    /// Refuses the provider's third read of a new object under a provably wrong id, which saves its long wait.
    async fn expect_findable(&self, request: &HttpRequest) -> Result<(), String> {
        let is_miss =
            |one: &&Exchange| !one.is_raw && one.status == 404 && one.request.path == request.path;
        let misses = self
            .worker()
            .traffic
            .iter()
            .rev()
            .take_while(is_miss)
            .count();
        let Some(index) = self.newest().filter(|_| misses == 2) else {
            return Ok(());
        };
        let object = self.object(index);
        let is_its_read = object.ids.is_empty()
            && object
                .read
                .as_ref()
                .is_some_and(|read| read.matches(request).is_some());
        match is_its_read
            && self.search(index).await.found().is_some()
            && self.object(index).paths().all(|path| path != request.path)
        {
            true => Err(format!(
                "{} returns 404, and the new object has another id.",
                exchange::line(request)
            )),
            false => Ok(()),
        }
    }
}
