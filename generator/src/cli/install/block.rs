//! The `required_providers` block of an installed provider, and the file of `--out`.

use super::address::Address;
use super::mirror::Installed;
use crate::files::Problem;
use crate::model::Provider;
use std::fs;
use std::path::Path;

const HEADER: &str = "# Written by `gen install`, which replaces this file.\n";

pub fn text(model: &Provider, address: &Address, installed: &Installed) -> String {
    // Terraform takes a type's prefix, up to its first underscore, as the local name.
    let name = model.name.split('_').next().unwrap_or_default();
    let operator = if installed.is_newest { ">= " } else { "" };
    format!(
        "terraform {{\n  required_providers {{\n    {name} = {{\n      source  = \"{address}\"\n      \
         version = \"{operator}{}\"\n    }}\n  }}\n}}\n",
        installed.version
    )
}

/// Fails if the file is the user's.
pub fn check(path: &Path) -> Result<(), Problem> {
    let is_own =
        |bytes: Vec<u8>| bytes.is_empty() || bytes.starts_with(HEADER.trim_end().as_bytes());
    if !path.exists() || path.is_file() && fs::read(path).is_ok_and(is_own) {
        return Ok(());
    }
    Err(Problem {
        sentence: format!(
            "`{}` exists, and `gen install` did not write it",
            path.display()
        ),
        help: "name another file with `--out`, or omit it and copy the printed block".to_owned(),
    })
}

pub fn write(path: &Path, block: &str) -> Result<(), Problem> {
    fs::write(path, format!("{HEADER}{block}")).map_err(|error| Problem {
        sentence: format!(
            "the provider is installed, but `{}` cannot be written: {error}",
            path.display()
        ),
        help: "check its folder and permissions, or omit `--out`".to_owned(),
    })
}
