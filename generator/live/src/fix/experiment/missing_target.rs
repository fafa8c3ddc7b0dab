//! Finds out whether an argument refers to another type. That the server stores a shelf's id in `shelf` proves nothing: it
//! might store any string.
//!
//! ```text
//! POST   /vans {"shelf": "7"}   201, and a read has the value
//! DELETE /shelves/7
//! POST   /vans {"shelf": "7"}   400, so the value names a shelf
//! ```

use super::create::CreateError;
use super::{Assignment, Experiment};
use crate::body::{self, covers};
use crate::context::Context;
use crate::fixture::{Destroyed, Fixture};
use crate::outcome::Recorded;
use crate::plan::TestPlan;
use gen_lower::report::Analysis;
use std::collections::BTreeSet;

/// Whether a create of the last of `test_plans` stores the key of an object at `path` only while that object exists.
pub async fn rejects_missing_target(
    context: &Context<'_>,
    analysis: &Analysis,
    test_plans: &[TestPlan],
    path: &str,
) -> bool {
    let Ok(fixture) = Fixture::start(context, analysis, test_plans).await else {
        return false;
    };
    let (recorded, settled) = (Recorded::default(), BTreeSet::new());
    let mut experiment = Experiment::new(fixture, &recorded, &settled);
    let is_stored = experiment.stores_deleted_target(path).await;
    experiment.finish().await;
    is_stored == Some(false)
}

impl Experiment<'_> {
    /// `None` if the requests cannot show it.
    async fn stores_deleted_target(&mut self, path: &str) -> Option<bool> {
        let test_plan = self.test_plan;
        let reference = test_plan.references.get(path)?;
        let key = self.fixture.second_target(path, reference).await.ok()?;
        let assignment = (path.to_owned(), key);
        if !self.create_stores(&assignment).await? {
            return None;
        }
        let target = self.fixture.destroyable_target(path, reference)?;
        match self.fixture.destroy_parent(&target).await {
            Destroyed::Yes => self.create_stores(&assignment).await,
            Destroyed::No | Destroyed::OnlyInState => None,
        }
    }

    /// Whether a new object gets the value. `None` if the create has no result.
    async fn create_stores(&mut self, assignment: &Assignment) -> Option<bool> {
        let object = match self.create_another(std::slice::from_ref(assignment)).await {
            Ok(object) => object,
            Err(CreateError::Rejected(_)) => return Some(false),
            Err(CreateError::NoResult) => return None,
        };
        self.discard(&object).await;
        let (path, value) = assignment;
        let state = self.decoded(&object.instance.config, &object.read);
        Some(covers(body::get(&state, path), value))
    }
}
