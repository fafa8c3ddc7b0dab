//! Looks for one value or line in a file that `gen` wrote, without parsing the file.

use std::io::{BufRead, BufReader};
use std::path::Path;

/// The text after `key:` at the start of a line.
pub fn top_level_value(path: &Path, key: &str) -> Option<String> {
    let lines = BufReader::new(std::fs::File::open(path).ok()?).lines();
    lines
        .map_while(Result::ok)
        .find_map(|line| Some(line.strip_prefix(key)?.strip_prefix(':')?.trim().to_owned()))
}

/// Whether a line without its indentation `fits`; `None` if there is no readable file.
pub fn has_line(path: &Path, fits: &dyn Fn(&str) -> bool) -> Option<bool> {
    if !path.is_file() {
        return None;
    }
    let mut file = BufReader::new(std::fs::File::open(path).ok()?);
    let mut line = String::new();
    while file.read_line(&mut line).ok()? > 0 {
        if fits(line.trim_ascii()) {
            return Some(true);
        }
        line.clear();
    }
    Some(false)
}
