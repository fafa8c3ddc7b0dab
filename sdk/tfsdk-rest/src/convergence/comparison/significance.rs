//! Decides whether a difference after a write contradicts the plan.
//!
//! ```text
//! prior       planned     stored         significance
//! false       true        false          Contradiction
//! "a"         "a"         "b"            Harmless if the write has left it alone, and else Contradiction
//! none        [443]       [22, 443]      Addition
//! [22, 443]   [443]       [22, 443]      Contradiction
//! none        [b, a]      [a, b]         Harmless
//! ```

use super::Comparison;
use super::lists::repeats_map_key;
use super::node::{Node, Step};
use super::spelling::{includes, is_respelled, parsed};
use crate::convergence::findings::Significance;
use crate::declaration::{Equality, Kind, Presence};
use crate::value::equality::json_text;
use crate::value::secrets::derived;
use crate::value::{Resemblance, at, elements, is_empty, member};
use tfsdk::Value;

impl Comparison<'_> {
    /// For a value in whose place the server has `found`.
    pub(super) fn significance_of_drift(&self, node: &Node<'_>, found: &Value) -> Significance {
        let tracked = with_history(node);
        let is_kept_by_plan = tracked.expected == tracked.prior;
        let is_left_to_server = is_computed(node) || (is_kept_by_plan && tracked.config.is_null());
        // Reads may show a digest, which nothing can compare with the secret.
        let may_be_digest = node.within.secret
            && !is_empty(found)
            && (is_kept_by_plan || derived::may_be_digest_of(node.expected, found));
        let is_change_of_others = is_kept_by_plan && self.may_be_changed_by_others(node);
        if is_left_to_server || may_be_digest || is_change_of_others {
            return Significance::Harmless;
        }
        if has_only_additions(node, found) {
            return Significance::Addition;
        }
        let [prior, config, document] = [node.prior, node.config, found].map(with_parsed_documents);
        if has_only_added_keys(&prior, &config, &document) {
            return Significance::Harmless;
        }
        Significance::Contradiction
    }

    /// Whether the write did not send the value, or has sent it back as someone had changed it since the plan. One that
    /// the read before the write showed intact was changed by the write.
    fn may_be_changed_by_others(&self, node: &Node<'_>) -> bool {
        self.is_contested(node) || (node.within.omitted && !self.was_intact(node))
    }
}

/// `node`, or its list if it is a plain element, which has no configuration or prior value of its own.
fn with_history<'n, 'a>(node: &'n Node<'a>) -> &'n Node<'a> {
    match node.parent {
        Some((list, Step::Index(_))) if node.kind.members().is_empty() => with_history(list),
        _ => node,
    }
}

fn is_computed(node: &Node<'_>) -> bool {
    node.attribute.presence == Presence::Computed
        || node.parent.is_some_and(|(parent, _)| is_computed(parent))
}

/// Whether `found` has the configured elements, and further ones that the plan does not remove.
fn has_only_additions(node: &Node<'_>, found: &Value) -> bool {
    if repeats_map_key(node, found) {
        return false;
    }
    let (configured, found) = (elements(node.config), elements(found));
    // The elements of a list with a key have verdicts of their own.
    let is_same = |element: &Value, wanted: &Value| match (node.kind, node.equality) {
        (Kind::List(_), Equality::KeyedBy(key) | Equality::MatchedBy(key)) => {
            is_respelled(at(element, key), at(wanted, key))
        }
        _ => has_values_of(element, wanted),
    };
    let is_found = |wanted: &Value| found.iter().any(|element| is_same(element, wanted));
    let is_removed = |old: &&Value| !configured.iter().any(|new| is_same(old, new));
    !node.config.is_null()
        && found.len() > configured.len()
        && configured.iter().all(is_found)
        && !elements(node.prior).iter().filter(is_removed).any(is_found)
}

/// The same for the keys of a document, at any depth.
fn has_only_added_keys(prior: &Value, config: &Value, found: &Value) -> bool {
    let (Value::Object(wanted), Value::Object(stored)) = (config.undynamic(), found.undynamic())
    else {
        return false;
    };
    let has_value = |(key, value): (&String, &Value)| {
        let stored = member(found.undynamic(), key);
        stored == value || has_only_added_keys(member(prior.undynamic(), key), value, stored)
    };
    let is_removed =
        |key: &String| !wanted.contains_key(key) && !member(prior.undynamic(), key).is_null();
    wanted != stored && wanted.iter().all(has_value) && !stored.keys().any(is_removed)
}

fn has_values_of(element: &Value, wanted: &Value) -> bool {
    match wanted {
        Value::Object(_) => includes(element, wanted),
        scalar => element == scalar,
    }
}

/// For a value that the server has rewritten, with the grade `resemblance`.
pub(super) fn of_rewrite(node: &Node<'_>, resemblance: Resemblance) -> Significance {
    match resemblance {
        Resemblance::Similar if node.is_fixed() => Significance::Unsendable,
        Resemblance::Similar => Significance::Contradiction,
        Resemblance::Extended => Significance::Addition,
        _ => Significance::Harmless,
    }
}

pub(super) fn with_parsed_documents(value: &Value) -> Value {
    match value.undynamic() {
        Value::List(all) | Value::Set(all) => Value::list(all.iter().map(with_parsed_documents)),
        Value::String(text) if json_text::parse_document(text).is_some() => {
            parsed(value.undynamic())
        }
        other => other.clone(),
    }
}
