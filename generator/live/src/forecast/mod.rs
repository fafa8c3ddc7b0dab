//! Finds, without a server, the arguments that the live test will not be able to try. `text` prints them, also as a draft
//! of the overrides file. `guesses` lists the values that a server may refuse, `forms` the targets that need other
//! values, and `mistakes` checks the user's own.

mod certainty;
mod forms;
mod guesses;
mod mistakes;
mod text;

pub use mistakes::InvalidValues;
pub use text::{FLAG_VALUES, SKIP_VARIANT, rule_line, type_pattern, typed_by, values_for};

use crate::body;
use crate::options::{Options, Selection};
use crate::outcome::Step;
use crate::plan::{Planner, SAMPLE_MARKER, Sampler, TestPlan, candidates, conflicting_attributes};
use gen_lower::report::Analysis;
use gen_model::model::{Fact, Presence};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

/// The causes of untried arguments, the widest first.
pub struct Forecast {
    causes: Vec<Cause>,
    /// The types that references need, and that the run may not create. Without the provider's prefix.
    fixtures: BTreeSet<String>,
    /// The types that the run creates for the named ones, and that `--fix` would test too. Without the prefix.
    parents: BTreeSet<String>,
    guesses: guesses::Guesses,
    /// The types that are not tested, with the reason.
    skipped: BTreeMap<String, String>,
}

/// One argument that lacks the same thing in one or more types.
struct Cause {
    path: String,
    lack: Lack,
    /// Its type, and what the document states about it.
    hint: String,
    values: &'static str,
    /// Without the provider's prefix.
    types: BTreeSet<String>,
    /// Whether no other type has an argument of this name.
    is_everywhere: bool,
    /// Whether one of the types cannot be created without it.
    is_required: bool,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Lack {
    /// An object of an unknown type to refer to, for this reason.
    Target(String),
    /// An object whose type is named by the argument `kind`, for this reason.
    TypedTarget {
        kind: String,
        reason: String,
    },
    /// The permission to create an object of this type, for this reason.
    Fixture {
        target: String,
        reason: String,
    },
    /// An object of this type, which the test cannot create, for this reason.
    Existing {
        target: String,
        reason: String,
    },
    /// The value of a scope, for this reason.
    Scope(String),
    Value,
    /// A value that no other object has, in a type without a list.
    FreeValue,
    SecondValue,
    /// It has values, which only a create can send.
    Always,
    /// It belongs to another variant than the one that is created.
    Variant,
    /// Every object has it, so its removal is not tried.
    Removal,
}

impl Forecast {
    pub fn new(options: &Options, analysis: &Analysis, selection: &Selection) -> Self {
        let planner = options.planner(analysis);
        let tested = BTreeSet::from_iter(selection.tests.iter().map(|(name, _)| name.clone()));
        let mut found = Findings::default();
        for type_name in &tested {
            found.add_tested(&planner, type_name);
        }
        let created = selection.tests.iter().flat_map(|(_, created)| created);
        let created = BTreeSet::from_iter(created.chain(&found.fixtures).cloned());
        for type_name in created.difference(&tested) {
            found.add_fixture_lacks(&planner, type_name);
        }
        let mut causes = Vec::new();
        for ((path, lack), types) in found.types_by_cause {
            causes.push(Cause::new(analysis, path, lack, &Vec::from_iter(&types)));
        }
        causes.order_by_key(|cause| std::cmp::Reverse((cause.types.len(), cause.is_required)));
        let short = |name: &String| analysis.short(name).to_owned();
        Self {
            causes,
            fixtures: found.fixtures.iter().map(short).collect(),
            parents: tested
                .iter()
                .filter(|name| !planner.may_create(name))
                .map(short)
                .collect(),
            guesses: guesses::Guesses::new(analysis, &planner, &created, &tested),
            skipped: selection.skipped.clone(),
        }
    }
}

/// What the types of a run lack, by their full names.
#[derive(Default)]
struct Findings {
    types_by_cause: BTreeMap<(String, Lack), BTreeSet<String>>,
    fixtures: BTreeSet<String>,
}

impl Findings {
    fn add_tested(&mut self, planner: &Planner, type_name: &str) {
        let Some(test_plan) = planner.with_parents(type_name).unwrap_or_default().pop() else {
            return;
        };
        let unverifiable = test_plan.unverifiable_keys();
        for (path, lack) in test_plan.with_sampler(|sampler| lacks(planner, sampler)) {
            // One rule gives such an argument both its values.
            if !unverifiable.contains(&path) {
                self.add(planner, type_name, path, lack);
            }
        }
        self.add_unverifiable(planner, &test_plan);
        for path in never_removed(&test_plan) {
            self.add(planner, type_name, path, Lack::Removal);
        }
    }

    /// A type that is not tested needs only the values of its create.
    fn add_fixture_lacks(&mut self, planner: &Planner, type_name: &str) {
        let Some(test_plan) = planner.test_plan(type_name) else {
            return;
        };
        self.add_unverifiable(planner, &test_plan);
        for path in test_plan.with_sampler(|sampler| sampler.lacking_in_create()) {
            if test_plan.pair(&path).is_some_and(|[kind, _]| *kind == path)
                && test_plan.pair_advice(&path).is_some()
            {
                continue;
            }
            let lack = lack(planner, &test_plan, &Json::Null, &path).unwrap_or(Lack::Value);
            self.add(planner, type_name, path, lack);
        }
    }

    fn add_unverifiable(&mut self, planner: &Planner, test_plan: &TestPlan) {
        for path in test_plan.unverifiable_keys() {
            self.add(planner, &test_plan.type_name, path, Lack::FreeValue);
        }
    }

    fn add(&mut self, planner: &Planner, type_name: &str, path: String, lack: Lack) {
        if let Lack::Fixture { target, .. } = &lack {
            add_fixture(planner, target, &mut self.fixtures);
        }
        self.types_by_cause
            .entry((path, lack))
            .or_default()
            .insert(type_name.to_owned());
    }
}

/// The optional arguments that every test object has, and whose removal is neither accepted nor shown by one that takes
/// their place.
fn never_removed(test_plan: &TestPlan) -> Vec<String> {
    let is_untried = |path: &String| {
        let Some(attribute) = test_plan.attribute(path) else {
            return false;
        };
        let is_optional = attribute.presence != Presence::Required && !attribute.is(Fact::Needed);
        let is_secret = attribute.sensitive && !test_plan.is_reference(path);
        let is_excluded = test_plan
            .rules
            .values()
            .any(|other| other.companions().excludes.contains(path))
            || is_displaced(test_plan, path);
        let is_accepted = test_plan.rules.get(path).is_some_and(|rule| {
            rule.skip.is_some() || rule.accept.contains_key(&Step::Remove.to_string())
        });
        let is_removable =
            is_optional && !is_secret && !test_plan.replaces(path) && !test_plan.is_key(path);
        test_plan.is_always_given(path) && is_removable && !is_excluded && !is_accepted
    };
    let given = test_plan.overrides["create"]
        .as_object()
        .into_iter()
        .flat_map(|all| all.keys());
    let paths = BTreeSet::from_iter(test_plan.rules.keys().chain(given));
    paths
        .into_iter()
        .filter(|path| is_untried(path))
        .cloned()
        .collect()
}

/// Whether the test sets a reference that conflicts with this one.
fn is_displaced(test_plan: &TestPlan, path: &str) -> bool {
    let rivals = conflicting_attributes(&test_plan.resource.attributes, path);
    let is_tried = |rival: &String| test_plan.is_reference(rival) && !test_plan.is_skipped(rival);
    test_plan.is_reference(path) && rivals.iter().any(is_tried)
}

impl Cause {
    fn new(analysis: &Analysis, path: String, lack: Lack, types: &[&String]) -> Self {
        let resources = &analysis.model.resources;
        let mut owners = resources
            .values()
            .filter(|resource| resource.attributes.find(&path).is_some());
        let requires_it = |type_name: &&String| {
            let attribute = resources[*type_name].attributes.get(path.as_str());
            attribute.is_some_and(|attribute| attribute.presence == Presence::Required)
        };
        let attribute = types
            .first()
            .and_then(|name| resources[*name].attributes.find(&path));
        Self {
            values: values_for(attribute),
            hint: attribute.map(text::hint).unwrap_or_default(),
            is_everywhere: types.len() > 1 && owners.nth(types.len()).is_none(),
            is_required: lack != Lack::SecondValue && types.iter().any(requires_it),
            types: types
                .iter()
                .map(|name| analysis.short(name).to_owned())
                .collect(),
            path,
            lack,
        }
    }
}

/// Adds the type, and those that its create needs and the run may not create.
fn add_fixture(planner: &Planner, type_name: &str, fixtures: &mut BTreeSet<String>) {
    if !fixtures.insert(type_name.to_owned()) {
        return;
    }
    for test_plan in planner.with_parents(type_name).unwrap_or_default() {
        if !planner.may_create(&test_plan.type_name) {
            fixtures.insert(test_plan.type_name.clone());
        }
        for reference in test_plan
            .unused_references
            .values()
            .filter(|one| one.is_needed)
        {
            add_fixture(planner, &reference.type_name, fixtures);
        }
    }
}

fn lacks(planner: &Planner, sampler: &Sampler) -> Vec<(String, Lack)> {
    let test_plan = sampler.test_plan;
    let config = sampler.configuration().unwrap_or_default();
    let is_shared = test_plan.is_singleton() && !test_plan.is_nested();
    let mut changed = Vec::new();
    for path in candidates(test_plan) {
        let configured = body::get(&config, &path);
        let may_change_freely = !is_shared || body::mentions(configured, SAMPLE_MARKER);
        let value = sampler
            .probe(&path)
            .filter(|probe| may_change_freely || probe.suits_singleton())
            .and_then(|probe| probe.new_value(configured, None, SAMPLE_MARKER));
        changed.extend(value.map(|value| (path, value)));
    }
    let has_sample = |row: &str| {
        changed.iter().any(|(path, value)| {
            let member = row
                .strip_prefix(path)
                .and_then(|rest| rest.strip_prefix('.'));
            path == row || member.is_some_and(|member| !body::get(value, member).is_null())
        })
    };
    let mut lacks = Vec::new();
    for mut row in test_plan.rows() {
        if is_waived(test_plan, &row) {
            continue;
        }
        let root = body::root(&row);
        if is_other_variant(test_plan, &config, root) {
            lacks.push((root.to_owned(), Lack::Variant));
        } else if !has_sample(&row) {
            // An object of which no member has a value takes one rule.
            let mut valued = changed
                .iter()
                .map(|(path, _)| path)
                .chain(test_plan.references.keys())
                .chain(test_plan.untried.keys());
            if config[root].is_null() && !valued.any(|path| body::root(path) == root) {
                row = root.to_owned();
            }
            lacks.extend(lack(planner, test_plan, &config, &row).map(|lack| (row, lack)));
        }
    }
    lacks.dedup();
    lacks
}

/// Whether the top-level argument conflicts with one in `config` that it does not displace.
pub fn is_other_variant(test_plan: &TestPlan, config: &Json, name: &str) -> bool {
    let companions = test_plan.rules.get(name).map(|rule| rule.companions());
    let excluded = companions.unwrap_or_default().excludes;
    let rivals = conflicting_attributes(&test_plan.resource.attributes, name);
    rivals.iter().any(|rival| {
        let is_kept_reference = test_plan.always_refers(rival) && !test_plan.is_reference(name);
        (is_kept_reference || !config[rival].is_null()) && !excluded.contains(rival)
    })
}

/// What an argument without a sample needs, if anything.
fn lack(planner: &Planner, test_plan: &TestPlan, config: &Json, path: &str) -> Option<Lack> {
    if let Some(([kind, id], reason)) = test_plan
        .untyped_pair(path)
        .zip(test_plan.pair_advice(path))
    {
        // One rule for the id gives both their values.
        return (path == id).then(|| Lack::TypedTarget {
            kind: kind.clone(),
            reason,
        });
    }
    if let Some(reason) = test_plan.untried.get(path) {
        let reference = test_plan.unused_references.get(path);
        let (target, reason) = (reference.map(|one| one.type_name.clone()), reason.clone());
        return Some(match target {
            _ if test_plan.is_optional_scope(path) => Lack::Scope(reason),
            None => Lack::Target(reason),
            Some(target)
                if !planner.may_create(&target) && planner.with_parents(&target).is_ok() =>
            {
                Lack::Fixture { target, reason }
            }
            Some(target) => Lack::Existing { target, reason },
        });
    }
    if test_plan.needs_always(path) && test_plan.given_value_count(path) > 0 {
        return Some(Lack::Always);
    }
    let has_lookup = test_plan
        .rules
        .get(path)
        .is_some_and(|rule| rule.lookup.is_some());
    if test_plan.is_reference(path)
        || test_plan.is_key(path)
        || test_plan.is_own_uuid(path)
        || has_lookup
        || test_plan.given_value_count(path) > 1
    {
        return None;
    }
    if body::get(config, path).is_null() {
        return Some(
            test_plan
                .reference_advice(path)
                .map_or(Lack::Value, Lack::Target),
        );
    }
    let choices = test_plan.attribute(path).and_then(crate::plan::choices);
    let can_change = !test_plan.replaces(path) && choices.is_none_or(|all| all.len() > 1);
    can_change.then_some(Lack::SecondValue)
}

/// Whether the overrides skip the argument, or accept that it is not updated.
fn is_waived(test_plan: &TestPlan, path: &str) -> bool {
    let mut rules = body::parents(path)
        .chain([path])
        .filter_map(|own| test_plan.rules.get(own));
    test_plan.is_skipped(path)
        || rules.any(|rule| rule.accept.contains_key(&Step::Update.to_string()))
}

/// The selected types whose objects cannot be mistaken for each other, so that several tests may create them at once.
pub fn shareable_types(planner: &Planner, selection: &Selection) -> BTreeSet<String> {
    let is_shareable = |test_plan: &TestPlan| {
        let config = test_plan.with_sampler(|sampler| sampler.configuration());
        test_plan.can_delete()
            && !test_plan.is_singleton()
            && config.is_ok_and(|config| body::mentions(&config, SAMPLE_MARKER))
    };
    let test_plans = selection
        .tests
        .iter()
        .filter_map(|(name, _)| planner.test_plan(name));
    test_plans
        .filter(is_shareable)
        .map(|test_plan| test_plan.type_name)
        .collect()
}
