//! Groups the findings that several resources of a live test share, so that the report shows each once.

use super::{Check, Problem, ResourceReport};
use crate::outcome::Cause;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Finding<'r> {
    /// An argument, and how it fails.
    Failed(&'r str, Cause),
    /// The message of a failure of the whole object.
    Blocked(&'r str),
    /// An argument, and why it is not verified.
    Unverified(&'r str, &'r str),
}

impl<'r> Finding<'r> {
    fn text(&self) -> String {
        match self {
            Self::Failed(path, cause) => format!("failed: `{path}`: {cause}"),
            Self::Blocked(message) => format!("failed: {message}"),
            Self::Unverified(path, reason) => format!("not verified: `{path}`: {reason}"),
        }
    }

    fn of(problem: &'r Problem) -> Self {
        match problem.attribute.as_ref().or(problem.blamed.as_ref()) {
            Some(path) => Self::Failed(path, problem.cause),
            None => Self::Blocked(&problem.detail),
        }
    }
}

/// The findings of two or more resources, each with their names.
pub struct Causes<'r>(BTreeMap<Finding<'r>, BTreeSet<&'r str>>);

impl<'r> Causes<'r> {
    pub fn of(resources: &'r BTreeMap<String, ResourceReport>) -> Self {
        let mut all = BTreeMap::<_, BTreeSet<_>>::new();
        for (name, resource) in resources {
            for finding in findings(resource) {
                all.entry(finding).or_default().insert(name.as_str());
            }
        }
        all.retain(|_, names| names.len() > 1);
        Self(all)
    }

    /// The first resource with the same failure, under which the report has the evidence; `None` for that one itself.
    pub fn shown_under(&self, type_name: &str, problem: &'r Problem) -> Option<&'r str> {
        self.0
            .get(&Finding::of(problem))?
            .first()
            .copied()
            .filter(|first| *first != type_name)
    }

    pub fn has_unverified(&self, path: &str, reason: &str) -> bool {
        self.0.contains_key(&Finding::Unverified(path, reason))
    }

    /// The findings that exactly `count` resources share, `type_name` among them.
    pub fn completed_by(&self, type_name: &str, count: usize) -> Vec<String> {
        let mut lines = Vec::new();
        for (finding, names) in &self.0 {
            if names.len() == count && names.contains(type_name) {
                let names = Vec::from_iter(names.iter().copied()).join(", ");
                lines.push(format!("{} (so far in {names})", finding.text()));
            }
        }
        lines
    }

    /// The finding that blocks the most resources comes first.
    pub fn text(&self) -> String {
        let mut all = Vec::from_iter(&self.0);
        all.order_by_key(|(_, names)| std::cmp::Reverse(names.len()));
        let entries = String::from_iter(all.into_iter().map(|(finding, names)| {
            let what = finding.text();
            let names = Vec::from_iter(names.iter().copied());
            format!(
                "  {} resources: {what}\n    in {}\n",
                names.len(),
                names.join(", ")
            )
        }));
        match entries.is_empty() {
            true => entries,
            false => format!(
                "shared causes; one entry under `rules`, in the overrides or the mapping, can fix each:\n{entries}\n"
            ),
        }
    }
}

fn findings(resource: &ResourceReport) -> impl Iterator<Item = Finding<'_>> {
    let failed = resource.problems().map(|(_, one)| Finding::of(one));
    let open = resource.unverified.iter().filter(|(path, _)| {
        let mut checks = resource
            .arguments
            .get(*path)
            .into_iter()
            .flat_map(BTreeMap::values);
        checks.clone().any(|one| matches!(one, Check::NotTried(_)))
            && !checks.any(|one| matches!(one, Check::Failed(_)))
    });
    failed.chain(open.map(|(path, reason)| Finding::Unverified(path, reason)))
}
