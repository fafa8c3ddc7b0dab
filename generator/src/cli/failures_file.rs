//! Reads and writes `live.failures.json`, which lies beside the live test's record while a check fails.

use super::whole_file;
use crate::files::Problem;
use crate::source::visible_json;
use gen_live::{Failures, Report};
use std::io::ErrorKind;
use std::path::Path;

const NAME: &str = "live.failures.json";

pub fn read(record: &Path) -> Result<Failures, Problem> {
    let path = record.with_file_name(NAME);
    let parsed = match std::fs::read_to_string(&path) {
        Ok(text) => Failures::parse(&text),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Failures::default()),
        Err(error) => Err(error.to_string()),
    };
    parsed.map_err(|why| Problem {
        sentence: format!("`{}` cannot be used: {why}", path.display()),
        help: "delete it; `gen test --live URL --record` writes it again".to_owned(),
    })
}

/// The caller has the record's turn.
pub fn update(record: &Path, report: &Report) -> Result<(), String> {
    let path = record.with_file_name(NAME);
    let mut failures = read(record).map_err(|problem| problem.sentence)?;
    failures.update(report);
    if !failures.is_empty() {
        let text = serde_json::to_string_pretty(&failures).map_err(|error| error.to_string())?;
        return whole_file::write(&path, visible_json(&text) + "\n");
    }
    if path.exists() {
        std::fs::remove_file(&path)
            .map_err(|error| format!("`{}` cannot be deleted: {error}", path.display()))?;
    }
    Ok(())
}
