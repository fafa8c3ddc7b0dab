//! Writes the mapping entry with which an inferred resource takes over one of an old provider: its path parameters,
//! `id`, timeouts and schema version.

use super::attributes::{Outcome, Prefixes, Writer};
use super::pairing::{self, Pair, Pairing};
use super::shape;
use super::words::{self, Name};
use crate::draft::node::Node;
use crate::infer;
use crate::model::{self, Body, Kind, Method, Presence};
use crate::provider_schema::{self, Member, Members, Syntax, TypeSchema};
use crate::report::Analysis;
use crate::source::quote::flow;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// terraform-plugin-sdk's default. The schema does not show a resource's own.
const TIMEOUT: &str = "20m";

/// An old resource and the one that it is matched with.
pub struct Successor<'a> {
    /// Without the provider's prefix.
    pub name: &'a str,
    pub old: &'a TypeSchema,
    pub new: &'a model::Resource,
    /// The arguments of the old provider block.
    pub provider: &'a Members,
    pub analysis: &'a Analysis,
}

/// The results of writing an entry that the rest of the draft needs.
pub struct Written {
    pub outcome: Outcome,
    /// The path parameters that the provider block supplies.
    pub from_provider: Vec<String>,
}

/// A parameter of the object's path.
struct Parameter {
    /// The address of its attribute in the document's resource.
    address: String,
    default: Option<String>,
}

impl<'a> Successor<'a> {
    /// Writes the resource's settings and attributes into `entry`, and returns what still differs from the old
    /// resource.
    pub fn write(&self, entry: &mut Node) -> Written {
        let is_sdkv2 = self.old.is_sdkv2();
        entry
            .entry("takes_over")
            .raw(if is_sdkv2 { "sdkv2" } else { "framework" });
        if self.old.version > 0 {
            entry
                .entry("schema_version")
                .raw(&self.old.version.to_string());
        }
        self.timeouts(entry);
        let mut parameters = self.parameters();
        let mut pairing = self.pair_by_name();
        let replaced = nest_parameters(entry, &mut parameters, &mut pairing);
        let from_provider = self.take_from_provider(&mut pairing);
        pairing.add_flattened(&self.new.attributes);
        pairing.add_required(parameters.last().map(|one| one.address.as_str()));
        let identity = self
            .new
            .import
            .iter()
            .map(|name| replaced.get(name).unwrap_or(name).clone());
        let identity: Vec<_> = identity.collect();
        let is_derived = self
            .generated_id()
            .is_some_and(|id| !self.keep_api_id(id, &identity, &mut pairing));
        let api_id = is_derived.then(|| self.free_id(&mut pairing)).flatten();

        let mut attributes = Node::default();
        let mut writer = Writer {
            attributes: &mut attributes,
            is_sdkv2,
            referenced: provider_schema::referenced(self.new),
            identifying: parameters
                .into_iter()
                .map(|one| (one.address, one.default))
                .into_map(),
            outcome: Outcome::default(),
        };
        writer.object(pairing, &Prefixes::default());
        let mut outcome = writer.outcome;
        if let Some(name) = api_id {
            attributes
                .entry("id")
                .in_flow_style()
                .entry("rename")
                .raw(&flow(&name));
            outcome.names.insert("id".to_owned(), name);
        }
        if is_derived {
            let supplied = from_provider
                .iter()
                .map(|(_, address)| address.as_str())
                .collect();
            derive_id(entry, &identity, &supplied, &mut outcome);
        } else if is_sdkv2 && identity.len() > 1 {
            entry.remark("Check that the old `id` is the API's. If it includes a parent, rename `id` and use `derived`.");
        }
        self.keep_ignored(entry, &outcome);
        self.note_replacements(entry, &outcome);
        entry.adopt("attributes", attributes);
        let from_provider = from_provider.into_iter().map(|(name, _)| name).collect();
        Written {
            outcome,
            from_provider,
        }
    }

    fn timeouts(&self, entry: &mut Node) {
        let Some((_, old)) = self
            .old
            .members
            .iter()
            .find(|(name, one)| pairing::is_timeouts(name, one))
        else {
            return;
        };
        let timeouts = entry.entry("timeouts").in_flow_style();
        if old.syntax == Syntax::Block {
            timeouts.entry("block").raw("true");
        }
        let has = |step: &str| {
            old.ty
                .object()
                .is_some_and(|steps| steps.contains_key(step))
        };
        for step in ["create", "read", "update", "delete"]
            .into_iter()
            .filter(|step| has(step) || has("default"))
        {
            timeouts.entry(step).raw(TIMEOUT);
        }
    }

    /// The old `id`, unless users choose it.
    fn generated_id(&self) -> Option<&'a Member> {
        let id = self.old.members.get("id")?;
        (self.old.is_sdkv2() || !id.is_argument()).then_some(id)
    }

    fn pair_by_name(&self) -> Pairing<'a> {
        let has_id = self.generated_id().is_some();
        let members = pairing::without_timeouts(&self.old.members)
            .filter(|(name, _)| !has_id || *name != "id");
        let noun = self
            .name
            .split('_')
            .rfind(|word| !word.contains(|one: char| one.is_ascii_digit()));
        Pairing::by_name(
            members,
            &self.new.attributes,
            noun.unwrap_or_default(),
            self.old.is_sdkv2(),
        )
    }

    fn parameters(&self) -> Vec<Parameter> {
        let calls = &self.new.operations;
        let call = calls.direct_read().or(calls.delete.as_ref());
        let call = call.unwrap_or(&calls.create);
        let default = |name: &str| {
            let parameter = self.analysis.documented(call)?.parameter(name)?;
            let schema = self.analysis.api.schema(parameter.schema.as_ref()?);
            Some(schema.default.as_ref()?.as_str()?.to_owned())
        };
        let all = infer::parameters(&call.path)
            .into_iter()
            .filter_map(|name| {
                let address = call.path_parameters.get(&name)?.clone();
                Some(Parameter {
                    default: default(&name),
                    address,
                })
            });
        all.collect()
    }

    /// Removes from `pairing` the parent ids that the old provider block supplied. Returns their parameters and
    /// attributes.
    fn take_from_provider(&self, pairing: &mut Pairing<'a>) -> Vec<(String, String)> {
        let create = &self.new.operations.create;
        let supplied = create
            .path_parameters
            .iter()
            .filter(|(parameter, address)| {
                let name = Name::new(address, "");
                create.path.contains(&format!("{{{parameter}}}/"))
                    && pairing.new.iter().any(|(open, _)| open == address)
                    && self
                        .provider
                        .keys()
                        .any(|old| Name::new(old, "").likeness(&name).is_some())
            });
        let supplied: Vec<_> = supplied
            .map(|(name, address)| (name.clone(), address.clone()))
            .collect();
        pairing
            .new
            .retain(|(name, _)| !supplied.iter().any(|(_, address)| address == name));
        supplied
    }

    /// Pairs the old `id` with the API's, if possible. In terraform-plugin-sdk, it must suffice to read the object.
    fn keep_api_id(&self, old: &'a Member, identity: &[String], pairing: &mut Pairing<'a>) -> bool {
        let is_sdkv2 = self.old.is_sdkv2();
        let is_it = |(name, new): &(&str, &model::Attribute)| {
            let identifies = identity.last().is_none_or(|last| last == "id");
            *name == "id" && new.presence != Presence::Required && (identifies || !is_sdkv2)
        };
        let Some(at) = pairing.new.iter().position(is_it) else {
            return false;
        };
        let (name, new) = pairing.new[at];
        let Some(shape) = shape::of(name, old, new, is_sdkv2) else {
            return false;
        };
        pairing.new.remove(at);
        let (path, wires) = (vec![name], vec![new.wire.as_str()]);
        pairing.pairs.push(Pair {
            name,
            old,
            path,
            wires,
            new,
            shape,
            doubt: None,
        });
        true
    }

    /// Another name for the API's `id`, if the resource needs it and the old provider had none.
    fn free_id(&self, pairing: &mut Pairing<'a>) -> Option<String> {
        let is_needed = |new: &model::Attribute| {
            new.presence == Presence::Required
                || provider_schema::referenced(self.new).contains("id")
        };
        let at = pairing
            .new
            .iter()
            .position(|(name, new)| *name == "id" && is_needed(new))?;
        pairing.new.remove(at);
        let noun = words::words(self.name).pop().unwrap_or_default();
        let is_free = |name: &String| {
            !self.old.members.contains_key(name) && !self.new.attributes.contains_key(name)
        };
        [format!("{noun}_id"), "api_id".to_owned()]
            .into_iter()
            .find(is_free)
    }

    /// Asks the user to check the arguments that force replacement: neither a schema nor an empty plan shows those.
    fn note_replacements(&self, entry: &mut Node, outcome: &Outcome) {
        let replaces = |address: &str| {
            let mut object = Some(&self.new.attributes);
            let mut found = None;
            for name in address.split('.') {
                found = object.and_then(|all| all.get(name));
                object = found.and_then(|one| one.kind.object());
            }
            found.is_some_and(|one| one.replaces)
        };
        let names = outcome
            .names
            .iter()
            .filter(|(address, _)| replaces(address));
        let names = Vec::from_iter(names.map(|(_, old)| format!("`{old}`")));
        if !names.is_empty() {
            entry.remark(&format!(
                "Check that the old provider also deleted and recreated the object for a change of {}.",
                names.join(", ")
            ));
        }
    }

    /// Sets `body: echo` if a `PUT` would reset the properties that the draft ignores.
    fn keep_ignored(&self, entry: &mut Node, outcome: &Outcome) {
        let calls = &self.new.operations;
        let replaces = calls.update.as_ref().is_some_and(|update| {
            let is_readable = calls
                .read
                .as_ref()
                .is_some_and(|read| read.path == update.path);
            update.method == Method::Put
                && matches!(update.body, Body::ByMethod | Body::Full)
                && is_readable
        });
        if replaces && outcome.ignores_arguments {
            let update = entry.entry("update");
            update.introduce("A `PUT` without the ignored properties could reset them.");
            match update.take_value() {
                Some(call) => update.entry("call").raw(&call),
                None => _ = update.in_flow_style(),
            }
            update.entry("body").raw("echo");
        }
    }
}

/// Fills path parameters from old nested attributes of their names, such as `metadata.namespace`. Returns the new
/// addresses by the former ones.
fn nest_parameters(
    entry: &mut Node,
    parameters: &mut [Parameter],
    pairing: &mut Pairing<'_>,
) -> BTreeMap<String, String> {
    let (mut replaced, mut first) = (BTreeMap::new(), None);
    for (at, parameter) in parameters.iter_mut().enumerate() {
        let name = parameter.address.as_str();
        let holds_it = |pair: &&Pair<'_>| {
            matches!(&pair.new.kind, Kind::Object(inner) if inner.get(name).is_some_and(|one| one.kind == Kind::String))
                && pair
                    .old
                    .ty
                    .object()
                    .and_then(|inner| inner.get(name))
                    .is_some_and(Member::is_argument)
        };
        if let Some(open) = pairing.new.iter().position(|(open, _)| *open == name)
            && let [holder] = pairing.pairs.iter().filter(holds_it).collect::<Vec<_>>()[..]
        {
            let nested = format!("{}.{name}", holder.path[0]);
            pairing.new.remove(open);
            replaced.insert(
                std::mem::replace(&mut parameter.address, nested.clone()),
                nested,
            );
            first.get_or_insert(at);
        }
    }
    if let Some(first) = first {
        entry
            .entry("id")
            .list(parameters[first..].iter().map(|one| &one.address));
    }
    replaced
}

/// Guesses the old `id` from the import ID, without the parents that the provider block supplies if others remain.
fn derive_id(
    entry: &mut Node,
    identity: &[String],
    supplied: &BTreeSet<&str>,
    outcome: &mut Outcome,
) {
    let in_resource: Vec<_> = identity
        .iter()
        .filter(|one| !supplied.contains(one.as_str()))
        .collect();
    let parts = if in_resource.is_empty() {
        identity.iter().collect()
    } else {
        in_resource
    };
    let parts = parts
        .into_iter()
        .map(|one| format!("{{{}}}", outcome.names.get(one).unwrap_or(one)));
    let template = parts.collect::<Vec<_>>().join("/");
    if template.is_empty() {
        return outcome.missing.push("id".to_owned());
    }
    let derived = entry.entry("derived").in_flow_style();
    derived.introduce("Check against a state: a schema does not show the format of `id`, so this is the import ID.");
    derived.entry("id").raw(&flow(&template));
}
