//! Creates objects with the recognisable values (*tracers*) that no update has stored, to find create-only arguments.

use super::Experiment;
use crate::body;
use crate::fixture::Instance;
use crate::table::blame::named_arguments;
use crate::table::trace::Trace;
use crate::table::{Response, Write};
use gen_model::model::Sent;
use serde_json::Value as Json;
use std::collections::{BTreeSet, VecDeque};

impl Experiment<'_> {
    /// The tracers that no update has stored, and that a create may still store.
    pub(super) fn pending_tracers(&self) -> Vec<(String, Json)> {
        let pending = self.table.arguments.iter().filter(|(path, one)| {
            let in_create = self
                .test_plan
                .attribute(path)
                .is_some_and(|own| own.sent != Sent::OnUpdate);
            let is_stored = match one.trace(&self.tracer(path, &one.value)) {
                // A counter changes whatever is sent.
                Some(Trace::Altered(_)) => !one.value.is_number(),
                trace => trace.is_some_and(|trace| trace.is_stored()),
            };
            in_create && !is_stored && !self.table.selection.paths.contains(*path)
        });
        let mut pending: Vec<_> = pending
            .map(|(path, one)| (path.clone(), one.value.clone()))
            .collect();
        // A tracer has the subject's marker, and the cleanup finds a new object only by its own.
        let Instance { config, marker, .. } = &self.subject.instance;
        let mut rest = config.clone();
        for (path, _) in &pending {
            body::set(&mut rest, path, Json::Null);
        }
        if !body::mentions(&rest, marker) {
            pending.retain(|(path, _)| !body::mentions(body::get(config, path), marker));
        }
        [self.members_of_unset_objects(&pending), pending].concat()
    }

    /// Creates objects with these tracers. A rejected group shrinks until each tracer has a result of its own.
    pub(super) async fn create_with_tracers(&mut self, pending: Vec<(String, Json)>) {
        let mut groups = VecDeque::from([pending]);
        while let Some(mut group) = groups.pop_front() {
            group.retain(|(path, _)| !self.fixture.is_withheld(path));
            if group.is_empty() {
                continue;
            }
            match self.traced_create(&group).await {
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
                    let write = self.create_without_rival(&group[0], &rejected.body).await;
                    self.note_created(&group, &write.unwrap_or(Write::Rejected(rejected)))
                        .await;
                }
                Some(write) => self.note_created(&group, &write).await,
                None => return,
            }
        }
    }

    /// Whether a create's error blames the argument in the same words as its update's did, so that the sample is invalid.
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

    /// Creates an object with the tracers, and deletes it again.
    pub(super) async fn traced_create(&mut self, group: &[(String, Json)]) -> Option<Write> {
        self.expect_comparison();
        let created = self.create_traced(group).await;
        self.expect_no_comparison();
        let other = match created {
            Ok(other) => other,
            Err(rejected) => return rejected.map(Write::Rejected),
        };
        self.compare_with_list(&other, false).await;
        for (path, value) in group {
            // The update has asked already, and the document gives no reason to expect more.
            let is_unreturned = self.test_plan.is_updated(path)
                && self
                    .test_plan
                    .attribute(path)
                    .is_some_and(|attribute| !attribute.is_readable());
            if !is_unreturned {
                self.select(&other, path, value).await;
            }
        }
        self.discard(&other).await;
        Some(Write::Accepted {
            before: self.table.first_read().cloned().unwrap_or_default(),
            after: other.read,
        })
    }

    /// Records the create for each tracer. If it stored one that an update did not, the update may only have lacked
    /// another of the group, as a width lacks its unit. So a create with that tracer alone decides.
    async fn note_created(&mut self, group: &[(String, Json)], write: &Write) {
        for tracer @ (path, value) in group {
            let update = self
                .table
                .arguments
                .get(path)
                .and_then(|one| one.update.as_ref());
            let needs_control = group.len() > 1
                && update.is_some_and(|one| !self.is_stored(path, value, one))
                && matches!(
                    self.tracer(path, value).in_create(write),
                    Some(Trace::At(_))
                );
            let create = match needs_control {
                true if self.fixture.is_withheld(path) => None,
                true => self.traced_create(std::slice::from_ref(tracer)).await,
                false => Some(write.clone()),
            };
            self.table.arguments.entry(path.clone()).or_default().create = create;
        }
    }

    /// One member of each nested object that no create has set, because a create may fill in the other members.
    fn members_of_unset_objects(&self, pending: &[(String, Json)]) -> Vec<(String, Json)> {
        let first = self.table.first_config();
        let root = |path: &str| body::root(path).to_owned();
        let mut known: BTreeSet<_> = pending.iter().map(|(path, _)| root(path)).collect();
        let members = self.table.arguments.iter().filter(|(path, one)| {
            let in_create = |path: &str| {
                self.test_plan
                    .attribute(path)
                    .is_some_and(|own| own.sent == Sent::Always)
            };
            let is_text = one.value.is_string() && body::mentions(&one.value, &self.table.token);
            let is_in_unset_object = path.contains('.') && first[root(path)].is_null();
            is_in_unset_object
                && is_text
                && in_create(path)
                && in_create(&root(path))
                && known.insert(root(path))
        });
        members
            .map(|(path, one)| (path.clone(), one.value.clone()))
            .collect()
    }

    /// Splits a rejected group into the arguments that the error does not name and the others, or else into halves.
    fn split(
        &self,
        mut group: Vec<(String, Json)>,
        rejected: &Response,
    ) -> [Vec<(String, Json)>; 2] {
        let named = named_arguments(self.test_plan, &rejected.body);
        let is_named =
            |(path, _): &(String, Json)| named.iter().any(|(name, _)| body::root(path) == *name);
        group.sort_by_key(is_named);
        let middle = group.iter().position(is_named).filter(|first| *first > 0);
        let second = group.split_off(middle.unwrap_or(group.len() / 2));
        [group, second]
    }
}
