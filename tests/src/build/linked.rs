//! Compiles a generated crate against the SDK that the tests were built with. That takes seconds, and no lock of Cargo.

use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;
use tfsdk_testing::cargo;

/// Builds the provider in `folder`, and returns its binary, which is in that folder.
///
/// # Panics
/// When Cargo rejects the manifest or the crate does not compile.
pub fn linked(folder: &Path) -> PathBuf {
    let package = package(folder);
    let binary = folder.join(package["name"].as_str().expect("a name"));
    stdout(&mut rustc(folder, &package, "src/main.rs", &binary));
    binary
}

/// Builds the tests in `file` of that crate, and returns their program. Those in `tests/` start the binary of [`linked`].
///
/// # Panics
/// As for [`linked`].
pub fn linked_tests(folder: &Path, file: &str) -> PathBuf {
    let package = package(folder);
    let name = package["name"].as_str().expect("a name");
    let program = folder.join(file.replace(['/', '.'], "_"));
    stdout(
        rustc(folder, &package, file, &program)
            .arg("--test")
            .args(link_arguments(&["tfsdk_acceptance"]))
            .env("CARGO_MANIFEST_DIR", folder)
            .env("CARGO_PKG_NAME", name)
            .env(format!("CARGO_BIN_EXE_{name}"), folder.join(name)),
    );
    program
}

fn rustc(folder: &Path, package: &Json, file: &str, output: &Path) -> Command {
    let field = |key: &str| package[key].as_str().expect(key);
    let mut rustc = Command::new("rustc");
    // In the checkout, where rust-toolchain.toml applies.
    rustc
        .current_dir(super::root())
        .arg(folder.join(file))
        .args(["--edition", field("edition"), "-Cembed-bitcode=no"])
        .args(link_arguments(&["tfsdk_rest"]))
        .arg("-o")
        .arg(output)
        .env("CARGO_PKG_VERSION", field("version"));
    rustc
}

/// The manifest as Cargo reads it. It must depend on the runtime of this checkout.
fn package(folder: &Path) -> Json {
    let arguments = ["metadata", "--no-deps", "--offline", "--format-version=1"];
    let text = stdout(cargo::command().args(arguments).current_dir(folder));
    let package = serde_json::from_str::<Json>(&text).expect("JSON")["packages"][0].take();
    let dependencies = package["dependencies"].as_array().into_iter().flatten();
    let normal = dependencies.filter(|one| one["kind"].is_null());
    let paths = normal.map(|one| Path::new(one["path"].as_str()?).canonicalize().ok());
    let runtime = super::root().join("sdk/tfsdk-rest").canonicalize();
    assert_eq!(Vec::from_iter(paths), [runtime.ok()]);
    package
}

/// The arguments by which rustc finds the libraries `names` of `cargo test --workspace`, and their dependencies.
pub fn link_arguments(names: &[&str]) -> BTreeSet<String> {
    static ARTIFACTS: LazyLock<Vec<Json>> =
        LazyLock::new(|| cargo::artifacts(&["--bin=gen", "--examples"]));
    let mut arguments = BTreeSet::new();
    for library in ARTIFACTS.iter().filter(|one| one["executable"].is_null()) {
        let name = library["target"]["name"].as_str().expect("a name");
        for file in library["filenames"].as_array().expect("files") {
            let file = Path::new(file.as_str().expect("a path"));
            let folder = file.parent().expect("a folder");
            arguments.insert(format!("-Ldependency={}", folder.display()));
            if names.contains(&name) {
                arguments.insert(format!("--extern={name}={}", file.display()));
            }
        }
    }
    arguments
}

/// Builds `gen` as a release does, from the `repository` with the checkout `checkout`, into the file `output`.
/// A build with Cargo would replace the `gen` of the other tests.
///
/// # Errors
/// The compiler's output.
pub fn released_gen(repository: &str, checkout: &Path, output: &Path) -> Result<(), String> {
    let mut rustc = Command::new("rustc");
    rustc
        .current_dir(super::root())
        .args([
            "generator/src/main.rs",
            "--edition=2024",
            "-Cembed-bitcode=no",
            "-o",
        ])
        .arg(output)
        .args(link_arguments(&[
            "generator",
            "gen_embed",
            "mimalloc",
            "tfsdk",
        ]))
        .env("GEN_REPOSITORY", repository)
        .env("CARGO_MANIFEST_DIR", checkout.join("generator"));
    let result = rustc.output().expect("rustc starts");
    match result.status.success() {
        true => Ok(()),
        false => Err(String::from_utf8_lossy(&result.stderr).into_owned()),
    }
}

fn stdout(command: &mut Command) -> String {
    let output = command.output().expect("the program starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{command:?}\n{errors}");
    String::from_utf8(output.stdout).expect("UTF-8")
}
