//! Renders the files of a crate's `tests/` folder: the lifecycle test, and its cases and checks as YAML.

use super::text;
use crate::files::Problem;
use crate::model::Provider;
use crate::{source, view};
use tfsdk_cases::{CASES, CHECKS};

/// Paths and texts.
pub(super) fn files(model: &Provider) -> Result<[(String, String); 3], Problem> {
    let (tests, cases) = ("tests/lifecycle.rs", view::cases(model));
    Ok([
        (tests.to_owned(), text(tests, &view::lifecycle(model))?),
        yaml_file(CASES, &cases)?,
        yaml_file(CHECKS, &view::checks(model, &cases))?,
    ])
}

fn yaml_file(path: &str, content: &impl serde::Serialize) -> Result<(String, String), Problem> {
    let mut yaml = text(path, &())?;
    source::write_yaml(content, &mut yaml).map_err(|error| Problem::bug(&error))?;
    Ok((path.to_owned(), yaml.trim_end().to_owned() + "\n"))
}
