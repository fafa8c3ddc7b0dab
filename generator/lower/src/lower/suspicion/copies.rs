//! Finds the outputs in which responses repeat a hidden argument.
//!
//! | Hidden argument | Output of the same type |
//! | --- | --- |
//! | `data` | `namespace_info.data` |
//! | `env.value` | `last_run.env.value` |
//! | `spec.config` | `config`, `status.config` |

use crate::model::{Attribute, AttributeMap, Kind, Presence};

/// Fully expanded, a type may have millions of attributes.
const MOST_ATTRIBUTES: usize = 2000;

struct Located<'a> {
    address: String,
    attribute: &'a Attribute,
    /// Whether users can set it, and each object around it.
    is_argument: bool,
}

/// Their addresses.
pub fn of_hidden_arguments(attributes: &AttributeMap) -> Vec<String> {
    let (arguments, outputs): (Vec<_>, Vec<_>) = flattened(attributes)
        .into_iter()
        .partition(|located| located.is_argument);
    let hidden: Vec<_> = arguments
        .into_iter()
        .filter(|argument| is_hidden(argument.attribute))
        .collect();
    outputs
        .into_iter()
        .filter(|output| !is_hidden(output.attribute))
        .filter(|output| {
            hidden
                .iter()
                .any(|argument| repeats(attributes, output, argument))
        })
        .map(|output| output.address)
        .collect()
}

fn is_hidden(attribute: &Attribute) -> bool {
    attribute.sensitive || attribute.write_only
}

/// The least deep ones first, and none inside a hidden one.
fn flattened(attributes: &AttributeMap) -> Vec<Located<'_>> {
    let mut all = members("", attributes, true);
    let mut next = 0;
    while all.len() < MOST_ATTRIBUTES
        && let Some(outer) = all.get(next)
    {
        let attribute = outer.attribute;
        if let Some(object) = attribute.kind.object()
            && !is_hidden(attribute)
        {
            let inner = members(&format!("{}.", outer.address), object, outer.is_argument);
            all.extend(inner);
        }
        next += 1;
    }
    all
}

fn members<'a>(prefix: &str, object: &'a AttributeMap, is_in_argument: bool) -> Vec<Located<'a>> {
    object
        .iter()
        .map(|(name, attribute)| Located {
            address: format!("{prefix}{name}"),
            attribute,
            is_argument: is_in_argument && attribute.presence != Presence::Computed,
        })
        .collect()
}

fn repeats(attributes: &AttributeMap, output: &Located<'_>, argument: &Located<'_>) -> bool {
    let (address, original) = (output.address.as_str(), argument.address.as_str());
    let is_nested_copy = address
        .strip_suffix(original)
        .is_some_and(|outer| outer.ends_with('.'));
    let is_in_other_section =
        without_section(attributes, address) == without_section(attributes, original);
    let has_same_path = is_nested_copy || is_in_other_section;
    has_same_path && has_same_shape(&output.attribute.kind, &argument.attribute.kind)
}

/// `config` for `spec.config`, if `spec` is a single object.
fn without_section<'a>(attributes: &AttributeMap, address: &'a str) -> &'a str {
    let is_section = |name: &str| {
        let attribute = attributes.get(name);
        attribute.is_some_and(|attribute| matches!(attribute.kind, Kind::Object(_)))
    };
    match address.split_once('.') {
        Some((first, rest)) if is_section(first) => rest,
        _ => address,
    }
}

/// The members of an output differ from those of an argument, and JSON can hold anything.
fn has_same_shape(output: &Kind, argument: &Kind) -> bool {
    let kinds = [output, argument];
    let is_untyped = |kind: &&Kind| matches!(kind.innermost(), Kind::Json | Kind::Dynamic);
    kinds.iter().any(is_untyped)
        || kinds.iter().all(|kind| kind.object().is_some())
        || output.innermost() == argument.innermost()
}
