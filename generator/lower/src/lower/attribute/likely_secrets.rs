//! Notices the properties whose name or description suggests a secret. They get a fact, by which `suspicion` hides them.

use super::schema_warnings::Inspected;
use crate::lower::field::secrets;
use crate::model::{Attribute, Fact, Reason};
use crate::source::Tree;

/// Returns the fact of a likely secret.
pub fn notice(inspected: &Inspected) -> Option<Reason> {
    let Inspected {
        name, schema, kind, ..
    } = *inspected;
    if inspected.decided.sensitive
        || !secrets::is_suspected(name, schema, kind)
        || is_verdict(inspected)
    {
        return None;
    }
    Some(Fact::LikelySecret.because("its name or description suggests a secret"))
}

/// A `pass` beside a `fail` is the result of a check, not a password.
fn is_verdict(inspected: &Inspected) -> bool {
    let position = &inspected.schema.position;
    let file = inspected.api.sources.file(position.file);
    let has_fail = |all: &Tree| {
        all.members()
            .iter()
            .any(|(name, _)| name.eq_ignore_ascii_case("fail"))
    };
    inspected.name == "pass" && file.at(&position.pointer.parent()).is_some_and(has_fail)
}

/// The fact for an object that has a likely secret, once the mapping's `type` has left it no members.
pub fn inside(attribute: &Attribute) -> Option<Reason> {
    let has_any = attribute
        .kind
        .contains(|member| member.is(Fact::LikelySecret));
    has_any.then(|| Fact::LikelySecret.because("one of its properties may be a secret"))
}
