//! A provider without a documented credential takes an optional token and headers.

use super::*;

fn open_document() -> Json {
    let mut document = document(Json::Null);
    let members = document.as_object_mut().unwrap();
    members.retain(|key, _| key != "security" && key != "components");
    document
}

#[tokio::test]
async fn users_may_set_a_token_or_headers_or_nothing() {
    for (mut block, sent) in [
        (json!({}), ["", ""]),
        (json!({"token": "t-1"}), ["Bearer t-1", ""]),
        (json!({"headers": {"X-Key": "k-1"}}), ["", "k-1"]),
    ] {
        let api = FakeApi::with_log(one_widget);
        block["endpoint"] = json!(api.url);
        let mut core = core(&open_document(), "version: 7", None).await;
        create(&mut core, block).await.unwrap();
        let request = api.take_requests().remove(0);
        let found = ["authorization", "x-key"].map(|name| request.header(name));
        assert_eq!(found, sent);
    }
}

#[test]
fn an_entry_leaves_them_out() {
    let mapping = "provider: {auth: {token: {ignore: true}}}";
    let model = model(&open_document(), mapping).0;
    assert!(model.authentication.is_empty(), "{mapping}");
    assert_eq!(model.connection.unwrap().extra_headers, None, "{mapping}");
}
