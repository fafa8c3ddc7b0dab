//! Refines draft names towards what a provider's author would choose: the document's own
//! term for the object, prefixed with its product area and its parent.

use super::{Draft, Word};
use crate::infer::evidence::rest_path;
use crate::infer::path_template::{above_key_segment, fragment, without_format};
use crate::infer::vocabulary::{Evidence, Vocabulary};
use crate::infer::{Form, Proposal, candidates};
use crate::lexicon::{nouns, scopes};
use crate::model::Fact;
use crate::naming;
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};

/// From this many resources on, names have their parents, so that related types sort together.
pub const LARGE: usize = 8;

/// What [`refine`] knows about a draft and the rest of the document.
pub struct Context<'a> {
    pub evidence: Evidence,
    pub provider: &'a str,
    /// Whether another resource has the same noun.
    pub has_rivals: bool,
    /// Whether most paths begin with the segments before this word, as with a common `/api/v1`.
    pub is_base: &'a dyn Fn(&Word) -> bool,
    /// The keys of all proposals' paths.
    pub keys: &'a BTreeSet<String>,
    pub is_large: bool,
}

/// The path without a format suffix, and without a segment such as `by-name` that only announces the key.
pub fn simplified_path(path: &str) -> String {
    let path = without_format(path);
    above_key_segment(path).map_or_else(|| path.to_owned(), |above| above + "/{}")
}

/// The draft with its words spelled as the document's schemas have them.
pub fn draft(api: &Api, proposal: &Proposal, vocabulary: &Vocabulary) -> Draft {
    let path = &rest_path(api, proposal);
    let mut draft = Draft::of(&simplified_path(path), proposal);
    if let Some(noun) = draft.words.pop() {
        draft
            .words
            .retain(|word| !word.is_group || !nouns::ROUTES.contains(&word.singular.as_str()));
        draft.words.push(noun);
    }
    for word in &mut draft.words {
        word.singular = vocabulary.spell(&word.singular);
    }
    let variant = fragment(path).and_then(|name| naming::attribute(name).ok());
    let create = proposal.create.map(|index| &api.operations[index].path);
    if let (Some(variant), Some(noun)) = (variant, draft.words.last_mut())
        && create.is_some_and(|create| fragment(create) == fragment(path))
    {
        noun.singular = match variant.ends_with(&noun.singular) {
            true => variant,
            false => format!("{variant}_{}", noun.singular),
        };
    }
    draft.rank = draft.rank * 2 + u8::from(candidates::is_candidate(proposal));
    draft
}

/// For each draft, how many other resources have its noun.
pub fn rivals(
    drafts: &[Draft],
    proposals: &[Proposal],
    by_noun: &BTreeMap<String, Vec<usize>>,
) -> Vec<usize> {
    let mut rivals = vec![0; drafts.len()];
    for same in by_noun.values() {
        let is_resource = |index: &usize| {
            let links = [Fact::Association, Fact::WholeSet];
            drafts[*index].rank == 0 && !links.iter().any(|fact| proposals[*index].is(*fact))
        };
        let resources = same.iter().filter(|index| is_resource(index)).count();
        for index in same {
            rivals[*index] = resources - usize::from(is_resource(index));
        }
    }
    rivals
}

/// Adjusts `draft`: drops a generic noun, prefers the document's term, then adds the parent and the product area.
pub fn refine(draft: &mut Draft, proposal: &Proposal, context: &Context<'_>) {
    drop_generic_noun(draft, context);
    let has_document_term = use_document_term(draft, proposal, context);
    if context.is_large {
        add_parent(draft, context, has_document_term && !context.has_rivals);
    }
    lead_with_area(draft, context);
    if context.is_large && !draft.suffix.is_empty() {
        // An association's name already has both linked objects, so it needs no `_association`.
        draft.suffix = if context.evidence.attaches() {
            "_attachment"
        } else {
            ""
        };
    }
}

/// Drops a generic last word: the objects of `/flows/instances` are flows.
fn drop_generic_noun(draft: &mut Draft, context: &Context<'_>) {
    if let [.., group, noun] = draft.words.as_slice()
        && group.is_group
        && nouns::PLACEHOLDERS.contains(&noun.singular.as_str())
        && context.evidence.is_schema(&group.singular)
    {
        draft.words.pop();
        draft.width = 1;
        draft.why = ("name.schema", "is the name of its schema");
    }
}

/// Replaces the noun by the document's fuller term. Returns whether there is one.
fn use_document_term(draft: &mut Draft, proposal: &Proposal, context: &Context<'_>) -> bool {
    let Some((noun, earlier)) = draft.words.split_last_mut() else {
        return false;
    };
    if proposal.form == Form::Singleton {
        // One object that is called `permissions` is not a permission.
        if noun.is_plural {
            noun.singular = naming::plural(&noun.singular);
        }
        return false;
    }
    let mut known = Vec::from_iter(earlier.iter().map(|word| word.singular.as_str()));
    known.extend([
        context.provider,
        "org",
        "repo",
        "organization",
        "repository",
    ]);
    // Below a group segment, the last segment names a subtype or is already clear.
    let is_grouped = draft.width > 1 && earlier.last().is_some_and(|word| word.is_group);
    let phrase = context.evidence.phrase(&noun.singular, &known);
    let Some(phrase) = phrase.filter(|_| !is_grouped && draft.suffix.is_empty()) else {
        return false;
    };
    noun.singular = phrase;
    draft.why = ("name.term", "uses the term from its schema, summary or tag");
    true
}

/// Prefixes a child's name with its parent, or with the parent's group: `kubernetes_node_pool` for
/// `/kubernetes/clusters/{id}/node_pools`.
fn add_parent(draft: &mut Draft, context: &Context<'_>, has_document_term: bool) {
    let [earlier @ .., parent, noun] = draft.words.as_slice() else {
        return;
    };
    let is_scope = |word: &Word| scopes::SEGMENTS.contains(&word.singular.as_str());
    if !noun.above.ends_with("{}") || parent.singular == context.provider {
        return;
    }
    if is_scope(parent) {
        // `/network-areas/{id}/regions/{region}/routes` belong to the area.
        let owner = earlier
            .last()
            .filter(|word| !is_scope(word) && parent.above.ends_with("{}"));
        if owner.is_some() && draft.width == 1 {
            draft.words.remove(draft.words.len() - 2);
        } else if !context.has_rivals || is_only_container(parent, noun, context) {
            return;
        }
    } else if has_document_term && draft.width == 1 && context.evidence.is_tag(&noun.singular) {
        return;
    } else if let Some(group) = earlier.last()
        && group.is_group
        && !is_scope(group)
        && group.singular != context.provider
        && !(context.is_base)(parent)
        && draft.suffix.is_empty()
        && nouns::GENERIC_PARENTS.contains(&parent.singular.as_str())
    {
        draft.words.remove(draft.words.len() - 2);
    } else if draft.width == 1 && is_only_container(parent, noun, context) {
        return;
    }
    if draft.width == 1 {
        draft.width = 2;
        draft.why = ("name.parent", "begins with its parent");
    }
}

/// Whether the object has its own tag while `parent` has none, so that the parent is only a container.
fn is_only_container(parent: &Word, noun: &Word, context: &Context<'_>) -> bool {
    let tag = |word: &Word| context.evidence.is_tag(&word.singular);
    tag(noun) && !tag(parent)
}

/// Types of one product area sort together: `/orgs/{org}/actions/secrets` is `actions_organization_secret`.
fn lead_with_area(draft: &mut Draft, context: &Context<'_>) {
    let count = draft.words.len();
    let is_area = |index: &usize| {
        let word = &draft.words[*index];
        let items = format!("{}/{{}}", draft.words[*index + 1].above);
        let is_scoped = word.above.ends_with("{}") || word.above.ends_with("/user");
        word.is_group
            && is_scoped
            && !context.keys.contains(&items)
            && context.evidence.is_tag(&word.singular)
    };
    let Some(area) = (1..count.saturating_sub(1)).find(is_area) else {
        return;
    };
    let word = &mut draft.words[area];
    if word.is_plural {
        word.singular = naming::plural(&word.singular);
    }
    if context.has_rivals {
        draft.words.swap(area - 1, area);
        draft.width = count + 1 - area;
        draft.why = ("name.area", "begins with its tag and its parent");
    }
}
