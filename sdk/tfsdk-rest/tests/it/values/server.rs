//! An API that stores what it is sent, and never returns a pin.

use crate::attach::attach;
use fake_api::{FakeApi, Store};
use serde_json::json;
use tfsdk_rest::declaration::Provider;
use tfsdk_testing::Core;

pub async fn start(provider: &'static Provider) -> (FakeApi, Core) {
    start_with(provider, Store::shallow()).await
}

pub async fn start_with(provider: &'static Provider, store: Store) -> (FakeApi, Core) {
    let store = store.on_write(|path, object| object["id"] = json!(path.rsplit('/').next()));
    let api = FakeApi::editing(store, |_, response| {
        if let Some(object) = response.body.as_object_mut() {
            object.remove("pin");
        }
    });
    let core = attach(provider, &api.url).await;
    (api, core)
}

/// The method and body of each write since the last call.
pub fn writes(api: &FakeApi) -> Vec<String> {
    let requests = api.take_requests();
    let writes = requests.iter().filter(|one| one.method() != "GET");
    Vec::from_iter(writes.map(|one| format!("{} {}", one.method(), one.body)))
}
