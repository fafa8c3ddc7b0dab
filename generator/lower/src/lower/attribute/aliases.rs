//! Recognises a deprecated argument whose description names the one that replaces it. Both then name one setting.
//!
//! ```text
//! policies:        {deprecated: true, description: Use "token_policies" instead.}
//! token_policies:  {}
//! ```

use crate::infer;
use crate::model::{Attribute, AttributeMap, Kind};

pub fn mark(attributes: &mut AttributeMap) {
    let aliases: Vec<(String, String)> = attributes
        .iter()
        .filter_map(|(name, attribute)| Some((name.clone(), successor(attributes, attribute)?)))
        .collect();
    for (name, property) in aliases {
        if let Some(alias) = attributes.get_mut(&name) {
            let because = format!("it is deprecated, and its description names `{property}`");
            alias.reasons.push(infer::reason("sent.alias", because));
            alias.alias_of = property;
        }
    }
}

/// The property of the only sibling that the description of `alias` names, if that takes the same sort of value.
fn successor(siblings: &AttributeMap, alias: &Attribute) -> Option<String> {
    if alias.deprecated.is_empty() || !alias.presence.is_argument() {
        return None;
    }
    let text = format!("{} {}", alias.description, alias.deprecated);
    let mut named = siblings
        .values()
        .filter(|sibling| sibling.wire != alias.wire && names(&text, &sibling.wire));
    let (Some(only), None) = (named.next(), named.next()) else {
        return None;
    };
    let sort = |kind: &Kind| (kind.is_scalar(), *kind == Kind::Boolean);
    let is_successor = only.presence.is_argument()
        && only.deprecated.is_empty()
        && sort(&only.kind) == sort(&alias.kind);
    is_successor.then(|| only.wire.clone())
}

/// Whether `text` has `property` as a name: in quotes, or spelled like no ordinary word, as `token_ttl` and `tokenTtl` are.
fn names(text: &str, property: &str) -> bool {
    let is_quoted = |quote: &char| text.contains(&format!("{quote}{property}{quote}"));
    let is_compound = property.contains('_') || property.chars().skip(1).any(char::is_uppercase);
    let mut words = text.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
    let is_word = !property.is_empty() && words.any(|word| word == property);
    is_word && (is_compound || ['`', '"', '\''].iter().any(is_quoted))
}
