//! Adapts a stored JSON state that nests objects differently from the schema, as another provider's state may: `[{"a":
//! 1}]` for `{"a": 1}`.

use crate::Type;
use crate::value::json::Json;

/// Converts between an object and a collection of at most one, and reads `""` as a null number or boolean. Any other
/// mismatch is left as it is, and fails to decode.
pub(super) fn refit(json: &mut Json, wanted: &Type) {
    match (&mut *json, wanted) {
        (Json::Array(all), Type::Object(_)) if all.len() <= 1 => {
            *json = all.pop().unwrap_or_default();
            refit(json, wanted);
        }
        (Json::Object(_), Type::List(element) | Type::Set(element))
            if matches!(**element, Type::Object(_)) =>
        {
            refit(json, element);
            *json = Json::Array(vec![std::mem::take(json)]);
        }
        (Json::Object(members), Type::Object(types)) => {
            for (name, member) in members {
                if let Some(wanted) = types.get(name) {
                    refit(member, wanted);
                }
            }
        }
        (Json::Object(entries), Type::Map(element)) => {
            entries.values_mut().for_each(|entry| refit(entry, element));
        }
        (Json::Array(all), Type::List(element) | Type::Set(element)) => {
            all.iter_mut().for_each(|one| refit(one, element));
        }
        (Json::String(text), Type::Number | Type::Bool) if text.is_empty() => *json = Json::Null,
        _ => {}
    }
}
