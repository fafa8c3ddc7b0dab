//! Faults that the live test has had on real servers, each reduced to a small document beside this file.

mod safety;
mod verdicts;

use super::shop::{Call, Response, Shop};
use crate::runtime::convergence::attach_in;
use serde_json::Value as Json;
use tfsdk_testing::Core;

const WIDGET: &str = "acme_widget.w";

/// A shop with the document of the case `name`.
pub(super) fn case(
    name: &str,
    behaviour: impl FnMut(&mut Call) -> Response + Send + 'static,
) -> Shop {
    let path = tests::build::root().join(format!("tests/it/live/cases/{name}.yaml"));
    let shop = Shop::start(behaviour);
    let document = std::fs::read_to_string(path).expect(name);
    shop.project.write("openapi.yaml", &document);
    shop
}

/// The usual response, with the id as a string. `edit` changes the object that a write has stored.
fn editing(call: &mut Call, edit: impl FnOnce(&mut Json)) -> Response {
    let (status, mut object) = call.usual();
    if let Some(id) = object["id"].as_u64() {
        object["id"] = id.to_string().into();
    }
    if let Some(id) = object["id"].as_str().filter(|_| call.method != "GET") {
        let path = format!("/widgets/{id}");
        edit(&mut object);
        call.objects.insert(path, object.clone());
    }
    (status, object)
}

/// The provider with the files that `--fix` has written.
async fn provider(shop: &Shop) -> Core {
    let read = |file| shop.project.read(file).unwrap_or_default();
    let document = serde_yaml::from_str(&read("openapi.yaml")).expect("a document");
    let folder = shop.project.folder.path();
    attach_in(folder, &document, &read("mapping.yaml"), &shop.api.url).await
}

/// Applies without a warning, and plans nothing afterwards.
async fn converge(core: &mut Core, config: &Json) {
    let plan = core.plan(WIDGET, config.clone()).await.unwrap();
    let warnings = core.apply_plan(&plan, config.clone()).await.unwrap();
    assert!(warnings.is_empty(), "{config}: {warnings:?}");
    let plan = core.plan(WIDGET, config.clone()).await.unwrap();
    plan.expect_empty();
}

/// The path and the value of the only widget.
#[track_caller]
fn only_widget(shop: &Shop) -> (String, Json) {
    let mut all = shop.objects();
    all.retain(|path, _| path.starts_with("/widgets/"));
    assert_eq!(all.len(), 1, "{all:?}");
    all.pop_first().expect("a widget")
}
