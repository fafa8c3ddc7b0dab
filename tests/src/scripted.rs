//! [`FakeApi::scripted`] under the name that `it/live` and `it/takeover` use.

use fake_api::FakeApi;
use serde_json::Value as Json;

pub struct Scripted {
    pub url: String,
    api: FakeApi,
}

impl Scripted {
    pub async fn start(respond: impl FnMut(&str, &Json) -> (u16, Json) + Send + 'static) -> Self {
        let api = FakeApi::scripted(respond);
        let url = api.url.clone();
        Self { url, api }
    }

    pub fn take(&self) -> Vec<(String, Json)> {
        self.api.take()
    }
}
