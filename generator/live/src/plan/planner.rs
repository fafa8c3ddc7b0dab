//! Builds each resource's [`TestPlan`], and finds the other types that its test creates.

use super::{Memo, alternatives, constraints, is_stated, pairs};
use super::{Reference, Rule, Rules, TestPlan, arguments, names, references, referring, values};
use crate::body;
use gen_lower::report::Analysis;
use gen_model::model::reference::Parents;
use gen_model::model::{Attribute, Fact, Kind, Presence, Provider, Resource};
use serde_json::Value as Json;
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tfsdk_conventions::collections::IntoMap;

const NO_TARGET: &str = "not tried: it is a reference, and no resource was found for it; give it a `reference` or a \
    `lookup` under `rules` in the `--overrides` file";

/// What a run has found out on the server.
#[derive(Default)]
pub struct Learned {
    /// The result of each lookup, by the data source and the JSON text of its arguments.
    pub objects: BTreeMap<(String, String), Json>,
    /// The types and paths of the optional arguments that a create has needed.
    pub demanded: BTreeSet<(String, String)>,
}

/// Makes the test plans of one model.
pub struct Planner<'a> {
    model: &'a Provider,
    /// The whole overrides file.
    overrides: &'a Json,
    named: &'a BTreeSet<String>,
    pub rules: Rules,
    /// The types whose operations a search has yet to find.
    pub searched: BTreeSet<String>,
    pub learned: Learned,
    /// For the constraints on samples that the model lacks.
    pub document: Option<&'a Analysis>,
    pub memo: Rc<Memo>,
    /// Many types have the same parents.
    plans: RefCell<BTreeMap<String, Option<TestPlan>>>,
    parents: OnceCell<Parents<'a>>,
}

impl<'a> Planner<'a> {
    pub fn new(model: &'a Provider, overrides: &'a Json, named: &'a BTreeSet<String>) -> Self {
        Self {
            model,
            overrides,
            named,
            // A run reports malformed rules before it starts.
            rules: Rules::parse(overrides).unwrap_or_default(),
            searched: BTreeSet::new(),
            learned: Learned::default(),
            document: None,
            memo: Rc::default(),
            plans: RefCell::default(),
            parents: OnceCell::new(),
        }
    }

    fn parents(&self) -> &Parents<'a> {
        self.parents.get_or_init(|| Parents::new(self.model))
    }

    pub fn test_plan(&self, type_name: &str) -> Option<TestPlan> {
        let mut plans = self.plans.borrow_mut();
        plans
            .entry(type_name.to_owned())
            .or_insert_with(|| self.build(type_name))
            .clone()
    }

    /// These types, and those that their creates need, directly or not.
    pub fn with_needed_types(&self, mut pending: Vec<String>) -> BTreeSet<String> {
        let mut types = BTreeSet::new();
        while let Some(type_name) = pending.pop() {
            if types.insert(type_name.clone())
                && let Some(test_plan) = self.test_plan(&type_name)
            {
                let needed = test_plan
                    .references
                    .into_values()
                    .filter(|reference| reference.is_needed);
                pending.extend(needed.map(|reference| reference.type_name));
            }
        }
        types
    }

    /// `target_name` is that of a resource type, or of a form.
    fn build(&self, target_name: &str) -> Option<TestPlan> {
        let type_name = &self.rules.type_of(self.model, target_name);
        let resource = self.model.resources.get(type_name)?;
        let mut overrides = self.overrides["resources"][type_name].clone();
        if let Some(form) = self.rules.form(self.model, target_name) {
            form.add_to(&mut overrides);
        }
        let mut plan = TestPlan {
            type_name: type_name.clone(),
            target_name: target_name.to_owned(),
            name: None,
            untried: BTreeMap::new(),
            unused_references: BTreeMap::new(),
            resource: with_identity(resource).limited_to_switched_values(),
            references: self.memo.references(self.model, type_name, || {
                references::of(self.model, self.parents(), type_name, resource)
            }),
            overrides: values::for_resource(&overrides, resource),
            rules: BTreeMap::new(),
            provided: self.provided(resource),
            is_named: self.named.contains(type_name),
            may_upsert: false,
            rejects_duplicates: false,
            nouns: self.memo.nouns(self.model),
            nouns_with_uuids: self.memo.nouns_with_uuids(self.model),
            pairs: Vec::new(),
            keys_that_need_list: Default::default(),
            codec: Default::default(),
            decoded: Default::default(),
        };
        if let Some(analysis) = self.document {
            constraints::add(analysis, &mut plan.resource);
        }
        plan.pairs = pairs::of(&plan);
        let mut rules = self.rules.by_argument(self.model, type_name);
        for (path, example) in mapped_examples(&plan) {
            rules.entry(path).or_default().fall_back_to(example);
        }
        pairs::spell_out(self.model, &mut plan, &mut rules);
        pairs::add_rules(self.model, &mut plan, &mut rules, |target| {
            self.may_create(target)
        });
        for (path, rule) in rules {
            self.apply(&mut plan, path, rule);
        }
        self.drop_supplied(&mut plan);
        let is_known = |name: &str| {
            self.model
                .resources
                .contains_key(&self.rules.type_of(self.model, name))
        };
        plan.references
            .extend(references::in_overrides(&plan.overrides, is_known));
        plan.name = names::attribute(resource, &plan.references);
        plan.may_upsert = self.may_upsert(&plan);
        plan.rejects_duplicates = !plan.may_upsert && self.documents_conflict(&plan);
        references::vary_placeholders(&mut plan);
        alternatives::choose(&mut plan, |target| self.may_create(target));
        plan.untried = self.untried(&plan);
        plan.untried.extend(plan.untried_scopes(self.model));
        (plan.unused_references, plan.references) = std::mem::take(&mut plan.references)
            .into_iter()
            .partition(|(path, _)| plan.untried.contains_key(path));
        Some(plan)
    }

    fn may_upsert(&self, plan: &TestPlan) -> bool {
        let create = &plan.resource.operations.create;
        let Some(create) = self
            .document
            .and_then(|analysis| analysis.documented(create))
        else {
            return false;
        };
        let words = body::words(&format!("{} {}", create.summary, create.description).into());
        let goes_by_name = plan
            .name
            .iter()
            .any(|name| words.contains(&body::normalised(name)));
        gen_lower::infer::is_described_as_upsert(create) && !goes_by_name
    }

    fn documents_conflict(&self, plan: &TestPlan) -> bool {
        self.document.is_some_and(|analysis| {
            let create = analysis.documented(&plan.resource.operations.create);
            let errors = create.map(|one| gen_lower::infer::client_errors(&analysis.api, one));
            errors.iter().flatten().any(|(status, _)| status == "409")
        })
    }

    /// Drops the references to which the user gives a value. If that is only the create's, a new object proves the update.
    fn drop_supplied(&self, plan: &mut TestPlan) {
        let given = plan.overrides["create"]
            .as_object()
            .into_iter()
            .flat_map(|all| all.keys());
        let supplied = Vec::from_iter(given.chain(&plan.provided));
        let mut references = std::mem::take(&mut plan.references);
        references.retain(|path, reference| {
            let in_object = body::texts(body::get(&plan.overrides["create"], path));
            let has_placeholder = in_object
                .iter()
                .any(|text| values::placeholders(text).any(|name| name.contains('.')));
            if !has_placeholder && !supplied.iter().any(|one| body::is_within(one, path)) {
                return true;
            }
            reference.is_needed = false;
            // Nothing else gives a list of names a second value.
            (reference.is_certain || plan.overrides["create"][path].is_array())
                && !reference.is_parent
                && !plan.overrides["create"][path].is_null()
                && plan.overrides["update"].get(path).is_none()
                && plan.is_updated(path)
                && !plan.is_key(path)
                && self.why_untried(plan, path, reference).is_none()
        });
        plan.references = references;
    }

    /// The arguments that the provider's environment variables supply.
    fn provided(&self, resource: &Resource) -> BTreeSet<String> {
        let is_set = |setting: &String| {
            let parameter = self.model.parameters.get(setting);
            parameter.is_some_and(|one| std::env::var_os(&one.environment).is_some())
        };
        let all = resource
            .from_provider
            .iter()
            .filter(|(_, setting)| is_set(setting));
        all.map(|(name, _)| name.clone()).collect()
    }

    /// Adds the rule to the plan's overrides and references. The resource's own entry comes first.
    fn apply(&self, plan: &mut TestPlan, path: String, mut rule: Rule) -> Option<()> {
        let attribute = plan.attribute(&path)?.clone();
        let is_required =
            |one: &Attribute| one.presence == Presence::Required || one.is(Fact::Needed);
        let in_create = rule.always
            || body::parents(&path)
                .chain([path.as_str()])
                .all(|own| plan.attribute(own).is_some_and(is_required));
        let has_own =
            |given: &Json| given.get(&path).is_some() || !body::get(given, &path).is_null();
        let has_own_update = has_own(&plan.overrides["update"]);
        if has_own_update {
            rule.values.truncate(1);
        }
        if has_own(&plan.overrides["create"])
            || has_own_update && (!in_create || rule.skip.is_some())
        {
            rule.take_source(Rule::default());
            rule.always = false;
        }
        match rule.target(self.model) {
            Some((source, key)) if rule.lookup.is_some() => {
                let found = |arguments: &Json| {
                    let object = self
                        .learned
                        .objects
                        .get(&(source.clone(), arguments.to_string()));
                    // Before the run, it only matters that there is a value.
                    object.map_or("".into(), |one| {
                        referring(&attribute, one, key.unwrap_or("id"))
                    })
                };
                rule.values = rule.values.iter().map(found).collect();
            }
            Some((target, key)) => {
                let target_type = self.rules.type_of(self.model, &target);
                let mut reference =
                    Reference::stated(self.model, &plan.resource, &path, (&target_type, key))?;
                reference.type_name.clone_from(&target);
                match has_own_update
                    && !matches!(
                        attribute.kind,
                        Kind::Object(_) | Kind::List(_) | Kind::Set(_)
                    ) {
                    true => rule
                        .values
                        .push(format!("{{{target}.{}}}", reference.attribute).into()),
                    false => drop(plan.references.insert(path.clone(), reference)),
                }
            }
            None => rule.values.iter_mut().for_each(|one| {
                attribute.write_as_lists(one);
                values::encode_json(&attribute.kind, one);
            }),
        }
        let steps = &["create", "update"][usize::from(!in_create)..];
        for (step, value) in steps.iter().zip(&rule.values) {
            plan.overrides[step][&path] = value.clone();
            plan.references.remove(&path);
        }
        if rule.skip.is_some() {
            plan.overrides["update"][&path] = Json::Null;
        }
        if let Some(reference) = plan.references.get_mut(&path) {
            reference.is_needed |= rule.always;
        }
        plan.rules.insert(path, rule);
        Some(())
    }

    /// The references for which this run creates nothing, each with the reason.
    fn untried(&self, plan: &TestPlan) -> BTreeMap<String, String> {
        let reason = |(path, attribute): (String, &Attribute)| {
            let reason = match plan.references.get(&path) {
                Some(reference) => self.why_untried(plan, &path, reference)?,
                None if plan.is_overridden(&path) || plan.is_key(&path) => return None,
                None if !plan.is_surely_reference(&path, attribute) => return None,
                None => plan
                    .pair_advice(&path)
                    .unwrap_or_else(|| NO_TARGET.to_owned()),
            };
            Some((path, reason))
        };
        arguments(&plan.resource.attributes, 1)
            .into_iter()
            .filter_map(reason)
            .into_map()
    }

    pub fn may_create(&self, type_name: &str) -> bool {
        self.named.is_empty()
            || self.named.contains(type_name)
            || self.rules.is_fixture(self.model, type_name)
    }

    /// A run with named resources creates no other type unless the document or the overrides require one.
    fn why_untried(&self, plan: &TestPlan, path: &str, reference: &Reference) -> Option<String> {
        if !reference.is_needed && plan.is_skipped(path) {
            return Some("skipped by the overrides".to_owned());
        }
        let target = &reference.type_name;
        let is_allowed = self.may_create(target)
            || *target == plan.type_name
            || reference.is_placeholder
            || plan
                .rules
                .get(path)
                .is_some_and(|one| one.reference.is_some())
            || reference.is_needed && reference.is_certain;
        let kind = match reference.is_needed {
            true => "judging by its name, it may be a reference",
            false => "it is an optional reference",
        };
        (!is_allowed).then(|| {
            format!(
                "not tried: {kind} to `{target}`; name that resource too on the command line, \
                or under `fixtures` in the `--overrides` file"
            )
        })
    }

    /// The test plans of all that the resource refers to, parents first, and then its own. The optional references of
    /// those are not followed, because they may lead through the whole API.
    ///
    /// # Errors
    /// Why it is not tested.
    pub fn with_parents(&self, type_name: &str) -> Result<Vec<TestPlan>, String> {
        let mut order = Vec::new();
        self.visit(type_name, &[], &mut order)?;
        let own = order.len() - 1;
        for (path, reference) in order[own].references.clone() {
            let result = match reference.type_name == type_name && !order[own].can_delete() {
                true => Err("it cannot be deleted".to_owned()),
                false => self.visit(&reference.type_name, &[], &mut order),
            };
            if let Err(why) = result {
                order[own].references.remove(&path);
                if order[own].overrides["create"].get(&path).is_some() {
                    continue;
                }
                order[own].untried.insert(
                    path.clone(),
                    format!("not tried: it needs `{}`: {why}", reference.type_name),
                );
                order[own].unused_references.insert(path, reference);
            }
        }
        order[own..].rotate_left(1);
        Ok(order)
    }

    /// Appends the plans that the type's create needs to `order`, then its own. After an error, `order` is unchanged.
    fn visit(
        &self,
        type_name: &str,
        children: &[&str],
        order: &mut Vec<TestPlan>,
    ) -> Result<(), String> {
        if order.iter().any(|one| one.target_name == type_name) {
            return Ok(());
        }
        if children.contains(&type_name) {
            return Err(
                "its references form a cycle; give one of them a value in the `--overrides` file"
                    .to_owned(),
            );
        }
        let plan = self
            .test_plan(type_name)
            .ok_or("the provider does not have it")?;
        plan.why_untestable(self.searched.contains(type_name))
            .map_or(Ok(()), Err)?;
        let (count, children) = (order.len(), [children, &[type_name]].concat());
        for (path, reference) in &plan.references {
            let is_demanded = self
                .learned
                .demanded
                .contains(&(plan.type_name.clone(), path.clone()));
            if (reference.is_needed || is_demanded)
                && let Err(why) = self.visit(&reference.type_name, &children, order)
                && reference.is_needed
            {
                order.truncate(count);
                return Err(format!("it needs `{}`: {why}", reference.type_name));
            }
        }
        order.push(plan);
        Ok(())
    }
}

/// Fills `import` for a resource with custom import formats, which names the attributes of its id only in those.
fn with_identity(resource: &Resource) -> Resource {
    let mut resource = resource.clone();
    if let Some(format) = resource
        .state
        .import_formats
        .first()
        .filter(|_| resource.import.is_empty())
    {
        resource.import = values::placeholders(format).map(str::to_owned).collect();
    }
    resource
}

/// The mapping's examples that may be sent. They are written for readers, so they name no object or host of this server.
fn mapped_examples(plan: &TestPlan) -> Vec<(String, Json)> {
    let name = names::attribute(&plan.resource, &plan.references);
    let example = |(path, one): (String, &Attribute)| {
        let is_usable = one.example.is_some()
            && is_stated(one, &["example"])
            && Some(&path) != name.as_ref()
            && !(plan.is_key(&path)
                || plan.is_reference(&path)
                || plan.is_optional_scope(&path)
                || plan.is_surely_reference(&path, one))
            && !(values::may_address(&path, one) || values::is_command(&path));
        let value = is_usable.then(|| values::documented(&path, one))??;
        (!body::mentions(&value, "://") && !plan.marks_deletion(&path, &value))
            .then_some((path, value))
    };
    arguments(&plan.resource.attributes, super::DEEPEST)
        .into_iter()
        .filter_map(example)
        .collect()
}
