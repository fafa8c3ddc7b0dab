//! Compares the object before the writes of an RPC with the object after them, and finds each argument that has changed
//! although the plan showed no change. Two reads have the same shape, whatever hooks and expressions do to requests.

mod raw;

pub(crate) use raw::{Converted, find_raw};

use super::comparison::{folded, parsed};
use super::plan::{is_version, stale_members};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::changes::value_changed;
use crate::value::followers::{Changes, Tie};
use crate::value::secrets::may_be_secret;
use crate::value::{changed, elements, is_empty, is_zero, member, pair};
use crate::wire::request::kept::may_be_another;
use crate::wire::request::{Content, Phase, address, is_of_another_variant};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk_conventions::{id, secret, stamp};

/// By address, what the reads before and after showed; `None` if that may be secret.
pub(crate) type Unplanned = BTreeMap<String, Option<[Value; 2]>>;

/// One value in Terraform and on the server.
#[derive(Clone, Copy)]
pub(crate) struct Sides<'a> {
    pub plan: &'a Value,
    pub prior: &'a Value,
    /// The state that a refresh would have made of `before`.
    pub refreshed: &'a Value,
    pub before: &'a Value,
    pub after: &'a Value,
}

impl Sides<'_> {
    fn member(self, name: &str) -> Self {
        Self {
            plan: match self.plan {
                Value::Unknown(_) => self.plan,
                plan => member(plan, name),
            },
            prior: member(self.prior, name),
            refreshed: member(self.refreshed, name),
            before: member(self.before, name),
            after: member(self.after, name),
        }
    }
}

/// The unplanned changes in the top-level `arguments` of an object with `attributes`.
pub(crate) fn find(
    attributes: &'static [Attribute],
    arguments: &[&'static Attribute],
    content: Content<'_>,
    object: Sides<'_>,
) -> Unplanned {
    let mut search = Search {
        phase: content.phase,
        planned: Changes::of(attributes, content.config, content.prior),
        is_edited: false,
        found: Unplanned::new(),
    };
    for argument in arguments {
        let sides = object.member(argument.name);
        search.is_edited = changed(argument, sides.plan, sides.prior);
        search.member(&[], (attributes, argument), object);
    }
    search.found
}

struct Search {
    phase: Phase,
    planned: Changes,
    /// Whether the plan changes a part of the top-level argument that is being searched.
    is_edited: bool,
    found: Unplanned,
}

impl Search {
    fn member(
        &mut self,
        outer: &[&'static Attribute],
        (siblings, attribute): (&[Attribute], &'static Attribute),
        object: Sides<'_>,
    ) {
        let sides = object.member(attribute.name);
        if sides.before == sides.after || !is_compared(attribute) {
            return;
        }
        let has_rival = [object.plan, object.prior]
            .into_iter()
            .any(|side| has_rival(siblings, attribute, side));
        let is_excluded =
            sides.plan.is_null() && has_rival || is_of_another_variant(attribute, object.plan);
        if !is_excluded {
            self.value(&[outer, &[attribute]].concat(), &attribute.kind, sides);
        }
    }

    fn value(&mut self, chain: &[&'static Attribute], kind: &Kind, sides: Sides<'_>) {
        let attribute = chain[chain.len() - 1];
        if sides.before == sides.after {
            return;
        }
        match (kind, sides.plan) {
            (Kind::Object(members), Value::Object(_)) => {
                let stale = Vec::from_iter(stale_members(attribute, sides.plan, sides.prior));
                for inner in *members {
                    if stale.iter().all(|other| other.name != inner.name) {
                        self.member(chain, (members, inner), sides);
                    }
                }
            }
            (Kind::Map(element), Value::Map(_)) if self.phase == Phase::Update => {
                let maps = [sides.before, sides.after]
                    .into_iter()
                    .filter_map(Value::as_map);
                for key in BTreeSet::from_iter(maps.flat_map(BTreeMap::keys)) {
                    if !stamp::is_of_server(key) {
                        self.entry(chain, element, key, sides);
                    }
                }
            }
            (Kind::List(element) | Kind::Set(element), Value::List(_) | Value::Set(_))
                if self.phase == Phase::Update =>
            {
                self.elements(chain, element, sides);
                let inside = format!("{}.", address(chain));
                if !self.found.keys().any(|other| other.starts_with(&inside)) {
                    self.whole(chain, kind, sides);
                }
            }
            _ if self.phase == Phase::Update && loses_their_part(kind, sides) => {
                self.add(chain, [sides.before, sides.after]);
            }
            _ => self.whole(chain, kind, sides),
        }
    }

    /// An entry has the address of its map, so a change is shown with its key.
    fn entry(&mut self, chain: &[&'static Attribute], kind: &Kind, key: &str, map: Sides<'_>) {
        let mut sides = map.member(key);
        let is_in_terraform = [sides.plan, sides.prior, sides.refreshed]
            .iter()
            .any(|side| !side.is_null());
        if !is_in_terraform && sides.before != sides.after {
            // The server may store a key in another letter case.
            let mut known = map.prior.as_map().into_iter().flat_map(BTreeMap::keys);
            if let Some(own) = known.find(|own| own.eq_ignore_ascii_case(key)) {
                sides = Sides {
                    before: sides.before,
                    after: sides.after,
                    ..map.member(own)
                };
            }
        }
        let is_added_by_both =
            sides.prior.is_null() && !sides.plan.is_null() && !sides.refreshed.is_null();
        let overwrites_theirs =
            is_added_by_both && value_changed(kind, Equality::Exact, sides.before, sides.after);
        if !kind.members().is_empty() && !overwrites_theirs {
            self.value(chain, kind, sides);
        } else if overwrites_theirs || self.is_unplanned(chain[chain.len() - 1], kind, sides) {
            let [before, after] =
                [sides.before, sides.after].map(|value| Value::map([(key, value.clone())]));
            self.add(chain, [&before, &after]);
        }
    }

    /// Compares the objects that the plan keeps in a list, and looks for elements that only the write has removed or added.
    fn elements(&mut self, chain: &[&'static Attribute], kind: &Kind, list: Sides<'_>) {
        let [plan, prior, refreshed, before, after] = [
            list.plan,
            list.prior,
            list.refreshed,
            list.before,
            list.after,
        ]
        .map(elements);
        let to_prior = counterparts(kind, plan, prior);
        let to_after = counterparts(kind, plan, after);
        let [to_refreshed, to_before] =
            [refreshed, before].map(|read| counterparts(kind, prior, read));
        for (at, planned) in plan.iter().enumerate() {
            let (Some(old), Some(new)) = (to_prior[at], to_after[at]) else {
                continue;
            };
            match (to_refreshed[old], to_before[old]) {
                (None, None) => self.add(chain, [list.before, list.after]),
                (Some(seen), Some(stored)) if !kind.members().is_empty() => {
                    let sides = Sides {
                        plan: planned,
                        prior: &prior[old],
                        refreshed: &refreshed[seen],
                        before: &before[stored],
                        after: &after[new],
                    };
                    self.value(chain, kind, sides);
                }
                _ => {}
            }
        }
        if loses_their_element(kind, list) {
            self.add(chain, [list.before, list.after]);
        }
    }

    fn whole(&mut self, chain: &[&'static Attribute], kind: &Kind, sides: Sides<'_>) {
        if self.is_unplanned(chain[chain.len() - 1], kind, sides) {
            self.add(chain, [sides.before, sides.after]);
        }
    }

    fn is_unplanned(&self, attribute: &Attribute, kind: &Kind, sides: Sides<'_>) -> bool {
        let differs = |left: &Value, right: &Value| {
            let is_omitted_zero =
                is_zero(left) && is_zero(right) && (is_empty(left) || is_empty(right));
            !is_omitted_zero && value_changed(kind, attribute.sameness(), left, right)
        };
        if !differs(sides.before, sides.after) {
            return false;
        }
        if self.phase == Phase::Create {
            // A create shows no prior values, and lets the server choose. Only a loss is against its plan.
            let is_open = sides.plan.is_null() || sides.plan.is_unknown();
            return is_open && is_zero(sides.after);
        }
        if sides.plan.is_unknown()
            || value_changed(kind, attribute.sameness(), sides.plan, sides.prior)
        {
            return false;
        }
        if differs(sides.refreshed, sides.prior) {
            return true;
        }
        // A planned value has only been encoded again, as a salted hash is. That leaves those that the state hides, which
        // the server fills in again to fit an edit around them.
        let is_refilled = self.is_edited && !is_zero(sides.after);
        let follows_plan = match self.planned.tie_of(attribute, sides.before) {
            Some(Tie::Mention) => !is_zero(sides.after),
            tie => tie.is_some(),
        };
        sides.plan.is_null() && !is_refilled && !follows_plan
    }

    fn add(&mut self, chain: &[&'static Attribute], values: [&Value; 2]) {
        add(&mut self.found, chain, values);
    }
}

pub(super) fn add(found: &mut Unplanned, chain: &[&'static Attribute], values: [&Value; 2]) {
    let is_secret = holds_secret(chain) || values.into_iter().any(names_credential);
    found
        .entry(address(chain))
        .or_insert_with(|| (!is_secret).then(|| values.map(Value::clone)));
}

/// Whether `object` sets an argument that excludes `attribute`. The server then derives or clears that.
pub(super) fn has_rival(siblings: &[Attribute], attribute: &Attribute, object: &Value) -> bool {
    let is_set =
        |other: &Attribute| !matches!(member(object, other.name), Value::Null | Value::Unknown(_));
    attribute.is_form()
        || siblings
            .iter()
            .any(|other| other.excludes(attribute) && is_set(other))
}

/// Whether the server has given two objects different ids. A computed member that requests have `named` is one too.
pub(crate) fn has_another_id(
    members: &[Attribute],
    named: &[&Attribute],
    objects: [&Value; 2],
) -> bool {
    members.iter().any(|attribute| {
        let is_named = named.iter().any(|other| other.name == attribute.name);
        let is_address = is_named && !attribute.is_argument() && !stamp::is_version(attribute.name);
        let is_id = id::OPAQUE.contains(&attribute.name) || is_address;
        let [left, right] = objects.map(|object| member(object, attribute.name));
        is_id && !is_empty(left) && !is_empty(right) && left != right
    })
}

/// Whether the write has undone what someone else did to a part of a removed value or an edited document. The plan showed
/// a change of the whole, but not of that part.
fn loses_their_part(kind: &Kind, sides: Sides<'_>) -> bool {
    if sides.refreshed == sides.prior {
        return false;
    }
    let is_lost = |kind: &Kind, name: &str| {
        let part = sides.member(name);
        let is_left_alone =
            part.plan == part.prior || part.plan.is_unknown() && part.prior.is_null();
        let differs = |other: &Value| {
            let is_unset = is_zero(other) && is_zero(part.refreshed);
            !is_unset && value_changed(kind, Equality::Exact, part.refreshed, other)
        };
        is_left_alone && differs(part.prior) && differs(part.after) || loses_their_part(kind, part)
    };
    let inner = kind.element().unwrap_or(kind);
    match (kind, sides.refreshed.undynamic()) {
        (Kind::Json, _) => {
            let documents = [
                sides.plan,
                sides.prior,
                sides.refreshed,
                sides.before,
                sides.after,
            ]
            .map(parsed);
            let [plan, prior, refreshed, before, after] = documents.each_ref();
            loses_their_part(
                &Kind::Dynamic,
                Sides {
                    plan,
                    prior,
                    refreshed,
                    before,
                    after,
                },
            )
        }
        (Kind::Object(members), _) => members
            .iter()
            .any(|member| is_compared(member) && is_lost(&member.kind, member.name)),
        (_, Value::Map(entries) | Value::Object(entries)) => entries
            .keys()
            .any(|key| !stamp::is_of_server(key) && is_lost(inner, key)),
        _ => loses_their_element(inner, sides),
    }
}

/// Whether the write has removed an element of `kind` that someone else had added or edited since the plan, or has
/// overwritten one that they had added.
fn loses_their_element(kind: &Kind, list: Sides<'_>) -> bool {
    let [found, prior, before, after] =
        [list.refreshed, list.prior, list.before, list.after].map(elements);
    let [in_prior, in_before, in_after] =
        [prior, before, after].map(|other| counterparts(kind, found, other));
    let is_edited = |old: &Value, new: &Value| {
        !kind.members().is_empty() && value_changed(kind, Equality::Exact, old, new)
    };
    found.iter().enumerate().any(
        |(index, element)| match (in_prior[index], in_after[index]) {
            (None, None) => true,
            (Some(old), None) => is_edited(&prior[old], element),
            (None, Some(new)) => {
                in_before[index].is_some_and(|old| is_edited(&before[old], &after[new]))
            }
            (Some(_), Some(_)) => false,
        },
    )
}

pub(super) fn is_compared(attribute: &Attribute) -> bool {
    attribute.is_argument() && attribute.returned && !attribute.write_only && !is_version(attribute)
}

fn holds_secret(chain: &[&Attribute]) -> bool {
    chain.iter().any(|attribute| may_be_secret(attribute))
        || chain
            .last()
            .is_some_and(|last| last.kind.has(may_be_secret))
}

/// Whether someone else may have put a secret into a map or a document.
fn names_credential(value: &Value) -> bool {
    match value.undynamic() {
        Value::Map(entries) | Value::Object(entries) => entries
            .iter()
            .any(|(key, entry)| secret::mentions_credential(key) || names_credential(entry)),
        Value::String(text) => secret::mentions_credential(text),
        other => elements(other).iter().any(names_credential),
    }
}

/// For each element of `left`, the position of the same one in `right`. An object stays the same unless its key changes.
pub(super) fn counterparts(kind: &Kind, left: &[Value], right: &[Value]) -> Vec<Option<usize>> {
    let Kind::Object(members) = kind else {
        let positions = BTreeMap::from_iter(right.iter().map(folded).zip(0..));
        return left
            .iter()
            .map(|element| positions.get(&folded(element)).copied())
            .collect();
    };
    let is_same = |element: &Value, other: &Value| {
        element == other || !may_be_another(members, [element, other])
    };
    let pairs = left.iter().zip(pair(left, right));
    pairs
        .map(|(element, partner)| partner.filter(|at| is_same(element, &right[*at])))
        .collect()
}
