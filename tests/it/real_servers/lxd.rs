//! Everything that can be made on a fresh LXD, by a provider from LXD's own document, over HTTPS with a
//! client certificate.

mod access;
mod instances;
mod networks;
mod storage;

use std::process::Command;
use tests::real_lifecycle::{Object, RealLifecycle};
use tests::real_provider::{RealProvider, document};
use tests::real_server::RealServer;

/// Most objects go by their names and have a description.
const NAMED: Object = Object {
    import: "{name}",
    drift: Some((
        "PATCH",
        "",
        r#"{"description":"drifted","config":{"user.a":"9"}}"#,
    )),
    ..Object::USUAL
};

#[test]
#[ignore = "needs Terraform, LXD and the corpus"]
fn everything_on_a_fresh_lxd_lives_through_all_steps() {
    let document = document("lxd", "openapi.yaml");
    let provider = RealProvider::generate("lxd", &document, "real_servers/lxd.mapping.yaml");
    let server = RealServer::start("lxd", &[]);
    instances::make_originals(&server);
    let pem = |name| std::fs::read_to_string(server.setting(name)).expect("a PEM file");
    let life = RealLifecycle {
        server: &server,
        provider: &provider,
        environment: &[
            ("LXD_ENDPOINT", &server.setting("HTTPS_URL")),
            ("LXD_CA_CERTIFICATE", &pem("CA_CERT")),
            ("LXD_CLIENT_CERTIFICATE", &pem("CLIENT_CERT")),
            ("LXD_CLIENT_KEY", &pem("CLIENT_KEY")),
            // It answers 404 for an object while one that might use it is renamed or deleted.
            ("TF_CLI_ARGS_apply", "-parallelism=1"),
            ("TF_CLI_ARGS_destroy", "-parallelism=1"),
        ],
        headers: &[],
        objects: &[access::ALL, networks::ALL, storage::ALL, instances::ALL].concat(),
        words: &[("FIRST_DER", certificate()), ("SECOND_DER", certificate())],
    };
    life.run();
    a_failed_operation_fails_the_apply(&life);
    a_client_without_a_certificate_is_refused(&life);
    a_change_since_the_plan_is_not_overwritten(&life);
}

fn a_failed_operation_fails_the_apply(life: &RealLifecycle) {
    let workspace = life.workspace();
    instances::INSTANCE.write(&workspace, "devices = {}", &[], "");
    let applied = workspace.apply();
    let text = applied.text().replace('\n', " ");
    assert!(
        applied.code == 1 && text.contains("No root device"),
        "{text}"
    );
}

fn a_client_without_a_certificate_is_refused(life: &RealLifecycle) {
    let life = RealLifecycle {
        environment: &life.environment[..2],
        ..*life
    };
    let workspace = life.workspace();
    access::PROJECT.write(&workspace, "", &[], "");
    let applied = workspace.apply();
    assert!(
        applied.code == 1 && applied.stderr.contains("403"),
        "{}",
        applied.text()
    );
}

fn a_change_since_the_plan_is_not_overwritten(life: &RealLifecycle) {
    let (workspace, path) = (life.workspace(), "/1.0/projects/shop");
    access::PROJECT.write(&workspace, "", &[], "");
    workspace.apply().success();
    access::PROJECT.write(&workspace, r#"description = "ours""#, &[], "");
    workspace.plan();
    life.server
        .tell("PATCH", path, &[], r#"{"description":"theirs"}"#);
    let applied = workspace.run(&["apply", "-no-color", "plan"]);
    assert!(
        applied.code == 1 && applied.stderr.contains("412"),
        "{}",
        applied.text()
    );
    let read = || life.server.call("GET", path, &[], "").1;
    assert!(read().contains("theirs"));
    workspace.apply().success();
    // A key that the server has put into `config` survives the `PUT`.
    assert!(read().contains("ours") && read().contains("features.profiles"));
}

/// A new certificate as LXD takes it: DER in base 64.
fn certificate() -> String {
    let arguments = "req -x509 -newkey rsa:2048 -nodes -keyout /dev/null -subj /CN=guest";
    let output = Command::new("openssl").args(arguments.split(' ')).output();
    let pem = String::from_utf8(output.expect("openssl runs").stdout).expect("PEM");
    pem.lines().filter(|line| !line.starts_with('-')).collect()
}
