//! The conditions of `gen import --where`, which select objects by the values of their attributes.
//!
//! ```text
//! name=prod-*          every object must have such a `name`
//! labels.env!=test     none may have that label
//! zone:name=example    zones must have that name; the objects in other zones are left out with them
//! ```
//!
//! Of several `=` conditions on one attribute, one must hold. All other conditions must hold together.

use crate::diagnostic::nearest;
use crate::files::Problem;
use crate::model::{AttributeMap, Kind, Presence, Provider};
use crate::source::glob;
use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;
use tfsdk_testing::Value;

/// `[TYPE:]ATTRIBUTE=PATTERN`, or the same with `!=`.
#[derive(Clone, Debug)]
pub struct Condition {
    type_name: Option<String>,
    /// A dotted path, which may end in the key of a map.
    attribute: String,
    is_negated: bool,
    pattern: String,
}

impl FromStr for Condition {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const HELP: &str = "write it as `name=prod-*`, `name!=test` or `TYPE:name=prod`";
        let (left, pattern) = text.split_once('=').ok_or(HELP)?;
        let subject = left.trim_end_matches('!').trim();
        // After a dot, a colon belongs to a key, as in `tags.aws:team`.
        let qualified = subject
            .split_once(':')
            .filter(|(start, _)| !start.contains('.'));
        let attribute = qualified.map_or(subject, |(_, attribute)| attribute);
        if attribute.is_empty() {
            return Err(HELP);
        }
        Ok(Self {
            type_name: qualified.map(|(type_name, _)| type_name.to_owned()),
            attribute: attribute.to_owned(),
            is_negated: left.ends_with('!'),
            pattern: pattern.to_owned(),
        })
    }
}

impl Condition {
    /// Whether one of the attribute's values has the pattern. An empty pattern also stands for no value.
    fn matches(&self, state: &Value) -> bool {
        let texts = texts(state, &self.attribute);
        match texts.is_empty() {
            true => self.pattern.is_empty(),
            false => texts.iter().any(|text| glob::text(&self.pattern, text)),
        }
    }

    /// Whether an element of the list shows the attribute's value. Lists abbreviate collections, and some have `""`,
    /// `0` or `false` for what they omit.
    fn is_shown_in(&self, listed: &Value) -> bool {
        let texts = texts(listed, &self.attribute);
        let is_value = matches!(&texts[..], [text] if !["", "0", "false"].contains(&text.as_str()));
        is_value && !passes_list(listed, &self.attribute)
    }

    fn applies_to(&self, type_name: &str) -> bool {
        self.type_name.as_deref().is_none_or(|own| own == type_name)
    }
}

/// What the conditions decide for one object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Selected,
    LeftOut,
    /// A condition that names its type fails, so the objects below it are left out too.
    LeftOutWithChildren,
}

/// Conditions whose types and attributes exist.
pub struct Conditions(Vec<Condition>);

impl Conditions {
    pub fn new(
        model: &Provider,
        wanted: &BTreeSet<&str>,
        all: &[Condition],
    ) -> Result<Self, Problem> {
        let mut all = all.to_vec();
        for condition in &mut all {
            let named = condition
                .type_name
                .as_deref()
                .map(|name| super::resolve(model, name))
                .transpose()?;
            condition.type_name = named.map(str::to_owned);
            let types =
                named.map_or_else(|| Vec::from_iter(wanted.iter().copied()), |name| vec![name]);
            require_attribute(model, &types, &condition.attribute)?;
        }
        Ok(Self(all))
    }

    /// The attribute that every object must match, and that the type with these `attributes` lacks.
    pub fn lacking(&self, attributes: &AttributeMap) -> Option<&str> {
        let of_all = self
            .0
            .iter()
            .filter(|one| one.type_name.is_none() && !one.is_negated);
        of_all
            .map(|one| one.attribute.as_str())
            .find(|path| !has(attributes, path))
    }

    /// Whether a condition names the type.
    pub fn names(&self, type_name: &str) -> bool {
        self.0
            .iter()
            .any(|one| one.type_name.as_deref() == Some(type_name))
    }

    /// Whether a condition applies to the type.
    pub fn select_among(&self, type_name: &str) -> bool {
        self.of(type_name).next().is_some()
    }

    /// Whether a condition on the type looks into the collection at `address`.
    pub fn look_into(&self, type_name: &str, address: &str) -> bool {
        let mut rests = self
            .of(type_name)
            .filter_map(|condition| condition.attribute.strip_prefix(address));
        rests.any(|rest| rest.is_empty() || rest.starts_with('.'))
    }

    pub fn verdict(&self, type_name: &str, state: &Value) -> Verdict {
        self.verdict_by(type_name, state, |_| true)
    }

    /// The verdict, if the object's element of the list rules it out, so that it need not be read.
    pub fn exclusion(&self, type_name: &str, listed: &Value) -> Option<Verdict> {
        match self.verdict_by(type_name, listed, |condition| condition.is_shown_in(listed)) {
            Verdict::Selected => None,
            // Only the read may show whether its children are left out too.
            Verdict::LeftOut if self.names(type_name) => None,
            verdict => Some(verdict),
        }
    }

    /// Whether the object's `state` has the values that its element of the list shows.
    pub fn confirm(&self, type_name: &str, listed: &Value, state: &Value) -> bool {
        self.of(type_name)
            .filter(|condition| condition.is_shown_in(listed))
            .all(|Condition { attribute, .. }| texts(listed, attribute) == texts(state, attribute))
    }

    fn of<'a>(&'a self, type_name: &'a str) -> impl Iterator<Item = &'a Condition> {
        let all = self.0.iter();
        all.filter(move |condition| condition.applies_to(type_name))
    }

    /// The verdict of the conditions for which `counts` holds.
    fn verdict_by(
        &self,
        type_name: &str,
        state: &Value,
        counts: impl Fn(&Condition) -> bool,
    ) -> Verdict {
        let counted = self.of(type_name).filter(|condition| counts(condition));
        let (of_type, of_all): (Vec<_>, Vec<_>) =
            counted.partition(|condition| condition.type_name.is_some());
        if !hold(&of_type, state) {
            Verdict::LeftOutWithChildren
        } else if !hold(&of_all, state) {
            Verdict::LeftOut
        } else {
            Verdict::Selected
        }
    }
}

fn hold(conditions: &[&Condition], state: &Value) -> bool {
    let (negated, others): (Vec<&Condition>, Vec<_>) = conditions
        .iter()
        .partition(|condition| condition.is_negated);
    let has_match = |attribute: &str| {
        others
            .iter()
            .any(|other| other.attribute == attribute && other.matches(state))
    };
    others.iter().all(|other| has_match(&other.attribute))
        && !negated.iter().any(|condition| condition.matches(state))
}

fn require_attribute(model: &Provider, types: &[&str], path: &str) -> Result<(), Problem> {
    let mut all = types.iter().map(|name| &model.resources[*name].attributes);
    let names = BTreeSet::from_iter(all.clone().flat_map(|one| one.keys()).map(String::as_str));
    if all.any(|attributes| has(attributes, path)) {
        return Ok(());
    }
    let first = path.split('.').next().unwrap_or(path);
    let help = if names.contains(first) {
        format!(
            "name a single value, with a dot before each member or key, as in `{first}.NAME`; `gen explain TYPE` lists them"
        )
    } else if let Some(name) = nearest(names, first) {
        format!("did you mean `{name}`?")
    } else {
        "`gen explain TYPE` lists the attributes".to_owned()
    };
    let sentence =
        format!("`--where` names `{path}`, but no selected resource type has such a value");
    Err(Problem { sentence, help })
}

/// Whether `path` may lead to a scalar, or to a list of them.
fn has(attributes: &AttributeMap, path: &str) -> bool {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let Some(attribute) = attributes
        .get(name)
        .filter(|one| one.presence != Presence::Constant)
    else {
        return false;
    };
    match (&attribute.kind, attribute.kind.object()) {
        (Kind::Dynamic, _) => true,
        (Kind::Map(_), _) => !rest.is_empty(),
        (_, Some(members)) => has(members, rest),
        (_, None) => rest.is_empty(),
    }
}

/// The scalars at `path`, in all elements of the lists on the way.
fn texts(value: &Value, path: &str) -> Vec<String> {
    match value {
        Value::Dynamic(inner) => texts(&inner.1, path),
        Value::List(all) | Value::Set(all) => all.iter().flat_map(|one| texts(one, path)).collect(),
        Value::Map(all) | Value::Object(all) => {
            step(all, path).map_or_else(Vec::new, |(member, rest)| texts(member, rest))
        }
        Value::String(text) if path.is_empty() => vec![text.clone()],
        Value::Bool(_) | Value::Number(_) if path.is_empty() => vec![value.to_string()],
        _ => Vec::new(),
    }
}

/// Whether there is a list or a set on the way to `path`.
fn passes_list(value: &Value, path: &str) -> bool {
    match value {
        Value::Dynamic(inner) => passes_list(&inner.1, path),
        Value::List(_) | Value::Set(_) => true,
        Value::Map(all) | Value::Object(all) => {
            step(all, path).is_some_and(|(member, rest)| passes_list(member, rest))
        }
        _ => false,
    }
}

/// The member with which `path` begins, and the rest of the path.
fn step<'v, 'p>(
    members: &'v BTreeMap<String, Value>,
    path: &'p str,
) -> Option<(&'v Value, &'p str)> {
    // A key may have dots, as `app.kubernetes.io/name` has.
    if let Some(member) = members.get(path) {
        return Some((member, ""));
    }
    let (name, rest) = path.split_once('.')?;
    Some((members.get(name)?, rest))
}
