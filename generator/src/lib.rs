//! Turns an OpenAPI document, and a mapping file if there is one, into a Terraform provider.
//!
//! Modules in order; each may use only what stands to its left:
//! source, diagnostic, naming ▸ model ▸ openapi | mapping ▸ infer ▸ lower ▸ check ▸ replay | view ▸
//! evolve | report | declared ▸ inputs | draft | lifecycle ▸ files ▸ render | adopt ▸ cli

pub mod adopt;
pub mod check;
pub mod cli;
pub mod declared;
pub mod diagnostic;
pub mod draft;
pub mod evolve;
pub mod files;
pub mod infer;
mod inputs;
pub mod lifecycle;
pub mod lower;
pub mod mapping;
pub mod model;
pub mod naming;
pub mod openapi;
pub mod render;
pub mod replay;
pub mod report;
pub mod source;
pub mod view;

pub use inputs::{Inputs, load};

use diagnostic::{Sink, Stopped};
use files::{FileSet, Problem};
use source::Sources;

/// From text to the model: what the provider is.
///
/// The sources come back with all files that references led to, so that messages can show them; the
/// documents are text alone then.
pub fn understand(
    sources: Sources,
    inputs: &Inputs,
    sink: &mut Sink,
) -> (Sources, Result<model::Provider, Stopped>) {
    understand_with(sources, inputs, sink, |_, _| {})
}

/// Like [`understand`], and shows the API to `inspect` before it is freed.
pub fn understand_with(
    sources: Sources,
    inputs: &Inputs,
    sink: &mut Sink,
    inspect: impl FnOnce(&openapi::Api, &mapping::Mapping),
) -> (Sources, Result<model::Provider, Stopped>) {
    let (api, mapping) = match load(sources, inputs, sink) {
        Ok(loaded) => loaded,
        Err(sources) => return (*sources, Err(Stopped)),
    };
    inspect(&api, &mapping);
    let previous = inputs.lock.previous();
    let lowered = lower::lower_after(previous, &api, &mapping, &inputs.fallback_name, sink);
    // Sharing objects needs the room that the documents' trees take.
    let documents = api.documents.clone();
    let mut sources = api.into_sources();
    sources.forget_trees(&documents);
    (sources, complete(lowered, &mapping, inputs, sink))
}

fn complete(
    (mut model, known): (model::Provider, model::Known),
    mapping: &mapping::Mapping,
    inputs: &Inputs,
    sink: &mut Sink,
) -> Result<model::Provider, Stopped> {
    model.share(known);
    evolve::record(&mut model, mapping, &inputs.lock, sink);
    let document = inputs.document;
    check::check(&model, check::Origins { mapping, document }, sink);
    sink.stop_if_errors().map(|()| model)
}

/// From the model to text: all files of the crate but [`openapi::test_document`], in memory.
///
/// # Errors
/// A mistake of ours.
pub fn generate(model: &model::Provider, sdk: &view::Sdk) -> Result<FileSet, Problem> {
    let mut files = FileSet::default();
    render::render(model, sdk, &files::Handwritten::default(), &mut files)?;
    Ok(files)
}

/// Like [`understand`], and keeps the API and the mapping for reports.
pub fn analyse(
    sources: Sources,
    inputs: &Inputs,
    sink: &mut Sink,
) -> (Sources, Result<report::Analysis, Stopped>) {
    let (api, mapping) = match load(sources, inputs, sink) {
        Ok(loaded) => loaded,
        Err(sources) => return (*sources, Err(Stopped)),
    };
    let previous = inputs.lock.previous();
    let lowered = lower::lower_after(previous, &api, &mapping, &inputs.fallback_name, sink);
    let model = complete(lowered, &mapping, inputs, sink);
    (
        api.sources.clone(),
        model.map(|model| report::Analysis::new(api, mapping, model)),
    )
}
