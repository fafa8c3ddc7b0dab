//! Plans a pair of arguments such as `owner_type` and `owner_id`. Either alone could point at somebody else's object.

use super::rules::full_name;
use super::{Rule, TestPlan, arguments, choices, is_argument};
use crate::body;
use gen_model::model::reference::{TypeNames, type_argument};
use gen_model::model::{Literal, Presence, Provider};
use std::collections::BTreeMap;

impl TestPlan {
    /// The paths of the type and the id, if `path` is one of them.
    pub fn pair(&self, path: &str) -> Option<&[String; 2]> {
        self.pairs
            .iter()
            .find(|pair| pair.iter().any(|own| own == path))
    }

    /// The [`Self::pair`], if its id has a value or a target.
    pub fn generic_reference(&self, path: &str) -> Option<[String; 2]> {
        let pair @ [_, id] = self.pair(path)?;
        let is_given =
            !self.overrides["create"][id].is_null() || !self.overrides["update"][id].is_null();
        let has_target = self
            .rules
            .get(id)
            .is_some_and(|rule| rule.reference.is_some());
        (is_given && !self.is_skipped(id) || has_target).then(|| pair.clone())
    }

    /// The [`Self::pair`], if one rule with `typed_by` would give it the target that it lacks.
    pub fn untyped_pair(&self, path: &str) -> Option<&[String; 2]> {
        let pair @ [_, id] = self.pair(path)?;
        let is_open =
            self.pair_advice(path).is_some() && !self.is_overridden(id) && !self.is_key(id);
        is_open.then_some(pair)
    }

    /// What the user must give, if `path` belongs to a pair without a target.
    pub fn pair_advice(&self, path: &str) -> Option<String> {
        let [kind, id] = self.pair(path)?;
        if self.generic_reference(path).is_some() || self.references.contains_key(id) {
            return None;
        }
        Some(format!(
            "not tried: `{kind}` and `{id}` select another object; give `{kind}` its `values` and `{id}` a `reference` \
             under `rules` in the `--overrides` file"
        ))
    }
}

/// The pairs among the plan's arguments.
pub fn of(plan: &TestPlan) -> Vec<[String; 2]> {
    let attributes = &plan.resource.attributes;
    let pair = |(id, _): (String, _)| {
        let kind = type_argument(attributes, &id)?;
        let is_pair = is_argument(attributes.find(&kind)?) && !plan.is_inside_reference(&id);
        is_pair.then_some([kind, id])
    };
    arguments(attributes, 1)
        .into_iter()
        .filter_map(pair)
        .collect()
}

/// Turns each rule with `typed_by` into a rule for the type and one for the id. If every object has the pair, its
/// update goes to the second target, and so changes both.
pub fn spell_out(model: &Provider, plan: &mut TestPlan, rules: &mut BTreeMap<String, Rule>) {
    for (id, stated) in rules.clone() {
        let Some(kind) = stated.typed_by else {
            continue;
        };
        let is_required = plan
            .attribute(&id)
            .is_some_and(|one| one.presence == Presence::Required);
        let count = if is_required || stated.always { 2 } else { 1 };
        let targets = Vec::from_iter(stated.targets.into_iter().take(count));
        let (mut of_kind, mut of_id) = (Rule::default(), Rule::default());
        of_kind.values = targets
            .iter()
            .map(|(value, _)| value.as_str().into())
            .collect();
        match &targets[..] {
            [(_, target)] => of_id.reference = Some(target.clone()),
            _ => {
                of_id.values = targets
                    .iter()
                    .map(|(_, target)| placeholder(model, target).into())
                    .collect()
            }
        }
        rules.entry(id.clone()).or_default().take_source(of_id);
        let rule = rules.entry(kind.clone()).or_default();
        rule.take_source(of_kind);
        rule.always |= stated.always;
        plan.pairs.retain(|[_, own]| *own != id);
        plan.pairs.push([kind, id]);
    }
}

/// `{acme_site.id}` for `site`, and `{acme_site.slug}` for `site.slug`.
fn placeholder(model: &Provider, target: &str) -> String {
    let (name, key) = target.split_once('.').unwrap_or((target, "id"));
    format!("{{{}.{key}}}", full_name(model, name))
}

/// Adds the rules that point each pair at an object of the run, where a value of its type names a resource.
pub fn add_rules(
    model: &Provider,
    plan: &mut TestPlan,
    rules: &mut BTreeMap<String, Rule>,
    may_create: impl Fn(&str) -> bool,
) {
    for [kind, id] in plan.pairs.clone() {
        if plan.is_overridden(&id)
            || plan.is_key(&id)
            || rules.get(&id).is_some_and(Rule::has_source)
        {
            continue;
        }
        let type_names = TypeNames::new(model);
        let values = known_types(plan, rules.get(&kind), &kind).into_iter();
        let mut targets =
            Vec::from_iter(values.filter_map(|value| Some((type_names.find(&value)?, value))));
        // The type of a `role_id` that surely names a role only describes it.
        let is_plain = plan.references.get(&id).is_some_and(|own| {
            own.is_certain && targets.iter().all(|(target, _)| *target != own.type_name)
        });
        if is_plain || targets.is_empty() {
            continue;
        }
        plan.references.remove(&id);
        targets.retain(|(target, _)| {
            *target != plan.type_name
                && may_create(target)
                && model.resources[*target].operations.delete.is_some()
        });
        if let Some((target, value)) = targets.into_iter().next() {
            rules.entry(kind).or_default().fall_back_to(value.into());
            rules.entry(id).or_default().reference = Some(target.to_owned());
        }
    }
}

/// The user's first value of the argument, or else those of the document.
fn known_types(plan: &TestPlan, rule: Option<&Rule>, path: &str) -> Vec<String> {
    if plan.is_overridden(path) {
        return Vec::from_iter(
            ["create", "update"]
                .iter()
                .find_map(|step| body::text(&plan.overrides[step][path])),
        );
    }
    if let Some(rule) = rule.filter(|rule| rule.has_source()) {
        return Vec::from_iter(rule.values.first().and_then(body::text));
    }
    let Some(attribute) = plan.attribute(path) else {
        return Vec::new();
    };
    match (choices(attribute), &attribute.example) {
        (Some(all), _) => all.to_vec(),
        (None, Some(Literal::String(example))) => vec![example.clone()],
        _ => Vec::new(),
    }
}
