//! Reads and writes `.generated.toml`, the list of files that the last run wrote. The `@generated` marker alone cannot
//! identify them: users copy generated files, marker included.

use super::disk::OutputFolder;
use super::{MARKER, Problem, paths};
use std::collections::BTreeSet;
use toml_edit::{DocumentMut, Value};

pub const RECORD: &str = ".generated.toml";

#[derive(Default)]
pub struct Record {
    /// The only files that a later run may delete.
    pub files: BTreeSet<String>,
    /// `Cargo.toml` as generated, without the user's edits.
    pub manifest: Option<DocumentMut>,
}

impl Record {
    pub fn read(output: &mut OutputFolder) -> Result<Option<Self>, Problem> {
        let Some(file) = output.file(RECORD)? else {
            return Ok(None);
        };
        Self::parse(&file.text).map(Some).ok_or_else(|| Problem {
            sentence: format!(
                "`{}` is not a valid record of generated files",
                output.folder.join(RECORD).display()
            ),
            help: "restore it from version control, or delete it; nothing was written".to_owned(),
        })
    }

    fn parse(text: &str) -> Option<Self> {
        let record: DocumentMut = text.parse().ok()?;
        let path = |value: &Value| {
            value
                .as_str()
                .filter(|path| paths::is_inside(path))
                .map(str::to_owned)
        };
        Some(Self {
            files: record
                .get("files")?
                .as_array()?
                .iter()
                .map(path)
                .collect::<Option<_>>()?,
            manifest: match record.get("manifest") {
                Some(manifest) => Some(manifest.as_str()?.parse().ok()?),
                None => None,
            },
        })
    }

    pub fn text(&self) -> String {
        let mut text = format!(
            "# {MARKER}. Do not edit.\n# The only files that a later run may delete.\nfiles = [\n"
        );
        for path in &self.files {
            text.extend(["  \"", path, "\",\n"]);
        }
        text += "]\n";
        if let Some(manifest) = &self.manifest {
            text += "\n# Where Cargo.toml differs from this, a later run keeps your edit.\n";
            text += &format!("manifest = {}\n", Value::from(manifest.to_string()));
        }
        text
    }
}
