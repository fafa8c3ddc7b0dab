//! A three-way merge of `Cargo.toml`: what the user added, changed or removed since the last run stays so.

use super::with_current_header;
use toml_edit::{ArrayOfTables, DocumentMut, Item, Table, TableLike, TomlError, Value};

/// The generated code needs these dependencies, from the source that `--sdk` chose.
const SDK: [[&str; 2]; 2] = [
    ["dependencies", "tfsdk-rest"],
    ["dev-dependencies", "tfsdk-acceptance"],
];
const SOURCE_KEYS: [&str; 7] = [
    "workspace",
    "version",
    "path",
    "git",
    "rev",
    "branch",
    "tag",
];

/// The keys that count as generated in a crate without a record. The values mean nothing.
const LEGACY_KEYS: &str = "
    package = { name = 0, description = 0, version = 0, edition = 0, rust-version = 0, publish = 0 }
    workspace = {}
    bin = 0
    dependencies.tfsdk-rest = 0
    dev-dependencies.tfsdk-acceptance = 0
    lints.workspace = 0
    profile.release = { opt-level = 0, lto = 0, codegen-units = 0, strip = 0 }";

/// Applies to `own`, the user's manifest, the changes from `base`, which the last run generated, to `generated`.
pub fn manifest(
    own: &str,
    base: Option<&DocumentMut>,
    generated: &DocumentMut,
) -> Result<String, TomlError> {
    let fresh = generated.to_string();
    let mut merged: DocumentMut = with_current_header(own, &fresh).parse()?;
    let base = match base {
        Some(base) => base.clone(),
        None => legacy_base(own)?,
    };
    if base.to_string() == own && !has_own_comments(own) {
        return Ok(fresh);
    }
    move_git_dependencies(&mut merged, generated);
    merge_table(merged.as_table_mut(), base.as_table(), generated.as_table());
    for [section, name] in SDK {
        if let Some(wanted) = generated.get(section).and_then(|section| section.get(name))
            && let Some(section) = merged
                .entry(section)
                .or_insert(toml_edit::table())
                .as_table_like_mut()
        {
            set_source(section, name, wanted);
            if let Some(dependency) = section.get_mut(name).and_then(Item::as_inline_table_mut) {
                dependency.fmt();
            }
        }
    }
    Ok(merged.to_string())
}

/// Moves the user's dependencies on further SDK crates, such as `tfsdk`, to the git revision that `tfsdk-rest` moves to.
/// The types of two revisions would not fit together.
fn move_git_dependencies(own: &mut DocumentMut, generated: &DocumentMut) {
    let [section, runtime] = SDK[0];
    let [old, new] =
        [&*own, generated].map(|manifest| git_source(manifest.get(section)?.get(runtime)?));
    let (Some(old), Some((url, revision))) = (old, new) else {
        return;
    };
    for [section, _] in SDK {
        let Some(dependencies) = own
            .as_table_mut()
            .get_mut(section)
            .and_then(Item::as_table_like_mut)
        else {
            continue;
        };
        for (_, dependency) in dependencies.iter_mut() {
            if git_source(dependency).as_ref() == Some(&old)
                && let Some(dependency) = dependency.as_table_like_mut()
            {
                set(dependency, "git", &toml_edit::value(&url));
                set(dependency, "rev", &toml_edit::value(&revision));
            }
        }
    }
}

/// The URL and the revision of a git dependency.
fn git_source(dependency: &Item) -> Option<(String, String)> {
    let text = |key: &str| dependency.get(key)?.as_str().map(str::to_owned);
    text("git").zip(text("rev"))
}

fn has_own_comments(manifest: &str) -> bool {
    manifest.lines().skip(1).any(|line| line.contains('#'))
}

fn legacy_base(own: &str) -> Result<DocumentMut, TomlError> {
    let mut base: DocumentMut = own.parse()?;
    retain_keys(
        base.as_table_mut(),
        LEGACY_KEYS.parse::<DocumentMut>()?.as_table(),
    );
    if let Some(package) = base.get_mut("package").and_then(Item::as_table_like_mut) {
        set(package, "version", &toml_edit::value("0.1.0"));
    }
    if let Some(binaries) = base.get_mut("bin").and_then(Item::as_array_of_tables_mut) {
        binaries.retain(|binary| binary.get("path").and_then(Item::as_str) == Some("src/main.rs"));
    }
    Ok(base)
}

fn retain_keys(table: &mut dyn TableLike, wanted: &dyn TableLike) {
    let keys: Vec<String> = table.iter().map(|(key, _)| key.to_owned()).collect();
    for key in keys {
        let inner = table.get_mut(&key).and_then(Item::as_table_like_mut);
        match (inner, wanted.get(&key).map(Item::as_table_like)) {
            (_, None) => drop(table.remove(&key)),
            (Some(inner), Some(Some(wanted))) => retain_keys(inner, wanted),
            _ => {}
        }
    }
}

fn merge_table(own: &mut dyn TableLike, base: &dyn TableLike, new: &dyn TableLike) {
    let removed = base.iter().filter(|(key, _)| !new.contains_key(key));
    for (key, _) in new.iter().chain(removed) {
        let (base, new) = (base.get(key), new.get(key));
        if is_same(base, new) {
            continue;
        }
        let is_unedited = is_same(own.get(key), base);
        match (own.get_mut(key), new) {
            (_, None) if is_unedited => drop(own.remove(key)),
            (Some(Item::ArrayOfTables(own)), _) => merge_targets(own, base, new),
            (Some(own), Some(Item::Table(new))) if own.is_table() => merge_inner(own, base, new),
            (_, Some(new)) if is_unedited => set(own, key, new),
            (Some(own), new) => merge_inner(
                own,
                base,
                new.and_then(Item::as_table_like).unwrap_or(&Table::new()),
            ),
            (None, _) => {}
        }
    }
}

fn merge_inner(own: &mut Item, base: Option<&Item>, new: &dyn TableLike) {
    if let Some(own) = own.as_table_like_mut() {
        merge_table(
            own,
            base.and_then(Item::as_table_like).unwrap_or(&Table::new()),
            new,
        );
    }
}

/// `[[bin]]` and `[[test]]`: at most one target of each kind is generated, and its name identifies it.
fn merge_targets(own: &mut ArrayOfTables, base: Option<&Item>, new: Option<&Item>) {
    let [base, new] = [base, new].map(|item| item?.as_array_of_tables()?.get(0));
    let is_ours = |target: &Table| {
        [base, new]
            .iter()
            .flatten()
            .any(|ours| is_same(ours.get("name"), target.get("name")))
    };
    let Some(new) = new else {
        return own.retain(|target| !is_ours(target));
    };
    if !own.iter().any(is_ours) {
        own.push(new.iter().map(|(key, item)| (key, item.clone())).collect());
    }
    for target in own.iter_mut().filter(|target| is_ours(target)) {
        merge_table(target, base.unwrap_or(&Table::new()), new);
    }
}

/// Changes where a dependency comes from, and keeps the user's other keys, such as `features`.
fn set_source(section: &mut dyn TableLike, name: &str, wanted: &Item) {
    let Some(own) = section.get_mut(name).and_then(Item::as_table_like_mut) else {
        return set(section, name, wanted);
    };
    for key in SOURCE_KEYS {
        match wanted
            .get(key)
            .or((key == "version" && wanted.is_str()).then_some(wanted))
        {
            Some(value) => set(own, key, value),
            None => drop(own.remove(key)),
        }
    }
}

/// Sets a key, and keeps the comments around its value.
fn set(table: &mut dyn TableLike, key: &str, new: &Item) {
    match (table.get_mut(key), new) {
        (Some(old), _) if is_same(Some(old), Some(new)) => {}
        (Some(Item::Value(old)), Item::Value(new)) => {
            let decor = old.decor().clone();
            *old = new.clone();
            *old.decor_mut() = decor;
        }
        _ => drop(table.insert(key, new.clone())),
    }
}

fn is_same(left: Option<&Item>, right: Option<&Item>) -> bool {
    let [left, right] = [left, right].map(|item| Some(content(&item?.clone().into_value().ok()?)));
    left == right
}

/// A value without its formatting.
fn content(value: &Value) -> serde_json::Value {
    match value {
        Value::String(text) => text.value().as_str().into(),
        Value::Array(values) => values.iter().map(content).collect(),
        Value::InlineTable(table) => table
            .iter()
            .map(|(key, value)| (key, content(value)))
            .collect(),
        scalar => scalar.clone().decorated("", "").to_string().into(),
    }
}
