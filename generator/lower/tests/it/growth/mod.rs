//! A document that only grows, or only respells what no request shows, breaks no provider, brings its additions, and gives a model that the next run keeps.

mod bar;
mod changes;
mod equality;
mod harm;
mod mapping;
mod meaning;
mod origins;
mod paths;
mod reports;
mod respell;
mod rules;
mod shrink;

use crate::model::{AttributeMap, Operation, Presence, Provider, Resource};
use gen_lower::evolve::{Lock, diff};
use gen_lower::{Inputs, understand};
use gen_model::diagnostic::{Severity, Sink};
use gen_model::source::{Sources, to_yaml};
use serde_json::Value;
use shrink::{LACKS, earlier};
use similar::TextDiff;
use std::collections::BTreeSet;
use std::path::Path;

pub(crate) fn model(
    document: &str,
    mapping: &str,
    lock: Option<&Provider>,
) -> Result<Provider, String> {
    let sources = Sources::default();
    let add = |name: &str, text: &str| {
        let added = sources.add(Path::new(name), text.to_owned());
        added.map_err(|error| error.message)
    };
    let inputs = Inputs {
        document: add("openapi.json", document)?,
        mapping: (!mapping.is_empty())
            .then(|| add("mapping.yaml", mapping))
            .transpose()?,
        name: Some("acme".to_owned()),
        lock: lock.cloned().map(Lock::of).unwrap_or_default(),
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    understand(sources, &inputs, &mut sink).1.map_err(|_| {
        let mut errors = sink.diagnostics().iter();
        let first = errors.find(|one| one.severity == Severity::Error);
        first.map(|one| one.message.clone()).unwrap_or_default()
    })
}

/// What is wrong with the regeneration of `old` from the grown `document`.
fn faults(old: &Provider, document: &str, mapping: &str, unlocked: &Provider) -> Vec<String> {
    let new = match model(document, mapping, Some(old)) {
        Ok(new) => new,
        Err(error) => return vec![format!("stops: {error}")],
    };
    let breaking = diff(old, &new).into_iter().filter(|one| one.breaking);
    let mut faults = Vec::from_iter(breaking.map(|one| one.sentence()));
    faults.extend(missing(old, &new, unlocked));
    let texts = [Ok(new.clone()), model(document, mapping, Some(&new))]
        .map(|one| one.and_then(|one| to_yaml(&one)));
    match &texts {
        [first, second] if first == second => {}
        [Ok(first), Ok(second)] => {
            let changes = TextDiff::from_lines(first, second)
                .unified_diff()
                .to_string();
            faults.push(format!("a second run differs: {changes:.900}"));
        }
        [_, second] => faults.push(format!("a second run stops: {:?}", second.as_ref().err())),
    }
    faults
}

/// The new resources and properties of `unlocked` that `new` lacks.
fn missing(old: &Provider, new: &Provider, unlocked: &Provider) -> Vec<String> {
    let is =
        |one: &Operation, other: &Operation| (one.method, &one.path) == (other.method, &other.path);
    let with_create = |model: &Provider, wanted: &Resource| {
        let mut all = model.resources.values();
        let is_it = |one: &&Resource| is(&one.operations.create, &wanted.operations.create);
        let same = Vec::from_iter(all.by_ref().filter(is_it));
        (!same.is_empty()).then(|| {
            let mut found = BTreeSet::new();
            same.iter()
                .for_each(|one| properties(&one.attributes, "", false, &mut found));
            let reads = same[0].operations.read.clone();
            (found, reads, same[0].operations.update.clone())
        })
    };
    let mut missing = Vec::new();
    for (name, resource) in &unlocked.resources {
        let own = &resource.operations;
        let Some((present, read, update)) = with_create(new, resource) else {
            let is_known = old.resources.values().any(|one| {
                let pairs = [
                    (&one.operations.read, &own.read),
                    (&one.operations.delete, &own.delete),
                ];
                pairs
                    .into_iter()
                    .any(|pair| matches!(pair, (Some(one), Some(other)) if is(one, other)))
            });
            missing.extend((!is_known).then(|| format!("the new resource `{name}` is missing")));
            continue;
        };
        // Other operations have other properties, which are not new for that.
        let has_same = |one: &Option<Operation>, other: &Option<Operation>| match (one, other) {
            (Some(one), Some(other)) => {
                is(one, other) && (&one.wraps, &one.unwraps) == (&other.wraps, &other.unwraps)
            }
            (_, other) => other.is_none(),
        };
        if has_same(&read, &own.read) && has_same(&update, &own.update) {
            let mut wanted = BTreeSet::new();
            properties(&resource.attributes, "", true, &mut wanted);
            let covers = |path: &String| {
                present.iter().any(|one| {
                    one == path
                        || one
                            .strip_suffix('*')
                            .is_some_and(|start| path.starts_with(start))
                        || one.starts_with(&format!("{path}/"))
                })
            };
            let lacking = wanted.iter().filter(|path| !covers(path));
            missing.extend(lacking.map(|path| format!("`{name}` lacks the property `{path}`")));
        }
    }
    missing
}

/// The property paths of the attributes, without variants. `/*` stands for all within a JSON value.
fn properties(all: &AttributeMap, outer: &str, only_optional: bool, found: &mut BTreeSet<String>) {
    for attribute in all.values() {
        let path = |place: &str| format!("{outer}/{}", place.trim_start_matches('/'));
        let own = if attribute.inline {
            outer.to_owned()
        } else {
            path(&attribute.wire)
        };
        let is_optional = !matches!(attribute.presence, Presence::Required | Presence::Constant);
        if !attribute.inline && (is_optional || !only_optional) {
            found.insert(own.clone());
            found.extend(
                (!attribute.sent_at.is_empty() && !only_optional).then(|| path(&attribute.sent_at)),
            );
        }
        match attribute.kind.object() {
            Some(members) => properties(members, &own, only_optional, found),
            None if !only_optional && !attribute.inline => drop(found.insert(own + "/*")),
            None => {}
        }
    }
}

/// The faults of each earlier version of a case, and the number of versions that differ and give a provider.
fn grown(case: &Path) -> (Vec<String>, usize) {
    let read = |name| std::fs::read_to_string(case.join(name)).unwrap_or_default();
    let document = serde_yaml::from_str::<serde_yaml::Value>(&read("openapi.yaml")).ok();
    let document: Value = document
        .and_then(|one| serde_json::to_value(one).ok())
        .unwrap_or_default();
    let (text, mapping) = (document.to_string(), read("mapping.yaml"));
    let Ok(unlocked) = model(&text, &mapping, None) else {
        return (Vec::new(), 0);
    };
    let name = case.file_name().unwrap_or_default().to_string_lossy();
    let (mut all, mut pairs) = (Vec::new(), 0);
    for lack in LACKS {
        let before = Some(earlier(&document, lack, 0.25, 1)).filter(|one| *one != document);
        if let Some(old) = before.and_then(|one| model(&one.to_string(), &mapping, None).ok()) {
            pairs += 1;
            let found = faults(&old, &text, &mapping, &unlocked).into_iter();
            all.extend(found.map(|fault| format!("{name} {lack:?}: {fault}")));
        }
    }
    for spelling in respell::ALL {
        let later = Some(respell::later(&document, spelling)).filter(|one| *one != document);
        // A mapping that names an operation id, a schema or a scheme must follow it.
        if let Some(later) = later.filter(|_| !spelling.may_be_in(&mapping)) {
            pairs += 1;
            let found = faults(&unlocked, &later.to_string(), &mapping, &unlocked).into_iter();
            all.extend(found.map(|fault| format!("{name} {spelling:?}: {fault}")));
        }
    }
    (all, pairs)
}

/// The starts of the faults that an addition to a document is known to cause. Each must occur.
const LIMITS: [&str; 8] = [
    // A new summary shows that the create does harm.
    "actions-are-no-creates Words: resource `acme_settlement` was removed",
    "lookups-and-links-are-no-creates Words: resource",
    // A new description shows a secret.
    "described-secrets Words: data source `acme_relay`: `header` is now sensitive",
    "described-secrets Words: resource `acme_relay`: `header` is now sensitive",
    // A new property has the name of a locked attribute, or is inside one whose type is kept.
    "kept-name-steps-on-another Properties: `acme_bed` lacks",
    "a-delete-cascades Properties: resource `acme_queen`: `force_destroy` was removed",
    "reference-with-a-type Choices: `acme_widget` lacks",
    // The provider block follows the document.
    "servers-with-variables Choices:",
];

/// Returns the limits that have occurred.
fn assert_kept(step: usize, least: usize) -> BTreeSet<&'static str> {
    let cases = crate::cases::cases().into_iter().step_by(step);
    let (faults, pairs): (Vec<_>, Vec<usize>) = cases.map(|case| grown(&case)).unzip();
    let limit = |fault: &String| LIMITS.into_iter().find(|start| fault.starts_with(start));
    let (known, others): (Vec<_>, Vec<_>) = faults
        .concat()
        .into_iter()
        .partition(|one| limit(one).is_some());
    assert!(others.is_empty(), "{}", others.join("\n"));
    assert!(pairs.iter().sum::<usize>() >= least, "{pairs:?}");
    known.iter().filter_map(limit).collect()
}

#[test]
fn a_sample_of_the_cases_grows_without_a_break() {
    assert_kept(15, 30);
}

#[test]
fn a_data_source_keeps_its_arguments_and_takes_a_new_scope() {
    let mut cases = crate::cases::cases().into_iter();
    let case = cases.find(|one| one.ends_with("optional-scopes")).unwrap();
    assert_eq!(grown(&case).0, [""; 0]);

    let text = std::fs::read_to_string(case.join("openapi.yaml")).unwrap();
    let document: Value = serde_yaml::from_str(&text).unwrap();
    let mut read_only = document.clone();
    for (path, method) in [("/beds", "post"), ("/beds/{id}", "put")] {
        read_only["paths"][path]
            .as_object_mut()
            .unwrap()
            .remove(method);
    }
    let old = model(&read_only.to_string(), "", None).unwrap();
    let new = model(&document.to_string(), "", Some(&old)).unwrap();
    let bed = &new.data_sources["acme_bed"];
    assert!(!old.parameters.contains_key("x_tenant"));
    assert!(bed.read.query.contains_key("pretty"));
    assert_eq!(bed.from_provider["x_tenant"], "x_tenant");
    assert!(bed.read.headers.contains_key("X-Tenant"));
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn every_case_grows_without_a_break() {
        assert_eq!(assert_kept(1, 600), BTreeSet::from(LIMITS));
    }
}
