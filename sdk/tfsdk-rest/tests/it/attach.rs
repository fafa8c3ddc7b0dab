//! Attaches a provider to the in-process Terraform core.

use serde_json::{Value, json};
use tfsdk_rest::RestProvider;
use tfsdk_rest::declaration::Provider;
use tfsdk_testing::Core;

pub async fn attach(provider: &'static Provider, url: &str) -> Core {
    attach_with(RestProvider::new(provider), json!({"endpoint": url})).await
}

pub async fn attach_with(provider: RestProvider, block: Value) -> Core {
    let mut core = Core::attach(tfsdk::serve::service(provider)).await.unwrap();
    core.configure(block).await.unwrap();
    core
}
