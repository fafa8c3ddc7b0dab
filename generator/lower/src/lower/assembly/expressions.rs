//! Gives finished types the jq expressions of their entry and of its operations, and reports those that cannot run.
//! The attributes have their own already. The lock keeps no expression, so this runs after it.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::context::Context;
use crate::lower::operation::stated_error;
use crate::lower::reference::lookup;
use crate::mapping::{OperationMapping, Placed, ResourceMapping};
use crate::model::{
    Attribute, AttributeMap, Body, Converts, DataSource, Direction, Expression, ExpressionKey,
    Lookup, Method, Operation, Presence, Provider, Resource, Sent, Then, ThenRole,
};
use crate::source::Position;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::suggestion::Suggestion;
use tfsdk_jq::Program;

/// The names of the types that a provider had before those of an entry were added.
pub struct Earlier([BTreeSet<String>; 2]);

impl Earlier {
    /// `None` if the entry has no expressions of its own.
    pub fn of(provider: &Provider, entry: &ResourceMapping) -> Option<Self> {
        (!entry.parts.expressions.is_empty()).then(|| {
            Self([
                provider.resources.keys().cloned().collect(),
                provider.data_sources.keys().cloned().collect(),
            ])
        })
    }
}

/// One expression of an entry.
struct Stated<'a> {
    source: &'a Placed<String>,
    direction: Direction,
    /// `create`, `read`, `update`, `delete`, `list`, `find`, `then`, or empty for the object.
    step: &'static str,
    operation: Option<&'a OperationMapping>,
}

impl Stated<'_> {
    fn at<'a>(&'a self, converts: Converts<'a>) -> Expression<'a> {
        let (key, source) = (converts.key(self.direction), &self.source.value);
        Expression { key, source }
    }
}

/// Adds the expressions of `entry` to the types that `provider` has gained.
pub fn add(
    context: Context<'_>,
    entry: &ResourceMapping,
    Earlier([resources, sources]): &Earlier,
    provider: &mut Provider,
    sink: &mut Sink,
) {
    let mut all = Vec::from_iter(
        entry
            .parts
            .expressions
            .iter()
            .map(|source| stated(entry, source)),
    );
    // The read's expression, and then the list's, also serve other requests of the same operation that have none.
    all.order_by_key(|stated| stated.step == "read");
    let mut used = BTreeSet::new();
    for (name, resource) in &mut provider.resources {
        if !resources.contains(name) {
            for stated in &all {
                match add_to_resource(context, entry, stated, resource) {
                    Ok(false) => continue,
                    Ok(true) => {}
                    Err(why) => sink.push(misfit(&stated.source.position, why)),
                }
                used.insert(&stated.source.position);
            }
        }
    }
    for (name, source) in &mut provider.data_sources {
        if !sources.contains(name) {
            for stated in &all {
                match add_to_data_source(context, entry, stated, source) {
                    Ok(false) => continue,
                    Ok(true) => {}
                    Err(why) => sink.push(misfit(&stated.source.position, why)),
                }
                used.insert(&stated.source.position);
            }
        }
    }
    if !sink.has_errors() {
        for unused in all
            .iter()
            .filter(|stated| !used.contains(&stated.source.position))
        {
            sink.push(misfit(
                &unused.source.position,
                "the provider sends no such request",
            ));
        }
    }
}

fn stated<'a>(entry: &'a ResourceMapping, source: &'a Placed<String>) -> Stated<'a> {
    let owner = source.position.pointer.parent();
    let is_owner = |call: &&OperationMapping| call.position.pointer == owner;
    let steps = [
        ("create", &entry.create),
        ("read", &entry.read),
        ("update", &entry.update),
        ("delete", &entry.delete),
        ("list", &entry.list),
        ("find", &entry.identity.find),
    ];
    let step = steps
        .into_iter()
        .find(|(_, call)| call.iter().any(|call| is_owner(&call)));
    let operation = entry.calls().find(is_owner);
    Stated {
        source,
        direction: Direction::of_key(&source.position.pointer.last())
            .unwrap_or(Direction::FromResponse),
        step: step.map_or(
            if operation.is_some() { "then" } else { "" },
            |(step, _)| step,
        ),
        operation,
    }
}

/// Returns whether the resource has a place for the expression.
fn add_to_resource(
    context: Context<'_>,
    entry: &ResourceMapping,
    stated: &Stated<'_>,
    resource: &mut Resource,
) -> Result<bool, &'static str> {
    let (operations, is_request) = (
        &resource.operations,
        stated.direction == Direction::ToRequest,
    );
    let reads = [
        ("read", operations.read.as_ref()),
        ("list", operations.list.as_ref()),
        ("find", resource.find.as_ref()),
    ];
    let follow_up_step;
    let (converts, call) = match stated.step {
        "" => {
            let mut writes = operations.update.iter().chain([&operations.create]);
            if is_request && resource.element.is_none() && !writes.all(sends_object) {
                return Err(
                    "the create or the update sends no object; move it under that operation",
                );
            }
            (Converts::Itself, None)
        }
        "then" => match follow_up(context, entry, stated, resource) {
            Some(index) => {
                follow_up_step = format!("then.{index}");
                (
                    Converts::Body(&follow_up_step),
                    Some(&operations.then[index].call),
                )
            }
            None => return Ok(false),
        },
        // `gen import` may add the list later.
        "list" => (Converts::Body("list"), operations.list.as_ref()),
        step => {
            let writes = [
                ("create", Some(&operations.create)),
                ("update", operations.update.as_ref()),
                ("delete", operations.delete.as_ref()),
            ];
            match writes.iter().chain(&reads).find(|(name, _)| *name == step) {
                Some((_, Some(call))) => (Converts::Body(step), Some(*call)),
                _ => return Ok(false),
            }
        }
    };
    let is_read = matches!(stated.step, "read" | "list" | "find");
    check(stated, call, !is_read && operations.read.is_some())?;
    check_error_field(context, entry, stated, call)?;
    let mut converted = vec![converts];
    if let (true, Some(call)) = (is_read && !is_request, call) {
        let alike = reads.iter().filter(|(step, other)| {
            other.is_some_and(|other| other.call() == call.call())
                && !has_own(entry, step, stated.direction)
        });
        converted.extend(alike.map(|(step, _)| Converts::Body(step)));
    }
    for converts in converted {
        stated
            .at(converts)
            .add_to(&mut resource.jq, &mut resource.reasons);
    }
    Ok(true)
}

/// Whether the entry has such an expression for `step`.
fn has_own(entry: &ResourceMapping, step: &str, direction: Direction) -> bool {
    let mut all = entry
        .parts
        .expressions
        .iter()
        .map(|source| stated(entry, source));
    all.any(|stated| stated.step == step && stated.direction == direction)
}

fn add_to_data_source(
    context: Context<'_>,
    entry: &ResourceMapping,
    stated: &Stated<'_>,
    source: &mut DataSource,
) -> Result<bool, &'static str> {
    let is_list = source.lookup != Lookup::One;
    let of_responses = match stated.direction {
        Direction::ToRequest => Direction::FromResponse,
        own => own,
    };
    let reads_list = stated.operation.is_some_and(|call| call.list.is_some());
    let (converts, call) = match (stated.step, is_list) {
        ("", _) if stated.direction == Direction::FromResponse => (Converts::Itself, None),
        ("read", false) => (Converts::Body("read"), Some(&source.read)),
        ("read", true)
            if entry.is_data_source || reads_list && !has_own(entry, "list", of_responses) =>
        {
            (Converts::Body("list"), Some(&source.read))
        }
        ("list", true) => (Converts::Body("list"), Some(&source.read)),
        ("list", false) => match &source.search {
            Some(search) => (Converts::Body("list"), Some(&search.list)),
            None if !source.read.among.is_empty() => (Converts::Body("read"), Some(&source.read)),
            None => return Ok(false),
        },
        _ => return Ok(false),
    };
    if call.is_some() && entry.is_data_source {
        check(stated, call, false)?;
        check_error_field(context, entry, stated, call)?;
    }
    stated
        .at(converts)
        .add_to(&mut source.jq, &mut source.reasons);
    Ok(true)
}

fn check(
    stated: &Stated<'_>,
    call: Option<&Operation>,
    can_read: bool,
) -> Result<(), &'static str> {
    let is_request = stated.direction == Direction::ToRequest;
    match call {
        Some(call) if is_request && call.method == Method::Get => Err("a `GET` has no body"),
        Some(call) if is_request && call.content.is_some() => Err("the body is not JSON"),
        Some(call) if !is_request && call.answers.is_some() => Err("the response is not JSON"),
        _ if !can_read && names(&stated.source.value, "$current") => {
            Err("`$current` needs a write, and a read of the object")
        }
        _ => Ok(()),
    }
}

fn check_error_field(
    context: Context<'_>,
    entry: &ResourceMapping,
    stated: &Stated<'_>,
    call: Option<&Operation>,
) -> Result<(), &'static str> {
    match (stated.direction, stated.operation.zip(call)) {
        (Direction::Error, Some((request, call))) => {
            stated_error::check(context, entry, request, call)
        }
        _ => Ok(()),
    }
}

fn names(source: &str, variable: &str) -> bool {
    Program::compile(source).is_ok_and(|program| program.names(variable))
}

fn sends_object(call: &Operation) -> bool {
    let is_patch = call.body == Body::JsonPatch || call.media_type.contains("json-patch");
    !is_patch
        && call.content.is_none()
        && (call.sends_object() || matches!(call.body, Body::Only(_)))
}

/// The index among the resource's follow-up requests of the one that has the expression. Those of one operation are in
/// the mapping's order.
fn follow_up(
    context: Context<'_>,
    entry: &ResourceMapping,
    stated: &Stated<'_>,
    resource: &Resource,
) -> Option<usize> {
    let api = context.api;
    let own = stated.operation?;
    let index = |call: &OperationMapping| lookup::index(api, call.named()?);
    let is_plain = |call: &OperationMapping| {
        (entry.then.iter()).any(|then| then.operation.position == call.position)
    };
    let steps = [
        &entry.create,
        &entry.read,
        &entry.update,
        &entry.delete,
        &entry.list,
        &entry.identity.find,
    ];
    let is_step = |call: &OperationMapping| {
        (steps.iter().copied().flatten()).any(|step| step.position == call.position)
    };
    let rank = (entry.calls())
        .filter(|call| {
            !is_step(call) && index(call) == index(own) && is_plain(call) == is_plain(own)
        })
        .position(|call| call.position == own.position)?;
    let documented = &api.operations[index(own)?];
    let is_alike = |then: &Then| {
        let found = context.calls.of(api, &then.call);
        found.is_some_and(|found| found.call() == documented.call())
            && matches!(then.role, ThenRole::FollowUp | ThenRole::Switch(_)) == is_plain(own)
    };
    let all = resource.operations.then.iter().enumerate();
    let (found, _) = all.filter(|(_, then)| is_alike(then)).nth(rank)?;
    Some(found)
}

fn misfit(at: &Position, why: &str) -> Diagnostic {
    let (why, help) = why.split_once("; ").unwrap_or((why, "remove it"));
    Diagnostic::error(
        Code::ModelInvariant,
        format!("this expression cannot run: {why}"),
    )
    .at(at, "")
    .help(help)
}

/// Reports the expressions of attributes that the finished types cannot run.
pub fn report(context: Context<'_>, provider: &Provider, sink: &mut Sink) {
    let mapping = context.mapping;
    let rule = mapping
        .rules
        .iter()
        .find(|rule| rule.settings.has_expression());
    for (name, resource) in &provider.resources {
        let entry = mapping.resources.get(provider.entry_of(name));
        let Some(at) = entry
            .map(|entry| &entry.position)
            .or(rule.map(|rule| &rule.position))
        else {
            continue;
        };
        for (key, source) in resource.expressions() {
            let Some(key) = ExpressionKey::parse(&key) else {
                continue;
            };
            let own = entry.and_then(|entry| {
                let attribute = entry.attributes.get(key.attribute()?)?;
                Some(attribute.position.child(key.direction.key()))
            });
            let at = own.as_ref().unwrap_or(at);
            if let Some(why) = conflict(resource, key, &source) {
                sink.push(misfit(at, &why));
            }
            let needs_state = key.direction == Direction::FromResponse
                && ["$plan", "$prior"]
                    .iter()
                    .any(|variable| names(&source, variable));
            if needs_state && resource.refreshes_from_list {
                let message = format!(
                    "`{name}` cannot be refreshed from its list: the expression at `{key}` needs each object's state"
                );
                let line = Suggestion::resource(provider.entry_of(name)).set("refresh", "read");
                let warning = Diagnostic::warning(Code::RuleUnmatched, message);
                sink.push(warning.at(at, "").help(format!("write {line}")));
            }
        }
    }
}

/// Why the expression at `key` cannot run, if it is an attribute's.
fn conflict(resource: &Resource, key: ExpressionKey<'_>, source: &str) -> Option<String> {
    let (address, direction) = (key.attribute()?, key.direction);
    if resource.operations.read.is_none() && names(source, "$current") {
        return Some("`$current` needs a read of the object".to_owned());
    }
    let mut keys = resource
        .operations
        .read
        .iter()
        .flat_map(|read| read.among.values());
    if resource.element.is_some() && keys.any(|name| name == address) {
        return Some(format!("`{address}` identifies the element in its parent"));
    }
    let (siblings, name): (&AttributeMap, _) = match address.rsplit_once('.') {
        Some((outer, name)) => (resource.attributes.find(outer)?.kind.object()?, name),
        None => (&resource.attributes, address),
    };
    let own = property(siblings.get(name)?, direction)?;
    let (other, _) = siblings.iter().find(|(other, sibling)| {
        let overlaps = |path: Vec<String>| path.iter().zip(&own).all(|(left, right)| left == right);
        *other != name && property(sibling, direction).is_some_and(overlaps)
    })?;
    Some(format!(
        "`{other}` has the same property as `{address}`; set both in the resource's `{}`, and declare them `undocumented`",
        direction.key()
    ))
}

/// The path of the attribute's property in responses or requests, if those have it.
fn property(attribute: &Attribute, direction: Direction) -> Option<Vec<String>> {
    match direction {
        _ if attribute.inline => None,
        Direction::FromResponse => attribute.is_readable().then(|| {
            let read = Attribute {
                wire: attribute.wire.clone(),
                ..Attribute::default()
            };
            read.request_path()
        }),
        Direction::Error => None,
        Direction::ToRequest => (attribute.sent != Sent::Never
            && attribute.presence != Presence::Computed)
            .then(|| attribute.request_path()),
    }
}
