//! The sweeper of the committed provider deletes test objects from a real PowerDNS, and nothing else.

use serde_json::{Value as Json, json};
use tests::build;
use tests::real_server::RealServer;
use tfsdk_acceptance::Cases;
use tfsdk_acceptance::sweep::{self, Mode, PREFIX};
use tfsdk_testing::Core;

const KEY: &[&str] = &["X-API-Key: changeme"];
const ZONES: &str = "/api/v1/servers/localhost/zones";
const KEYS: &str = "/api/v1/servers/localhost/tsigkeys";
const CASES: &str =
    include_str!("../../../../generated/terraform-provider-powerdns/tests/cases.yaml");
const OVERRIDES: &str = "
resources:
  powerdns_tsigkey: {sweep: {name: name, arguments: {server_id: localhost}}}
  powerdns_zone: {sweep: {name: name, arguments: {server_id: localhost}}}
";

fn names(server: &RealServer) -> Vec<Json> {
    let objects = [ZONES, KEYS].into_iter().flat_map(|path| {
        serde_json::from_str::<Vec<Json>>(&server.call("GET", path, KEY, "").1).expect("a list")
    });
    objects.map(|object| object["name"].clone()).collect()
}

#[tokio::test]
#[ignore = "needs PowerDNS"]
async fn only_objects_with_the_prefix_are_deleted() {
    let server = RealServer::start("powerdns", &[]);
    for name in ["tf-acc-one", "not-tf-acc-one"] {
        let zone = json!({"name": format!("{name}.example."), "kind": "Native"});
        let key = json!({"name": name, "algorithm": "hmac-sha256"});
        server.tell("POST", ZONES, KEY, &zone.to_string());
        server.tell("POST", KEYS, KEY, &key.to_string());
    }
    let endpoint = server.url() + "/api/v1";
    let environment = [
        ("POWERDNS_ENDPOINT", endpoint.as_str()),
        ("POWERDNS_API_KEY", "changeme"),
    ];
    let binary = build::program("terraform-provider-powerdns");
    let core = Core::start_with(&binary, &environment).await;
    let mut core = core.expect("the provider starts");

    let cases: Cases = serde_yaml::from_str(CASES).expect("cases");
    let without_arguments = sweep::run(&mut core, &cases, PREFIX, Mode::Delete).await;
    assert_eq!(without_arguments.not_swept.len(), 2);

    let cases = cases.overridden(OVERRIDES).expect("overrides");
    let dry = sweep::run(&mut core, &cases, PREFIX, Mode::DryRun).await;
    assert_eq!(dry.objects.len(), 2, "{dry:?}");
    assert_eq!(names(&server).len(), 4);

    let done = sweep::run(&mut core, &cases, PREFIX, Mode::Delete).await;
    assert_eq!((done.objects, done.errors), (dry.objects, Vec::new()));
    assert_eq!(
        names(&server),
        ["not-tf-acc-one.example.", "not-tf-acc-one"]
    );
}
