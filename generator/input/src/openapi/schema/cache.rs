//! A two-generation cache of converted schemas. Keeping all those of a very large document would take several times its
//! memory, and most are used repeatedly for a while and then never again.

use crate::openapi::{Choice, Schema};
use crate::source::Position;
use foldhash::HashMap;
use std::rc::Rc;

/// The total weight of one generation. It holds the schemas of an API with a thousand operations, over which inference
/// passes many times. The tests fill several generations.
const KEPT: usize = if cfg!(test) { 8_000 } else { 128_000 };
/// The weight of a schema without members or values, each of which weighs 1.
const LEAF: usize = 4;
/// Room for each member of the widest schema, so that a walk over them does not push out the schema itself.
const PER_MEMBER: usize = 16;

#[derive(Debug, Default)]
pub struct Recent {
    young: HashMap<Position, Rc<Schema>>,
    /// The previous generation, dropped at the next swap unless it is used.
    old: HashMap<Position, Rc<Schema>>,
    pinned: HashMap<Position, Rc<Schema>>,
    young_weight: usize,
    /// The most members that a schema has had.
    widest: usize,
}

/// How long a schema is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keep {
    Lately,
    /// For a schema that cannot be converted again, or would then differ because a cycle in it was cut.
    Always,
}

impl Recent {
    pub fn get(&mut self, position: &Position) -> Option<Rc<Schema>> {
        if let Some(schema) = self
            .young
            .get(position)
            .or_else(|| self.pinned.get(position))
        {
            return Some(Rc::clone(schema));
        }
        let (position, schema) = self.old.remove_entry(position)?;
        self.insert(position, Rc::clone(&schema), Keep::Lately);
        Some(schema)
    }

    pub fn insert(&mut self, position: Position, schema: Rc<Schema>, keep: Keep) {
        if keep == Keep::Always {
            self.pinned.insert(position, schema);
            return;
        }
        let members = members(&schema);
        self.widest = self.widest.max(members);
        if self.young_weight >= KEPT.max(PER_MEMBER * self.widest) {
            std::mem::swap(&mut self.old, &mut self.young);
            self.young.clear();
            self.young_weight = 0;
        }
        self.young_weight += LEAF + members + schema.values.len();
        self.young.insert(position, schema);
    }
}

/// Properties and variants.
fn members(schema: &Schema) -> usize {
    let of_choice = |choice: &Choice| choice.branches.len() + choice.properties.len();
    schema.properties().len() + schema.choice().map_or(0, of_choice)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::openapi::{Object, Property, Shape};
    use crate::source::Pointer;

    fn position(number: usize) -> Position {
        Position {
            file: 0,
            pointer: Pointer::root().child(&number.to_string()),
        }
    }

    #[test]
    fn what_is_asked_for_stays_and_the_rest_goes() {
        let mut recent = Recent::default();
        recent.insert(position(0), Rc::default(), Keep::Lately);
        recent.insert(position(1), Rc::default(), Keep::Always);
        recent.insert(position(2), Rc::default(), Keep::Lately);
        for number in 3..4 * KEPT {
            recent.insert(position(number), Rc::default(), Keep::Lately);
            assert!(recent.get(&position(0)).is_some(), "{number}");
        }
        assert!(recent.get(&position(1)).is_some());
        assert!(recent.get(&position(2)).is_none());
        assert!(recent.young.len() + recent.old.len() <= 2 * KEPT / LEAF);
    }

    #[test]
    fn a_wide_schema_outlasts_a_walk_over_its_members() {
        let property = |number: usize| Property {
            name: number.to_string(),
            required: false,
            schema: position(number),
        };
        let object = Object {
            properties: (1..KEPT).map(property).collect(),
            ..Object::default()
        };
        let wide = Schema {
            shape: Shape::Object(object),
            ..Schema::default()
        };
        let mut recent = Recent::default();
        recent.insert(position(0), Rc::new(wide), Keep::Lately);
        for number in 1..KEPT {
            recent.insert(position(number), Rc::default(), Keep::Lately);
        }
        assert!(recent.get(&position(0)).is_some() && recent.get(&position(1)).is_some());
    }
}
