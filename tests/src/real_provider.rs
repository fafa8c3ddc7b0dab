//! A provider that is generated from the document of a real server and built outside the workspace.

use crate::build;
use std::path::{Path, PathBuf};
use std::process::Command;
use tempfile::TempDir;

/// The program of a generated provider; its crate is deleted when this is dropped.
#[derive(Debug)]
pub struct RealProvider {
    /// The prefix of its types.
    pub name: String,
    /// The program.
    pub binary: PathBuf,
    /// Its `model.yaml`.
    pub model: serde_json::Value,
    _folder: TempDir,
}

/// The document `file` of server `name`.
///
/// # Panics
/// When it is missing.
pub fn document(name: &str, file: &str) -> PathBuf {
    build::corpus(&format!("servers/{name}/{file}"))
}

impl RealProvider {
    /// Generates provider `name` from `document` with the file `mapping` of `tests/it`,
    /// and builds it.
    ///
    /// # Panics
    /// When it cannot be generated or does not build, with the words of the generator or compiler.
    pub fn generate(name: &str, document: &Path, mapping: &str) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let program = format!("terraform-provider-{name}");
        let output = folder.path().join(&program);
        let file = build::root().join("tests/it").join(mapping);
        let run = Command::new(build::program("gen"))
            .arg("provider")
            .arg("--spec")
            .arg(document)
            .arg("--mapping")
            .arg(&file)
            .arg("--out")
            .arg(&output)
            .arg("--sdk")
            .arg(build::root().join("sdk"))
            .output()
            .expect("gen runs");
        assert!(
            run.status.success(),
            "{}{}",
            String::from_utf8_lossy(&run.stdout),
            String::from_utf8_lossy(&run.stderr)
        );
        let model = std::fs::read(output.join("model.yaml")).expect("the model");
        Self {
            model: serde_yaml::from_slice(&model).expect("YAML"),
            name: name.to_owned(),
            binary: build::linked(&output),
            _folder: folder,
        }
    }
}
