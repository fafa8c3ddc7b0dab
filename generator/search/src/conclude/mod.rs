//! Derives a resource's [`Structure`] from the log of a search: the operations that worked on the test object, its key,
//! and how the server shows that it is gone.

mod absence;
mod entries;
mod guess;
mod step;

pub use absence::Absence;
pub use entries::Entries;
pub use guess::guess;
pub use step::Step;

use crate::call::{Key, Origin};
use crate::document::{Family, Input};
use crate::log::{Log, Purpose, Record};
use crate::observe::{Effect, Reading, TestObject};
use crate::tree::{self, Steps};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The operations with which an object was created, read, updated and deleted.
#[derive(Clone, Debug)]
pub struct Structure {
    pub create: Step,
    pub read: Step,
    /// A list that contains the object, unless `read` is itself that list.
    pub list: Option<Step>,
    pub update: Option<Step>,
    /// Further updates, each with the inputs that only it stores.
    pub setters: Vec<(Step, Vec<Steps>)>,
    pub delete: Step,
    pub absence: Option<Absence>,
    /// The key of the delete.
    pub key: Key,
    /// The path of that key in a list element.
    pub listed_key: Option<Steps>,
    /// The path of a name in the create request, and of the same name in a list element.
    pub listed_name: Option<(Steps, Steps)>,
    /// The path of an id that the create requires but the server ignores.
    pub ignored_id: Option<Steps>,
    /// The possible keys in the headers of the create's response.
    pub header_keys: Vec<Key>,
}

/// Why a search has found no structure.
#[derive(Clone, Debug, PartialEq)]
pub struct Miss {
    /// `create`, `read`, `update` or `delete`.
    pub step: &'static str,
    /// The operations that were tried for it, each with its last status, or 0 if it was not sent.
    pub tried: Vec<(String, u16)>,
}

impl Miss {
    fn of(step: &'static str, purpose: Purpose, record: Option<&Record>) -> Self {
        let mut tried = Vec::<(String, u16)>::new();
        for one in record.iter().flat_map(|record| record.all(purpose)) {
            tried.retain(|(call, _)| *call != one.call.operation.call());
            tried.push((one.call.operation.call(), one.response.status));
        }
        Self { step, tried }
    }
}

/// Picks from the log of a search the create, read, update and delete that worked on the last test object.
///
/// # Errors
/// The first step for which no operation has worked.
pub fn conclude(family: &Family, log: &Log) -> Result<Structure, Miss> {
    let record = log.records.last();
    let miss = |step, purpose| Miss::of(step, purpose, record);
    let subject = record.and_then(|one| TestObject::of(family, one));
    let subject = subject
        .filter(|_| log.records.len() > 1 || subject.is_some_and(|one| one.deletion().is_none()));
    let subject = subject.ok_or_else(|| miss("create", Purpose::Create))?;
    let mut readings = subject.readings();
    if readings.is_empty() {
        return Err(miss("read", Purpose::Find));
    }
    let (deletion, _) = subject
        .deletion()
        .ok_or_else(|| miss("delete", Purpose::Delete))?;
    let key = deletion
        .write
        .call
        .key()
        .ok_or_else(|| miss("delete", Purpose::Delete))?;
    if family.unwraps_rows {
        for reading in &mut readings {
            subject.unwrap_row(reading, &key.value);
        }
    }
    let best = &readings[0];
    // One key for all steps makes the simpler resource.
    let is_as_good = |one: &&Reading| {
        one.call.operation.index == best.call.operation.index && one.call.key() == Some(key)
    };
    let read = readings.iter().find(is_as_good).unwrap_or(best);
    let list = readings.iter().find(|one| one.list().is_some());
    let (update, setters) = updates(&subject, read);
    let mut plain_updates = family
        .updates
        .iter()
        .filter(|one| family.is_plain_update(one));
    // A preferred update may fail here without being wrong: the caller knows more, such as its preconditions.
    if update.is_none() && plain_updates.next().is_some_and(|one| !family.prefers(one)) {
        return Err(miss("update", Purpose::Update));
    }
    let listed = |value| subject.path_of(value, list?.found.object);
    let listed_name = subject.keys().into_iter().find_map(|key| match key.origin {
        Origin::Sent(steps) => Some((steps, subject.path_of(&key.value, list?.found.object)?)),
        _ => None,
    });
    let is_unreachable = read.list().is_some() && listed(&key.value).is_none()
        || key.origin == Origin::Shown && listed_name.is_none() && read.call.key() == Some(key);
    if is_unreachable {
        return Err(miss("read", Purpose::Find));
    }
    let subjects = log
        .records
        .iter()
        .filter_map(|one| TestObject::of(family, one));
    Ok(Structure {
        create: Step::of_write(&subject, subject.creation, read),
        read: Step::of_read(&subject, read),
        list: list
            .filter(|_| read.list().is_none())
            .map(|one| Step::of_read(&subject, one)),
        update,
        setters,
        delete: Step::of_write(&subject, deletion.write, read),
        absence: Absence::of(&Vec::from_iter(subjects)).map(|one| one.inside(&read.row_wrapper)),
        listed_key: listed(&key.value),
        listed_name,
        ignored_id: ignored_id(&subject, read),
        header_keys: subject.header_keys().collect(),
        key: key.clone(),
    })
}

/// Chooses the main update: the one that stored most values and erased fewest. Also returns the *setters*: further
/// updates, each with the inputs that no earlier update takes.
fn updates(subject: &TestObject, read: &Reading) -> (Option<Step>, Vec<(Step, Vec<Steps>)>) {
    let family = subject.family;
    let mut all = subject.effects(Purpose::Update);
    all.retain(|one| one.after.is_some());
    let stores = |effect: &Effect| !subject.stored(effect).is_empty();
    let updates_whole_object = |effect: &Effect| {
        let operation = &effect.write.call.operation;
        family.is_plain_update(operation) || operation.index == family.create.index
    };
    let main = all
        .iter()
        .filter(|one| updates_whole_object(one) || stores(one))
        .min_by_key(|one| {
            let size = one.write.call.operation.body().count();
            let rank = family
                .updates
                .iter()
                .position(|own| own.index == one.write.call.operation.index);
            let is_preferred =
                updates_whole_object(one) && family.prefers(&one.write.call.operation);
            (
                !stores(one),
                !is_preferred,
                Reverse(subject.stored(one).len()),
                subject.erased(one),
                !updates_whole_object(one),
                Reverse(size),
                rank,
            )
        });
    let Some(main) = main else {
        return (None, Vec::new());
    };
    let own = main.write.call.operation.body();
    let mut covered: BTreeSet<_> = own.map(|one| one.name.clone()).collect();
    let mut setters = Vec::new();
    for effect in all.iter().filter(|one| subject.erased(one) == 0) {
        let (call, stored) = (&effect.write.call, subject.stored(effect));
        let is_key = |steps: &Steps| call.key.as_ref().is_some_and(|(own, _)| own == steps);
        let mut inputs = Vec::from_iter(call.operation.body());
        inputs
            .retain(|one| !is_key(&one.steps) && family.source_of(&call.operation, one).is_some());
        // An operation that shares inputs with an earlier update would reset them.
        let is_disjoint = inputs.iter().all(|one| !covered.contains(&one.name));
        if is_disjoint && inputs.iter().any(|one| stored.contains(&one.name)) {
            covered.extend(inputs.iter().map(|one| one.name.clone()));
            let places = inputs.iter().map(|one| one.property().to_vec()).collect();
            setters.push((Step::of_write(subject, effect.write, read), places));
        }
    }
    (Some(Step::of_write(subject, main.write, read)), setters)
}

/// The create's argument that is named like an id, if the stored object has a different value there.
fn ignored_id(subject: &TestObject, read: &Reading) -> Option<Steps> {
    let (family, object) = (subject.family, read.found.object);
    let object_path = family.create.main_object();
    let mut ids = family
        .create
        .body()
        .filter(|one| family.names_id(&one.name) && one.parent() == object_path);
    let is_ignored = |input: &&Input| {
        let (sent, shown) = (
            tree::get(subject.sent(), &input.steps),
            &object[tree::name(&input.steps)],
        );
        input.is_required
            && tree::text(shown).is_some()
            && !tree::is_same(sent, shown)
            && !subject.is_tracer(shown)
    };
    ids.find(is_ignored).map(|one| one.steps.clone())
}
