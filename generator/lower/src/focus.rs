//! Answers a command about a few resources of a large document without lowering all types.
//!
//! The resources are lowered alone, to learn which operations are near them. Then all passes run on their *vicinity*: the
//! types that use those operations, or that they may refer to. If that gives an error, the caller lowers everything, so
//! errors never depend on it.
//!
//! `lower/assembly/vicinity.rs` chooses those types. A sheet that looks at another type must name its operations in
//! `near_operations` of `gen-review`.

use crate::diagnostic::Sink;
use crate::lower::{self, Part, Proposed, Vicinity};
use crate::mapping::Mapping;
use crate::model::Provider;
use crate::openapi::Api;
use crate::report::{Analysis, Partial};
use crate::{Inputs, Lowered, complete, lower_warned};
use std::collections::BTreeSet;

/// A smaller document is lowered whole, which is as fast.
const FEWEST_OPERATIONS: usize = 100;

/// What a command is about.
#[derive(Clone, Copy)]
pub struct Focus<'a> {
    /// As users write them: `pet`, `acme_pet` or `pet.name`.
    pub names: &'a [String],
    /// The indexes of the operations near the resources of a model. Without it, all types are lowered.
    pub near: Option<fn(&Api, &Provider) -> BTreeSet<usize>>,
    /// An analysis of the same inputs, but for the settings of these resources. It spares the inference.
    pub earlier: Option<&'a Analysis>,
}

/// The model of the vicinity. `None` unless every name is that of a resource, and nothing has an error.
pub(crate) fn lower_vicinity(
    focus: Focus<'_>,
    (api, mapping): (&Api, &Mapping),
    inputs: &Inputs,
    proposed: &Proposed,
    sink: &mut Sink,
) -> Option<Lowered> {
    let near = focus
        .near
        .filter(|_| api.operations.len() >= FEWEST_OPERATIONS)?;
    let provider = lower::name(api, mapping, &inputs.fallback_name, &mut Sink::default());
    let subjects = BTreeSet::from_iter(focus.names.iter().map(|name| short(&provider, name)));
    let has_subjects = |model: &Provider| {
        let mut type_names = subjects.iter().map(|name| format!("{provider}_{name}"));
        type_names.all(|name| model.resources.contains_key(&name))
    };

    let part = Part::resources(&subjects, proposed);
    let ((alone, _), _) = lower_warned(Some(part), api, mapping, inputs, &mut Sink::default());
    if !has_subjects(&alone)
        || lower::cascades::may_reach_other_types(api, &alone, inputs.lock.previous())
    {
        return None;
    }
    let vicinity = Vicinity {
        subjects: subjects.iter().map(|name| (*name).to_owned()).collect(),
        operations: near(api, &alone),
        mentions: lower::references::Mentions::of(api, &alone),
        left_out: Default::default(),
    };

    let mut messages = sink.clone();
    let part = Part::vicinity(&vicinity, proposed);
    let (lowered, warned) = lower_warned(Some(part), api, mapping, inputs, &mut messages);
    let left_out = vicinity.left_out.take();
    let mut remaining = mapping.clone();
    remaining
        .resources
        .retain(|name, _| !left_out.contains(name));
    let model = complete(lowered, &remaining, inputs, &mut messages).ok();
    let model = model.filter(has_subjects)?;
    vicinity.excuse_unmatched(mapping, &mut messages);
    *sink = messages;
    let subjects = subjects.iter().map(|name| format!("{provider}_{name}"));
    let partial = Partial {
        subjects: subjects.collect(),
        left_out,
    };
    Some(Lowered {
        model,
        warned,
        partial: Some(partial),
    })
}

/// `pet` for `acme_pet.name`.
fn short<'a>(provider: &str, name: &'a str) -> &'a str {
    let type_name = name.split('.').next().unwrap_or(name);
    let rest = type_name.strip_prefix(provider);
    rest.and_then(|rest| rest.strip_prefix('_'))
        .unwrap_or(type_name)
}
