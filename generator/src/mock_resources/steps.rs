//! Describes each operation of a resource to the mock: its purpose, its keys, and what it does to the object.

use super::request::{Input, Layout};
use super::{elements, places, readiness};
use crate::model::{
    Attribute, AttributeMap, Body, Clear, Gone, LifeStep, Method, OnDestroy, Operation, Presence,
    Resource, Sent, Sign, Switch, Switched, Then, Told, Wait, When,
};
use crate::source::property_path;
use openapi_mock::description::{Entries, Key, Location, Move, Role, State, Step, Task};

/// Every operation that the resource uses.
pub fn operations(resource: &Resource) -> impl Iterator<Item = &Operation> {
    let all = &resource.operations;
    let main = all.steps().into_iter().flatten();
    let further = all.then.iter().map(|then| &then.call);
    main.chain(&all.list).chain(&resource.find).chain(further)
}

/// The create comes first, and the read before the lists.
pub fn of(resource: &Resource) -> Vec<Step> {
    let all = &resource.operations;
    let mut steps = vec![write(
        resource,
        &all.create,
        Role::Create,
        Some(LifeStep::Create),
    )];
    let reads = all.read.iter().map(|read| match read.among.is_empty() {
        true => (read, Role::Read),
        false => (read, Role::List),
    });
    let lists = all.list.iter().chain(&resource.find);
    let reads = reads.chain(lists.map(|list| (list, Role::List)));
    steps.extend(reads.map(|(operation, role)| read(resource, operation, role)));
    let update = all.update.iter();
    steps.extend(update.map(|one| write(resource, one, Role::Update, Some(LifeStep::Update))));
    let delete = all.delete.iter();
    steps.extend(delete.map(|one| write(resource, one, Role::Delete, Some(LifeStep::Delete))));
    steps.extend(all.then.iter().map(|then| further(resource, then)));
    steps.dedup();
    steps
}

/// What all steps have.
fn addressed(resource: &Resource, operation: &Operation, layout: &Layout, role: Role) -> Step {
    Step {
        role,
        operation: operation.call(),
        constants: layout.constants.clone(),
        keys: match role {
            Role::Create => Vec::new(),
            _ => keys(resource, operation, layout),
        },
        unwrap: places::pointer(&operation.unwraps),
        gone: gone(operation).map(|gone| (gone.status, gone.body.clone())),
        is_singleton: is_singleton(resource),
        ..Step::default()
    }
}

/// The most unusual response for a missing object.
pub fn gone(operation: &Operation) -> Option<&Gone> {
    let all = operation.gone.iter();
    all.min_by_key(|gone| matches!(gone.status, 404 | 410) && gone.body.is_empty())
}

fn is_singleton(resource: &Resource) -> bool {
    let all = &resource.operations;
    // The write may add the id that the read returns.
    let is_read_where_written = all.direct_read().is_some_and(|read| {
        let added = all.create.path.strip_prefix(&read.path);
        added.is_some_and(|added| added.is_empty() || added.starts_with("/{"))
    });
    all.delete.is_none() && (is_read_where_written || resource.import.is_empty())
        || matches!(resource.on_destroy, OnDestroy::Reset(_))
}

/// The first place at which the request has each attribute that addresses the object.
fn keys(resource: &Resource, operation: &Operation, layout: &Layout) -> Vec<Key> {
    let is_in_object = |address: &str| {
        let is_sent =
            |one: &Attribute| one.sent == Sent::Always && one.presence != Presence::Computed;
        let is_whole = operation.sends_full_object() || operation.body == Body::Echo;
        operation.always.iter().any(|own| own == address)
            || operation.inputs().any(|own| own == address)
            || is_whole && resource.attributes.find(address).is_some_and(is_sent)
    };
    let keys = places::keys(resource).into_iter().filter_map(|address| {
        let input = layout.inputs.iter().find(|one| one.address == *address);
        let is_identity = resource.import.contains(address);
        let sent = match (input, &layout.object) {
            (Some(input), _) if elements::parse(input).is_some() => return None,
            (Some(input), _) if is_identity || !input.is_in_body() => input.at.clone(),
            (None, Some(object)) if is_identity && is_in_object(address) => {
                object.clone() + &places::at(&resource.attributes, address, places::sent)
            }
            _ => return None,
        };
        let slot = places::slot(resource, address);
        Some(Key { sent, slot })
    });
    keys.collect()
}

fn read(resource: &Resource, operation: &Operation, role: Role) -> Step {
    let layout = Layout::of(operation, &operation.wraps);
    let entries = operation
        .entries
        .as_ref()
        .zip(operation.among.keys().next());
    Step {
        entries: entries.map(|(value, key)| Entries {
            key: places::pointer(key),
            value: places::pointer(value),
        }),
        ..addressed(resource, operation, &layout, role)
    }
}

fn further(resource: &Resource, then: &Then) -> Step {
    let operation = &then.call;
    if then.is_read() {
        // For a further read, `wraps` is the response's location in the object.
        let (part, role) = match operation.wraps.strip_suffix("/*") {
            Some(list) => (list, Role::ListPart),
            None => (operation.wraps.as_str(), Role::ReadPart),
        };
        return Step {
            part: places::pointer(part),
            is_singleton: false,
            ..addressed(resource, operation, &Layout::of(operation, ""), role)
        };
    }
    if let Some(switch) = then.switch() {
        return switching(resource, operation, switch);
    }
    let waits = &resource.waiting.waits;
    let creates_differ = waits.iter().any(|wait| wait.after == [LifeStep::Create]);
    let (role, after) = match then.when {
        When::BeforeDelete | When::Delete => (Role::Accompany, None),
        When::Create => (Role::Update, None),
        When::Either if creates_differ => (Role::Update, None),
        When::Update | When::Either => (Role::Update, Some(LifeStep::Update)),
    };
    write(resource, operation, role, after)
}

/// An update that leaves the object with the values that `switch` sets.
fn switching(resource: &Resource, operation: &Operation, switch: &Switch) -> Step {
    let mut step = write(resource, operation, Role::Update, Some(LifeStep::Update));
    for (address, effect) in &switch.sets {
        let at = places::at(&resource.attributes, address, places::read);
        let attribute = resource.attributes.find(address);
        let Some(attribute) = attribute.filter(|attribute| attribute.is_readable()) else {
            continue;
        };
        let value = match effect {
            Switched::Configured => continue,
            Switched::Null => None,
            Switched::To(text) => places::as_read(attribute, text),
        };
        match value {
            Some(value) => step.states.push(State {
                at,
                values: vec![value],
            }),
            None => step.clears.push(at),
        }
    }
    step
}

/// `after` selects the waits that follow it.
fn write(resource: &Resource, operation: &Operation, role: Role, after: Option<LifeStep>) -> Step {
    let layout = Layout::of(operation, &operation.wraps);
    let mut step = addressed(resource, operation, &layout, role);
    let waits = resource.waiting.waits.iter();
    let waits = waits.filter(|wait| after.is_some_and(|after| wait.after.contains(&after)));
    step.tasks = waits.clone().filter_map(task).collect();
    if matches!(role, Role::Delete | Role::Accompany) {
        return step;
    }
    step.clears = waits
        .clone()
        .filter_map(|wait| absence(resource, wait))
        .collect();
    let awaited = waits.filter_map(|wait| state(resource, wait));
    step.states = Vec::from_iter(awaited.flat_map(|one| readiness::states(resource, one)));
    step.id = operation.told.as_ref().map(|told| match told {
        Told::Header(name) => Location::Header(name.clone()),
        Told::Answer(at) => Location::Body(at.clone()),
    });
    if elements::describe(resource, &layout, &mut step) {
        return step;
    }
    step.object.clone_from(&layout.object);
    if operation.body == Body::JsonPatch || operation.media_type.contains("json-patch") {
        step.role = Role::JsonPatch;
        if operation.body != Body::JsonPatch {
            step.object = Some("/body".to_owned());
        }
        return step;
    }
    step.moves = moves(resource, &layout, &step.keys);
    if role == Role::Update {
        add_removals(resource, operation, &layout, &mut step);
        add_upsert_keys(resource, &layout, &mut step);
    }
    step
}

/// An update that repeats the create, and takes no id, selects its object by the arguments that force replacement.
fn add_upsert_keys(resource: &Resource, layout: &Layout, step: &mut Step) {
    let own = resource.import.last().map(|id| places::slot(resource, id));
    let takes_id = step.keys.iter().any(|key| Some(&key.slot) == own.as_ref());
    let is_upsert = step.operation == resource.operations.create.call();
    let Some(object) = &layout.object else {
        return;
    };
    if takes_id || !is_upsert {
        return;
    }
    for (name, attribute) in &resource.attributes {
        let is_sent = attribute.sent == Sent::Always && attribute.kind.is_scalar();
        if attribute.replaces && is_sent && attribute.is_readable() {
            step.keys.push(Key {
                sent: format!("{object}{}", places::sent(attribute)),
                slot: places::slot(resource, name),
            });
        }
    }
}

fn moves(resource: &Resource, layout: &Layout, keys: &[Key]) -> Vec<Move> {
    let attributes = &resource.attributes;
    let moved = |address: &str, sent| {
        places::moved(
            attributes.find(address),
            sent,
            places::slot(resource, address),
        )
    };
    let mut moves = Vec::new();
    if let Some(object) = &layout.object {
        moves = places::moves(attributes, object);
        let unreturned = places::keys(resource).into_iter();
        let unreturned =
            unreturned.filter(|address| !places::slot(resource, address).starts_with('/'));
        for address in unreturned.filter(|address| {
            attributes
                .find(address)
                .is_some_and(|one| one.sent != Sent::Never)
        }) {
            let sent = places::at(attributes, address, places::sent);
            moves.push(moved(address, format!("{object}{sent}")));
        }
    }
    let is_value = |input: &&Input| keys.iter().all(|key| key.sent != input.at);
    let inputs = layout.inputs.iter().filter(is_value);
    moves.extend(inputs.map(|input| moved(&input.address, input.at.clone())));
    moves
}

/// Decides for each attribute of an update whether the server drops its value when the request lacks or empties it.
fn add_removals(resource: &Resource, operation: &Operation, layout: &Layout, step: &mut Step) {
    let is_full = match operation.body {
        Body::Full | Body::Echo => true,
        Body::Changed => false,
        _ => operation.method == Method::Put,
    };
    let drops_omitted = is_full && !resource.writes.keeps_omitted;
    let is_carried = |name: &str, attribute: &Attribute| match &operation.body {
        Body::Only(names) => names.iter().any(|own| own == name),
        _ => layout.object.is_some() && matches!(attribute.sent, Sent::Always | Sent::OnUpdate),
    };
    for (name, attribute) in &resource.attributes {
        let is_input = |input: &Input| input.is_in_body() && input.address == *name;
        let is_named = layout.inputs.iter().any(is_input);
        if attribute.presence == Presence::Computed || !is_named && !is_carried(name, attribute) {
            continue;
        }
        let is_whole = is_named || operation.sends_full_object();
        if drops_omitted || is_whole && attribute.clear == Clear::Omit {
            step.resets.extend(pointers(attribute));
        } else if attribute.clear == Clear::Empty || is_whole && is_collection_or_object(attribute)
        {
            step.replaces.extend(pointers(attribute));
        }
    }
}

fn is_collection_or_object(attribute: &Attribute) -> bool {
    let kind = &attribute.kind;
    kind.innermost() != kind || kind.object().is_some()
}

/// Where the stored object has an attribute, or the members of a variant.
fn pointers(attribute: &Attribute) -> Vec<String> {
    let of_members = |members: &AttributeMap| {
        let arguments = members
            .values()
            .filter(|one| one.presence != Presence::Computed);
        Vec::from_iter(arguments.flat_map(pointers))
    };
    let mut all = match attribute.kind.object() {
        Some(members) if attribute.inline => of_members(members),
        _ => vec![places::read(attribute), places::sent(attribute)],
    };
    all.dedup();
    all
}

/// The pointer to the value whose absence ends a wait.
fn absence(resource: &Resource, wait: &Wait) -> Option<String> {
    let Sign::Attribute(address) = &wait.sign else {
        return None;
    };
    let awaits_absence = wait.done.iter().any(String::is_empty);
    awaits_absence.then(|| places::at(&resource.attributes, address, places::read))
}

/// The state of the object that ends a wait.
pub fn state(resource: &Resource, wait: &Wait) -> Option<State> {
    let Sign::Attribute(address) = &wait.sign else {
        return None;
    };
    (!wait.done.is_empty() && absence(resource, wait).is_none()).then(|| State {
        at: places::at(&resource.attributes, address, places::read),
        values: resource.attributes.api_values(address, &wait.done),
    })
}

pub fn task(wait: &Wait) -> Option<Task> {
    let url = match &wait.sign {
        Sign::Attribute(_) | Sign::Gone => return None,
        Sign::Header(name) => Location::Header(name.clone()),
        Sign::Answer(at) => Location::Body(property_path::pointer(at)),
        Sign::Path(path) => Location::Path(path.clone()),
    };
    Some(Task {
        url,
        done: State {
            at: property_path::pointer(&wait.field),
            values: wait.done.clone(),
        },
        outcome: (!wait.outcome.is_empty()).then(|| State {
            at: property_path::pointer(&wait.outcome),
            values: wait.success.clone(),
        }),
        error: property_path::pointer(&wait.error),
        result: property_path::pointer(&wait.result),
    })
}
