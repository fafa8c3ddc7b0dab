//! Puts the messages of the rules between arguments on a resource's page.

use super::attribute::own_description;
use super::prose::line;
use crate::model::{AttributeMap, Fact, Resource};

/// Adds each message to the description of the argument that its error points at. Returns those of the other rules.
pub(super) fn describe(resource: &Resource, attributes: &mut AttributeMap) -> Vec<String> {
    let mut of_resource = Vec::new();
    for rule in &resource.constraints {
        let sentence = format!("Rule: {}.", rule.message.trim_end_matches('.'));
        match attributes.find_mut(&rule.subject()) {
            Some(argument) => {
                // The server's default stays at the end, where pages look for it.
                let end = argument.description_and_default().0.len();
                let text = format!("{}\n\n{sentence} ", own_description(argument));
                argument.description.replace_range(..end, text.trim_start());
                argument
                    .reasons
                    .retain(|reason| !reason.is(Fact::BorrowedDescription));
            }
            None => of_resource.push(line(&sentence)),
        }
    }
    of_resource
}
