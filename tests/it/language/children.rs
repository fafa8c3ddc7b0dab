//! An update leaves a collection alone whose elements are resources of their own, unless it is configured.

use super::*;
use generator::model::Fact;

const WIDGETS: &str =
    "crud /widgets name!,logins[],userIds[],tags[] id,name!,logins[],userIds[],tags[]";

#[test]
fn a_collection_is_matched_by_its_children() {
    for (child, shared) in [
        (
            "crud /widgets/{widget_id}/members login! id,login",
            "logins",
        ),
        ("crud /widgets/{widget_id}/users role id,role", "user_ids"),
        (
            "crud /memberships widget_id!,user_id! id,widget_id,user_id",
            "user_ids",
        ),
        (
            "crud /tickets widget_id!,user_id!,title! id,widget_id,user_id,title",
            "",
        ),
        (
            "crud /widgets/{widget_id}/charts name!,tags[]! id,name,tags[]",
            "",
        ),
        ("crud /tags name! id,name", ""),
    ] {
        for version in 1..=4 {
            let mapping = format!("version: {version}");
            let released = regenerated(None, &document(WIDGETS), &mapping);
            for lock in [None, Some(&released)] {
                let model = regenerated(lock, &document(&format!("{WIDGETS}\n{child}")), &mapping);
                let all = model.resources["acme_widget"].attributes.iter();
                let found = all.filter(|(_, one)| one.is(Fact::ManagedByChildren));
                assert_eq!(
                    String::from_iter(found.map(|(name, _)| name.as_str())),
                    shared,
                    "{version} {child}"
                );
            }
        }
    }
}

async fn leaves_members_alone(body: &str) {
    let document = document(&format!(
        "{WIDGETS}\ncrud /widgets/{{widget_id}}/members login! id,login"
    ));
    let (mapping, merges) = (
        mapping(4, &format!("update: {{body: {body}}}")),
        body == "changed",
    );
    let mut api = api(&document, &mapping, move |store, line, body| match line {
        "PUT /widgets/w1" if merges => store.respond("PATCH /widgets/w1", body),
        _ => store.respond(line, body),
    })
    .await;
    api.converges(&json!({"name": "a"})).await;
    api.set("logins", json!(["stays", "leaves"]));
    let renamed = json!({"name": "b"});
    let plan = api.plan(&renamed).await;
    api.set("logins", json!(["stays"]));
    api.core.apply_plan(&plan, renamed.clone()).await.unwrap();
    assert_eq!(api.first()["logins"], json!(["stays"]));
    api.converges(&renamed).await;
    api.converges(&json!({"name": "b", "logins": ["only"]}))
        .await;
    assert_eq!(api.first()["logins"], json!(["only"]));
    api.converges(&renamed).await;
    assert_eq!(api.first()["logins"][0], Json::Null);
}

#[tokio::test]
async fn a_partial_update_leaves_members_alone() {
    leaves_members_alone("changed").await;
}

#[tokio::test]
async fn an_echo_leaves_members_alone() {
    leaves_members_alone("echo").await;
}

#[tokio::test]
async fn a_full_update_leaves_members_alone() {
    leaves_members_alone("full").await;
}
