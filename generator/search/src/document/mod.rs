//! Reads from the OpenAPI document which operations may create an object, and which may read, update and delete it.
//!
//! This decides only what is safe to try, and in which order; the server's responses decide what is right. Names are
//! compared *folded*: in lower case and without separators.

mod binding;
mod candidates;
mod family;
pub mod field;
mod grouping;
mod input;
#[cfg(test)]
mod tests;
mod wording;
pub mod words;

pub use family::Family;
pub use grouping::families;
pub use input::{BODY, Input, Kind, PATH, QUERY, shown};

use crate::tree::Steps;
use gen_input::openapi::Method;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk_conventions::fold;
use wording::Wording;

/// An operation of the document, with its inputs, response values and verb.
#[derive(Clone, Debug)]
pub struct Operation {
    /// Its index among the API's operations.
    pub index: usize,
    pub method: Method,
    pub path: String,
    /// The media type of the request body, if there is one.
    pub media_type: Option<String>,
    pub(crate) inputs: Vec<Input>,
    /// The positions in `inputs`, by their name.
    by_name: BTreeMap<String, Vec<usize>>,
    /// The values in its response.
    returned: Arc<[Input]>,
    wording: Wording,
    main_object: Steps,
    has_named_object: bool,
}

impl Operation {
    /// `POST /pets`
    pub fn call(&self) -> String {
        format!("{} {}", self.method.as_str(), self.path)
    }

    /// The response value with this folded name; of several, the one with most siblings.
    pub(crate) fn returns(&self, name: &str) -> Option<&Input> {
        let sibling_count = |one: &&Input| {
            let all = self
                .returned
                .iter()
                .filter(|other| other.steps.starts_with(one.parent()));
            all.filter(|other| other.steps.len() <= one.steps.len() + 1)
                .count()
        };
        self.returned
            .iter()
            .filter(|one| one.name == name)
            .max_by_key(sibling_count)
    }

    /// Makes a body property the main object if it is named after the resource and holds half of the body's values,
    /// whatever its siblings. Only the simulation needs this: a real server shows where the object is.
    fn prefer_named_object(&mut self) {
        let is_named = |step: &String| {
            self.wording
                .topic
                .last()
                .is_some_and(|noun| fold(noun) == fold(step))
        };
        let inside = Vec::from_iter(
            self.body()
                .filter(|one| one.parent().get(1).is_some_and(is_named)),
        );
        if let Some(first) = inside
            .first()
            .filter(|_| 2 * inside.len() >= self.body().count())
        {
            (self.main_object, self.has_named_object) = (first.steps[..2].to_vec(), true);
        }
    }

    pub(crate) fn has_response(&self) -> bool {
        !self.returned.is_empty()
    }

    /// The inputs with this folded name.
    fn named(&self, name: &str) -> impl Iterator<Item = &Input> + use<'_> {
        let positions = self.by_name.get(name).into_iter().flatten();
        positions.map(|at| &self.inputs[*at])
    }

    fn has_in_body(&self, name: &str) -> bool {
        self.named(name).any(|one| one.is_in(BODY))
    }

    pub(crate) fn body(&self) -> impl Iterator<Item = &Input> + Clone {
        self.inputs.iter().filter(|one| one.is_in(BODY))
    }

    /// The path of the resource's object in the request: the main object if only scalars lie outside it, as in `{"pet":
    /// {…}, "dry_run": true}`; otherwise the body's root.
    pub(crate) fn content(&self) -> Steps {
        let main_object = self.main_object();
        let is_option =
            |one: &Input| main_object.starts_with(one.parent()) && one.kind != Kind::Other;
        let mut outside = self
            .body()
            .filter(|one| !one.steps.starts_with(&main_object));
        match outside.all(is_option) || self.has_named_object {
            true => main_object,
            false => vec![BODY.to_owned()],
        }
    }

    /// The path of the body's main object: the innermost object that holds at least half of its values.
    pub(crate) fn main_object(&self) -> Steps {
        self.main_object.clone()
    }
}

fn by_name(inputs: &[Input]) -> BTreeMap<String, Vec<usize>> {
    let mut positions = BTreeMap::<_, Vec<_>>::new();
    for (at, input) in inputs.iter().enumerate() {
        positions.entry(input.name.clone()).or_default().push(at);
    }
    positions
}

fn main_object(inputs: &[Input]) -> Steps {
    let mut sizes = BTreeMap::<&[String], usize>::new();
    for one in inputs.iter().filter(|one| one.is_in(BODY)) {
        for end in 1..=one.parent().len() {
            *sizes.entry(&one.steps[..end]).or_default() += 1;
        }
    }
    let all = sizes.values().max().copied().unwrap_or_default();
    let large = sizes.into_iter().filter(|(_, size)| 2 * size >= all);
    let main_object = large
        .map(|(start, _)| start)
        .max_by_key(|start| start.len());
    main_object.map_or_else(|| vec![BODY.to_owned()], <[String]>::to_vec)
}
