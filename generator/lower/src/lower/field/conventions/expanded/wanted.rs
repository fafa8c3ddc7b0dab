//! Finds the response field that has the key which a request field sends. Their names must have the same stem.
//!
//! | Request | Response | Match |
//! | --- | --- | --- |
//! | `owner_id: 7` | `owner_details: {id: 7}` | Yes, at `id` |
//! | `owner_id: 7` | `owner: 7` | Yes, as it is |
//! | `owner_id: 7` | `owner_name: "ann"` | No |
//! | `owner_id: "u7"` | `owner: "ann"` | No: that string may be a name |
//!
//! A *key* is a property that selects another object, such as its `id` or `name`. The name `owner_id` has the *stem*
//! `owner`, and *names a key* by its suffix, while `owner` names none. `KeyedName::keys` has the properties that the
//! suffix may mean, such as `id` and `uuid`; see `names`.
//!
//! A row's `sent` and `read` are its schemas in requests and responses.

use super::names::{self, KeyedName};
use super::path;
use crate::lower::field::conventions::nouns::{is_same_noun, noun_key};
use crate::lower::field::conventions::{Index, Row, Table, shape};
use crate::lower::field::projection::EACH;
use crate::lower::field::secrets;
use crate::openapi::{Api, Schema, Shape};
use std::rc::Rc;

/// The key or keys that a request sends, to be found in a response.
pub struct Wanted<'a> {
    pub name: KeyedName<'a>,
    /// The schema of one key.
    pub scalar: Rc<Schema>,
    pub is_list: bool,
    pub description: &'a str,
}

/// The row that has the wanted value, and the steps to it inside that row.
pub struct Source {
    pub at: usize,
    pub steps: Vec<String>,
}

impl<'a> Wanted<'a> {
    /// `None` if the value that is `sent` cannot be a key.
    pub fn of(api: &Api, name: &'a str, sent: &'a Rc<Schema>) -> Option<Self> {
        let scalar = shape::element(api, sent);
        let is_opaque = matches!(scalar.format.as_str(), "binary" | "byte" | "password");
        if !shape::is_key(&scalar) || is_opaque || secrets::is_secret_key(name) {
            return None;
        }
        Some(Self {
            name: KeyedName::of(name),
            scalar,
            is_list: shape::is_list(sent),
            description: &sent.description,
        })
    }

    pub fn of_row(api: &Api, row: &'a Row) -> Option<Self> {
        Self::of(api, &row.name, row.sent.as_ref()?)
    }

    /// The steps to the value inside what responses have for `row`. They are empty if that is the value itself.
    pub fn path_in(&self, api: &Api, row: &Row) -> Option<Vec<String>> {
        let (Some(_), Some(read)) = (&row.read, &row.field.bodies.read) else {
            return None;
        };
        let mut steps = path::find(api, self, &read.schema)?;
        // A path that ends in `*` selects every element, which is the list itself.
        steps.pop_if(|last| *last == EACH);
        Some(steps)
    }

    /// The response-only row with the shortest path to the value. `by_stem` indexes the table by [`names::stem_key`].
    pub fn in_sibling(&self, table: &Table<'_>, by_stem: &Index) -> Option<Source> {
        let source = |at: usize| {
            let row = &table.rows[at];
            if !row.is_response_only() || !self.has_same_stem(row) {
                return None;
            }
            let steps = self.path_in(table.api, row)?;
            (!steps.is_empty() || self.may_equal(row)).then_some(Source { at, steps })
        };
        let sources = self.candidates(by_stem).filter_map(source);
        sources.min_by_key(|source| source.steps.len())
    }

    /// The steps to the value in `member`, a property inside a section such as `settings`. `None` unless it has the
    /// same key.
    pub fn in_member(&self, table: &Table<'_>, member: &Row) -> Option<Vec<String>> {
        if !self.has_same_stem(member) {
            return None;
        }
        let steps = self.path_in(table.api, member)?;
        let cannot_be_id = self.cannot_be_id(table);
        let is_match = match steps.last() {
            // The member is an object, and has the value at `key`.
            Some(key) => !cannot_be_id || key != "id",
            // The member is a scalar, so its name must show which key it has.
            None if cannot_be_id => KeyedName::of(&member.name).means_name(),
            None => self.may_equal(member),
        };
        is_match.then_some(steps)
    }

    /// The positions that may have the same stem, in an index by [`names::stem_key`].
    pub fn candidates<'i>(&self, by_stem: &'i Index) -> impl Iterator<Item = usize> + use<'i> {
        by_stem.get(&noun_key(self.name.stem))
    }

    fn has_same_stem(&self, row: &Row) -> bool {
        is_same_noun(self.name.stem, names::stem(&row.name))
    }

    /// Whether the wanted value is a plain string in an API whose ids are integers or UUIDs, as the object's own id
    /// shows. It is then a name.
    fn cannot_be_id(&self, table: &Table<'_>) -> bool {
        let is_plain_string = self.scalar.shape == Shape::String && self.scalar.format.is_empty();
        let is_typed = |id: &Schema| id.shape == Shape::Integer || id.format == "uuid";
        !self.name.names_key() && is_plain_string && table.own_id().is_some_and(is_typed)
    }

    /// Whether a `row` with the same stem and the same type has the same key.
    fn may_equal(&self, row: &Row) -> bool {
        let (sent, returned) = (self.name, KeyedName::of(&row.name));
        match (sent.names_key(), returned.names_key()) {
            // `owner_id` and `owner_ids`
            (true, true) => sent.keys == returned.keys,
            // `owner_name` and `owner`
            (true, false) if sent.means_name() => true,
            // `owner_id` and `owner`, unless they are strings: the latter may then be a name.
            (true, false) => sent.means_id() && self.scalar.shape != Shape::String,
            // `owner` and `owner_id`
            (false, true) => {
                returned.means_id() || self.hinted_keys().any(|key| returned.keys.contains(&key))
            }
            // The lists `tag` and `tags`, but not `tag_details`, whose suffix stands for copies of whole objects.
            (false, false) => self.is_list && names::stem_of_copy(&row.name).is_none(),
        }
    }

    /// The keys that the format, the description's first sentence and the name suggest, best first.
    pub fn hinted_keys(&self) -> impl Iterator<Item = &'static str> {
        let format = match self.scalar.format.as_str() {
            "uri" | "iri" | "iri-reference" => "url",
            other => other,
        };
        let sentence = self.description.split(". ").next().unwrap_or_default();
        let words = sentence.split(|letter: char| !letter.is_alphanumeric());
        let by_words = [format]
            .into_iter()
            .chain(words)
            .filter_map(|word| names::keys_for(&word.to_lowercase()));

        // Responses usually expand an enum value or a tag into `{value, label}` or `{id, name}`.
        let is_label = !self.scalar.values.is_empty()
            || matches!(self.name.stem, "tags" | "labels" | "topics" | "keywords");
        let of_labels: &[&str] = if is_label { &["value", "name"] } else { &[] };
        by_words.flatten().chain(of_labels).copied()
    }
}
