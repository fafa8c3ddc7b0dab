//! Finds the hook points of a model from a release that did not record them.
//!
//! 0.1.5 added points, and wrote the same model and the same Rust as 0.1.4. Only other files of the crate differ.

use crate::model::{HookPoints, Provider};
use std::path::Path;

/// Generated files, each with a text that it has only since 0.1.5.
const SIGNS_OF_ALL_POINTS: [(&str, &str); 2] = [
    ("scripts/regeneration.sh", "**Review:**"),
    (
        "README.md",
        "If nobody uses the provider yet, delete the breaking change",
    ),
];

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
    SIGNS_OF_ALL_POINTS.iter().find_map(|(file, sign)| {
        match generated_text(&folder.join(file))?.contains(sign) {
            true => Some(HookPoints::All),
            false => Some(HookPoints::Basic),
        }
    })
}

fn generated_text(path: &Path) -> Option<String> {
    if !path.is_file() {
        return None;
    }
    let text = std::fs::read_to_string(path).ok()?;
    text.lines().next()?.contains("@generated").then_some(text)
}
