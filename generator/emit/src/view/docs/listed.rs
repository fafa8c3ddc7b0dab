//! Computes the registry page of a list resource, with which `terraform query` finds existing objects.

use super::Documentation;
use super::lead::plural;
use super::markdown::Block;
use super::page::page;
use super::schema::{self, Shown};
use crate::model::{self, Argument, Attribute, AttributeMap, PlanRule, Presence};
use crate::view::PageView;
use crate::view::examples::example;

/// `None` if the objects cannot be listed.
pub fn listed(docs: &Documentation<'_>, type_name: &str, file: &str) -> Option<PageView> {
    let provider = docs.provider;
    let arguments = arguments(&provider.resources[type_name])?;
    let owner = docs.resource_owner(type_name);
    let text = schema::text(&owner, &schema::show_all(&arguments, Shown::Configured));
    let lead = format!(
        "Lists {} in {}, so that `terraform query` can generate the configuration that imports them as {}. Requires Terraform 1.14 or later.",
        plural(&owner.noun),
        docs.vendor(),
        docs.link(&super::prose::code(type_name), type_name)
    );
    Some(PageView {
        example: example::list(&provider.name, type_name, &arguments),
        schema: match text.is_empty() {
            true => "This list resource has no arguments.".to_owned(),
            false => text,
        },
        ..page(
            provider,
            type_name,
            file,
            "List Resource",
            &[Block::Paragraph(lead)],
        )
    })
}

/// The arguments of the `list` block. `None` if the objects cannot be listed.
pub fn arguments(resource: &model::Resource) -> Option<AttributeMap> {
    let list = resource.queryable_list()?;
    let parents = list.path_parameters.values();
    let parents = parents.map(|name| match resource.from_provider.contains_key(name) {
        true => (name, Presence::Optional),
        false => (name, Presence::Required),
    });
    let filters = list.query.values().filter_map(|argument| match argument {
        Argument::Attribute(name) => Some((name, Presence::Optional)),
        _ => None,
    });
    let all = filters.chain(parents).filter_map(|(name, presence)| {
        let attribute = resource.attributes.get(name)?;
        Some((name.clone(), argument(attribute, presence)))
    });
    Some(all.collect())
}

/// A list filter has no defaults or validators.
fn argument(attribute: &Attribute, presence: Presence) -> Attribute {
    Attribute {
        presence,
        plan: PlanRule::AsConfigured,
        replaces: false,
        replaces_when: Vec::new(),
        default: None,
        validators: Vec::new(),
        deprecated: String::new(),
        ..attribute.clone()
    }
}
