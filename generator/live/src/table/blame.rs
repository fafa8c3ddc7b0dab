//! Finds the arguments that a server's error response names, such as `name` in `{"error": "name is required"}`.

use crate::body::{self, normalised};
use crate::plan::TestPlan;
use gen_model::model::Attribute;
use serde_json::Value as Json;

/// The top-level arguments whose request property an error body names.
pub fn named_arguments<'r>(
    test_plan: &'r TestPlan,
    error: &Json,
) -> Vec<(&'r String, &'r Attribute)> {
    let mut words = body::words(error);
    // Prose has "project name" for `project_name`.
    for text in body::texts(error) {
        let own = Vec::from_iter(text.split(' ').map(normalised));
        words.extend(
            own.windows(2)
                .filter(|pair| pair.iter().all(|one| !one.is_empty()))
                .map(|pair| pair.concat()),
        );
    }
    let mut keys = Vec::new();
    structural_keys(error, &mut keys);
    let is_named = |attribute: &Attribute| {
        let name = normalised(&attribute.request_path().pop().unwrap_or_default());
        let count = |all: &[String]| all.iter().filter(|word| **word == name).count();
        let is_compound = |word: &String| word.starts_with(&name) && word.ends_with("required");
        !name.is_empty() && (count(&words) > count(&keys) || words.iter().any(is_compound))
    };
    let all = test_plan.resource.attributes.iter();
    all.filter(|(_, one)| one.presence.is_argument() && is_named(one))
        .collect()
}

/// Keys such as `message`, `type` and `url`, which belong to the error itself. A key with a list of texts names a property.
fn structural_keys(error: &Json, all: &mut Vec<String>) {
    for (key, value) in error.as_object().into_iter().flatten() {
        let names_property = value.get(0).is_some_and(Json::is_string);
        all.extend((!names_property).then(|| normalised(key)));
        structural_keys(value, all);
    }
    for element in error.as_array().into_iter().flatten() {
        structural_keys(element, all);
    }
}
