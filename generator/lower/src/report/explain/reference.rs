//! Says for `gen explain` which resource an attribute refers to, and what shows that.

use super::Decision;
use crate::model::reference::is_id;
use crate::model::{Attribute, ReferenceEvidence as Evidence};
use crate::report::Analysis;
use crate::report::entity::{Entity, Mode};

/// `None` for an attribute that neither has a target nor looks like an id.
pub fn decision(
    analysis: &Analysis,
    entity: &Entity<'_>,
    address: &str,
    attribute: &Attribute,
) -> Option<Decision> {
    let Some(reference) = analysis.model.possible_reference(entity.name, address) else {
        return without_target(analysis, entity, address, attribute);
    };
    let (rule, evidence) = match reference.evidence {
        Evidence::Name => ("reference.name", "as its name suggests"),
        Evidence::Operations => ("reference.operations", "whose path its name spells"),
        Evidence::Schema => ("reference.schema", "whose schema responses have for it"),
        Evidence::Path => ("reference.path", "whose path is the start of its own"),
        Evidence::Stated => ("reference.stated", "as the mapping or the overrides state"),
    };
    let target = format!(
        "the `{}` of `{}`, {evidence}",
        reference.attribute, reference.resource
    );
    let because = if reference.tentative {
        format!("it may hold {target}; the live test tries that, but its page does not say so")
    } else {
        format!("it holds {target}")
    };
    Some(Decision::new(rule, &because))
}

fn without_target(
    analysis: &Analysis,
    entity: &Entity<'_>,
    address: &str,
    attribute: &Attribute,
) -> Option<Decision> {
    if entity.mode != Mode::Resource {
        return None;
    }
    let resource = analysis.model.resources.get(entity.name)?;
    if resource.denies_reference(address) {
        return Some(Decision::new(
            "reference.none",
            "the mapping says that it refers to no resource",
        ));
    }
    let name = address.rsplit('.').next().unwrap_or(address);
    let may_have_target = attribute.presence.is_argument()
        && is_id(name, attribute)
        && resource.key().is_none_or(|key| key != address);
    may_have_target
        .then(|| Decision::new("reference.none", "no resource is known whose id it holds"))
}
