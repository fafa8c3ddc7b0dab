//! Writes lines into the overrides of `gen test`, unless a test would refuse them.

use super::Lines;
use super::merged::Merged;
use crate::cli::arguments::{Format, InputArguments};
use crate::cli::{DONE, WRONG, input, project, report, whole_file};
use crate::files::Problem;
use crate::model::Provider;
use crate::view;
use gen_input::yaml_edit;
use std::path::{Path, PathBuf};
use tfsdk_acceptance::{OVERRIDES, overrides_for_mock};

const NEW_FILE: &str = "overrides.yaml";

/// Returns the exit code.
pub fn set(
    input: &InputArguments,
    named: Option<&Path>,
    lines: &Lines,
    writes: bool,
) -> Result<u8, Problem> {
    let Some((analysis, _)) = input::analyse(input) else {
        return Ok(WRONG);
    };
    let path = named.map_or_else(|| default_path(input), Path::to_owned);
    let _turn = whole_file::take_turn(&path);
    let merged = Merged::new(&path, &[], lines)?;
    check(&merged.main.text, &analysis.model).map_err(|why| Problem {
        sentence: format!(
            "`{}` would have an error, so nothing was written: {why}",
            path.display()
        ),
        help: "correct the line; `gen explain overrides` describes the file".to_owned(),
    })?;
    if writes && !merged.is_unchanged() {
        merged.write()?;
    }
    match input.format {
        Format::Json => report::json(&merged.to_json(writes)),
        _ => report::out(&merged.describe(writes, true)),
    }
    Ok(DONE)
}

/// In the order in which `gen test` searches.
fn default_path(input: &InputArguments) -> PathBuf {
    let of_crate = project::locked_crate(input).map(|folder| folder.join(OVERRIDES));
    let of_crate = of_crate.filter(|path| path.exists());
    let is_crate_named = input.lock.is_some();
    (of_crate.clone().filter(|_| is_crate_named))
        .or_else(|| project::overrides(input))
        .or(of_crate)
        .unwrap_or_else(|| project::mapping_place(input).with_file_name(NEW_FILE))
}

fn check(text: &str, model: &Provider) -> Result<(), String> {
    view::cases(model).overridden(&overrides_for_mock(text))?;
    gen_live::check_overrides(&yaml_edit::parse(text).unwrap_or_default(), model)
}
