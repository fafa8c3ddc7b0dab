//! Terraform and OpenTofu run the runtime that `gen package` and `gen install` write.

use super::package::project;
use super::{Repository, assert_has};
use crate::runtime::convergence::api::{Store, document};
use fake_api::FakeApi;
use serde_json::json;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};
use tests::build;
use tfsdk_testing::terraform::{Mirror, Workspace, platform};

const LOCK_FILE: &str = ".terraform.lock.hcl";

/// Terraform accepts a network mirror only over HTTPS.
const SERVER: &str = "
import functools, http.server, ssl
handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory='dist/mirror')
server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), handler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain('mirror.crt', 'mirror.key')
server.socket = context.wrap_socket(server.socket, server_side=True)
print(server.server_port, flush=True)
server.serve_forever()";

/// Serves the project's `dist/mirror` on loopback.
struct NetworkMirror {
    process: Child,
    url: String,
    certificate: String,
}

impl NetworkMirror {
    fn start(project: &Repository) -> Self {
        project.shell(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=mirror \
            -addext subjectAltName=IP:127.0.0.1 -keyout mirror.key -out mirror.crt",
            0,
        );
        let mut python = Command::new("python3");
        python.args(["-c", SERVER]).current_dir(project.path());
        let process = python.stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
        let mut mirror = Self {
            process: process.expect("python3 runs"),
            url: String::new(),
            certificate: project.path().join("mirror.crt").display().to_string(),
        };
        let mut lines = BufReader::new(mirror.process.stdout.take().expect("a pipe")).lines();
        let port = lines.next().expect("a port").expect("text");
        mirror.url = format!("https://127.0.0.1:{port}/");
        mirror
    }

    /// A fresh checkout with these files, which installs providers only from here.
    fn checkout(&self, program: &str, files: &[(&str, &str)]) -> Workspace {
        let mut workspace = Workspace::new();
        workspace
            .use_binary(program)
            .env("SSL_CERT_FILE", &self.certificate);
        let url = &self.url;
        let settings =
            format!("provider_installation {{\n  network_mirror {{ url = \"{url}\" }}\n}}\n");
        workspace.write("terraform.rc", &settings);
        for (name, text) in files {
            workspace.write(name, text);
        }
        workspace
    }
}

impl Drop for NetworkMirror {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn configuration(api: &str, arguments: &str) -> String {
    format!(
        r#"
terraform {{
  required_providers {{
    acme = {{ source = "vendor/acme", version = "~> 1.2" }}
  }}
}}
provider "acme" {{ endpoint = "{api}" }}
resource "acme_widget" "it" {{
  name = "a"
  size = 1
  {arguments}
}}
"#
    )
}

fn release_and_upgrade(program: &str) {
    let project = project(json!({"size": {"type": "integer"}}));
    let own = platform();
    super::package::write_runtimes(&project.path().join("runtimes"));
    let runtime = build::program("gen-runtime");
    project.shell(&format!("ln -sf {runtime:?} runtimes/gen-runtime-{own}"), 0);
    let package = |version| {
        let options = format!("--runtimes runtimes --platform {own},windows_arm64 --uncompressed");
        project.shell(
            &format!("\"$GEN\" package --version {version} {options}"),
            0,
        );
    };
    package("1.2.0");
    let (mirror, api) = (
        NetworkMirror::start(&project),
        FakeApi::scripted_with(Store::default(), Store::respond),
    );
    let main = configuration(&api.url, "");
    let author = mirror.checkout(program, &[("main.tf", &main)]);
    let platforms = [own.as_str(), "windows_arm64"].map(|one| format!("-platform={one}"));
    let source = format!("-net-mirror={}", mirror.url);
    author
        .run(&["providers", "lock", &source, &platforms[0], &platforms[1]])
        .success();
    let committed = std::fs::read_to_string(author.path().join(LOCK_FILE)).expect("a lock file");
    let index = project.read("dist/mirror/registry.terraform.io/vendor/acme/1.2.0.json");
    let hashes = Vec::from_iter(index.split('"').filter(|part| part.starts_with("h1:")));
    assert_eq!(hashes.len(), 2, "{index}");
    assert_has(&committed, &hashes);

    // The lock file holds for a release that is packaged again, and beside a newer one.
    project.shell("rm -r dist", 0);
    package("1.2.0");
    let grown = json!({"size": {"type": "integer"}, "colour": {"type": "string"}});
    project.write("api.yaml", &document("put", grown).to_string());
    package("1.3.0");
    let fresh = mirror.checkout(program, &[("main.tf", &main), (LOCK_FILE, &committed)]);
    assert_has(
        &fresh.run(&["init", "-lockfile=readonly"]).success().text(),
        &["v1.2.0"],
    );
    fresh.apply().success();

    assert_has(
        &fresh.run(&["init", "-upgrade"]).success().text(),
        &["v1.3.0"],
    );
    fresh.expect_empty_plan();
    fresh.write("main.tf", &configuration(&api.url, "colour = \"red\""));
    fresh.apply().success();
    let requests = api.requests();
    let writes = Vec::from_iter(requests.iter().filter(|one| one.method() != "GET"));
    let [create, update] = writes[..] else {
        panic!("{:?}", api.lines());
    };
    assert_has(create.header("user-agent"), &["/1.2.0"]);
    assert_has(update.header("user-agent"), &["/1.3.0"]);
    assert_eq!(
        (update.method(), &update.json()["colour"]),
        ("PUT", &json!("red"))
    );
}

#[test]
#[ignore = "needs Terraform, openssl and python3"]
fn terraform_locks_installs_and_upgrades_from_a_network_mirror() {
    release_and_upgrade("terraform");
}

#[test]
#[ignore = "needs OpenTofu, openssl and python3"]
fn opentofu_locks_installs_and_upgrades_from_a_network_mirror() {
    release_and_upgrade("tofu");
}

const INSTALL: &str = "install --mirror mirror --out versions.tf";
const INSTALLED: &str = "mirror/registry.terraform.io/vendor/acme/*/*/terraform-provider-*";

#[test]
fn an_install_has_the_runtime_beside_gen() {
    let runtime = build::program("gen-runtime");
    let script = format!("\"$GEN\" {INSTALL}; cmp {runtime:?} {INSTALLED}; {INSTALLED} --version");
    let printed = project(json!({})).shell(&script, 0);
    assert_has(&printed, &["terraform-provider-acme 0.0.1"]);
    assert!(!printed.contains("a copy of `gen`"), "{printed}");
}

#[test]
fn cargo_gen_has_cargo_link_the_runtime() {
    let (project, runtime) = (project(json!({})), build::program("gen-runtime"));
    project.write(
        "cargo",
        &format!("#!/bin/sh\necho \"$*\" >>calls\nln -s {runtime:?} debug\n"),
    );
    let script = format!(
        "mkdir debug; cp \"$GEN\" debug; chmod +x cargo
        export CARGO=$PWD/cargo CARGO_PKG_NAME=generator
        debug/gen {INSTALL}; cmp {runtime:?} {INSTALLED}; debug/gen {INSTALL}"
    );
    project.shell(&script, 0);
    // Any other selection than that of the alias would compile the dependencies again.
    let selection = "--package=generator --features=as-in-tests --bin gen-runtime";
    assert_eq!(
        project.read("calls"),
        format!("build --quiet {selection}\n")
    );
}

#[test]
#[ignore = "needs Terraform"]
fn a_gen_without_its_runtime_installs_itself_under_the_same_version() {
    let project = project(json!({}));
    project.write("alone/gen-runtime", "gen-runtime (0.0.9 0 linux_amd64)");
    let script = format!("cp \"$GEN\" alone; alone/gen {INSTALL}; cmp alone/gen {INSTALLED}");
    assert_has(&project.shell(&script, 0), &["a copy of `gen`"]);
    // A lock file may have the package's checksum, so a `gen` with its runtime leaves it.
    project.shell(
        &format!("\"$GEN\" {INSTALL} --locked; cmp alone/gen {INSTALLED}"),
        0,
    );

    let workspace = Workspace::with_mirror(&Mirror::new(project.path().join("mirror")));
    workspace.write("versions.tf", &project.read("versions.tf"));
    workspace.write(
        "main.tf",
        "resource \"acme_widget\" \"it\" { name = \"a\" }",
    );
    workspace.init().success();
    workspace.validate().success();
}
