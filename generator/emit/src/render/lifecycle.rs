//! The files in a crate's `tests/` folder.

use super::text;
use crate::files::Problem;
use crate::model::Provider;
use crate::{source, view};
use tfsdk_cases::CASES;

/// Paths and texts.
pub(super) fn files(model: &Provider) -> Result<[(String, String); 2], Problem> {
    let tests = "tests/lifecycle.rs";
    let mut cases = text(CASES, &())?;
    source::write_yaml(&view::cases(model), &mut cases).map_err(|error| Problem::bug(&error))?;
    Ok([
        (tests.to_owned(), text(tests, &view::lifecycle(model))?),
        (CASES.to_owned(), cases.trim_end().to_owned() + "\n"),
    ])
}
