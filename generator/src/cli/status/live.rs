//! Reads the record of the live test and the overrides, for each resource's verdict and waived checks.

use crate::cli::arguments::InputArguments;
use crate::cli::{project, proofs, yaml_file};
use crate::files::Problem;
use crate::model::Provider;
use crate::source;
use gen_live::{Record, Summary};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use tfsdk_acceptance::OVERRIDES;

/// The stale part of a resource whose record is too old to have digests.
const UNKNOWN_PART: &str = "unknown";

/// By type name. `folder` is the model's crate.
pub fn summaries(
    input: &InputArguments,
    model: &Provider,
    folder: &Path,
) -> Result<BTreeMap<String, Summary>, Problem> {
    let path = project::live_record(input, folder);
    let record = if path.exists() {
        proofs::read_record(&path)?
    } else {
        Record::default()
    };
    let overrides = match overrides_path(input, folder, &record, &path) {
        Some(path) => read_overrides(&path)?,
        None => Json::Null,
    };
    let mut stale = record.stale(model, &|name| proofs::hook_code(model, folder, name));
    for name in record.without_digests() {
        stale.insert(name.clone(), vec![UNKNOWN_PART]);
    }
    let mut summaries = BTreeMap::new();
    for name in model.resources.keys() {
        let mut summary = record.summary(model, name, &overrides);
        summary.stale = stale.remove(name).unwrap_or_default();
        summaries.insert(name.clone(), summary);
    }
    Ok(summaries)
}

/// The file of the recorded run, or else the one that a live test would take.
fn overrides_path(
    input: &InputArguments,
    folder: &Path,
    record: &Record,
    record_path: &Path,
) -> Option<PathBuf> {
    let recorded = record.input("overrides").iter();
    recorded
        .map(|path| record_path.with_file_name(path))
        .chain(project::overrides(input))
        .chain([folder.join(OVERRIDES)])
        .find(|path| path.is_file())
}

fn read_overrides(path: &Path) -> Result<Json, Problem> {
    const HELP: &str = "correct this overrides file";
    let file = yaml_file::read(path, HELP)?;
    if file.text.trim().is_empty() {
        return Ok(Json::Null);
    }
    source::from_yaml(&file.text).map_err(|why| Problem {
        sentence: format!("`{}`: {why}", path.display()),
        help: HELP.to_owned(),
    })
}
