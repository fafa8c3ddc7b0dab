//! `api-check OLD NEW` lists the changes that break programs written against the crates in `OLD`.
//!
//! Each folder holds rustdoc's JSON, one file for each crate; `.ci/public-api` writes them. Items are matched by
//! public path, so they may move between private modules and between the crates of a folder. Signatures are compared
//! as written: renaming a generic parameter or introducing a type alias counts as a change.

mod compare;
mod contract;
mod crates;
mod exports;

use anyhow::{Result, bail};
use crates::Crates;
use std::process::ExitCode;

fn main() -> Result<ExitCode> {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let [old, new] = &arguments[..] else {
        bail!("usage: api-check OLD_FOLDER NEW_FOLDER");
    };
    let (old, new) = (Crates::read(old.as_ref())?, Crates::read(new.as_ref())?);
    let (old, new) = (exports::of(&old)?, exports::of(&new)?);
    let changes = compare::breaking_changes(&old, &new);
    for change in &changes {
        println!("{change}");
    }
    eprintln!(
        "{} public paths, {} breaking changes",
        old.len(),
        changes.len()
    );
    Ok(ExitCode::from(u8::from(!changes.is_empty())))
}
