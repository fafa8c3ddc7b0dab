//! Finds an argument that acts as an idempotency token, and leaves it out of further updates.
//!
//! ```text
//! PATCH {"note": "a", "client_token": "t"}   stored
//! PATCH {"note": "b", "client_token": "t"}   ignored as a repetition
//! PATCH {"note": "b"}                        stored, so `client_token` becomes the dialect's `without`
//! ```

use super::Experiment;
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Runs after the first update that has worked, which stored `value` at `path`. The object has that value again
    /// afterwards.
    pub(super) async fn detect_request_token(&mut self, path: &str, value: &Json) -> Option<()> {
        let config = self.object.instance.config.clone();
        // A token is a string that updates send, and that no read returns.
        let may_be_token = |(name, configured): &(&String, &Json)| {
            let trace = self
                .tracer(name, configured)
                .in_object(&Json::Null, &self.object.read);
            configured.is_string() && self.test_plan.is_updated(name) && trace.keys().is_none()
        };
        let suspects = Vec::from_iter(config.as_object()?.iter().filter(may_be_token));
        let second_value = self.new_test_value(path)?;
        if suspects.is_empty() {
            return None;
        }
        // First a second update leaves out nothing. If the server ignores it, each suspect is left out in turn.
        let names = suspects.into_iter().map(|(name, _)| Some(name.clone()));
        for without in [None].into_iter().chain(names) {
            let mut encoding = self.encoding();
            encoding.dialect.without = without;
            self.object.instance.config = config.clone();
            let write = self.update(&encoding, path, &second_value).await;
            if self.is_stored(path, &second_value, &write) {
                self.table.dialect = encoding.dialect;
                break;
            }
        }
        self.update(&self.encoding(), path, value).await;
        Some(())
    }
}
