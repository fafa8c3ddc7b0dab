//! Checks whether the value that an argument has in a new object is a constant, before it becomes a `default`.
//!
//! A `port` may be 80 only while the `protocol` is `http`. So one more object is created without `port`, and with other
//! values for the other arguments. If its `port` differs, the value follows them.
//!
//! A record's `ttl` may also be 3600 only while its zone's `default_ttl` is. So if a parent has a setting with the same
//! value, one more object is created while that setting is changed.

use super::{Assignment, Experiment};
use crate::body;
use crate::fix::derive;
use gen_model::model::Kind;
use serde_json::Value as Json;

/// Each default costs an object.
const MOST_DEFAULTS: usize = 6;

impl Experiment<'_> {
    /// Fills `self.table.follows_others`, for two kinds of default:
    ///
    /// - A *needed* one is the only way to remove its argument. These share one object.
    /// - A *preferable* one could take the place of `clear: reset` or `default: server`, which name no value. Each gets its
    ///   own object, in which the needed ones differ too.
    pub(super) async fn check_defaults(&mut self) {
        let analysis = self.fixture.analysis;
        let (mut needed, mut preferable) = (Vec::new(), Vec::new());
        for fix in derive::removal_lines(&self.table, analysis, self.test_plan) {
            if let Some(path) = fix.attribute_path()
                && !self.test_plan.replaces(path)
                && let Some(initial) = derive::setting(&self.table, analysis, self.test_plan, path)
            {
                if fix.leaves_to_server() {
                    preferable.push((path.to_owned(), initial));
                } else if fix.value_of("default").is_some() && !body::is_blank(&initial) {
                    needed.push((path.to_owned(), initial));
                }
            }
        }
        if !needed.is_empty() {
            self.compare_defaults(needed.clone()).await;
        }
        preferable.retain(|(path, _)| !self.may_follow_untried_argument(path));
        preferable.truncate(MOST_DEFAULTS);
        for default in &preferable {
            self.compare_defaults(vec![default.clone()]).await;
        }
        for (path, initial) in needed.into_iter().chain(preferable) {
            let is_open = self.table.follows_others.get(&path) != Some(&true);
            if is_open && !body::is_blank(&initial) && self.is_inherited(&path, &initial).await {
                self.table.follows_others.insert(path, true);
            }
        }
    }

    /// Whether a new object gets another value than `initial` while a setting of its parent is changed.
    async fn is_inherited(&mut self, path: &str, initial: &Json) -> bool {
        for [change, back] in self.fixture.setting_updates(path, initial).await {
            // A failed check of the parent belongs to its own test, and the server may have the value all the same.
            let _ = self.fixture.update_parent(&change).await;
            let created = self.create_another(&[]).await.ok();
            if let Some(object) = &created {
                self.discard(object).await;
            }
            let _ = self.fixture.update_parent(&back).await;
            let state = created.map(|object| self.decoded_read(&object.read));
            if state.is_some_and(|state| body::get(&state, path) != initial) {
                return true;
            }
        }
        false
    }

    /// Whether the server may build the value from an argument that the experiment could not vary, so that a comparison
    /// would prove nothing. That is likely for a collection or JSON: weights by label are `{}` only until there are labels.
    fn may_follow_untried_argument(&self, path: &str) -> bool {
        let has_parts = self.test_plan.attribute(path).is_some_and(|attribute| {
            matches!(
                attribute.kind,
                Kind::Json | Kind::Dynamic | Kind::List(_) | Kind::Set(_)
            )
        });
        let is_untried = |argument_path: &String| {
            !body::is_related(argument_path, path) && !self.has_varied(argument_path)
        };
        // `rows` has the paths of all arguments that are sent to the server.
        has_parts && self.test_plan.rows().iter().any(is_untried)
    }

    /// Whether the server has accepted two values of the argument. A key differs in each object or names its parent.
    fn has_varied(&self, argument_path: &str) -> bool {
        // The run's `token` is part of every string that the experiment makes up.
        let is_unique = body::mentions(
            body::get(self.table.first_config(), argument_path),
            &self.table.token,
        );
        // Only an accepted write has `reads`.
        let is_updated = self.table.arguments.iter().any(|(path, argument)| {
            body::is_related(path, argument_path)
                && argument.update.iter().any(|write| write.reads().is_some())
        });
        is_unique
            || is_updated
            || self.settled.contains(argument_path)
            || self.test_plan.is_key(argument_path)
    }

    /// Creates an object with other values for all arguments but `defaults`, and records whether those have stayed.
    async fn compare_defaults(&mut self, defaults: Vec<Assignment>) {
        let mut others = self.accepted_settings();
        others.retain(|(other, _)| {
            defaults
                .iter()
                .all(|(path, _)| !body::is_related(other, path))
        });
        // If no other argument can vary, no object is created, and the defaults count as constants.
        let mut state = None;
        if !others.is_empty() {
            let Ok(object) = self.create_another(&others).await else {
                return;
            };
            state = Some(self.decoded_read(&object.read));
            self.discard(&object).await;
        }
        for (path, initial) in defaults {
            let value = state
                .as_ref()
                .map_or(&initial, |state| body::get(state, &path));
            if !value.is_null() {
                self.table
                    .follows_others
                    .insert(path.clone(), *value != initial);
            }
        }
    }

    /// The test values that no update has rejected. Made-up strings are left out, since each object has its own.
    fn accepted_settings(&self) -> Vec<Assignment> {
        let mut settings = Vec::new();
        for (path, argument) in &self.table.arguments {
            let is_accepted = argument
                .update
                .iter()
                .all(|write| write.rejection().is_none());
            let is_made_up = body::mentions(&argument.value, &self.table.token);
            let needed_other_changes = !argument.companions.is_empty();
            let may_block_deletion = self.fixture.is_withheld(path);
            if is_accepted && !is_made_up && !needed_other_changes && !may_block_deletion {
                settings.push((path.clone(), argument.value.clone()));
            }
        }
        for path in self
            .settled
            .iter()
            .filter(|path| !self.table.arguments.contains_key(*path))
        {
            let is_plain = !self.test_plan.is_key(path)
                && !self.test_plan.is_reference(path)
                && !self.test_plan.is_skipped(path)
                && self.fixture.companions(path).is_empty();
            let value = self
                .new_test_value(path)
                .filter(|value| is_plain && !body::mentions(value, &self.table.token));
            settings.extend(value.map(|value| (path.clone(), value)));
        }
        settings
    }
}
