//! Stops the live test if the server cannot be reached, or rejects the credentials.

use super::{Exchange, State};

/// So many denials without an accepted write in between mean bad credentials. A 403 counts once for each path,
/// because some servers return it for a body that they dislike.
const MOST_DENIALS: usize = 3;

impl State {
    /// Why the run cannot go on after this exchange.
    pub(super) fn access_failure(&mut self, exchange: &Exchange) -> Option<String> {
        let had_response = self.has_response;
        self.has_response |= exchange.status != 0;
        if exchange.is_success() && exchange.is_write() {
            (self.has_written, self.denials) = (true, Vec::new());
        }
        let names_credentials = || {
            [
                "invalid token",
                "invalid api",
                "credential",
                "authenticat",
                "expired",
            ]
            .iter()
            .any(|word| crate::body::mentions(&exchange.body, word))
        };
        let is_denied = match exchange.status {
            0 if !had_response => {
                return exchange
                    .body
                    .as_str()
                    .map(|why| why.trim_end_matches('.').to_owned());
            }
            401 => true,
            403 => !self.has_written && (exchange.is_write() || names_credentials()),
            _ => false,
        };
        let path = &exchange.request.path;
        if is_denied && (exchange.status == 401 || !self.denials.contains(path)) {
            self.denials.push(path.clone());
        }
        let is_certain = !self.has_written && (exchange.status == 401 || names_credentials());
        (is_denied && (is_certain || self.denials.len() >= MOST_DENIALS)).then(|| {
            format!(
                "the server rejects the credentials: {} returned {}; correct the provider's \
                 environment variables and run again",
                exchange.line(),
                exchange.status
            )
        })
    }
}
