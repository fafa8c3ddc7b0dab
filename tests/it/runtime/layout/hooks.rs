//! Validators and plan modifiers of nested attributes.

use super::{MAPPING, WIDGET, api, converge, document, next};
use crate::runtime::api_quirks::widgets::model;
use generator::declared;
use serde_json::json;
use tfsdk_rest::RestProvider;
use tfsdk_rest::declaration::{Layout, Nesting, Provider, Resource};
use tfsdk_rest::hooks::{AttributePlan, Object, Outcome, Value};
use tfsdk_testing::{Action, Core};

fn unprivileged(value: &Value, _: Object<'_>) -> Outcome {
    match value.as_i64() {
        Some(..1024) => Err("Use a port from 1024 on.".to_owned()),
        _ => Ok(()),
    }
}

/// Letter case is no change, and any other change replaces the widget.
#[allow(clippy::unnecessary_wraps, reason = "the signature of the hook")]
fn protocol(plan: &mut AttributePlan<'_>) -> Outcome {
    match plan.plan().as_str().zip(plan.prior().as_str()) {
        Some((planned, prior)) if planned.eq_ignore_ascii_case(prior) => plan.keep_prior(),
        _ => plan.replace(),
    }
    Ok(())
}

static LAYOUT: Layout = Layout::of("acme_widget")
    .blocks(&[("spec", Nesting::List), ("spec.port", Nesting::List)])
    .validators(&[("spec.port.number", unprivileged)])
    .plan_modifiers(&[("spec.port.protocol", protocol)]);

fn hooked_provider() -> &'static Provider {
    let plain = declared::provider(&model(&document(), MAPPING).0);
    let widget: &Resource = Box::leak(Box::new(plain.resources[0].layout(&LAYOUT)));
    Box::leak(Box::new(plain.resources(Vec::leak(vec![widget]))))
}

#[tokio::test]
async fn they_run_for_each_element_of_a_nested_list() {
    let api = api();
    let provider = RestProvider::new(hooked_provider());
    let mut core = Core::direct(tfsdk::serve::service(provider)).await.unwrap();
    core.configure(json!({"endpoint": api.url})).await.unwrap();
    let config = |number: i64, protocol: &str| {
        let ports =
            json!([{"number": 8080, "protocol": "TCP"}, {"number": number, "protocol": protocol}]);
        json!({"rack": "r", "name": "a", "spec": [{"port": ports}]})
    };
    let failure = core
        .validate(WIDGET, config(80, "TCP"))
        .await
        .unwrap_err()
        .to_string();
    assert!(
        failure.contains("Use a port from 1024 on.") && failure.contains("spec[0].port[1].number"),
        "{failure}"
    );
    converge(&mut core, &config(8081, "TCP"), Action::Create).await;
    assert_eq!(next(&mut core, &config(8081, "tcp")).await, Action::NoOp);
    assert_eq!(next(&mut core, &config(8082, "TCP")).await, Action::Update);
    assert_eq!(next(&mut core, &config(8081, "UDP")).await, Action::Replace);
}
