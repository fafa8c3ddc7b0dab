//! Sorts the rows of a table under `as`, unless their order matters: the provider takes the first row that matches.

use gen_model::model::{Attribute, WireForm};
use serde_json::Value as Json;

/// Terraform's value and the API's.
type Row = (Json, Json);

/// A response is looked up by the API's values, and a request by Terraform's.
pub fn sort_tables(attribute: &mut Attribute) {
    let [read, sent] = attribute.encodings();
    let read = read.and_then(|form| sorted(form, |row| &row.1));
    let sent = sent.and_then(|form| sorted(form, |row| &row.0));
    attribute.set_encodings([read, sent]);
}

/// `None` if `form` is not a table, or if one value may match two rows.
fn sorted(form: WireForm, key: fn(&Row) -> &Json) -> Option<WireForm> {
    let WireForm::Values(mut rows) = form else {
        return None;
    };
    for (index, row) in rows.iter().enumerate() {
        let mut earlier = rows[..index].iter();
        if earlier.any(|other| may_match(key(row), key(other))) {
            return None;
        }
    }
    rows.sort_by_cached_key(|row| key(row).to_string());
    Some(WireForm::Values(rows))
}

/// The provider takes `1`, `1.0` and `"1"` as one value, and likewise `true` and `"true"`.
fn may_match(left: &Json, right: &Json) -> bool {
    let are_strings = left.is_string() && right.is_string();
    if are_strings || left.is_null() || right.is_null() {
        return left == right;
    }
    let [left, right] = [left, right].map(|value| match value {
        Json::String(text) => text.clone(),
        scalar => scalar.to_string(),
    });
    match (left.parse::<f64>(), right.parse::<f64>()) {
        (Ok(left), Ok(right)) => left == right,
        _ => left == right,
    }
}
