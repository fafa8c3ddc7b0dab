//! `gen mock`, driven over HTTP.

mod bundle;
mod codecs;
mod documented;

use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::process::{Child, ChildStdout, Command, Stdio};

struct Server {
    process: Child,
    log: BufReader<ChildStdout>,
    address: String,
}

struct Response {
    status: u16,
    head: String,
    body: Value,
}

impl Response {
    fn header(&self, name: &str) -> &str {
        self.head
            .lines()
            .find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
            .expect(name)
    }
}

impl Server {
    fn start(flags: &str) -> Self {
        Self::of("pets.yaml", flags)
    }

    fn of(document: &str, flags: &str) -> Self {
        let mut process = Command::new(tests::build::program("gen"))
            .args([
                "mock",
                "--format",
                "json",
                "--spec",
                &format!("{}/it/mock/{document}", env!("CARGO_MANIFEST_DIR")),
            ])
            .args(flags.split_whitespace())
            .stdout(Stdio::piped())
            .spawn()
            .expect("gen runs");
        let log = BufReader::new(process.stdout.take().expect("a pipe"));
        let mut server = Self {
            process,
            log,
            address: String::new(),
        };
        server.address = server.logged()["url"]
            .as_str()
            .expect("a URL")
            .replace("http://", "");
        server
    }

    fn logged(&mut self) -> Value {
        let mut line = String::new();
        self.log.read_line(&mut line).expect("a line");
        serde_json::from_str(&line).expect("JSON")
    }

    fn raw(&self, request: &str, header: &str, body: &str) -> Response {
        let mut stream = std::net::TcpStream::connect(&self.address).expect("a connection");
        let length = body.len();
        write!(
            stream,
            "{request} HTTP/1.0\r\nhost: mock\r\n{header}\r\ncontent-length: {length}\r\n\r\n{body}"
        )
        .expect("sent");
        let mut text = String::new();
        stream.read_to_string(&mut text).expect("a response");
        let (head, body) = text.split_once("\r\n\r\n").expect("a head");
        Response {
            status: head[9..12].parse().expect("a status"),
            head: head.to_owned(),
            body: serde_json::from_str(body).unwrap_or_default(),
        }
    }

    fn send(&self, request: &str, body: Value) -> Response {
        self.raw(request, "content-type: application/json", &body.to_string())
    }

    fn call(&self, request: &str) -> Response {
        self.raw(request, "accept: */*", "")
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

const FORM: &str = "content-type: application/x-www-form-urlencoded";

#[test]
fn an_item_is_created_replaced_and_deleted() {
    let server = Server::start("");
    let created = server.send(
        "POST /pets",
        json!({"name": "a", "owner": null, "password": "12345678", "unknown": 1}),
    );
    assert_eq!(
        (created.status, created.header("location")),
        (201, "http://mock/pets/101")
    );
    assert_eq!(
        created.body,
        json!({"pet": {"id": 101, "name": "a", "owner": null, "legs": 4, "status": "creating"}})
    );
    server.send("PUT /pets/101", json!({"name": "b"}));
    let read = server.call("GET /pets/101");
    assert_eq!(
        read.body["pet"],
        json!({"id": 101, "name": "b", "legs": 4, "status": "active"})
    );
    for (seen, status) in [(created, 412), (read, 204)] {
        assert_eq!(
            server
                .raw(
                    "DELETE /pets/101",
                    &format!("if-match: {}", seen.header("etag")),
                    ""
                )
                .status,
            status
        );
    }
    assert_eq!(server.call("GET /pets/101").status, 404);
    assert_eq!(
        server.send("PUT /pets/101", json!({"name": "b"})).status,
        404
    );
}

#[test]
fn violations_are_rejected_and_logged_without_values() {
    let mut server = Server::start("");
    for (request, body, subject) in [
        ("POST /pets", json!({}), "name"),
        ("POST /pets", json!({"name": "a", "legs": 0}), "body/legs"),
        (
            "POST /pets",
            json!({"name": "a", "home": {"kind": "tank"}}),
            "litres",
        ),
        (
            "POST /pets",
            json!({"name": "a", "password": "hunter2"}),
            "body/password",
        ),
        ("GET /pets?page=hunter2", json!({}), "query parameter page"),
        ("GET /pets/x", json!({}), "path parameter id"),
    ] {
        assert_eq!(server.send(request, body).status, 400, "{subject}");
        let line = server.logged().to_string();
        assert!(
            line.contains(subject) && !line.contains("hunter2"),
            "{line}"
        );
    }
}

#[test]
fn forms_and_patches_are_applied() {
    let server = Server::start("");
    server.raw(
        "POST /pets",
        FORM,
        "name=7&legs=2&owner=x&tags[1]=b&tags[0]=a",
    );
    server.raw(
        "PATCH /pets/101",
        "content-type: application/merge-patch+json",
        r#"{"owner": null}"#,
    );
    let patched = server.raw(
        "PATCH /pets/101",
        "content-type: application/json-patch+json",
        r#"[{"op": "add", "path": "/tags/-", "value": "c"}]"#,
    );
    assert_eq!(
        patched.body["pet"],
        json!({"id": 101, "name": "7", "legs": 2, "tags": ["a", "b", "c"], "status": "active"})
    );
}

#[test]
fn lists_are_paged() {
    let server = Server::start("");
    for name in ["a", "b", "c"] {
        server.send("POST /pets", json!({"name": name}));
    }
    assert_eq!(
        server.call("GET /pets?per_page=2").body["next"],
        "http://mock/pets?per_page=2&page=2"
    );
    let last = server.call("GET /pets?per_page=2&page=2").body;
    assert_eq!(
        json!([last["pets"][0]["name"], last["total"], last["next"]]),
        json!(["c", 3, null])
    );
}

#[test]
fn singletons_associations_and_verbs_keep_state() {
    let server = Server::start("");
    assert_eq!(server.call("GET /mascot").body["pet"]["legs"], 4);
    server.send("POST /strays/create", json!({"name": "a"}));
    assert_eq!(server.call("GET /strays").body[0]["id"], 101);
    server.call("POST /strays/101:delete");
    assert_eq!(server.call("GET /strays").body, json!([]));
    let statuses = ["GET", "PUT", "GET", "DELETE", "GET"]
        .map(|method| server.call(&format!("{method} /favourites/1")).status);
    assert_eq!(statuses, [404, 204, 204, 204, 404]);
}

#[test]
fn an_operation_is_polled_until_done() {
    let server = Server::start("--pending-reads 1");
    let accepted = server.send("POST /clones", json!({"name": "a"}));
    assert_eq!(
        (accepted.status, accepted.body),
        (202, json!({"id": "102", "done": false, "resource_id": 101}))
    );
    for done in [false, true] {
        assert_eq!(server.call("GET /operations/102").body["done"], done);
    }
    assert_eq!(server.call("GET /clones/101").status, 200);
}

#[test]
fn faults_are_switched_at_run_time() {
    let server = Server::start("");
    assert_eq!(
        server
            .send("PATCH /_mock/faults", json!({"typo": true}))
            .status,
        400
    );
    server.send(
        "PATCH /_mock/faults",
        json!({"stale_reads": 1, "reorder": true, "normalise": true, "extra_fields": true}),
    );
    server.send(
        "POST /pets",
        json!({"name": "a", "owner": "A@B.c", "tags": ["x", "y"]}),
    );
    assert_eq!(server.call("GET /pets/101").status, 404);
    let pet = &server.call("GET /pets/101").body["pet"];
    assert_eq!(
        json!([pet["owner"], pet["tags"]]),
        json!(["a@b.c", ["y", "x"]])
    );
    assert!(pet["x_mock_extra"].is_object());
}

#[test]
fn the_seed_determines_which_requests_fail() {
    let statuses = |seed| {
        let server = Server::start(&format!("--error-rate 0.5 --seed {seed}"));
        [(); 16].map(|()| server.call("GET /pets").status)
    };
    assert_eq!(statuses(1), statuses(1));
    assert_ne!(statuses(1), statuses(2));
}

#[test]
fn recursive_schemas_are_filled_to_a_bounded_depth() {
    let created = Server::start("").send("POST /pets", json!({"name": "a", "ancestor": {}}));
    assert_eq!(created.status, 201);
    assert!(created.body.to_string().len() < 10_000);
}

#[test]
fn the_token_endpoint_issues_tokens() {
    let response =
        Server::start("").raw("POST /oauth/token", FORM, "grant_type=client_credentials");
    assert_eq!(response.body["token_type"], "Bearer");
}

#[test]
fn cursors_and_offsets_lead_to_the_next_page() {
    let server = Server::start("");
    for name in ["a", "b", "c"] {
        server.send("POST /strays/create", json!({"name": name}));
    }
    for (first, parameter) in [("limit=2", "cursor="), ("limit=2&offset=0", "offset=2")] {
        let first = server.call(&format!("GET /strays?{first}"));
        let next = first
            .header("link")
            .split(['<', '>'])
            .nth(1)
            .expect("a URL");
        assert!(next.contains(parameter), "{next}");
        let last = server.call(&next.replace("http://mock", "GET "));
        assert_eq!(last.body[0]["name"], "c");
        assert!(!last.head.contains("link:"));
    }
}

#[test]
fn headers_and_multipart_bodies_are_validated() {
    let server = Server::start("");
    assert_eq!(
        ["1", "one"].map(|value| server
            .raw("GET /strays", &format!("x-shelter: {value}"), "")
            .status),
        [200, 400]
    );
    let statuses = ["name", "owner"].map(|part| {
        let body =
            format!("--b\r\nContent-Disposition: form-data; name=\"{part}\"\r\n\r\na\r\n--b--\r\n");
        server
            .raw(
                "POST /pets",
                "content-type: multipart/form-data; boundary=b",
                &body,
            )
            .status
    });
    assert_eq!(statuses, [201, 400]);
}

#[test]
fn a_relative_server_url_is_an_optional_base_path() {
    let mut server = Server::of("apiaries.yaml", "");
    let host = server.address.strip_suffix("/api").expect("the base path");
    server.address = host.to_owned();
    for (path, status) in [
        ("/api/apiaries", 200),
        ("/apiaries", 200),
        ("/v2/apiaries", 404),
    ] {
        let response = server.raw(&format!("GET {path}"), "accept: */*", "");
        assert_eq!(response.status, status, "{path}");
    }
}
