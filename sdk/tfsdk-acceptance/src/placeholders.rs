//! Adapts the overrides to the mock, on which the placeholders of a live test have no value.

use crate::live::replace;
use serde_json::Value as Json;

/// The overrides without the arguments that refer to another test object, which keep their generated values.
/// Malformed text is returned as it is, so that its error has the right location.
pub fn overrides_for_mock(yaml: &str) -> String {
    let Ok(mut overrides) = serde_yaml::from_str::<Json>(yaml) else {
        return yaml.to_owned();
    };
    let cases = overrides.get_mut("resources").and_then(Json::as_object_mut);
    for (type_name, case) in cases.into_iter().flatten() {
        let prefix = type_name.split_inclusive('_').next().unwrap_or_default();
        for step in ["create", "update", "remove"] {
            let Some(values) = case.get_mut(step) else {
                continue;
            };
            replace(values, "{unique_number}", "1");
            replace(values, "{sink}", "https://sink.invalid");
            if let Some(arguments) = values.as_object_mut() {
                arguments.retain(|_, value| !has_reference(value, prefix));
            }
        }
    }
    serde_yaml::to_string(&overrides).unwrap_or_else(|_| yaml.to_owned())
}

/// Whether a string in `value` has a placeholder such as `{acme_team.id}`. `prefix` is `acme_`.
fn has_reference(value: &Json, prefix: &str) -> bool {
    let text = value.to_string();
    let mut placeholders = text.split('{').filter_map(|rest| rest.split_once('}'));
    placeholders.any(|(name, _)| name.starts_with(prefix) && name.contains('.'))
}
