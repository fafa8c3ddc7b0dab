//! Walks the arguments of an object, and decides for each value that a write has changed whether the plan accounts for it.
//!
//! ```text
//! prior    plan       before    after
//! "a"      "b"        "a"       "b"     planned
//! "a"      unknown    "a"       "b"     planned: the server chooses it
//! "a"      "a"        "x"       "a"     unplanned: someone else's change is undone
//! null     null       "blue"    ""      unplanned: a filled-in value is lost
//! ```
//!
//! `before` and `after` are the reads around the write. `refreshed` is the state that `before` would give, so it differs
//! from `prior` where someone else has changed the object since the plan. A `chain` is the list of attributes that leads
//! to a value. A create has a `before` if, for example, it writes a singleton that always exists.

use super::overwritten::{loses_their_element, loses_their_part};
use super::{Resets, Sides, Unplanned, counterparts, has_alternative, is_compared};
use crate::convergence::stale::stale_members;
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::changes::value_changed;
use crate::value::followers::{Changes, Tie};
use crate::value::withheld::is_unavailable;
use crate::value::{changed, elements, is_empty, is_zero};
use crate::wire::request::{Content, Phase, address, is_of_another_variant};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk_conventions::stamp;

/// The unplanned changes in the top-level `arguments` of an object with `attributes`.
pub(crate) fn find(
    attributes: &'static [Attribute],
    arguments: &[&'static Attribute],
    content: Content<'_>,
    object: Sides<'_>,
) -> Unplanned {
    Search::new(attributes, content, None).run(attributes, arguments, object)
}

/// Like [`find`], for the read after a write. Only a reset or an undone change counts, since the server changes some
/// values by itself.
pub(crate) fn find_lost(
    attributes: &'static [Attribute],
    arguments: &[&'static Attribute],
    content: Content<'_>,
    object: Sides<'_>,
    resets: &Resets,
) -> Unplanned {
    Search::new(attributes, content, Some(resets)).run(attributes, arguments, object)
}

struct Search<'a> {
    phase: Phase,
    /// `None` if every change counts.
    resets: Option<&'a Resets>,
    /// The old values of the arguments that the plan changes, from which the server may have derived others.
    planned: Changes,
    /// Whether the plan changes a part of the top-level argument that is being searched.
    is_edited: bool,
    found: Unplanned,
}

impl<'a> Search<'a> {
    fn new(
        attributes: &'static [Attribute],
        content: Content<'_>,
        resets: Option<&'a Resets>,
    ) -> Self {
        Self {
            phase: content.phase,
            resets,
            planned: Changes::of(attributes, content.config, content.prior),
            is_edited: false,
            found: Unplanned::new(),
        }
    }

    fn run(
        mut self,
        attributes: &'static [Attribute],
        arguments: &[&'static Attribute],
        object: Sides<'_>,
    ) -> Unplanned {
        for argument in arguments {
            let sides = object.member(argument.name);
            self.is_edited = changed(argument, sides.plan, sides.prior);
            self.member(&[], attributes, argument, object);
        }
        self.found
    }

    /// Compares `attribute` in `object`, to which the chain `outer` leads.
    fn member(
        &mut self,
        outer: &[&'static Attribute],
        siblings: &[Attribute],
        attribute: &'static Attribute,
        object: Sides<'_>,
    ) {
        let sides = object.member(attribute.name);
        if sides.before == sides.after || !is_compared(attribute) {
            return;
        }
        // The plan lacks the value of such a twin, so only its loss shows.
        if is_unavailable(attribute, object.plan) && !is_zero(sides.after) {
            return;
        }
        // The server derives or clears an unset variant, and an argument that conflicts with one that is or was set.
        let follows_alternative = has_alternative(siblings, attribute, object.plan)
            || has_alternative(siblings, attribute, object.prior);
        if sides.plan.is_null() && follows_alternative {
            return;
        }
        // The read before may have had a property of the same name, which belonged to the former variant.
        let is_new_variant =
            attribute.is_form() && sides.prior.is_null() && sides.refreshed.is_null();
        if !is_new_variant && !is_of_another_variant(attribute, object.plan) {
            self.value(&[outer, &[attribute]].concat(), &attribute.kind, sides);
        }
    }

    /// Compares one value, by its parts if the plan has them.
    fn value(&mut self, chain: &[&'static Attribute], kind: &Kind, sides: Sides<'_>) {
        if sides.before == sides.after {
            return;
        }
        match (kind, sides.plan) {
            (Kind::Object(members), Value::Object(_)) => self.object(chain, members, sides),
            // A create sets a collection as a whole.
            _ if self.phase != Phase::Update => self.record_if_unplanned(chain, kind, sides),
            (Kind::Map(element_kind), Value::Map(_)) => self.map(chain, element_kind, sides),
            (
                Kind::List(element_kind) | Kind::Set(element_kind),
                Value::List(_) | Value::Set(_),
            ) => {
                self.elements(chain, element_kind, sides);
                // A change that is reported for a member is not reported again for its list.
                if !self.has_found_inside(chain) {
                    self.record_if_unplanned(chain, kind, sides);
                }
            }
            // Even a planned change of a document may drop a member that someone else has added.
            _ if loses_their_part(kind, sides) => self.record(chain),
            _ => self.record_if_unplanned(chain, kind, sides),
        }
    }

    fn object(
        &mut self,
        chain: &[&'static Attribute],
        members: &'static [Attribute],
        object: Sides<'_>,
    ) {
        // If the plan gives the object another id or type, its other members are expected to change too.
        let stale = Vec::from_iter(stale_members(last(chain), object.plan, object.prior));
        for attribute in members {
            if stale.iter().all(|stale| stale.name != attribute.name) {
                self.member(chain, members, attribute, object);
            }
        }
    }

    fn map(&mut self, chain: &[&'static Attribute], kind: &Kind, map: Sides<'_>) {
        let reads = [map.before, map.after]
            .into_iter()
            .filter_map(Value::as_map);
        for key in BTreeSet::from_iter(reads.flat_map(BTreeMap::keys)) {
            // A key such as `updated_at` changes with every write.
            if !stamp::is_of_server(key) {
                self.entry(chain, kind, entry_in_any_case(map, key));
            }
        }
    }

    /// Compares one entry of a map.
    fn entry(&mut self, chain: &[&'static Attribute], kind: &Kind, entry: Sides<'_>) {
        // The plan showed the key as new, but someone else has added it since, and the write has replaced their value.
        let is_added_by_both =
            entry.prior.is_null() && !entry.plan.is_null() && !entry.refreshed.is_null();
        if is_added_by_both && value_changed(kind, Equality::Exact, entry.before, entry.after) {
            self.record(chain);
        } else if has_attributes(kind) {
            self.value(chain, kind, entry);
        } else if self.is_unplanned(chain, kind, entry) {
            self.record(chain);
        }
    }

    /// Compares the objects that the plan keeps in a list, and looks for elements that only the write has removed or added.
    fn elements(&mut self, chain: &[&'static Attribute], kind: &Kind, list: Sides<'_>) {
        let [plan, prior] = [list.plan, list.prior].map(elements);
        let [refreshed, before, after] = [list.refreshed, list.before, list.after].map(elements);
        // `plan_to_prior[i]` is the index in `prior` of the element `plan[i]`, or `None`. The other three are alike.
        let [plan_to_prior, plan_to_after] =
            [prior, after].map(|other| counterparts(kind, plan, other));
        let [prior_to_refreshed, prior_to_before] =
            [refreshed, before].map(|other| counterparts(kind, prior, other));
        for (index, planned) in plan.iter().enumerate() {
            let (Some(in_prior), Some(in_after)) = (plan_to_prior[index], plan_to_after[index])
            else {
                // The plan showed a new element, and one that the server lacks is reported as a difference from it.
                continue;
            };
            match (prior_to_refreshed[in_prior], prior_to_before[in_prior]) {
                // Someone else had removed it, and the write has put it back.
                (None, None) => self.record(chain),
                (Some(in_refreshed), Some(in_before)) if has_attributes(kind) => {
                    let element = Sides {
                        plan: planned,
                        prior: &prior[in_prior],
                        refreshed: &refreshed[in_refreshed],
                        before: &before[in_before],
                        after: &after[in_after],
                    };
                    self.value(chain, kind, element);
                }
                // A scalar that all sides have is unchanged. An element with only one match cannot be compared.
                _ => {}
            }
        }
        if loses_their_element(kind, list) {
            self.record(chain);
        }
    }

    fn record_if_unplanned(&mut self, chain: &[&'static Attribute], kind: &Kind, sides: Sides<'_>) {
        if self.is_unplanned(chain, kind, sides) {
            self.record(chain);
        }
    }

    /// Whether a value that is compared as a whole has changed, and the plan does not account for that.
    fn is_unplanned(&self, chain: &[&'static Attribute], kind: &Kind, sides: Sides<'_>) -> bool {
        let attribute = last(chain);
        let equality = attribute.sameness();
        if !differ(kind, equality, sides.before, sides.after) {
            return false;
        }
        if self.phase == Phase::Create {
            // A create shows no prior values, and lets the server choose. Only a loss is against its plan.
            let is_unconfigured = sides.plan.is_null() || sides.plan.is_unknown();
            return is_unconfigured && is_zero(sides.after);
        }
        if sides.plan.is_unknown() {
            return false;
        }
        let undoes_their_change = differ(kind, equality, sides.refreshed, sides.prior);
        if value_changed(kind, equality, sides.plan, sides.prior) {
            // `"" -> null` shows no loss of a value.
            return undoes_their_change && sides.plan.is_null() && is_zero(sides.prior);
        }
        if let Some(resets) = self.resets {
            let is_undone = undoes_their_change
                && !differ(kind, equality, sides.after, sides.prior)
                && differ(kind, Equality::Unordered, sides.before, sides.after);
            let is_reset = resets.is_reset(chain, sides.before, sides.after)
                && !self.is_explained_by_planned_change(attribute, sides);
            return is_undone || is_reset;
        }
        if undoes_their_change {
            return true;
        }
        // The plan and the refreshed state agree on this value, so the server has only re-encoded it, as with a
        // salted hash.
        if !sides.plan.is_null() {
            return false;
        }
        !self.is_explained_by_planned_change(attribute, sides)
    }

    /// Whether the server had a reason to change a value that it had filled in. A slug or a link of a changed argument
    /// may change or vanish. A value that only mentions such an argument, or is inside an edited one, may change but
    /// must not be emptied. If `name` was `My Shop`, then `my-shop` is a slug and `Welcome to My Shop` a mention. A
    /// link points to the old target of a reference, as `shelf_name` does when `shelf_id` changes.
    fn is_explained_by_planned_change(&self, attribute: &Attribute, sides: Sides<'_>) -> bool {
        let has_value = !is_zero(sides.after);
        match self.planned.tie_of(attribute, sides.before) {
            Some(Tie::Slug | Tie::Link) => true,
            Some(Tie::Mention) => has_value,
            None => has_value && self.is_edited,
        }
    }

    fn has_found_inside(&self, chain: &[&'static Attribute]) -> bool {
        let prefix = format!("{}.", address(chain));
        self.found.iter().any(|found| found.starts_with(&prefix))
    }

    fn record(&mut self, chain: &[&'static Attribute]) {
        self.found.insert(address(chain));
    }
}

/// The entry at the server's `key`. Terraform may have that key in another letter case.
fn entry_in_any_case<'a>(map: Sides<'a>, key: &str) -> Sides<'a> {
    let entry = map.member(key);
    let is_in_terraform =
        !entry.plan.is_null() || !entry.prior.is_null() || !entry.refreshed.is_null();
    if is_in_terraform || entry.before == entry.after {
        return entry;
    }
    let mut prior_keys = map.prior.as_map().into_iter().flat_map(BTreeMap::keys);
    let Some(prior_key) = prior_keys.find(|prior_key| prior_key.eq_ignore_ascii_case(key)) else {
        return entry;
    };
    Sides {
        before: entry.before,
        after: entry.after,
        ..map.member(prior_key)
    }
}

/// Servers often omit a zero value, so it does not differ from none.
fn differ(kind: &Kind, equality: Equality, left: &Value, right: &Value) -> bool {
    let are_both_zero = is_zero(left) && is_zero(right);
    let is_one_omitted = is_empty(left) || is_empty(right);
    if are_both_zero && is_one_omitted {
        return false;
    }
    value_changed(kind, equality, left, right)
}

fn has_attributes(kind: &Kind) -> bool {
    !kind.members().is_empty()
}

fn last(chain: &[&'static Attribute]) -> &'static Attribute {
    chain[chain.len() - 1]
}
