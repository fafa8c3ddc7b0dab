//! Finds the hook points of a model from a release that did not record them.
//!
//! 0.1.5 added points, and wrote the same model and the same Rust as 0.1.4. Only other files of the crate differ.

use crate::model::{HookPoints, Provider};
use crate::source::has_line;
use std::path::Path;

/// Whether the provider has a hook that runs at more points since 0.1.5.
pub(crate) fn are_relevant(model: &Provider) -> bool {
    let mut hooks = model
        .resources
        .values()
        .flat_map(|resource| &resource.hooks);
    hooks.any(|hook| {
        matches!(
            hook.split('.').next(),
            Some("encode" | "decode" | "after_read")
        )
    })
}

/// Completes the `model` that was read from `path`.
pub(super) fn recover(model: &mut Provider, path: &Path) {
    if model.extensions.hook_points.is_none() && are_relevant(model) {
        model.extensions.hook_points = of_crate(&path.with_file_name(""));
    }
}

fn of_crate(folder: &Path) -> Option<HookPoints> {
    if !folder.join("src/hooks").is_dir() {
        return None;
    }
    let in_readme = "If nobody uses the provider yet, delete the breaking change";
    of_file(&folder.join("scripts/regeneration.sh"), "**Review:**")
        .or_else(|| of_file(&folder.join("README.md"), in_readme))
}

/// The points by a generated file that has `sign` only since 0.1.5.
fn of_file(path: &Path, sign: &str) -> Option<HookPoints> {
    if has_line(path, &|line| line.contains(sign))? {
        return Some(HookPoints::All);
    }
    let is_generated = has_line(path, &|line| line.contains("@generated"))?;
    is_generated.then_some(HookPoints::Basic)
}
