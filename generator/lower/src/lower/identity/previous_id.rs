//! A resource keeps its id when its schema gains a property that inference would prefer.

use crate::infer::{self, Proposal, id_names};
use crate::lower::attribute::{address, extensions};
use crate::lower::context::Context;
use crate::model::{Attribute, AttributeMap, Fact};
use crate::openapi::Operation;

/// Takes the rivals of the previous id out of `attributes`, to be put back once the path is bound.
pub fn rivals(
    context: Context<'_>,
    proposal: &Proposal,
    read: &Operation,
    attributes: &mut AttributeMap,
) -> Option<Vec<(String, Attribute)>> {
    let parameter = infer::parameters(&read.path).pop()?;
    if extensions::matched_by(context.api, read, &parameter).is_some() {
        return None;
    }
    let bound = context.objects.pinned.bound(proposal)?;
    let former = bound.get(&parameter)?;
    let names = id_names::candidates(&parameter, &proposal.noun);
    let is_former = |name: &String| {
        attributes
            .get(name)
            .is_some_and(|one| one.wire == former.wire)
    };
    let of_path = former.is(Fact::PathParameter);
    let rivals: Vec<_> = match names.iter().position(is_former) {
        Some(rank) => names[..rank].iter().collect(),
        // The first is the name that the parameter's own attribute has.
        None if of_path => names.iter().filter(|name| **name != names[0]).collect(),
        None => return None,
    };
    let taken = rivals.into_iter().filter_map(|name| {
        let rival = attributes.get(name)?;
        if !address::is_id_kind(&rival.kind)
            || bound.values().any(|parent| parent.wire == rival.wire)
        {
            return None;
        }
        Some((name.clone(), attributes.remove(name)?))
    });
    Some(taken.collect())
}
