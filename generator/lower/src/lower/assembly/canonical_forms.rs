//! Gives the arguments of finished resources the expression of their entry's `equal`, and reports an `equal` that cannot
//! compare values. The lock keeps no expression, so this runs after it, when names are final.
//!
//! ```text
//! equal: {jq: '{readers: (.readers + .writers | unique)}'}      `readers` and `writers` get it
//! attributes: {version: {equal: {jq: 'split(".")[0]'}}}          `version` has it already
//! ```

use crate::diagnostic::{Code, Diagnostic, Sink, harmless};
use crate::lower::overrides::canonical_form::{self, Mistake};
use crate::lower::overrides::renaming;
use crate::mapping::{Mapping, Placed, ResourceMapping};
use crate::model::Resource;
use crate::source::Position;

pub fn are_stated(mapping: &Mapping, name: &str) -> bool {
    let entry = mapping.resources.get(name);
    entry.is_some_and(|entry| entry.parts.equal.is_some())
        || !of_attributes(mapping, name).is_empty()
}

/// The entry `name` has several `resources` if it splits a `oneOf`. Its `equal` then applies to those that it fits.
pub fn add(mapping: &Mapping, name: &str, resources: &mut [&mut Resource], sink: &mut Sink) {
    for (address, at) in of_attributes(mapping, name) {
        let mut attributes = resources
            .iter()
            .filter_map(|resource| resource.attributes.find(&address));
        let mistake = attributes.find_map(|attribute| {
            canonical_form::check_attribute(attribute.own_form()?, &address, attribute).err()
        });
        if let Some(mistake) = mistake {
            sink.push(diagnostic(&mistake, &at));
        }
    }
    let entry = mapping.resources.get(name);
    if let Some(stated) = entry.and_then(|entry| entry.parts.equal.as_ref()) {
        add_joint(stated, resources, sink);
    }
}

fn add_joint(stated: &Placed<String>, resources: &mut [&mut Resource], sink: &mut Sink) {
    let jq = &stated.value;
    let mut mistakes = Vec::new();
    for resource in resources.iter_mut() {
        let mistake = canonical_form::check_members(jq, &resource.attributes).err();
        if mistake.as_ref().is_none_or(|mistake| !mistake.is_certain) {
            for name in canonical_form::named_arguments(jq, &resource.attributes) {
                if let Some(argument) = resource.attributes.get_mut(&name) {
                    canonical_form::set_joint(argument, jq);
                }
            }
        }
        mistakes.extend(mistake);
    }
    if mistakes.len() == resources.len()
        && let Some(mistake) = mistakes.first()
    {
        sink.push(diagnostic(mistake, &stated.position));
    }
}

/// The final address of each attribute that is given an expression by name, with the position of its `equal`. A rule with
/// a wildcard skips the attributes that its expression does not fit.
fn of_attributes(mapping: &Mapping, name: &str) -> Vec<(String, Position)> {
    let no_entry = ResourceMapping::default();
    let entry = mapping.resources.get(name).unwrap_or(&no_entry);
    let mut settings: Vec<_> = entry.attributes.iter().collect();
    for rule in mapping
        .rules
        .iter()
        .filter(|rule| rule.matches_resource(name))
    {
        let addresses = rule.literal_addresses();
        settings.extend(addresses.map(|address| (address, &rule.settings)));
    }
    settings
        .into_iter()
        .filter(|(_, own)| own.canonical_form().is_some())
        .map(|(address, own)| {
            let address = renaming::followed(address, entry);
            (address, own.position.child("equal"))
        })
        .collect()
}

fn diagnostic(mistake: &Mistake, at: &Position) -> Diagnostic {
    let problem = harmless(&mistake.problem);
    let diagnostic = if mistake.is_certain {
        Diagnostic::error(Code::MappingValue, format!("invalid `equal`: {problem}"))
    } else {
        Diagnostic::warning(Code::MappingValue, format!("`equal` may fail: {problem}"))
    };
    diagnostic
        .at_value(&at.child("jq"), "")
        .help(mistake.help.clone())
}
