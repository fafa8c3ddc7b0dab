//! The names that users write for the API's values of an enum: `speed = "fast"` is sent as `2`.
//!
//! The model stores them as the attribute's table of values (`WireForm::Values`). A value without a name is written as
//! its own text, such as `"9"`.

use super::{Attribute, AttributeMap, Kind, WireForm};
use serde_json::Value;
use std::collections::BTreeMap;

/// A table from names to the API's values. The default names no value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NameTable {
    rows: Vec<(String, Value)>,
    /// The text of each API value, by its name.
    values: BTreeMap<String, String>,
    /// The reverse.
    names: BTreeMap<String, String>,
}

impl NameTable {
    /// Adds a row, unless the name or the value has one.
    pub fn insert(&mut self, name: &str, value: Value) {
        let text = text_of(&value);
        if self.values.contains_key(name) || self.names.contains_key(&text) {
            return;
        }
        self.values.insert(name.to_owned(), text.clone());
        self.names.insert(text, name.to_owned());
        self.rows.push((name.to_owned(), value));
    }

    /// The rows of `form`, if it is a table of strings that does more than name an omitted value.
    pub fn of(form: &WireForm) -> Option<Self> {
        let WireForm::Values(rows) = form else {
            return None;
        };
        let mut table = Self::default();
        for (name, value) in rows {
            table.insert(name.as_str()?, value.clone());
        }
        let has_value = rows.iter().any(|(_, value)| !value.is_null());
        has_value.then_some(table)
    }

    pub fn to_form(&self) -> WireForm {
        let rows = self.rows.iter();
        let rows = rows.map(|(name, value)| (name.as_str().into(), value.clone()));
        WireForm::Values(rows.collect())
    }

    /// Each name with its API value, in the order in which they were added.
    pub fn rows(&self) -> &[(String, Value)] {
        &self.rows
    }

    pub fn has_name(&self, name: &str) -> bool {
        self.values.contains_key(name)
    }

    /// What users write for the API value with this text.
    pub fn name_of<'a>(&'a self, value: &'a str) -> &'a str {
        self.names.get(value).map_or(value, String::as_str)
    }

    /// The text of the API value for what users write.
    pub fn value_of<'a>(&'a self, name: &'a str) -> &'a str {
        self.values.get(name).map_or(name, String::as_str)
    }

    pub fn has_only_numbers(&self) -> bool {
        let mut values = self.rows.iter().map(|(_, value)| value);
        values.all(|value| value.is_number() || value.is_null())
    }
}

fn text_of(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

impl Attribute {
    /// The names of its values, if responses have at least the rows of the table for requests.
    pub fn value_names(&self) -> Option<NameTable> {
        let conversions = self.conversions.as_ref()?;
        let read = conversions.read_as.as_ref()?;
        match (read, &conversions.sent_as) {
            (WireForm::Values(returned), Some(form @ WireForm::Values(sent))) => {
                let is_read_back =
                    sent == returned || sent.iter().all(|row| returned.contains(row));
                is_read_back.then(|| NameTable::of(form))?
            }
            (_, None) if !self.presence.is_argument() => NameTable::of(read),
            _ => None,
        }
    }

    /// Its type as the API has it: with integers in place of their names.
    pub fn api_kind(&self) -> Kind {
        let mut kind = self.kind.clone();
        if self
            .value_names()
            .is_some_and(|names| names.has_only_numbers())
        {
            *kind.innermost_mut() = Kind::Integer;
        }
        kind
    }
}

impl AttributeMap {
    /// The texts of the API's values for these `values` of the attribute at `address`.
    pub fn api_values(&self, address: &str, values: &[String]) -> Vec<String> {
        let names = self.find(address).and_then(Attribute::value_names);
        let names = names.unwrap_or_default();
        let in_api = |value: &String| names.value_of(value).to_owned();
        values.iter().map(in_api).collect()
    }
}
