//! Resolves a mapping placeholder such as `{spec.ports.0}` to the type of the attribute or part that it selects.

use super::findings::type_words;
use crate::model::{AttributeMap, Kind};
use std::fmt;
use tfsdk_conventions::placeholder::Side;

/// Why a path selects nothing.
pub(crate) enum Unresolved {
    /// There is no such attribute. Holds the list of those that exist.
    NoAttribute(String),
    /// The step that fails, and why.
    Step(String, String),
}

impl fmt::Display for Unresolved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoAttribute(_) => f.write_str("which is not an attribute"),
            Self::Step(step, why) => write!(f, "but `{step}` selects nothing: {why}"),
        }
    }
}

/// `path` with each API property name replaced by its Terraform attribute name.
pub(crate) fn respelled(path: &str, attributes: &AttributeMap) -> String {
    let mut steps = path.split('.');
    let first = steps.next().unwrap_or_default();
    let (mut names, mut kind) = (vec![first], attributes.get(first).map(|one| &one.kind));
    for mut step in steps {
        kind = match kind {
            Some(Kind::List(inner) | Kind::Set(inner) | Kind::Map(inner)) => Some(&**inner),
            Some(Kind::Object(members)) => {
                let mut all = members.iter().filter(|_| !members.contains_key(step));
                step = all
                    .find(|(_, one)| one.wire == step)
                    .map_or(step, |(name, _)| name);
                members.get(step).map(|one| &one.kind)
            }
            _ => None,
        };
        names.push(step);
    }
    names.join(".")
}

/// The type of the value at the dotted `path`.
pub(crate) fn selected(path: &str, attributes: &AttributeMap) -> Result<Kind, Unresolved> {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let lacking = || Unresolved::NoAttribute(listed(attributes));
    match &attributes.get(name).ok_or_else(lacking)?.kind {
        Kind::Object(members) if !rest.is_empty() => selected(rest, members),
        kind => inside(kind, rest),
    }
}

fn inside(kind: &Kind, path: &str) -> Result<Kind, Unresolved> {
    let (step, rest) = path.split_once('.').unwrap_or((path, ""));
    let why = match kind {
        _ if path.is_empty() => return Ok(kind.clone()),
        // The members of a JSON or dynamic value are unknown until run time.
        Kind::Json | Kind::Dynamic if !path.contains('*') => return Ok(Kind::String),
        _ if kind.is_scalar() && Side::strip(&format!(".{path}")).is_empty() => {
            return Ok(kind.clone());
        }
        Kind::List(element) | Kind::Set(element) if step == "*" => {
            return Ok(Kind::List(Box::new(inside(element, rest)?)));
        }
        Kind::List(element) if step.parse::<usize>().is_ok() => return inside(element, rest),
        Kind::Map(value) if step != "*" => return inside(value, rest),
        Kind::Object(members) => match members.get(step) {
            Some(member) => return inside(&member.kind, rest),
            None => format!("the object has {}", listed(members)),
        },
        Kind::List(_) => "a list takes an index or `*`".to_owned(),
        Kind::Set(_) => {
            "a set has no order, so it takes only `*`; for an index, make its `type` a list"
                .to_owned()
        }
        Kind::Map(_) | Kind::Json | Kind::Dynamic => "`*` needs a list or a set".to_owned(),
        scalar => format!("{} has no parts", type_words(scalar)),
    };
    Err(Unresolved::Step(step.to_owned(), why))
}

fn listed(attributes: &AttributeMap) -> String {
    let names = Vec::from_iter(attributes.keys().map(String::as_str));
    format!("`{}`", names.join("`, `"))
}

impl Unresolved {
    pub(super) fn fix(&self) -> Option<String> {
        match self {
            Self::NoAttribute(names) => Some(format!(
                "correct the name, or do not ignore the attribute; available: {names}"
            )),
            Self::Step(..) => None,
        }
    }
}
