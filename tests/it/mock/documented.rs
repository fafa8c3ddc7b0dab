//! What the mock generates satisfies the document, and has its optional sections.

use super::Server;
use serde_json::{Value, json};

const CRANES: &str = "/ports/port-kiel/cranes";

fn created(server: &Server) -> Value {
    let response = server.send(&format!("POST {CRANES}"), json!({"name": "a"}));
    assert_eq!(response.status, 202);
    response.body
}

fn path(created: &Value) -> String {
    format!(
        "{CRANES}/{}",
        created["crane"]["id"].as_str().expect("an id")
    )
}

#[test]
fn a_new_object_has_a_valid_id_the_defaults_of_the_request_and_its_sections() {
    let server = Server::of("docks.yaml", "");
    let read = server.call(&format!("GET {}", path(&created(&server))));
    assert_eq!(read.status, 200, "{}", read.body);
    assert_eq!(read.body["crane"]["reach"], 30);
    assert_eq!(read.body["crane"]["inspection"], json!({"passed": false}));
    assert_eq!(read.body["usage"], json!({"lifts": 0}));
}

#[test]
fn every_reference_to_a_task_can_be_polled() {
    let server = Server::of("docks.yaml", "--pending-reads 1");
    let created = created(&server);
    let task = format!("/jobs/{}", created["job"]["id"].as_str().expect("an id"));
    assert_eq!(created["job"]["href"], task);
    assert_eq!(created["status_url"], format!("http://mock{task}"));
    for status in ["queued", "succeeded"] {
        assert_eq!(server.call(&format!("GET {task}")).body["status"], status);
    }
}

#[test]
fn an_etag_has_the_documented_format_and_changes_with_the_object() {
    let server = Server::of("docks.yaml", "");
    let path = path(&created(&server));
    let read = server.call(&format!("GET {path}"));
    let tag = read.header("etag");
    assert_eq!(read.body["crane"]["etag"], tag);
    let headers = format!("content-type: application/json\r\nif-match: {tag}");
    for status in [200, 412] {
        let response = server.raw(&format!("PUT {path}"), &headers, r#"{"name": "b"}"#);
        assert_eq!(response.status, status, "{}", response.body);
    }
}
