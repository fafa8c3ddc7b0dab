//! Creates and deletes a second object like the first, to see which values the server generates and whether deletes work.
//!
//! If both objects have `rank: 5`, that is a default. If one has `position: 1` and the other `position: 2`, it is not.
//! The table calls the second object the *twin*.

use super::create::CreateError;
use super::{Experiment, TestObject};
use crate::body;
use crate::plan::{candidates, choices};
use crate::table::trace::Trace;
use serde_json::Value as Json;

/// What the second object has shown about deletes, and so whether further objects may be created.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Deletes {
    Work,
    Fail,
    /// There was no second object.
    Untried,
}

impl Experiment<'_> {
    /// Stores the second object's read in `self.table.twin`.
    pub(super) async fn compare_with_second_object(&mut self) -> Deletes {
        // An earlier object could not be deleted, so this one would stay too.
        if self.context.stuck_count(&self.test_plan.type_name) > 0 {
            return Deletes::Untried;
        }
        if !self.has_unique_value() {
            return self.compare_with_other_links().await;
        }
        let Some(second) = self.create_second().await else {
            return Deletes::Untried;
        };
        self.table.twin = Some(second.read.clone());
        if self.delete(second).await {
            Deletes::Work
        } else {
            Deletes::Fail
        }
    }

    /// If the server takes no second object with the same required values, as no second hose on a tap, it gets others.
    async fn create_second(&mut self) -> Option<TestObject> {
        match self.create_another(&[]).await {
            Ok(second) => return Some(second),
            Err(CreateError::Rejected(_)) => {}
            Err(CreateError::NoResult) => return None,
        }
        let (test_plan, first) = (self.test_plan, self.object.instance.clone());
        let is_shared = |path: &String| {
            let value = body::get(&first.config, path);
            // Another member of an enumeration may be another variant, with other defaults.
            let is_choice = test_plan.attribute(path).and_then(choices).is_some();
            !value.is_null() && !is_choice && !body::mentions(value, &first.marker)
        };
        let shared = candidates(test_plan).into_iter().filter(is_shared);
        let mut others = Vec::from_iter(
            shared.filter_map(|path| Some((path.clone(), self.new_test_value(&path)?))),
        );
        for (path, reference) in &test_plan.references {
            if reference.is_needed && !reference.is_parent {
                others.push((
                    path.clone(),
                    self.fixture.second_target(path, reference).await.ok()?,
                ));
            }
        }
        if others.is_empty() {
            return None;
        }
        self.create_another(&others).await.ok()
    }

    /// Whether a second create gives another object. Without a value that has the object's marker, it may address the
    /// first object again. If the name is the id, the id itself must have the marker.
    fn has_unique_value(&self) -> bool {
        let (instance, import) = (&self.object.instance, &self.test_plan.resource.import);
        let is_name_the_id = self
            .test_plan
            .name
            .as_ref()
            .is_some_and(|name| self.test_plan.resource.key() == Some(name));
        if !is_name_the_id {
            return body::mentions(&instance.config, &instance.marker);
        }
        let id = Json::from_iter(
            import
                .iter()
                .map(|name| body::get(&instance.config, name).clone()),
        );
        body::mentions(&id, &instance.marker)
    }

    /// Takes the place of the second object for a resource that only links others, such as the membership of a user in a
    /// group. One object gets another user, and one another group, because a value such as a position may be counted
    /// within either. The read that differs most from the first object's is kept.
    async fn compare_with_other_links(&mut self) -> Deletes {
        let (test_plan, changeable_paths) = (self.test_plan, candidates(self.test_plan));
        let mut links = Vec::from_iter(&test_plan.references);
        links.retain(|(_, reference)| reference.is_needed && !reference.is_parent);
        if links.len() < 2 || changeable_paths.is_empty() {
            return Deletes::Untried;
        }
        let mut reads = Vec::new();
        for (path, reference) in links {
            let Ok(target) = self.fixture.second_target(path, reference).await else {
                return Deletes::Untried;
            };
            let Ok(other) = self.create_another(&[(path.clone(), target)]).await else {
                return Deletes::Untried;
            };
            reads.push(other.read.clone());
            if !self.delete(other).await {
                return Deletes::Fail;
            }
        }
        let differences = |read: &Json| {
            let [first, other] = [&self.object.read, read].map(|read| self.decoded_read(read));
            changeable_paths
                .iter()
                .filter(|path| body::get(&first, path) != body::get(&other, path))
                .count()
        };
        self.table.twin = reads.into_iter().max_by_key(differences);
        Deletes::Work
    }

    /// Whether an update stores the value that the server gave the second object. It is asked after an update has ignored
    /// the test value: a `position` of 2 is certainly valid, so a server that ignores it too does not take the argument.
    pub(super) async fn stores_value_of_second_object(&mut self, path: &str) -> bool {
        let Some((first, second)) = self.table.twin_reads() else {
            return false;
        };
        let [first, second] = [first, second].map(|read| self.decoded_read(read));
        let value = body::get(&second, path);
        let is_generated =
            value.is_number() || value.is_string() && !body::mentions(value, &self.table.token);
        if !is_generated || value == body::get(&first, path) || self.test_plan.is_reference(path) {
            return false;
        }
        let write = self.update(&self.encoding(), path, value).await;
        // Later updates are built from the test object's configuration, which did not have this argument.
        self.assume_configured(path, Json::Null);
        // `At` means that the read after the update has the value unaltered.
        matches!(
            self.tracer(path, value).in_update(&write),
            Some(Trace::At(_))
        )
    }
}
