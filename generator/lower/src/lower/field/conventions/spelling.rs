//! Pairs properties that requests and responses spell differently, such as `admin` and `is_admin`.

use super::Table;
use super::row::Row;
use crate::lower::field::compatibility;
use crate::naming::fold;
use crate::openapi::{Api, Shape};

const SYNONYMS: [[&str; 2]; 3] = [
    ["username", "login"],
    ["email", "emailaddress"],
    ["description", "desc"],
];

/// Reads each request-only field back from the one response-only field with an equivalent name, and removes the latter.
pub fn pair(table: &mut Table<'_>) {
    let api = table.api;
    // Equal names pair first, so that a looser rule cannot take their partner.
    for is_same in [is_respelled, is_reworded] {
        for at in table.select(Row::is_request_only) {
            let own = &table.rows[at];
            let partners = table.select(|other| {
                let is_free = table.is_spare(other) || other.name == own.name;
                other.is_response_only() && is_free && is_same(own, other) && fits(api, own, other)
            });
            if let [partner] = partners[..] {
                let source = table.rows[partner].clone();
                table.rows[partner].is_merged = true;
                let row = &mut table.rows[at];
                row.read_from(api, &source, &[]);
                let because = format!("responses name it `{}`", source.source());
                row.note("field.spelling", because);
            }
        }
    }
    table.remove_merged();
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
    let letters = |row: &'_ Row| row.name.replace('_', "");
    !request.name.is_empty()
        && request.name.as_bytes().first() == response.name.as_bytes().first()
        && letters(request) == letters(response)
}

fn is_reworded(request: &Row, response: &Row) -> bool {
    let sent = request.sent.as_ref();
    if sent.is_some_and(|one| one.shape == Shape::Boolean) {
        return flag_stem(&request.name) == flag_stem(&response.name);
    }
    let (own, other) = (fold(&request.name), fold(&response.name));
    SYNONYMS.contains(&[&own, &other]) || SYNONYMS.contains(&[&other, &own])
}

/// `is_admin`, `enable_logs` and `logs_enabled` without the words that make them flags.
fn flag_stem(name: &str) -> &str {
    let mut prefixes = ["is_", "has_", "enable_"].into_iter();
    let name = prefixes
        .find_map(|prefix| name.strip_prefix(prefix))
        .unwrap_or(name);
    name.strip_suffix("_enabled").unwrap_or(name)
}
