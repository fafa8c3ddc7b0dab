//! What `gen-review` needs in order to put the document beside a finished model, and to find its faults.

use crate::diagnostic::{Diagnostic, Sink};
use crate::model::{Provider, Resource};
use crate::report::Analysis;
use crate::{lower, lower_warned, mapping};
use std::collections::BTreeSet;

pub mod doubts {
    pub use crate::lower::lint::{names_key, settings_of};
}

pub mod audit {
    pub use crate::audit::*;
}

pub mod fit {
    pub use crate::fit::*;
}

pub mod lexicon {
    pub use crate::lexicon::{
        deletion, first_sentence, has_phrase, last_word, secrets, sentences, split, states, writes,
    };
}

pub use crate::lower::attribute::unordered::seems_ordered;
pub use crate::lower::decided::{is_replaced_by_mapping, is_shown_by_mapping};
pub use crate::lower::lint::unused_operations::IGNORED;

pub mod tasks {
    pub use crate::infer::long_running::tasks::{Task, find};
}

pub mod warned {
    pub use crate::warned::{Fault, NO_DELETE, NO_READ, Warned, of_diagnostic};
}

/// The diagnostics about single types, also those that the mapping dismisses.
pub fn diagnostics(analysis: &Analysis) -> &[Diagnostic] {
    &analysis.warned
}

/// Tries mapping lines on a finished model: lowers the resources `names` again, with the entries, rules, parameters and tasks of
/// the mapping in `file` on top of the user's. The trial shares only the document, the lock and the proposals with
/// `analysis`. Returns those resources, and the diagnostics about single types.
pub fn lower_amended(
    analysis: &Analysis,
    file: usize,
    names: &BTreeSet<&str>,
    sink: &mut Sink,
) -> (Provider, Vec<Diagnostic>) {
    let added = mapping::read(&analysis.api.sources, file, sink);
    let mut mapping = analysis.mapping.clone();
    mapping.add_default_waits(&added);
    mapping.resources.extend(added.resources);
    mapping.rules.extend(added.rules);
    mapping.parameters.extend(added.parameters);
    let only = Some(lower::Part::resources(names, &analysis.proposed));
    let ((model, _), warned) = lower_warned(only, &analysis.api, &mapping, &analysis.inputs, sink);
    (model, warned)
}

/// A model with only the resource that the candidate `name` would be if the mapping listed it. `None` if that fails.
pub fn with_candidate(analysis: &Analysis, name: &str) -> Option<Provider> {
    let candidate = analysis.model.candidates.get(name)?;
    let (sources, sink) = (&analysis.api.sources, &mut Sink::default());
    let text = lower::confirming_line(name, candidate)?.line();
    let file = sources.add("candidate.yaml".as_ref(), text).ok()?;
    let (model, _) = lower_amended(analysis, file, &[name].into(), sink);
    (!sink.has_errors()).then_some(model)
}

/// Whether a resource from such a trial passes the checks of the model.
pub fn is_sound(resource: &Resource) -> bool {
    crate::check::is_sound(resource)
}
