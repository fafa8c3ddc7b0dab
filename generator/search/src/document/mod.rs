//! What the document says: which operations may create an object, and which may read, update and delete it.
//!
//! This decides what is safe to try, and in which order. The server decides what is right.

mod binding;
mod candidates;
mod family;
mod grouping;
mod input;
#[cfg(test)]
mod tests;
mod wording;

pub use family::Family;
pub use grouping::families;
pub use input::{BODY, Input, Kind, PATH, QUERY, shown};

use crate::tree::Steps;
use gen_input::openapi::Method;
use std::collections::BTreeMap;
use tfsdk_conventions::fold;
use wording::Wording;

/// An operation of the document.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Operation {
    /// Its index among the API's operations.
    pub index: usize,
    pub method: Method,
    pub path: String,
    /// That of its request body, if it has one.
    pub media_type: Option<String>,
    pub(crate) inputs: Vec<Input>,
    /// The values in its response.
    returned: Vec<Input>,
    wording: Wording,
    home: Steps,
    has_named_home: bool,
}

impl Operation {
    /// `POST /pets`
    pub fn call(&self) -> String {
        format!("{} {}", self.method.as_str(), self.path)
    }

    /// The value of this folded name in its response that has most others beside it.
    pub(crate) fn returns(&self, name: &str) -> Option<&Input> {
        let beside = |one: &&Input| {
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
            .max_by_key(beside)
    }

    /// Takes a member that is called like its objects and has half of the body's values for the object, whatever lies
    /// beside it. A server shows where the object is, so only the schemas need this.
    fn take_named_home(&mut self) {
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
            (self.home, self.has_named_home) = (first.steps[..2].to_vec(), true);
        }
    }

    pub(crate) fn has_response(&self) -> bool {
        !self.returned.is_empty()
    }

    pub(crate) fn body(&self) -> impl Iterator<Item = &Input> + Clone {
        self.inputs.iter().filter(|one| one.is_in(BODY))
    }

    /// The home, if only single values stand beside the way to it, so that it may be the object in an envelope.
    pub(crate) fn content(&self) -> Steps {
        let home = self.home();
        let is_option = |one: &Input| home.starts_with(one.parent()) && one.kind != Kind::Other;
        let mut outside = self.body().filter(|one| !one.steps.starts_with(&home));
        match outside.all(is_option) || self.has_named_home {
            true => home,
            false => vec![BODY.to_owned()],
        }
    }

    /// The innermost part of the body that has at least half of its values, which may be an envelope's content.
    pub(crate) fn home(&self) -> Steps {
        self.home.clone()
    }
}

fn home(inputs: &[Input]) -> Steps {
    let mut sizes = BTreeMap::<&[String], usize>::new();
    for one in inputs.iter().filter(|one| one.is_in(BODY)) {
        for end in 1..=one.parent().len() {
            *sizes.entry(&one.steps[..end]).or_default() += 1;
        }
    }
    let all = sizes.values().max().copied().unwrap_or_default();
    let large = sizes.into_iter().filter(|(_, size)| 2 * size >= all);
    let home = large
        .map(|(start, _)| start)
        .max_by_key(|start| start.len());
    home.map_or_else(|| vec![BODY.to_owned()], <[String]>::to_vec)
}
