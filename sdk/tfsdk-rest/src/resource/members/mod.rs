//! Updates sets whose elements are added and removed by one request each, as in `PUT /teams/{id}/members/{user}`.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which operations and key does a list of objects have? | `list` |
//! | Which of its objects does the plan show as replaced? | `plan` |
//! | In which order are the requests sent, and what does the state say after each? | `session` |
//! | Which objects does the server have between two requests? | `snapshot` |
//! | Which planned, prior and read objects belong together, and what does each need? | `slots` |
//! | Has someone else added an element since the plan? | `races` |
//! | What is the request for one object, and how is it sent and awaited? | `requests`, `send` |
//! | What happens in one attempt of the request for an object or a scalar? | `attempt` |
//! | Does an error mean that the list is full? | `full_list` |
//! | How does the list go into a full update of its parent? | `in_parent` |
//! | What happens to the members of an object that existed before its create? | `adoption` |

pub(crate) mod adoption;
pub(crate) mod attempt;
mod full_list;
pub(crate) mod in_parent;
pub(crate) mod list;
pub(crate) mod plan;
mod races;
mod requests;
mod send;
mod session;
mod slots;
mod snapshot;

pub(crate) use attempt::MemberWrite;

use super::RestResource;
use super::concurrency::shared_object;
use super::preserve::read_first;
use super::update::decide::Way;
use super::waiting::consistency;
use super::write::attempts::{self, Target};
use super::write::{self, Write, follow_ups};
use crate::convergence::is_respelled;
use crate::declaration::{Attribute, Body, Kind, Operation, Resource, Sent, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Reply, check_types};
use crate::failure::Failure;
use crate::value::{changed, collection, elements, identifying, member, put};
use crate::wire::request::{Content, Decision, Phase};
use crate::wire::response::Decoded;
use attempt::{AddedBy, Change};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk_conventions::placeholder::{self, ElementEdit};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Edit {
    Add,
    Remove,
}

impl Edit {
    /// The suffix of the placeholder for the element, as in `{members.added}`.
    fn placeholder(self) -> &'static str {
        match self {
            Self::Add => "added",
            Self::Remove => "removed",
        }
    }

    /// The values for the path and query of the request for one `element` of `attribute`.
    pub(crate) fn arguments(self, known: &Value, attribute: &Attribute, element: &Value) -> Value {
        let mut arguments = known.clone();
        let one = Value::object([(self.placeholder(), element.clone())]);
        put(&mut arguments, attribute.name, one);
        arguments
    }
}

/// For each set to change, the managed elements that the server has so far.
#[derive(Debug)]
pub(crate) struct Applied(Vec<(&'static Attribute, Value)>);

impl Applied {
    pub(crate) fn is_due(&self) -> bool {
        !self.0.is_empty()
    }

    /// Writes the sets to `state`, so that after a failure it has only the changes that succeeded.
    pub(crate) fn keep_in(&self, state: &mut Value) {
        for (attribute, value) in &self.0 {
            put(state, attribute.name, value.clone());
        }
    }
}

/// The elements of `all` that `others` has, and those that it lacks, by the attribute's equality.
fn partition(attribute: &Attribute, all: &[Value], others: &[Value]) -> (Vec<Value>, Vec<Value>) {
    let key = |value: &Value| match attribute.kind {
        Kind::Set(element) | Kind::List(element) => identifying(attribute, element, value),
        _ => value.clone(),
    };
    let others: BTreeSet<Value> = others.iter().map(key).collect();
    all.iter()
        .cloned()
        .partition(|one| others.contains(&key(one)))
}

/// The elements that were `read`, in the spelling with which Terraform has added them: `Alice` of `prior` for `alice`.
fn as_spelled_in(
    attribute: &Attribute,
    prior: &[Value],
    planned: &[Value],
    read: &[Value],
) -> Vec<Value> {
    let respelled = partition(attribute, prior, read).1;
    let spelling = |stored: &Value| {
        let is_known = prior.contains(stored) || planned.contains(stored) || attribute.is_strict();
        let own = respelled
            .iter()
            .find(|own| !is_known && is_respelled(own, stored));
        own.unwrap_or(stored).clone()
    };
    read.iter().map(spelling).collect()
}

/// The requests that turn `stored` into `planned`, removing only `removable` elements. Additions come first, because
/// APIs refuse to remove the last owner. But `Bob` is removed before `bob` is added, or a server that ignores case
/// would lose both.
fn edits_between(
    attribute: &Attribute,
    [stored, planned, removable]: [&[Value]; 3],
) -> Vec<(Edit, Value)> {
    let added = partition(attribute, planned, stored).1;
    let unwanted = partition(attribute, stored, planned).1;
    let removed = partition(attribute, &unwanted, removable).0;
    let is_readded = |old: &Value| added.iter().any(|new| is_respelled(old, new));
    let (early, late): (Vec<_>, Vec<_>) = removed.into_iter().partition(is_readded);
    let stages = [
        (Edit::Remove, early),
        (Edit::Add, added),
        (Edit::Remove, late),
    ];
    let edits = stages.into_iter();
    edits
        .flat_map(|(edit, elements)| elements.into_iter().map(move |one| (edit, one)))
        .collect()
}

/// The addresses in the parameters and the body template of `operation`.
fn inputs(
    declaration: &'static Resource,
    operation: &Operation,
) -> impl Iterator<Item = &'static str> {
    let template = match operation.body {
        Body::Fixed(text) => text,
        _ => "",
    };
    let in_body = placeholder::in_template(template);
    write::parameters(declaration, operation).chain(in_body)
}

fn performs(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
    edit: Edit,
) -> bool {
    matches!(attribute.kind, Kind::Set(_) | Kind::List(_)) && {
        let element = Some((attribute.name, edit.placeholder()));
        let mut addresses = inputs(declaration, operation);
        addresses.any(|address| address.split_once('.') == element)
    }
}

/// Whether `operation` adds, updates or removes one element.
pub(super) fn edits_members(declaration: &'static Resource, operation: &Operation) -> bool {
    let edits =
        |one| [Edit::Add, Edit::Remove].map(|edit| performs(declaration, operation, one, edit));
    let attributes = declaration.attributes.iter();
    attributes.flat_map(edits).any(|is_edit| is_edit)
        || (inputs(declaration, operation)).any(|address| ElementEdit::parse(address).is_some())
}

pub(super) fn member_request(
    declaration: &'static Resource,
    attribute: &Attribute,
    edit: Edit,
) -> Option<&'static Operation> {
    let follow_ups = declaration.binding.then.iter();
    let mut all = follow_ups.map(|then| &then.operation);
    all.find(|operation| performs(declaration, operation, attribute, edit))
}

pub(super) fn has_members(declaration: &'static Resource, attribute: &Attribute) -> bool {
    member_request(declaration, attribute, Edit::Add).is_some()
        || has_objects(declaration, attribute)
}

/// Whether `attribute` is a list of objects with requests of their own.
pub(super) fn has_objects(declaration: &'static Resource, attribute: &Attribute) -> bool {
    list::element_request(declaration, attribute, ElementEdit::Add).is_some()
}

/// The sets of a new object that still need requests after its create.
pub(super) fn members_after_create(declaration: &'static Resource, config: &Value) -> Applied {
    let mut applied = changed_members(declaration, config, &Value::Null);
    applied.0.retain(|(attribute, _)| {
        let is_whole = |list: list::List| {
            list.is_in_create() && !list.element.has(|one| one.sent == Sent::OnUpdate)
        };
        !list::object_list(declaration, attribute).is_some_and(is_whole)
    });
    applied
}

/// The sets that `plan` changes, with their elements in `prior`.
pub(super) fn changed_members(
    declaration: &'static Resource,
    plan: &Value,
    prior: &Value,
) -> Applied {
    let attributes = declaration.attributes.iter();
    let sets = attributes.filter(|one| has_members(declaration, one));
    let changes = |one: &&Attribute| {
        let (plan, prior) = (member(plan, one.name), member(prior, one.name));
        // On create, an empty set removes the elements that the server adds.
        let is_set = prior.is_null() && !plan.is_null();
        !plan.is_unknown() && (is_set || changed(one, plan, prior))
    };
    let before = |one: &'static Attribute| (one, member(prior, one.name).clone());
    Applied(sets.filter(changes).map(before).collect())
}

/// Adds and removes elements until each set in `applied` is as planned, and records the progress there. Returns
/// whether there was such a set.
pub(super) async fn write_members(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    decision: &Decision,
    known: &Value,
    applied: &mut Applied,
) -> Result<bool, Failure> {
    let is_due = applied.is_due();
    let (mut lists, mut sets) = (Vec::new(), Vec::new());
    for (attribute, value) in &mut applied.0 {
        match list::object_list(resource.declaration, attribute) {
            Some(list) if content.phase == Phase::Create && list.is_in_create() => {
                value.clone_from(member(known, attribute.name));
                lists.push((list, value));
            }
            Some(list) => lists.push((list, value)),
            None => sets.push((*attribute, value)),
        }
    }
    if !sets.is_empty() {
        write_scalars(resource, exchange, content, decision, known, sets).await?;
    }
    for (list, value) in lists {
        let written = session::write_objects(
            resource,
            exchange,
            (content, decision),
            (&list, known),
            value,
        );
        Box::pin(written).await?;
    }
    Ok(is_due)
}

/// Reads the object again, because the main request may have added elements, such as the creator.
async fn read_members(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Decoded, Failure> {
    let stored = consistency::fetch_new(declaration, exchange, known)
        .await?
        .ok_or_else(|| {
            Failure::new(
                "The API reports that the object does not exist, so its members were not \
             changed. Plan and apply again to recreate it.",
            )
        })?;
    check_types(exchange, &stored)?;
    Ok(stored)
}

async fn write_scalars(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    decision: &Decision,
    known: &Value,
    sets: Vec<(&'static Attribute, &mut Value)>,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let stored = read_members(declaration, exchange, known).await?;
    let has_existed = content.phase == Phase::Update || adoption::always_exists(declaration);
    if has_existed {
        let sets = sets.iter().map(|(attribute, _)| *attribute);
        read_first::mark_contested(
            resource,
            exchange,
            sets,
            content.prior,
            stored.value.clone(),
        );
    }
    for (attribute, applied) in sets {
        let read = elements(member(&stored.value, attribute.name));
        let planned = elements(member(content.plan, attribute.name));
        let stored = &as_spelled_in(attribute, elements(applied), planned, read)[..];
        let shared = declaration.binding.owns_listed;
        let is_shared = shared.contains(&attribute.name);
        // An object that has existed loses only what the plan showed.
        let removable = match !has_existed && !is_shared {
            true => stored.to_vec(),
            false => elements(applied).to_vec(),
        };
        let mut present = partition(attribute, stored, &[planned, &removable].concat()).0;
        for (edit, element) in edits_between(attribute, [stored, planned, &removable]) {
            *applied = collection(&attribute.kind, present.clone());
            let position = stored.iter().position(|other| *other == element);
            let sent = position.map_or(&element, |index| &read[index]);
            let edited =
                edit_member(resource, exchange, decision, known, (attribute, edit, sent)).await;
            // Others have added it in the server's spelling.
            let exists = is_shared
                && edit == Edit::Add
                && read.iter().any(|other| is_respelled(other, &element));
            match edited {
                Err(failure) if exists && failure.status() == Some(409) => {}
                edited => edited?,
            }
            match edit {
                Edit::Add => present.push(element),
                Edit::Remove => present.retain(|one| *one != element),
            }
        }
        *applied = member(content.plan, attribute.name).clone();
    }
    Ok(())
}

async fn edit_member(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    known: &Value,
    (attribute, edit, element): (&'static Attribute, Edit, &Value),
) -> Result<(), Failure> {
    let Some(operation) = member_request(resource.declaration, attribute, edit) else {
        return Ok(());
    };
    let step = match decision.phase {
        Phase::Create => Step::Create,
        Phase::Update => Step::Update,
    };
    let ways = [Way::new(decision.of_element(known, attribute, element), [])];
    let write = Write::new(resource, exchange, operation, known, &ways[0].decision);
    let mut target = MemberWrite::new(resource, exchange, Change::Scalar(attribute, edit, element));
    let reply = Box::pin(attempts::send_attempts(
        write,
        &ways,
        Target::Member(&mut target),
    ))
    .await;
    let (may_be_applied, added_by) = (target.outcome.is_some(), target.added_by);
    let request = async {
        let accepted = match reply? {
            Reply::Gone(_) if edit == Edit::Remove => return Ok(()),
            _ if added_by == Some(AddedBy::EarlierAttempt) => return Ok(()),
            reply => reply.accepted_write()?,
        };
        shared_object::record_member(resource, exchange, known, (attribute, edit, element));
        let waited = follow_ups::await_follow_up(resource, exchange, step, &accepted, known);
        waited.await.map_err(WaitFailure::failure)
    };
    let Err(failure) = request.await else {
        return Ok(());
    };
    let verb = match edit {
        Edit::Add => "added to",
        Edit::Remove => "removed from",
    };
    let (element, name) = (exchange.shown(element), attribute.name);
    let change = format!("{verb} `{name}`");
    Err(explain_edit(
        failure,
        element.as_str(),
        &change,
        may_be_applied,
    ))
}

/// Adds what is known of the `change` of one `element` that has ended in `failure`, such as "added to `users`".
fn explain_edit(failure: Failure, element: &str, change: &str, may_be_applied: bool) -> Failure {
    let outcome = match may_be_applied || failure.follows_doubtful_attempt() {
        true => "may or may not have been",
        false => "was not",
    };
    failure.and(&format!(
        "{element} {outcome} {change}. The state has the changes that succeeded before it."
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{STRING, set};
    use proptest::collection::btree_set;
    use proptest::prelude::*;

    #[test]
    fn a_respelled_member_is_removed_before_it_is_added() {
        let [stored, planned] = [["ann", "bob"], ["Ann", "cy"]].map(|all| all.map(Value::string));
        let edits = edits_between(&set("users", &STRING), [&stored, &planned, &stored]);
        let edits = Vec::from_iter(
            edits
                .iter()
                .map(|(edit, one)| (*edit, one.as_str().unwrap())),
        );
        let wanted = [
            (Edit::Remove, "ann"),
            (Edit::Add, "Ann"),
            (Edit::Add, "cy"),
            (Edit::Remove, "bob"),
        ];
        assert_eq!(edits, wanted);
    }

    proptest! {
        #[test]
        fn edits_reach_the_plan_and_spare_foreign_elements(
            stored in btree_set("[a-f]", 0..6),
            planned in btree_set("[a-f]", 0..6),
            removable in btree_set("[a-f]", 0..6),
        ) {
            let values = [&stored, &planned, &removable]
                .map(|all| all.iter().map(Value::string).collect::<Vec<_>>());
            let mut server = stored.clone();
            let edits = edits_between(&set("users", &STRING), values.each_ref().map(Vec::as_slice));
            for (edit, element) in edits {
                let name = element.as_str().unwrap();
                let has_effect = match edit {
                    Edit::Add => server.insert(name.to_owned()),
                    Edit::Remove => server.remove(name),
                };
                prop_assert!(has_effect);
            }
            prop_assert_eq!(server, &planned | &(&stored - &removable));
        }
    }
}
