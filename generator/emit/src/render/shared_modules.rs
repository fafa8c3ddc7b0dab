//! Finds the modules in `src/hooks` that hold code for several hooks, and that the mapping does not list.

use crate::files::Handwritten;
use serde::Serialize;
use std::collections::BTreeMap;

const FOLDER: &str = "src/hooks/";
/// How the functions of a hook module begin.
const HOOKS: [&str; 6] = [
    "before_",
    "after_",
    "plan",
    "validate_",
    "encode_",
    "decode_",
];

/// The view of `src/hooks/mod.rs`.
#[derive(Serialize)]
pub struct HookModules<'a> {
    modules: &'a [String],
    shared: Vec<&'a str>,
}

impl<'a> HookModules<'a> {
    /// Also returns the paths of the shared modules. The hooks of a resource that was renamed or removed no longer
    /// compile, so a file with hooks counts only if other code uses it.
    pub fn find(modules: &'a [String], handwritten: &'a Handwritten) -> (Self, Vec<&'a str>) {
        let mut files = BTreeMap::new();
        for (path, code) in &handwritten.code {
            files.extend(module_name(path).map(|name| (name, (path.as_str(), code.as_str()))));
        }
        let is_listed = |name: &str| modules.iter().any(|module| module == name);
        let mut compiled = Vec::from_iter(files.extract_if(.., |name, _| is_listed(name)));
        // A `#[path]` attribute has compiled it already.
        files.retain(|name, _| {
            !handwritten
                .code
                .values()
                .any(|code| code.contains(&format!("{name}.rs\"]")))
        });
        let count = compiled.len();
        while let Some(name) = files.iter().find_map(|(name, (_, code))| {
            let is_used = compiled.iter().any(|(_, (_, user))| uses(user, name));
            (is_used || !has_hooks(code)).then_some(*name)
        }) {
            compiled.extend(files.remove_entry(name));
        }
        compiled[count..].sort_unstable();
        let (shared, paths) = compiled[count..]
            .iter()
            .map(|(name, (path, _))| (*name, *path))
            .unzip();
        (Self { modules, shared }, paths)
    }
}

fn module_name(path: &str) -> Option<&str> {
    let file = path.strip_prefix(FOLDER)?;
    let name = file.strip_suffix("/mod.rs").or(file.strip_suffix(".rs"))?;
    (crate::view::is_module_name(name) && name != "tests").then_some(name)
}

fn has_hooks(code: &str) -> bool {
    HOOKS
        .iter()
        .any(|start| code.contains(&format!("pub fn {start}")))
}

/// `crate::keys` has a module of the same name as each resource's hooks.
fn uses(code: &str, name: &str) -> bool {
    code.match_indices(&format!("{name}::")).any(|(at, _)| {
        let before = &code[..at];
        !before.ends_with("keys::")
            && !before.ends_with(|letter: char| letter.is_alphanumeric() || letter == '_')
    })
}
