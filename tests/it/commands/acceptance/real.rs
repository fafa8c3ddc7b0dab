//! With `TF_ACC=1`, the tests of a committed crate run on the server of its environment variables.

use openapi_mock::{Document, Mock, Options};
use serde_json::{Value as Json, json};
use std::process::{Command, ExitCode};
use tests::build;
use tests::real_server::RealServer;
use tfsdk_acceptance::{CASES, CHECKS, DOCUMENT, OVERRIDES, Suite};

const POWERDNS: &str = "terraform-provider-powerdns";
const KIOSK: &str = "terraform-provider-kiosk";
const KEY: &[&str] = &["X-API-Key: changeme"];
const SERVER: &str = "/api/v1/servers/localhost";
/// Set in the process that stands for the crate's test binary, to the crate's folder.
const FOLDER: &str = "TESTED_CRATE";

const VALUES: &str = "
resources:
  powerdns_tsigkey: {create: {server_id: localhost}}
  powerdns_zone: {create: {server_id: localhost}}
";

/// In the child process of [`live_tests`], runs the crate's tests and exits.
fn act_as_the_crate(package: &str, filter: &str) {
    if let Ok(folder) = std::env::var(FOLDER) {
        let binary = build::program(package).display().to_string();
        let suite = Box::leak(Box::new(Suite::new(folder.leak(), binary.leak())));
        let code = suite.main(["lifecycle", "--color=never", filter].map(Into::into));
        std::process::exit(i32::from(code != ExitCode::SUCCESS));
    }
}

/// The output of the crate's live tests. Only a new process can have another environment, so this repeats `test`.
fn live_tests(
    (test, package): (&str, &str),
    overrides: &str,
    environment: &[(&str, &str)],
) -> String {
    let folder = tempfile::tempdir().expect("a folder");
    std::fs::create_dir(folder.path().join("tests")).expect("a folder");
    for file in [CASES, CHECKS] {
        let original = build::root().join("generated").join(package).join(file);
        std::fs::copy(original, folder.path().join(file)).expect(file);
    }
    std::fs::write(folder.path().join(OVERRIDES), overrides).expect("written");
    let (_, module) = module_path!().split_once("::").expect("a crate's name");
    let output = Command::new(std::env::current_exe().expect("this program"))
        .args(["--exact", "--include-ignored", "--nocapture"])
        .arg(format!("{module}::{test}"))
        .env_remove("TF_ACC")
        .env_remove("POWERDNS_ENDPOINT")
        .env(FOLDER, folder.path())
        .envs(environment.iter().copied())
        .output()
        .expect("it runs");
    String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8")
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no `{part}` in:\n{text}");
}

#[test]
fn they_need_tf_acc_and_an_endpoint() {
    act_as_the_crate(POWERDNS, "::live");
    let run = |environment| {
        live_tests(
            ("they_need_tf_acc_and_an_endpoint", POWERDNS),
            VALUES,
            environment,
        )
    };
    assert_has(&run(&[]), "0 passed; 0 failed; 0 ignored");
    let without_endpoint = run(&[("TF_ACC", "1")]);
    assert_has(&without_endpoint, "POWERDNS_ENDPOINT is not set");
    assert_has(&without_endpoint, "0 passed; 2 failed");
}

#[test]
#[ignore = "needs PowerDNS"]
fn they_leave_powerdns_as_it_was() {
    act_as_the_crate(POWERDNS, "::live");
    let server = RealServer::start("powerdns", &[]);
    let zone = json!({"name": "example.", "kind": "Native"}).to_string();
    let key = json!({"name": "example", "algorithm": "hmac-sha256"}).to_string();
    server.tell("POST", &format!("{SERVER}/zones"), KEY, &zone);
    server.tell("POST", &format!("{SERVER}/tsigkeys"), KEY, &key);
    let objects = || {
        ["zones", "tsigkeys"].map(|kind| {
            let body = server.call("GET", &format!("{SERVER}/{kind}"), KEY, "").1;
            serde_json::from_str::<Json>(&body).expect("a list")
        })
    };
    let (before, endpoint) = (objects(), server.url() + "/api/v1");
    let environment = [
        ("TF_ACC", "1"),
        ("POWERDNS_ENDPOINT", endpoint.as_str()),
        ("POWERDNS_API_KEY", "changeme"),
    ];
    let run = |overrides: &str| {
        live_tests(
            ("they_leave_powerdns_as_it_was", POWERDNS),
            overrides,
            &environment,
        )
    };
    let keys = "localhost, key: b25l}, update: {algorithm: null, key: dHdv}}";
    let output = run(&VALUES.replacen("localhost}}", keys, 1));
    assert_has(&output, "2 passed; 0 failed; 0 ignored");
    assert!(!output.contains("drift does not apply"), "{output}");
    assert_eq!(objects(), before);

    // Unlike the mock, PowerDNS goes on returning the first algorithm of a key.
    let output = run(VALUES);
    assert_has(&output, "1 passed; 1 failed");
    assert_has(&output, "the plan updates the object; algorithm: differs");
    assert_eq!(objects(), before);
}

#[tokio::test(flavor = "multi_thread")]
async fn they_create_parents_first_and_destroy_them() {
    act_as_the_crate(KIOSK, "drink::live");
    let folder = build::root().join("generated").join(KIOSK);
    let read = |file| std::fs::read_to_string(folder.join(file)).expect(file);
    let document = Document::new(serde_json::from_str(&read(DOCUMENT)).expect("JSON"));
    let options = Options {
        base_path: "/api",
        ..Options::default()
    };
    let server = Mock::start(document.expect("a document"), options)
        .await
        .expect("a mock");
    let endpoint = server.url();
    let environment = [
        ("TF_ACC", "1"),
        ("KIOSK_ENDPOINT", endpoint.as_str()),
        ("KIOSK_TOKEN", "dummy-credential"),
    ];
    let test = ("they_create_parents_first_and_destroy_them", KIOSK);
    let output = live_tests(test, &read(OVERRIDES), &environment);
    assert_has(&output, "1 passed; 0 failed; 0 ignored");
    assert!(!output.contains("remove does not apply"), "{output}");
    let writes = server
        .requests()
        .into_iter()
        .filter(|one| one.method != "GET");
    let paths: Vec<_> = writes.map(|one| one.path).collect();
    assert_eq!(paths[0], "/stands");
    assert!(
        paths[1..]
            .iter()
            .all(|path| path.starts_with("/stands/tf-acc-")),
        "{paths:?}"
    );
    assert_eq!(server.objects(), [].into());
}
