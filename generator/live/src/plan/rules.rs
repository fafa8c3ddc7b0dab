//! Reads the sections of the `--overrides` file that apply to many types: `rules`, which give values, targets and skips to
//! the arguments that a pattern matches, and `fixtures`.

use super::forms::Form;
use super::{DEEPEST, arguments};
use gen_model::diagnostic::nearest;
use gen_model::model::Provider;
use gen_model::source::glob;
use serde::Deserialize;
use serde_json::Value as Json;
use std::collections::BTreeMap;

const CHECKS: [&str; 7] = [
    "create",
    "import",
    "update",
    "drift",
    "remove",
    "data_source",
    "list",
];

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(
    default,
    deny_unknown_fields,
    expecting = "a rule such as `{match: '*:colour', values: [red, blue]}`"
)]
pub struct Rule {
    /// `RESOURCE:ARGUMENT`, as in the mapping's rules.
    #[serde(rename = "match")]
    selector: String,
    /// With `lookup`, the arguments of the data source.
    pub values: Vec<Json>,
    /// A data source, and after a dot its attribute.
    pub lookup: Option<String>,
    /// A resource, and after a dot its attribute.
    pub reference: Option<String>,
    /// Whether every object gets the argument, although it is optional.
    pub always: bool,
    /// Whether several objects may have the same value, so that no create can overwrite an object by it.
    pub shared: bool,
    /// The argument that has the type of the object whose id this one has.
    pub typed_by: Option<String>,
    /// The resource for each value of `typed_by`.
    pub targets: BTreeMap<String, String>,
    needs: Vec<String>,
    excludes: Vec<String>,
    pub skip: Option<String>,
    /// The reason, by check.
    pub accept: BTreeMap<String, String>,
}

/// The other arguments that change whenever one is set.
#[derive(Clone, Debug, Default)]
pub struct Companions {
    /// These get a new value too.
    pub needs: Vec<String>,
    /// These are removed.
    pub excludes: Vec<String>,
}

impl Companions {
    pub fn paths(&self) -> impl Iterator<Item = &String> {
        self.needs.iter().chain(&self.excludes)
    }

    pub fn is_empty(&self) -> bool {
        self.paths().next().is_none()
    }
}

#[derive(Default)]
pub struct Rules {
    pub all: Vec<Rule>,
    /// Patterns for the types that a run may create without testing them.
    fixtures: Vec<String>,
    forms: Vec<Form>,
}

impl Rules {
    /// # Errors
    /// Where the overrides are malformed, and how.
    pub fn parse(overrides: &Json) -> Result<Self, String> {
        let mut rules = Self {
            all: section(overrides, "rules")?,
            ..Self::default()
        };
        for (index, entry) in section::<Json>(overrides, "fixtures")?
            .into_iter()
            .enumerate()
        {
            match entry {
                Json::String(pattern) => rules.fixtures.push(pattern),
                form => rules.forms.push(
                    Form::deserialize(form)
                        .map_err(|why| format!("entry {} of `fixtures`: {why}", index + 1))?,
                ),
            }
        }
        Ok(rules)
    }

    pub fn form(&self, model: &Provider, name: &str) -> Option<&Form> {
        self.forms.iter().find(|form| form.name(model) == name)
    }

    /// The resource type of a form; any other name as it is.
    pub fn type_of(&self, model: &Provider, name: &str) -> String {
        self.form(model, name)
            .map_or_else(|| name.to_owned(), |form| form.type_name(model))
    }

    /// # Errors
    /// Each entry that contradicts itself or the provider, one on each line.
    pub fn check(&self, model: &Provider) -> Result<(), String> {
        let mut mistakes = Vec::new();
        for (index, rule) in self.all.iter().enumerate() {
            if let Err(why) = rule.check(model, self) {
                mistakes.push(format!(
                    "entry {} of `rules` (`{}`): {why}",
                    index + 1,
                    rule.selector
                ));
            }
        }
        for form in &self.forms {
            if let Err(why) = form.check(model) {
                mistakes.push(format!(
                    "the form `{}` in `fixtures`: {why}",
                    short(model, &form.name(model))
                ));
            }
        }
        for pattern in &self.fixtures {
            if !model
                .resources
                .keys()
                .any(|name| names_type(pattern, model, name))
            {
                let near = suggestion(
                    model.resources.keys().map(|name| short(model, name)),
                    pattern,
                );
                mistakes.push(format!(
                    "`{pattern}` in `fixtures` matches no resource{near}"
                ));
            }
        }
        if mistakes.is_empty() {
            Ok(())
        } else {
            Err(mistakes.join("\n  "))
        }
    }

    pub fn is_fixture(&self, model: &Provider, type_name: &str) -> bool {
        self.fixtures
            .iter()
            .any(|one| names_type(one, model, type_name))
    }

    /// The combined rule for each argument of the type that has one. Of two sources of values, the later wins.
    pub fn by_argument(&self, model: &Provider, type_name: &str) -> BTreeMap<String, Rule> {
        let mut all = BTreeMap::<String, Rule>::new();
        for rule in &self.all {
            for path in rule.matches(model, type_name) {
                let own = all.entry(path.clone()).or_default();
                if rule.source_count() > 0 {
                    own.take_source(rule.clone());
                }
                own.always |= rule.always;
                own.shared |= rule.shared;
                let is_other = |one: &&String| **one != path;
                own.needs
                    .extend(rule.needs.iter().filter(is_other).cloned());
                own.excludes
                    .extend(rule.excludes.iter().filter(is_other).cloned());
                own.accept.extend(rule.accept.clone());
            }
        }
        all
    }
}

fn section<'j, T: Deserialize<'j>>(overrides: &'j Json, key: &str) -> Result<Vec<T>, String> {
    let entry = |(index, one)| {
        T::deserialize(one).map_err(|why| format!("entry {} of `{key}`: {why}", index + 1))
    };
    match &overrides[key] {
        Json::Null => Ok(Vec::new()),
        Json::Array(all) => all.iter().enumerate().map(entry).collect(),
        _ => Err(format!("`{key}` is not a list")),
    }
}

impl Rule {
    /// Replaces the keys that decide the argument's values.
    pub fn take_source(&mut self, other: Self) {
        (self.values, self.lookup) = (other.values, other.lookup);
        (self.reference, self.skip) = (other.reference, other.skip);
        (self.typed_by, self.targets) = (other.typed_by, other.targets);
    }

    pub fn has_source(&self) -> bool {
        self.source_count() > 0
    }

    pub fn fall_back_to(&mut self, value: Json) {
        if self.source_count() == 0 {
            self.values.push(value);
        }
    }

    pub fn companions(&self) -> Companions {
        Companions {
            needs: self.needs.clone(),
            excludes: self.excludes.clone(),
        }
    }

    /// The paths of the type's arguments that it applies to.
    pub fn matches(&self, model: &Provider, type_name: &str) -> Vec<String> {
        let halves = self
            .selector
            .split_once(':')
            .filter(|(types, _)| names_type(types, model, type_name));
        let patterns = halves.and_then(|(_, paths)| glob::alternatives(paths.trim()));
        let Some((patterns, resource)) = patterns.zip(model.resources.get(type_name)) else {
            return Vec::new();
        };
        let paths = arguments(&resource.attributes, DEEPEST)
            .into_iter()
            .map(|(path, _)| path);
        paths
            .filter(|path| patterns.iter().any(|one| glob::segments(one, path, '.')))
            .collect()
    }

    /// The full name of the type in `lookup` or `reference`, and its attribute if that is given.
    pub fn target(&self, model: &Provider) -> Option<(String, Option<&str>)> {
        let text = self.lookup.as_deref().or(self.reference.as_deref())?;
        let (name, key) = text
            .split_once('.')
            .map_or((text, None), |(name, key)| (name, Some(key)));
        Some((full_name(model, name), key))
    }

    fn source_count(&self) -> usize {
        let others = [&self.reference, &self.skip, &self.typed_by];
        usize::from(!self.values.is_empty()) + others.into_iter().flatten().count()
    }

    fn check(&self, model: &Provider, rules: &Rules) -> Result<(), String> {
        self.check_selector(model)?;
        if let Some(fault) = self.contradiction() {
            return Err(fault.to_owned());
        }
        self.check_companions(model)?;
        for target in self.targets.values() {
            Self {
                reference: Some(target.clone()),
                ..Self::default()
            }
            .check_target(model, rules)?;
        }
        self.check_target(model, rules)
    }

    fn check_selector(&self, model: &Provider) -> Result<(), String> {
        if model
            .resources
            .keys()
            .any(|name| !self.matches(model, name).is_empty())
        {
            return Ok(());
        }
        let (types, path) = self.selector.split_once(':').unwrap_or_default();
        let named = model
            .resources
            .iter()
            .filter(|(name, _)| names_type(types, model, name));
        let known = named.flat_map(|(_, resource)| arguments(&resource.attributes, DEEPEST));
        Err(format!(
            "it matches no argument; write `match` as `RESOURCE:ARGUMENT`, such as `'*:colour'`{}",
            suggestion(known.map(|(path, _)| path), path)
        ))
    }

    /// What is wrong with the rule's keys, whatever the provider.
    fn contradiction(&self) -> Option<&'static str> {
        let mut reasons = self.skip.iter().chain(self.accept.values());
        let has_searches = !self.values.is_empty() && self.values.iter().all(Json::is_object);
        let has_effect = self.has_source()
            || self.always
            || self.shared
            || !self.accept.is_empty()
            || !self.companions().is_empty();
        if self.source_count() > 1 {
            Some("keep only one of `values`, `reference`, `typed_by` and `skip`")
        } else if self.typed_by.is_some() == self.targets.is_empty() {
            Some(
                "`typed_by` and `targets` need each other, as in `typed_by: owner_type, targets: {org.team: team}`",
            )
        } else if self.lookup.is_some() && !has_searches {
            Some(
                "`lookup` needs the data source's arguments under `values`, such as `[{name: Active}]`",
            )
        } else if !has_effect {
            Some(
                "it has no effect; add `values`, `reference`, `always`, `shared`, `needs`, `excludes`, `skip` or `accept`",
            )
        } else if self.values.contains(&Json::Null) {
            Some("null is not a value; to leave the argument out, give a reason under `skip`")
        } else if reasons.any(|reason| reason.trim().is_empty()) {
            Some("its reason is empty")
        } else if self
            .accept
            .keys()
            .any(|check| !CHECKS.contains(&check.as_str()))
        {
            Some(
                "`accept` takes the checks `create`, `import`, `update`, `drift` and `remove`, and `data_source` and `list`",
            )
        } else {
            None
        }
    }

    fn check_companions(&self, model: &Provider) -> Result<(), String> {
        for path in self.companions().paths().chain(&self.typed_by) {
            for (name, resource) in &model.resources {
                if !resource
                    .attributes
                    .find(path)
                    .is_some_and(super::is_argument)
                    && !self.matches(model, name).is_empty()
                {
                    return Err(format!(
                        "it matches `{name}`, which has no argument `{path}`"
                    ));
                }
            }
        }
        Ok(())
    }

    fn check_target(&self, model: &Provider, rules: &Rules) -> Result<(), String> {
        let Some((name, key)) = self.target(model) else {
            return Ok(());
        };
        let name = rules.type_of(model, &name);
        let (kind, known) = match self.lookup {
            Some(_) => ("data source", Vec::from_iter(model.data_sources.keys())),
            None => ("resource", Vec::from_iter(model.resources.keys())),
        };
        if !known.contains(&&name) {
            return Err(format!(
                "the provider has no {kind} `{name}`{}",
                suggestion(known, &name)
            ));
        }
        let unknown = key.filter(|key| {
            self.lookup.is_none() && model.resources[&name].attributes.find(key).is_none()
        });
        unknown.map_or(Ok(()), |key| {
            Err(format!("`{name}` has no attribute `{key}`"))
        })
    }
}

/// The end of a message about the unknown `name`; empty if no known one is similar.
pub fn suggestion<T: AsRef<str>>(known: impl IntoIterator<Item = T>, name: &str) -> String {
    nearest(known, name)
        .map(|near| format!("; did you mean `{}`?", near.as_ref()))
        .unwrap_or_default()
}

pub(super) fn full_name(model: &Provider, name: &str) -> String {
    format!("{}_{}", model.name, short(model, name))
}

fn short<'n>(model: &Provider, type_name: &'n str) -> &'n str {
    type_name
        .strip_prefix(&format!("{}_", model.name))
        .unwrap_or(type_name)
}

/// The provider's prefix is optional.
fn names_type(pattern: &str, model: &Provider, type_name: &str) -> bool {
    let mut all = glob::alternatives(pattern.trim()).into_iter().flatten();
    all.any(|one| glob::text(&one, type_name) || glob::text(&one, short(model, type_name)))
}
