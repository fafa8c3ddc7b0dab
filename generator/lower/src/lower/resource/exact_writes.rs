//! Turns `exact_writes` on where it changes a request, unless the mapping sets it to `false`.

use crate::infer;
use crate::lower::context::Subject;
use crate::model::Resource;

pub fn decide(subject: Subject<'_>, resource: &mut Resource) {
    let stated = subject.entry.and_then(|entry| entry.parts.exact_writes);
    if stated.unwrap_or(true)
        && let Some(risk) = resource.risk_of_inexact_writes()
    {
        resource.writes.exact = true;
        let because = format!("otherwise {risk}");
        resource
            .reasons
            .push(infer::reason("writes.exact", because));
    }
}
