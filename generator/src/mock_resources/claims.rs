//! Lists what the mapping states about a resource's places and states, each with what the document must allow for it.

use super::request::Layout;
use super::{elements, places, readiness, steps};
use crate::mapping::keys::AttributeKey;
use crate::mapping::{Mapping, ResourceMapping};
use crate::model::{
    Attribute, AttributeMap, Fact, Kind, LifeStep, Operation, Resource, Returned, Sign, Then, Told,
    Wait,
};
use openapi_mock::description::{Claim, Location, Need, State};
use serde_json::Value;
use std::collections::BTreeSet;

/// `None` if the mapping states nothing that the mock could follow.
pub fn of(
    resource: &Resource,
    entry: Option<&ResourceMapping>,
    mapping: &Mapping,
) -> Option<Vec<Claim>> {
    let mut claims = of_attributes(resource, &resource.attributes, "", "");
    let mut named = entry.into_iter().flat_map(|entry| {
        let all = [&entry.create, &entry.read, &entry.update, &entry.delete];
        all.into_iter()
            .chain([&entry.list, &entry.identity.find])
            .flatten()
    });
    if let Some(entry) = entry {
        claims.extend(of_entry(resource, entry));
    }
    if entry.is_some_and(|entry| entry.envelope.is_some())
        || named.clone().any(|one| one.unwrap.is_some())
    {
        claims.extend(envelope(resource));
    }
    if entry.is_some_and(|entry| !entry.gone.is_empty())
        || !mapping.defaults.gone.is_empty()
        || named.clone().any(|one| !one.gone.is_empty())
    {
        claims.extend(gone(resource));
    }
    if entry.is_none_or(|entry| entry.waiting.waits.is_none())
        && !mapping.default_waits().is_empty()
    {
        let waits = resource.waiting.waits.iter();
        let tasks = waits.filter(|one| steps::task(one).is_some());
        claims.extend(tasks.filter_map(|one| wait(resource, one)));
    }
    if claims.is_empty() && named.next().is_none() {
        return None;
    }
    let operations = Claim {
        needs: Vec::from_iter(unsupported(resource).map(|why| Need::Impossible(why.to_owned()))),
        is_essential: true,
        ..claim("operations", "the operations belong together, with the keys and envelopes of `gen explain --requests`".to_owned())
    };
    claims.insert(0, operations);
    Some(claims)
}

/// Why the mock can serve the resource only by the document.
pub fn unsupported(resource: &Resource) -> Option<&'static str> {
    if resource.element.is_some() {
        return Some("the object is an element of another");
    }
    let mut operations = steps::operations(resource);
    let returns_raw_body = operations.any(|one| one.answers.is_some());
    returns_raw_body.then_some("a response is not JSON")
}

fn claim(key: &str, text: String) -> Claim {
    Claim {
        key: key.to_owned(),
        text,
        ..Claim::default()
    }
}

fn of_entry(resource: &Resource, entry: &ResourceMapping) -> Vec<Claim> {
    let mut claims = Vec::new();
    if entry.identity.id.is_some() {
        claims.push(id(resource));
    }
    let searches = [
        (&entry.read, &resource.operations.read),
        (&entry.identity.find, &resource.find),
    ];
    for (stated, search) in searches {
        if stated
            .as_ref()
            .is_some_and(|stated| !stated.same.is_empty())
        {
            claims.extend(search.iter().flat_map(selection));
        }
    }
    if entry.waiting.waits.is_some() {
        let waits = resource.waiting.waits.iter();
        claims.extend(waits.filter_map(|one| wait(resource, one)));
    }
    if let Some(marker) = resource
        .soft_delete
        .as_ref()
        .filter(|_| entry.soft_delete.is_some())
    {
        let at = places::pointer(&marker.field);
        claims.push(Claim {
            needs: Vec::from_iter(in_object(resource, &at, &marker.values)),
            ..claim("soft_delete", format!("`{at}` marks a deleted object"))
        });
    }
    let parts = &entry.parts;
    if !(entry.then.is_empty() && parts.reads.is_empty() && parts.members.is_empty()) {
        claims.extend(resource.operations.then.iter().flat_map(further));
    }
    claims
}

fn property(operation: &Operation, at: String, values: &[String]) -> Need {
    let values = values.to_vec();
    Need::Property {
        operation: operation.call(),
        state: State { at, values },
    }
}

/// The pointer to an object in the response of its read.
fn object_in(read: &Operation) -> String {
    let each = if read.among.is_empty() { "" } else { "/*" };
    places::pointer(&read.unwraps) + each
}

/// The need for the property at a pointer into the object: in a further read that returns it, or else in the read.
fn in_object(resource: &Resource, at: &str, values: &[String]) -> Option<Need> {
    let all = &resource.operations;
    let in_further_read = all.then.iter().find_map(|then| {
        let mut supplied = then.supplied().iter();
        let own = |name: &String| places::at(&resource.attributes, name, places::read);
        supplied.find(|name| format!("{at}/").starts_with(&format!("{}/", own(name))))?;
        let rest = at.strip_prefix(&places::pointer(then.call.wraps.trim_end_matches("/*")))?;
        Some(property(
            &then.call,
            places::pointer(&then.call.unwraps) + rest,
            values,
        ))
    });
    let read = all.read.as_ref().filter(|read| read.entries.is_none());
    in_further_read.or_else(|| read.map(|read| property(read, object_in(read) + at, values)))
}

/// `prefix` is the address of the object that has `attributes`, and `outer` the pointer to it.
fn of_attributes(
    resource: &Resource,
    attributes: &AttributeMap,
    prefix: &str,
    outer: &str,
) -> Vec<Claim> {
    let mut claims = Vec::new();
    for (name, attribute) in attributes {
        let at = format!("{outer}{}", places::read(attribute));
        let address = format!("{prefix}{name}");
        if is_placed(attribute) {
            claims.push(placement(resource, attribute, &address, &at));
        }
        if let Some(members) = attribute
            .kind
            .object()
            .filter(|_| attribute.kind.contains(is_placed))
        {
            let each = if matches!(attribute.kind, Kind::Object(_)) {
                ""
            } else {
                "/*"
            };
            claims.extend(of_attributes(
                resource,
                members,
                &format!("{address}."),
                &(at + each),
            ));
        }
    }
    claims
}

/// A `from` may also give a property of requests and responses another attribute.
fn has_from(attribute: &Attribute) -> bool {
    attribute.is(Fact::MappedFrom) || attribute.has_mapped(AttributeKey::From)
}

fn is_placed(attribute: &Attribute) -> bool {
    has_from(attribute) || attribute.is(Fact::MappedTo) || places::is_respelled(attribute)
}

fn placement(resource: &Resource, attribute: &Attribute, address: &str, at: &str) -> Claim {
    let [read_form, _] = attribute.encodings();
    let spelling = match places::is_respelled(attribute) {
        true => ", in the mapping's spelling",
        false => "",
    };
    let stated = match has_from(attribute) || read_form.is_some() {
        true => claim(
            "from",
            format!("responses have `{address}` at `{at}`{spelling}"),
        ),
        false => {
            let sent = places::sent(attribute);
            claim(
                "to",
                format!("requests set `{address}` at `{sent}`{spelling}"),
            )
        }
    };
    let is_returned = attribute.returned == Returned::Always;
    Claim {
        attribute: Some(address.to_owned()),
        needs: Vec::from_iter(in_object(resource, at, &[]).filter(|_| is_returned)),
        ..stated
    }
}

fn id(resource: &Resource) -> Claim {
    let create = &resource.operations.create;
    let (place, need) = match &create.told {
        Some(Told::Header(name)) => (format!("the header `{name}`"), header(create, name)),
        Some(Told::Answer(at)) => (format!("`{at}`"), property(create, at.clone(), &[])),
        None => {
            let names = resource.import.join("`, `");
            return claim("id", format!("requests find the object by `{names}`"));
        }
    };
    Claim {
        needs: vec![need],
        ..claim("id", format!("the create's response has the id in {place}"))
    }
}

fn header(operation: &Operation, name: &str) -> Need {
    Need::Header {
        operation: operation.call(),
        name: name.to_owned(),
    }
}

fn envelope(resource: &Resource) -> Option<Claim> {
    let wrapped = steps::operations(resource).filter(|one| !one.unwraps.is_empty());
    let wrapped = Vec::from_iter(wrapped.map(|one| (one, places::pointer(&one.unwraps))));
    let pointers = BTreeSet::from_iter(wrapped.iter().map(|(_, at)| at.as_str()));
    let pointers = Vec::from_iter(pointers).join("`, `");
    let needs = wrapped
        .iter()
        .map(|(one, at)| property(one, at.clone(), &[]));
    (!wrapped.is_empty()).then(|| Claim {
        needs: needs.collect(),
        ..claim(
            "unwrap",
            format!("responses have the object at `{pointers}`"),
        )
    })
}

fn selection(search: &Operation) -> Vec<Claim> {
    let claims = search.among.iter().map(|(at, address)| {
        let at = places::pointer(at);
        let need = property(search, object_in(search) + &at, &[]);
        Claim {
            needs: Vec::from_iter(search.entries.is_none().then_some(need)),
            ..claim(
                "where",
                format!(
                    "`{}` lists the object with `{address}` at `{at}`",
                    search.call()
                ),
            )
        }
    });
    claims.collect()
}

fn gone(resource: &Resource) -> Option<Claim> {
    let read = resource.operations.read.as_ref()?;
    let gone = steps::gone(read)?;
    let body: Value = serde_json::from_str(&gone.body).unwrap_or_default();
    // The mock's document has no schemas for errors.
    let members = body
        .as_object()
        .filter(|_| gone.status < 300)
        .into_iter()
        .flatten();
    let needs = members.map(|(name, value)| Need::Property {
        operation: read.call(),
        state: State {
            at: places::pointer(name),
            values: Vec::from_iter(value.as_str().map(str::to_owned)),
        },
    });
    Some(Claim {
        needs: needs.collect(),
        is_essential: true,
        ..claim(
            "gone",
            format!("the read of a missing object returns {}", gone.status),
        )
    })
}

fn wait(resource: &Resource, wait: &Wait) -> Option<Claim> {
    let states = wait.done.join("` or `");
    let (text, needs) = match (&wait.sign, steps::task(wait)) {
        // A deleted object is gone at once.
        (Sign::Attribute(_), _) if wait.after == [LifeStep::Delete] => return None,
        (Sign::Attribute(address), _) => {
            let awaited = readiness::states(resource, steps::state(resource, wait)?);
            let needs = awaited
                .iter()
                .filter_map(|one| in_object(resource, &one.at, &one.values));
            (format!("`{address}` becomes `{states}`"), needs.collect())
        }
        (_, task) => {
            let task = task?;
            let text = match wait.field.as_str() {
                "" => "a write starts an operation that ends".to_owned(),
                field => format!("a write starts an operation whose `{field}` becomes `{states}`"),
            };
            (text, of_task(resource, wait, task.url, task.done))
        }
    };
    Some(Claim {
        needs,
        is_essential: true,
        ..claim("wait", text)
    })
}

/// Of the writes, only the first that waits must announce the task.
fn of_task(resource: &Resource, wait: &Wait, url: Location, done: State) -> Vec<Need> {
    let all = &resource.operations;
    let first = wait.after.iter().find_map(|step| match step {
        LifeStep::Create => Some(&all.create),
        LifeStep::Update => all.update.as_ref(),
        LifeStep::Delete => all.delete.as_ref(),
        LifeStep::Read => None,
    });
    let announcement = match url {
        Location::Header(name) => first.map(|write| header(write, &name)),
        Location::Body(at) => first.map(|write| property(write, at, &[])),
        Location::Path(path) => {
            return vec![Need::Property {
                operation: format!("GET {path}"),
                state: done,
            }];
        }
    };
    let task = (!done.at.is_empty()).then_some(Need::Task(done));
    announcement.into_iter().chain(task).collect()
}

fn further(then: &Then) -> Vec<Claim> {
    let call = then.call.call();
    let about = |key: &str, effect: &str, address: &str| Claim {
        attribute: Some(address.to_owned()),
        ..claim(key, format!("`{call}` {effect} `{address}`"))
    };
    if let Some(switch) = then.switch() {
        return switch
            .sets
            .keys()
            .map(|address| about("then", "switches", address))
            .collect();
    }
    let layout = Layout::of(&then.call, "");
    if let Some(element) = layout.inputs.iter().find_map(elements::parse) {
        return vec![about("members", element.effect(), element.list)];
    }
    if then.is_read() {
        let names = then.supplied().join("`, `");
        return vec![claim("read", format!("`{call}` returns `{names}`"))];
    }
    let mut carried = then.carried();
    carried.retain(|address| then.call.path_parameters.values().all(|key| key != address));
    if then.when.is_of_deletion() || carried.is_empty() {
        return vec![claim("then", format!("`{call}` changes no argument"))];
    }
    Vec::from_iter(
        carried
            .into_iter()
            .map(|address| about("then", "sets", address)),
    )
}
