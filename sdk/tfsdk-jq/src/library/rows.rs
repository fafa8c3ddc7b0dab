//! Writes an array as one row of CSV or TSV.

use crate::json;
use crate::value::Val;
use jaq_core::ValR;

/// As in jq, every string is quoted, also one that looks like a number.
pub(super) fn csv(input: &Val) -> ValR<Val> {
    row(input, ",", |text| {
        let mut escaped = vec![0; 2 * text.len()];
        let (.., length) = csv_core::quote(text.as_bytes(), &mut escaped, b'"', b'"', true);
        format!("\"{}\"", String::from_utf8_lossy(&escaped[..length]))
    })
}

pub(super) fn tsv(input: &Val) -> ValR<Val> {
    row(input, "\t", |text| {
        text.replace('\\', r"\\")
            .replace('\t', r"\t")
            .replace('\n', r"\n")
            .replace('\r', r"\r")
    })
}

fn row(input: &Val, separator: &str, escape: fn(&str) -> String) -> ValR<Val> {
    let mut fields = Vec::new();
    for field in input.as_array()? {
        fields.push(match field {
            Val::Null => String::new(),
            Val::Bool(_) | Val::Number(_) => json::text(field),
            Val::String(_) => escape(field.to_copy()?),
            _ => return Err(field.misused("a field of a row")),
        });
    }
    Ok(fields.join(separator).into())
}
