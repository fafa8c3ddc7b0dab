//! Changes the test object's name to another that also has the run's token, and records the update like that of any
//! other argument. It is the last update, because the object's URL may change with its name.
//!
//! An optional name is then removed like any other argument, if the object can be found without it.

use super::encoding::Encoding;
use super::list::After;
use super::working_update::Update;
use super::{Assignment, Experiment};
use crate::body;
use crate::plan::{candidates, renamed};
use crate::table::{Argument, is_found_without_name};
use serde_json::{Value as Json, json};

impl Experiment<'_> {
    pub(super) async fn rename(&mut self) {
        let Some(path) = &self.test_plan.name else {
            return;
        };
        if self.is_left_to_lifecycle(path) || self.is_stopped() || self.is_object_lost() {
            return;
        }
        let Some(value) = self.new_name(path) else {
            return;
        };
        let update = self
            .with_early_list(async |this| this.set(path, &value).await)
            .await;
        let Some(Update { write, operation }) = update else {
            return;
        };
        if self.is_object_lost() {
            return;
        }
        // After a rejection, an update without the new name shows whether the name is to blame.
        let control = self.repeat_without_change(path, &write).await;
        let is_stored = self.is_stored(path, &value, &write);
        let mut argument = Argument {
            value,
            control,
            update: Some(write),
            call: self.unmodelled_call(operation.as_ref()),
            ..Argument::default()
        };
        if is_stored {
            self.compare_with_list(&self.object.clone(), After::Update)
                .await;
            self.remove_name(path, &mut argument, &self.encoding_for(operation))
                .await;
        }
        self.table.arguments.insert(path.clone(), argument);
    }

    /// Tries the ways of removing the name, and then gives it back.
    async fn remove_name(&mut self, path: &str, argument: &mut Argument, encoding: &Encoding) {
        let name = argument.value.clone();
        let id = json!(self.context.server.object(self.object.index).id());
        let is_removable = self
            .test_plan
            .attribute(path)
            .is_some_and(|attribute| self.is_removable(path, attribute, &name));
        if !is_removable
            || !is_found_without_name(self.test_plan, &id, &self.table.token)
            || self.generates_name(path).await
        {
            return;
        }
        self.measure_removals(path, &name, argument, encoding).await;
        let is_removed = body::get(&self.object.instance.config, path).is_null();
        if is_removed && !self.is_object_lost() {
            self.update(encoding, path, &name).await;
        }
    }

    /// Whether an object that is created without a name gets one. False also if no such create can be tried.
    async fn generates_name(&mut self, path: &str) -> bool {
        let instance = self.fixture.instance(self.test_plan);
        let do_deletes_work =
            self.table.twin.is_some() && self.context.stuck_count(&self.test_plan.type_name) == 0;
        let Some(mut values) = self.marking_values(path, &instance.marker) else {
            return false;
        };
        if !do_deletes_work {
            return false;
        }
        values.push((path.to_owned(), Json::Null));
        let Ok(object) = self.create_as(instance, &values).await else {
            return false;
        };
        self.discard(&object).await;
        !body::is_blank(body::get(&self.decoded_read(&object.read), path))
    }

    /// What a new object needs in place of its `name`, so that the cleanup finds its `marker`: nothing if a required
    /// argument has that, or else a free text. `None` if there is neither.
    fn marking_values(&self, name: &str, marker: &str) -> Option<Vec<Assignment>> {
        let state = self.decoded_read(&self.object.read);
        let is_marked = |other: &str| body::is_marked(&state[other], &self.object.instance.marker);
        let mut configured = self.table.first_config().as_object().into_iter().flatten();
        if configured.any(|(other, _)| other != body::root(name) && is_marked(other)) {
            return Some(Vec::new());
        }
        candidates(self.test_plan).into_iter().find_map(|path| {
            let attribute = self.test_plan.attribute(&path)?;
            let has_worked = self.settled.contains(&path) || self.was_stored(&path);
            if !has_worked || !attribute.is_readable() || attribute.sensitive {
                return None;
            }
            let texts = self.fixture.test_values(marker, &path)?.values;
            let text = texts
                .into_iter()
                .find(|text| text.is_string() && body::mentions(text, marker))?;
            Some(vec![(path, text)])
        })
    }

    fn was_stored(&self, path: &str) -> bool {
        self.table.arguments.get(path).is_some_and(|argument| {
            let mut writes = argument.update.iter();
            writes.any(|write| self.is_stored(path, &argument.value, write))
        })
    }

    /// `None` if the name has no marker to change, or is a part of the id that no update sends.
    fn new_name(&self, path: &String) -> Option<Json> {
        let instance = &self.object.instance;
        let old = body::get(&instance.config, path)
            .as_str()
            .unwrap_or_default();
        let new = old.replace(&instance.marker, &renamed(&instance.marker));
        let is_fixed_id =
            self.test_plan.resource.import.contains(path) && !self.test_plan.is_updated(path);
        (new != old && !is_fixed_id).then(|| new.into())
    }
}
