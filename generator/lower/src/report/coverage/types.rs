//! Describes the provider's types and their attribute trees for the coverage report.

use crate::model::{Confidence, Doubt, Reason, Reasons};
use crate::report::entity::{Entity, Member, Mode};
use crate::report::summary::Summary;
use serde::Serialize;
use std::collections::HashMap;

#[derive(Debug, Serialize)]
pub struct Type {
    pub address: String,
    pub mode: Mode,
    pub confidence: Option<Confidence>,
    pub doubts: Vec<Doubt>,
    pub reasons: Vec<Reason>,
    pub schema: usize,
}

#[derive(Debug, Serialize)]
pub struct Attribute {
    #[serde(flatten)]
    pub summary: Summary,
    pub reasons: Reasons,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub schema: Option<usize>,
}

pub fn describe(entities: &[Entity<'_>]) -> (Vec<Type>, Vec<Vec<Attribute>>) {
    let mut schemas = Schemas::default();
    let types = entities.iter().map(|entity| Type {
        address: entity.address(),
        mode: entity.mode,
        confidence: entity.confidence(),
        doubts: entity.doubts.to_vec(),
        reasons: entity.reasons.to_vec(),
        schema: schemas.add(entity.attributes()),
    });
    (types.collect(), schemas.all)
}

/// Lists each shared object once: fully expanded, large documents have millions of attributes.
#[derive(Default)]
struct Schemas {
    all: Vec<Vec<Attribute>>,
    known: HashMap<(usize, bool), usize>,
}

impl Schemas {
    fn add(&mut self, members: Vec<Member<'_>>) -> usize {
        let attributes = members.into_iter().map(|member| Attribute {
            summary: Summary::of(member),
            reasons: match member.is_result {
                true => Reasons::default(),
                false => member.attribute.reasons.clone(),
            },
            schema: self.nested(member),
        });
        let attributes = attributes.collect();
        self.all.push(attributes);
        self.all.len() - 1
    }

    fn nested(&mut self, member: Member<'_>) -> Option<usize> {
        let key = (member.attribute.kind.object()?.identity(), member.is_result);
        let known = self.known.get(&key).copied();
        let index = known.unwrap_or_else(|| self.add(member.members()));
        self.known.insert(key, index);
        Some(index)
    }
}
