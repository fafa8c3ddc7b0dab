//! Validates a resource's `lock` in the mapping: a key template such as `stand/{stand}`. Writes with the same key run
//! one at a time.

use crate::diagnostic::Sink;
use crate::infer;
use crate::lower::attribute::address;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::ResourceMapping;
use crate::model::{AttributeMap, Reason};
use tfsdk_conventions::Template;

/// The template, or an empty string. Reports placeholders that name no scalar attribute.
pub fn decide(
    entry: Option<&ResourceMapping>,
    (name, attributes): (&str, &AttributeMap),
    reasons: &mut Vec<Reason>,
    sink: &mut Sink,
) -> String {
    let Some(lock) = entry.and_then(|entry| entry.waiting.lock.as_ref()) else {
        return String::new();
    };
    let known = address::scalars(attributes);
    for attribute in Template::new(&lock.value).parameters() {
        if !known.iter().any(|known| known == attribute) {
            let text = format!("`{name}` has no scalar attribute `{attribute}`");
            unmatched(sink, &lock.position, text, attribute, known.clone());
        }
    }
    reasons.push(infer::reason("mapping.lock", "the mapping sets `lock`"));
    lock.value.clone()
}
