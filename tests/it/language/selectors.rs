//! In an API whose paths have no id, the mapping decides how requests select the object. Inference adds only the keys
//! that they would otherwise lack.

use super::*;
use generator::model::{Body, Operations};

const CALLS: &str = "post /AddAlias bucketId!,alias! Bucket=id,created
    get /GetBucket?id&alias&region - Bucket=id,created
    post /RemoveAlias bucketId!,alias! -
    post /CreateWidget name!,note Widget=id,name,note
    get /GetWidget?id&region - Widget=id,name,note
    post /DeleteWidget id!,name,note -";

const ALIAS: &str =
    "create: POST /AddAlias, read: GET /GetBucket, delete: {call: POST /RemoveAlias, body: full}";
const WIDGET_CALLS: &str = "create: POST /CreateWidget, read: GET /GetWidget, delete: {call: POST /DeleteWidget, body: full}";

fn operations(entry: &str) -> Operations {
    let mut model = regenerated(None, &document(CALLS), &mapping(7, entry));
    model.resources.remove("acme_widget").unwrap().operations
}

fn query_of_read(operations: &Operations) -> Vec<&String> {
    operations
        .read
        .iter()
        .flat_map(|read| read.query.keys())
        .collect()
}

#[test]
fn a_listed_parameter_in_the_import_id_replaces_an_optional_key() {
    let stated = "parameters: [alias], import: '{bucket_id}/{alias}', \
        attributes: {bucket_id: {from: id, to: bucketId}}";
    let operations = operations(&format!("{ALIAS}, {stated}"));
    assert_eq!(query_of_read(&operations), ["alias"]);
    assert_eq!(operations.delete.unwrap().body, Body::Full);
}

#[test]
fn an_optional_key_stays_beside_a_listed_parameter_that_only_narrows_the_read() {
    for stated in [
        "",
        ", import: '{id}'",
        ", import: '{id}/{region}'",
        ", import: '{region}/{id}'",
        ", import: '{number}/{region}', attributes: {id: {rename: number}}",
    ] {
        let operations = operations(&format!("{WIDGET_CALLS}, parameters: [region]{stated}"));
        assert_eq!(query_of_read(&operations), ["id", "region"], "{stated}");
    }
}

#[tokio::test]
async fn a_delete_with_a_full_body_also_sends_the_id_from_the_server() {
    let respond = |object: &mut Json, line: &str, body: &Json| match line {
        "POST /CreateWidget" => {
            *object = json!({"id": "w1", "name": body["name"], "note": body["note"]});
            Some((200, object.clone()))
        }
        "POST /DeleteWidget" if body == object => Some((200, object.take())),
        _ if line.starts_with("GET /GetWidget") && object.is_null() => Some((404, json!({}))),
        _ if line.starts_with("GET /GetWidget") => Some((200, object.clone())),
        _ => None,
    };
    let mut api = serving(&document(CALLS), &mapping(7, WIDGET_CALLS), respond).await;
    api.converges(&json!({"name": "one", "note": "first"}))
        .await;
    api.core.destroy(WIDGET).await.unwrap();
    assert!(api.first().is_null());
}
