//! Compares hand-written types for `gen diff`. No model has their schemas, so it builds the crates and asks their
//! providers. A type that it cannot compare is named, with the reason.

use super::arguments::Format;
use super::{beside, report, rust_code};
use crate::diagnostic::harmless;
use crate::evolve::Change;
use crate::model::{Custom, Provider};
use crate::provider_schema::{self, ProviderSchema};
use crate::view;
use serde::Serialize;
use serde_json::Value as Json;
use std::path::{Path, PathBuf};
use tfsdk_conventions::collections::OrderBy;

const NO_OLD_CRATE: &str =
    "its earlier code is unknown; pass the released crate as OLD and the present one as NEW";

/// The earlier side of a comparison.
pub enum Earlier {
    Model {
        package: String,
        types: Custom,
        path: PathBuf,
    },
    Schema(Box<ProviderSchema>),
}

#[derive(Serialize)]
pub struct NotCompared {
    kind: &'static str,
    name: String,
    reason: String,
}

/// Each type with its kind.
fn types(custom: &Custom) -> impl Iterator<Item = (&'static str, &String)> {
    let kinds = [
        ("resource", &custom.resources),
        ("data source", &custom.data_sources),
        ("function", &custom.functions),
    ];
    kinds
        .into_iter()
        .flat_map(|(kind, names)| names.iter().map(move |name| (kind, name)))
}

/// Adds the changes of the types that both sides have, and returns those that were not compared. `folder` is the
/// crate of `model`.
pub fn compare(
    earlier: Earlier,
    (model, folder): (&Provider, &Path),
    changes: &mut Vec<Change>,
    format: Format,
) -> Vec<NotCompared> {
    let mut common = model.custom.clone();
    common
        .resources
        .retain(|name| earlier.has("resource", name));
    common
        .data_sources
        .retain(|name| earlier.has("data source", name));
    common
        .functions
        .retain(|name| earlier.has("function", name));
    // The comparison with a schema has listed them as changes.
    changes.retain(|change| {
        change.breaking
            || !change.attribute.is_empty()
            || !types(&common).any(|one| one == (change.kind, &change.name))
    });
    if earlier.has_code_of(folder) {
        return Vec::new();
    }
    let mut not_compared = Vec::new();
    let functions = Custom {
        functions: std::mem::take(&mut common.functions),
        ..Custom::default()
    };
    if !common.is_empty() {
        match schemas(earlier, model, folder, format) {
            Ok([old, new]) => {
                changes.extend(provider_schema::compare_hand_written(&old, &new, &common))
            }
            Err(reason) => not_compared.extend(with_reason(&common, &reason)),
        }
        changes.order_by(|one, other| (!one.breaking, one).cmp(&(!other.breaking, other)));
    }
    not_compared.extend(with_reason(
        &functions,
        "`gen diff` does not compare the signatures of functions",
    ));
    not_compared
}

fn with_reason(custom: &Custom, reason: &str) -> Vec<NotCompared> {
    let entry = |(kind, name): (_, &String)| NotCompared {
        kind,
        name: name.clone(),
        reason: reason.to_owned(),
    };
    types(custom).map(entry).collect()
}

pub fn text(all: &[NotCompared], format: Format) -> String {
    let (heading, bullet) = match format {
        Format::Markdown if !all.is_empty() => ("\n### Not compared\n\n", "- "),
        _ => ("", "not compared: "),
    };
    let lines = all.iter().map(|NotCompared { kind, name, reason }| {
        format!("{bullet}{kind} `{name}` is hand-written, and {reason}\n")
    });
    harmless(&format!("{heading}{}", String::from_iter(lines)))
}

impl Earlier {
    /// `path` is the model's file or its crate.
    pub fn of(model: &Provider, path: &Path) -> Self {
        let path = if path.is_dir() {
            path.to_owned()
        } else {
            path.with_file_name("")
        };
        Self::Model {
            package: view::package(&model.name),
            types: model.custom.clone(),
            path,
        }
    }

    fn has(&self, kind: &str, name: &String) -> bool {
        match (self, kind) {
            (Self::Model { types: own, .. }, _) => types(own).any(|one| one == (kind, name)),
            (Self::Schema(schema), "resource") => schema.resources.contains_key(name),
            (Self::Schema(schema), "data source") => schema.data_sources.contains_key(name),
            (Self::Schema(schema), _) => schema.functions.contains(name),
        }
    }

    /// Whether it is another crate with the same hand-written code, which saves two builds.
    fn has_code_of(&self, folder: &Path) -> bool {
        let Self::Model { path, .. } = self else {
            return false;
        };
        let code = |folder: &Path| {
            rust_code::of_modules(&folder.join("src"), &["custom", "hooks"].map(str::to_owned))
        };
        !is_same_folder(path, folder)
            && code(path).is_some_and(|earlier| Some(earlier) == code(folder))
    }
}

fn is_same_folder(one: &Path, other: &Path) -> bool {
    one.join(".").canonicalize().ok() == other.join(".").canonicalize().ok()
}

fn is_crate(folder: &Path) -> bool {
    folder.join("Cargo.toml").is_file() && folder.join("src/custom").is_dir()
}

/// The earlier and the present schema, or why one is unknown.
fn schemas(
    earlier: Earlier,
    model: &Provider,
    folder: &Path,
    format: Format,
) -> Result<[ProviderSchema; 2], String> {
    if matches!(&earlier, Earlier::Model { path, .. } if !is_crate(path) || is_same_folder(path, folder))
    {
        return Err(NO_OLD_CRATE.to_owned());
    }
    if !is_crate(folder) {
        return Err("its present code is unknown; pass its crate as NEW".to_owned());
    }
    let old = match earlier {
        Earlier::Model { package, path, .. } => schema_of(&path, &package, format)?,
        Earlier::Schema(schema) => *schema,
    };
    Ok([old, schema_of(folder, &view::package(&model.name), format)?])
}

fn schema_of(folder: &Path, package: &str, format: Format) -> Result<ProviderSchema, String> {
    let shown = report::shell_word(folder);
    report::note(
        &harmless(&format!(
            "compiling `{shown}` for its hand-written types; a first build takes minutes"
        )),
        format,
    );
    let cargo = |arguments: &[&str]| {
        let mut command = tfsdk_testing::cargo::command();
        let output = command
            .args(arguments)
            .current_dir(folder.join("."))
            .output();
        output.map_err(|_| "Cargo is not on the PATH".to_owned())
    };
    // In a shared target folder, Cargo would take the other crate's build for this one's.
    if !cargo(&["clean", "--quiet", "--package", package])?
        .status
        .success()
    {
        return Err(format!("`cargo clean` fails in `{shown}`"));
    }
    let output = cargo(&[
        "build",
        "--quiet",
        "--message-format=json",
        "--bin",
        package,
    ])?;
    let messages = String::from_utf8_lossy(&output.stdout);
    let mut messages = messages.lines().flat_map(serde_json::from_str::<Json>);
    let program = messages
        .find_map(|message| Some(PathBuf::from(message["executable"].as_str()?)))
        .filter(|_| output.status.success())
        .ok_or_else(|| format!("`cargo build` fails in `{shown}`"))?;
    beside::schema(&program).map_err(|_| format!("the provider in `{shown}` returns no schema"))
}
