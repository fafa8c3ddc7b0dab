//! What surrounds the code of a generated crate: pages, examples, scripts, and hand-written files.

mod additions;
mod arguments;
mod descriptions;
mod first_pages;
mod handwritten;
pub(crate) mod package;
mod package_guards;
mod packaged;
pub(crate) mod pages;
mod readability;
pub(crate) mod registry;
mod release_notes;
mod release_scripts;
mod released_gen;
mod review;
mod runner;
mod scripts;
mod workflows;

use std::path::Path;
use std::process::Command;
use tests::build;

/// A vendor's repository: document, mapping and crate in one folder.
struct Repository(tempfile::TempDir);

const GENERATE: &str = "\"$GEN\" provider --spec openapi.yaml --out .";

/// Begins a script whose `release.sh` packs a large binary: an unoptimised `gen` compresses slowly.
pub(crate) const UNCOMPRESSED: &str = r#"
    export REAL_GEN=$GEN GEN=uncompressed
    uncompressed() { "$REAL_GEN" "$@" --uncompressed; }
    export -f uncompressed
"#;

impl Repository {
    fn new(mapping: &str) -> Self {
        let repository = Self(tempfile::tempdir().expect("a folder"));
        repository.write(
            "openapi.yaml",
            &crate::generation::golden::inputs("prefect").0,
        );
        repository.write("mapping.yaml", mapping);
        repository.shell(
            &format!("{GENERATE} --sdk https://git.example/sdk#abc123"),
            0,
        );
        repository
    }

    fn regenerate(&self, mapping: &str) {
        self.write("mapping.yaml", mapping);
        self.shell(&format!("{GENERATE} --no-lock"), 0);
    }

    fn path(&self) -> &Path {
        self.0.path()
    }

    fn write(&self, file: &str, text: &str) {
        let path = self.path().join(file);
        std::fs::create_dir_all(path.with_file_name("")).expect(file);
        std::fs::write(path, text).expect(file);
    }

    fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.path().join(file)).expect(file)
    }

    /// Both streams of a script that must exit with `code`.
    #[track_caller]
    fn shell(&self, script: &str, code: i32) -> String {
        let output = Command::new("bash")
            .args(["-ec", script])
            .env("GEN", build::program("gen"))
            .current_dir(self.path())
            .output()
            .expect("bash runs");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert_eq!(output.status.code(), Some(code), "{script}\n{text}");
        text
    }
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no `{part}` in:\n{text}");
    }
}
