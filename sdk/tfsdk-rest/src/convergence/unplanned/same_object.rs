//! Decides whether two elements of a list, seen at different times, are the same object.
//!
//! ```text
//! {name: "web", port: 80}    {name: "web", port: 81}    the same, edited
//! {name: "web", port: 80}    {name: "api", port: 80}    another: its key differs
//! {id: 1, name: "web"}       {id: 2, name: "web"}       another: someone has replaced it
//! ```

use crate::convergence::comparison::folded;
use crate::declaration::{Attribute, Kind};
use crate::value::{is_empty, member, pair};
use crate::wire::request::kept::may_be_another;
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk_conventions::{id, stamp};

/// For each element of `left`, the position of the same one in `right`. A scalar is the same in any spelling, and an
/// object unless its key changes.
pub(in crate::convergence) fn counterparts(
    kind: &Kind,
    left: &[Value],
    right: &[Value],
) -> Vec<Option<usize>> {
    let Kind::Object(members) = kind else {
        let positions = BTreeMap::from_iter(right.iter().map(folded).zip(0..));
        let position_of = |element| positions.get(&folded(element)).copied();
        return left.iter().map(position_of).collect();
    };
    let is_same = |element: &Value, other: &Value| {
        element == other || !may_be_another(members, [element, other])
    };
    let pairs = left.iter().zip(pair(left, right));
    pairs
        .map(|(element, position)| position.filter(|position| is_same(element, &right[*position])))
        .collect()
}

/// Whether the server has given two objects different ids. Beside names such as `id` and `uuid`, a computed member
/// counts as an id if it is among `in_requests`, the attributes by which a request addresses the object.
pub(crate) fn has_another_id(
    members: &[Attribute],
    in_requests: &[&Attribute],
    objects: [&Value; 2],
) -> bool {
    let is_id = |attribute: &&Attribute| {
        let is_in_requests = in_requests.iter().any(|other| other.name == attribute.name);
        let addresses_object =
            is_in_requests && !attribute.is_argument() && !stamp::is_version(attribute.name);
        id::OPAQUE.contains(&attribute.name) || addresses_object
    };
    members.iter().filter(is_id).any(|id| {
        let [left, right] = objects.map(|object| member(object, id.name));
        !is_empty(left) && !is_empty(right) && left != right
    })
}
