//! Lists the parts of a write's response that may be tasks, each with its [`Evidence`].
//!
//! ```text
//! {"server": {…}, "action": {"id": 7}}    `action`, by its name
//! {"taskId": 7}                           the response, by the name of its id
//! {"id": 7, "state": "running"}           the response, by its shape
//! ```

use super::schemas::{id_of, is_part_of, task_noun_in};
use crate::infer::flat;
use crate::infer::long_running::outcomes::Outcomes;
use crate::infer::wording::has_status;
use crate::naming::{fold, singular};
use crate::openapi::{Api, Operation, Schema, Shape};
use std::collections::VecDeque;
use std::rc::Rc;
use tfsdk_conventions::status::TASK_NOUNS;

/// Nothing inside an object at this depth is a candidate.
const DEEPEST: usize = 2;

pub struct Candidate {
    /// Its property path, with `*` for the elements of a list; empty for the whole response.
    pub path: Vec<String>,
    pub schema: Rc<Schema>,
    pub evidence: Evidence,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Evidence {
    /// The response has an id such as `taskId`, which the written object lacks.
    TaskId,
    /// Its property is named like a task.
    Name,
    /// It only looks like a task.
    Shape,
}

impl Candidate {
    fn by_shape(path: Vec<String>, schema: Rc<Schema>) -> Self {
        Self {
            path,
            schema,
            evidence: Evidence::Shape,
        }
    }

    /// Whether the write evidently starts it, so that it is a task even if users can start others.
    pub fn is_evident(&self) -> bool {
        self.evidence != Evidence::Shape
    }

    /// `job` for an evident task whose id is `jobId`.
    pub fn noun_of_evident_id(&self) -> Option<&'static str> {
        if !self.is_evident() {
            return None;
        }
        task_noun_in(id_of(&self.schema)?)
    }

    /// `action` for the property `action`, and for an element of `actions`.
    pub fn noun_of_name(&self) -> Option<String> {
        let name = self.path.iter().rfind(|step| *step != "*")?;
        Some(singular(&fold(name))).filter(|noun| TASK_NOUNS.contains(&noun.as_str()))
    }

    fn may_be_task(&self, api: &Api, object: &Schema) -> bool {
        if id_of(&self.schema).is_none() {
            return false;
        }
        if self.noun_of_name().is_some() {
            return true;
        }
        Outcomes::of(api, &self.schema).is_some() && !is_part_of(&self.schema, object)
    }

    /// Whether it is the written object in an envelope, as in `{"server": {…}}`.
    fn is_wrapped(&self, object: &Schema) -> bool {
        !self.path.is_empty() && !object.properties().is_empty() && is_part_of(object, &self.schema)
    }

    /// Its objects and lists of objects, except those that the written `object` has too.
    fn children(&self, api: &Api, object: &Schema) -> Vec<Self> {
        let mut children = Vec::new();
        for property in self.schema.properties() {
            if object.property(&property.name).is_some() {
                continue;
            }
            let mut path = self.path.clone();
            path.push(property.name.clone());
            let mut schema = flat(api, &property.schema);
            if let Shape::Array(Some(element)) = &schema.shape {
                path.push("*".to_owned());
                schema = flat(api, element);
            }
            if !schema.properties().is_empty() {
                children.push(Self::by_shape(path, schema));
            }
        }
        children
    }
}

/// The candidates in the `response` of `call`, which writes `object`.
pub fn of(api: &Api, call: &Operation, response: &Rc<Schema>, object: &Schema) -> Vec<Candidate> {
    let mut candidates = objects_in(api, response, object);
    candidates.retain(|candidate| candidate.may_be_task(api, object));

    // Beside an id, a `job` may be what the object belongs to.
    let may_start_task = has_status(call, "202") || response.property("id").is_none();
    if !may_start_task {
        return candidates;
    }
    for candidate in &mut candidates {
        if candidate.noun_of_name().is_some() {
            candidate.evidence = Evidence::Name;
        }
    }
    let is_task_id = |id: &str| task_noun_in(id).is_some() && object.property(id).is_none();
    if id_of(response).is_some_and(is_task_id) {
        let whole = Candidate {
            path: Vec::new(),
            schema: response.clone(),
            evidence: Evidence::TaskId,
        };
        match candidates.first_mut() {
            Some(first) if first.path.is_empty() => *first = whole,
            _ => candidates.push(whole),
        }
    }
    candidates
}

/// The response and the objects in it, outer ones first.
fn objects_in(api: &Api, response: &Rc<Schema>, object: &Schema) -> Vec<Candidate> {
    let mut pending = VecDeque::from([Candidate::by_shape(Vec::new(), response.clone())]);
    let mut objects = Vec::new();
    while let Some(outer) = pending.pop_front() {
        if outer.path.len() < DEEPEST && !outer.is_wrapped(object) {
            pending.extend(outer.children(api, object));
        }
        objects.push(outer);
    }
    objects
}
