//! Changes the test object's name to another that also has the run's token, and records the update like that of any
//! other argument. It is the last update, because the object's URL may change with its name.

use super::Experiment;
use super::list::After;
use super::working_update::Update;
use crate::body;
use crate::plan::renamed;
use crate::table::Argument;
use serde_json::Value as Json;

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
        let argument = Argument {
            value,
            control,
            update: Some(write),
            call: self.unmodelled_call(operation.as_ref()),
            ..Argument::default()
        };
        self.table.arguments.insert(path.clone(), argument);
        if is_stored {
            self.compare_with_list(&self.object.clone(), After::Update)
                .await;
        }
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
