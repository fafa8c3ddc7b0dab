//! Keeps the names of types stable across regenerations. A type that uses the same operation as in the previous model
//! keeps its name, also under `--update`, and a new type cannot take that name.

use crate::infer::searches::Search;
use crate::infer::{self, Proposal};
use crate::lower::decided::{self, Aspect, OperationKey};
use crate::mapping::{Mapping, ResourceMapping};
use crate::model::{
    Argument, Attribute, AttributeMap, Attributes, Fact, Lookup, Operation, Provider,
};
use crate::naming;
use crate::openapi::Api;
use std::cell::RefCell;
use std::collections::{BTreeSet, HashMap};
use tfsdk_conventions::collections::OrderBy;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Resource,
    One,
    Many,
    Action,
    Ephemeral,
}

/// A type of the previous model.
#[derive(Clone, Debug)]
struct Former {
    role: Role,
    /// Without the provider's prefix.
    name: String,
    attributes: Attributes,
}

/// The types of the previous model, by the index of their main operation.
#[derive(Clone, Debug, Default)]
pub struct Pinned {
    by_operation: HashMap<usize, Vec<Former>>,
    /// The name of each plural data source's list attribute, by type name.
    lists: HashMap<String, String>,
    /// The names of resources by the operation that creates them now, which may be another one.
    successors: RefCell<HashMap<usize, String>>,
    /// The previous attributes of the type that is being lowered.
    current: RefCell<Vec<Attributes>>,
}

impl Pinned {
    pub fn new(api: &Api, previous: &Provider) -> Self {
        let mut indexes = HashMap::new();
        for (index, call) in api.operations.iter().enumerate() {
            // Paths may differ only in the names of their parameters.
            for path in [call.path.replace("+}", "}"), infer::key(&call.path)] {
                indexes.entry((call.method.as_str(), path)).or_insert(index);
            }
        }
        let prefix = format!("{}_", previous.name);
        let mut pinned = Self::default();
        let mut add = |role, name: &str, call: &Operation, attributes: &Attributes| {
            let mut paths = [call.path.replace("+}", "}"), infer::key(&call.path)].into_iter();
            let index = paths.find_map(|path| indexes.get(&(call.method.as_str(), path)));
            if let (Some(index), Some(name)) = (index, name.strip_prefix(&prefix)) {
                let (name, attributes) = (name.to_owned(), attributes.clone());
                let former = Former {
                    role,
                    name,
                    attributes,
                };
                pinned.by_operation.entry(*index).or_default().push(former);
            }
        };
        // An element borrows the calls of its parent, and the mapping always names it.
        let is_element = |name| {
            previous
                .resources
                .get(name)
                .is_some_and(|one| one.element.is_some())
        };
        for (name, one) in previous
            .resources
            .iter()
            .filter(|(name, _)| !is_element(*name))
        {
            add(
                Role::Resource,
                name,
                &one.operations.create,
                &one.attributes,
            );
        }
        for (name, one) in previous
            .data_sources
            .iter()
            .filter(|(name, _)| !is_element(*name))
        {
            let role = if one.lookup == Lookup::One {
                Role::One
            } else {
                Role::Many
            };
            add(role, name, &one.read, &one.attributes);
        }
        for (name, one) in &previous.actions {
            add(Role::Action, name, &one.call, &one.arguments);
        }
        for (name, one) in &previous.ephemeral {
            add(Role::Ephemeral, name, &one.open, &one.attributes);
        }
        for (name, one) in &previous.data_sources {
            if let Lookup::Many(list) = &one.lookup {
                pinned.lists.insert(name.clone(), list.clone());
            }
        }
        pinned
    }

    /// Records that the proposal with this `create` continues the previous resource `name`.
    pub fn succeed(&self, create: usize, name: &str) {
        self.successors.borrow_mut().insert(create, name.to_owned());
    }

    pub fn was_resource(&self, proposal: &Proposal) -> bool {
        let successors = self.successors.borrow();
        proposal.create.is_some_and(|create| {
            successors.contains_key(&create)
                || self.formers(create).any(|one| one.role == Role::Resource)
        })
    }

    /// Whether the operation was read as one object, and not as a list.
    pub fn was_single(&self, read: Option<usize>) -> bool {
        self.name(read, Role::One).is_some() && self.name(read, Role::Many).is_none()
    }

    /// Whether the operation was read by a data source that `provider` does not have yet.
    pub fn lacks_data_source(&self, provider: &Provider, read: usize) -> bool {
        let is_added = |name| {
            let type_name = format!("{}_{name}", provider.name);
            provider.data_sources.contains_key(&type_name)
        };
        let mut formers = self.formers(read);
        formers.any(|one| matches!(one.role, Role::One | Role::Many) && !is_added(&one.name))
    }

    /// Renames a new argument of a data source that would take the name of its list.
    pub fn free_list_name(
        &self,
        type_name: &str,
        call: &mut Operation,
        arguments: &mut AttributeMap,
    ) {
        let Some(list) = self.lists.get(type_name) else {
            return;
        };
        let other = format!("{list}_filter");
        if !arguments.contains_key(&other)
            && !call.path_parameters.values().any(|name| name == list)
            && let Some(argument) = arguments.remove(list)
        {
            let names = call.arguments_mut().filter_map(Argument::attribute_mut);
            names
                .filter(|name| *name == list)
                .for_each(|name| name.clone_from(&other));
            arguments.insert(other, argument);
        }
    }

    fn formers(&self, operation: usize) -> impl Iterator<Item = &Former> {
        self.by_operation.get(&operation).into_iter().flatten()
    }

    /// The name of the only previous type of this role that used the operation.
    fn name(&self, operation: Option<usize>, role: Role) -> Option<&str> {
        let mut all = self
            .formers(operation?)
            .filter(|former| former.role == role);
        let first = all.next()?;
        all.next().is_none().then_some(&first.name)
    }

    fn name_of(&self, proposal: &Proposal) -> Option<String> {
        let successors = self.successors.borrow();
        let successor = proposal.create.and_then(|create| successors.get(&create));
        let single = (successor.map(String::as_str)).or(self.name(proposal.create, Role::Resource));
        // The read of such a proposal was a data source named after a verb, which is no name for a resource.
        if proposal.is(Fact::Assembled) {
            return single.map(str::to_owned);
        }
        if let Some(name) = single.or_else(|| self.name(proposal.read, Role::One)) {
            return Some(name.to_owned());
        }
        let many = self.name(proposal.list, Role::Many);
        let many = many.or_else(|| self.name(proposal.list, Role::One))?;
        let uncountable = many.strip_suffix("_list").unwrap_or(many).to_owned();
        let guesses = [proposal.name.clone(), uncountable, naming::singular(many)];
        guesses.into_iter().find(|name| match naming::plural(name) {
            same if same == *name => format!("{same}_list") == many,
            plural => plural == many,
        })
    }

    /// Keeps a singular data source singular when a new collection makes its operation look like a list.
    fn keep_single(&self, proposal: &mut Proposal) {
        if proposal.is(Fact::ListedEverywhere)
            && self.name(proposal.list, Role::One).is_some()
            && self.name_of(proposal).is_none()
        {
            proposal.read = proposal.list.take();
            proposal.form = infer::Form::Singleton;
            proposal.reasons = vec![infer::reason(
                "data_source.locked",
                "the previous `model.yaml` reads it as one object",
            )];
        }
    }

    /// Gives proposals the names that they had. Names that the mapping gives are left to it.
    pub fn proposals(&self, api: &Api, mapping: &Mapping, mut all: Vec<Proposal>) -> Vec<Proposal> {
        let gives_name = |entry: &ResourceMapping| {
            entry.at.is_some()
                || decided::in_operation(entry.create.as_ref(), &[OperationKey::Call])
        };
        let is_inferred = |name: &String| !mapping.resources.get(name).is_some_and(gives_name);
        // A resource's name must not go to another proposal that only has its data source's read.
        let of_resources = BTreeSet::from_iter(self.successors.borrow().values().cloned());
        // Nor may a plural data source's name go to a proposal that reads the same operation.
        let of_lists = all.iter().filter(|one| one.list.is_some());
        let of_lists =
            BTreeSet::from_iter(of_lists.map(|one| (one.list, naming::plural(&one.name))));
        let claims = all.iter_mut().map(|proposal| {
            self.keep_single(proposal);
            let is_free = |name: &String| {
                let is_list =
                    *name != proposal.name && of_lists.contains(&(proposal.read, name.clone()));
                self.was_resource(proposal) || !of_resources.contains(name) && !is_list
            };
            // The name of a search is that of its plural data source.
            let is_search = Search::of(api, proposal).is_some()
                && self.name(proposal.list, Role::Many) == Some(&proposal.name);
            let former = match is_search {
                true => Some(proposal.name.clone()),
                false => self.name_of(proposal).filter(is_inferred).filter(is_free),
            };
            let path = infer::path(api, proposal);
            (&mut proposal.name, former, path)
        });
        assign_names(claims.collect());
        all
    }

    /// Like [`Self::proposals`], for inferred actions, given as names with their operations.
    pub fn actions(
        &self,
        api: &Api,
        all: impl IntoIterator<Item = (String, usize)>,
    ) -> Vec<(String, usize)> {
        let mut all: Vec<_> = all.into_iter().collect();
        let claims = all.iter_mut().map(|(name, index)| {
            let former = self.name(Some(*index), Role::Action).map(str::to_owned);
            (name, former, api.operations[*index].path.as_str())
        });
        assign_names(claims.collect());
        all
    }

    /// Selects the previous attributes that [`Self::had`] consults, by the operations of the type to be lowered.
    pub fn enter(&self, operations: impl IntoIterator<Item = usize>) {
        let formers = operations.into_iter().flat_map(|index| self.formers(index));
        let mut formers = Vec::from_iter(formers);
        // A list may have both of two properties whose names collide in the resource.
        if formers.iter().any(|one| one.role == Role::Resource) {
            formers.retain(|one| one.role == Role::Resource);
        }
        let attributes = formers.iter().map(|former| former.attributes.clone());
        self.current.replace(attributes.collect());
    }

    /// A copy with only the previous attributes of `operation`, for an action or ephemeral resource.
    pub fn of(&self, operation: Option<usize>) -> Self {
        self.enter(operation);
        Self {
            current: self.current.clone(),
            ..Self::default()
        }
    }

    /// Whether the property `wire` of the object at `address` (`recipe.`) was an attribute before.
    pub fn had(&self, address: &str, wire: &str) -> bool {
        self.any_at(address, |object| {
            object.values().any(|one| one.wire == wire)
        })
    }

    /// Whether updates sent the previous attribute at `address` because of the mapping's `replace`.
    pub fn was_updated(&self, address: &str) -> bool {
        let (outer, name) = address.rsplit_once('.').unwrap_or(("", address));
        self.any_at(outer, |object| {
            member(object, name).is_some_and(|one| {
                // A lock is read without the reasons of nested attributes.
                let may_be_stated =
                    !outer.is_empty() || decided::on_attribute(one, Aspect::Replacement);
                one.sent == crate::model::Sent::Always && !one.replaces && may_be_stated
            })
        })
    }

    fn any_at(&self, address: &str, fits: impl Fn(&AttributeMap) -> bool) -> bool {
        self.current.borrow().iter().any(|root| {
            let mut steps = address.split_terminator('.');
            let object = steps.try_fold(root, |object, name| member(object, name)?.kind.object());
            object.is_some_and(|object| fits(object))
        })
    }
}

/// The attribute that is called `name` before the mapping renames it.
fn member<'a>(object: &'a AttributeMap, name: &str) -> Option<&'a Attribute> {
    let is_renamed = |one: &&Attribute| naming::property(&one.wire).is_ok_and(|own| own == name);
    object
        .get(name)
        .or_else(|| object.values().find(is_renamed))
}

/// Assigns the final names. Each claim is an inferred name, the previous name and a path. A new type whose name is
/// taken gets a prefix from its path, or else a number.
fn assign_names(mut claims: Vec<(&mut String, Option<String>, &str)>) {
    let mut pinned = BTreeSet::new();
    // If two claim one previous name, the one whose inferred name is the same gets it.
    claims.order_by_key(|(name, former, _)| former.as_ref() != Some(&**name));
    claims.retain_mut(|(name, former, _)| match former.take() {
        Some(former) if pinned.insert(former.clone()) => {
            **name = former;
            false
        }
        _ => true,
    });
    let mut taken = pinned.clone();
    taken.extend(claims.iter().map(|(name, ..)| (**name).clone()));
    for (name, _, path) in claims {
        // Duplicate inferred names are resolved without a previous model too, or the second run would differ.
        if pinned.insert(name.clone()) {
            continue;
        }
        let words = infer::fixed_segments(path).into_iter().rev().skip(1);
        let words = words.filter_map(|segment| naming::attribute(segment).ok());
        let wider = words.map(|word| format!("{}_{name}", naming::singular(&word)));
        let numbered = (2_usize..).map(|number| format!("{name}_{number}"));
        let free = wider
            .chain(numbered)
            .find(|other| taken.insert(other.clone()));
        *name = free.unwrap_or_default();
    }
}
