//! Finds out whether the delete of an object takes its children of the same type. Their reference is optional, so `parents`
//! does not see it. No check depends on the result: `fix/trials/cascades` writes it down.
//!
//! ```text
//! PATCH  /folders/3 {"parent_id": 7}
//! DELETE /folders/7
//! GET    /folders/3                     404, so the delete cascades
//! ```

use super::Lifecycle;
use crate::fixture::Destroyed;
use crate::marks;
use crate::outcome::Step;
use crate::plan::Reference;
use crate::server::Lookup;

impl Lifecycle<'_> {
    pub(super) async fn check_tree(&mut self) {
        let Some((path, reference)) = self.untested_tree_link() else {
            return;
        };
        if !self.can_recreate() || !(self.has_settled_subject().await || self.recreate().await) {
            return;
        }
        // Once its parent is gone, only its marker can prove that the subject is the run's.
        if !marks::is_marked(&self.read().await, &self.subject.marker) {
            return;
        }
        if self.is_taken_with_parent(&path, &reference).await {
            let type_name = self.test_plan.type_name.clone();
            self.outcome.cascades.insert((type_name, path));
        }
        // The parent may be the newer object, which the cleanup would delete first.
        self.discard_subject().await;
    }

    /// The optional `parent_id` that an update has set, unless the model says what a delete does to such children.
    fn untested_tree_link(&self) -> Option<(String, Reference)> {
        let type_name = &self.test_plan.type_name;
        if self.fixture.model.is_cascade_decided(type_name, type_name) {
            return None;
        }
        let (path, reference) = self.test_plan.references.iter().find(|(path, reference)| {
            reference.type_name == *type_name
                && !reference.is_needed
                && path.split(['_', '.']).any(|word| word == "parent")
                && self.outcome.is_proven(Step::Update, path)
        })?;
        Some((path.clone(), reference.clone()))
    }

    async fn is_taken_with_parent(&mut self, path: &str, reference: &Reference) -> bool {
        self.begin(Step::Disappears);
        let Ok(value) = self.fixture.second_target(path, reference).await else {
            return false;
        };
        let Some(parent) = self.fixture.destroyable_target(path, reference) else {
            return false;
        };
        self.configure(path, &value).await;
        if self.apply_in_place().await.is_err() || self.look().await.found().is_none() {
            return false;
        }
        self.current = None;
        matches!(self.fixture.destroy_parent(&parent).await, Destroyed::Yes)
            && matches!(self.look().await, Lookup::Missing)
    }
}
