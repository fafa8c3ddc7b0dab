//! The order in which a plan prints the elements of a set, by which messages count them.

use super::elements;
use tfsdk::Value;

/// The elements of a list or set. Terraform sorts objects by a text of their values, so `{port = 443}` precedes
/// `{port = 80}`.
pub(crate) fn plan_order(collection: &Value) -> Vec<&Value> {
    let mut all: Vec<&Value> = elements(collection).iter().collect();
    let has_objects = all.first().is_some_and(|first| first.as_object().is_some());
    if has_objects && matches!(collection, Value::Set(_)) {
        all.sort_by_cached_key(|element| sort_key(element));
    }
    all
}

fn sort_key(value: &Value) -> String {
    let joined = |parts: Vec<&Value>| -> String {
        parts.into_iter().map(|part| sort_key(part) + ";").collect()
    };
    match value.undynamic() {
        Value::Bool(true) => "T".to_owned(),
        Value::Bool(false) => "F".to_owned(),
        Value::Number(number) => number.to_string(),
        Value::String(text) => format!("{text:?}"),
        Value::List(_) | Value::Set(_) => format!("[{}]", joined(plan_order(value))),
        Value::Object(members) => format!("<{}>", joined(members.values().collect())),
        Value::Map(entries) => {
            let entries = entries
                .iter()
                .map(|(key, entry)| format!("{key:?}:{};", sort_key(entry)));
            format!("{{{}}}", entries.collect::<String>())
        }
        Value::Unknown(_) => "?".to_owned(),
        Value::Null | Value::Dynamic(_) => "~".to_owned(),
    }
}
