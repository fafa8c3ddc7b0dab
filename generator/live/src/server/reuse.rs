//! Saves a raw read of the live test if the worker's latest request was the same read.

use super::{Exchange, Route, Server};
use serde_json::Value as Json;
use tfsdk_rest::observe::HttpRequest;

impl Server {
    /// Lets the latest response serve the next raw read. It serves once, so that a poll sees changes.
    pub fn allow_reuse(&self) {
        self.worker().may_reuse = true;
    }

    /// The body of a further read of the object. The provider's own serves, if it has sent one since the last write.
    pub async fn read_part(&self, index: usize, route: &Route) -> Option<Json> {
        let object = self.object(index);
        let request = route.request(object.id(), &object.scope)?;
        let latest = {
            let worker = self.worker();
            let mut since_write = worker
                .traffic
                .iter()
                .rev()
                .take_while(|sent| !sent.is_write());
            let same = since_write.find(|sent| is_same(&sent.request, &request));
            same.filter(|sent| !sent.is_raw).cloned()
        };
        let read = match latest {
            Some(read) => read,
            None => self.fetch(&request).await?,
        };
        read.is_success().then_some(read.body)
    }

    /// The latest response, if it may serve `request`. One that the provider got in this step is as raw as a new one.
    pub(super) fn reused(&self, request: &HttpRequest) -> Option<Exchange> {
        let mut worker = self.worker();
        let is_allowed = std::mem::take(&mut worker.may_reuse);
        let is_providers = worker.traffic.last().is_some_and(|last| !last.is_raw);
        let latest = worker.latest.as_ref()?;
        let is_usable = matches!(latest.status, 200 | 404)
            && is_same(&latest.request, request)
            && has_headers(&latest.request, request);
        if !(is_usable && (is_allowed || is_providers)) {
            return None;
        }
        let read = Exchange {
            is_raw: true,
            ..latest.clone()
        };
        worker.traffic.push(read.clone());
        drop(worker);
        self.follow_wait(&read);
        Some(read)
    }
}

pub(super) fn is_same(first: &HttpRequest, second: &HttpRequest) -> bool {
    first.method == second.method
        && first.path == second.path
        && first.query == second.query
        && first.server == second.server
        && first.body == second.body
}

/// A header may name a scope. The provider's request may have further ones.
pub(super) fn has_headers(sent: &HttpRequest, wanted: &HttpRequest) -> bool {
    wanted.headers.iter().all(|(name, value)| {
        let mut headers = sent.headers.iter();
        headers.any(|(own, text)| own.eq_ignore_ascii_case(name) && text == value)
    })
}
