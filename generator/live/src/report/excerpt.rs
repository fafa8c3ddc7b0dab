//! Picks the properties of a long body that a failure is about. Cutting the body at its end would often drop just those.

use crate::body;
use serde_json::{Map, Value as Json};

/// The properties of `body` that have one of the normalised `names`, with the objects around them. `None` if it has none.
///
/// For the name `haswiki`, `{"repo": {"id": 7, "has_wiki": true}, "links": []}` gives `{"repo": {"has_wiki": true}}`.
pub(super) fn named_properties(body: &Json, names: &[String]) -> Option<Json> {
    let mut excerpt = Map::new();
    for (name, value) in body.as_object()? {
        if names.contains(&body::normalised(name)) {
            excerpt.insert(name.clone(), value.clone());
        } else if let Some(inner) = named_properties(value, names) {
            excerpt.insert(name.clone(), inner);
        }
    }
    (!excerpt.is_empty()).then_some(excerpt.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn an_excerpt_keeps_the_envelope_of_a_named_property() {
        let body = json!({"repo": {"id": 7, "hasWiki": true}, "links": []});
        let excerpt = named_properties(&body, &[body::normalised("has_wiki")]);
        assert_eq!(excerpt, Some(json!({"repo": {"hasWiki": true}})));
        assert_eq!(named_properties(&body, &["owner".to_owned()]), None);
    }
}
