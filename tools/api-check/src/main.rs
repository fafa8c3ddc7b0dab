//! `api-check OLD NEW [PATH...]` lists the changes that break programs written against the crates in `OLD`.
//! With paths such as `tfsdk_rest::hooks`, only the items at and below them count.
//!
//! Each folder holds rustdoc's JSON, one file for each crate; `.ci/public-api` writes them. Items are matched by
//! public path, so they may move between private modules and between the crates of a folder. Signatures are compared
//! as written: renaming a generic parameter or introducing a type alias counts as a change.

mod compare;
mod contract;
mod crates;
mod exports;

use anyhow::{Result, bail, ensure};
use crates::Crates;
use std::process::ExitCode;

fn main() -> Result<ExitCode> {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let [old, new, roots @ ..] = &arguments[..] else {
        bail!("usage: api-check OLD_FOLDER NEW_FOLDER [PATH...]");
    };
    let (old, new) = (Crates::read(old.as_ref())?, Crates::read(new.as_ref())?);
    let (old, new) = (exports::of(&old)?, exports::of(&new)?);
    for root in roots {
        let exists = old.keys().any(|(path, _)| path == root);
        ensure!(exists, "the old crates have no item `{root}`");
    }
    let is_public = |path: &str| roots.is_empty() || roots.iter().any(|root| is_below(path, root));
    let changes = compare::breaking_changes(&old, &new, is_public);
    for change in &changes {
        println!("{change}");
    }
    eprintln!(
        "{} public paths, {} breaking changes",
        old.keys().filter(|(path, _)| is_public(path)).count(),
        changes.len()
    );
    Ok(ExitCode::from(u8::from(!changes.is_empty())))
}

/// `a::m` and `a::m::S` are below `a::m`, and `a::more` is not.
fn is_below(path: &str, root: &str) -> bool {
    let rest = path.strip_prefix(root);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}
