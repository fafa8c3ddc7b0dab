//! The record of accepted sheets, which users commit beside the mapping. `changes` compares a sheet with it.
//!
//! Each row is one line, with the part of the model that it states. The other parts follow, one a line.
//!
//! Every resource has a key even before it is accepted. So two branches that accept different
//! resources change lines that are apart, and Git merges them.

mod changes;

pub use changes::Change;
pub(crate) use changes::FieldChange;

use crate::behaviour::{Fields, Parts};
use crate::row::{Detail, Row, Tracking};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// Format 1 lacks the parts of the model. Its sheets stay as they are until they are accepted again.
const FORMAT: u32 = 2;
const HEADER: &str = "# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.";

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    #[serde(rename = "format")]
    _format: serde::de::IgnoredAny,
    provider: Option<Vec<Accepted>>,
    /// By name without the provider's prefix, such as `pet` or `data.pets`; `None` until it is accepted.
    #[serde(deserialize_with = "empty_if_null")]
    resources: BTreeMap<String, Option<Vec<Accepted>>>,
}

fn empty_if_null<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: serde::Deserializer<'de>,
    T: Deserialize<'de> + Default,
{
    Ok(Option::deserialize(deserializer)?.unwrap_or_default())
}

/// A row, a part of the model, or both, as they were accepted.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Accepted {
    row: String,
    /// Shown after a change, and never compared.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    text: String,
    /// The digest of the model's decision; empty for a row that has only evidence.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    decision: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    schema: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    quotes: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    model: Option<Fields>,
}

/// Whether a sheet was accepted with all its parts of the model, and not only with what its rows state.
pub(crate) fn covers_model(sheet: &[Accepted]) -> bool {
    sheet.iter().any(|line| line.model.is_some())
}

impl Accepted {
    fn all<'r>(rows: impl Iterator<Item = &'r Row>, mut parts: Parts) -> Vec<Self> {
        let mut lines = Self::of_rows(rows);
        for line in &mut lines {
            line.model = parts.remove(&line.row);
        }
        lines.extend(parts.into_iter().map(|(name, fields)| Self {
            row: name,
            model: Some(fields),
            ..Self::default()
        }));
        lines
    }

    fn is_row(&self) -> bool {
        self.model.is_none() || !self.text.is_empty()
    }

    /// The tracked rows. Rows with the same key are numbered.
    fn of_rows<'r>(rows: impl Iterator<Item = &'r Row>) -> Vec<Self> {
        let mut counts = BTreeMap::<String, usize>::new();
        let tracked = rows.filter(|row| row.tracking != Tracking::Untracked);
        let accepted = tracked.map(|row| {
            let count = counts.entry(row.key()).or_default();
            *count += 1;
            let sentences = row.quotes.iter().flat_map(|quote| &quote.sentences);
            let title = Some(&row.title).filter(|title| !title.is_empty());
            Self {
                row: if *count == 1 {
                    row.key()
                } else {
                    format!("{} ({count})", row.key())
                },
                text: row.statement(Detail::Full),
                decision: match &row.tracking {
                    Tracking::Decision(digest) => digest.clone(),
                    Tracking::Evidence | Tracking::Untracked => String::new(),
                },
                schema: row.schema.clone(),
                quotes: title.into_iter().chain(sentences).cloned().collect(),
                model: None,
            }
        });
        accepted.collect()
    }
}

impl Record {
    /// Whether it has the sheet of the resource, which may have changed since.
    pub fn has_accepted(&self, name: &str) -> bool {
        self.of_resource(name).is_some()
    }

    /// # Errors
    /// Malformed text, another format, or a sheet that has lost its rows or has one twice.
    pub fn parse(text: &str) -> Result<Self, String> {
        #[derive(Deserialize)]
        struct Versioned {
            format: u32,
        }
        let Versioned { format } = gen_model::source::from_yaml(text)?;
        if !(1..=FORMAT).contains(&format) {
            return Err(format!(
                "it has format {format}, and this version reads formats 1 to {FORMAT}"
            ));
        }
        let record: Self = gen_model::source::from_yaml(text)?;
        let resources = record
            .resources
            .iter()
            .map(|(name, rows)| (name.as_str(), rows));
        for (name, rows) in resources.chain([("provider", &record.provider)]) {
            let mut keys = BTreeSet::new();
            if let Some(twice) = rows
                .iter()
                .flatten()
                .find(|accepted| !keys.insert(&accepted.row))
            {
                return Err(format!("`{name}` has the row `{}` twice", twice.row));
            }
        }
        Ok(record)
    }

    pub(crate) fn accept_provider(&mut self, rows: &[Row], parts: Parts) {
        self.provider = Some(Accepted::all(rows.iter(), parts));
    }

    pub(crate) fn accept(&mut self, name: &str, rows: &[Row], parts: Parts) {
        let lines = Accepted::all(rows.iter(), parts);
        self.resources.insert(name.to_owned(), Some(lines));
    }

    pub(crate) fn forget(&mut self, name: &str) {
        self.resources.remove(name);
    }

    /// Gives each of these types a key. An accepted sheet stays until its removal is accepted.
    pub(crate) fn list<'a>(&mut self, names: impl Iterator<Item = &'a str>) {
        self.resources.retain(|_, rows| rows.is_some());
        for name in names {
            self.resources.entry(name.to_owned()).or_default();
        }
    }

    /// Whether a data source, an action or an ephemeral resource has appeared since the provider's sheet was accepted.
    pub(crate) fn is_new_type(&self, name: &str) -> bool {
        self.of_provider().is_some_and(covers_model) && !self.resources.contains_key(name)
    }

    pub(crate) fn of_provider(&self) -> Option<&[Accepted]> {
        self.provider.as_deref()
    }

    pub(crate) fn of_resource(&self, name: &str) -> Option<&[Accepted]> {
        self.resources.get(name)?.as_deref()
    }

    pub(crate) fn accepted_names(&self) -> impl Iterator<Item = &str> {
        let accepted = self.resources.iter().filter(|(_, rows)| rows.is_some());
        accepted.map(|(name, _)| name.as_str())
    }

    pub fn to_yaml(&self) -> String {
        let lines = |rows: &Option<Vec<Accepted>>, indent: &str| {
            let rows = rows
                .iter()
                .flatten()
                .map(|row| serde_json::to_string(row).unwrap_or_default());
            String::from_iter(rows.map(|row| format!("{indent}- {}\n", flow_yaml(&row))))
        };
        let mut text = format!(
            "{HEADER}\nformat: {FORMAT}\n\nprovider:\n{}\nresources:\n",
            lines(&self.provider, "  ")
        );
        for (name, rows) in &self.resources {
            text += &format!("\n  {}:\n{}", json!(name), lines(rows, "    "));
        }
        text
    }
}

/// One line of JSON with its invisible characters escaped as YAML does it, which has no surrogate pairs.
fn flow_yaml(json: &str) -> String {
    let mut yaml = String::with_capacity(json.len());
    for character in json.chars() {
        if gen_model::source::is_invisible(character) {
            yaml.push_str(&format!("\\U{:08X}", u32::from(character)));
        } else {
            yaml.push(character);
        }
    }
    yaml
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::row::{Label, Quote};
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    #[test]
    fn a_recent_field_counts_once_a_record_has_it() {
        let rows = [Row::new(Label::Attribute, "pin", "string").deciding(json!(1))];
        let parts = |never_read: Option<bool>| {
            let field = never_read.map(|is_set| ("never_read".to_owned(), json!(is_set)));
            Parts::from([(rows[0].key(), field.into_iter().collect())])
        };
        for (accepted, is_stale) in [(None, false), (Some(true), false), (Some(false), true)] {
            let mut record = Record::default();
            record.accept("lock", &rows, parts(accepted));
            let sheet = record.of_resource("lock").unwrap();
            let changes = Change::between(sheet, &rows, parts(Some(true)));
            assert_eq!(!changes.is_empty(), is_stale, "{accepted:?}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn any_text_reads_back_as_unchanged(subject in ".{0,12}", text in "(?s).{0,40}", quote in "(?s).{0,60}") {
            let mut row = Row::new(Label::Attribute, &subject, &text).deciding(json!(1));
            row.add_quote(Quote::prose("", &quote, 0));
            let rows = [row.clone(), row];
            let mut record = Record::default();
            let fields = Fields::from([(quote.clone(), json!([text, u64::MAX, null]))]);
            let parts = Parts::from([("settings".to_owned(), fields)]);
            record.accept("null", &rows, parts.clone());
            record.list(["null", "other"].into_iter());
            let read = Record::parse(&record.to_yaml()).map_err(TestCaseError::fail)?;
            prop_assert_eq!(&read, &record);
            let changes = Change::between(read.of_resource("null").unwrap(), &rows, parts);
            prop_assert!(changes.is_empty());
        }
    }
}
