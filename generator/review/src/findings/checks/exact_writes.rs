//! Would the resource gain from `exact_writes`?

use crate::audit::subject::Subject;
use crate::audit::{Finding, Kind, Repair};
use crate::model::Fact;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let resource = subject.resource;
    if Fact::ExactWrites.is_among(&resource.reasons) {
        return Vec::new();
    }
    let position = &subject.create.documented.position;
    let finding = |risk| {
        Finding::new(Kind::UpdateInexact, "", position, risk)
            .suspected_if(true)
            .repaired_by([Repair::entry("exact_writes", true)])
    };
    Vec::from_iter(resource.risk_of_inexact_writes().map(finding))
}
