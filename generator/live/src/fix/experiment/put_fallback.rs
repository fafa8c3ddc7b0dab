//! Checks whether a resource needs `PUT` instead of `PATCH`: tries the documented `PUT` on a value that the `PATCH`
//! could not remove.
//!
//! | The `PATCH` | Function |
//! | --- | --- |
//! | Merges `{"b": 1}` into `{"a": 1}` | `try_put_for_map` |
//! | Appends `["b"]` to `["a"]` | `try_put_for_list` |
//! | Cannot unset a value in any way | `try_put_for_removal` |
//!
//! `arguments` calls each after an update has stored a test value. A `PUT` that works sets `needs_put` in the table.
//! The functions return an `Option` only to end early where their case does not apply.

use super::Experiment;
use super::encoding::Encoding;
use crate::body;
use crate::fix::scope::{is_below, put_beside};
use crate::table::trace::select;
use crate::table::{Argument, Write};
use gen_lower::lower::spelled;
use gen_model::model::{Body, Method, Operation};
use gen_search::tree::Steps;
use serde_json::Value as Json;

impl Experiment<'_> {
    /// The update as a `PUT` with a full body, if the document has one at the URL of the `PATCH`. `None` also if it is
    /// already known to be needed, or for an existing singleton, whose other values it might erase.
    fn put(&self) -> Option<Encoding> {
        let update = self.test_plan.resource.operations.update.as_ref()?;
        let is_undecided = self.table.needs_put.is_none() && !self.table.is_borrowed;
        let applies = is_undecided
            && put_beside(self.fixture.analysis, update.method, &update.path).is_some();
        applies.then(|| Encoding {
            operation: Some(Operation {
                method: Method::Put,
                body: Body::Full,
                media_type: self.test_plan.resource.operations.create.media_type.clone(),
                ..update.clone()
            }),
            ..self.encoding()
        })
    }

    /// Replaces the only key of a map or JSON argument, and tries the `PUT` if the `PATCH` keeps the old key.
    pub(super) async fn try_put_for_map(&mut self, path: &str, argument: &Argument) -> Option<()> {
        let (put, keys) = (self.put()?, self.response_keys(path, argument)?);
        let (old_key, new_value) = rekeyed(&argument.value)?;
        // `None` for a rejected write.
        let has_old_key = |write: &Write| {
            let (_, after) = write.reads()?;
            Some(select(after, &keys).get(&old_key).is_some())
        };
        let patch = self.encoding();
        // The encoder sends null for each key of the prior value that is gone. The provider cannot do so once the
        // server has added keys of its own. To get the same request here, the prior value is taken to be empty.
        if select(&self.object.read, &keys).as_object()?.len() > 1 {
            // A JSON argument is configured as a string.
            let empty = if new_value.is_string() {
                "{}".into()
            } else {
                serde_json::json!({})
            };
            self.assume_configured(path, empty);
        }
        let patched = self.update(&patch, path, &new_value).await;
        if has_old_key(&patched) == Some(true) {
            let has_worked = |write: &Write| has_old_key(write) == Some(false);
            self.try_put(put, path, &new_value, has_worked).await;
        }
        // The later steps expect the test value again.
        self.update(&patch, path, &argument.value).await;
        Some(())
    }

    /// Tries the `PUT` if the `PATCH` has only added the test value's elements to those of the `earlier` list.
    pub(super) async fn try_put_for_list(
        &mut self,
        path: &str,
        earlier: &Json,
        argument: &Argument,
    ) -> Option<()> {
        let (put, keys) = (self.put()?, self.response_keys(path, argument)?);
        let sent = argument.value.as_array()?;
        let removed = earlier
            .as_array()?
            .iter()
            .find(|element| !sent.contains(element))?;
        // `None` for a rejected write, or if the read has no list there.
        let has_removed_element = |write: &Write| {
            let (_, after) = write.reads()?;
            let stored = select(after, &keys);
            Some(
                stored
                    .as_array()?
                    .iter()
                    .any(|element| body::covers(element, removed)),
            )
        };
        if has_removed_element(argument.update.as_ref()?)? {
            let has_worked = |write: &Write| has_removed_element(write) == Some(false);
            self.try_put(put, path, &argument.value, has_worked).await;
        }
        Some(())
    }

    /// Tries to clear the argument with the `PUT`, if every `PATCH` has failed to.
    pub(super) async fn try_put_for_removal(
        &mut self,
        path: &str,
        argument: &Argument,
    ) -> Option<()> {
        let (put, keys) = (self.put()?, self.response_keys(path, argument)?);
        let (before, _) = argument.update.as_ref()?.reads()?;
        let initial = select(before, &keys);
        let token = self.table.token.clone();
        // The argument is removed once it has its initial value again, or once a made-up string is gone.
        let is_removed = |write: &Write| {
            let lacks_test_value = |(_, after)| !body::mentions(&select(after, &keys), &token);
            let is_made_up = body::mentions(&argument.value, &token);
            let is_test_value_gone = is_made_up && write.reads().is_some_and(lacks_test_value);
            is_test_value_gone || write.restores(&keys, Some(&initial))
        };
        let has_every_patch_failed =
            !argument.removals.is_empty() && !argument.removals.values().any(is_removed);
        if has_every_patch_failed {
            self.assume_configured(path, argument.value.clone());
            self.try_put(put, path, &Json::Null, is_removed).await;
        }
        Some(())
    }

    /// Whether the document can delete objects below the object's URL, as with `DELETE /pets/{id}/toys/{toy}`. A `PUT` may
    /// erase those, which the test has not tried.
    fn has_children(&self) -> bool {
        let mut operations = self.fixture.analysis.api.operations.iter().map(spelled);
        operations.any(|(method, path)| {
            let mut updates = self.test_plan.resource.operations.update.iter();
            method == Method::Delete && updates.any(|update| is_below(&path, &update.path))
        })
    }

    /// The keys at which responses have the argument, if the resource's own update stored it.
    fn response_keys(&self, path: &str, argument: &Argument) -> Option<Steps> {
        let trace = argument.trace(&self.tracer(path, &argument.value))?;
        let is_stored_by_other_operation = argument.call.is_some();
        if is_stored_by_other_operation {
            return None;
        }
        trace.keys().map(<[String]>::to_vec)
    }

    /// Sends the value with the `PUT`. If that works and erases nothing else, sets `needs_put` in `self.table`.
    async fn try_put(
        &mut self,
        mut put: Encoding,
        path: &str,
        value: &Json,
        has_worked: impl Fn(&Write) -> bool,
    ) {
        let mut write = self.update(&put, path, value).await;
        // A `PUT` may need an argument that the document has only in the create.
        if let Some(name) = self.missing_create_argument(&write) {
            put.dialect.with = Some(name);
            write = self.update(&put, path, value).await;
        }
        let config = &self.object.instance.config;
        let is_harmless =
            !self.is_object_lost() && self.erased_argument(config, path, &write).is_none();
        if has_worked(&write) && is_harmless {
            self.table.needs_put = Some(path.to_owned());
            self.table.has_children = self.has_children();
        }
    }
}

/// Returns the only key of a map or JSON document, and the same value under another key: `a` and `{"ab": 1}` for
/// `{"a": 1}`.
fn rekeyed(value: &Json) -> Option<(String, Json)> {
    if let Some(text) = value.as_str() {
        let document = serde_json::from_str::<Json>(text)
            .ok()
            .filter(Json::is_object)?;
        let (key, new_document) = rekeyed(&document)?;
        return Some((key, new_document.to_string().into()));
    }
    let members = value.as_object().filter(|members| members.len() == 1)?;
    let (key, member) = members.iter().next()?;
    Some((key.clone(), serde_json::json!({format!("{key}b"): member})))
}
