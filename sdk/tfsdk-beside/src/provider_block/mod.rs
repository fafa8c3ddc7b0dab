//! Splits the one `provider` block between the old provider and the new one that wraps it.
//!
//! The block has the old provider's arguments, plus those that only the new one has. The new one's other arguments are
//! derived from old arguments or environment variables: `endpoint` from `{address}/v1`, for example.

mod source;
#[cfg(test)]
mod tests;

pub use source::{Placeholder, Source};

use crate::{Arguments, wire};
use prost::Message as _;
use rmpv::Value;
use source::Environment;
use tfplugin6::proto::{self, DynamicValue, schema};
use tfsdk::Type;
use tfsdk::schema::{AttributeKind, Block};
use tonic::Status;

const ENDPOINT: &str = "endpoint";

type Members = Vec<(Value, Value)>;

pub(crate) struct ProviderBlock {
    /// The arguments that only the new provider has.
    added: Vec<schema::Attribute>,
    derived: Vec<Derived>,
}

/// An argument of the new provider whose value is in the old arguments or in the environment.
struct Derived {
    name: String,
    ty: Type,
    is_secret: bool,
    sources: Vec<Source<'static>>,
    /// For a map of strings, the sources of individual keys.
    entries: Vec<(&'static str, Vec<Source<'static>>)>,
}

fn environment(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

impl Derived {
    /// `None` if `arguments` does not have it.
    fn new(name: &str, ty: &Type, is_secret: bool, arguments: Arguments) -> Option<Self> {
        let mut derived = None;
        for (address, sources) in arguments {
            let (argument, key) = address.split_once('.').unwrap_or((address, ""));
            if argument != name {
                continue;
            }
            let own = derived.get_or_insert_with(|| Self {
                name: name.to_owned(),
                ty: ty.clone(),
                is_secret,
                sources: Vec::new(),
                entries: Vec::new(),
            });
            let sources = sources
                .iter()
                .filter_map(|one| Source::parse(one))
                .collect();
            match key {
                "" => own.sources = sources,
                key => own.entries.push((key, sources)),
            }
        }
        derived
    }

    /// The sources before the first that has a value, and the placeholders of that one.
    fn chosen_source(
        &self,
        config: &Members,
        environment: Environment<'_>,
    ) -> (&[Source<'static>], Vec<Placeholder<'static>>) {
        let has_value = |one: &Source<'_>| one.value(&self.ty, config, environment).is_some();
        let first = self.sources.iter().position(has_value);
        let (passed, rest) = self.sources.split_at(first.unwrap_or(self.sources.len()));
        let used = rest.iter().take(1).flat_map(Source::placeholders);
        (passed, used.collect())
    }

    fn value(&self, config: &Members) -> Value {
        let first = |sources: &[Source<'_>], ty| {
            sources
                .iter()
                .find_map(|one| one.value(ty, config, &environment))
        };
        let entries = self.entries.iter();
        let mut entries =
            Members::from_iter(entries.filter_map(|(key, sources)| {
                Some(((*key).into(), first(sources, &Type::String)?))
            }));
        match first(&self.sources, &self.ty) {
            Some(Value::Map(mut whole)) => {
                whole.retain(|(key, _)| entries.iter().all(|(other, _)| other != key));
                entries.extend(whole);
                Value::Map(entries)
            }
            Some(other) => other,
            None if entries.is_empty() => Value::Nil,
            None => Value::Map(entries),
        }
    }
}

impl ProviderBlock {
    /// `new` is the block of the new provider, whose arguments are optional and have no nested attributes.
    pub(crate) fn new(new: &Block, arguments: Arguments) -> Self {
        let (mut added, mut derived) = (Vec::new(), Vec::new());
        for (name, attribute) in &new.attributes {
            let AttributeKind::Type(ty) = &attribute.kind else {
                continue;
            };
            match Derived::new(name, ty, attribute.sensitive, arguments) {
                Some(one) => derived.push(one),
                None => added.push(schema::Attribute {
                    name: name.to_string(),
                    r#type: ty.to_json().into(),
                    description: attribute.description.to_string(),
                    description_kind: proto::StringKind::Markdown.into(),
                    optional: true,
                    sensitive: attribute.sensitive,
                    ..Default::default()
                }),
            }
        }
        Self { added, derived }
    }

    /// The added arguments, as a schema to merge into the old provider's.
    pub(crate) fn additions(&self) -> proto::Schema {
        let block = schema::Block {
            attributes: self.added.clone(),
            ..Default::default()
        };
        proto::Schema {
            block: Some(block),
            version: 0,
        }
    }

    /// A paragraph for the new provider's diagnostics, which name its own arguments.
    pub(crate) fn origins(&self) -> String {
        let lines = self.derived.iter().filter_map(|one| {
            let sources = Vec::from_iter(one.sources.iter().map(|source| format!("`{source}`")));
            let (name, sources) = (&one.name, sources.join(" or "));
            (!sources.is_empty() && sources != format!("`{name}`"))
                .then(|| format!("\n  `{name}` is taken from {sources}"))
        });
        match String::from_iter(lines) {
            lines if lines.is_empty() => lines,
            lines => format!("\n\nIn this provider,{lines}"),
        }
    }

    /// An error for each argument that would ignore a configured part of a template. The old provider may have a
    /// default for the missing part, and ours would send its credentials to another server. A credential may stay unset.
    fn check_incomplete(
        &self,
        config: &Members,
        environment: Environment<'_>,
    ) -> Vec<proto::Diagnostic> {
        // Once the endpoint is set, no other URL has a default host.
        let endpoint = self.derived.iter().find(|one| one.name == ENDPOINT);
        let in_endpoint =
            endpoint.map_or_else(Vec::new, |one| one.chosen_source(config, environment).1);
        let fault = |argument: &Derived| {
            let (passed, used) = argument.chosen_source(config, environment);
            let faults = passed.iter().filter_map(|source| {
                let (set, missing) = source.partition(config, environment);
                let mut set = set.into_iter();
                let ignored = set.find(|one| !used.contains(one) && !in_endpoint.contains(one))?;
                Some((source, ignored, missing)).filter(|(.., missing)| !missing.is_empty())
            });
            let (source, ignored, missing) = faults.min_by_key(|(.., missing)| missing.len())?;
            let missing = Vec::from_iter(missing.iter().map(|one| one.subject())).join(" and ");
            Some(proto::Diagnostic {
                severity: proto::diagnostic::Severity::Error.into(),
                summary: "Incomplete provider configuration".to_owned(),
                detail: format!(
                    "The provider's `{}` is taken from `{source}`, of which {} is set. Set {missing} too.",
                    argument.name,
                    ignored.subject()
                ),
                attribute: None,
            })
        };
        let checked = self.derived.iter().filter(|one| !one.is_secret);
        checked.filter_map(fault).collect()
    }

    fn is_added(&self, key: &Value) -> bool {
        self.added.iter().any(|one| key.as_str() == Some(&one.name))
    }

    /// `request`, whose `field` is the configuration, for the old provider.
    pub(crate) fn old_request(&self, request: &[u8], field: u32) -> Result<Vec<u8>, Status> {
        rewritten(request, field, |members| {
            members.retain(|(key, _)| !self.is_added(key));
        })
    }

    /// Rewrites `request` for the new provider. Also returns the errors that prevent configuring it.
    pub(crate) fn new_request(
        &self,
        request: &[u8],
        field: u32,
    ) -> Result<(Vec<u8>, Vec<proto::Diagnostic>), Status> {
        let mut errors = Vec::new();
        let request = rewritten(request, field, |members| {
            errors = self.check_incomplete(members, &environment);
            let derived = self
                .derived
                .iter()
                .map(|one| (one.name.as_str().into(), one.value(members)));
            let derived = Members::from_iter(derived);
            members.retain(|(key, _)| self.is_added(key));
            members.extend(derived);
        })?;
        Ok((request, errors))
    }
}

fn rewritten(
    request: &[u8],
    field: u32,
    change: impl FnOnce(&mut Members),
) -> Result<Vec<u8>, Status> {
    let unreadable = || Status::invalid_argument("the provider's configuration is not MessagePack");
    let mut config =
        DynamicValue::decode(wire::content(request, field)?).map_err(wire::malformed)?;
    let mut value = rmpv::decode::read_value(&mut &config.msgpack[..]).map_err(|_| unreadable())?;
    if let Value::Map(members) = &mut value {
        change(members);
    }
    let mut bytes = Vec::new();
    rmpv::encode::write_value(&mut bytes, &value).map_err(|_| unreadable())?;
    config.msgpack = bytes.into();
    let mut request = wire::filtered(request, |number, _| number != field)?;
    wire::append(&mut request, field, &config);
    Ok(request)
}
