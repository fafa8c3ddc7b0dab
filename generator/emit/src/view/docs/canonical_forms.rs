//! Says on a resource's page which arguments are compared by a canonical form.

use super::prose::series;
use crate::model::{Attribute, AttributeMap};

/// Adds a sentence to the description of each such argument.
pub(super) fn describe(attributes: &mut AttributeMap) {
    let joint: Vec<String> = attributes
        .jointly_compared()
        .map(|name| format!("`{name}`"))
        .collect();
    for attribute in attributes.values_mut() {
        if attribute.joint_form().is_some() && joint.len() > 1 {
            let names = series(&joint, "and");
            let sentence = format!("Equivalent values of {names} together cause no diff.");
            add_sentence(attribute, &sentence);
        } else if attribute.has_canonical_form() {
            add_sentence(attribute, "An equivalent value causes no diff.");
        }
        if attribute.kind.contains(Attribute::has_canonical_form)
            && let Some(members) = attribute.kind.object_mut()
        {
            describe(members);
        }
    }
}

/// The server's default stays at the end, where pages look for it.
fn add_sentence(argument: &mut Attribute, sentence: &str) {
    let end = argument.description_and_default().0.len();
    let before = if end == 0 { "" } else { "\n\n" };
    let addition = format!("{before}{sentence} ");
    argument.description.insert_str(end, &addition);
}
