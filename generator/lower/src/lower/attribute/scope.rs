//! The state that lowering carries down an attribute tree, and the findings that it collects.

use super::budget::Budget;
use super::cache::Objects;
use super::collision::Collision;
use super::tree_overrides::TreeOverrides;
use crate::diagnostic::Diagnostic;
use crate::lower::field::conventions::{PathParameters, Site, noise};
use crate::lower::union::layout::{self, Layout};
use crate::lower::union::naming::Naming;
use crate::mapping::{Collections, ServerDefaults, Variants};
use crate::openapi::{Api, Contradiction, Schema};
use crate::source::Position;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The context of the object whose attributes are being lowered.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// The positions of the enclosing schemas, to detect recursion.
    pub open: Vec<Position>,
    /// The resource's noun, which prefixes names that Terraform reserves.
    pub noun: String,
    /// The path parameters of the resource.
    pub parameters: Rc<PathParameters>,
    /// Whether the resource has an update operation.
    pub updatable: Updatable,
    /// The mapping's setting for values that the server fills in.
    pub server_defaults: ServerDefaults,
    /// Whether the attributes are the members of a parameter, to which no field convention applies.
    pub is_parameter: bool,
    /// The mapping's default order of arrays.
    pub collections: Collections,
    /// Properties without an attribute, at any depth, and why.
    pub dropped: Rc<RefCell<Vec<(String, String)>>>,
    /// Properties that map to the same Terraform name as another.
    pub collisions: Rc<RefCell<Vec<Collision>>>,
    /// The mapping's settings for individual attributes.
    pub overrides: Rc<TreeOverrides>,
    /// The one variant of the top-level object to lower, for a resource that is split by variant.
    pub only: Option<String>,
    /// The `max_depth` in effect, and the length of `open` where it was set.
    pub unrolled: Option<(usize, usize)>,
    /// The prefix of these attributes' addresses: `recipe.`.
    pub address: String,
    /// How many unions enclose these attributes.
    pub union_depth: usize,
    /// Other diagnostics about attributes.
    pub notes: Rc<RefCell<Vec<Diagnostic>>>,
    /// Nested objects that were lowered before.
    pub objects: Rc<Objects>,
    /// How much the tree may still grow.
    pub budget: Budget,
    /// Schemas that no value can satisfy, with the attributes' addresses.
    pub contradictions: Rc<RefCell<Vec<(String, Contradicted, Contradiction)>>>,
}

/// The kind of body that has an unsatisfiable schema.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contradicted {
    Request,
    Response,
}

impl Scope {
    /// The scope inside `schema`, which is the type of the attribute `name`.
    pub fn inside(&self, schema: &Schema, name: &str) -> Self {
        let mut inside = self.clone();
        inside.open.push(schema.position.clone());
        if !name.is_empty() {
            inside.address.push_str(name);
            inside.address.push('.');
        }
        inside
    }

    /// The scope inside one variant of an object.
    pub fn in_variant(&self, object: &Position, form: &Schema, name: &str) -> Self {
        let mut inside = self.inside(form, name);
        inside.open.push(object.clone());
        inside.union_depth += 1;
        inside
    }

    /// Whether these attributes are nested and the mapping does not affect them, so that they can be cached.
    pub fn is_ordinary(&self) -> bool {
        self.open.len() > 1 && self.overrides.leaves_alone(&self.address)
    }

    pub fn variant_naming(&self) -> Naming<'_> {
        let named = self
            .overrides
            .named
            .iter()
            .filter_map(|one| self.member(one));
        let mentioned = named.filter_map(|rest| rest.split('.').next());
        Naming {
            is_speakeasy: false,
            mentioned: mentioned.chain(self.only.as_deref()).collect(),
        }
    }

    pub fn collections_of_api(&self, api: &Api) -> &std::collections::BTreeSet<String> {
        let known = &self.objects.collections;
        known.get_or_init(|| noise::collections(api))
    }

    /// What the field conventions need to know of this object, if they apply to it. They do not learn of the `from`
    /// and `to` of the attributes in `disregarded`.
    pub fn site(&self, api: &Api, disregarded: &[&str]) -> Option<Site<'_>> {
        let overrides = &self.overrides;
        if self.is_parameter
            || overrides.is_element
            || overrides.corrections.has_type(&self.address, "")
        {
            return None;
        }
        let named = overrides.named.iter().filter_map(|one| self.member(one));
        let placed = overrides.places.keys().filter_map(|one| self.member(one));
        let chosen = overrides.given.iter().filter(|(address, _)| {
            self.member(address)
                .is_some_and(|name| !name.contains('.') && !disregarded.contains(&name))
        });
        let mentioned = overrides.mentioned.iter().chain(&overrides.named);
        let mentioned = mentioned.filter_map(|address| self.member(address));
        let structured = mentioned.clone().filter_map(|rest| rest.split_once('.'));
        let is_speakeasy = super::extensions::has_speakeasy_shapes(api);
        Some(Site {
            withholds_server_values: !is_speakeasy,
            reduces_references: !is_speakeasy && !overrides.states_references,
            shows_server_values: !is_speakeasy,
            targets: &self.objects.targets,
            mentioned: mentioned
                .filter_map(|rest| rest.split('.').next())
                .collect(),
            structured: structured.map(|(name, _)| name).collect(),
            is_root: self.address.is_empty(),
            flattens_wrapper: !is_speakeasy,
            noun: &self.noun,
            parameters: &self.parameters,
            collections: self.collections_of_api(api),
            with_entry: named.filter_map(|rest| rest.split('.').next()).collect(),
            placed: placed.filter(|name| !disregarded.contains(name)).collect(),
            entries: self.members(&overrides.named),
            arguments: self.members(&overrides.arguments),
            read_as_stated: self.members(&overrides.read_as_stated),
            from_properties: chosen.map(|(_, property)| property.as_str()).collect(),
        })
    }

    /// The attributes of this object that have `from`, `to` or `undocumented`.
    pub fn placed_names(&self) -> Vec<&str> {
        let names = BTreeSet::from_iter(self.members(self.overrides.placed()));
        names
            .into_iter()
            .filter(|name| !name.contains('.'))
            .collect()
    }

    /// Whether the mapping spells out the attribute `name`, or one of its members.
    pub fn is_mentioned(&self, name: &str) -> bool {
        let addresses = self.members(self.overrides.named.iter().chain(&self.overrides.mentioned));
        addresses
            .iter()
            .any(|address| super::address::is_within(address, name))
    }

    fn members<'a>(&self, addresses: impl IntoIterator<Item = &'a String>) -> Vec<&'a str> {
        addresses
            .into_iter()
            .filter_map(|address| self.member(address))
            .collect()
    }

    /// `address` relative to this object, if it is inside it.
    fn member<'a>(&self, address: &'a str) -> Option<&'a str> {
        address.strip_prefix(&self.address)
    }

    /// Whether the mapping has `read: always` for this object, or for a value that contains it.
    pub fn is_observed(&self) -> bool {
        let mut observed = self.overrides.observed.iter();
        observed.any(|outer| {
            (self.address.strip_prefix(outer)).is_some_and(|rest| rest.starts_with('.'))
        })
    }

    /// Whether the mapping has `read: always` for the attribute `name`.
    pub fn is_always_read(&self, name: &str) -> bool {
        (self.overrides.observed.iter()).any(|one| one.strip_prefix(&self.address) == Some(name))
    }

    /// Whether the mapping leaves the order of the attribute `name` open.
    pub fn may_reorder(&self, name: &str) -> bool {
        let mut ordered = self.overrides.ordered.iter();
        self.collections == Collections::default()
            && !ordered.any(|one| self.member(one) == Some(name))
            && !self.overrides.corrections.has_type(&self.address, name)
    }

    /// The number of findings so far.
    pub fn findings(&self) -> usize {
        self.dropped.borrow().len()
            + self.collisions.borrow().len()
            + self.notes.borrow().len()
            + self.contradictions.borrow().len()
    }

    /// How the variants of this object become attributes.
    pub fn layout(&self) -> Layout<'_> {
        let mapped = self
            .overrides
            .variants
            .get(self.address.trim_end_matches('.'));
        match &self.only {
            Some(only) if self.address.is_empty() => Layout::Only(only),
            _ if mapped == Some(&Variants::Flat) => Layout::Flat,
            _ if self.union_depth < layout::DEEPEST => Layout::Nested,
            _ => Layout::Merged,
        }
    }

    /// Whether arrays in the attribute `name` become lists or sets. The mapping's defaults do not apply if it has an
    /// `order` or `type` of its own.
    pub fn collections_of(&self, name: &str) -> Collections {
        let mut ordered = self.overrides.ordered.iter();
        let is_ordered =
            ordered.any(|own| own == format!("{}{name}", self.address).trim_end_matches('.'));
        match is_ordered || self.overrides.corrections.has_type(&self.address, name) {
            true => Collections::default(),
            false => self.collections,
        }
    }

    /// The mapping's `max_depth` for the attribute `name`.
    pub fn depth_of(&self, name: &str) -> Option<usize> {
        if self.overrides.depths.is_empty() || name.is_empty() {
            return None;
        }
        let address = format!("{}{name}", self.address);
        self.overrides.depths.get(&address).copied()
    }

    /// Whether `schema` occurs inside itself, and `max_depth` allows no further expansion. A recursion under a
    /// `max_depth` is recorded in `overrides.recursions`.
    pub fn ends_at(&self, schema: &Schema, name: &str) -> bool {
        let recursions =
            |open: &[Position]| open.iter().filter(|one| **one == schema.position).count();
        let more = |(depth, open)| recursions(self.open.get(open..).unwrap_or_default()) < depth;
        if recursions(&self.open) == 0 {
            return false;
        }
        if self.unrolled.is_some() {
            let address = self.address.trim_end_matches('.');
            let place = match name {
                "" => address.to_owned(),
                name => format!("{}{name}", self.address),
            };
            self.overrides.recursions.record(place);
        }
        !self.unrolled.is_some_and(more)
    }

    /// The name that the mapping gives to a property.
    pub fn given_name(&self, wire: &str) -> Option<String> {
        self.overrides.given.iter().find_map(|(address, given)| {
            let name = address.strip_prefix(&self.address)?;
            (given == wire && !name.contains('.')).then(|| name.to_owned())
        })
    }
}

/// Whether a resource has an update operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Updatable {
    #[default]
    No,
    Yes,
}
