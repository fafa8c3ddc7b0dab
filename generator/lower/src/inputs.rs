//! Loads a run's inputs: the OpenAPI documents, overlays, the mapping and the lock (the previous `model.yaml`).

use crate::diagnostic::Sink;
use crate::source::Sources;
use crate::{evolve, infer, lower, mapping, openapi};

/// The inputs of a run. The numbers index files in [`Sources`].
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
    (inputs.lock).note_address(mapping.provider.registry.as_deref());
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
    let fallback = &inputs.fallback_name;
    let name = lower::former_names(&api, &mapping, fallback)
        .find(|name| inputs.lock.exists(name))
        .unwrap_or_else(|| lower::name(&api, &mapping, fallback, &mut Sink::default()));
    let previous = inputs.lock.open(&name, &api.sources, sink);
    if let Some(previous) = previous {
        mapping
            .provider
            .name
            .get_or_insert_with(|| previous.name.clone());
        lower::keep_locked_meanings(&mut mapping, previous);
        lower::restore_path_parameters(&mut api, &mapping, previous);
    }
    let mapping_file = api.sources.file(inputs.mapping.unwrap_or(inputs.document));
    mapping.overridden_references =
        mapping::overridden_references(&mapping_file.path, inputs.lock.folder(), &name);
    api.envelope = lower::default_envelope(&api, &mapping, sink);
    let updates_all = inputs.lock.updates.iter().any(String::is_empty);
    let locked = previous.filter(|_| !updates_all);
    infer::keep_slashes(&mut api, locked);
    let is_argument = |name: &str| {
        locked.is_some_and(|model| lower::credential_parameters::has_argument(model, name))
    };
    infer::form_credentials::make_schemes(&mut api, locked);
    infer::credentials::make_schemes(&mut api, &is_argument);
    lower::credential_parameters::withdraw(&mut api, &mapping, previous);
    lower::optional_scopes::infer(&api, &mut mapping, locked);
    lower::restate(&mut api, &mut mapping, &name, sink);
    match sink.has_errors() {
        true => Err(Box::new(api.into_sources())),
        false => Ok((api, mapping)),
    }
}
