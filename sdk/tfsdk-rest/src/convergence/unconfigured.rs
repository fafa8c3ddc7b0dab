//! Finds the unconfigured arguments that a write has changed, where no new state is compared with a prior one: in the
//! first write of a singleton, an adoption, a reset on destroy, and an update that fails.

use super::losses::changes_by_itself;
use super::unplanned::{Unplanned, add, counterparts, has_rival, is_compared};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::changes::value_changed;
use crate::value::followers::Changes;
use crate::value::secrets::may_be_secret;
use crate::value::{elements, is_empty, is_zero, member, untyped};
use crate::wire::request::is_of_another_variant;
use tfsdk::Value;

/// The wanted value, which is null or unknown unless it is configured, and those before and after the write.
type Sides<'a> = [&'a Value; 3];

/// The changes in the top-level `arguments` of an object with `attributes`.
pub(crate) fn find(
    attributes: &'static [Attribute],
    arguments: &[&'static Attribute],
    object: Sides<'_>,
) -> Unplanned {
    let [wanted, before, _] = object;
    let mut configured = wanted.clone();
    if let Some(values) = configured.as_object_mut() {
        values.retain(|_, value| !value.is_unknown());
    }
    let mut search = Search {
        planned: Changes::of(attributes, &configured, before),
        found: Unplanned::new(),
    };
    for argument in arguments {
        search.member(&[], attributes, argument, object);
    }
    search.found
}

struct Search {
    planned: Changes,
    found: Unplanned,
}

impl Search {
    fn member(
        &mut self,
        outer: &[&'static Attribute],
        siblings: &[Attribute],
        attribute: &'static Attribute,
        object: Sides<'_>,
    ) {
        let sides = object.map(|side| member(side, attribute.name));
        let is_excluded = is_open(sides[0]) && has_rival(siblings, attribute, object[0])
            || is_of_another_variant(attribute, object[0]);
        if is_compared(attribute) && !is_excluded {
            self.value(&[outer, &[attribute]].concat(), &attribute.kind, sides);
        }
    }

    fn value(&mut self, chain: &[&'static Attribute], kind: &Kind, sides: Sides<'_>) {
        let [wanted, before, after] = sides;
        if before == after || is_empty(before) {
            return;
        }
        match (kind, wanted) {
            (Kind::Object(members), _) if !is_open(wanted) || !is_zero(after) => {
                for inner in *members {
                    self.member(chain, members, inner, sides);
                }
            }
            (Kind::Map(element), Value::Map(entries)) => {
                for key in entries.keys() {
                    self.value(chain, element, sides.map(|map| member(map, key)));
                }
            }
            (Kind::List(element) | Kind::Set(element), Value::List(_) | Value::Set(_)) => {
                self.elements(chain, element, sides);
            }
            _ if is_open(wanted) && self.is_reset(chain[chain.len() - 1], [before, after]) => {
                add(&mut self.found, chain, [before, after]);
            }
            _ => {}
        }
    }

    fn elements(&mut self, chain: &[&'static Attribute], kind: &Kind, list: Sides<'_>) {
        let [wanted, before, after] = list.map(elements);
        let [in_before, in_after] = [before, after].map(|read| counterparts(kind, wanted, read));
        for (index, element) in wanted.iter().enumerate() {
            if let (Some(old), Some(new)) = (in_before[index], in_after[index]) {
                self.value(chain, kind, [element, &before[old], &after[new]]);
            }
        }
    }

    /// A `retention` that was 365 and is 30 is reset. A slug that follows a new title is not, nor is a salted hash.
    fn is_reset(&self, attribute: &Attribute, [before, after]: [&Value; 2]) -> bool {
        if is_zero(after) {
            return !is_zero(before);
        }
        let differs_by = |equality| value_changed(&attribute.kind, equality, before, after);
        let json = [before, after].map(|value| untyped::json(value).unwrap_or_default());
        let is_derived = may_be_secret(attribute)
            || self.planned.tie_of(attribute, before).is_some()
            || changes_by_itself(attribute.name, json.each_ref());
        differs_by(attribute.sameness()) && differs_by(Equality::Unordered) && !is_derived
    }
}

fn is_open(wanted: &Value) -> bool {
    wanted.is_null() || wanted.is_unknown()
}
