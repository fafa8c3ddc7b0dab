//! Finds the arguments that only a create can set: creates objects with the test values that no update has stored.
//!
//! If updates have ignored `region` and `size`, one create has both. If the server rejects it, the group is split until
//! each value has a result of its own. That result goes into the argument's `create` in the table.
//!
//! A *selection* is a query such as `?expand=owner`, with which a read shows a value that it otherwise lacks.

use super::TestObject;
use super::create::CreateError;
use super::list::After;
use super::{Assignment, Experiment};
use crate::body;
use crate::fixture::Instance;
use crate::table::blame::named_arguments;
use crate::table::trace::Trace;
use crate::table::{Argument, Response, Write};
use gen_model::model::Sent;
use serde_json::Value as Json;
use std::collections::{BTreeSet, VecDeque};

impl Experiment<'_> {
    /// The test values that no update has stored, and that a create may still store.
    pub(super) fn unstored_values(&self) -> Vec<Assignment> {
        let mut unstored = Vec::new();
        for (path, argument) in &self.table.arguments {
            if self.needs_create(path, argument) {
                unstored.push((path.clone(), argument.value.clone()));
            }
        }
        // The cleanup finds a new object by its own marker, which no test value has. So if the test values would
        // overwrite every argument with the marker, such as the only `name`, those arguments get no test value.
        let Instance { config, marker, .. } = &self.object.instance;
        let mut remaining_config = config.clone();
        for (path, _) in &unstored {
            body::set(&mut remaining_config, path, Json::Null);
        }
        if !body::mentions(&remaining_config, marker) {
            unstored.retain(|(path, _)| !body::mentions(body::get(config, path), marker));
        }
        [self.members_of_unset_objects(&unstored), unstored].concat()
    }

    /// Whether a create sends the argument, no update has stored it, and no selection has shown it.
    fn needs_create(&self, path: &str, argument: &Argument) -> bool {
        let is_in_create = self
            .test_plan
            .attribute(path)
            .is_some_and(|attribute| attribute.sent != Sent::OnUpdate);
        let is_stored = match argument.trace(&self.tracer(path, &argument.value)) {
            // A number that has changed to some other value may be a counter, which changes whatever is sent.
            Some(Trace::Altered(_)) => !argument.value.is_number(),
            trace => trace.is_some_and(|trace| trace.is_stored()),
        };
        is_in_create && !is_stored && !self.table.selection.paths.contains(path)
    }

    /// Creates objects with these test values. A rejected group shrinks until each test value has a result of its own.
    pub(super) async fn create_with_unstored(&mut self, unstored: Vec<Assignment>) {
        let mut groups = VecDeque::from([unstored]);
        while let Some(mut group) = groups.pop_front() {
            group.retain(|(path, _)| !self.fixture.is_withheld(path));
            if group.is_empty() {
                continue;
            }
            match self.observe_create(&group).await {
                Some(Write::Rejected(rejected)) if group.len() > 1 => {
                    // A value with the same error as in its update needs no create of its own.
                    let (invalid, rest): (Vec<_>, Vec<_>) = group
                        .into_iter()
                        .partition(|(path, _)| self.repeats_rejection(path, &rejected));
                    if invalid.is_empty() {
                        groups.extend(self.split(rest, &rejected));
                    } else {
                        self.note_created(&invalid, &Write::Rejected(rejected))
                            .await;
                        groups.push_front(rest);
                    }
                }
                Some(Write::Rejected(rejected)) => {
                    let write = self
                        .create_without_conflict(&group[0], &rejected.body)
                        .await;
                    self.note_created(&group, &write.unwrap_or(Write::Rejected(rejected)))
                        .await;
                }
                Some(write) => self.note_created(&group, &write).await,
                None => match self.without_collision(group) {
                    Some(rest) => groups.push_front(rest),
                    None => return,
                },
            }
        }
    }

    /// The group for the next create, if its latest was held back because a value may be the key of another object.
    fn without_collision(&mut self, mut group: Vec<Assignment>) -> Option<Vec<Assignment>> {
        let blamed = self.context.server.take_collision()?.attributes;
        let at = group.iter().position(|(path, _)| blamed.contains(path))?;
        let (path, value) = group.remove(at);
        if let Some(free) = self.freed_number(&path).filter(|free| *free != value) {
            self.table.arguments.get_mut(&path)?.value = free.clone();
            group.push((path, free));
        }
        Some(group)
    }

    /// The number that the server gave the deleted second object, for an argument that an update has ignored.
    fn freed_number(&self, path: &str) -> Option<Json> {
        let update = self.table.arguments.get(path)?.update.as_ref()?;
        let (first, second) = self.table.twin_reads()?;
        let [first, second] =
            [first, second].map(|read| body::get(&self.decoded_read(read), path).clone());
        (update.rejection().is_none() && second.is_number() && second != first).then_some(second)
    }

    /// Whether a create's error blames the argument in the same words as its update's did, so that the test value is invalid.
    fn repeats_rejection(&self, path: &str, rejected: &Response) -> bool {
        let argument = self.table.arguments.get(path);
        let Some(earlier) = argument.and_then(|argument| argument.update.as_ref()?.rejection())
        else {
            return false;
        };
        let texts = body::texts(&rejected.body);
        let named = named_arguments(self.test_plan, &rejected.body);
        self.blames_only(path, earlier)
            && named.iter().any(|(name, _)| *name == path)
            && body::texts(&earlier.body)
                .iter()
                .all(|text| texts.contains(text))
    }

    /// Creates an object with the test values, and deletes it again. The result compares its read with that of the first
    /// object. `None` if the create was not sent, or no read has found its object.
    pub(super) async fn observe_create(&mut self, group: &[Assignment]) -> Option<Write> {
        let created = self
            .with_early_list(async |this| this.create_with_values(group).await)
            .await;
        let object = match created {
            Ok(object) => object,
            Err(CreateError::Rejected(response)) => return Some(Write::Rejected(response)),
            Err(CreateError::NoResult) => return None,
        };
        self.compare_with_list(&object, After::Create).await;
        for (path, value) in group {
            // An accepted update is followed by a search for a selection. So an updated argument gets one here only if
            // the document says that reads have the value.
            let is_search_futile = self.test_plan.is_updated(path)
                && self
                    .test_plan
                    .attribute(path)
                    .is_some_and(|attribute| !attribute.is_readable());
            if !is_search_futile {
                self.find_selection(&object, path, value).await;
            }
        }
        if let [(path, _)] = group {
            self.try_way_back(&object, path).await;
        }
        self.discard(&object).await;
        Some(Write::Accepted {
            before: self.table.first_read().cloned().unwrap_or_default(),
            after: object.read,
        })
    }

    /// Tries the reverse of a rejected update. If a size cannot go from 10 to 1, but from 1 to 10, only the test value
    /// was wrong, and the argument needs no `replace`.
    async fn try_way_back(&mut self, object: &TestObject, path: &str) -> Option<()> {
        let rejection = self
            .table
            .arguments
            .get(path)?
            .update
            .as_ref()?
            .rejection()?;
        let first = body::get(&self.decoded_read(self.table.first_read()?), path).clone();
        if body::says_immutable(&rejection.body)
            || first.is_null()
            || body::mentions(&first, &self.table.token)
        {
            return None;
        }
        let earlier = std::mem::replace(&mut self.object, object.clone());
        let write = self.update(&self.encoding(), path, &first).await;
        self.object = earlier;
        self.table.arguments.get_mut(path)?.is_reversible = self.is_stored(path, &first, &write);
        Some(())
    }

    /// Records the create for each test value. If it stored one that an update did not, the update may only have lacked
    /// another of the group, as a width lacks its unit. So a create with that test value alone decides.
    async fn note_created(&mut self, group: &[Assignment], write: &Write) {
        for test_value @ (path, value) in group {
            let argument = self.table.arguments.get(path);
            let update = argument.and_then(|argument| argument.update.as_ref());
            let has_update_failed =
                update.is_some_and(|update| !self.is_stored(path, value, update));
            let is_stored_by_create = matches!(
                self.tracer(path, value).in_create(write),
                Some(Trace::At(_))
            );
            let needs_own_create = group.len() > 1 && has_update_failed && is_stored_by_create;
            let create = if !needs_own_create {
                Some(write.clone())
            } else if self.fixture.is_withheld(path) {
                None
            } else {
                self.observe_create(std::slice::from_ref(test_value)).await
            };
            self.table.arguments.entry(path.clone()).or_default().create = create;
        }
    }

    /// One member of each nested object that no create has set. A create with `limits.label` shows the defaults that the
    /// server fills in for the other members of `limits`.
    fn members_of_unset_objects(&self, unstored: &[Assignment]) -> Vec<Assignment> {
        let is_always_sent = |path: &str| {
            self.test_plan
                .attribute(path)
                .is_some_and(|attribute| attribute.sent == Sent::Always)
        };
        let mut covered = BTreeSet::from_iter(unstored.iter().map(|(path, _)| body::root(path)));
        let mut members = Vec::new();
        for (path, Argument { value, .. }) in &self.table.arguments {
            let outer = body::root(path);
            let is_in_unset_object =
                path.contains('.') && self.table.first_config()[outer].is_null();
            let is_made_up_text = value.is_string() && body::mentions(value, &self.table.token);
            let is_sent = is_always_sent(path) && is_always_sent(outer);
            if is_in_unset_object && is_made_up_text && is_sent && covered.insert(outer) {
                members.push((path.clone(), value.clone()));
            }
        }
        members
    }

    /// Splits a rejected group into the arguments that the error does not name and the others, or else into halves.
    fn split(&self, mut group: Vec<Assignment>, rejected: &Response) -> [Vec<Assignment>; 2] {
        let named = named_arguments(self.test_plan, &rejected.body);
        let is_named =
            |(path, _): &Assignment| named.iter().any(|(name, _)| body::root(path) == *name);
        group.sort_by_key(is_named);
        let middle = group.iter().position(is_named).filter(|first| *first > 0);
        let second = group.split_off(middle.unwrap_or(group.len() / 2));
        [group, second]
    }
}
