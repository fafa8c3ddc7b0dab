//! Reports and removes attributes whose schema no value can satisfy, such as an `allOf` of a string and an integer.
//!
//! In a request of a type that the mapping lists, that is an error until the mapping ignores the attribute. In other
//! requests the attribute is dropped with a warning. In a response it is a warning, and the last `allOf` member wins.
//! An attribute whose schema deliberately allows no value is always dropped.

use super::address::is_within;
use super::scope::{Contradicted, Scope};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::schema::relations;
use crate::mapping::ResourceMapping;
use crate::model::{AttributeMap, Presence};
use tfsdk_conventions::suggestion::Suggestion;

/// Reports and clears the contradictions and notes that `scope` has collected. Returns the addresses of the attributes
/// to drop. `entry_name` is the resource's name in the mapping, for suggestions; other types have none.
pub fn report(
    scope: &Scope,
    entry_name: Option<&str>,
    type_entry: Option<&ResourceMapping>,
    sink: &mut Sink,
) -> Vec<String> {
    let mut left_out = Vec::new();
    for note in scope.notes.take() {
        sink.push(note);
    }
    let entries = type_entry.map(|entry| &entry.attributes);
    for (address, by, found) in scope.contradictions.take() {
        // The mapping ignores the attribute, or an object that contains it.
        let ignored = entries.is_some_and(|entries| {
            entries
                .iter()
                .any(|(name, entry)| entry.ignore && is_within(&address, name))
        });
        if ignored {
            continue;
        }
        let line = entry_name.map(|name| Suggestion::attribute(name, &address).set("ignore", true));
        let (diagnostic, help) = match by {
            _ if found.is_meant() => {
                left_out.push(address.clone());
                let help = format!("{}; until then `{address}` is left out", found.help);
                (Diagnostic::warning(Code::Conflict, found.message), help)
            }
            Contradicted::Request if type_entry.is_none() => {
                left_out.push(address.clone());
                let accepted = line.map(|line| format!(", which {line} in the mapping accepts"));
                let help = format!(
                    "{}; until then it is left out{}",
                    found.help,
                    accepted.unwrap_or_default()
                );
                (Diagnostic::warning(Code::Conflict, found.message), help)
            }
            Contradicted::Request => {
                let other =
                    line.map(|line| format!("; or leave it out: write {line} in the mapping"));
                let help = format!("{}{}", found.help, other.unwrap_or_default());
                (Diagnostic::error(Code::Conflict, found.message), help)
            }
            Contradicted::Response => (
                Diagnostic::warning(Code::Conflict, found.message),
                format!(
                    "{}; until then `{address}` uses the last member",
                    found.help
                ),
            ),
        };
        let mut diagnostic = diagnostic.at(&found.first, "this schema");
        if !found.is_meant() {
            diagnostic = diagnostic.at(&found.second, "conflicts with this one");
        }
        sink.push(diagnostic.help(help));
    }
    left_out
}

/// Removes the attributes at `addresses`, and each object that requires one of them.
///
/// # Errors
/// If the top-level object requires one.
pub fn leave_out(attributes: &mut AttributeMap, addresses: &[String]) -> Result<(), String> {
    for address in addresses {
        let segments: Vec<&str> = address.split('.').collect();
        if remove(attributes, &segments) == Loss::Parent {
            return Err(format!(
                "`{address}` is required, but its schema allows no value"
            ));
        }
    }
    Ok(())
}

/// What else must be removed with an attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Loss {
    Nothing,
    /// The object that contains it.
    Parent,
}

fn remove(attributes: &mut AttributeMap, segments: &[&str]) -> Loss {
    let Some((name, rest)) = segments.split_first() else {
        return Loss::Parent;
    };
    let Some(attribute) = attributes.get_mut(*name) else {
        return Loss::Nothing;
    };
    if !rest.is_empty() {
        // A container that is not a nested object is removed whole.
        let inner = attribute.kind.object_mut();
        let stays =
            inner.is_some_and(|inner| remove(inner, rest) == Loss::Nothing && !inner.is_empty());
        if stays {
            return Loss::Nothing;
        }
    }
    let required = attribute.presence == Presence::Required;
    attributes.remove(*name);
    relations::follow(attributes, name, None);
    relations::follow_value(attributes, name, None);
    match required {
        true => Loss::Parent,
        false => Loss::Nothing,
    }
}

#[cfg(test)]
mod tests;
