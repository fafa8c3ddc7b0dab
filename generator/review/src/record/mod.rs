//! The record of accepted sheets, which users commit beside the mapping. `changes` compares a sheet with it.
//!
//! Each row is one line, and every resource has a key even before it is accepted. So two branches that accept different
//! resources change lines that are apart, and Git merges them.

mod changes;

pub use changes::Change;

use crate::row::{Detail, Row, Tracking};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

const FORMAT: u32 = 1;
const HEADER: &str = "# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.";

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    #[serde(rename = "format")]
    _format: serde::de::IgnoredAny,
    provider: Option<Vec<Accepted>>,
    /// By name without the provider's prefix; `None` until it is accepted.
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

/// A row as it was accepted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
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
}

impl Accepted {
    /// The tracked rows. Rows with the same key are numbered.
    fn all(rows: &[Row]) -> Vec<Self> {
        let mut counts = BTreeMap::<String, usize>::new();
        let tracked = rows
            .iter()
            .filter(|row| row.tracking != Tracking::Untracked);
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
            }
        });
        accepted.collect()
    }
}

impl Record {
    /// # Errors
    /// Malformed text, another format, or a sheet that has lost its rows or has one twice.
    pub fn parse(text: &str) -> Result<Self, String> {
        #[derive(Deserialize)]
        struct Versioned {
            format: u32,
        }
        let Versioned { format } = gen_model::source::from_yaml(text)?;
        if format != FORMAT {
            return Err(format!(
                "it has format {format}, and this version reads format {FORMAT}"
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

    pub(crate) fn accept_provider(&mut self, rows: &[Row]) {
        self.provider = Some(Accepted::all(rows));
    }

    pub(crate) fn accept(&mut self, name: &str, rows: &[Row]) {
        self.resources
            .insert(name.to_owned(), Some(Accepted::all(rows)));
    }

    /// Gives each of the provider's resources a key. An accepted sheet stays, in case its resource comes back.
    pub(crate) fn list<'a>(&mut self, names: impl Iterator<Item = &'a str>) {
        self.resources.retain(|_, rows| rows.is_some());
        for name in names {
            self.resources.entry(name.to_owned()).or_default();
        }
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
            String::from_iter(
                rows.map(|row| format!("{indent}- {}\n", gen_model::source::visible_json(&row))),
            )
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::row::{Label, Quote};
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn any_text_reads_back_as_unchanged(subject in ".{0,12}", text in "(?s).{0,40}", quote in "(?s).{0,60}") {
            let mut row = Row::new(Label::Attribute, &subject, &text).deciding(json!(1));
            row.add_quote(Quote::prose("", &quote, 0));
            let rows = [row.clone(), row];
            let mut record = Record::default();
            record.accept("null", &rows);
            record.list(["null", "other"].into_iter());
            let read = Record::parse(&record.to_yaml()).map_err(TestCaseError::fail)?;
            prop_assert_eq!(&read, &record);
            let changes = Change::between(read.of_resource("null").unwrap(), &rows);
            prop_assert!(changes.is_empty());
        }
    }
}
