//! The rows that `gen review --format json` prints for a subject.

use super::subject::Subject;
use serde::Deserialize;
use serde_json::Value as Json;
use std::fmt;
use std::path::Path;
use std::process::Command;

#[derive(Clone, Deserialize)]
pub struct Row {
    pub label: String,
    pub subject: String,
    pub text: String,
    pub details: Vec<String>,
    #[serde(default)]
    fine_print: Vec<String>,
}

#[derive(Clone, Deserialize)]
pub struct Sheet {
    pub rows: Vec<Row>,
    pub questions: Vec<Json>,
}

/// The parts of `text` that each `%` of `pattern` stands for.
pub fn matched<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let Some((start, pattern)) = pattern.split_once('%') else {
        return (pattern == text).then(Vec::new);
    };
    let text = text.strip_prefix(start)?;
    (1..=text.len()).find_map(|end| {
        let (part, rest) = text.split_at_checked(end)?;
        let mut parts = matched(pattern, rest)?;
        parts.insert(0, part);
        Some(parts)
    })
}

impl Row {
    pub fn statements(&self) -> impl Iterator<Item = &str> {
        let all = std::iter::once(&self.text)
            .chain(&self.details)
            .chain(&self.fine_print);
        all.map(String::as_str)
    }

    /// The parts of the first statement that fits `pattern`.
    pub fn parts(&self, pattern: &str) -> Option<Vec<&str>> {
        self.statements()
            .find_map(|statement| matched(pattern, statement))
    }

    pub fn says(&self, patterns: &[&str]) -> bool {
        patterns.iter().any(|pattern| self.parts(pattern).is_some())
    }

    pub fn key(&self) -> String {
        format!("{} {}", self.label, self.subject)
            .trim_end()
            .to_owned()
    }
}

fn run_gen(folder: &Path, document: &Json, arguments: &[&str]) -> Result<Vec<u8>, String> {
    std::fs::write(folder.join("openapi.json"), document.to_string()).unwrap();
    let mut command = Command::new(tests::build::tested_gen());
    command
        .args(arguments)
        .args(["--spec", "openapi.json"])
        .current_dir(folder);
    let output = command.output().expect("gen runs");
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned());
    }
    Ok(output.stdout)
}

impl Sheet {
    pub fn of(subject: &Subject) -> Result<Self, String> {
        let project = tempfile::tempdir().unwrap();
        let folder = project.path();
        std::fs::write(folder.join("mapping.yaml"), subject.mapping.to_string()).unwrap();
        if let Some(earlier) = &subject.locked_document {
            run_gen(folder, earlier, &["provider"])?;
        }
        let data_source = format!("data.{}", subject.name);
        let mut arguments = vec!["review", "--full", "--format", "json", subject.name];
        arguments.extend(subject.has_data_source.then_some(data_source.as_str()));
        let printed = run_gen(folder, &subject.document, &arguments)?;
        let mut printed: Json = serde_json::from_slice(&printed).unwrap();
        let mut sheets: Vec<Self> = serde_json::from_value(printed["sheets"].take()).unwrap();
        let mut sheet = sheets.remove(0);
        for mut row in sheets.into_iter().flat_map(|other| other.rows) {
            row.label.insert_str(0, "data ");
            sheet.rows.push(row);
        }
        Ok(sheet)
    }

    pub fn labelled<'a>(&'a self, label: &'a str) -> impl Iterator<Item = &'a Row> {
        self.rows.iter().filter(move |row| row.label == label)
    }

    pub fn text<'a>(&'a self, label: &'a str) -> &'a str {
        self.labelled(label)
            .next()
            .map_or("", |row| row.text.as_str())
    }

    pub fn says(&self, label: &str, patterns: &[&str]) -> bool {
        self.labelled(label).any(|row| row.says(patterns))
    }

    /// The rows of an attribute and of the objects around it, the outermost first.
    pub fn chain(&self, address: &str) -> Vec<&Row> {
        let inner = format!("{address}.");
        let rows = self.labelled("attribute");
        rows.filter(|row| inner.starts_with(&format!("{}.", row.subject)))
            .collect()
    }

    pub fn says_of(&self, address: &str, patterns: &[&str]) -> bool {
        self.chain(address).iter().any(|row| row.says(patterns))
    }

    /// The addresses of the arguments that have no members.
    pub fn arguments(&self) -> impl Iterator<Item = &str> {
        let rows = self
            .labelled("attribute")
            .filter(|row| !row.text.contains("object"));
        let arguments = rows.filter(|row| row.says(&["%, optional", "%, required"]));
        arguments.map(|row| row.subject.as_str())
    }

    /// The dotted path at which the sheet says that requests have an attribute.
    pub fn property(&self, address: &str) -> String {
        let mut names = Vec::new();
        for row in self.chain(address) {
            let place = row
                .parts("sent in the API property %, read from %")
                .or(row.parts("API property %"));
            let name = match place {
                _ if row.text.contains("variant") => None,
                Some(parts) => parts[0].trim_start_matches('/').split('/').next(),
                None => row.subject.rsplit('.').next(),
            };
            names.extend(name);
        }
        names.join(".")
    }
}

impl fmt::Display for Sheet {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for row in &self.rows {
            let statements = Vec::from_iter(row.statements()).join("; ");
            writeln!(formatter, "{}: {statements}", row.key())?;
        }
        Ok(())
    }
}
