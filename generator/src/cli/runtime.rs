//! Finds the runtime for this machine, and reads from an executable which runtime it is.
//!
//! The runtime is the file `gen-runtime` beside `gen`. Without one from the same sources, `gen` itself takes its place:
//! it serves a model in the same way, and is only larger.

use crate::files::Problem;
use gen_runtime::STAMP;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

pub const NAME: &str = "gen-runtime";

/// What a runtime was built from, and for which platform.
#[derive(Debug, PartialEq, Eq)]
pub struct Stamp<'a> {
    pub version: &'a str,
    /// A digest.
    pub sources: &'a str,
    pub platform: &'a str,
}

impl<'a> Stamp<'a> {
    /// No stamp is longer.
    const LONGEST: usize = 128;

    /// That of the runtime which this `gen` links.
    pub fn own() -> Option<Self> {
        Self::find(STAMP.as_bytes())
    }

    pub fn find(executable: &'a [u8]) -> Option<Self> {
        let opening = STAMP.split_inclusive('(').next()?;
        memchr::memmem::find_iter(executable, opening).find_map(|start| {
            let rest = &executable[start + opening.len()..];
            let length = rest
                .iter()
                .take(Self::LONGEST)
                .position(|byte| *byte == b')')?;
            let text = str::from_utf8(&rest[..length]).ok()?;
            let [version, sources, platform] = Vec::from_iter(text.split(' ')).try_into().ok()?;
            Some(Self {
                version,
                sources,
                platform,
            })
        })
    }
}

/// The executable that serves a model on this machine.
pub struct LocalRuntime {
    pub path: PathBuf,
    pub is_gen: bool,
}

impl LocalRuntime {
    pub fn get() -> &'static Self {
        static FOUND: LazyLock<LocalRuntime> = LazyLock::new(LocalRuntime::find);
        &FOUND
    }

    fn find() -> Self {
        let first_argument = || std::env::args_os().next().unwrap_or_default().into();
        let program = std::env::current_exe().unwrap_or_else(|_| first_argument());
        // On macOS, that may be a package manager's link.
        let program = program.canonicalize().unwrap_or(program);
        let sibling = program.with_file_name(NAME);
        if !fits(&sibling) && is_cargo_gen(&program) {
            build();
        }
        let is_gen = !fits(&sibling);
        Self {
            path: if is_gen { program } else { sibling },
            is_gen,
        }
    }

    /// Says why a package is larger than it need be.
    pub fn note(&self) -> Option<Problem> {
        self.is_gen.then(|| Problem {
            sentence: format!(
                "the package has a copy of `gen`, because no `{NAME}` of this build is beside it"
            ),
            help: "for a smaller package, install or copy both programs into one folder".to_owned(),
        })
    }
}

fn fits(runtime: &Path) -> bool {
    std::fs::read(runtime).is_ok_and(|bytes| {
        Stamp::find(&bytes) == Stamp::own() && !super::package::is_truncated(&bytes)
    })
}

/// Whether the alias `cargo gen` has started this program. An alias can build only one.
fn is_cargo_gen(program: &Path) -> bool {
    let package = std::env::var_os("CARGO_PKG_NAME");
    cfg!(feature = "as-in-tests")
        && package.is_some_and(|name| name == env!("CARGO_PKG_NAME"))
        && program.with_file_name("").ends_with("debug")
}

/// Only links: the build of `gen` has compiled the rest. After a failure, `gen` takes the runtime's place.
fn build() {
    let mut cargo = tfsdk_testing::cargo::command();
    cargo.args([
        "build",
        "--quiet",
        "--package=generator",
        "--features=as-in-tests",
        "--bin",
        NAME,
    ]);
    let _ = cargo.output();
}

#[cfg(test)]
mod tests {
    use super::{STAMP, Stamp};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_stamp_is_found_among_any_bytes(before: Vec<u8>, after: Vec<u8>) {
            let bytes = [&before[..], b"gen-runtime (other)", STAMP.as_bytes(), &after[..]].concat();
            prop_assert_eq!(Stamp::find(&bytes).map(|one| one.platform), Some(gen_runtime::PLATFORM));
            prop_assert_eq!(Stamp::find(&before), None);
        }
    }
}
