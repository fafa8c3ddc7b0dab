//! [`Table`] holds the fields of one object while the conventions rewrite them, and answers what the mapping lets a
//! convention do to a row.
//!
//! Conventions address rows by position. One that merges a row into another therefore only marks it, and removes all
//! marked rows when it is done:
//!
//! ```text
//! 0  admin       sent at `admin`, now read at `is_admin`
//! 1  is_admin    is_merged
//! ```
//!
//! Each convention asks the question that matches its change:
//!
//! | Question | Mapping that makes it true for `size` | A convention then must not |
//! | --- | --- | --- |
//! | [`Table::has_entry`] | `size: {required: true}` | Rename, reshape or remove the row |
//! | [`Table::is_mentioned`] | The same, or `{size}` in a body template | Take its name from it, or find that the server sets it |
//! | [`Table::stays_argument`] | The same entry, even without `inferred: undo` | Take it out of requests |
//! | [`Table::is_read_as_stated`] | `size` with a key such as `read` or `type` | Change how it is read |

use super::{Index, Row, Site};
use crate::lower::field::Fields;
use crate::lower::field::per_body::Shapes;
use crate::openapi::{Api, Schema};
use tfsdk_conventions::collections::OrderBy;

pub struct Table<'a> {
    pub api: &'a Api,
    pub site: &'a Site<'a>,
    /// The schemas of the whole object.
    pub shapes: &'a Shapes,
    pub rows: Vec<Row>,
    /// The rows of properties that a `from` names, which no convention changes.
    pub reserved: Vec<Row>,
    /// Properties without a field, and why.
    pub dropped: Vec<(String, String)>,
}

impl<'a> Table<'a> {
    pub fn new(api: &'a Api, site: &'a Site<'a>, shapes: &'a Shapes, fields: Fields) -> Self {
        let rows = fields.0.into_iter().map(|field| Row::new(api, field));
        let (reserved, rows) =
            rows.partition(|row| site.from_properties.contains(&row.source().as_str()));
        Self {
            api,
            site,
            shapes,
            rows,
            reserved,
            dropped: Vec::new(),
        }
    }

    /// The fields, and the [`Self::dropped`] properties.
    pub fn into_fields(self) -> (Fields, Vec<(String, String)>) {
        let rows = self.rows.into_iter().chain(self.reserved);
        let mut fields: Vec<_> = rows.map(Row::into_field).collect();
        fields.order_by(|left, right| left.wire.cmp(&right.wire));
        (Fields(fields), self.dropped)
    }

    pub fn position(&self, name: &str) -> Option<usize> {
        self.rows.iter().position(|row| row.name == name)
    }

    /// The positions of the rows that pass `test`.
    pub fn select(&self, test: impl Fn(&Row) -> bool) -> Vec<usize> {
        let all = 0..self.rows.len();
        all.filter(|at| test(&self.rows[*at])).collect()
    }

    /// The positions of the rows by a key of their present name.
    pub fn index(&self, key: fn(&str) -> String) -> Index {
        Index::new(self.rows.iter().map(|row| key(&row.name)).enumerate())
    }

    pub fn remove_merged(&mut self) {
        self.rows.retain(|row| !row.is_merged);
    }

    /// The schema of the object's own id in responses.
    pub fn own_id(&self) -> Option<&Schema> {
        self.rows[self.position("id")?].read.as_deref()
    }

    /// Whether a row has this name, or the mapping gives it to an attribute.
    pub fn is_taken(&self, name: &str) -> bool {
        let mut rows = self.rows.iter().chain(&self.reserved);
        rows.any(|row| row.name == name) || self.site.placed.contains(&name)
    }

    /// Whether the mapping has an entry for the row or one of its members.
    pub fn has_entry(&self, row: &Row) -> bool {
        self.site.with_entry.contains(&row.name.as_str())
    }

    /// Whether the mapping refers to the row by its name, in an entry or elsewhere.
    pub fn is_mentioned(&self, row: &Row) -> bool {
        self.has_entry(row) || self.site.mentioned.contains(&row.name.as_str())
    }

    /// Whether the mapping prevents that the row is taken out of requests.
    pub fn stays_argument(&self, row: &Row) -> bool {
        self.has_entry(row) || self.site.arguments.contains(&row.name.as_str())
    }

    /// Whether the mapping decides how the row or one of its members is read.
    pub fn is_read_as_stated(&self, row: &Row) -> bool {
        let mut addresses = self.site.read_as_stated.iter();
        addresses.any(|address| address.split('.').next() == Some(&row.name))
    }

    /// Whether the row may disappear into the row that is read from it.
    pub fn may_merge(&self, row: &Row) -> bool {
        row.is_response_only() && !self.has_entry(row)
    }
}
