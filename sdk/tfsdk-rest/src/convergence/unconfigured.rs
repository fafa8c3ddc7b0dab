//! Finds the unconfigured arguments that a write has reset, by comparing the reads before and after it.
//! This covers the writes for which `unplanned` has no prior or no new state to go by: the first write
//! of a singleton, an adoption, a reset on destroy, and an update that fails.
//!
//! ```text
//! configuration    title = "New"
//! read before      {"title": "Old", "slug": "old", "retention": 365}
//! read after       {"title": "New", "slug": "new", "retention": 30}     retention is reset; slug only follows the title
//! ```

use super::unplanned::{Resets, Unplanned, counterparts, has_alternative, is_compared};
use crate::declaration::{Attribute, Kind};
use crate::value::followers::Changes;
use crate::value::{elements, is_empty, is_zero, member};
use crate::wire::request::address;
use crate::wire::request::is_of_another_variant;
use tfsdk::Value;

/// The changes in the top-level `arguments` of an object with `attributes`. `wanted` is the configuration or the plan.
pub(crate) fn find(
    attributes: &'static [Attribute],
    arguments: &[&'static Attribute],
    wanted: &Value,
    before: &Value,
    after: &Value,
    resets: &Resets,
) -> Unplanned {
    let mut configured = wanted.clone();
    if let Some(values) = configured.as_object_mut() {
        // An unknown value is left to the server, and must not count as a changed argument.
        values.retain(|_, value| !value.is_unknown());
    }
    let mut search = Search {
        resets,
        planned: Changes::of(attributes, &configured, before),
        found: Unplanned::new(),
    };
    for argument in arguments {
        search.member(
            &[],
            attributes,
            argument,
            Sides {
                wanted,
                before,
                after,
            },
        );
    }
    search.found
}

/// One value in the write, and in the reads around it.
#[derive(Clone, Copy)]
struct Sides<'a> {
    /// Null or unknown unless it is configured.
    wanted: &'a Value,
    before: &'a Value,
    after: &'a Value,
}

impl Sides<'_> {
    fn member(self, name: &str) -> Self {
        Self {
            wanted: member(self.wanted, name),
            before: member(self.before, name),
            after: member(self.after, name),
        }
    }

    fn is_configured(self) -> bool {
        !self.wanted.is_null() && !self.wanted.is_unknown()
    }
}

struct Search<'a> {
    resets: &'a Resets,
    /// The old values of the configured arguments that the write changes, from which the server may have derived
    /// others.
    planned: Changes,
    found: Unplanned,
}

impl Search<'_> {
    /// Compares `attribute` in `object`, to which the attributes `outer` lead.
    fn member(
        &mut self,
        outer: &[&'static Attribute],
        siblings: &[Attribute],
        attribute: &'static Attribute,
        object: Sides<'_>,
    ) {
        let sides = object.member(attribute.name);
        // The server derives or clears an argument that conflicts with a configured one, or that belongs to another
        // variant.
        let follows_alternative =
            !sides.is_configured() && has_alternative(siblings, attribute, object.wanted);
        if !is_compared(attribute)
            || follows_alternative
            || is_of_another_variant(attribute, object.wanted)
        {
            return;
        }
        self.value(&[outer, &[attribute]].concat(), &attribute.kind, sides);
    }

    /// Compares the value to which the attributes of `chain` lead.
    fn value(&mut self, chain: &[&'static Attribute], kind: &Kind, sides: Sides<'_>) {
        if sides.before == sides.after || is_empty(sides.before) {
            return;
        }
        // An object that is gone is reported once, and not member by member.
        let is_lost_whole = !sides.is_configured() && is_zero(sides.after);
        match (kind, sides.wanted) {
            (Kind::Object(members), _) if !is_lost_whole => {
                for attribute in *members {
                    self.member(chain, members, attribute, sides);
                }
            }
            (Kind::Map(element_kind), Value::Map(entries)) => {
                // A configured map or list replaces the server's on purpose, so only its configured entries are
                // searched.
                for key in entries.keys() {
                    self.value(chain, element_kind, sides.member(key));
                }
            }
            (
                Kind::List(element_kind) | Kind::Set(element_kind),
                Value::List(_) | Value::Set(_),
            ) => {
                self.elements(chain, element_kind, sides);
            }
            _ if !sides.is_configured() && self.is_reset(chain, sides) => {
                self.found.insert(address(chain));
            }
            _ => {}
        }
    }

    /// Compares the configured elements that both reads have.
    fn elements(&mut self, chain: &[&'static Attribute], kind: &Kind, list: Sides<'_>) {
        let [wanted, before, after] = [list.wanted, list.before, list.after].map(elements);
        let [in_before, in_after] = [before, after].map(|read| counterparts(kind, wanted, read));
        for (index, wanted) in wanted.iter().enumerate() {
            if let (Some(old), Some(new)) = (in_before[index], in_after[index]) {
                let (before, after) = (&before[old], &after[new]);
                self.value(
                    chain,
                    kind,
                    Sides {
                        wanted,
                        before,
                        after,
                    },
                );
            }
        }
    }

    /// A slug that follows a new title was not reset, unless it is emptied.
    fn is_reset(&self, chain: &[&Attribute], Sides { before, after, .. }: Sides<'_>) -> bool {
        let tie = self.planned.tie_of(chain[chain.len() - 1], before);
        let is_derived = tie.is_some() && !is_zero(after);
        !is_derived && self.resets.is_reset(chain, before, after)
    }
}
