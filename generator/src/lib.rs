//! Turns an OpenAPI document, and a mapping file if there is one, into a Terraform provider.
//!
//! Modules in order; each may use only what stands to its left:
//! source, diagnostic, naming ▸ model ▸ openapi | mapping ▸ infer ▸ lower ▸ check ▸ replay | view ▸
//! evolve | report | declared ▸ draft | lifecycle ▸ files ▸ render | adopt ▸ cli

pub mod adopt;
pub mod check;
pub mod cli;
pub mod declared;
pub mod diagnostic;
pub mod draft;
pub mod evolve;
pub mod files;
pub mod infer;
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

use diagnostic::{Sink, Stopped};
use files::{FileSet, Problem};
use source::Sources;

/// What goes into a run. The numbers are those of files in the [`Sources`].
#[derive(Clone, Debug, Default)]
pub struct Inputs {
    pub document: usize,
    /// Documents whose operations are added to those of the first.
    pub more_documents: Vec<usize>,
    /// Overlays of the documents, applied after those that the mapping names.
    pub overlays: Vec<usize>,
    pub mapping: Option<usize>,
    /// Names the provider when neither the mapping nor the document does.
    pub fallback_name: String,
    /// Names the provider whatever the mapping and the document say.
    pub name: Option<String>,
    /// The previous model, whose names are kept and whose states are upgraded.
    pub lock: evolve::Lock,
}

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
    let lowered = lower::lower_after(
        inputs.lock.previous(),
        &api,
        &mapping,
        &inputs.fallback_name,
        sink,
    );
    // Sharing objects needs the room that the documents' trees take.
    let documents = api.documents.clone();
    let mut sources = api.into_sources();
    sources.forget_trees(&documents);
    (sources, complete(lowered, &mapping, inputs, sink))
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
    let lowered = lower::lower_after(
        inputs.lock.previous(),
        &api,
        &mapping,
        &inputs.fallback_name,
        sink,
    );
    let model = complete(lowered, &mapping, inputs, sink);
    (
        api.sources.clone(),
        model.map(|model| report::Analysis::new(api, mapping, model)),
    )
}

/// Reads the mapping, the documents with their overlays, and the lock.
///
/// # Errors
/// The sources, for the messages in `sink`.
pub fn load(
    sources: Sources,
    inputs: &Inputs,
    sink: &mut Sink,
) -> Result<(openapi::Api, mapping::Mapping), Box<Sources>> {
    let mut mapping = match inputs.mapping {
        Some(number) => mapping::read(&sources, number, sink),
        None => mapping::Mapping::default(),
    };
    if inputs.name.is_some() {
        mapping.provider.name.clone_from(&inputs.name);
    }
    let mut documents = vec![inputs.document];
    documents.extend(&inputs.more_documents);
    let prefixes = mapping::add_specs(&sources, &mapping, &mut documents, sink);
    let mut overlays = mapping::overlays(&sources, &mapping, sink);
    overlays.extend(&inputs.overlays);
    let families = mapping.extensions.clone();
    openapi::overlay(&sources, &documents, &overlays, sink);
    let Some(mut api) =
        openapi::load_prefixed(sources.clone(), &documents, &prefixes, families, sink)
    else {
        return Err(Box::new(sources));
    };
    infer::pin_versions(&mut api, mapping.provider.parameters.keys());
    api.envelope = lower::default_envelope(&api, &mapping, sink);
    let name = lower::name(&api, &mapping, &inputs.fallback_name, &mut Sink::default());
    let previous = inputs.lock.open(&name, &api.sources, sink);
    if let Some(previous) = previous {
        mapping
            .provider
            .name
            .get_or_insert_with(|| previous.name.clone());
    }
    match sink.has_errors() {
        true => Err(Box::new(api.into_sources())),
        false => Ok((api, mapping)),
    }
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

/// From the model to text: all files of the crate but [`render::test_document`], in memory.
///
/// # Errors
/// A mistake of ours.
pub fn generate(model: &model::Provider, sdk: &view::Sdk) -> Result<FileSet, Problem> {
    let mut files = FileSet::default();
    render::render(model, sdk, &files::Handwritten::default(), &mut files)?;
    Ok(files)
}
