//! Keeps the locked waits that inference lacks. Without one, an apply would end before the object is ready or gone.
//!
//! ```text
//! locked      after create: `status` is "ready"      after delete: gone
//! inferred    after create: the task is done
//! merged      all three
//! ```

use super::attempt::Attempt;
use crate::infer;
use crate::lower::locked::body::Body;
use crate::lower::locked::role::{self, Role};
use crate::model::{Fact, LifeStep, Resource, Sign, Topic, Wait};
use crate::openapi::Method;

pub fn keep(attempt: Attempt<'_>, merged: &mut Resource) {
    let locked = attempt.locked;
    // Removing a line must undo it.
    let is_mapped = |resource: &Resource| {
        let mut reasons = resource.reasons.iter();
        reasons.any(|reason| reason.is_about(Topic::WAIT) && reason.is_mapped())
    };
    if is_mapped(locked) || is_mapped(merged) {
        return;
    }
    let are_tasks_mapped = !attempt.subject.context.mapping.default_waits().is_empty();
    let waits = locked.waiting.waits.iter().enumerate();
    for (position, wait) in waits.filter(|(_, wait)| polls_object(wait) || !are_tasks_mapped) {
        let mut kept = wait.clone();
        kept.after.retain(|step| {
            !has_successor(merged, wait, *step) && works(attempt, merged, wait, *step)
        });
        if kept.after.is_empty() {
            continue;
        }
        // A saved task names its wait by position.
        let waits = &mut merged.waiting.waits;
        waits.insert(position.min(waits.len()), kept);
        let reason = Fact::Kept.because("the lock keeps a wait that inference no longer finds");
        if !merged.reasons.contains(&reason) {
            merged.reasons.push(reason);
        }
    }
}

fn polls_object(wait: &Wait) -> bool {
    matches!(wait.sign, Sign::Attribute(_) | Sign::Gone)
}

/// Whether the resource already polls the same thing after `step`: a task, or the object.
fn has_successor(merged: &Resource, locked: &Wait, step: LifeStep) -> bool {
    let mut waits = merged.waiting.waits.iter();
    waits.any(|wait| wait.after.contains(&step) && polls_object(wait) == polls_object(locked))
}

/// Whether the resource still has the request of `step`, and the document what `wait` polls.
fn works(attempt: Attempt<'_>, merged: &Resource, wait: &Wait, step: LifeStep) -> bool {
    let context = attempt.subject.context;
    let role = match step {
        LifeStep::Create => Role::Create,
        LifeStep::Read => Role::Read,
        LifeStep::Update => Role::Update,
        LifeStep::Delete => Role::Delete,
    };
    let Some(call) = role::call(&merged.operations, role) else {
        return false;
    };
    match &wait.sign {
        // `references::drop_dangling` checks the attribute.
        Sign::Attribute(_) | Sign::Gone => merged.operations.read.is_some(),
        Sign::Header(_) => true,
        Sign::Answer(property) => {
            let documented = attempt.lock.index.operation(context.api, call);
            let response = Body::response(context.api, documented, "");
            response.at(context.api, property).exists()
        }
        Sign::Path(path) => {
            let path = path.split('?').next().unwrap_or_default();
            context.calls.at(Method::Get, &infer::key(path)).is_some()
        }
    }
}
