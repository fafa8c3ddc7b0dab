//! The middle of the generator: turns the OpenAPI document and the mapping into a checked model of the provider.
//!
//! [`understand`] runs the pipeline: [`load`] reads the inputs; [`infer`] proposes resources from the document;
//! [`lower`] combines the proposals with the mapping and the *lock* (the previous run's `model.yaml`); [`evolve`] adds
//! state upgrades; and [`check`] validates the result. Nothing after this crate decides by OpenAPI.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What are the inputs of a run? | `inputs` |
//! | Which resources does the document suggest? | `infer`, `lexicon` |
//! | How do they become the model? | `lower`, `old_types` |
//! | Does the model agree with the document? | `audit`, `fit` |
//! | Is the model valid? | `check` |
//! | What has changed since the previous model? | `evolve`, `compare` |
//! | How is a stored model read? | `replay` |
//! | What do `gen explain`, `gen coverage` and `gen review` get? | `report`, `for_review` |
//! | How does a command about one resource spare the others? | `focus` |
//! | Which diagnostics has the mapping dismissed? | `warned` |
//!
//! The generator uses these terms beside those of the manual:
//!
//! | Term | Meaning | Example |
//! | --- | --- | --- |
//! | Lowering | Turning operations and schemas into the model | `POST /pets` and the schema `Pet` become the resource `pet` |
//! | Proposal | The operations that inference groups as one possible resource or data source | `POST /pets` with `GET` and `DELETE /pets/{id}` |
//! | Entry | The mapping's settings for one type or attribute | `pet: {skip: [update]}` under `resources` |
//! | Subject | In lowering, a proposal with its entry. In the audit, a finished resource with its operations | `pet`, while its phases run |
//! | Field | One value with its location and schema in each body. It becomes an attribute | `ownerId` in requests and `owner.id` in responses |
//! | Side | One of those bodies | The update's request |
//! | Occurrence | A field on one side | `owner.id` in the read's response |
//! | Wire | The API's name, location or encoding of a value | `ownerId` for `owner_id`; `1` for `true` |
//! | Address | An attribute's dotted path | `metadata.name` |
//! | Key | The attribute that distinguishes an object from the others of its parent | `id` in `/piers/{pier}/boats/{id}` |
//! | Origin | Where a placeholder's value comes from | The key, a parent, an argument |
//! | Reason | A rule's id and sentence, which the model stores with a decision | `removal.resets`: removing it lets the server choose the value again |
//! | Fact | A reason that later code depends on | `Fact::ServerOwned` |
//! | Topic | The first part of a rule's id | `removal` in `removal.resets` |
//! | Pinned | The names and shapes that the lock keeps | `pet` stays, although inference now names it `animal` |
//! | Noise | A computed attribute that is of no use in Terraform | `href` |
//! | Tag | A property that says what an object is | `"type": "pet"` |

mod audit;
pub mod check;
mod compare;
pub mod evolve;
mod fit;
mod focus;
pub mod for_review;
pub mod infer;
mod inputs;
mod lexicon;
pub mod lower;
mod old_types;
pub mod replay;
pub mod report;
mod warned;

pub use focus::Focus;
pub use inputs::{Inputs, load};
pub use old_types::OldTypes;

use diagnostic::{Sink, Stopped};
use gen_input::{mapping, openapi};
use gen_model::{diagnostic, model, naming, source};
use source::Sources;
use std::rc::Rc;

/// Builds the provider's model from the input files.
///
/// The returned sources include every file that a `$ref` led to, so that diagnostics can quote them. The documents keep
/// only their text, not their parsed trees.
pub fn understand(
    sources: Sources,
    inputs: &Inputs,
    sink: &mut Sink,
) -> (Sources, Result<model::Provider, Stopped>) {
    understand_reviewed(sources, inputs, None, sink, |_, _| {}, |_, _, _| {})
}

/// Like [`understand`], without the types that stay with an `old` provider. It shows the API to `inspect`, and then the
/// lowered model with its diagnostics to `review`, before the API is freed.
pub fn understand_reviewed(
    sources: Sources,
    inputs: &Inputs,
    old: Option<&OldTypes>,
    sink: &mut Sink,
    inspect: impl FnOnce(&openapi::Api, &mapping::Mapping),
    review: impl FnOnce(&openapi::Api, &mapping::Mapping, (&model::Provider, &Sink)),
) -> (Sources, Result<model::Provider, Stopped>) {
    let (api, mut mapping) = match load(sources, inputs, sink) {
        Ok(loaded) => loaded,
        Err(sources) => return (*sources, Err(Stopped)),
    };
    inspect(&api, &mapping);
    let mut lowered = lower_locked(None, &api, &mapping, inputs, sink);
    if let Some(old) = old.filter(|_| !sink.has_errors()) {
        old.remove_from(&mut lowered.0, &mut mapping, sink);
    }
    if !sink.has_errors() {
        review(&api, &mapping, (&lowered.0, &*sink));
    }
    // Free the documents' trees first: deduplicating nested objects needs that memory.
    let documents = api.documents.clone();
    let mut sources = api.into_sources();
    sources.forget_trees(&documents);
    (sources, complete(lowered, &mapping, inputs, sink))
}

/// Lowers all types, or `only` one resource, under the lock, and reports the changes that the lock holds back.
fn lower_locked(
    only: Option<lower::Part<'_>>,
    api: &openapi::Api,
    mapping: &mapping::Mapping,
    inputs: &Inputs,
    sink: &mut Sink,
) -> (model::Provider, model::Known) {
    lower_warned(only, api, mapping, inputs, sink).0
}

/// Like [`lower_locked`], and also returns the diagnostics about single types.
fn lower_warned(
    only: Option<lower::Part<'_>>,
    api: &openapi::Api,
    mapping: &mapping::Mapping,
    inputs: &Inputs,
    sink: &mut Sink,
) -> ((model::Provider, model::Known), Vec<diagnostic::Diagnostic>) {
    let lock = &inputs.lock;
    let previous = lock.previous().map(|model| {
        evolve::offers::check_names(&lock.updates, model, sink);
        lower::Previous {
            model,
            file: Some(lock),
            updates: &lock.updates,
            is_preview: lock.is_preview,
        }
    });
    let lower = |mapping: &mapping::Mapping, sink: &mut Sink| {
        lower::lower_part(only, previous, api, mapping, &inputs.fallback_name, sink)
    };
    let earlier_messages = sink.clone();
    let (mut model, mut known, mut inferred) = lower(mapping, sink);
    let stale = evolve::stale_ignores::find(mapping, lock, sink);
    if !stale.is_empty() {
        let mut reduced = mapping.clone();
        stale.iter().for_each(|one| one.remove_from(&mut reduced));
        *sink = earlier_messages;
        (model, known, inferred) = lower(&reduced, sink);
        stale.iter().for_each(|one| one.report(&mut model, sink));
    }
    let warned = warned::collect(mapping, sink);
    if !sink.has_errors() {
        evolve::offers::report(&model, inferred, mapping, sink);
    }
    ((model, known), warned)
}

/// Deduplicates nested objects, adds state upgrades, and checks the model.
fn complete(
    (mut model, known): (model::Provider, model::Known),
    mapping: &mapping::Mapping,
    inputs: &Inputs,
    sink: &mut Sink,
) -> Result<model::Provider, Stopped> {
    model.share_after(inputs.lock.previous(), known);
    evolve::record(&mut model, mapping, &inputs.lock, sink);
    if !sink.has_errors() {
        evolve::offers::check_declined(&model, mapping, sink);
    }
    let document = inputs.document;
    check::check(&model, check::Origins { mapping, document }, sink);
    sink.stop_if_errors().map(|()| model)
}

/// Like [`understand`], and keeps the API and the mapping for reports.
pub fn analyse(
    sources: Sources,
    inputs: &Inputs,
    sink: &mut Sink,
) -> (Sources, Result<report::Analysis, Stopped>) {
    analyse_with(sources, inputs, None, sink, |_| {})
}

/// Like [`analyse`], and accepts a provider without any types.
pub fn analyse_draft(
    sources: Sources,
    inputs: &Inputs,
    sink: &mut Sink,
) -> (Sources, Result<report::Analysis, Stopped>) {
    analyse_about(sources, inputs, None, sink)
}

/// Like [`analyse_draft`], for a command with a `focus`. It does not look for keys without effect in other types.
pub fn analyse_about(
    sources: Sources,
    inputs: &Inputs,
    focus: Option<Focus<'_>>,
    sink: &mut Sink,
) -> (Sources, Result<report::Analysis, Stopped>) {
    analyse_with(sources, inputs, focus, sink, |sink| {
        sink.regrade(diagnostic::Code::NothingToGenerate, None);
    })
}

/// A checked model, with the fields of an analysis that lowering gives.
struct Lowered {
    model: model::Provider,
    warned: Vec<diagnostic::Diagnostic>,
    partial: Option<report::Partial>,
}

fn analyse_with(
    sources: Sources,
    inputs: &Inputs,
    focus: Option<Focus<'_>>,
    sink: &mut Sink,
    review: impl FnOnce(&mut Sink),
) -> (Sources, Result<report::Analysis, Stopped>) {
    let (api, mut mapping) = match load(sources, inputs, sink) {
        Ok(loaded) => loaded,
        Err(sources) => return (*sources, Err(Stopped)),
    };
    mapping.subjects = focus.map(|focus| focus.names.to_vec());
    let earlier = focus.and_then(|focus| focus.earlier);
    let mut proposed = earlier.map_or_else(Rc::default, |earlier| earlier.proposals_for(&api));
    let of_vicinity = focus
        .and_then(|focus| focus::lower_vicinity(focus, (&api, &mapping), inputs, &proposed, sink));
    let lowered = of_vicinity.ok_or(Stopped).or_else(|_| {
        // A line that is not about an existing resource may change the names of proposals.
        if earlier.is_some() {
            proposed = Rc::default();
        }
        let whole = Some(lower::Part::whole(&proposed));
        let (lowered, warned) = lower_warned(whole, &api, &mapping, inputs, sink);
        review(sink);
        complete(lowered, &mapping, inputs, sink).map(|model| Lowered {
            model,
            warned,
            partial: None,
        })
    });
    let sources = api.sources.clone();
    let analysis = lowered.map(|lowered| {
        let mut analysis = report::Analysis::new(api, mapping, lowered.model);
        analysis.inputs = inputs.clone();
        analysis.warned = lowered.warned;
        analysis.partial = lowered.partial;
        analysis.proposed = proposed;
        analysis
    });
    (sources, analysis)
}

/// Like [`analyse`], for inputs that differ from those of `before` only in the entry of the resource `type_name`.
/// It lowers that resource alone, which is much faster in a large document. `None` if the inputs have an error.
pub fn analyse_again(
    sources: Sources,
    inputs: &Inputs,
    before: &report::Analysis,
    type_name: &str,
    sink: &mut Sink,
) -> Option<report::Analysis> {
    let (api, mapping) = load(sources, inputs, sink).ok()?;
    let proposed = before.proposals_for(&api);
    let names = [before.short(type_name)].into();
    let only = Some(lower::Part::resources(&names, &proposed));
    let ((part, known), warned) = lower_warned(only, &api, &mapping, inputs, sink);
    // A resource that was split off by variant has no entry of its own.
    let lowered = match part.resources.contains_key(type_name) {
        true => {
            let mut model = before.model.clone();
            model.resources.extend(part.resources);
            model.data_sources.extend(part.data_sources);
            // The part lacks the types that it refers to.
            lower::references::renew(&api, &mut model, type_name);
            let lock = (inputs.lock.previous(), &inputs.lock.updates[..]);
            lower::cascades::add(&api, &mapping, lock, &mut model, sink);
            (model, known)
        }
        false => lower_locked(None, &api, &mapping, inputs, sink),
    };
    let model = complete(lowered, &mapping, inputs, sink).ok()?;
    let mut analysis = report::Analysis::new(api, mapping, model);
    analysis.proposed = proposed;
    analysis.inputs = inputs.clone();
    analysis.warned = warned;
    Some(analysis)
}
