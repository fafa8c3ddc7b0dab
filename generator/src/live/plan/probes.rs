//! The changes that a test tries: those of the overrides, and a few arguments of each kind.

use super::values::choices;
use super::{Sampler, arguments};
use crate::live::body::{self, normalised};
use crate::model::{Attribute, Kind, Presence, Returned, Sent, Validator};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

const TEXTS: [&str; 11] = [
    "description",
    "comment",
    "summary",
    "notes",
    "note",
    "displayname",
    "fullname",
    "title",
    "label",
    "location",
    "account",
];
const COLLECTIONS: [&str; 6] = [
    "tags",
    "labels",
    "annotations",
    "metadata",
    "policies",
    "keywords",
];

/// Setting these may affect other objects, reach other hosts, or prevent the deletion.
const RISKY: [&str; 24] = [
    "archiv",
    "default",
    "delet",
    "destroy",
    "force",
    "frozen",
    "global",
    "host",
    "immutable",
    "lock",
    "master",
    "mirror",
    "notif",
    "overwrite",
    "primary",
    "protect",
    "prun",
    "public",
    "purge",
    "readonly",
    "remove",
    "send",
    "server",
    "sync",
];

/// One argument to set, to change outside Terraform, and to remove.
#[derive(Clone, Debug)]
pub struct Probe {
    pub path: String,
    /// In order of preference. The test takes one that the object does not have, and another for drift.
    pub values: Vec<Json>,
    /// Whether it is free text, which no server has a reason to reject.
    pub is_text: bool,
    pub is_given: bool,
    /// Whether a create can set it.
    pub in_create: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Class {
    Text,
    Flag,
    Collection,
    Choice,
    Number,
    Other,
}

impl Class {
    fn of(path: &str, attribute: &Attribute) -> Self {
        let name = normalised(path.rsplit('.').next().unwrap_or(path));
        let has_example = attribute.example.is_some() || choices(attribute).is_some();
        match &attribute.kind {
            Kind::String if choices(attribute).is_some() => Self::Choice,
            Kind::String if TEXTS.contains(&name.as_str()) => Self::Text,
            Kind::Boolean => Self::Flag,
            Kind::Integer | Kind::Number => Self::Number,
            Kind::List(element) | Kind::Set(element) | Kind::Map(element)
                if **element == Kind::String
                    && (has_example || COLLECTIONS.iter().any(|end| name.ends_with(end))) =>
            {
                Self::Collection
            }
            _ => Self::Other,
        }
    }

    /// How many arguments of the class are tried without `--attributes`.
    fn quota(self) -> usize {
        match self {
            Self::Text | Self::Flag => 2,
            Self::Collection | Self::Choice | Self::Number => 1,
            Self::Other => 0,
        }
    }
}

pub fn is_relation(check: &Validator) -> bool {
    matches!(
        check,
        Validator::OnlyWith { .. }
            | Validator::NeededWith { .. }
            | Validator::Requires(_)
            | Validator::ConflictsWith(_)
            | Validator::AtLeastOneOf(_)
            | Validator::ExactlyOneOf(_)
    )
}

pub fn probes(sampler: &Sampler, all: bool) -> Vec<Probe> {
    let recipe = sampler.recipe;
    let mut candidates = arguments(&recipe.resource.attributes, 1);
    candidates.retain(|(path, _)| {
        let is_excluded = ["create", "update"]
            .iter()
            .any(|step| recipe.overrides[step].get(path) == Some(&Json::Null));
        !is_excluded
            && Some(path) != recipe.name.as_ref()
            && !recipe.references.contains_key(path)
            && !recipe.resource.import.contains(path)
            && !recipe
                .resource
                .operations
                .create
                .path_parameters
                .values()
                .any(|one| one == path)
    });
    // An argument keeps its rank when the mapping changes it, so that a fix is tested on it.
    candidates.sort_by_key(|(path, one)| {
        let is_mapped = one
            .reasons
            .iter()
            .any(|reason| reason.rule.contains("mapping"));
        let is_plain = is_mapped || !one.replaces && one.returned == Returned::Always;
        let name = normalised(path);
        (
            Class::of(path, one),
            !is_plain,
            path.contains('.'),
            one.example.is_none() && one.default.is_none() && Class::of(path, one) == Class::Number,
            TEXTS.iter().position(|text| *text == name),
        )
    });
    let mut taken = BTreeMap::<Class, usize>::new();
    let mut probes = Vec::new();
    for (path, attribute) in candidates {
        let class = Class::of(&path, attribute);
        let given = ["update", "create"].map(|step| recipe.overrides[step].get(&path));
        let mut values: Vec<_> = given
            .into_iter()
            .flatten()
            .map(|value| sampler.expand(value))
            .collect();
        let is_given = !values.is_empty();
        let count = taken.entry(class).or_default();
        let is_last_resort = probes.is_empty()
            && matches!(attribute.kind, Kind::List(_) | Kind::Set(_) | Kind::Map(_));
        let is_chosen = !is_given
            && (all || is_last_resort || *count < class.quota())
            && is_safe(sampler, &path, attribute);
        if is_chosen || is_given && class == Class::Flag || is_given && class == Class::Text {
            values.extend(generated(sampler, &path, attribute, class));
        }
        if !values.is_empty() {
            *count += usize::from(!is_given);
            let in_create = attribute.sent != Sent::OnUpdate && !path.contains('.');
            probes.push(Probe {
                path: path.clone(),
                values,
                is_text: class == Class::Text && !path.contains('.'),
                is_given,
                in_create,
            });
        }
    }
    probes
}

fn is_safe(sampler: &Sampler, path: &str, attribute: &Attribute) -> bool {
    let (recipe, name) = (sampler.recipe, normalised(path));
    // A member alone would make its object incomplete, or replace the one in the overrides.
    let is_in_simple_object = path.split_once('.').is_none_or(|(root, _)| {
        let object = recipe
            .attribute(root)
            .filter(|one| !one.is_form() && !one.validators.iter().any(is_relation));
        let members = object.and_then(|one| one.kind.object());
        let is_named_here = recipe
            .name
            .as_ref()
            .is_some_and(|name| name.starts_with(root));
        !recipe.is_overridden(root)
            && members.is_some_and(|all| {
                is_named_here || all.values().all(|one| one.presence != Presence::Required)
            })
    });
    let selects_others = recipe.resource.attributes.values().flat_map(|one| &one.validators).any(|check| {
        matches!(check, Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. } if attribute == path)
    });
    is_in_simple_object
        && !selects_others
        && !matches!(attribute.kind, Kind::Object(_))
        && !attribute.write_only
        && attribute.deprecated.is_empty()
        && attribute.sent != Sent::Never
        && !attribute.validators.iter().any(is_relation)
        && !RISKY.iter().any(|word| name.contains(word))
        && !["id", "ids", "kind", "type", "version", "status", "state"]
            .iter()
            .any(|end| path.rsplit(['.', '_']).next() == Some(end))
        && !path.starts_with("timeouts")
        && path != recipe.resource.protected_by
}

fn generated(sampler: &Sampler, path: &str, attribute: &Attribute, class: Class) -> Vec<Json> {
    let sample = || sampler.sample(path.rsplit('.').next().unwrap_or(path), attribute);
    let (marker, options) = (sampler.marker, choices(attribute).unwrap_or_default());
    match (class, &attribute.kind) {
        (Class::Text, _) => ["second", "outside"]
            .iter()
            .filter_map(|word| sampler.text(path, word))
            .collect(),
        (Class::Flag, _) => vec![true.into(), false.into()],
        (Class::Choice, _) => options
            .iter()
            .filter(|one| !one.is_empty())
            .take(3)
            .map(|one| json!(one))
            .collect(),
        (Class::Number, _) => {
            let first = sample().filter(|one| !body::is_empty(one));
            let next = first
                .as_ref()
                .and_then(Json::as_i64)
                .map(|one| json!(one.saturating_add(1)));
            first.into_iter().chain(next).collect()
        }
        (Class::Collection, Kind::Map(_)) if attribute.validators.is_empty() => ["a", "b"]
            .map(|end| json!({"tfacc": format!("{marker}{end}")}))
            .into(),
        // In descending order, which shows a server that sorts.
        (Class::Collection, Kind::List(_) | Kind::Set(_)) if options.len() > 1 => {
            vec![json!([options[1], options[0]]), json!([options[0]])]
        }
        (Class::Collection, Kind::List(_) | Kind::Set(_))
            if attribute.validators.is_empty() && attribute.example.is_none() =>
        {
            vec![
                json!([format!("{marker}b"), format!("{marker}a")]),
                json!([format!("{marker}c")]),
            ]
        }
        _ => sample().into_iter().collect(),
    }
}
