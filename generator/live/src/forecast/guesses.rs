//! Lists what a live test will guess: the targets of references, and the values that no schema constrains. A reader sees
//! at once that `qzxwvkaaa` is no time zone, which would otherwise take a run to find out.

use super::forms::Form;
use super::text::{hint, rule_line, type_pattern, values_for};
use crate::body;
use crate::plan::{Class, Planner, SAMPLE_MARKER, Sampler, choices};
use gen_lower::report::Analysis;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// The rule that would replace one guess.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Guess {
    path: String,
    keys: String,
    hint: Option<String>,
}

/// The types that have each guess, without the provider's prefix.
type Section = BTreeMap<Guess, BTreeSet<String>>;

#[derive(Default)]
pub struct Guesses {
    targets: Section,
    /// The references that may need one of `forms`.
    formed_targets: Section,
    forms: BTreeSet<Form>,
    required: Section,
    optional: Section,
    /// The keywords for which a single listed object would hold a create back.
    keywords: Section,
}

impl Guesses {
    /// Of a type that is created and not `tested`, only the create's arguments count.
    pub fn new(
        analysis: &Analysis,
        planner: &Planner,
        created: &BTreeSet<String>,
        tested: &BTreeSet<String>,
    ) -> Self {
        let mut guesses = Self::default();
        for test_plan in created.iter().filter_map(|name| planner.test_plan(name)) {
            let is_tested = tested.contains(&test_plan.type_name);
            test_plan.with_sampler(|sampler| guesses.add(analysis, planner, sampler, is_tested));
        }
        guesses
    }

    fn add(&mut self, analysis: &Analysis, planner: &Planner, sampler: &Sampler, is_tested: bool) {
        let test_plan = sampler.test_plan;
        let config = sampler.configuration().unwrap_or_default();
        for path in test_plan.fixed_keywords() {
            let keys = "shared: true".to_owned();
            let types = self
                .keywords
                .entry(Guess {
                    path,
                    keys,
                    hint: None,
                })
                .or_default();
            types.insert(analysis.short(&test_plan.type_name).to_owned());
        }
        // The run does not guess these, but asks for them.
        let unverifiable = test_plan.unverifiable_keys();
        for path in test_plan
            .rows()
            .into_iter()
            .filter(|path| !unverifiable.contains(path))
        {
            let has_rule = test_plan
                .rules
                .get(&path)
                .is_some_and(|rule| rule.has_source());
            if has_rule || test_plan.is_overridden(&path) || test_plan.is_key(&path) {
                continue;
            }
            let is_in_create = !body::get(&config, &path).is_null();
            let reference = test_plan
                .references
                .get(&path)
                .or(test_plan.unused_references.get(&path));
            let hint = free_value_hint(sampler, &path);
            let form = reference.and_then(|reference| {
                let target = planner.test_plan(&reference.type_name)?;
                let short_name = analysis.short(&target.type_name);
                Form::of_reference((&path, test_plan.attribute(&path)?), &target, short_name)
            });
            let section = match (reference, &hint) {
                (Some(reference), _) if !is_tested && !reference.is_needed => continue,
                (Some(_), _) if form.is_some() => &mut self.formed_targets,
                (Some(_), _) => &mut self.targets,
                (None, Some(_)) if is_in_create => &mut self.required,
                (None, Some(_)) if is_tested && has_sample(sampler, &path) => &mut self.optional,
                _ => continue,
            };
            let keys = match (&form, reference) {
                (Some(form), _) => format!("reference: {}", form.name()),
                (None, Some(reference)) => {
                    format!("reference: {}", analysis.short(&reference.type_name))
                }
                (None, None) => values_for(test_plan.attribute(&path)).to_owned(),
            };
            self.forms.extend(form);
            let types = section.entry(Guess { path, keys, hint }).or_default();
            types.insert(analysis.short(&test_plan.type_name).to_owned());
        }
    }

    pub fn text(&self) -> String {
        let targets = "The test creates an object for each of these references. Correct a wrong type with `reference`, or use an existing object with `lookup`";
        let values =
            "a made-up value for these. Add the rule if the server takes only certain values";
        let keywords = "A create is held back if just one existing object has its value for one of these, as it may overwrite that object. Add the rule if objects may share the value, or else give a second one";
        section_text(keywords, &self.keywords)
            + &section_text(targets, &self.targets)
            + &self.forms_text()
            + &section_text(&format!("Each create gets {values}"), &self.required)
            + &section_text(&format!("Updates get {values}"), &self.optional)
    }

    fn forms_text(&self) -> String {
        if self.forms.is_empty() {
            return String::new();
        }
        let title = "By its name or description, each of these references needs a target with another value than the test's";
        let entries = self
            .forms
            .iter()
            .map(|form| format!("  - {}\n", form.entry()));
        section_text(title, &self.formed_targets)
            + "Add each such rule with its form, which goes under `fixtures`:\n"
            + &String::from_iter(entries)
    }
}

fn section_text(title: &str, section: &Section) -> String {
    if section.is_empty() {
        return String::new();
    }
    let mut text = format!("\n{title}:\n");
    for (guess, types) in section {
        let rule = rule_line(&type_pattern(types), &guess.path, &guess.keys);
        text += &match &guess.hint {
            Some(hint) => format!("  - {rule}  # {hint}\n"),
            None => format!("  - {rule}\n"),
        };
    }
    text
}

/// `None` if any made-up value is likely to be valid, as for a description, a flag, a number or an enumeration.
fn free_value_hint(sampler: &Sampler, path: &str) -> Option<String> {
    let attribute = sampler.test_plan.attribute(path)?;
    let is_free = matches!(
        Class::of(path, attribute),
        Class::Word | Class::Words | Class::Labels | Class::Other
    );
    let is_guess = is_free && choices(attribute).is_none() && !sampler.test_plan.is_reference(path);
    is_guess.then(|| hint(attribute))
}

fn has_sample(sampler: &Sampler, path: &str) -> bool {
    sampler
        .probe(path)
        .is_some_and(|probe| probe.new_value(&Json::Null, None, SAMPLE_MARKER).is_some())
}
