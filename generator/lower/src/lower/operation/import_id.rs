//! Completes a resource's import ID: beside the path parameters, it must have every other value that the read needs.

use crate::model::{Argument, AttributeMap, Fact, Operations, Presence};

/// Adds to `import` the required parameters of the read, and the attributes that select the object from a list.
pub fn complete(import: &mut Vec<String>, operations: &Operations, attributes: &AttributeMap) {
    let Some(read) = &operations.read else { return };
    let is_required = |name: &&String| {
        let shared = attributes
            .find(name)
            .filter(|one| one.is(Fact::SharedWithParameter));
        let attribute = attributes.get(name.as_str()).or(shared);
        attribute.is_some_and(|attribute| attribute.presence == Presence::Required)
    };
    let parameters = read
        .arguments()
        .filter_map(Argument::attribute)
        .filter(is_required);
    for name in parameters.chain(read.among.values()) {
        if !import.contains(name) {
            import.push(name.clone());
        }
    }
}
