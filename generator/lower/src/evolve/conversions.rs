//! Finds the values that two versions of a resource convert differently, by an expression, a hook or a table under `as`.
//!
//! If such a value also changes its type, `gen` cannot know what a stored value becomes: `"a,b"` may be `["a", "b"]`.

use crate::model::{Attribute, Direction, Expression, Resource, WireForm};
use serde_json::Value;
use std::collections::BTreeSet;

/// Whether the expressions and hooks that can change any value of a response differ.
pub(super) fn differ_for_object(old: &Resource, new: &Resource) -> bool {
    let [old, new] = [old, new].map(|resource| {
        let expressions = Expression::all(&resource.jq);
        let of_responses = expressions.filter(|one| one.key.direction == Direction::FromResponse);
        let has_hook = resource.hooks.iter().any(|hook| hook == "after_read");
        (BTreeSet::from_iter(of_responses), has_hook)
    });
    old != new
}

/// The attributes with an `encode` or a `decode` hook in only one of the two.
pub(super) fn with_other_hooks(old: &Resource, new: &Resource) -> BTreeSet<String> {
    let [old, new] = [old, new].map(|resource| {
        let hooked = ["encode", "decode"].map(|point| resource.hooked_attributes(point));
        BTreeSet::from_iter(hooked.into_iter().flatten().map(str::to_owned))
    });
    &old ^ &new
}

pub(super) fn differ_for_attribute(old: &Attribute, new: &Attribute) -> bool {
    let [old, new] = [old, new].map(|attribute| {
        let expressions = Direction::BOTH.map(|direction| attribute.expression(direction));
        let tables = attribute.encodings().map(|form| form.filter(translates));
        (expressions, tables)
    });
    old != new
}

/// Whether a wire form is a table that does more than a `convert` step.
fn translates(form: &WireForm) -> bool {
    let WireForm::Values(rows) = form else {
        return false;
    };
    let mut rows = rows.iter().filter(|(_, sent)| !sent.is_null());
    rows.any(|(configured, sent)| spelling(configured) != spelling(sent))
}

/// Equal for the scalars that `convert` turns into each other.
fn spelling(value: &Value) -> String {
    let text = value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned);
    match text.as_str() {
        "true" => "1".to_owned(),
        "false" => "0".to_owned(),
        _ => text,
    }
}
