//! Chooses the values of a create that tests whether an argument can be set only at creation.
//!
//! If an update to `{min: 9, max: 5}` was rejected, a create with `min: 9` alone may work only because `max` then has
//! another value. So the create repeats all values of that update. Only if it works is `min` create-only.

use super::create::CreateError;
use super::{Assignment, Experiment, TestObject};
use crate::body;
use crate::fixture::Instance;

use serde_json::Value as Json;

impl Experiment<'_> {
    /// The test object's configuration after an update of the argument, with its companions.
    pub(super) async fn configuration_with(&mut self, path: &str, value: &Json) -> Json {
        let Instance { config, marker, .. } = &self.object.instance;
        // The companions change relative to the configuration of the first create.
        let base = (self.table.first_config(), marker.as_str());
        let mut config = config.clone();
        for (changed, value) in self.fixture.changes(base, path, value).await {
            body::set(&mut config, &changed, value);
        }
        config
    }

    /// Creates an object with the test values, and without the arguments that they exclude. A single test value comes with
    /// all other values of its refused update.
    pub(super) async fn create_with_values(
        &mut self,
        group: &[Assignment],
    ) -> Result<TestObject, CreateError> {
        let mut instance = self.fixture.instance(self.test_plan);
        let mut changes = Vec::new();
        if let [(path, _)] = group
            && let Some(refused_config) = self
                .table
                .arguments
                .get(path)
                .map(|argument| &argument.refused)
            && !refused_config.is_null()
        {
            self.add_values(refused_config, "", &mut changes);
            if self.must_reuse_marker(refused_config) {
                instance = self.object.instance.clone();
            }
        }
        for (path, _) in group {
            let excluded = self.fixture.companions(path).excludes.into_iter();
            changes.extend(excluded.map(|other| (other, Json::Null)));
        }
        // The test values take precedence over the repeated ones.
        changes.retain(|(other, _)| group.iter().all(|(path, _)| !body::is_within(other, path)));
        changes.extend_from_slice(group);
        self.create_as(instance, &changes).await
    }

    /// Whether the new object must take over the test object's marker, by which the cleanup finds an object. That is so if
    /// only the `repeated` values can carry a marker, and they have the test object's. It is free once that is deleted.
    fn must_reuse_marker(&self, repeated: &Json) -> bool {
        let marker = &self.object.instance.marker;
        !body::mentions(self.table.first_config(), marker)
            && crate::marks::has_mark(repeated, marker)
            && !self.context.server.object(self.object.index).is_alive()
    }

    /// Adds the values in `config` to `changes`, except those that identify an object: a new one has its own. `prefix` is
    /// the path of `config`, such as `metadata.`, and empty at the top.
    fn add_values(&self, config: &Json, prefix: &str, changes: &mut Vec<Assignment>) {
        let marker = &self.object.instance.marker;
        for (name, value) in config.as_object().into_iter().flatten() {
            let path = format!("{prefix}{name}");
            let carries_marker =
                body::mentions(body::get(self.table.first_config(), &path), marker);
            let attribute = self.test_plan.attribute(&path);
            let has_members = attribute.is_some_and(|attribute| attribute.kind.object().is_some());
            if carries_marker && has_members && value.is_object() {
                // `metadata.name` identifies the object, but `metadata.labels` must be repeated.
                self.add_values(value, &format!("{path}."), changes);
            } else if !carries_marker && !self.test_plan.is_key(&path) {
                changes.push((path, value.clone()));
            }
        }
    }
}
