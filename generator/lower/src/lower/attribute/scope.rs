//! The state that lowering carries down an attribute tree, and the findings that it collects.

use super::budget::Budget;
use super::cache::Objects;
use super::collision::Collision;
use super::corrections::Corrections;
use crate::diagnostic::Diagnostic;
use crate::lower::field::conventions::{PathParameters, Site, noise};
use crate::lower::union::layout::{self, Layout};
use crate::lower::union::naming::Naming;
use crate::mapping::version::{Rule, Version};
use crate::mapping::{AttributeMapping, Collections, ServerDefaults, Variants};
use crate::openapi::{Api, Contradiction, Schema};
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
    /// The path parameters of the resource.
    pub parameters: Rc<PathParameters>,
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

    /// Whether these attributes are nested, and the mapping does not make them special.
    pub fn is_ordinary(&self) -> bool {
        self.open.len() > 1 && self.wishes.leaves_alone(&self.address)
    }

    pub fn follows(&self, rule: Rule) -> bool {
        self.version.is_some_and(|version| version.follows(rule))
    }

    pub fn variant_naming(&self) -> Naming<'_> {
        let named = self.wishes.named.iter().filter_map(|one| self.member(one));
        let mentioned = named.filter_map(|rest| rest.split('.').next());
        Naming {
            version: self.version,
            mentioned: mentioned.chain(self.only.as_deref()).collect(),
        }
    }

    pub fn collections_of_api(&self, api: &Api) -> &std::collections::BTreeSet<String> {
        let known = &self.objects.collections;
        known.get_or_init(|| noise::collections(api))
    }

    /// What the field conventions need to know of this object, if they apply to it.
    pub fn site(&self, api: &Api) -> Option<Site<'_>> {
        let wishes = &self.wishes;
        if !self.follows(Rule::FieldConventions)
            || wishes.is_element
            || wishes.corrections.has_type(&self.address, "")
        {
            return None;
        }
        let named = wishes.named.iter().filter_map(|one| self.member(one));
        let placed = wishes.places.keys().filter_map(|one| self.member(one));
        let chosen = wishes
            .given
            .iter()
            .filter(|(one, _)| self.member(one).is_some());
        Some(Site {
            is_root: self.address.is_empty(),
            flattens_wrapper: self.follows(Rule::PublishableNames)
                && !super::extensions::has_speakeasy_shapes(api, self),
            may_reshape: self.follows(Rule::FieldsByEvidence),
            is_publishable: self.follows(Rule::PublishableAttributes),
            noun: &self.noun,
            parameters: &self.parameters,
            collections: self.collections_of_api(api),
            named: named.filter_map(|rest| rest.split('.').next()).collect(),
            placed: placed.collect(),
            chosen: chosen.map(|(_, property)| property.as_str()).collect(),
        })
    }

    /// `address` from this object on, if it is inside it.
    fn member<'a>(&self, address: &'a str) -> Option<&'a str> {
        address.strip_prefix(&self.address)
    }

    /// Whether the mapping leaves the order of the attribute `name` open.
    pub fn may_reorder(&self, name: &str) -> bool {
        let mut ordered = self.wishes.ordered.iter();
        self.collections == Collections::default()
            && !ordered.any(|one| self.member(one) == Some(name))
            && !self.wishes.corrections.has_type(&self.address, name)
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
        let is_ordered =
            ordered.any(|own| own == format!("{}{name}", self.address).trim_end_matches('.'));
        match is_ordered || self.wishes.corrections.has_type(&self.address, name) {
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
    /// Attributes with `read: always`, whose `from` need not be documented.
    pub observed: BTreeSet<String>,
    /// How forms are spelled; of the object itself under an empty name.
    pub variants: BTreeMap<String, Variants>,
    /// How often schemas that contain themselves are spelled out.
    pub depths: BTreeMap<String, usize>,
    /// Attributes with an `order` of their own.
    pub ordered: Vec<String>,
    /// Where a schema was met inside itself below one of these.
    pub met: RefCell<BTreeSet<String>>,
    /// All attributes that have an entry.
    pub named: Vec<String>,
    /// Whether the document does not describe responses, so that `from` may name any property.
    pub is_open: bool,
    /// An element is written back as it was read, so its fields cannot move.
    pub is_element: bool,
    pub corrections: Corrections,
}

impl TreeOverrides {
    /// Whether the object at `address` is lowered as it is without a mapping.
    fn leaves_alone(&self, address: &str) -> bool {
        self.places.is_empty()
            && self.variants.is_empty()
            && self.depths.is_empty()
            && self.ordered.is_empty()
            && !self.is_element
            && self.corrections.is_empty()
            && !self.named.iter().any(|one| one.starts_with(address))
    }

    /// Takes from an entry what must be known before there are attributes.
    pub fn add(&mut self, address: &str, entry: &AttributeMapping) {
        let address = || address.to_owned();
        self.given
            .extend(entry.from.clone().map(|from| (address(), from)));
        self.ordered.extend(entry.order.as_ref().map(|_| address()));
        if entry.from.is_some() || entry.to.is_some() {
            self.places
                .insert(address(), (entry.from.clone(), entry.to.clone()));
        }
        self.observed
            .extend((entry.returned == Some(true)).then(address));
        self.variants
            .extend(entry.variants.clone().map(|one| (address(), one)));
        self.depths
            .extend(entry.max_depth.map(|depth| (address(), depth)));
    }
}

/// Whether a resource has an update operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Updatable {
    #[default]
    No,
    Yes,
}
