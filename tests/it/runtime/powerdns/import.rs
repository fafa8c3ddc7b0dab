//! `gen import` adopts a PowerDNS that was set up by hand, and `gen preview` manages it from then on.

use std::process::Command;
use tests::build;
use tests::preview::{Preview, assert_only_imports};
use tests::real_server::RealServer;
use tfsdk_testing::terraform::Workspace;

const KEY: &[&str] = &["X-API-Key: changeme"];
const ROOT: &str = "/api/v1/servers/localhost";
const OBJECTS: [(&str, &str); 4] = [
    (
        "zones",
        r#"{"name": "example.com.", "kind": "Native", "account": "${a} \"%{b}\""}"#,
    ),
    (
        "zones",
        r#"{"name": "example-com.", "kind": "Slave", "masters": ["192.0.2.1"]}"#,
    ),
    (
        "zones",
        r#"{"name": "0/26.2.0.192.in-addr.arpa.", "kind": "Master"}"#,
    ),
    (
        "tsigkeys",
        r#"{"name": "transfer", "algorithm": "hmac-sha256", "key": "c2VjcmV0"}"#,
    ),
];

#[test]
#[ignore = "needs Terraform and PowerDNS"]
fn what_exists_is_adopted_without_a_change_and_without_a_compiler() {
    let server = RealServer::start("powerdns", &[]);
    for (list, body) in OBJECTS {
        server.tell("POST", &format!("{ROOT}/{list}"), KEY, body);
    }
    let command = |name| {
        let mut command = Command::new(build::program("gen"));
        command
            .args([name, "--spec"])
            .arg(build::root().join("specs/powerdns/openapi.yaml"))
            .env("POWERDNS_ENDPOINT", server.url() + "/api/v1")
            .env("POWERDNS_API_KEY", "changeme");
        command
    };
    let mut workspace = Workspace::new();
    let output = command("import")
        .args(["--set", "server_id=localhost", "--out"])
        .arg(workspace.path())
        .output()
        .expect("gen runs");
    assert!(output.status.success(), "{output:?}");
    let preview = Preview::start(&mut command("preview"));
    preview.attach(&mut workspace);
    let file = |name| std::fs::read_to_string(workspace.path().join(name)).expect(name);
    assert!(!file("powerdns_tsigkey.tf").contains("c2VjcmV0"));
    assert_only_imports(&workspace, OBJECTS.len());
    workspace.apply().success();
    workspace.expect_empty_plan();

    let zones = || server.call("GET", &format!("{ROOT}/zones"), KEY, "").1;
    workspace.write(
        "powerdns_zone.tf",
        &file("powerdns_zone.tf").replace("Native", "Master"),
    );
    workspace.apply().success();
    assert!(!zones().contains("Native"));
    // This PowerDNS responds to concurrent deletes with 500.
    workspace
        .run(&["destroy", "-auto-approve", "-parallelism=1"])
        .success();
    assert_eq!(zones().trim(), "[]");
}

#[test]
#[ignore = "needs Terraform and PowerDNS"]
fn records_refer_to_their_zone_and_private_keys_stay_out() {
    let server = RealServer::start("powerdns", &[]);
    let zone = r#"{"name": "a.", "kind": "Native", "nameservers": ["ns.a."], "dnssec": true}"#;
    server.tell("POST", &format!("{ROOT}/zones"), KEY, zone);
    let mut workspace = Workspace::new();
    let document = workspace.write("openapi.yaml", &server.call("GET", "/api/docs", KEY, "").1);
    let command = |name| {
        let mut command = Command::new(build::program("gen"));
        command
            .args([name, "--spec"])
            .arg(&document)
            .arg("--mapping")
            .arg(build::root().join("tests/it/runtime/powerdns/mapping.yaml"))
            .env("PDNS_ENDPOINT", server.url() + "/api/v1")
            .env("PDNS_API_KEY", "changeme")
            .env("PDNS_SERVER_ID", "localhost");
        command
    };
    let output = command("import")
        .args([
            "--type=zone",
            "--type=record_set",
            "--type=cryptokey",
            "--out",
        ])
        .arg(workspace.path())
        .output()
        .expect("gen runs");
    assert!(output.status.success(), "{output:?}");
    let preview = Preview::start(&mut command("preview"));
    preview.attach(&mut workspace);
    let file = |name| std::fs::read_to_string(workspace.path().join(name)).expect(name);
    assert_eq!(
        file("pdns_record_set.tf")
            .matches("= pdns_zone.a.id")
            .count(),
        2
    );
    assert!(!file("pdns_cryptokey.tf").contains("PrivateKey"));
    assert!(file("imports.tf").contains("to = pdns_cryptokey.a_1\n"));
    assert_only_imports(&workspace, 4);
}
