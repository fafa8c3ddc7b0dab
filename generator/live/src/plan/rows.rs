//! Lists the arguments that the live test checks, which are the *rows* of its report.

use super::{DEEPEST, TestPlan, arguments};
use crate::body;
use gen_model::model::Sent;

impl TestPlan {
    /// The paths of the arguments that are sent to the server. A nested object is replaced by its members.
    pub fn rows(&self) -> Vec<String> {
        let resource = &self.resource;
        let (create, then) = (&resource.operations.create, &resource.operations.then);
        let is_sent = |root: &str| {
            self.attribute(root)
                .is_some_and(|one| one.sent != Sent::Never)
                || create.path_parameters.values().any(|one| one == root)
                || create
                    .arguments()
                    .any(|one| one.attribute().is_some_and(|name| name == root))
                || resource.is_switched(root)
                || then
                    .iter()
                    .any(|one| one.carried().contains(&root) || one.edited() == Some(root))
        };
        let mut all = arguments(&resource.attributes, DEEPEST);
        all.retain(|(path, _)| !self.is_inside_reference(path));
        let is_row = |path: &&String| {
            is_sent(body::root(path))
                && !self.provided.contains(*path)
                && **path != resource.protected_by
                && !all
                    .iter()
                    .any(|(other, _)| other != *path && body::is_within(other, path))
        };
        all.iter()
            .map(|(path, _)| path)
            .filter(is_row)
            .cloned()
            .collect()
    }
}
