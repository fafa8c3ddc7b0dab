//! Applies `exact_writes: false`. The lock does not keep it.

use crate::lower::context::Subject;
use crate::model::Resource;

pub fn decide(subject: Subject<'_>, resource: &mut Resource) {
    let stated = subject.entry.and_then(|entry| entry.parts.exact_writes);
    resource.writes.exact = stated.filter(|is_exact| !is_exact);
}
