//! Extends the test of a list whose objects have requests of their own, so that its update changes one element and
//! removes another.

use crate::model::{Attribute, AttributeMap, Fact, Sent};
use crate::view::examples::sample::{self, Change};
use serde_json::json;
use tfsdk_cases::Case;

/// Leaves `case` as it is unless `list` is such a list, may have any length, and has two values for its key.
pub fn edit(name: &str, list: &Attribute, case: &mut Case) -> Option<()> {
    let members = list.kind.object().filter(|_| list.validators.is_empty())?;
    let (key, _) = members.iter().find(|(_, one)| one.is(Fact::ElementKey))?;
    let of_key = change(members, |member| member == key)?;
    let (before, after) = match change(members, |member| member != key) {
        Some(Change { before, after, .. }) => (before, after),
        None => (of_key.before.clone(), of_key.before.clone()),
    };
    let mut others = [of_key.after, of_key.before].into_iter();
    let removed = others.find(|other| other[key] != before[key])?;
    let [created, updated] = [json!([before, removed]), json!([after])].map(|mut value| {
        list.write_as_maps(&mut value);
        value
    });
    case.create.insert(name.to_owned(), created);
    case.update.insert(name.to_owned(), updated);
    Some(())
}

/// Two elements that differ in one of the members that `may_change`, which reads return.
fn change(members: &AttributeMap, may_change: impl Fn(&String) -> bool) -> Option<Change> {
    let mut members = members.clone();
    for (name, member) in &mut members {
        member.replaces = !may_change(name);
        if member.is(Fact::ElementKey) {
            member.sent = Sent::Always;
        }
    }
    sample::change(&members).filter(|change| change.is_returned)
}
