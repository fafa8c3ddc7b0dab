//! Removes the name of an API module, such as `dcim` in `/dcim/racks`, from type names that are clear without it.

use super::words;
use crate::infer::Proposal;
use crate::infer::evidence::rest_path;
use crate::infer::vocabulary;
use crate::lexicon::nouns;
use crate::model::data::InferredName;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::Api;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::OrderBy;

/// A segment with fewer types below it than this is part of their names, not a module.
const MIN_TYPES: usize = 3;

/// Renames `dcim_rack` to `rack` where the document never uses the module's name for the object and `rack` is unique
/// and specific. Sorts `proposals` again.
pub fn drop_modules(api: &Api, proposals: &mut [Proposal]) {
    let parts = Vec::from_iter(proposals.iter().map(|one| split(api, one)));
    let mut sizes: BTreeMap<&str, usize> = BTreeMap::new();
    let mut wanted: BTreeMap<&str, usize> = BTreeMap::new();
    for (proposal, part) in proposals.iter().zip(&parts) {
        *wanted.entry(&proposal.name).or_default() += 1;
        if let Some(part) = part {
            *sizes.entry(&part.module).or_default() += usize::from(part.is_module_unmentioned);
            *wanted.entry(&part.rest).or_default() += usize::from(part.rest != proposal.name);
        }
    }
    let is_clear = |part: &&Parts| {
        let rest = part.rest.as_str();
        part.is_module_unmentioned
            && sizes[part.module.as_str()] >= MIN_TYPES
            && wanted[rest] == 1
            && !nouns::DEPENDENT.contains(&rest)
    };
    let clear = Vec::from_iter(parts.iter().map(|part| part.as_ref().filter(is_clear)));
    for (proposal, part) in proposals.iter_mut().zip(clear) {
        let Some(Parts { module, rest, .. }) = part.filter(|part| part.rest != proposal.name)
        else {
            continue;
        };
        Topic::retract(&[Topic::NAME], &mut proposal.reasons);
        let because = format!("is clear without the name of its module, {module}");
        proposal.reasons.push(Reason::of(InferredName {
            rule: "name.module",
            name: rest,
            why: &because,
        }));
        proposal.name.clone_from(rest);
    }
    proposals.order_by(|a, b| a.name.cmp(&b.name));
}

struct Parts {
    module: String,
    rest: String,
    /// Whether the document calls the object by a name without the module.
    is_module_unmentioned: bool,
}

/// Splits a resource's name into its module and the rest. `None` unless its plural noun follows a fixed segment.
fn split(api: &Api, proposal: &Proposal) -> Option<Parts> {
    proposal.create?;
    let words = words(&rest_path(api, proposal));
    let [.., module, noun] = &words[..] else {
        return None;
    };
    let rest = proposal.name.strip_prefix(&format!("{}_", module.singular));
    let rest = rest.unwrap_or(&proposal.name);
    (module.is_group && noun.is_plural && naming::is_legal(rest)).then(|| Parts {
        module: module.singular.clone(),
        rest: rest.to_owned(),
        is_module_unmentioned: !vocabulary::may_mention(api, proposal, &module.singular),
    })
}
