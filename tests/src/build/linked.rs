//! Compiles a generated crate against the SDK that the tests were built with. That takes seconds, and no lock of Cargo.

use serde_json::Value as Json;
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
    static LIBRARY: LazyLock<PathBuf> = LazyLock::new(|| library("tfsdk_acceptance"));
    let package = package(folder);
    let name = package["name"].as_str().expect("a name");
    let program = folder.join(file.replace(['/', '.'], "_"));
    stdout(
        rustc(folder, &package, file, &program)
            .arg("--test")
            .arg(format!("--extern=tfsdk_acceptance={}", LIBRARY.display()))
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
        .arg(format!("-Ldependency={}", libraries().display()))
        .arg(format!(
            "--extern=tfsdk_rest={}",
            runtime_library().display()
        ))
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

/// The compiled `tfsdk-rest` of `cargo test --workspace`.
pub fn runtime_library() -> &'static Path {
    static LIBRARY: LazyLock<PathBuf> = LazyLock::new(|| library("tfsdk_rest"));
    &LIBRARY
}

/// The folder of that library and its dependencies. They have the profile `dev`, whichever the test has.
pub fn libraries() -> PathBuf {
    super::target().with_file_name("debug").join("deps")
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
        .arg(format!("-Ldependency={}", libraries().display()))
        .env("GEN_REPOSITORY", repository)
        .env("CARGO_MANIFEST_DIR", checkout.join("generator"));
    for name in ["generator", "gen_embed", "mimalloc", "tfsdk"] {
        rustc.arg(format!("--extern={name}={}", library(name).display()));
    }
    let result = rustc.output().expect("rustc starts");
    match result.status.success() {
        true => Ok(()),
        false => Err(String::from_utf8_lossy(&result.stderr).into_owned()),
    }
}

fn library(name: &str) -> PathBuf {
    let arguments = [
        "build",
        "--workspace",
        "--bin=gen",
        "--examples",
        "--message-format=json",
    ];
    let messages = stdout(cargo::command().args(arguments));
    let artifact = messages
        .lines()
        .filter_map(|line| serde_json::from_str::<Json>(line).ok())
        .find(|one| one["reason"] == "compiler-artifact" && one["target"]["name"] == name);
    let artifact = artifact.expect("the library is built");
    artifact["filenames"][0].as_str().expect("a path").into()
}

fn stdout(command: &mut Command) -> String {
    let output = command.output().expect("the program starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{command:?}\n{errors}");
    String::from_utf8(output.stdout).expect("UTF-8")
}
