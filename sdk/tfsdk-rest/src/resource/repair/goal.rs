//! Works out what the object should have after a write, from the plan and from the object itself. A repair is sent only
//! if the object misses that [`Goal`]. The goal is not quite the plan, because the server chooses some values.
//!
//! The `target` is what the state should show. The repair's body is built from `restored`, which also has the values that
//! the state does not show.
//!
//! | Attribute | Plan | Object | `target` | `restored` |
//! | --- | --- | --- | --- | --- |
//! | `note`, configured | `"shy"` | `""` | `"shy"` | `"shy"` |
//! | `zone`, chosen by the server | `"a"` | `"b"` | `"b"` | `"b"` |
//! | `region`, which the server once filled in, and the state does not show | Null | Null | Null | `"eu"` |
//! | `verified`, an unconfigured flag that the server has *lowered* | `true` | `false` | `false` | `false` or null |

use crate::convergence::findings::{Mismatch, Significance};
use crate::convergence::plan::take_server_choices;
use crate::convergence::{Against, Difference, compare, replace_lowered, restore_blanked};
use crate::resource::state::settle::{self, Observed, Written};
use crate::resource::update::decide;
use crate::value::{member, put};
use tfsdk::Value;

pub(super) struct Goal {
    /// The state that a refresh would give now.
    pub refreshed: Value,
    /// The plan, with the values that it leaves to the server as they are now.
    pub target: Value,
    /// The target, with the values that the server once filled in and has now lost.
    pub restored: Value,
    /// Between the target and the refreshed state.
    pub differences: Vec<Difference>,
    /// Whether the server has set an unconfigured boolean from true to false, as `verified` after a change of address.
    pub has_lowered_flag: bool,
}

impl Goal {
    /// `None` if the object has all that it should have.
    pub(super) fn if_missed(written: Written<'_>, observed: &Observed) -> Option<Self> {
        let (declaration, content) = (written.resource.declaration, written.content);
        let (attributes, memory) = (declaration.attributes, written.resource.memory());
        let derived = decide::derived_attributes(declaration, &memory, content);
        let is_as_planned = observed.compared.differences.is_empty();
        // An object that is as planned may still have lost a value that the plan does not show: one that the server
        // once filled in, or one that it derives, such as a slug.
        let has_servers_values = memory.has_values() || derived.names().next().is_some();
        if is_as_planned && !has_servers_values {
            return None;
        }
        // The write has compared the object with the plan. This compares it again, as the next refresh would show it.
        let refreshed = settle::next_refresh(declaration, content.plan, observed);
        // The plan may have an unknown value for a removed argument. The comparison needs null there.
        let with_removals = written.decision.with_removals(content.plan);
        let compared = compare(attributes, &with_removals, &refreshed, Against::Plan);
        let is_refresh_as_planned = compared.differences.is_empty();

        // This is the plan, with the refreshed values in place of its unknown ones.
        let mut target = compared.value;
        accept_rewritten(written, observed, &refreshed, &mut target);
        take_server_choices(attributes, content.config, &refreshed, &mut target);
        // A repair must not set a lowered flag to true again: that could undo a check of the server.
        // This replaces the lowered flags in `object`, and returns whether there were any.
        let replace_lowered_by = |replacement: Value, object: &mut Value| {
            let addresses = replace_lowered(
                attributes,
                (content, &observed.stored),
                &replacement,
                object,
            );
            !addresses.is_empty()
        };
        let mut has_lowered_flag = replace_lowered_by(Value::Bool(false), &mut target);

        let mut restored = target.clone();
        restore_blanked(
            attributes,
            &memory,
            content.prior,
            &observed.stored,
            &mut restored,
        );
        // That may have restored a flag that the server once filled in as true, and has now lowered. It becomes null,
        // so that the repair does not send that true.
        has_lowered_flag |= replace_lowered_by(Value::Null, &mut restored);
        // A derived value that the server has emptied gets its old value.
        derived.restore_blanked(&mut restored);
        // An alias is emptied together with its other name, and its old value would undo that removal.
        for name in derived.aliases() {
            put(&mut restored, name, member(&target, name).clone());
        }

        let has_lost_servers_value = restored != target;
        if is_as_planned && is_refresh_as_planned && !has_lost_servers_value {
            return None;
        }
        Some(Self {
            differences: compare(attributes, &target, &refreshed, Against::Plan).differences,
            has_lowered_flag,
            refreshed,
            target,
            restored,
        })
    }

    /// Whether the top-level attribute is not as it should be.
    pub(super) fn is_missed(&self, name: &str) -> bool {
        self.has_lost_filled(name)
            || self
                .differences
                .iter()
                .any(|difference| difference.is_in(name))
    }

    /// Whether the top-level attribute has lost a value that the server once filled in, as `region` has in the table
    /// above.
    pub(super) fn has_lost_filled(&self, name: &str) -> bool {
        member(&self.restored, name) != member(&self.target, name)
    }

    pub(super) fn has_mismatch(&self, name: &str, mismatch: Mismatch) -> bool {
        let mut differences = self.differences.iter();
        differences.any(|difference| difference.is_in(name) && difference.mismatch == mismatch)
    }
}

/// Puts the elements that the server has added into `target`. A repair must not remove them, since no plan has shown
/// that. A similar value goes there too, since the server would only rewrite it again.
fn accept_rewritten(
    written: Written<'_>,
    observed: &Observed,
    refreshed: &Value,
    target: &mut Value,
) {
    for attribute in written.resource.declaration.attributes {
        let is_similar = observed.compared.similar.iter().any(|similar| {
            similar.is_in(attribute.name) && similar.significance == Significance::Contradiction
        });
        if is_similar || observed.compared.learned.has_additions(attribute) {
            put(
                target,
                attribute.name,
                member(refreshed, attribute.name).clone(),
            );
        }
    }
}
