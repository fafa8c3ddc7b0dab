//! `--beside` and `provider.beside`. The old provider is the kiosk, which has every kind of type.

mod commands;
mod forwarding;
mod process;
mod release;

use super::{Project, assert_has};
use crate::runtime::convergence::api::{Store, document};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::path::PathBuf;
use tests::build;

const OLD: &str = "terraform-provider-kiosk_v2.7.0";

/// It has the old provider, and a document with widgets, which are new, and cards, which the kiosk has too.
fn project(mapping: &str) -> Project {
    let project = Project::new();
    let widgets = document("put", json!({"size": {"type": "integer"}}));
    let mut both = widgets.clone();
    for (path, item) in widgets["paths"].as_object().expect("paths") {
        both["paths"][path.replace("widgets", "cards")] = item.clone();
    }
    both["servers"] = json!([{"url": "https://api.acme.example"}]);
    project.write("openapi.yaml", &both.to_string());
    project.write("mapping.yaml", mapping);
    let old = build::program("terraform-provider-kiosk");
    std::os::unix::fs::symlink(old, project.path(OLD)).expect("a link");
    project
}

/// With more keys of `beside`, and more of the mapping.
fn mapping(beside: &str, rest: &str) -> String {
    format!("provider:\n  registry: acme/kiosk\n  beside: {{executable: {OLD}, {beside}}}\n{rest}")
}

/// The widgets are on the server of the kiosk's `files_endpoint`.
const ENDPOINT: &str = "arguments: {endpoint: [files_endpoint, env:WIDGETS_URL]}";

fn widget_server() -> FakeApi {
    let mut store = Store::default();
    FakeApi::scripted(move |line, body| store.respond(line, body))
}

impl Project {
    fn path(&self, file: &str) -> PathBuf {
        self.0.path().join(file)
    }

    fn text(&self, words: &str, code: i32) -> String {
        let output = self.run(words, code);
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
    }

    fn result(&self, words: &str, code: i32) -> Json {
        let output = self.run(&format!("{words} --format json"), code).stdout;
        let output = String::from_utf8(output).expect("UTF-8");
        let last = output.lines().last().unwrap_or_default();
        serde_json::from_str(&output)
            .or_else(|_| serde_json::from_str(last))
            .expect("JSON")
    }

    /// Returns the executable that Terraform would start.
    fn install(&self) -> PathBuf {
        let installed = self.result("install --mirror mirror", 0);
        let [package, version] =
            ["package", "version"].map(|key| installed[key].as_str().expect(key));
        PathBuf::from(package).join(format!("terraform-provider-kiosk_v{version}"))
    }
}
