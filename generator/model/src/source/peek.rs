//! Reads one value of a YAML file that `gen` wrote, without parsing the file.

use std::io::{BufRead, BufReader};
use std::path::Path;

/// The text after `key:` at the start of a line.
pub fn top_level_value(path: &Path, key: &str) -> Option<String> {
    let lines = BufReader::new(std::fs::File::open(path).ok()?).lines();
    lines
        .map_while(Result::ok)
        .find_map(|line| Some(line.strip_prefix(key)?.strip_prefix(':')?.trim().to_owned()))
}
