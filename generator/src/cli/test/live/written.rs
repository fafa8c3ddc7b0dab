//! Keeps `live.fixes.yaml`, the lines that `--fix` has written. A line that the user then removes from the mapping is
//! not written again.

use super::problem;
use crate::cli::whole_file;
use crate::files::Problem;
use crate::source;
use std::cell::RefCell;
use std::path::{Path, PathBuf};

const FILE: &str = "live.fixes.yaml";
const HEADER: &str = "# The lines that `gen test --live --fix` has written. It does not write one twice: to allow that, delete it here.\n";
/// The start of the comment of each such line in the mapping.
const COMMENT: &str = "# live: ";

/// A mapping that has lost all of more lines than these is a new one, even beside a record.
const MOST_REJECTED: usize = 3;

pub struct Written {
    path: PathBuf,
    /// Those of earlier runs.
    pub earlier: Vec<String>,
    /// Those of an earlier mapping, which the next write drops.
    outdated: RefCell<Vec<String>>,
}

impl Written {
    /// Reads the file beside the mapping. A mapping without any written line may be a new one, which rejects none.
    pub fn open(mapping: &Path, has_record: bool) -> Result<Self, Problem> {
        let path = mapping.with_file_name(FILE);
        let mut earlier = match path.exists() {
            true => read(&path).map_err(|why| {
                problem(
                    format!("`{}` cannot be used: {why}", path.display()),
                    "make it a list of strings, or delete it",
                )
            })?,
            false => Vec::new(),
        };
        let has_any = source::read_text(mapping).is_ok_and(|text| text.contains(COMMENT));
        let outdated = RefCell::default();
        if !has_any && (earlier.len() > MOST_REJECTED || !has_record) {
            outdated.replace(std::mem::take(&mut earlier));
        }
        Ok(Self {
            path,
            earlier,
            outdated,
        })
    }

    pub fn add(&self, lines: &[String]) -> Result<(), String> {
        let _turn = whole_file::take_turn(&self.path);
        let mut all = if self.path.exists() {
            read(&self.path)?
        } else {
            Vec::new()
        };
        let outdated = self.outdated.take();
        all.retain(|line| !outdated.contains(line));
        all.extend_from_slice(lines);
        let entries = all
            .iter()
            .map(|line| format!("- {}\n", serde_json::json!(line)));
        whole_file::write(&self.path, HEADER.to_owned() + &String::from_iter(entries))
    }
}

fn read(path: &Path) -> Result<Vec<String>, String> {
    let text = source::read_text(path).map_err(|fault| fault.message)?;
    source::from_yaml::<Option<Vec<String>>>(&text).map(Option::unwrap_or_default)
}
