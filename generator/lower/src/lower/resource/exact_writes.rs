//! Applies the mapping's `exact_writes`. An older mapping may rely on the requests without it, so it has to ask.

use crate::lower::context::Subject;
use crate::mapping::version::Rule;
use crate::model::{Fact, Resource};

pub fn decide(subject: Subject<'_>, resource: &mut Resource) {
    let stated = subject.entry.and_then(|entry| entry.parts.exact_writes);
    let is_default = subject.context.mapping.follows(Rule::ConfirmedWrites);
    if stated.unwrap_or(is_default)
        && let Some(risk) = resource.risk_of_inexact_writes()
    {
        resource
            .reasons
            .push(Fact::ExactWrites.because(format!("otherwise {risk}")));
    }
}
