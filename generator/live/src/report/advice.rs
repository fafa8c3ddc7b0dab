//! Turns what a live test has left open into lines for the overrides file. Types that need the same rule share one.

use super::ResourceReport;
use super::resource::Writer;
use crate::body;
use crate::forecast::{
    FLAG_VALUES, SKIP_VARIANT, is_other_variant, rule_line, type_pattern, typed_by, values_for,
};
use crate::outcome::{Cell, Step};
use crate::plan::{Planner, TestPlan};
use std::collections::{BTreeMap, BTreeSet};

/// The keys of the rule that lets a create have a value of another object.
pub(super) const SHARED: &str = "shared: true";

/// What the overrides lack for one type. Types are named without the provider's prefix.
#[derive(Debug, Default)]
pub struct Advice {
    fixtures: BTreeSet<String>,
    /// The type, its argument, and the keys of the rule. The type may be one that a reference needs.
    rules: Vec<(String, String, String)>,
}

impl Writer<'_> {
    pub(super) fn advice(&self) -> Advice {
        let (analysis, mut advice) = (&self.fixer.analysis, Advice::default());
        let planner = self.context.planner(analysis);
        let test_plans = planner.with_parents(self.type_name).unwrap_or_default();
        let Some((own, targets)) = test_plans.split_last() else {
            return advice;
        };
        for target in targets {
            let type_name = analysis.short(&target.type_name);
            let obstacle = self.context.obstacle(target);
            for path in obstacle.into_iter().flat_map(|obstacle| obstacle.arguments) {
                if let Some(keys) = self.source_keys(target, &path) {
                    advice.rules.push((type_name.to_owned(), path, keys));
                }
            }
            if let Some(path) = self.context.colliding_argument(target) {
                advice
                    .rules
                    .push((type_name.to_owned(), path, SHARED.to_owned()));
            }
        }
        // Types that fail for the same argument then share one rule.
        let own_obstacle = self
            .tested
            .outcome
            .failures()
            .filter(|(key, _)| key.1.is_empty() && !self.tested.remedies.contains_key(*key));
        for path in own_obstacle.filter_map(|(_, failure)| self.blamed(failure)) {
            let keys = self
                .source_keys(own, &path)
                .filter(|_| own.name.as_ref() != Some(&path));
            advice
                .rules
                .extend(keys.map(|keys| (analysis.short(self.type_name).to_owned(), path, keys)));
        }
        if !self.context.effort.is_quick {
            for path in own.rows() {
                self.advise_on(&planner, own, path, &mut advice);
            }
        }
        advice
    }

    /// Adds what would close the open checks of one argument.
    fn advise_on(
        &self,
        planner: &Planner,
        test_plan: &TestPlan,
        path: String,
        advice: &mut Advice,
    ) {
        let (analysis, outcome) = (&self.fixer.analysis, &self.tested.outcome);
        let mut open = Step::CHECKS.to_vec();
        open.retain(|step| outcome.cell(*step, &path).is_some_and(Cell::is_open));
        let has_failed = outcome
            .failures()
            .any(|((_, own), _)| body::is_related(own, &path));
        // The advice is then for the target's own arguments.
        let lacks_target = test_plan
            .references
            .get(&path)
            .is_some_and(|target| !self.context.server.has_created(&target.type_name));
        if open.is_empty() || has_failed || lacks_target {
            return;
        }
        if let Some(target) = test_plan.unused_references.get(&path)
            && !planner.may_create(&target.type_name)
            && planner.with_parents(&target.type_name).is_ok()
        {
            advice
                .fixtures
                .insert(analysis.short(&target.type_name).to_owned());
            return;
        }
        if let Some([kind, id]) = test_plan.untyped_pair(&path) {
            let type_name = analysis.short(self.type_name).to_owned();
            return advice.rules.push((type_name, id.clone(), typed_by(kind)));
        }
        let lacks_value = |step: &Step| {
            *step != Step::Remove && matches!(outcome.cell(*step, &path), Some(Cell::NotTried(_)))
        };
        let takes_no_second_value =
            test_plan.replaces(&path) && outcome.is_proven(Step::Create, &path);
        let config = test_plan
            .with_sampler(|sampler| sampler.configuration())
            .unwrap_or_default();
        let keys = if is_other_variant(test_plan, &config, body::root(&path)) {
            SKIP_VARIANT.to_owned()
        } else if open.contains(&Step::Create) && test_plan.needs_always(&path) {
            match test_plan.given_value_count(&path) {
                0 => format!("always: true, {}", values_for(test_plan.attribute(&path))),
                _ => "always: true".to_owned(),
            }
        } else if open.iter().any(lacks_value)
            && !takes_no_second_value
            && let Some(keys) = self.source_keys(test_plan, &path)
        {
            keys
        } else {
            let checks = Vec::from_iter(open.iter().map(|step| format!("{step}: REASON")));
            format!("accept: {{{}}}", checks.join(", "))
        };
        advice
            .rules
            .push((analysis.short(self.type_name).to_owned(), path, keys));
    }

    /// The keys that give the argument other values; `None` if the overrides have them. Where a new target has not
    /// worked, an existing one may.
    fn source_keys(&self, test_plan: &TestPlan, path: &str) -> Option<String> {
        if test_plan.given_value_count(path) > 1 {
            return None;
        }
        let analysis = &self.fixer.analysis;
        let target = test_plan
            .references
            .get(path)
            .or(test_plan.unused_references.get(path));
        let is_reference = test_plan.is_reference(path) && !test_plan.is_optional_scope(path);
        Some(match target {
            Some(target) if analysis.model.data_sources.contains_key(&target.type_name) => {
                format!(
                    "lookup: {}, values: [{{KEY: FIRST}}, {{KEY: SECOND}}]",
                    analysis.short(&target.type_name)
                )
            }
            None if is_reference => "reference: RESOURCE".to_owned(),
            _ => values_for(test_plan.attribute(path)).to_owned(),
        })
    }
}

/// The section of the report; empty if no type has advice.
pub fn text(resources: &BTreeMap<String, ResourceReport>) -> String {
    let mut fixtures = BTreeSet::<&str>::new();
    let mut types_by_rule = BTreeMap::<(&str, &str), BTreeSet<String>>::new();
    for resource in resources.values() {
        fixtures.extend(resource.advice.fixtures.iter().map(String::as_str));
        for (type_name, path, keys) in &resource.advice.rules {
            types_by_rule
                .entry((path.as_str(), keys.as_str()))
                .or_default()
                .insert(type_name.clone());
        }
    }
    let mut lines = String::new();
    if !fixtures.is_empty() {
        lines += &format!("fixtures: [{}]\n", Vec::from_iter(fixtures).join(", "));
    }
    if !types_by_rule.is_empty() {
        lines += "rules:\n";
    }
    // Flags need nothing filled in, so those of the same types share one rule.
    let mut flags_by_types = BTreeMap::<String, BTreeSet<String>>::new();
    for ((path, keys), types) in &types_by_rule {
        let types = type_pattern(types);
        let rule = rule_line(&types, path, keys);
        match *keys {
            FLAG_VALUES => {
                flags_by_types
                    .entry(types)
                    .or_default()
                    .insert((*path).to_owned());
            }
            SHARED => lines += &format!("  - {rule}  # only if objects may share the value\n"),
            _ => lines += &format!("  - {rule}\n"),
        }
    }
    for (types, flags) in &flags_by_types {
        lines += &format!(
            "  - {}\n",
            rule_line(types, &type_pattern(flags), FLAG_VALUES)
        );
    }
    if lines.is_empty() {
        return lines;
    }
    format!(
        "\nto test the rest, add this to the `--overrides` file, and replace any word in capitals (see `gen guide live`):\n{lines}"
    )
}

/// The section with the mapping lines that no check needs, each reason once; empty if there are none.
pub fn optional_lines(resources: &BTreeMap<String, ResourceReport>) -> String {
    let mut by_reason = BTreeMap::<&str, String>::new();
    for entry in resources
        .values()
        .flat_map(|resource| &resource.optional_lines)
    {
        *by_reason.entry(&entry.evidence).or_default() += &format!("  {}\n", entry.line);
    }
    if by_reason.is_empty() {
        return String::new();
    }
    let groups = by_reason
        .iter()
        .map(|(reason, lines)| format!("  # {reason}\n{lines}"));
    format!(
        "\noptional mapping lines, not added:\n{}",
        String::from_iter(groups)
    )
}
