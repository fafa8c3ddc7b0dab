//! Finds the arguments that only a create can set: creates objects with the test values that no update has stored.
//!
//! If updates have ignored `region` and `size`, one create has both. If the server rejects it, the group is split until
//! each value has a result of its own. That result goes into the argument's `create` in the table.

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
        // A test value has the test object's marker, but the cleanup finds a new object only by its own. So some
        // argument must keep that one.
        let Instance { config, marker, .. } = &self.object.instance;
        let mut rest = config.clone();
        for (path, _) in &unstored {
            body::set(&mut rest, path, Json::Null);
        }
        if !body::mentions(&rest, marker) {
            unstored.retain(|(path, _)| !body::mentions(body::get(config, path), marker));
        }
        [self.members_of_unset_objects(&unstored), unstored].concat()
    }

    fn needs_create(&self, path: &str, argument: &Argument) -> bool {
        let is_in_create = self
            .test_plan
            .attribute(path)
            .is_some_and(|attribute| attribute.sent != Sent::OnUpdate);
        let is_stored = match argument.trace(&self.tracer(path, &argument.value)) {
            // A counter changes whatever is sent.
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
                None => return,
            }
        }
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

    /// Creates an object with the test values, and deletes it again.
    pub(super) async fn observe_create(&mut self, group: &[Assignment]) -> Option<Write> {
        self.expect_comparison();
        let created = self.create_with_values(group).await;
        self.expect_no_comparison();
        let other = match created {
            Ok(other) => other,
            Err(CreateError::Rejected(response)) => return Some(Write::Rejected(response)),
            Err(CreateError::NoResult) => return None,
        };
        self.compare_with_list(&other, After::Create).await;
        for (path, value) in group {
            // A query was already tried after the update, and the document does not say that reads have the value.
            let is_unreturned = self.test_plan.is_updated(path)
                && self
                    .test_plan
                    .attribute(path)
                    .is_some_and(|attribute| !attribute.is_readable());
            if !is_unreturned {
                self.find_selection(&other, path, value).await;
            }
        }
        self.discard(&other).await;
        Some(Write::Accepted {
            before: self.table.first_read().cloned().unwrap_or_default(),
            after: other.read,
        })
    }

    /// Records the create for each test value. If it stored one that an update did not, the update may only have lacked
    /// another of the group, as a width lacks its unit. So a create with that test value alone decides.
    async fn note_created(&mut self, group: &[Assignment], write: &Write) {
        for test_value @ (path, value) in group {
            let update = self
                .table
                .arguments
                .get(path)
                .and_then(|one| one.update.as_ref());
            let needs_own_create = group.len() > 1
                && update.is_some_and(|one| !self.is_stored(path, value, one))
                && matches!(
                    self.tracer(path, value).in_create(write),
                    Some(Trace::At(_))
                );
            let create = match needs_own_create {
                true if self.fixture.is_withheld(path) => None,
                true => self.observe_create(std::slice::from_ref(test_value)).await,
                false => Some(write.clone()),
            };
            self.table.arguments.entry(path.clone()).or_default().create = create;
        }
    }

    /// One member of each nested object that no create has set, because a create may fill in the other members.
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
