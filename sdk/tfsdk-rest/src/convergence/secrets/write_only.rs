//! Removes from the memory the values of arguments that a new release of the provider has made write-only. Terraform
//! promises to store them nowhere.
//!
//! ```text
//! "/account": {"sent": {"user": "Ann ", "pin": "1234"}, …}    is forgotten once pin is write-only
//! ```

use crate::convergence::memory::{Fact, Memory};
use crate::convergence::visit::{Then, Traversal, any_inside};
use crate::declaration::{Attribute, Kind};
use tfsdk::Value;

const SENT_VALUES: [Fact; 2] = [Fact::Sent, Fact::Unshown];

/// `memory` without such values; `None` if it has none.
pub(crate) fn without_write_only(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
) -> Option<Memory> {
    let has_values = SENT_VALUES.iter().any(|fact| memory.has_anywhere(*fact));
    if !has_values || !Kind::Object(attributes).has(is_write_only) {
        return None;
    }
    let mut cleaned = memory.clone();
    let traversal = Traversal::new(attributes, [state]);
    traversal.inspect(state, |place, _, _| {
        let attribute = place.attribute;
        if !is_write_only(attribute) && !attribute.kind.has(is_write_only) {
            return Then::Skip;
        }
        let mut sent = SENT_VALUES
            .iter()
            .filter_map(|fact| memory.value(&place.key, *fact, &attribute.kind));
        if sent.any(|sent| has_write_only_value(attribute, &sent)) {
            cleaned.forget(&place.key);
        }
        Then::Descend
    });
    (cleaned != *memory).then_some(cleaned)
}

fn is_write_only(attribute: &Attribute) -> bool {
    attribute.write_only || attribute.has_twin()
}

fn has_write_only_value(attribute: &Attribute, value: &Value) -> bool {
    let is_set =
        |attribute: &Attribute, value: &Value| is_write_only(attribute) && !value.is_null();
    is_set(attribute, value)
        || any_inside(&attribute.kind, value, &Value::Null, |inner, value, _| {
            is_set(inner, value)
        })
}
