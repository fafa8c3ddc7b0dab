//! The role of each request in a resource's `then`. The list keeps them together, because their order and their index are
//! stored: in the places of expressions, and in the digests of review records and live records.

use super::{Kind, Resource, Switch, Then, When};

/// What a request besides the main ones does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ThenRole<'a> {
    FollowUp(When),
    Switch(When, Switch),
    /// Returns these attributes.
    Read(&'a [String]),
    /// Adds, changes or removes one element of a collection.
    Member,
}

impl Resource {
    /// Each request of `then`, in order, with its role.
    pub fn roles(&self) -> impl Iterator<Item = (&Then, ThenRole<'_>)> {
        let requests = self.operations.then.iter();
        requests.map(|then| (then, self.role(then)))
    }

    fn role<'a>(&self, then: &'a Then) -> ThenRole<'a> {
        // `{audit.added}` may also be the member of an object.
        let is_collection = |name: &str| {
            let attribute = self.attributes.get(name);
            attribute.is_some_and(|one| matches!(one.kind, Kind::List(_) | Kind::Set(_)))
        };
        if !then.supplied().is_empty() {
            return ThenRole::Read(then.supplied());
        }
        let mut edited = then.call.inputs().filter_map(super::set_of_element);
        if then.edited_object().is_some() || edited.any(is_collection) {
            return ThenRole::Member;
        }
        match self.switch_of(then) {
            Some(switch) => ThenRole::Switch(then.when, switch),
            None => ThenRole::FollowUp(then.when),
        }
    }
}
