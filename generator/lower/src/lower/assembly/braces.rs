//! Handles the texts in braces in requests: respells placeholders with Terraform names, and reports misspelled ones.

use crate::check::placeholder_path::{respelled, selected};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::body::template;
use crate::mapping::{Mapping, OperationMapping};
use crate::model::{Argument, AttributeMap, Operation, Provider};
use crate::naming;
use tfsdk_conventions::placeholder;

/// Reports constants that look like placeholders but would be sent literally.
pub fn report(mapping: &Mapping, provider: &Provider, sink: &mut Sink) {
    let is_attribute = |name: &str| {
        let mut resources = provider.resources.values();
        resources.any(|one| one.attributes.contains_key(name))
    };
    for entry in mapping.calls() {
        for (key, text) in constants(entry) {
            let diagnostic = if is_path_in_braces(&text) {
                let severity = match resembles_attribute(&text, entry, provider) {
                    true => Diagnostic::error,
                    false => Diagnostic::note,
                };
                let message =
                    format!("`{text}` is no valid placeholder, and would be sent as text");
                severity(Code::MappingValue, message).help(misspelling_help(&text))
            } else if embedded(&text).any(|path| path.split('.').next().is_some_and(is_attribute)) {
                let message = format!(
                    "`{text}` is sent as text: a placeholder must be a whole string, without spaces"
                );
                Diagnostic::warning(Code::MappingValue, message)
                    .help("to build a string from attributes, use a `before_request` hook or another argument")
            } else {
                continue;
            };
            sink.push(diagnostic.at(&entry.position.child(key), ""));
        }
    }
}

/// The strings of a request that are not placeholders, each with its mapping key.
fn constants(entry: &OperationMapping) -> Vec<(&'static str, String)> {
    let parameters = [
        ("query", &entry.query),
        ("headers", &entry.headers),
        ("cookies", &entry.cookies),
    ];
    let parameters = parameters
        .into_iter()
        .flat_map(|(key, all)| all.values().map(move |text| (key, text.as_str())));
    let body = template::parse(entry).unwrap_or_default();
    let in_body = template::strings(&body)
        .into_iter()
        .map(|(_, text)| ("body", text));
    let all = parameters.chain(in_body).filter(|(key, text)| match *key {
        "body" => placeholder::address(text).is_none(),
        _ => placeholder::address(text.trim_start_matches('\\')).is_none(),
    });
    all.map(|(key, text)| (key, text.to_owned())).collect()
}

/// Whether `text` is just a path in braces, and not a GUID (hyphens in the first step), JSON or GraphQL.
fn is_path_in_braces(text: &str) -> bool {
    let Some(path) = text
        .strip_prefix('{')
        .and_then(|rest| rest.strip_suffix('}'))
    else {
        return false;
    };
    let name = path
        .trim_start_matches('/')
        .split(['.', '/', '['])
        .next()
        .unwrap_or_default();
    name.starts_with(char::is_alphabetic)
        && !name.contains('-')
        && path
            .chars()
            .all(|one| one.is_alphanumeric() || "_-.*/~[]".contains(one))
}

/// Whether the path in braces begins with an attribute of the type that `entry` belongs to, in any spelling. Otherwise
/// it is probably for the server to fill in, as `{Hostname}` is.
fn resembles_attribute(text: &str, entry: &OperationMapping, provider: &Provider) -> bool {
    let first = text
        .trim_start_matches(['{', '/'])
        .split(['.', '/', '[', '}'])
        .next();
    let first = naming::fold(first.unwrap_or_default());
    let owner = entry.position.pointer.segments().nth(1).unwrap_or_default();
    let resources = provider
        .resources
        .iter()
        .map(|(name, one)| (name, &*one.attributes));
    let sources = provider
        .data_sources
        .iter()
        .map(|(name, one)| (name, &one.arguments));
    let actions = provider
        .actions
        .iter()
        .map(|(name, one)| (name, &*one.arguments));
    let ephemeral = provider
        .ephemeral
        .iter()
        .map(|(name, one)| (name, &*one.attributes));
    let all = resources.chain(sources).chain(actions).chain(ephemeral);
    all.filter(|(type_name, _)| provider.entry_of(type_name) == owner)
        .flat_map(|(_, attributes)| attributes.iter())
        .any(|(name, one)| naming::fold(name) == first || naming::fold(&one.wire) == first)
}

fn misspelling_help(text: &str) -> String {
    let (name, rest) = text.split_at(text.find(['.', '}']).unwrap_or(text.len()));
    let respelled = naming::property(name).map(|name| format!("{{{name}{rest}"));
    match respelled.ok().filter(|one| placeholder::address(one).is_some() && !name.contains(['/', '['])) {
        Some(respelled) => format!("a placeholder has Terraform's names: write `\"{respelled}\"`"),
        None => "begin with an attribute's name; each further step is a name, an index or `*`, without dots or slashes".to_owned(),
    }
}

/// The paths of the placeholders in a longer string. Double braces belong to the server's own templates.
fn embedded(text: &str) -> impl Iterator<Item = &str> {
    let starts = text.match_indices('{').filter(|_| !text.contains("{{"));
    let inner = starts.filter_map(|(start, _)| Some(text[start + 1..].split_once('}')?.0.trim()));
    inner.filter(|path| placeholder::address(&format!("{{{path}}}")).is_some())
}

/// Respells each placeholder with Terraform names, and turns one of `texts_in_braces` that names no attribute into a
/// constant.
pub fn respell(provider: &mut Provider, mapping: &Mapping) {
    let mut paths = mapping
        .calls()
        .flat_map(|own| own.placeholders().chain(own.named()));
    if paths.any(|path| path.contains('.')) {
        each_call(provider, |call, attributes| {
            call.rename_attributes(&|path| respelled(path, attributes))
        });
    }
    let texts = Vec::from_iter(mapping.calls().flat_map(|own| &own.texts_in_braces));
    if texts.is_empty() {
        return;
    }
    each_call(provider, |call, attributes| {
        for argument in call.arguments_mut() {
            if let Argument::Attribute(name) = argument
                && texts.contains(&&*name)
                && attributes.find(name).is_none()
                && selected(name, attributes).is_err()
            {
                *argument = Argument::Constant(format!("{{{name}}}"));
            }
        }
    });
}

fn each_call(provider: &mut Provider, visit: impl Fn(&mut Operation, &AttributeMap)) {
    for resource in provider.resources.values_mut() {
        let own = &mut resource.operations;
        let steps = [
            &mut own.read,
            &mut own.update,
            &mut own.delete,
            &mut own.list,
            &mut resource.find,
        ]
        .into_iter()
        .flatten();
        for call in steps
            .chain([&mut own.create])
            .chain(own.then.iter_mut().map(|then| &mut then.call))
        {
            visit(call, &resource.attributes);
        }
    }
    for source in provider.data_sources.values_mut() {
        for call in source
            .search
            .iter_mut()
            .map(|search| &mut search.list)
            .chain([&mut source.read])
        {
            visit(call, &source.arguments);
        }
    }
    for action in provider.actions.values_mut() {
        visit(&mut action.call, &action.arguments);
    }
    for one in provider.ephemeral.values_mut() {
        for call in one
            .renew
            .iter_mut()
            .chain(&mut one.close)
            .chain([&mut one.open])
        {
            visit(call, &one.attributes);
        }
    }
}
