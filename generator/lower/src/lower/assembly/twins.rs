//! Gives the secrets of a finished resource their write-only twins (`write_only: twin`). The line changes no attribute, so
//! this runs after the lock, when names and sensitivity are final.
//!
//! ```text
//! attributes: {pin: {write_only: twin}}              `pin` gets a twin, or that is an error
//! rules: [{match: "*:**", write_only: twin}]         each sensitive argument gets one, or a warning says why not
//! ```

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::attribute::address;
use crate::lower::context::Context;
use crate::lower::overrides::renaming;
use crate::mapping::{ResourceMapping, Rule};
use crate::model::{Attribute, AttributeMap, Equality, Kind, Nesting, Resource};
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::default_values::all_name;
use tfsdk_conventions::suggestion::Suggestion;
use tfsdk_conventions::twin;

/// Why an argument cannot have a twin, and what would help.
struct Obstacle {
    why: String,
    help: String,
}

/// The line that asks for a twin.
enum Request {
    /// It names the attribute.
    Named(Position),
    /// It has a wildcard, and applies only to secrets.
    Matched(Position),
}

pub fn are_requested(context: Context<'_>, entry: Option<&ResourceMapping>) -> bool {
    let mut rules = context.mapping.rules.iter();
    let mut attributes = entry.iter().flat_map(|entry| entry.attributes.values());
    rules.any(|rule| rule.settings.has_twin) || attributes.any(|one| one.has_twin)
}

/// `names` are those by which rules may match the resource. The last is that of its entry.
pub fn add(
    context: Context<'_>,
    names: [&str; 2],
    entry: Option<&ResourceMapping>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let [_, name] = names;
    resource.twins.clear();
    for (address, request) in requests(context, names, entry, &resource.attributes) {
        let Some(chain) = resource.attributes.chain_to(&address) else {
            continue;
        };
        if matches!(request, Request::Matched(_)) && !is_stored_secret(&chain) {
            continue;
        }
        let found = obstacle(name, resource, &address, &chain);
        let Some(Obstacle { why, help }) = found.or_else(|| with_defaults(context, &address))
        else {
            resource.twins.push(address);
            continue;
        };
        let message = format!("`{address}` of `{name}` cannot have a write-only twin: {why}");
        sink.push(match request {
            Request::Named(at) => Diagnostic::error(Code::ModelInvariant, message)
                .at(&at.child("write_only"), "requested here")
                .help(format!("{help}, or remove `write_only`")),
            Request::Matched(at) => {
                let line = Suggestion::attribute(name, &address).set("write_only", false);
                Diagnostic::warning(Code::RuleUnmatched, message)
                    .at(&at.child("write_only"), "requested here")
                    .help(format!("{help}, or write {line} to keep it in the state"))
            }
        });
    }
}

/// By final address. An attribute's own entry takes precedence, and then the last rule.
fn requests(
    context: Context<'_>,
    names: [&str; 2],
    entry: Option<&ResourceMapping>,
    attributes: &AttributeMap,
) -> BTreeMap<String, Request> {
    let renamed = |address: &str| match entry {
        Some(entry) => renaming::followed(address, entry),
        None => address.to_owned(),
    };
    let mut requests = BTreeMap::new();
    for rule in &context.mapping.rules {
        let decides = rule.settings.has_twin || rule.settings.write_only.is_some();
        if !decides || !names.iter().any(|name| rule.matches_resource(name)) {
            continue;
        }
        let inferred = context.rules.write_only_matches(rule, &names);
        let mut addresses = Vec::from_iter(inferred.iter().map(|address| renamed(address)));
        // The lock may have kept attributes and names that inference does not have.
        if rule.conditions.is_empty() {
            let all = address::all(attributes).into_iter();
            addresses.extend(all.filter(|address| rule.matches_attribute(address)));
        }
        for address in addresses {
            match rule.settings.has_twin {
                true => requests.insert(address, request_of(rule)),
                false => requests.remove(&address),
            };
        }
    }
    for (address, own) in entry.iter().flat_map(|entry| &entry.attributes) {
        if own.has_twin {
            requests.insert(renamed(address), Request::Named(own.position.clone()));
        } else if own.write_only.is_some() {
            requests.remove(&renamed(address));
        }
    }
    requests
}

fn request_of(rule: &Rule) -> Request {
    match rule.selector.contains(['*', '{']) {
        true => Request::Matched(rule.position.clone()),
        false => Request::Named(rule.position.clone()),
    }
}

/// Whether the last attribute of `chain` is a sensitive argument that the state has.
fn is_stored_secret(chain: &[&Attribute]) -> bool {
    let is_stored_argument = |one: &&Attribute| one.presence.is_argument() && !one.write_only;
    chain.iter().all(is_stored_argument) && chain.last().is_some_and(|last| last.sensitive)
}

fn obstacle(
    entry: &str,
    resource: &Resource,
    address: &str,
    chain: &[&Attribute],
) -> Option<Obstacle> {
    let (secret, outer) = chain.split_last()?;
    let found = |why: &str, help: &str| {
        let (why, help) = (why.to_owned(), help.to_owned());
        Some(Obstacle { why, help })
    };
    if !chain.iter().all(|one| one.presence.is_argument()) {
        return found("users cannot set it", "make it an argument");
    }
    if chain.iter().any(|one| one.write_only) {
        return found("it is write-only already", "make it a stored argument");
    }
    if secret.kind.object().is_some() || secret.is_form() {
        let help = "request twins for the secrets inside it";
        return found("it is an object or a variant", help);
    }
    if let Some(line) = set_as_list(entry, resource, address, chain) {
        let help = format!("make the set a list with {line}");
        return found("Terraform allows no write-only value in a set", &help);
    }
    if outer.iter().any(|one| is_nested_collection(&one.kind)) {
        let why = "Terraform allows no write-only value in a collection of collections";
        return found(why, "give the collection another `type`");
    }
    if secret.default.is_some() {
        return found("it has a default", "set `optional` and no `default`");
    }
    if !secret.replaces_when.is_empty() {
        let why = "only some of its changes replace the object, and no plan could tell which";
        return found(why, "set `replace` to `true` or `false`");
    }
    if is_needed_later(resource, address, outer) {
        let why = "it identifies the object or an element, or a read or delete needs it";
        return found(why, "use another attribute for that");
    }
    if is_written_by_parts(resource, address, secret, outer) {
        let why = "an update removes single parts of it, and no state would say which it had";
        return found(why, "let updates replace the whole value");
    }
    let mut added = [twin::name(address), twin::version_name(address)].into_iter();
    let taken = added.find(|name| resource.attributes.find(name).is_some())?;
    found(
        &format!("the attribute `{taken}` already exists"),
        "give that attribute a `rename`",
    )
}

/// A collection with `default_values` has a computed copy, which is stored.
fn with_defaults(context: Context<'_>, address: &str) -> Option<Obstacle> {
    for collection in context.mapping.provider.default_values() {
        let outer = collection.value.as_str();
        if address == outer || address.starts_with(&format!("{outer}.")) {
            return Some(Obstacle {
                why: format!("the state would have its value in `{}`", all_name(outer)),
                help: format!("remove `{outer}` from `default_values`"),
            });
        }
    }
    None
}

/// The line that makes a list of the outermost set on the way to `address`, if there is one.
fn set_as_list(
    entry: &str,
    resource: &Resource,
    address: &str,
    chain: &[&Attribute],
) -> Option<Suggestion> {
    let steps = Vec::from_iter(address.split('.'));
    chain.iter().enumerate().find_map(|(depth, attribute)| {
        let outer = steps[..=depth].join(".");
        let is_set = matches!(attribute.kind, Kind::Set(_));
        let is_set_block = resource.state.blocks.get(&outer) == Some(&Nesting::Set);
        let mut line = Suggestion::attribute(entry, &outer);
        if is_set {
            line = line.set("type", "list").set("order", "ignore");
        }
        if is_set_block {
            line = line.set("block", "list");
        }
        (is_set || is_set_block).then_some(line)
    })
}

fn is_nested_collection(kind: &Kind) -> bool {
    match kind {
        Kind::List(element) | Kind::Map(element) => !matches!(**element, Kind::Object(_)),
        _ => false,
    }
}

/// Whether only the prior value tells an update which elements or entries to remove.
fn is_written_by_parts(
    resource: &Resource,
    address: &str,
    secret: &Attribute,
    outer: &[&Attribute],
) -> bool {
    let operations = &resource.operations;
    let has_members = (operations.then.iter()).any(|then| then.edited() == Some(address));
    let has_entries = matches!(secret.kind, Kind::Map(_) | Kind::Json | Kind::Dynamic);
    // A merge patch replaces a list with all that is in it.
    let is_in_list = outer
        .iter()
        .any(|parent| matches!(parent.kind, Kind::List(_)));
    let is_merged =
        (operations.update.iter()).any(|update| update.media_type.contains("merge-patch"));
    has_members
        || secret.equality == Equality::Subset
        || has_entries && is_merged && !is_in_list && !secret.replaces
}

/// Whether the provider needs the value where it has only the state.
fn is_needed_later(resource: &Resource, address: &str, outer: &[&Attribute]) -> bool {
    let operations = &resource.operations;
    let around_delete = operations.then.iter().filter(|then| {
        use crate::model::When::{BeforeDelete, Delete};
        matches!(then.when, BeforeDelete | Delete)
    });
    let calls = operations.read.iter().chain(&operations.delete);
    let mut calls = calls.chain(around_delete.map(|then| &then.call));
    let name = address.rsplit('.').next().unwrap_or(address);
    let is_element_key = outer.last().is_some_and(|list| {
        matches!(&list.equality, Equality::KeyedBy(key) | Equality::MatchedBy(key) if key == name)
    });
    is_element_key
        || resource.import.iter().any(|key| key == address)
        || resource.from_provider.contains_key(address)
        || resource.owns_listed.iter().any(|shared| shared == address)
        || calls.any(|call| call.inputs().any(|input| input == address))
}
