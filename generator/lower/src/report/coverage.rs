//! Builds the report of `gen coverage`: which operations the provider uses, and why it does not use the others.

mod text;
mod types;

use super::Analysis;
use super::entity::Entity;
use crate::lower::why_held_back;
use crate::model::Candidate;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;
use types::{Attribute, Type};

#[derive(Debug, Serialize)]
pub struct Coverage {
    pub provider: String,
    pub total: Counts,
    pub tags: BTreeMap<String, Counts>,
    pub operations: Vec<Operation>,
    pub types: Vec<Type>,
    /// Resources below the threshold of confidence.
    pub candidates: BTreeMap<String, Candidate>,
    /// The attributes of types and nested objects, which refer to them by index.
    pub schemas: Vec<Vec<Attribute>>,
    /// The report of `gen test --live`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub live: Option<serde_json::Value>,
}

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Counts {
    pub used: usize,
    pub ignored: usize,
    pub unused: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Used,
    /// Left out on purpose.
    Ignored,
    Unused,
}

#[derive(Debug, Serialize)]
pub struct Operation {
    pub method: &'static str,
    pub path: String,
    pub summary: String,
    /// The first tag, so that the counts by tag add up.
    pub tag: String,
    pub status: Status,
    pub used_by: Vec<Use>,
    /// Why it is not used.
    pub reason: String,
}

#[derive(Clone, Debug, Serialize)]
pub struct Use {
    pub address: String,
    pub role: &'static str,
}

impl Coverage {
    pub fn new(analysis: &Analysis) -> Self {
        let entities = Entity::all(&analysis.model);
        let operations = operations(analysis, &entities);
        let (mut total, mut tags) = (Counts::default(), BTreeMap::<String, Counts>::new());
        for operation in &operations {
            total.add(operation.status);
            tags.entry(operation.tag.clone())
                .or_default()
                .add(operation.status);
        }
        let (types, schemas) = types::describe(&entities);
        Self {
            provider: analysis.model.name.clone(),
            total,
            tags,
            operations,
            types,
            candidates: analysis.model.candidates.clone(),
            schemas,
            live: None,
        }
    }
}

impl Coverage {
    /// For each operation, the candidate that would use it.
    pub fn candidates_of_operations(&self) -> Vec<Option<&str>> {
        let all = self.candidates.iter();
        let reasons = all.map(|(name, one)| (why_held_back(name, one), name.as_str()));
        let reasons = Vec::from_iter(reasons);
        let candidate = |operation: &Operation| {
            let found = reasons
                .iter()
                .find(|(reason, _)| operation.reason.ends_with(reason));
            found.map(|(_, name)| *name)
        };
        self.operations.iter().map(candidate).collect()
    }
}

impl Counts {
    fn add(&mut self, status: Status) {
        match status {
            Status::Used => self.used += 1,
            Status::Ignored => self.ignored += 1,
            Status::Unused => self.unused += 1,
        }
    }
}

fn operations(analysis: &Analysis, entities: &[Entity<'_>]) -> Vec<Operation> {
    let mut uses = vec![Vec::new(); analysis.api.operations.len()];
    for entity in entities {
        for (role, call) in &entity.calls {
            for index in analysis.indexes(call) {
                uses[*index].push(Use {
                    address: entity.address(),
                    role,
                });
            }
        }
    }
    let skipped = analysis.model.skipped.iter();
    let skipped: BTreeMap<_, _> = skipped
        .map(|skipped| (&skipped.subject, skipped))
        .into_map();
    let losses = BTreeSet::from_iter(analysis.model.losses());
    let operations = analysis.api.operations.iter().zip(uses);
    operations
        .map(|(operation, used_by)| {
            let (status, reason, used_by) = match skipped.get(&operation.call()) {
                None => (Status::Used, String::new(), used_by),
                Some(why) if losses.contains(why) => {
                    (Status::Unused, why.reason.clone(), Vec::new())
                }
                Some(why) => (Status::Ignored, why.reason.clone(), Vec::new()),
            };
            Operation {
                method: operation.method.as_str(),
                path: operation.path.clone(),
                summary: operation.summary.clone(),
                tag: operation
                    .tags
                    .first()
                    .map_or("(no tag)", String::as_str)
                    .to_owned(),
                status,
                used_by,
                reason,
            }
        })
        .collect()
}
