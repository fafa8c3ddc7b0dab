//! Keeps a list that nobody has touched from looking like someone else's change.
//!
//! The *memory* records the server's rewrites by position. Suppose that it has a filled-in `description` for the first
//! rule, and a refresh has since put another rule there, with that description. A second comparison would hide it.

use super::visit::{Peers, visit};
use crate::declaration::{Attribute, Kind};
use tfsdk::Value;

/// Puts into `state` each list or set that the server has `stored` exactly as `prior` has it.
pub(crate) fn keep_unchanged_lists(
    attributes: &'static [Attribute],
    [prior, stored]: [&Value; 2],
    state: &mut Value,
) {
    let root = Peers::root(prior, stored);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        let has_elements = matches!(peers.prior, Value::List(_) | Value::Set(_));
        if has_elements && peers.prior == peers.other {
            value.clone_from(peers.prior);
        }
        matches!(attribute.kind, Kind::Object(_))
    });
}
