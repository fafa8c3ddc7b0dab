//! A new user's path: `gen` from the archive or the wheel, PowerDNS' own document, no mapping and no checkout.

use std::path::{Path, PathBuf};
use std::process::Command;
use tests::build;
use tests::real_server::RealServer;
use tfsdk_testing::terraform::{Workspace, platform};

const KEY: &[&str] = &["X-API-Key: sesame"];

const ZONE: &str = r#"
resource "power-dns_zone" "main" {
  server_id = "localhost"
  name      = "example.org."
  kind      = "Native"
}
"#;

#[test]
#[ignore = "needs Terraform and PowerDNS"]
fn gen_from_the_archive_writes_a_provider_that_applies_after_it_is_moved() {
    let home = tempfile::tempdir().expect("a folder");
    let home = home.path();
    let server = RealServer::start("powerdns", &[("API_KEY", "sesame")]);
    let (_, document) = server.call("GET", "/api/docs", KEY, "");
    std::fs::write(home.join("api.yaml"), document).expect("a file");

    run(Command::new(unpack_gen(home))
        .args(["provider", "--spec", "api.yaml", "--name", "power-dns"])
        .current_dir(home));
    let moved = home.join("moved crate");
    std::fs::rename(home.join("generated/terraform-provider-power-dns"), &moved).expect("a crate");
    let report = run(build::standalone_cargo(&moved).arg("test"));
    assert!(
        report
            .lines()
            .any(|line| line.contains("dns_zone ") && line.ends_with("ok")),
        "{report}"
    );
    assert!(moved.join("examples/resources/power-dns_zone").is_dir());
    install_provider(&moved, home);

    let mut workspace = Workspace::new();
    workspace.env("HOME", &home.to_string_lossy());
    let example =
        std::fs::read_to_string(moved.join("examples/provider/provider.tf")).expect("an example");
    let settings = format!("\"{}/api/v1\"\n  api_key = \"sesame\"", server.url());
    let (before, after) = example
        .split_once("\"https://api.example.com\"")
        .expect("a placeholder endpoint");
    workspace.write("main.tf", &[before, &settings, after, ZONE].concat());
    let zone_status = || {
        server
            .call(
                "GET",
                "/api/v1/servers/localhost/zones/example.org.",
                KEY,
                "",
            )
            .0
    };
    workspace.init().success();
    workspace.apply().success();
    assert_eq!(zone_status(), 200);
    workspace.expect_empty_plan();
    workspace.destroy().success();
    assert_eq!(zone_status(), 404);
}

#[test]
#[ignore = "needs Terraform, PowerDNS, Python and maturin"]
fn gen_from_the_wheel_installs_a_provider_whose_state_moves_to_the_crate() {
    let home = tempfile::tempdir().expect("a folder");
    let home = home.path();
    let environment = install_wheel(home);
    // Neither cargo nor anything else of this machine is on the PATH.
    let generate = |arguments: &str| {
        let mut command = Command::new(environment.join("bin/gen"));
        command
            .env_clear()
            .env("PATH", environment.join("bin"))
            .env("HOME", home);
        run(command.args(arguments.split(' ')).current_dir(home))
    };
    let server = RealServer::start("powerdns", &[("API_KEY", "sesame")]);
    let (_, document) = server.call("GET", "/api/docs", KEY, "");
    std::fs::write(home.join("api.yaml"), document).expect("a file");
    let block = generate("install --spec api.yaml --name power-dns");
    let installed = block
        .split('"')
        .find_map(|part| part.strip_prefix(">= "))
        .expect("a version");
    let package = format!(
        ".terraform.d/plugins/registry.terraform.io/acme/power-dns/{installed}/{}",
        platform()
    );
    generate(&format!(
        "provider --spec api.yaml --name power-dns --lock {package} --out crate"
    ));
    std::fs::remove_dir_all(&environment).expect("gen is removed");
    std::fs::remove_file(home.join("api.yaml")).expect("the document is removed");

    let mut workspace = Workspace::new();
    workspace
        .env("HOME", &home.to_string_lossy())
        .env("PATH", "/nonexistent");
    let provider = format!(
        "provider \"power-dns\" {{\n  endpoint = \"{}/api/v1\"\n  api_key = \"sesame\"\n}}\n",
        server.url()
    );
    workspace.write("main.tf", &[&block, &provider, ZONE].concat());
    let zone_status = || {
        server
            .call(
                "GET",
                "/api/v1/servers/localhost/zones/example.org.",
                KEY,
                "",
            )
            .0
    };
    workspace.init().success();
    workspace.apply().success();
    assert_eq!(zone_status(), 200);
    workspace.expect_empty_plan();

    run(build::standalone_cargo(&home.join("crate")).args(["build", "--locked"]));
    install_provider(&home.join("crate"), home);
    let switch_to = |version: &str| {
        let pinned = block.replace(&format!(">= {installed}"), version);
        workspace.write("main.tf", &[&pinned, &provider, ZONE].concat());
        let output = workspace.run(&["init", "-upgrade"]).success().text();
        assert!(output.contains(&format!("v{version}")), "{output}");
        workspace.expect_empty_plan();
        workspace.apply().success();
    };
    switch_to("0.1.0");
    switch_to(installed);
    workspace.destroy().success();
    assert_eq!(zone_status(), 404);
}

/// A clean virtual environment with the wheel.
fn install_wheel(home: &Path) -> PathBuf {
    let mut script = Command::new(build::root().join("scripts/wheel"));
    let wheel = run(script.args(["--profile", "dev", "--out"]).arg(home));
    let environment = home.join("venv");
    run(Command::new("python3")
        .args(["-m", "venv"])
        .arg(&environment));
    run(Command::new(environment.join("bin/pip")).args(["install", "--no-index", wheel.trim()]));
    run(Command::new(environment.join("bin/gen-runtime")).arg("--version"));
    environment
}

fn unpack_gen(prefix: &Path) -> PathBuf {
    let archive = run(Command::new(build::root().join("scripts/archive"))
        .arg("--binary")
        .arg(build::program("gen"))
        .arg("--out")
        .arg(prefix));
    run(Command::new("tar")
        .args(["-xzf", archive.trim(), "--strip-components", "1"])
        .current_dir(prefix));
    for file in [
        "../bin/gen-runtime",
        "doc/gen/LICENSE-MIT",
        "man/man1/gen-provider.1",
        "zsh/site-functions/_gen",
    ] {
        assert!(prefix.join("share").join(file).is_file(), "{file}");
    }
    prefix.join("bin/gen")
}

/// Installs the build of `cargo test` below `home`.
fn install_provider(folder: &Path, home: &Path) {
    let script = r#"CARGO_HOME=${CARGO_HOME:-~/.cargo} RUSTUP_HOME=${RUSTUP_HOME:-~/.rustup} HOME=$0 \
        bash scripts/release.sh try"#;
    let mut bash = Command::new("bash");
    for (name, value) in build::standalone_cargo(folder).get_envs() {
        match value {
            Some(value) => bash.env(name, value),
            None => bash.env_remove(name),
        };
    }
    run(bash.args(["-c", script]).arg(home).current_dir(folder));
    // Without it, `terraform init` would ask the registry.
    assert!(
        home.join(".terraform.d/plugins/registry.terraform.io/acme/power-dns/0.1.0")
            .is_dir()
    );
}

#[track_caller]
fn run(command: &mut Command) -> String {
    let output = command.output().expect("the program starts");
    let [stdout, stderr] =
        [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    assert!(output.status.success(), "{command:?}\n{stdout}{stderr}");
    stdout.into_owned()
}
