//! Decides which arguments and environment variables of an old provider (`--beside`) configure the generated one. Both
//! share one provider block.

use super::OldProvider;
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::mapping::Placed;
use crate::model::Provider;
use crate::provider_schema::{self, Members, Type};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_beside::{Placeholder, Source};

const ENDPOINT: &str = "endpoint";

/// Maps generated provider arguments to the old arguments and variables that give their values: as the mapping says, or
/// else by equal name and type. May also remove the host from the default endpoint of `model`.
pub(super) fn sources(
    old: &OldProvider,
    model: &mut Provider,
    sink: &mut Sink,
) -> BTreeMap<String, Vec<String>> {
    let (new, mapped) = (provider_schema::arguments(model), &old.mapping.arguments);
    let mut all = BTreeMap::new();
    for (name, sources) in mapped {
        let wanted = match wanted_type(&new, name) {
            Ok(wanted) => wanted,
            Err(error) => {
                sink.push(error.at(&old.mapping.position.child("arguments").child(name), ""));
                continue;
            }
        };
        for source in sources {
            if let Err(error) = check(source, wanted, &old.schema.arguments) {
                sink.push(error.at_value(&source.position, ""));
            }
        }
        all.insert(
            name.clone(),
            sources.iter().map(|one| one.value.clone()).collect(),
        );
    }
    for (name, argument) in new.iter().filter(|(name, _)| !mapped.contains_key(*name)) {
        if let Some(namesake) = old.schema.arguments.get(name) {
            let is_shared = namesake.ty.name() == argument.ty.name();
            if !is_shared
                && !mapped
                    .keys()
                    .any(|entry| entry.starts_with(&format!("{name}.")))
            {
                sink.push(type_mismatch_note(name, &namesake.ty, &argument.ty));
            }
            all.insert(
                name.clone(),
                Vec::from_iter(is_shared.then(|| name.clone())),
            );
        }
    }
    withhold_default_endpoint(old, model, sink);
    all
}

/// The old arguments that `model` takes values from.
pub(super) fn used(model: &Provider) -> BTreeSet<&str> {
    let sources = model
        .extensions
        .beside
        .iter()
        .flat_map(|old| old.arguments.values().flatten());
    let sources = Vec::from_iter(sources.filter_map(|one| Source::parse(one)));
    let placeholders = sources.iter().flat_map(Source::placeholders);
    let names = placeholders.filter_map(|one| match one {
        Placeholder::Argument(address) => address.split('.').next(),
        _ => None,
    });
    names.collect()
}

/// The type of a generated argument, or of an entry of one: `headers.X-Team`.
fn wanted_type<'a>(new: &'a Members, address: &str) -> super::Result<&'a Type> {
    let (name, key) = address
        .split_once('.')
        .map_or((address, None), |(name, key)| (name, Some(key)));
    let Some(argument) = new.get(name) else {
        let message = format!("the generated provider has no argument `{name}`");
        let help = format!(
            "{}; `provider.auth`, `tls` and `extra_headers` add more",
            name_hint(new, name)
        );
        return Err(Diagnostic::error(Code::MappingUnmatched, message)
            .help(help)
            .into());
    };
    match (key, &argument.ty) {
        (None, ty) => Ok(ty),
        (Some(key), Type::Map(element)) if !key.is_empty() => Ok(element),
        _ => {
            let error = Diagnostic::error(
                Code::MappingValue,
                format!("`{address}` is not an entry of a map"),
            );
            Err(error.help(format!("write `{name}` alone")).into())
        }
    }
}

fn name_hint(known: &Members, name: &str) -> String {
    match nearest(known.keys(), name) {
        Some(near) => format!("did you mean `{near}`?"),
        None if known.is_empty() => "it has no arguments".to_owned(),
        None => format!(
            "it has `{}`",
            Vec::from_iter(known.keys().map(String::as_str)).join("`, `")
        ),
    }
}

/// Checks that a source of the mapping exists in the old provider, and can give a value of type `wanted`.
fn check(text: &Placed<String>, wanted: &Type, old: &Members) -> super::Result<()> {
    let wrong = |message: String| Diagnostic::error(Code::MappingValue, message);
    let source = Source::parse(&text.value).ok_or_else(|| {
        wrong("this is not an argument or an environment variable of the old provider".to_owned())
            .help("write `address`, `env:ACME_URL`, or a string with those in braces: \"{address}/v1\"")
    })?;
    for placeholder in source.placeholders() {
        let found = match placeholder {
            Placeholder::Argument(address) => type_at(old, address)?,
            _ => &Type::String,
        };
        let is_same = !source.is_template() && found.name() == wanted.name();
        let has_string =
            source.is_template() || [found, wanted].iter().any(|ty| matches!(ty, Type::String));
        if !(is_same || has_string && found.is_primitive() && wanted.is_primitive()) {
            let message = format!(
                "a `{}` cannot give the value of a `{}`",
                found.name(),
                wanted.name()
            );
            return Err(wrong(message)
                .help("name an argument of that type; `block.name` leads into a block")
                .into());
        }
    }
    Ok(())
}

fn type_at<'a>(members: &'a Members, address: &str) -> super::Result<&'a Type> {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let missing = |known: &Members, name: &str| {
        let message = format!("the old provider has no argument `{name}` here");
        Box::new(Diagnostic::error(Code::MappingUnmatched, message).help(name_hint(known, name)))
    };
    let ty = &members.get(name).ok_or_else(|| missing(members, name))?.ty;
    match ty.object() {
        _ if rest.is_empty() => Ok(ty),
        Some(inner) => type_at(inner, rest),
        None => Err(missing(&Members::new(), rest)),
    }
}

fn type_mismatch_note(name: &str, old: &Type, new: &Type) -> Diagnostic {
    let message = format!(
        "the generated types ignore the provider's `{name}`: it is a `{}`, and they need a `{}`",
        old.name(),
        new.name()
    );
    Diagnostic::note(Code::NameCollision, message).help(format!(
        "to set it, add `{name}` to `provider.beside.arguments`"
    ))
}

/// Removes the host from the default endpoint. A user may have pointed the old provider to another server by an unknown
/// argument, and the generated types must not send those credentials to the document's server.
fn withhold_default_endpoint(old: &OldProvider, model: &mut Provider, sink: &mut Sink) {
    let mapped = old
        .mapping
        .arguments
        .iter()
        .filter(|(_, sources)| !sources.is_empty());
    let mut mapped = mapped.map(|(name, _)| name);
    let is_endpoint_mapped = old.has_endpoint
        || mapped.any(|name| name == ENDPOINT || is_in_host(&model.endpoint.default, name));
    let may_be_elsewhere = old
        .schema
        .arguments
        .values()
        .any(|one| matches!(one.ty, Type::String));
    let default = &mut model.endpoint.default;
    let is_local = default
        .parse()
        .is_ok_and(|url| crate::source::remote::is_loopback(&url));
    let Some((_, rest)) = default
        .split_once("://")
        .filter(|_| may_be_elsewhere && !is_endpoint_mapped && !is_local)
    else {
        return;
    };
    *default = rest
        .find('/')
        .map(|start| rest[start..].to_owned())
        .unwrap_or_default();
    let message = "the generated types need `endpoint` in the provider block: the document's server may not be the one \
        that the old provider uses";
    sink.push(Diagnostic::warning(Code::ResourceIncomplete, message).help(
        "say where the old provider has the URL, as in `provider.beside.arguments.endpoint: [address, \"env:ACME_URL\"]`, \
         or set `provider.endpoint` if there is only one server",
    ));
}

/// Whether the server variable chooses the host of `url`, unlike one for the scheme, the port or the path.
fn is_in_host(url: &str, variable: &str) -> bool {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let host = rest.split(['/', ':']).next().unwrap_or_default();
    host.contains(&format!("{{{variable}}}"))
}

/// An environment variable that is set and gives the old provider a part of the endpoint, while ours is not set.
pub fn unread_endpoint_variable<'a>(old: &'a OldProvider, model: &Provider) -> Option<&'a str> {
    let is_set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    let variables = Vec::from_iter(model.settings().into_iter().map(|one| one.environment));
    let sources = (old.mapping.arguments.iter())
        .filter(|(name, _)| *name == ENDPOINT || is_in_host(&model.endpoint.default, name))
        .flat_map(|(_, sources)| sources)
        .filter_map(|one| Source::parse(&one.value));
    let placeholders = sources.flat_map(|one| Vec::from_iter(one.placeholders()));
    let mut names = placeholders.filter_map(|one| match one {
        Placeholder::Variable(name) => Some(name),
        _ => None,
    });
    let unread = names.find(|name| is_set(name) && variables.iter().all(|one| one != name));
    unread.filter(|_| !is_set(&model.endpoint.environment))
}
