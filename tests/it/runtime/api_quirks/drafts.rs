//! Drafts that would orphan, overwrite or replace an object, without any mapping.

use super::{Bench, bench};
use crate::generation::cases;
use fake_api::FakeApi;
use generator::declared;
use generator::model::Presence;
use serde_json::{Map, Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure};

/// The requests that change something, since the last call.
fn writes(bench: &Bench) -> Vec<(String, Json)> {
    let mut requests = bench.api.take();
    requests.retain(|(line, _)| !line.starts_with("GET"));
    requests
}

#[tokio::test]
async fn a_new_tag_is_recognised_in_the_whole_list() -> Result<(), Failure> {
    let mut tags = vec![json!({"uuid": "u1", "name": "old"})];
    let api = FakeApi::scripted(move |line, body| {
        if line.starts_with("POST") {
            // Someone else adds a tag at the same time.
            tags.push(json!({"uuid": "u2", "name": "theirs"}));
            tags.push(json!({"uuid": "u3", "name": body["tag_name"]}));
            return (201, json!(tags));
        }
        (200, json!(tags))
    });
    let mut bench = bench("create-returns-the-whole-list", api).await?;
    let config = json!({"store_uuid": "s1", "tag_name": "new"});
    bench.apply("acme_tag.t", &config).await?;
    assert_eq!(bench.state("acme_tag.t")["uuid"], "u3");
    bench.settled("acme_tag.t", &config).await
}

#[tokio::test]
async fn another_user_ends_the_old_membership() -> Result<(), Failure> {
    let mut members = vec![json!({"userId": "founder", "role": "ADMIN", "email": "f"})];
    let api = FakeApi::scripted(move |line, body| {
        if line.starts_with("GET") {
            return (200, json!({"memberships": members}));
        }
        members.retain(|member| member["userId"] != body["userId"]);
        let member = json!({"userId": body["userId"], "role": body["role"], "email": "e"});
        if line.starts_with("PUT") {
            members.push(member.clone());
        }
        (200, member)
    });
    let mut bench = bench("memberships-named-in-bodies", api).await?;
    let config = |user: &str| json!({"user_id": user, "role": "ADMIN"});
    bench.apply("acme_membership.m", &config("first")).await?;
    writes(&bench);
    bench.apply("acme_membership.m", &config("second")).await?;
    let removal = (
        "DELETE /company/memberships".to_owned(),
        json!({"userId": "first"}),
    );
    assert!(writes(&bench).contains(&removal));
    Ok(())
}

#[tokio::test]
async fn an_upsert_changes_a_secret_in_place_and_overwrites_no_other_object() -> Result<(), Failure>
{
    let mut links = vec![json!({"id": "1", "vendor": "theirs"})];
    let api = FakeApi::scripted(move |line, body| {
        if line.starts_with("GET") {
            return (200, json!({"data": links}));
        }
        links.truncate(1);
        links.push(json!({"id": "2", "vendor": body["vendor"]}));
        (200, links[1].clone())
    });
    let mut bench = bench("upsert-without-an-id", api).await?;
    let config = |vendor: &str, secret: &str| json!({"vendor": vendor, "secret_key": secret});
    assert!(
        bench
            .apply("acme_link.taken", &config("theirs", "first"))
            .await
            .is_err()
    );
    assert_eq!(writes(&bench), []);

    bench.apply("acme_link.l", &config("ours", "first")).await?;
    writes(&bench);
    bench
        .apply("acme_link.l", &config("ours", "second"))
        .await?;
    let upsert = (
        "PUT /links".to_owned(),
        json!({"vendor": "ours", "secretKey": "second"}),
    );
    assert_eq!(writes(&bench), [upsert]);
    Ok(())
}

#[tokio::test]
async fn an_object_is_read_under_its_own_name() -> Result<(), Failure> {
    let rule = json!({"enabled": true, "badges": ["admin"], "match": {}});
    let api = FakeApi::scripted(move |_, _| (200, json!({"staff": rule})));
    let mut bench = bench("read-is-keyed-by-the-name", api).await?;
    bench.core.import("acme_badge_rule.r", "staff").await?;
    assert_eq!(bench.state("acme_badge_rule.r")["badges"], json!(["admin"]));
    Ok(())
}

/// A lock of an earlier release keeps the argument of `find` optional.
#[tokio::test]
async fn an_object_without_its_search_key_is_the_one_that_the_list_has_gained()
-> Result<(), Failure> {
    let mut pickers = vec![json!({"id": 1, "name": "a"})];
    let api = FakeApi::scripted(move |line, body| {
        if line.starts_with("POST") {
            pickers.push(json!({"id": 2, "name": body["name"]}));
            return (201, Json::Null);
        }
        (200, json!(pickers))
    });
    let mut model = cases::model(&cases::folder("search-key-is-required"));
    let picker = model
        .resources
        .get_mut("acme_picker")
        .expect("the resource");
    picker.attributes.get_mut("key").expect("the key").presence = Presence::Optional;
    let service = tfsdk::serve::service(RestProvider::new(declared::provider(&model)));
    let mut core = Core::direct(service).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    let mut bench = Bench { api, core };
    bench.apply("acme_picker.p", &json!({"name": "a"})).await?;
    assert_eq!(bench.state("acme_picker.p")["id"], 2);
    Ok(())
}

#[tokio::test]
async fn an_update_keeps_the_finalizer_of_a_controller() -> Result<(), Failure> {
    const THEIRS: &str = "acme.example/release-volumes";
    let mut stored: Option<Json> = None;
    let api = FakeApi::scripted(move |line, body| {
        if line.starts_with("GET") {
            return stored
                .clone()
                .map_or((404, Json::Object(Map::new())), |object| (200, object));
        }
        let mut object = body.clone();
        if line.starts_with("POST") {
            object["metadata"]["finalizers"] = json!(["ours", THEIRS]);
        }
        stored = Some(object.clone());
        (200, object)
    });
    let mut bench = bench("finalizers-of-controllers", api).await?;
    let first =
        json!({"metadata": {"name": "web", "finalizers": ["ours"]}, "spec": {"image": "1"}});
    bench.apply("acme_workload.w", &first).await?;
    bench.settled("acme_workload.w", &first).await?;

    let second = json!({"metadata": {"name": "web"}, "spec": {"image": "2"}});
    bench.apply("acme_workload.w", &second).await?;
    assert_eq!(
        bench.bodies("PUT")[0]["metadata"]["finalizers"],
        json!([THEIRS])
    );
    bench.settled("acme_workload.w", &second).await
}
