//! Chooses the variant of a parent that suits its child: the cluster of a `kafka_topic` has `engine = "kafka"`.

use super::sample::allowed;
use crate::model::{AttributeMap, Presence};
use crate::naming;
use serde_json::{Value as Json, json};

/// The one argument, with its value, that `child` mentions among the variants and the required enums of `parent`.
pub fn mentioned<'a>(
    child: &str,
    parent: &str,
    attributes: &'a AttributeMap,
) -> Option<(&'a str, Json)> {
    let spaced = |text: &str| format!(" {} ", naming::words(text).unwrap_or_default().join(" "));
    let (child, parent) = (spaced(child), spaced(parent));
    let is_mentioned =
        |term: &&String| child.contains(&spaced(term)) && !parent.contains(&spaced(term));
    let mut found = Vec::new();
    for (name, attribute) in attributes {
        if attribute.is_form() && is_mentioned(&name) {
            found.push((name.as_str(), json!({})));
        } else if attribute.presence == Presence::Required && attribute.kind.is_text() {
            let values = allowed(attribute)
                .into_iter()
                .flatten()
                .filter(is_mentioned);
            found.extend(values.map(|value| (name.as_str(), json!(value))));
        }
    }
    found.pop().filter(|_| found.is_empty())
}
