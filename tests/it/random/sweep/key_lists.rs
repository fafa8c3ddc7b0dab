//! Random steps for an `element` of a list of strings or integers. It has no fields, so no draw of keys fits it.

use super::draw::Dice;
use super::stops::StopLog;
use crate::runtime::convergence::api::{api, document};
use crate::runtime::convergence::declare;
use serde_json::{Value as Json, json};
use std::path::Path;
use std::sync::Arc;
use tfsdk_rest::RestProvider;
use tfsdk_rest::observe::Stop;
use tfsdk_testing::Action;

async fn check(seed: u64) {
    let dice = &mut Dice(seed);
    let (method, ty) = (
        dice.pick(&["put", "patch"]),
        dice.pick(&["string", "integer"]),
    );
    let key = |number: u64| match ty {
        "string" => json!(["ann", "Ann", "a/b", "*", "********"][number as usize]),
        _ => json!(number),
    };
    let name = dice.pick(&["login", "value"]);
    let element = json!({"of": "GET /widgets/{id}", "write": format!("{} /widgets/{{id}}", method.to_uppercase()), "at": "users", "key": name});
    let mapping = json!({"resources": {"user": {"element": element}}}).to_string();
    let document = document(
        method,
        json!({"users": {"type": "array", "items": {"type": ty}}}),
    );
    let mut api = api(&document, &mapping, |store, line, body| {
        store.respond(line, body)
    })
    .await;
    api.store()
        .respond("POST /widgets", &json!({"name": "theirs", "hint": 1}));
    let mut expected: Vec<Json> = Vec::new();
    let addresses = Vec::from_iter((0..5).map(|number| format!("acme_user.n{number}")));
    let declared = declare(Path::new(""), &document, &mapping);
    for _ in 0..12 {
        // Each run of Terraform has a new provider.
        let stops = Arc::<StopLog>::default();
        let mut core = stops
            .start(RestProvider::new(declared), &api.server.url)
            .await;
        for address in &addresses {
            core.set_state(address, api.core.state(address).cloned());
        }
        api.core = core;
        let number = dice.below(5);
        let (address, key) = (format!("acme_user.n{number}"), key(number));
        let config = json!({"widget_id": "w1", name: key});
        match (
            api.core.state(&address).is_some(),
            expected.contains(&key),
            dice.chance(30),
        ) {
            (_, is_listed, true) => {
                // Another client removes the key, or adds it, also a second time.
                match is_listed && dice.chance(50) {
                    true => expected.retain(|one| *one != key),
                    false => expected.push(key),
                }
                api.set("users", json!(expected));
            }
            (_, false, _) => {
                api.core
                    .apply(&address, config)
                    .await
                    .unwrap()
                    .expect(Action::Create);
                expected.push(key);
            }
            (false, true, _) => {
                let error = api.core.apply(&address, config.clone()).await.unwrap_err();
                assert!(
                    stops.take().contains(&Stop::ExistingElement),
                    "{seed}: {error}"
                );
                api.core
                    .import(&address, &format!("w1/{key}").replace('"', ""))
                    .await
                    .unwrap();
                api.core
                    .plan(&address, config)
                    .await
                    .unwrap()
                    .expect_empty();
            }
            (true, true, _) => {
                api.core.destroy(&address).await.unwrap();
                expected.retain(|one| *one != key);
            }
        }
        assert_eq!(
            api.first(),
            json!({"id": "w1", "name": "theirs", "hint": 1, "users": expected}),
            "SEED={seed}"
        );
    }
}

#[tokio::test]
async fn only_the_resources_own_key_comes_and_goes() {
    for index in 0..super::number("DRAWS", 300).div_ceil(20) {
        check(super::number("SEED", 0).wrapping_add(index)).await;
    }
}

#[tokio::test]
async fn a_patch_that_refuses_the_other_properties_gets_only_the_list() {
    let mapping = "resources: {user: {element: {of: 'GET /widgets/{id}', write: 'PATCH /widgets/{id}', at: users, key: login}}}";
    let document = document(
        "patch",
        json!({"users": {"type": "array", "items": {"type": "string"}}}),
    );
    let mut api = api(&document, mapping, |store, line, body| {
        match body.get("id") {
            Some(_) => (400, json!({"message": "unknown field id"})),
            None => store.respond(line, body),
        }
    })
    .await;
    api.store().respond(
        "POST /widgets",
        &json!({"name": "theirs", "users": ["bob"]}),
    );
    api.core
        .apply("acme_user.a", json!({"widget_id": "w1", "login": "ann"}))
        .await
        .unwrap();
    assert_eq!(
        api.first(),
        json!({"id": "w1", "name": "theirs", "users": ["bob", "ann"]})
    );
}
