//! Finds the secrets that an update omits from the elements that it overwrites, for the warning of `write::check`. An element
//! is overwritten by a body of the parent that has the list, or else by its own update if one of its members changes. No IO.

use super::list;
use crate::declaration::{Body, Operation, Resource};
use crate::value::{elements, member};
use crate::wire::request::{Decision, View, kind};

/// The addresses of the secrets, such as `pools.token`, that an update omits from elements that it overwrites, either by
/// their own requests or by the `main` request of the parent.
pub(crate) fn secrets_left_out_of_elements(
    declaration: &'static Resource,
    decision: &Decision,
    main: Option<&Operation>,
) -> Vec<String> {
    let mut addresses = Vec::new();
    for list in list::object_lists(declaration) {
        let name = list.attribute.name;
        let is_in_main = main.is_some_and(|main| match kind(main) {
            Body::Full => list.attribute.is_sent_back(),
            body => body == Body::Echo,
        });
        let [wanted, prior] = [decision.wanted(), decision.content().prior]
            .map(|object| elements(member(object, name)));
        for (element, in_prior) in wanted.iter().zip(list.match_by_key(wanted, prior)) {
            // A new element has no secret to lose.
            let Some(before) = in_prior.map(|index| &prior[index]) else {
                continue;
            };
            let overwriting = match &list.update {
                // The parent's body has the whole element, as its addition has.
                _ if is_in_main => list.add.style(),
                Some(update) if !list.updated_members(element, before).is_empty() => update.style(),
                _ => continue,
            };
            let change = list.changes(element, before);
            let partial_body_erases = false;
            let secrets =
                change.omitted_secrets(&overwriting, View::of(&overwriting), partial_body_erases);
            addresses.extend(secrets.iter().map(|secret| format!("{name}.{secret}")));
        }
    }
    addresses
}
