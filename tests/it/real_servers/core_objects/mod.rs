//! The core objects of four servers through `gen preview` and Terraform, with only authentication mapped and
//! with a short mapping. `docs/reference/measurements.md` defines when an object is clean.
//!
//! `SERVER.yaml` has the objects and which of them are not clean; `SERVER.mapping.yaml` is the short mapping.

mod members;
mod suite;

use self::suite::Suite;
use serde_json::{Value as Json, json};
use std::path::{Path, PathBuf};
use std::process::Command;
use tests::build;
use tests::preview::Preview;
use tests::real_lifecycle::Steps;
use tests::real_server::RealServer;
use tfsdk_testing::terraform::Workspace;

fn file(name: &str) -> PathBuf {
    build::root()
        .join("tests/it/real_servers/core_objects")
        .join(name)
}

fn read<T: serde::de::DeserializeOwned>(name: &str) -> T {
    let text = std::fs::read_to_string(file(name)).expect(name);
    serde_yaml::from_str(&text).expect(name)
}

fn generator(command: &str, document: &Path, mapping: &Json) -> Command {
    let file = document.with_file_name("core.yaml");
    std::fs::write(&file, mapping.to_string()).expect("a mapping");
    let mut generator = Command::new(build::program("gen"));
    generator
        .args([command, "--spec"])
        .arg(document)
        .arg("--mapping")
        .arg(file);
    generator
}

fn document(server: &RealServer, suite: &Suite) -> PathBuf {
    let text = match &suite.document {
        Some(file) => std::fs::read_to_string(build::corpus(file)).expect("the corpus"),
        None => server.document(),
    };
    let file = server.folder().join("document.json");
    std::fs::write(&file, text).expect("a document");
    file
}

/// Listing a resource would also confirm a candidate, so this shows that none is one.
fn assert_inferred(suite: &Suite, document: &Path, mapping: &Json) {
    let mut model = generator("model", document, mapping);
    let output = model.args(["--format", "json"]).output().expect("gen runs");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    let model: Json = serde_json::from_slice(&output.stdout).expect("a model");
    for name in suite.objects.keys() {
        let resource = &model["resources"][format!("{}_{name}", suite.name)];
        assert!(resource.is_object(), "`{name}` is not inferred");
    }
}

/// `scripts/measure/live` sets `FIXED_MAPPING` to the absolute path of what `gen test --live --fix` has written.
fn short_mapping(name: &str, document: &Path) -> Json {
    let Ok(fixed) = std::env::var("FIXED_MAPPING") else {
        return read(&format!("{name}.mapping.yaml"));
    };
    let overlay = "live.overlay.yaml";
    // Most mappings need none.
    let _ = std::fs::copy(
        Path::new(&fixed).with_file_name(overlay),
        document.with_file_name(overlay),
    );
    read(&fixed)
}

/// The faults of each object. Only the objects' types are served, because large schemas slow every command.
fn measure(name: &str, is_mapped: bool) {
    let suite: Suite = read(&format!("{name}.yaml"));
    let server = RealServer::start(name, &[]);
    let document = document(&server, &suite);
    let mut mapping = match is_mapped {
        true => short_mapping(name, &document),
        false => json!({}),
    };
    mapping["provider"] = suite.authentication.clone();
    mapping["generate"] = json!({"data_sources": "none"});
    mapping["ignore"] = json!(suite.unrelated);
    if !is_mapped {
        assert_inferred(&suite, &document, &mapping);
    }
    mapping["generate"]["resources"] = json!("listed");
    for name in suite.objects.keys() {
        let entry = &mut mapping["resources"][name];
        if entry.is_null() {
            *entry = json!({});
        }
    }
    let preview = Preview::start(&mut generator("preview", &document, &mapping));
    let mut workspace = Workspace::new();
    preview.attach(&mut workspace);
    for command in ["plan", "apply", "destroy"] {
        workspace.env(&format!("TF_CLI_ARGS_{command}"), "-parallelism=1");
    }
    suite.set_up(&server);
    suite.write_provider(&server, &workspace);
    let (header, objects) = (server.setting("AUTH_HEADER"), suite.objects(&server));
    let words = [("$later", "2099-01-01T00:00:00Z".to_owned())];
    let (faults, _) = Steps::new(&server, &[&header], &objects, &words, &workspace).run();
    let mut not_clean = Vec::new();
    for (name, object) in suite.objects.keys().zip(&objects) {
        let is_clean = !faults.contains_key(object.address);
        println!(
            "{}_{name}: {}",
            suite.name,
            if is_clean { "clean" } else { "not clean" }
        );
        not_clean.extend((!is_clean).then_some(name));
    }
    let expected = if is_mapped {
        &suite.not_clean.mapped
    } else {
        &suite.not_clean.inferred
    };
    assert_eq!(not_clean, Vec::from_iter(expected.keys()), "{faults:#?}");
}

macro_rules! servers {
    ($($server:ident: $reason:literal),*) => {$(
        mod $server {
            #[test]
            #[ignore = $reason]
            fn with_only_authentication_mapped() {
                super::measure(stringify!($server), false);
            }

            #[test]
            #[ignore = $reason]
            fn with_a_short_mapping() {
                super::measure(stringify!($server), true);
            }
        }
    )*};
}

servers!(
    gitea: "needs Terraform and Gitea",
    kubernetes: "needs Terraform and Kubernetes",
    meilisearch: "needs Terraform, Meilisearch and the corpus",
    vault: "needs Terraform and Vault"
);
