//! The whole loop on real servers: from authentication alone to a provider that real Terraform accepts.

use super::Project;
use serde_json::{Value as Json, json};
use std::process::Stdio;
use std::time::Duration;
use tests::preview::Preview;
use tests::real_server::RealServer;
use tfsdk_testing::terraform::Workspace;

/// After `--fix` no resource fails, and a second run adds nothing.
#[track_caller]
fn converge(project: &Project, resources: &str) {
    let words = format!("{resources} --overrides overrides.yaml --fix");
    let report = project.json(&words, 0);
    assert_eq!(
        super::sound(&report) as usize,
        resources.split(' ').count(),
        "{report}"
    );
    assert_ne!(report["fixes"], json!([]));
    assert_eq!(project.json(&words, 0)["fixes"], json!([]));
}

/// Creates, updates, removes `optional`, imports and destroys. Each plan is empty, and nothing warns.
fn with_terraform(
    project: &Project,
    type_name: &str,
    required: &str,
    optional: &str,
    import_id: &str,
    read: impl Fn() -> Option<Json>,
) {
    let provider = type_name.split('_').next().expect("a prefix");
    let mut workspace = Workspace::new();
    let preview = Preview::start(&mut project.generator("preview"));
    let reattach = preview.event("serving")["reattach"].take();
    workspace.env("TF_REATTACH_PROVIDERS", &reattach.to_string());
    let mut addresses = reattach.as_object().expect("addresses").keys();
    let source = addresses.find(|one| one.starts_with("registry.terraform.io"));
    let required_providers =
        json!({"terraform": {"required_providers": {provider: {"source": source}}}});
    workspace.write("versions.tf.json", &required_providers.to_string());
    let address = format!("{type_name}.test");
    for value in ["one", "two", ""] {
        let line = if value.is_empty() {
            String::new()
        } else {
            format!("{optional} = \"{value}\"")
        };
        let provider = format!(
            "provider \"{provider}\" {{\nendpoint = \"{}\"\n}}",
            project.url
        );
        workspace.write(
            "main.tf",
            &format!("{provider}\nresource \"{type_name}\" \"test\" {{\n{required}\n{line}\n}}\n"),
        );
        let applied = workspace.apply().success().text();
        assert!(!applied.contains("Warning"), "{applied}");
        assert_eq!(read().expect("the object")[optional], value);
        assert_eq!(workspace.plan().code, 0, "{}", workspace.plan().text());
    }
    workspace.run(&["state", "rm", &address]).success();
    workspace.import(&address, import_id).success();
    assert_eq!(workspace.plan().code, 0, "{}", workspace.plan().text());
    workspace.destroy().success();
    assert_eq!(read(), None);
}

fn get(server: &RealServer, path: &str) -> (u16, String) {
    server.call("GET", path, &[&server.setting("AUTH_HEADER")], "")
}

fn object(server: &RealServer, path: &str) -> Option<Json> {
    let (status, body) = get(server, path);
    (status == 200).then(|| serde_json::from_str(&body).expect("JSON"))
}

const ZONES: &str = "/api/v1/servers/localhost/zones";

/// A project, and somebody else's zone with a key.
fn powerdns_project(server: &RealServer) -> Project {
    let project = Project::new(
        &get(server, "/api/docs").1,
        &server.url(),
        &[("PDNS_KEY", "changeme")],
    );
    project.write(
        "mapping.yaml",
        "provider: {name: pdns, auth: {key: {scheme: APIKeyHeader, env: PDNS_KEY}}}\n",
    );
    let overrides = json!({"resources": {
        "pdns_zone": {"create": {"server_id": "localhost"}},
        "pdns_cryptokey": {"create": {"keytype": "csk", "active": false}},
    }});
    project.write("overrides.yaml", &overrides.to_string());
    let header = server.setting("AUTH_HEADER");
    server.tell(
        "POST",
        ZONES,
        &[&header],
        r#"{"name": "example.com.", "kind": "Native", "account": "theirs"}"#,
    );
    server.tell(
        "POST",
        &format!("{ZONES}/example.com./cryptokeys"),
        &[&header],
        r#"{"keytype": "csk", "active": true}"#,
    );
    project
}

fn powerdns_objects(server: &RealServer) -> [Json; 3] {
    ["", "/example.com.", "/example.com./cryptokeys"]
        .map(|path| object(server, &format!("{ZONES}{path}")).expect(path))
}

#[test]
#[ignore = "needs PowerDNS"]
fn a_killed_run_on_powerdns_is_cleaned_up_and_has_changed_nothing_else() {
    let server = RealServer::start("powerdns", &[]);
    let project = powerdns_project(&server);
    let before = powerdns_objects(&server);
    let journal = || project.read("gen-live-journal.json");
    // Around the first create, and while a child exists.
    for (moment, has_objects) in [("pdns_zone", false), ("pdns_cryptokey", true)] {
        let mut command =
            project.command("cryptokey --overrides overrides.yaml --yes --format json");
        let mut run = command
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("gen runs");
        while !journal().is_some_and(|text| text.contains(moment)) {
            assert_eq!(run.try_wait().expect("a status"), None, "{moment}");
            std::thread::sleep(Duration::from_millis(1));
        }
        run.kill().and_then(|()| run.wait()).expect("killed");
        assert!(!has_objects || powerdns_objects(&server) != before);
        assert_eq!(project.json("--cleanup", 0)["leftovers"], json!([]));
        assert_eq!(
            (powerdns_objects(&server), journal()),
            (before.clone(), None)
        );
    }
}

#[test]
#[ignore = "needs PowerDNS and Terraform"]
fn powerdns() {
    let server = RealServer::start("powerdns", &[]);
    let project = powerdns_project(&server);
    let before = powerdns_objects(&server);
    converge(&project, "zone");
    assert_eq!(powerdns_objects(&server), before);
    let required = "server_id = \"localhost\"\nname = \"real.example.\"\nkind = \"Native\"";
    let read = || object(&server, &format!("{ZONES}/real.example."));
    with_terraform(
        &project,
        "pdns_zone",
        required,
        "account",
        "localhost/real.example.",
        read,
    );
}

/// What `tests/servers/check` prints.
fn check(arguments: &[&str]) -> String {
    let output = std::process::Command::new(tests::build::root().join("tests/servers/check"))
        .args(arguments)
        .env("GEN", tests::build::program("gen"))
        .env("PORT", tests::real_server::free_ports().to_string())
        .output()
        .expect("the judge runs");
    super::printed(&output)
}

/// One `--fix` from authentication alone, and then the independent judge, which must find these objects clean.
fn judge(name: &str, clean: &[&str]) {
    let printed = check(&["fixed", name]);
    assert!(printed.contains("the server is as before"), "{printed}");
    for object in clean {
        assert!(
            printed.contains(&format!("\n{object}\n    clean\n")),
            "{object}: {printed}"
        );
    }
}

mod real_servers {
    use super::*;

    #[test]
    #[ignore = "needs Vault and Terraform"]
    fn vault() {
        let server = RealServer::start("vault", &[]);
        let document = get(
            &server,
            "/v1/sys/internal/specs/openapi?generic_mount_paths=true",
        )
        .1;
        let project = Project::new(
            &document,
            &format!("{}/v1", server.url()),
            &[("VAULT_TOKEN", "changeme")],
        );
        let mapping = "provider: {name: vault, auth: {token: {env: VAULT_TOKEN}}}\nresources: {mount: /sys/mounts, policy_acl: /sys/policies/acl}\n";
        project.write("mapping.yaml", mapping);
        let overrides = json!({"resources": {
            // The server keeps a removed option, whatever is sent.
            "vault_mount": {"create": {"type": "kv"}, "update": {"options": null}},
            "vault_policy_acl": {"create": {"policy": "path \"a\" {}"}, "update": {"policy": "path \"b\" {}"}},
        }});
        project.write("overrides.yaml", &overrides.to_string());
        let all = || {
            ["/v1/sys/mounts", "/v1/sys/policy"]
                .map(|path| object(&server, path).expect(path)["data"].clone())
        };
        let before = all();
        converge(&project, "mount policy_acl");
        assert_eq!(all(), before);
        let read = || object(&server, "/v1/sys/mounts/real");
        with_terraform(
            &project,
            "vault_mount",
            "path = \"real\"\ntype = \"kv\"",
            "description",
            "real",
            read,
        );
    }

    /// A variable's value is any JSON, and its sample is `{}`.
    #[test]
    #[ignore = "needs Prefect"]
    fn the_tour_of_the_readme_passes_on_prefect() {
        let server = RealServer::start("prefect", &[]);
        let document = include_str!("../../../specs/prefect/openapi.yaml");
        let project = Project::new(document, &format!("{}/api", server.url()), &[]);
        let report = project.json("--fix", 0);
        assert_eq!(crate::live::sound(&report), 4, "{report}");
        assert!(!report["fixes"].to_string().contains("replace"), "{report}");
        // Each queue of a pool gets the next priority, and null is a conflict.
        let mapping = project.read("mapping.yaml").unwrap();
        assert!(mapping.contains("priority:\n        default: server"));
    }

    #[test]
    #[ignore = "needs Garage and Terraform"]
    fn garage() {
        judge("garage", &["bucket", "key", "admin_token"]);
    }

    #[test]
    #[ignore = "needs Kinto and Terraform"]
    fn kinto() {
        judge("kinto", &["account", "bucket", "group", "collection"]);
    }

    #[test]
    #[ignore = "needs etcd, dstack, LemonLDAP, Terraform and the corpus"]
    fn mappings_without_overlays_make_all_objects_clean() {
        let printed = check(&["mapped", "dstack", "etcd", "lemonldap"]);
        assert!(
            printed.contains("15 of 15 clean, on 3 of 3 servers"),
            "{printed}"
        );
    }
}
