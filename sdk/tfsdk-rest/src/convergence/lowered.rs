//! Finds the unconfigured flags that the server has lowered during an update, as it lowers `verified` when the address
//! changes. That cannot be told from a reset of an omitted value, and raising such a flag may grant something.

use super::visit::{Peers, visit};
use crate::declaration::{Attribute, Kind};
use crate::value::is_zero;
use crate::wire::request::{Content, Phase};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Puts `replacement` in place of each such flag that is true in `object`, and lowered in `stored`. Returns their
/// addresses.
pub(crate) fn replace_lowered(
    attributes: &'static [Attribute],
    (content, stored): (Content<'_>, &Value),
    replacement: &Value,
    object: &mut Value,
) -> BTreeSet<String> {
    let mut lowered = BTreeSet::new();
    let is_flag = |one: &Attribute| matches!(one.kind, Kind::Boolean);
    if content.phase == Phase::Create || !Kind::Object(attributes).has(is_flag) {
        return lowered;
    }
    let raised = raised_by_plan(attributes, content);
    let root = Peers::root(stored, content.config);
    visit(attributes, object, &root, &mut |attribute, value, peers| {
        let is_unconfigured = peers.other.is_null()
            && attribute.is_argument()
            && attribute.provider_default().is_none();
        if *value == Value::Bool(true)
            && is_unconfigured
            && attribute.returned
            && peers.has_prior_object()
            && is_zero(peers.prior)
            && !raised.contains(&peers.address())
        {
            value.clone_from(replacement);
            lowered.insert(peers.address());
        }
        attribute.returned
    });
    lowered
}

/// The addresses of the flags that the plan shows to become true.
fn raised_by_plan(attributes: &'static [Attribute], content: Content<'_>) -> BTreeSet<String> {
    let mut raised = BTreeSet::new();
    let (plan, root) = (
        &mut content.plan.clone(),
        Peers::root(content.prior, &Value::Null),
    );
    visit(attributes, plan, &root, &mut |_, value, peers| {
        if *value == Value::Bool(true) && value != peers.prior {
            raised.insert(peers.address());
        }
        value != peers.prior
    });
    raised
}
