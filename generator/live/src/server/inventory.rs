//! Finds the run's objects by their marker, their type or their worker, and hands them from one worker to the next.

use super::{Object, Server, Stage};

impl Server {
    pub fn object(&self, index: usize) -> Object {
        self.state().objects[index].clone()
    }

    pub fn marker(&self, index: usize) -> String {
        self.state().objects[index].marker.clone()
    }

    pub fn object_count(&self) -> usize {
        self.state().objects.len()
    }

    /// Whether the server may have taken any create of the type in this run.
    pub fn has_created(&self, type_name: &str) -> bool {
        let is_created =
            |object: &Object| object.type_name == type_name && object.stage != Stage::Rejected;
        self.state().objects.iter().any(is_created)
    }

    /// Whether the run has deleted objects of the type, and the next read has missed each.
    pub fn deletes_at_once(&self, type_name: &str) -> bool {
        let state = self.state();
        let alike = state
            .objects
            .iter()
            .filter(|one| one.type_name == type_name);
        let results = alike.filter_map(|one| one.history.is_gone_at_once);
        results.reduce(|all, one| all && one) == Some(true)
    }

    pub fn own_object_count(&self) -> usize {
        let worker = self.worker().number;
        self.state()
            .objects
            .iter()
            .filter(|one| one.worker == worker)
            .count()
    }

    /// The index of the latest object with `marker`.
    pub fn latest(&self, marker: &str) -> Option<usize> {
        self.state()
            .objects
            .iter()
            .rposition(|one| one.marker == marker)
    }

    pub(super) fn newest(&self) -> Option<usize> {
        let worker = self.worker().number;
        self.state()
            .objects
            .iter()
            .rposition(|one| one.worker == worker)
    }

    /// Makes this worker the one that deletes the object.
    pub fn take_over(&self, index: usize) {
        let worker = self.worker().number;
        self.state().objects[index].worker = worker;
    }

    /// Whether another worker has an object of the type.
    pub fn others_have(&self, type_name: &str) -> bool {
        let worker = self.worker().number;
        let is_theirs =
            |one: &Object| one.worker != worker && one.is_alive() && one.type_name == type_name;
        self.state().objects.iter().any(is_theirs)
    }
}
