//! Creates the object that a refused update would have left. Only if that works can the argument be create-only: with
//! other values beside it, the server may accept what it has refused, as with the ends of a range.

use super::{Experiment, Subject};
use crate::body;
use crate::fixture::Instance;
use crate::table::Response;
use serde_json::Value as Json;

type Changes = Vec<(String, Json)>;

impl Experiment<'_> {
    /// The subject's configuration after an update of the argument, with its companions.
    pub(super) async fn configuration_with(&mut self, path: &str, value: &Json) -> Json {
        let Instance { config, marker, .. } = &self.subject.instance;
        let base = (self.table.first_config(), marker.as_str());
        let mut config = config.clone();
        for (changed, value) in self.fixture.changes(base, path, value).await {
            body::set(&mut config, &changed, value);
        }
        config
    }

    /// Creates an object with the tracers, and without the arguments that they exclude. A single tracer comes with
    /// all other values of its refused update.
    pub(super) async fn create_traced(
        &mut self,
        group: &[(String, Json)],
    ) -> Result<Subject, Option<Response>> {
        let mut instance = self.fixture.instance(self.test_plan);
        let mut changes = Changes::new();
        if let [(path, _)] = group
            && let Some(refused) = self.table.arguments.get(path).map(|one| &one.refused)
            && !refused.is_null()
        {
            self.add_values(refused, "", &mut changes);
            let subject = &self.subject.instance;
            // Its only marks are among those values, and the subject has been deleted.
            if !body::mentions(self.table.first_config(), &subject.marker)
                && crate::marks::has_mark(refused, &subject.marker)
                && !self.context.server.object(self.subject.index).is_alive()
            {
                instance = subject.clone();
            }
        }
        for (path, _) in group {
            let excluded = self.fixture.companions(path).excludes.into_iter();
            changes.extend(excluded.map(|other| (other, Json::Null)));
        }
        changes.retain(|(other, _)| group.iter().all(|(path, _)| !body::is_within(other, path)));
        changes.extend_from_slice(group);
        self.create_as(instance, &changes).await
    }

    /// Adds the values in `config`, except those that identify an object: a new one has its own.
    fn add_values(&self, config: &Json, prefix: &str, changes: &mut Changes) {
        let marker = &self.subject.instance.marker;
        for (name, value) in config.as_object().into_iter().flatten() {
            let path = format!("{prefix}{name}");
            let first = body::get(self.table.first_config(), &path);
            let attribute = self.test_plan.attribute(&path);
            let has_members = attribute.is_some_and(|one| one.kind.object().is_some());
            if has_members && value.is_object() && body::mentions(first, marker) {
                self.add_values(value, &format!("{path}."), changes);
            } else if !body::mentions(first, marker) && !self.test_plan.is_key(&path) {
                changes.push((path, value.clone()));
            }
        }
    }
}
