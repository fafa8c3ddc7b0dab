//! Compares the object before the writes of an RPC with the object after them, and finds each argument that has changed
//! although the plan showed no change. Two reads have the same shape, whatever hooks and expressions do to requests.

use super::comparison::{folded, parsed};
use super::plan::{is_version, stale_members};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::changes::value_changed;
use crate::value::followers::Changes;
use crate::value::secrets::may_be_secret;
use crate::value::{changed, decode_quietly, elements, is_empty, is_zero, member, pair, places};
use crate::wire::request::kept::may_be_another;
use crate::wire::request::{Content, Phase, address, is_of_another_variant};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk::value::json::Json;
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
        // The server derives or clears the rivals of a configured argument.
        let has_rival =
            || attribute.is_form() || siblings.iter().any(|other| other.excludes(attribute));
        let is_excluded =
            sides.plan.is_null() && has_rival() || is_of_another_variant(attribute, object.plan);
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
        if !kind.members().is_empty() {
            self.value(chain, kind, sides);
        } else if self.is_unplanned(chain[chain.len() - 1], kind, sides) {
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
        let follows_plan = self.planned.tie_of(attribute, sides.before).is_some();
        sides.plan.is_null() && !is_refilled && !follows_plan
    }

    fn add(&mut self, chain: &[&'static Attribute], values: [&Value; 2]) {
        let is_secret = holds_secret(chain) || values.into_iter().any(names_credential);
        self.found
            .entry(address(chain))
            .or_insert_with(|| (!is_secret).then(|| values.map(Value::clone)));
    }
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

/// Whether the write has removed an element of `kind` that someone else had added since the plan.
fn loses_their_element(kind: &Kind, list: Sides<'_>) -> bool {
    let [in_prior, in_after] = [list.prior, list.after]
        .map(|other| counterparts(kind, elements(list.refreshed), elements(other)));
    in_prior
        .into_iter()
        .zip(in_after)
        .any(|places| places == (None, None))
}

fn is_compared(attribute: &Attribute) -> bool {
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
fn counterparts(kind: &Kind, left: &[Value], right: &[Value]) -> Vec<Option<usize>> {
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

/// An object in a response, before and after its hooks and expressions.
#[derive(Clone, Copy)]
pub(crate) struct Converted<'a> {
    pub raw: &'a Json,
    pub json: &'a Json,
}

impl<'a> Converted<'a> {
    /// The raw value from which the one at the pointer `place` was converted.
    fn raw_at(mut self, place: &str) -> Option<&'a Json> {
        for step in place.split('/').skip(1) {
            let pointer = format!("/{step}");
            let json = self.json.pointer(&pointer)?;
            let raw = match self.raw.as_array().zip(self.json.as_array()) {
                Some((raw, converted)) => source_of(step.parse().ok()?, converted, raw)?,
                None => self.raw.pointer(&pointer)?,
            };
            self = Self { raw, json };
        }
        Some(self.raw)
    }
}

/// The element of `raw` that became `converted[index]`. An expression may filter or sort a list, so that is the one with
/// the most equal properties. Among several, the position decides if no element has left the list.
fn source_of<'a>(index: usize, converted: &[Json], raw: &'a [Json]) -> Option<&'a Json> {
    let element = converted.get(index)?;
    if raw.get(index) == Some(element) {
        return raw.get(index);
    }
    let equal_properties = |candidate: &Json| {
        let properties = element.as_object().into_iter().flatten();
        properties
            .filter(|(name, value)| candidate.get(name).is_some_and(|other| other.eq(value)))
            .count()
    };
    let counts = Vec::from_iter(raw.iter().map(equal_properties));
    let most = *counts.iter().max()?;
    let best = Vec::from_iter((0..raw.len()).filter(|at| counts[*at] == most));
    match best[..] {
        [only] => raw.get(only),
        _ if raw.len() == converted.len() && best.contains(&index) => raw.get(index),
        _ => None,
    }
}

/// The changes that a conversion hides, as whole minutes hide that 90 seconds have become 60.
pub(crate) fn find_raw(attributes: &'static [Attribute], reads: [Converted<'_>; 2]) -> Unplanned {
    let mut found = Unplanned::new();
    for chain in leaves(attributes, &[]) {
        let address = address(&chain);
        let [before, after] = reads.map(|read| raw_by_converted(attributes, &address, read));
        let change = before.iter().find_map(|(converted, old)| {
            let new = after.get(converted)?;
            // Elements may share a converted value, and the plan may take it from some of them.
            let lost = old.iter().find(|raw| !new.contains(raw))?;
            let gained = new.iter().find(|raw| !old.contains(raw));
            let replacement = gained.or(new.get(old.len() - 1))?;
            Some([lost.clone(), replacement.clone()])
        });
        if let Some(values) = change {
            let is_secret = values.iter().any(names_credential);
            found.insert(address, (!is_secret).then_some(values));
        }
    }
    found
}

/// The paths to the arguments without members. The stored form of a secret may change with every write.
fn leaves(
    attributes: &'static [Attribute],
    outer: &[&'static Attribute],
) -> Vec<Vec<&'static Attribute>> {
    let mut found = Vec::new();
    for attribute in attributes {
        let chain = [outer, &[attribute]].concat();
        match attribute.kind.members() {
            _ if !is_compared(attribute) || may_be_secret(attribute) => {}
            [] if attribute.inline => {}
            [] => found.push(chain),
            members => found.extend(leaves(members, &chain)),
        }
    }
    found
}

/// The raw values of the attribute at `address`, by what each was converted to.
fn raw_by_converted(
    attributes: &[Attribute],
    address: &str,
    read: Converted<'_>,
) -> BTreeMap<Value, Vec<Value>> {
    let mut found = BTreeMap::<_, Vec<_>>::new();
    for place in places::of(attributes, address, read.json, places::in_response) {
        let raw = read.raw_at(&place).and_then(comparable);
        if let Some((raw, converted)) = raw.zip(read.json.pointer(&place)) {
            found
                .entry(decode_quietly(&Kind::Dynamic, converted))
                .or_default()
                .push(raw);
        }
    }
    found
}

/// A raw value without its order and its timestamps. An object with an id is another object, which changes by itself.
fn comparable(json: &Json) -> Option<Value> {
    match json {
        Json::Null => None,
        Json::Object(_) if id::PLAIN.iter().any(|name| json.get(name).is_some()) => None,
        Json::Object(properties) => {
            let lasting = properties
                .iter()
                .filter(|(name, _)| !stamp::is_of_server(name));
            let values =
                lasting.filter_map(|(name, value)| Some((name.clone(), comparable(value)?)));
            Some(Value::map(values))
        }
        Json::Array(all) => {
            let mut values = all.iter().map(comparable).collect::<Option<Vec<_>>>()?;
            values.sort();
            Some(Value::List(values))
        }
        scalar => Some(decode_quietly(&Kind::Dynamic, scalar).undynamic().clone()),
    }
}
