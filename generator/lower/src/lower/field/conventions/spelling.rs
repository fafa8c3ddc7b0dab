//! Pairs properties that requests and responses spell differently.
//!
//! | Request | Response | Test |
//! | --- | --- | --- |
//! | `username` | `user_name` | [`is_respelled`]: the same letters |
//! | `admin`, `enable_logs` | `is_admin`, `logs_enabled` | [`is_reworded`]: the same flag, or synonyms |

use super::Table;
use super::row::{Row, WHOLE_VALUE};
use crate::lexicon::values;
use crate::lower::field::compatibility;
use crate::naming::fold;
use crate::openapi::{Api, Shape};

/// Reads each request-only field back from the one response-only field with an equivalent name, and removes the latter.
pub fn pair(table: &mut Table<'_>) {
    // Equal names pair first, so that a looser rule cannot take their partner.
    pair_by(table, is_respelled, letters);
    pair_by(table, is_reworded, wording);
    table.remove_merged();
}

/// Pairs the rows that pass `is_same`. `key` only narrows the search, and must be equal for all names that pass.
fn pair_by(table: &mut Table<'_>, is_same: fn(&Row, &Row) -> bool, key: fn(&str) -> String) {
    let (api, unread) = (table.api, table.select(Row::is_request_only));
    if unread.is_empty() {
        return;
    }
    let index = table.index(key);
    for at in unread {
        let request = &table.rows[at];
        let partners = index.get(&key(&request.name)).filter(|other| {
            let response = &table.rows[*other];
            response.is_response_only()
                && !would_orphan_entry(table, request, response)
                && is_same(request, response)
                && fits(api, request, response)
        });
        if let [partner] = Vec::from_iter(partners)[..] {
            let source = table.rows[partner].clone();
            table.rows[partner].is_merged = true;
            let row = &mut table.rows[at];
            row.read_from(api, &source, WHOLE_VALUE);
            let because = format!("responses name it `{}`", source.source());
            row.note("field.spelling", because);
        }
    }
}

/// Whether the mapping has an entry for the response's name, such as `user_name`, which the pair would not have: it
/// takes the request's name.
fn would_orphan_entry(table: &Table<'_>, request: &Row, response: &Row) -> bool {
    table.has_entry(response) && response.name != request.name
}

/// `username` for `user_name`.
pub fn letters(name: &str) -> String {
    name.replace('_', "")
}

/// The key for [`is_reworded`]: `admin` for `is_admin`, and `username` for its synonym `login`.
fn wording(name: &str) -> String {
    let folded = fold(flag_stem(name));
    let synonyms = values::SYNONYMS
        .iter()
        .find(|[_, second]| *second == folded);
    synonyms.map_or(folded, |[first, _]| (*first).to_owned())
}

/// Whether the value of `response` can be read into the type of `request`.
pub fn fits(api: &Api, request: &Row, response: &Row) -> bool {
    let Some((sent, read)) = request.sent.as_ref().zip(response.read.as_ref()) else {
        return false;
    };
    // `password` is not read from a flag that tells whether there is one.
    (sent.shape == Shape::Boolean) == (read.shape == Shape::Boolean)
        && compatibility::agree(api, sent, read)
}

pub fn is_respelled(request: &Row, response: &Row) -> bool {
    let (sent, returned) = (&request.name, &response.name);
    // The initials rule out most pairs before `letters` allocates.
    let has_same_initial = sent
        .chars()
        .next()
        .is_some_and(|initial| returned.starts_with(initial));
    has_same_initial && letters(sent) == letters(returned)
}

fn is_reworded(request: &Row, response: &Row) -> bool {
    let sent = request.sent.as_ref();
    if sent.is_some_and(|schema| schema.shape == Shape::Boolean) {
        return flag_stem(&request.name) == flag_stem(&response.name);
    }
    let (sent, returned) = (fold(&request.name), fold(&response.name));
    values::SYNONYMS.contains(&[&sent, &returned]) || values::SYNONYMS.contains(&[&returned, &sent])
}

/// `is_admin`, `enable_logs` and `logs_enabled` without the words that make them flags.
fn flag_stem(name: &str) -> &str {
    let mut prefixes = values::FLAG_PREFIXES.into_iter();
    let name = prefixes
        .find_map(|prefix| name.strip_prefix(prefix))
        .unwrap_or(name);
    name.strip_suffix("_enabled").unwrap_or(name)
}
