//! Gives the runtime its platform, and a digest of its sources. Two builds of one version can differ, and only equal
//! sources are sure to understand a model in the same way.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// Relative to the workspace. A package outside the workspace has none of them, and is known by its version alone.
const SOURCES: [&str; 10] = [
    "Cargo.lock",
    "generator/declared/src",
    "generator/model/src",
    "generator/runtime/src",
    "sdk/tfplugin6/src",
    "sdk/tfsdk-beside/src",
    "sdk/tfsdk-conventions/src",
    "sdk/tfsdk-jq/src",
    "sdk/tfsdk-rest/src",
    "sdk/tfsdk/src",
];

fn main() -> io::Result<()> {
    let mut digest = Digest::new();
    for source in SOURCES {
        let path = Path::new("../..").join(source);
        if path.exists() {
            println!("cargo::rerun-if-changed={}", path.display());
            digest.add(&path)?;
        }
    }
    println!("cargo::rustc-env=RUNTIME_SOURCES={:016x}", digest.0);
    println!("cargo::rustc-env=RUNTIME_PLATFORM={}", platform());
    Ok(())
}

/// Terraform's name for the target, such as `linux_amd64`.
fn platform() -> String {
    let target = |key| env::var(format!("CARGO_CFG_TARGET_{key}")).unwrap_or_default();
    let system = target("OS").replace("macos", "darwin");
    match target("ARCH").as_str() {
        "x86_64" => format!("{system}_amd64"),
        "aarch64" => format!("{system}_arm64"),
        "x86" => format!("{system}_386"),
        other => format!("{system}_{other}"),
    }
}

/// FNV-1a, which unlike the standard library's hasher is the same with every compiler.
struct Digest(u64);

impl Digest {
    fn new() -> Self {
        Self(0xcbf2_9ce4_8422_2325)
    }

    fn add(&mut self, path: &Path) -> io::Result<()> {
        if path.is_dir() {
            return sorted_entries(path)?
                .iter()
                .try_for_each(|entry| self.add(entry));
        }
        if path.is_file()
            && path
                .extension()
                .is_some_and(|one| one == "rs" || one == "lock")
        {
            // Git on Windows may have converted the line ends.
            for byte in fs::read(path)?.into_iter().filter(|byte| *byte != b'\r') {
                self.0 = (self.0 ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
            }
        }
        Ok(())
    }
}

fn sorted_entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder)?.map(|entry| entry.map(|one| one.path()));
    let mut paths = entries.collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
