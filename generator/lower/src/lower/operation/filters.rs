//! Turns the query, header and cookie parameters of a data source, action or ephemeral resource into its arguments.

use super::arguments::Parameters;
use super::parameter;
use super::parameter_names::{Names, Owner};
use crate::diagnostic::Sink;
use crate::lower::attribute::undescribed;
use crate::lower::context::Context;
use crate::lower::context::Subject;
use crate::lower::overrides::renaming;
use crate::lower::reference::lookup;
use crate::mapping::{ParameterPlace, Placed, ProviderMapping, ResourceMapping};
use crate::model::{self, Argument, AttributeMap, Presence};
use crate::model::{Attribute, Returned, Sent};
use crate::openapi::{self, Api, Location};
use crate::{infer, naming};
use tfsdk_conventions::placeholder;

/// Adds an argument for each required parameter and each query parameter, except those for pagination, and binds it in
/// `call`.
pub fn add(
    context: Context<'_>,
    operation: &openapi::Operation,
    noun: &str,
    entry: Option<&ResourceMapping>,
    call: &mut model::Operation,
    arguments: &mut AttributeMap,
    sink: &mut Sink,
) {
    let Context { api, mapping, .. } = context;
    let parameters = Parameters {
        api,
        noun,
        mapping,
        entry,
    };
    let wanted = operation.parameters.iter().filter_map(|parameter| {
        let Ok(naming::RootName { name: root, .. }) = naming::root_property(&parameter.name, noun)
        else {
            sink.push(undescribed::parameter(parameter)?);
            return None;
        };
        let is_query = parameter.location == Location::Query;
        let pages = is_pagination(api, operation, call, parameter);
        let needed = is_query || parameter.required || parameters.wants(parameter);
        let constant = || {
            !is_query
                && !parameters.has_default(parameter)
                && parameter::constant(api, parameter).is_some()
        };
        let is_ours = parameter::is_ours(api, parameter) || parameter.location == Location::Path;
        (needed && !pages && !is_ours).then(|| (parameter, root, constant()))
    });
    let wanted: Vec<_> = wanted.collect();
    let named = wanted.iter().filter(|(_, _, constant)| !constant);
    let named = named.map(|(parameter, root, _)| (*parameter, root.clone()));
    let around = (api, &[operation][..], noun);
    let names = Names::of(Owner::DataSource, around, named.collect(), arguments, sink);
    let in_path = call.path_parameters.clone();
    for (parameter, _, is_constant) in wanted {
        if parameter::given(call, parameter).is_some() {
            continue;
        }
        let Some(filled) = parameter::arguments(call, parameter) else {
            continue;
        };
        // A header or cookie with a fixed value is a constant. A query parameter stays a filter.
        if let Some(text) = parameter::constant(api, parameter).filter(|_| is_constant) {
            filled.insert(parameter.name.clone(), Argument::Constant(text));
            continue;
        }
        let Some(given) = names.get(parameter, |wire| in_path.get(wire).cloned()) else {
            continue;
        };
        let name = renaming::renamed(entry, &given);
        let presence = match parameter.required {
            true => Presence::Required,
            false => Presence::Optional,
        };
        let value = arguments.entry(name.to_owned()).or_insert_with(|| {
            let mut value = parameter::attribute(api, parameter, name, presence, None);
            value.sensitive |= is_sensitive(entry, &given);
            value
        });
        let argument = parameter::argument(parameter, name, &value.kind);
        filled.insert(parameter.name.clone(), argument);
    }
    arguments.shrink_to_fit();
}

/// Gives a data source a required string for each attribute that the mapping puts into its request.
pub fn add_stated(subject: Subject<'_>, call: &mut model::Operation, arguments: &mut AttributeMap) {
    let Some(entry) = subject.entry else { return };
    let flat = |name: &str| match arguments.contains_key(name) {
        true => name.to_owned(),
        false => renaming::followed(name, entry).replace('.', "_"),
    };
    call.rename_attributes(&flat);
    for name in call.inputs().chain(placeholder::in_pointer(&call.unwraps)) {
        let is_text = entry.calls().any(|own| own.texts_in_braces.contains(name));
        if !arguments.contains_key(name) && !is_text {
            let argument = Attribute {
                wire: name.to_owned(),
                presence: Presence::Required,
                sent: Sent::Never,
                returned: Returned::Never,
                sensitive: is_sensitive(Some(entry), name),
                ..Attribute::default()
            };
            arguments.insert(name.to_owned(), argument);
        }
    }
}

/// Keeps only those optional arguments that the mapping names, and the scopes.
pub fn keep_named(
    provider: &ProviderMapping,
    names: &[Placed<String>],
    operation: &openapi::Operation,
    call: &mut model::Operation,
    arguments: &mut AttributeMap,
    sink: &mut Sink,
) {
    for name in names
        .iter()
        .filter(|name| !arguments.contains_key(&name.value))
    {
        let message = format!(
            "`{}` has no filter parameter `{}`",
            operation.call(),
            name.value
        );
        let known = arguments.keys().cloned().collect();
        lookup::unmatched(sink, &name.position, message, &name.value, known);
    }
    let places = [
        (&call.query, ParameterPlace::Query),
        (&call.headers, ParameterPlace::Header),
    ];
    let scopes = places.into_iter().flat_map(|(parameters, place)| {
        let scopes = parameters
            .iter()
            .filter(move |(name, _)| provider.default_for(name, place).is_some());
        scopes.filter_map(|(_, argument)| argument.attribute())
    });
    let scopes = Vec::from_iter(scopes);
    arguments.retain(|name, argument| {
        argument.presence == Presence::Required
            || scopes.contains(&name)
            || names.iter().any(|kept| kept.value == *name)
    });
    let kept = |argument: &Argument| {
        let name = argument.attribute();
        name.is_none_or(|name| arguments.contains_key(name))
    };
    for filled in [&mut call.query, &mut call.headers, &mut call.cookies] {
        filled.retain(|_, argument| kept(argument));
    }
}

fn is_pagination(
    api: &Api,
    operation: &openapi::Operation,
    call: &model::Operation,
    parameter: &openapi::Parameter,
) -> bool {
    let used = call.pages_by(&parameter.name);
    used && parameter.location == Location::Query
        || infer::is_page_parameter(api, operation, parameter)
}

/// Whether the mapping marks the argument as sensitive.
pub fn is_sensitive(entry: Option<&ResourceMapping>, name: &str) -> bool {
    entry
        .and_then(|entry| entry.attributes.get(name)?.sensitive)
        .unwrap_or(false)
}
