//! The rest of an element's parent: which of its properties a body leaves out, and what the write has done to them and
//! to the element's siblings.

use crate::client::observe::Adaptation;
use crate::convergence::losses::{Evidence, Losses};
use crate::declaration::{Element, Operation, Resource};
use crate::exchange::Accepted;
use crate::failure::Rejection;
use crate::resource::concurrency::shared_object;
use crate::resource::waiting::consistency;
use crate::resource::write::{Write, element};
use crate::value::pointer;
use crate::wire::response::parse_quietly;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::value::json::Json;

/// A server may name one property in each rejection, and each costs a read and a write.
const MAX_REJECTIONS: usize = 6;

/// The top-level properties of the parent that its `PATCH` lacks. Some erase what they lack, so these are as few as the
/// server allows.
#[derive(Debug, Default)]
pub(crate) struct Omitted {
    rejected: BTreeSet<String>,
    rejections: usize,
    /// Those that no rejection has named.
    rest: BTreeSet<String>,
}

impl Omitted {
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.rejected.contains(name) || self.rest.contains(name)
    }

    /// Leaves out those of the `others` that `rejection` names, and all if that has not helped. `None` if the rejection
    /// is not about them.
    pub(crate) fn follow(
        &mut self,
        rejection: &Rejection,
        mut others: Vec<String>,
    ) -> Option<Adaptation> {
        others.retain(|name| !self.contains(name));
        let mut named = others.clone();
        named.retain(|name| rejection.mentions(name));
        if !named.is_empty() && self.rejections < MAX_REJECTIONS {
            self.rejected.extend(named);
            self.rejections += 1;
            return Some(Adaptation::DropNamedProperty);
        }
        if self.rejections == 0 || others.is_empty() {
            return None;
        }
        self.rest.extend(others);
        Some(Adaptation::OnlyCollection)
    }
}

/// An accepted write of a parent.
pub(crate) struct ParentWrite<'a> {
    pub read: &'static Operation,
    pub element: &'a Element,
    /// The parent without its masks, before and after the element was changed in it.
    pub before: &'a Json,
    pub intended: &'a Json,
    pub omitted: &'a Omitted,
    /// Whether `before` has values as this run has sent them, and not as the server has stored them.
    pub was_stale: bool,
}

/// Records what the parent and the siblings have lost. The parent is read unless it was `returned` whole. That must
/// happen before another resource of this run may write it.
pub(super) async fn compare_parent(
    write: Write<'_>,
    parent: &ParentWrite<'_>,
    returned: Option<&Json>,
) {
    let declaration = write.resource.declaration;
    if losses_of_parent(declaration, parent, returned.unwrap_or(&Json::Null)).is_empty() {
        return;
    }
    let mut retries = consistency::read_retries(declaration, write.exchange);
    let mut after = read_written_parent(write, parent).await;
    // Only a body without some properties makes a loss likely enough to wait for.
    while after.is_none() && !parent.omitted.rest.is_empty() && retries.pause().await {
        after = read_written_parent(write, parent).await;
    }
    if let Some(after) = after {
        let paths = losses_of_parent(declaration, parent, &after);
        write.exchange.ledger().add_side_effects(paths);
        if parent.is_removal_shown_by(&after) {
            write.exchange.ledger().confirm_removal();
        }
    }
}

/// Whether the response to the removal of an element, or the read after it, shows the collection without the element.
pub(crate) fn shows_removal(write: Write<'_>, accepted: &Accepted) -> bool {
    let Some(element) = write.resource.declaration.binding.element else {
        return false;
    };
    if write.exchange.ledger().is_removal_confirmed() {
        return true;
    }
    let mut json = parse_quietly(&accepted.response.body).unwrap_or_default();
    let Some(parent) = json.pointer_mut(&pointer::of(element.parent)) else {
        return false;
    };
    let collection = parent.pointer(&pointer::of(element.at));
    let has_collection = matches!(collection, Some(Json::Array(_) | Json::Object(_)));
    let edits = shared_object::recent_edits(write);
    has_collection && !edits.iter().any(|recorded| recorded.edit.apply(parent))
}

/// `None` if the read fails, or lags behind a write of this run.
async fn read_written_parent(write: Write<'_>, parent: &ParentWrite<'_>) -> Option<Json> {
    let reply = write
        .exchange
        .call(parent.read, write.arguments, None)
        .await;
    let accepted = reply.ok()?.accepted().ok()?;
    let mut after = element::parent_in(write, (parent.read, parent.element), &accepted).ok()?;
    let edits = shared_object::recent_edits(write);
    let lags = edits.iter().any(|recorded| recorded.edit.apply(&mut after));
    (!lags).then_some(after)
}

fn losses_of_parent(
    declaration: &'static Resource,
    parent: &ParentWrite<'_>,
    after: &Json,
) -> BTreeSet<String> {
    let mut losses = Losses::beside(parent.before, parent.intended);
    losses.removes_element =
        parent.by_key(parent.intended).len() < parent.by_key(parent.before).len();
    let at = pointer::of(parent.element.at);
    let mut rest = if at.is_empty() {
        Json::Null
    } else {
        parent.before.clone()
    };
    pointer::remove(&mut rest, &at);
    for (name, _) in rest.as_object().into_iter().flatten() {
        if parent.omitted.rest.contains(name) {
            losses.property("", name, [&rest, after], Evidence::MayBeReset);
        } else if !parent.was_stale {
            losses.property("", name, [&rest, after], Evidence::None);
        }
    }
    if !parent.was_stale {
        compare_siblings(declaration, parent, after, &mut losses);
    }
    losses.paths
}

fn compare_siblings(
    declaration: &'static Resource,
    parent: &ParentWrite<'_>,
    after: &Json,
    losses: &mut Losses,
) {
    let path = format!("{}/*", parent.element.at);
    let path = path.trim_start_matches('/');
    let [before, intended, after] =
        [parent.before, parent.intended, after].map(|object| parent.by_key(object));
    for (key, old) in &before {
        if intended.get(key) != Some(old) {
            continue;
        }
        match (
            old.as_slice(),
            after.get(key).map_or(&[][..], Vec::as_slice),
        ) {
            (&[old], &[new]) => {
                losses.sibling(&format!("{path}/"), declaration.attributes, [old, new])
            }
            (old, new) if new.len() < old.len() => {
                losses.paths.insert(path.to_owned());
            }
            _ => {}
        }
    }
}

impl ParentWrite<'_> {
    /// Whether the write removes an element that `after` lacks.
    fn is_removal_shown_by(&self, after: &Json) -> bool {
        let [before, intended, after] =
            [self.before, self.intended, after].map(|object| self.by_key(object));
        before
            .keys()
            .any(|key| !intended.contains_key(key) && !after.contains_key(key))
    }

    /// The elements of `parent`. Those of others may share a key, or have none.
    fn by_key<'j>(&self, parent: &'j Json) -> BTreeMap<String, Vec<&'j Json>> {
        let collection = parent
            .pointer(&pointer::of(self.element.at))
            .unwrap_or(&Json::Null);
        let mut found = BTreeMap::<String, Vec<&Json>>::new();
        for (key, entry) in collection.as_object().into_iter().flatten() {
            if !entry.is_null() {
                found.insert(key.clone(), vec![entry]);
            }
        }
        for element in collection.as_array().unwrap_or_default() {
            let parts = self
                .read
                .among
                .iter()
                .filter_map(|(property, _)| element.pointer(&pointer::of(property)).cloned());
            let key = element
                .scalar_text()
                .unwrap_or_else(|| Json::Array(parts.collect()).to_string());
            found.entry(key).or_default().push(element);
        }
        found
    }
}
