//! Builds the data sources that the mapping declares under its top-level `data_sources`.

use super::{plural, singular};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::Proposal;
use crate::lower::body::list_response;
use crate::lower::context::{Context, Subject};
use crate::lower::overrides::documentation;
use crate::lower::reference::{lookup, methods, stated_path};
use crate::lower::selection::mapped_resources;
use crate::mapping::ResourceMapping;
use crate::model::Provider;
use crate::naming;
use crate::openapi::Shape;

/// An entry with the operation that it names, as `read` or as `list`.
pub type Named<'a> = (Proposal, &'a ResourceMapping);

/// Resolves each entry's operation, and removes it from the read-only proposals, which would duplicate the data source.
pub fn claim<'a>(
    context: Context<'a>,
    proposals: &mut Vec<Proposal>,
    sink: &mut Sink,
) -> Vec<Named<'a>> {
    let Context { api, mapping, .. } = context;
    let (mut named, mut claimed) = (Vec::new(), Vec::new());
    for (name, entry) in &mapping.data_sources {
        let Some(call) = &entry.read else { continue };
        let Some(index) = lookup::find(api, call, sink) else {
            continue;
        };
        let operation = &api.operations[index];
        let has_list_keys = call.pagination.is_some() || call.unwrap.is_some();
        let is_array = operation
            .success()
            .is_some_and(|one| matches!(api.schema(one).shape, Shape::Array(_)));
        let origin = stated_path::origin(api, index);
        let is_same_operation = |other: usize| other == index || Some(other) == origin;
        let is_list = (has_list_keys
            || is_array
            || !proposals
                .iter()
                .any(|one| one.read.is_some_and(is_same_operation)))
            && list_response::elements(api, operation, Some(call))
                .or_else(|| list_response::values(api, operation, Some(call)))
                .is_some();
        let mut proposal = mapped_resources::empty(name);
        let (verb, slot) = match is_list {
            true => ("list", &mut proposal.list),
            false => ("read", &mut proposal.read),
        };
        *slot = Some(index);
        methods::report(verb, operation, &call.position, sink);
        claimed.push(index);
        if let Some(inferred) = proposals
            .iter()
            .find(|one| one.operations().any(is_same_operation))
        {
            proposal.noun.clone_from(&inferred.noun);
            // An entry with constants in its path replaces the inferred data source only if it has the same name.
            let names = [inferred.name.clone(), naming::plural(&inferred.name)];
            claimed.extend(origin.filter(|_| names.contains(name)));
        }
        named.push((proposal, entry));
    }
    proposals.retain_mut(|one| {
        if one.create.is_some() || mapping.resources.contains_key(&one.name) {
            return true;
        }
        let read = one.read.take_if(|index| claimed.contains(index));
        let list = one.list.take_if(|index| claimed.contains(index));
        read.or(list).is_none() || one.read.or(one.list).is_some()
    });
    named
}

/// Adds the data sources that [`claim`] resolved, and marks their operations in `used`.
pub fn add(
    context: Context<'_>,
    provider: &mut Provider,
    named: &[Named<'_>],
    used: &mut [bool],
    sink: &mut Sink,
) {
    for (proposal, entry) in named {
        let name = &proposal.name;
        let type_name = format!("{}_{name}", provider.name);
        if provider.data_sources.contains_key(&type_name) {
            sink.push(
                Diagnostic::error(Code::NameCollision, format!("data source `{name}` already exists"))
                    .at(&entry.position, "")
                    .help("choose another name, or turn off `data_sources` in the entry of the other one's resource"),
            );
            continue;
        }
        proposal.operations().for_each(|index| used[index] = true);
        let subject = Subject {
            context,
            proposal,
            entry: Some(entry),
        };
        let added = match proposal.read {
            None => plural::add(subject, provider, None, sink),
            Some(read) => singular::add(subject, read, provider, sink),
        };
        match added {
            Ok(()) => documentation::add(provider, name, entry),
            Err(because) => sink.push(
                Diagnostic::error(
                    Code::ResourceIncomplete,
                    format!("`{name}` cannot be a data source: {because}"),
                )
                .at(&entry.position, "")
                .help("name an operation that returns a JSON object or a list"),
            ),
        }
    }
}
