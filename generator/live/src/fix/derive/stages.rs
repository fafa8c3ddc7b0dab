//! Runs the rules in stages, and keeps for each need the first fix that removes it from the rebuilt model.
//!
//! Order matters: only after `unwrap: data` is kept can a later rule see that `colour` is returned in `data.shade`.

use super::object::{envelopes, gone, id, list, soft_delete, waits};
use super::presence::{required, unconfigured, volatile};
use super::response::{equality, location, server_members, similar, types, wire_forms};
use super::update::{dialect, operations, replace};
use super::{Facts, Fix, Need};
use crate::plan::{TestPlan, is_argument};
use crate::table::Table;
use gen_lower::report::Analysis;
use std::collections::BTreeMap;
use std::rc::Rc;

type Rule = fn(&Facts) -> Vec<Need>;

// A search for the operations finds the same as these two groups of rules. If one has run, they only give alternatives,
// for a check that still fails.
const ENVELOPE_RULES: &[Rule] = &[
    envelopes::of_responses,
    envelopes::of_requests,
    envelopes::documented_wrap,
];
const ID_AND_ABSENCE_RULES: &[Rule] = &[
    id::needs,
    gone::needs,
    soft_delete::by_known_mark,
    soft_delete::by_changed_flag,
];

/// Each stage sees the model with the fixes of the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Requests,
    Lifecycle,
    Locations,
    Values,
    Similarity,
}

/// Stages are repeated, because a fix for one attribute may disable a convention that the others relied on.
const ORDER: [Stage; 12] = {
    use Stage::*;
    [
        Requests, Requests, Lifecycle, Lifecycle, Locations, Locations, Values, Values, Locations,
        Locations, Values, Similarity,
    ]
};

impl Stage {
    fn rules(self) -> &'static [Rule] {
        match self {
            Self::Requests => &[
                |facts| unless_searched(facts, ENVELOPE_RULES),
                dialect::needs,
                operations::other_operations,
                operations::put,
                list::needs,
            ],
            Self::Lifecycle => &[
                // Again, because an envelope of the resource reaches its list too.
                list::needs,
                waits::needs,
                waits::lag,
                |facts| unless_searched(facts, ID_AND_ABSENCE_RULES),
                server_members::needs,
            ],
            Self::Locations => &[location::needs, wire_forms::needs],
            Self::Values => &[
                types::needs,
                equality::needs,
                replace::needs,
                required::needs,
                unconfigured::needs,
                volatile::needs,
                volatile::derived_secrets,
            ],
            Self::Similarity => &[similar::needs],
        }
    }
}

fn unless_searched(facts: &Facts, rules: &[Rule]) -> Vec<Need> {
    if facts.table.is_searched {
        return Vec::new();
    }
    run(facts, rules)
}

fn run(facts: &Facts, rules: &[Rule]) -> Vec<Need> {
    rules.iter().flat_map(|rule| rule(facts)).collect()
}

/// Why no model can be built with some entries.
#[derive(Clone, Copy, PartialEq)]
pub enum Refusal {
    /// The user's mapping has one of the keys, or cannot be edited there.
    Taken,
    Invalid,
}

/// Rebuilds the model for [`derive`].
pub trait Drafts {
    /// Analyses the document with these further entries for the resource.
    fn analyse(&self, fixes: &[Fix]) -> Result<Analysis, Refusal>;
    fn test_plan(&self, analysis: &Analysis) -> Option<TestPlan>;
}

pub struct Derived {
    pub fixes: Vec<Fix>,
    /// Entries that only the user can add.
    pub refused: Vec<Fix>,
    /// Other entries that would explain the same observations.
    pub alternatives: Vec<Fix>,
    /// The analysis that includes `fixes`.
    pub analysis: Rc<Analysis>,
}

/// Derives the fixes that `table` calls for, starting from the model in `analysis`.
pub fn derive(table: &Table, analysis: Rc<Analysis>, drafts: &dyn Drafts) -> Derived {
    let mut derived = Derived {
        fixes: Vec::new(),
        refused: Vec::new(),
        alternatives: Vec::new(),
        analysis,
    };
    let mut tried = BTreeMap::<Stage, Vec<Need>>::new();
    let mut fixes_at_last_run = BTreeMap::new();
    for stage in ORDER {
        let count = derived.fixes.len();
        let is_model_unchanged = fixes_at_last_run.insert(stage, count) == Some(count);
        if is_model_unchanged {
            continue;
        }
        let pass = Pass {
            table,
            rules: stage.rules(),
            drafts,
        };
        let tried = tried.entry(stage).or_default();
        let mut needs = pass.needs(&derived.analysis);
        needs.retain(|need| !need.is_among(tried));
        pass.satisfy(&needs, &mut derived);
        tried.extend(needs);
    }
    let mut needs = Vec::from_iter(tried.into_values().flatten());
    if let Some(test_plan) = drafts.test_plan(&derived.analysis) {
        let facts = Facts::new(table, &derived.analysis, &test_plan);
        if table.is_searched {
            needs.extend(run(&facts, ENVELOPE_RULES));
            needs.extend(run(&facts, ID_AND_ABSENCE_RULES));
        }
        // A `PUT` might delete the objects below this one, so only the user may choose it.
        if table.has_children {
            derived.refused.extend(operations::put_for_patch(&facts));
        }
    }
    let proposed = needs.into_iter().flat_map(|need| need.alternatives);
    derived.alternatives = proposed
        .filter(|fix| !derived.fixes.contains(fix))
        .collect();
    derived
}

/// One run of a stage's rules.
struct Pass<'a> {
    table: &'a Table,
    rules: &'a [Rule],
    drafts: &'a dyn Drafts,
}

impl Pass<'_> {
    fn needs(&self, analysis: &Analysis) -> Vec<Need> {
        let Some(test_plan) = self.drafts.test_plan(analysis) else {
            return Vec::new();
        };
        let mut needs = run(&Facts::new(self.table, analysis, &test_plan), self.rules);
        needs.retain(|need| !need.alternatives.is_empty());
        needs
    }

    /// Adds to `derived` an entry for each need. Building a model is slow, so all are tried at once, then in halves.
    fn satisfy(&self, needs: &[Need], derived: &mut Derived) {
        match needs {
            [] => {}
            [need] => {
                for fix in &need.alternatives {
                    match self.try_fixes(needs, vec![fix.clone()], derived) {
                        Ok(()) => return,
                        Err(Refusal::Taken) => return derived.refused.push(fix.clone()),
                        Err(Refusal::Invalid) => {}
                    }
                }
            }
            _ => {
                let simplest = needs
                    .iter()
                    .map(|need| need.alternatives[0].clone())
                    .collect();
                if self.try_fixes(needs, simplest, derived).is_err() {
                    let (first, second) = needs.split_at(needs.len() / 2);
                    self.satisfy(first, derived);
                    self.satisfy(second, derived);
                }
            }
        }
    }

    /// Adds `fixes` to `derived` if the model that is built with them has none of `needs`.
    fn try_fixes(
        &self,
        needs: &[Need],
        fixes: Vec<Fix>,
        derived: &mut Derived,
    ) -> Result<(), Refusal> {
        let fixes = [derived.fixes.clone(), fixes].concat();
        let analysis = self.drafts.analyse(&fixes)?;
        if self.loses_argument(&fixes, &analysis) {
            return Err(Refusal::Invalid);
        }
        let remaining = self.needs(&analysis);
        if remaining.iter().any(|need| need.is_among(needs)) {
            return Err(Refusal::Invalid);
        }
        derived.fixes = fixes;
        derived.analysis = Rc::new(analysis);
        Ok(())
    }

    /// With `inferred: undo`, `from` without `to` can make an argument read-only, which would meet any need.
    fn loses_argument(&self, fixes: &[Fix], analysis: &Analysis) -> bool {
        let entries = fixes.iter().flat_map(|fix| &fix.entries);
        let mut moved = entries.filter_map(|(keys, _)| match &keys[..] {
            [section, path, key] if section == "attributes" && key == "from" => Some(path),
            _ => None,
        });
        let test_plan = std::cell::LazyCell::new(|| self.drafts.test_plan(analysis));
        moved.any(|path| {
            let attribute = test_plan
                .as_ref()
                .and_then(|test_plan| test_plan.attribute(path));
            !attribute.is_some_and(is_argument)
        })
    }
}
