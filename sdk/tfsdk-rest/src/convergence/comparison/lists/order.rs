//! Decides whether another order of a list's elements is a difference, and learns from a write that the server does not
//! keep the order of a list of objects.
//!
//! ```text
//! prior state    written    stored
//! none           [b, a]     [a, b]    the server sorts: later reads ignore the order
//! [a, b]         [b, a]     [a, b]    the server may have ignored the write: a difference
//! ```

use super::pairing::{Counterparts, Pairs};
use crate::convergence::comparison::Comparison;
use crate::convergence::comparison::node::Node;
use crate::convergence::memory::Fact;
use crate::declaration::{Equality, Kind};

impl Comparison<'_> {
    /// Whether a different order counts as a difference. Learns from a write if the server does not keep the order.
    pub(super) fn order_counts(
        &mut self,
        list: &Node<'_>,
        counterparts: Option<&Counterparts<'_>>,
        pairs: &Pairs,
    ) -> bool {
        // The declaration may say that the order has no meaning, as that of a set does.
        if !list.is_ordered() {
            return false;
        }
        // Without counterparts, the memory has no facts about the elements that could excuse another order.
        let Some(counterparts) = counterparts else {
            return true;
        };
        if self.is_learning && self.shows_reordering(list, counterparts, pairs) {
            self.learn(list, Fact::Unordered);
            return false;
        }
        !self.is_unordered(list)
    }

    /// Whether this write shows that the server reorders the list. If the old order comes back, the server only ignored
    /// the write.
    fn shows_reordering(
        &self,
        list: &Node<'_>,
        counterparts: &Counterparts<'_>,
        pairs: &Pairs,
    ) -> bool {
        // A list that was not sent proves nothing, and a strictly compared one must keep its order.
        if list.within.omitted || list.within.strict || pairs.are_in_order() {
            return false;
        }
        let has_old_order = pairs.partners == counterparts.retained_positions();
        // After an import or a lost response, the prior order came from a read, and may be the server's own.
        !has_old_order || self.memory.has_missed_write()
    }

    /// Whether the write shows that the server reorders the configured objects, which it also records. That is nothing
    /// new if the order has no meaning, or if an earlier write of the same list has shown it.
    pub(super) fn has_new_order(
        &mut self,
        list: &Node<'_>,
        counterparts: &Counterparts<'_>,
        pairs: &Pairs,
    ) -> bool {
        // `MatchedBy` pairs the elements by a key, but their configured order still has a meaning.
        let is_matched_by_key = matches!(
            (list.kind, list.equality),
            (Kind::List(_), Equality::MatchedBy(_))
        );
        let has_order = list.is_ordered() || is_matched_by_key;
        let is_written = self.is_learning && !list.within.omitted;
        if !has_order || !is_written || pairs.are_in_order() {
            return false;
        }
        self.learn(list, Fact::Unordered);
        let unmoved = (0..counterparts.priors.len()).map(Some);
        let is_same_list = unmoved.eq(counterparts.prior_positions.iter().copied());
        let is_known = is_same_list && self.is_unordered(list);
        !is_known
    }
}
