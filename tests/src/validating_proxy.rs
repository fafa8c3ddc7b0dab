//! Prism between a provider and a real server: it holds each request against the document.

use crate::real_server::RealServer;
use std::path::Path;
use std::time::Duration;

/// A path that no document has. Once the log has it, it has all requests before.
const MARK: &str = "/end-of-the-requests";

/// A running proxy; stopped when dropped.
#[derive(Debug)]
pub struct ValidatingProxy {
    prism: RealServer,
}

impl ValidatingProxy {
    /// Starts one for the API that `server` has below `prefix`.
    ///
    /// # Panics
    /// When it does not start.
    pub fn start(server: &RealServer, prefix: &str, document: &Path) -> Self {
        let (document, upstream) = (document.to_string_lossy(), server.url() + prefix);
        let prism = server.beside("prism", &[("SPEC", &document), ("UPSTREAM", &upstream)]);
        Self { prism }
    }

    /// The endpoint for the provider.
    pub fn url(&self) -> String {
        self.prism.url()
    }

    /// What the requests had against the document, sorted and once each. Answers do not count: they
    /// are the server's.
    ///
    /// # Panics
    /// When no request has come.
    pub fn violations(self) -> Vec<String> {
        self.prism.call("GET", MARK, &[], "");
        let log = self.log_before(MARK);
        assert!(log.contains("Request received"), "no request came:\n{log}");
        let found = log
            .lines()
            .filter_map(|line| line.split_once("Violation: "));
        let found = found.map(|(_, violation)| violation.trim().to_owned());
        let mut found: Vec<_> = found.filter(|one| one.starts_with("request")).collect();
        found.sort();
        found.dedup();
        found
    }

    /// The log up to `text`, as soon as that is written.
    fn log_before(&self, text: &str) -> String {
        let read = || std::fs::read_to_string(self.prism.folder().join("server.log"));
        for _ in 0..3000 {
            if let Some((before, _)) = read().unwrap_or_default().split_once(text) {
                return before.to_owned();
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        panic!("prism never logs `{text}`: {:?}", read());
    }
}
