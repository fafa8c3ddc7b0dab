//! Checks whether a resource needs `PUT` instead of `PATCH`: tries the documented `PUT` on a value that the `PATCH`
//! could not remove.
//!
//! | The `PATCH` | Function |
//! | --- | --- |
//! | Merges `{"b": 1}` into `{"a": 1}` | `replace_key` |
//! | Appends `["b"]` to `["a"]` | `replace_elements` |
//! | Cannot unset a value in any way | `remove_by_put` |

use super::Experiment;
use super::requests::Encoding;
use crate::body;
use crate::fix::scope::put_beside;
use crate::table::trace::select;
use crate::table::{Argument, Write};
use gen_lower::lower::spelled;
use gen_model::model::{Body, Method, Operation};
use gen_search::tree::Steps;
use serde_json::Value as Json;

impl Experiment<'_> {
    /// The `PUT` at the URL of the `PATCH`, unless it is already known to be needed.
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
    pub(super) async fn replace_key(&mut self, path: &str, argument: &Argument) -> Option<()> {
        let (put, keys) = (self.put()?, self.response_keys(path, argument)?);
        let (key, other) = rekeyed(&argument.value)?;
        let is_replaced = |write: &Write| Some(select(write.reads()?.1, &keys).get(&key).is_none());
        let patch = self.encoding();
        // If the server has added members, the provider cannot tell which keys to send as null.
        if select(&self.object.read, &keys).as_object()?.len() > 1 {
            let empty = if other.is_string() {
                "{}".into()
            } else {
                serde_json::json!({})
            };
            self.assume_configured(path, empty);
        }
        if is_replaced(&self.update(&patch, path, &other).await) == Some(false) {
            self.try_put(put, path, &other, |write| is_replaced(write) == Some(true))
                .await;
        }
        self.update(&patch, path, &argument.value).await;
        Some(())
    }

    /// Tries the `PUT` if the `PATCH` has only added the test value's elements to those of the `earlier` list.
    pub(super) async fn replace_elements(
        &mut self,
        path: &str,
        earlier: &Json,
        argument: &Argument,
    ) -> Option<()> {
        let (put, keys) = (self.put()?, self.response_keys(path, argument)?);
        let sent = argument.value.as_array()?;
        let removed = earlier.as_array()?.iter().find(|one| !sent.contains(one))?;
        let is_kept = |write: &Write| {
            Some(
                select(write.reads()?.1, &keys)
                    .as_array()?
                    .iter()
                    .any(|one| body::covers(one, removed)),
            )
        };
        if is_kept(argument.update.as_ref()?)? {
            self.try_put(put, path, &argument.value, |write| {
                is_kept(write) == Some(false)
            })
            .await;
        }
        Some(())
    }

    /// Tries to clear the argument with the `PUT`, if every `PATCH` has failed to.
    pub(super) async fn remove_by_put(&mut self, path: &str, argument: &Argument) -> Option<()> {
        let (put, keys) = (self.put()?, self.response_keys(path, argument)?);
        let initial = select(argument.update.as_ref()?.reads()?.0, &keys);
        let token = self.table.token.clone();
        let is_removed = |write: &Write| {
            let lacks_test_value = |(_, after)| !body::mentions(&select(after, &keys), &token);
            let is_made_up = body::mentions(&argument.value, &token);
            let is_test_value_gone = is_made_up && write.reads().is_some_and(lacks_test_value);
            is_test_value_gone || write.restores(&keys, Some(&initial))
        };
        if !argument.removals.is_empty() && !argument.removals.values().any(is_removed) {
            self.assume_configured(path, argument.value.clone());
            self.try_put(put, path, &Json::Null, is_removed).await;
        }
        Some(())
    }

    /// Whether objects can be deleted below the object's URL. A `PUT` may erase those, which the test has not tried.
    fn has_children(&self) -> bool {
        let update = self.test_plan.resource.operations.update.iter();
        let own = Vec::from_iter(update.flat_map(|one| segments(&one.path)));
        let mut all = self.fixture.analysis.api.operations.iter().map(spelled);
        all.any(|(method, path)| {
            let other = Vec::from_iter(segments(&path));
            method == Method::Delete && other.len() > own.len() && other.starts_with(&own)
        })
    }

    /// The keys at which responses have the argument, if the resource's own update stored it.
    fn response_keys(&self, path: &str, argument: &Argument) -> Option<Steps> {
        let trace = argument.trace(&self.tracer(path, &argument.value))?;
        if argument.call.is_some() {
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
        if let Some(name) = self.missing_create_argument(&write) {
            put.dialect.with = Some(name);
            write = self.update(&put, path, value).await;
        }
        let config = &self.object.instance.config;
        let is_sound = !self.object.read.is_null() && self.erased(config, path, &write).is_none();
        if has_worked(&write) && is_sound {
            self.table.needs_put = Some(path.to_owned());
            self.table.has_children = self.has_children();
        }
    }
}

/// The segments of a path, without the names of its parameters.
fn segments(path: &str) -> impl Iterator<Item = &str> {
    let all = path.split('/').filter(|one| !one.is_empty());
    all.map(|one| if one.starts_with('{') { "{}" } else { one })
}

/// Returns the only key of a map or JSON document, and the same value under another key.
fn rekeyed(value: &Json) -> Option<(String, Json)> {
    if let Some(text) = value.as_str() {
        let (key, other) = rekeyed(
            &serde_json::from_str::<Json>(text)
                .ok()
                .filter(Json::is_object)?,
        )?;
        return Some((key, other.to_string().into()));
    }
    let (key, member) = value
        .as_object()
        .filter(|all| all.len() == 1)?
        .iter()
        .next()?;
    Some((key.clone(), serde_json::json!({format!("{key}b"): member})))
}
