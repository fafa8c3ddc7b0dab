//! Compiles the SDK's sources, the git commit and a release's repository into `gen`.
//!
//! These are macros because a build script that watches git would rebuild the whole package after each commit.
//! A macro rebuilds only the target that calls it.

mod commit;
mod repository;
mod sources;

use proc_macro::{Literal, TokenStream};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// `Option<&str>`: the commit that the calling package is built from.
#[proc_macro]
pub fn commit(_: TokenStream) -> TokenStream {
    let (commit, log) = commit::find(&package());
    expression(&format!("{commit:?}"), log)
}

/// `Option<&str>`: the URL in `GEN_REPOSITORY`, which only the build of a release sets.
#[proc_macro]
pub fn repository(_: TokenStream) -> TokenStream {
    let variable = repository::VARIABLE;
    let url = std::env::var(variable).ok().filter(|url| !url.is_empty());
    let fault = match &url {
        None => None,
        Some(_) if commit::find(&package()).0.is_none() => Some("needs a git checkout"),
        Some(url) => repository::check(url).err(),
    };
    // Unlike this macro's own reading, `option_env!` makes Cargo compile again when the variable changes.
    let value = match fault {
        None => format!("const _: Option<&str> = option_env!({variable:?}); {url:?}"),
        Some(fault) => format!("compile_error!(\"{variable} {fault}\")"),
    };
    expression(&value, [])
}

/// `&[(&str, &[u8])]`: each file and folder in the calling package's folder `embedded`, by name, as an LZ4 block after
/// its size. A folder is one text, without tests: `lib.rs\0TEXT\0client/mod.rs\0TEXT\0`.
#[proc_macro]
pub fn files(_: TokenStream) -> TokenStream {
    let folder = package().join("embedded");
    let files = sources::read(&folder)
        .unwrap_or_else(|error| panic!("cannot read `{}`: {error}", folder.display()));
    let pairs: String = join_folders(&files)
        .iter()
        .map(|(name, text)| {
            let block = lz4_flex::block::compress_prepend_size(text.as_bytes());
            format!("({name:?}, {}),", Literal::byte_string(&block))
        })
        .collect();
    // A new source file is noticed too, because it changes the file that declares its module.
    expression(
        &format!("&[{pairs}]"),
        files.keys().map(|path| folder.join(path)),
    )
}

fn join_folders(files: &BTreeMap<String, String>) -> BTreeMap<&str, String> {
    let mut joined = BTreeMap::<&str, String>::new();
    for (path, text) in files {
        match path.split_once('/') {
            Some((folder, file)) => {
                assert!(!text.contains('\0'), "`{path}` has a null character");
                *joined.entry(folder).or_default() += &format!("{file}\0{text}\0");
            }
            None => *joined.entry(path).or_default() += text,
        }
    }
    joined
}

fn package() -> PathBuf {
    std::env::var_os("CARGO_MANIFEST_DIR")
        .expect("Cargo sets CARGO_MANIFEST_DIR")
        .into()
}

/// `value`, compiled again whenever one of `inputs` changes. Unused constants are not linked.
fn expression(value: &str, inputs: impl IntoIterator<Item = PathBuf>) -> TokenStream {
    let watch = |path: &Path| {
        format!(
            "const _: &[u8] = include_bytes!({:?});",
            path.to_string_lossy()
        )
    };
    let watched: String = inputs.into_iter().map(|path| watch(&path)).collect();
    format!("{{ {watched} {value} }}")
        .parse()
        .expect("a valid expression")
}
