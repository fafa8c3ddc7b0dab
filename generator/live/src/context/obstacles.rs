//! Remembers the types that references need and whose values the server refuses. The run then does not repeat their
//! creates for each reference, and the report asks for the values of the type that is at fault.

use super::Context;
use crate::outcome::Failure;
use crate::plan::TestPlan;
use crate::table::blame::named_arguments;
use gen_model::model::Resource;

/// Why no object of one type could be created.
#[derive(Clone)]
pub struct Obstacle {
    /// The resource at the time. A mapping line may end the obstacle.
    resource: Resource,
    pub message: String,
    /// The arguments that the error names.
    pub arguments: Vec<String>,
    /// The arguments for which the test has held the create back, because a listed object has their values.
    colliding: Vec<String>,
}

impl Context<'_> {
    /// Takes note of a failed create, if its values are to blame.
    pub fn note_obstacle(&self, test_plan: &TestPlan, failure: &Failure) {
        let arguments = match failure.rejection() {
            _ if !failure.colliding.is_empty() => Vec::new(),
            Some(rejection) if matches!(rejection.status, 400 | 422) => {
                let named = named_arguments(test_plan, &rejection.body).into_iter();
                named.map(|(name, _)| name.clone()).collect()
            }
            _ => return,
        };
        let obstacle = Obstacle {
            resource: test_plan.resource.clone(),
            message: failure.message.clone(),
            arguments,
            colliding: failure.colliding.clone(),
        };
        self.obstacles
            .borrow_mut()
            .insert(test_plan.type_name.clone(), obstacle);
    }

    /// `None` once any create of the type has worked, or its resource has changed.
    pub fn obstacle(&self, test_plan: &TestPlan) -> Option<Obstacle> {
        let obstacles = self.obstacles.borrow();
        let obstacle = obstacles.get(&test_plan.type_name)?;
        let still_holds = obstacle.resource == test_plan.resource
            && !self.server.has_created(&test_plan.type_name);
        still_holds.then(|| obstacle.clone())
    }

    /// The first argument for which a create was held back, even if one with another value has worked.
    pub fn colliding_argument(&self, test_plan: &TestPlan) -> Option<String> {
        let obstacles = self.obstacles.borrow();
        let obstacle = obstacles.get(&test_plan.type_name)?;
        obstacle.colliding.first().cloned()
    }
}
