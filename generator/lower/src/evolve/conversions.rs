//! Finds the values that two versions of a resource convert differently, by an expression, a hook or a table under `as`.
//!
//! If such a value also changes its type, `gen` cannot know what a stored value becomes: `"a,b"` may be `["a", "b"]`.
//! Only the names of an enum can be translated, since each stands for one value of the API.

use crate::model::{
    Attribute, Direction, Expression, Kind, Migration, NameTable, Resource, WireForm,
};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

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

/// The steps for an enum at `path` that gains, loses or changes its names. `None` if anything else differs too.
pub(super) fn translation(old: &Attribute, new: &Attribute, path: &str) -> Option<Vec<Migration>> {
    let (before, after) = (old.value_names(), new.value_names());
    let is_plain = |attribute: &Attribute| {
        let has_table = attribute.encodings().iter().flatten().any(translates);
        !attribute.has_expression() && (attribute.value_names().is_some() || !has_table)
    };
    if before == after || !is_plain(old) || !is_plain(new) || !have_one_shape(&old.kind, &new.kind)
    {
        return None;
    }
    let (before, after) = (before.unwrap_or_default(), after.unwrap_or_default());
    let mut values = BTreeMap::new();
    // One more name needs no new schema version: the stored digits are still sent, and a refresh replaces them.
    if before.rows().is_empty() {
        for (name, _) in after.rows().iter().filter(|(_, value)| !value.is_null()) {
            values.insert(after.value_of(name).to_owned(), name.clone());
        }
    }
    for (name, _) in before.rows().iter().filter(|(_, value)| !value.is_null()) {
        values.insert(
            name.clone(),
            after.name_of(before.value_of(name)).to_owned(),
        );
    }
    values.retain(|from, to| from != to);
    let path = path.to_owned();
    let conversion = match new.kind.innermost() {
        Kind::Integer => Some(Migration::ToInteger(path.clone())),
        Kind::Number => Some(Migration::ToNumber(path.clone())),
        Kind::Boolean => Some(Migration::ToBoolean(path.clone())),
        _ => None,
    };
    let changes = !values.is_empty() || !old.kind.innermost().is_text();
    let translation = changes.then_some(Migration::Translate { path, values });
    Some(translation.into_iter().chain(conversion).collect())
}

/// Gives the `stored` attribute the names that its values have after a translation by `values`.
pub(super) fn follow_translation(stored: &mut Attribute, values: &BTreeMap<String, String>) {
    let before = stored.value_names().unwrap_or_default();
    let mut after = NameTable::default();
    for (name, value) in before.rows() {
        let translated = values.get(name).unwrap_or(name);
        if translated != before.value_of(name) {
            after.insert(translated, value.clone());
        }
    }
    for (value, name) in values.iter().filter(|(from, _)| !before.has_name(from)) {
        after.insert(name, value.as_str().into());
    }
    let form = (!after.rows().is_empty()).then(|| after.to_form());
    let conversions = stored.conversions.get_or_insert_default();
    (conversions.read_as, conversions.sent_as) = (form.clone(), form);
}

/// Whether both are scalars, or have them in collections that a state stores alike.
fn have_one_shape(old: &Kind, new: &Kind) -> bool {
    match (old, new) {
        (Kind::List(old) | Kind::Set(old), Kind::List(new) | Kind::Set(new))
        | (Kind::Map(old), Kind::Map(new)) => have_one_shape(old, new),
        _ => old.is_scalar() && new.is_scalar(),
    }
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
