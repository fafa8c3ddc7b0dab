//! The state that lowering carries down an attribute tree, and the findings that it collects.

use super::budget::Budget;
use super::cache::Objects;
use super::collision::Collision;
use crate::diagnostic::Diagnostic;
use crate::lower::union::layout::{self, Layout};
use crate::mapping::version::Version;
use crate::mapping::{Collections, ServerDefaults, Variants};
use crate::openapi::{Contradiction, Schema};
use crate::source::Position;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// What surrounds a schema while it is lowered.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// The schemas being lowered further up, by their own places: a circle ends at the second visit.
    pub open: Vec<Position>,
    /// The noun of the resource, for names that Terraform keeps for itself.
    pub noun: String,
    /// Whether the object can be changed once it is there.
    pub updatable: Updatable,
    /// What the mapping says of values that the server chooses.
    pub server_defaults: ServerDefaults,
    /// The mapping version. Parameters have none, because no rule about them depends on it.
    pub version: Option<Version>,
    /// What the mapping says of all arrays.
    pub collections: Collections,
    /// Properties without an attribute, at any depth, and why.
    pub dropped: Rc<RefCell<Vec<(String, String)>>>,
    /// Properties that wanted the name of another one.
    pub collisions: Rc<RefCell<Vec<Collision>>>,
    /// What the mapping wants of single attributes.
    pub wishes: Rc<TreeOverrides>,
    /// The only form of the object itself that counts, by its name.
    pub only: Option<String>,
    /// How often a schema may contain itself, and how many schemas were open when that was said.
    pub unrolled: Option<(usize, usize)>,
    /// What stands before the names of these attributes in full names: `recipe.`.
    pub address: String,
    /// How many choices among forms these attributes are in.
    pub forms: usize,
    /// What else there is to tell of attributes.
    pub notes: Rc<RefCell<Vec<Diagnostic>>>,
    /// Attributes that may hold secrets, by full names, with their schemas.
    pub likely: Rc<RefCell<Vec<(String, Position)>>>,
    /// Nested objects that were lowered before.
    pub objects: Rc<Objects>,
    /// How much the tree may still grow.
    pub budget: Budget,
    /// Schemas that no value can satisfy, with the attributes' full names and who sets them.
    pub contradictions: Rc<RefCell<Vec<(String, Contradicted, Contradiction)>>>,
}

/// Who would have to make a value that cannot be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contradicted {
    Request,
    Answer,
}

impl Scope {
    /// What surrounds the parts of `schema`, which is the type of the attribute `name`.
    pub fn inside(&self, schema: &Schema, name: &str) -> Self {
        let mut inside = self.clone();
        inside.open.push(schema.position.clone());
        if !name.is_empty() {
            inside.address.push_str(name);
            inside.address.push('.');
        }
        inside
    }

    /// What surrounds the members of one form of an object.
    pub fn in_form(&self, object: &Position, form: &Schema, name: &str) -> Self {
        let mut inside = self.inside(form, name);
        inside.open.push(object.clone());
        inside.forms += 1;
        inside
    }

    /// Whether these attributes are nested, and neither the mapping nor the budget makes them special.
    pub fn is_ordinary(&self) -> bool {
        self.open.len() > 1
            && *self.wishes == TreeOverrides::default()
            && !self.budget.limits_depth()
    }

    /// How many things there are to report so far, likely secrets apart.
    pub fn findings(&self) -> usize {
        self.dropped.borrow().len()
            + self.collisions.borrow().len()
            + self.notes.borrow().len()
            + self.contradictions.borrow().len()
    }

    /// How the forms of these attributes are spelled.
    pub fn layout(&self) -> Layout<'_> {
        let mapped = self.wishes.variants.get(self.address.trim_end_matches('.'));
        match &self.only {
            Some(only) if self.address.is_empty() => Layout::Only(only),
            _ if mapped == Some(&Variants::Flat) => Layout::Flat,
            _ if self.forms < layout::DEEPEST => Layout::Nested,
            _ => Layout::Merged,
        }
    }

    /// What the arrays of the attribute `name` become: an `order` of its own comes before the defaults.
    pub fn collections_of(&self, name: &str) -> Collections {
        let mut ordered = self.wishes.ordered.iter();
        match ordered.any(|own| own == format!("{}{name}", self.address).trim_end_matches('.')) {
            true => Collections::default(),
            false => self.collections,
        }
    }

    /// How often the mapping wants schemas below the attribute `name` to contain themselves.
    pub fn depth_of(&self, name: &str) -> Option<usize> {
        if self.wishes.depths.is_empty() || name.is_empty() {
            return None;
        }
        let address = format!("{}{name}", self.address);
        self.wishes.depths.get(&address).copied()
    }

    /// Whether `schema` is met inside itself, and not to be spelled out once more.
    pub fn ends_at(&self, schema: &Schema, name: &str) -> bool {
        let met = |open: &[Position]| open.iter().filter(|one| **one == schema.position).count();
        let more = |(depth, open)| met(self.open.get(open..).unwrap_or_default()) < depth;
        if met(&self.open) == 0 {
            return false;
        }
        if self.unrolled.is_some() {
            let address = self.address.trim_end_matches('.');
            let place = match name {
                "" => address.to_owned(),
                name => format!("{}{name}", self.address),
            };
            self.wishes.met.borrow_mut().insert(place);
        }
        !self.unrolled.is_some_and(more)
    }

    /// The name that the mapping gives to a property.
    pub fn given_name(&self, wire: &str) -> Option<String> {
        self.wishes.given.iter().find_map(|(address, given)| {
            let name = address.strip_prefix(&self.address)?;
            (given == wire && !name.contains('.')).then(|| name.to_owned())
        })
    }
}

/// What the mapping wants of single attributes, by full names.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TreeOverrides {
    /// The properties that attributes stand for.
    pub given: BTreeMap<String, String>,
    /// `from` and `to`, where either is said.
    pub places: BTreeMap<String, (Option<String>, Option<String>)>,
    /// How forms are spelled; of the object itself under an empty name.
    pub variants: BTreeMap<String, Variants>,
    /// How often schemas that contain themselves are spelled out.
    pub depths: BTreeMap<String, usize>,
    /// Attributes with an `order` of their own.
    pub ordered: Vec<String>,
    /// Where a schema was met inside itself below one of these.
    pub met: RefCell<BTreeSet<String>>,
}

/// Whether a resource has an update operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Updatable {
    #[default]
    No,
    Yes,
}
