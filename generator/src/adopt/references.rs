//! Replaces the ids in imported configurations by references, where the target is imported too and no cycle results.
//! A reference has the value that it replaces, so the plan stays as it was checked.

use super::expression::{Expression, Members};
use super::object::Imported;
use crate::model::reference::{TypeNames, key_attribute, type_argument};
use crate::model::{Attribute, Kind, PlanRule, Presence, Provider, ReferenceEvidence as Evidence};
use crate::view::hcl::quoted;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_testing::Value;

/// An assigned id of this length, such as a UUID, is in no other value by chance.
const DISTINCTIVE: usize = 16;

/// A resource type and one of its attributes.
type Key<'a> = (&'a str, &'a str);
/// The indexes of objects, by the quoted value of a key.
type Index = BTreeMap<String, Vec<usize>>;

pub fn link(model: &Provider, objects: &mut [Imported]) {
    let mut all = Vec::from_iter(
        objects
            .iter_mut()
            .map(|one| std::mem::take(&mut one.configuration.arguments)),
    );
    let mut linker = Linker::new(model, objects);
    // Of a cycle, an optional reference stays literal: that is the order in which the objects can be created.
    for is_required in [true, false] {
        for (owner, arguments) in all.iter_mut().enumerate() {
            let attributes = &model.resources[&objects[owner].type_name].attributes;
            linker.note_pairs(owner, "", arguments);
            for (name, expression) in arguments {
                let attribute = &attributes[name.as_str()];
                if (attribute.presence == Presence::Required) == is_required {
                    linker.visit(owner, name, &attribute.kind, expression);
                }
            }
        }
    }
    for (object, arguments) in objects.iter_mut().zip(all) {
        object.configuration.arguments = arguments;
    }
}

struct Linker<'a> {
    model: &'a Provider,
    objects: &'a [Imported],
    type_names: TypeNames<'a>,
    /// The targets of the ids being visited whose type a sibling names, by address.
    pairs: BTreeMap<String, Option<Key<'a>>>,
    indexes: BTreeMap<Key<'a>, Index>,
    distinctive: BTreeMap<String, Vec<(usize, &'a str)>>,
    /// For each object, those that it refers to.
    edges: Vec<Vec<usize>>,
}

impl<'a> Linker<'a> {
    fn new(model: &'a Provider, objects: &'a [Imported]) -> Self {
        let numbered = objects.iter().enumerate();
        let by_address: BTreeMap<_, _> = numbered
            .clone()
            .map(|(at, one)| (one.found.address.to_string(), at))
            .into_map();
        let parents = |one: &Imported| {
            one.parents
                .iter()
                .filter_map(|address| by_address.get(address).copied())
                .collect()
        };
        let mut distinctive = BTreeMap::<_, Vec<_>>::new();
        for (at, one) in numbered {
            let resource = &model.resources[&one.type_name];
            let is_assigned = |key: &&String| {
                resource
                    .attributes
                    .find(key)
                    .is_some_and(|one| one.presence != Presence::Required)
            };
            if let Some(key) = resource.key().filter(is_assigned)
                && let Some(id) = text(&one.state, key).filter(|id| {
                    id.len() >= DISTINCTIVE && id.matches(char::is_numeric).count() > 3
                })
            {
                distinctive
                    .entry(quoted(&id))
                    .or_default()
                    .push((at, key.as_str()));
            }
        }
        Self {
            model,
            objects,
            type_names: TypeNames::new(model),
            pairs: BTreeMap::new(),
            indexes: BTreeMap::new(),
            distinctive,
            edges: objects.iter().map(parents).collect(),
        }
    }

    /// Notes which of an object's members are ids whose type another member names. `prefix` starts their addresses.
    fn note_pairs(&mut self, owner: usize, prefix: &str, members: &Members) {
        let model = self.model;
        let attributes = &model.resources[&self.objects[owner].type_name].attributes;
        for (name, _) in members {
            let address = format!("{prefix}{name}");
            let target = type_argument(attributes, &address).and_then(|sibling| {
                let own = sibling.strip_prefix(prefix)?;
                let kind = match members.iter().find(|(name, _)| name == own) {
                    Some((_, kind)) => kind.value().as_str()?.to_owned(),
                    // The configuration leaves out a default.
                    None => text(&self.objects[owner].state, &sibling)?,
                };
                let type_name = self.type_names.find(&kind)?;
                let key = key_attribute(
                    &model.resources[type_name],
                    "id",
                    attributes.find(&address)?,
                )?;
                Some((type_name, key))
            });
            self.pairs.insert(address, target);
        }
    }

    fn visit(&mut self, owner: usize, address: &str, kind: &Kind, expression: &mut Expression) {
        match (kind, expression) {
            (Kind::Object(attributes), Expression::Object(members)) => {
                self.note_pairs(owner, &format!("{address}."), members);
                for (name, member) in members {
                    self.visit(
                        owner,
                        &format!("{address}.{name}"),
                        &attributes[name.as_str()].kind,
                        member,
                    );
                }
            }
            (Kind::Map(element), Expression::Object(entries)) => entries
                .iter_mut()
                .for_each(|(_, one)| self.visit(owner, address, element, one)),
            (Kind::List(element) | Kind::Set(element), Expression::List(all)) => all
                .iter_mut()
                .for_each(|one| self.visit(owner, address, element, one)),
            (_, Expression::Atom(source, _)) => {
                // Terraform converts between numbers and strings. No index has the text of a variable or a reference.
                let literal = source
                    .parse::<i128>()
                    .map_or_else(|_| source.clone(), |_| quoted(source));
                if let Some(reference) = self.reference(owner, address, &literal) {
                    *source = reference;
                }
            }
            _ => {}
        }
    }

    fn reference(&mut self, owner: usize, address: &str, literal: &str) -> Option<String> {
        if self.model.resources[&self.objects[owner].type_name].denies_reference(address) {
            return None;
        }
        let found = self.found(owner, address, literal);
        let (at, key) = found.or_else(|| sole(self.distinctive.get(literal)?.iter().copied()))?;
        let target = &self.objects[at];
        let resource = &self.model.resources[&target.type_name];
        // A value that each update of the target makes unknown would update or replace the owner too.
        let is_stable = |one: &Attribute| one.plan != PlanRule::ChangesOnUpdate && !one.sensitive;
        if !resource.attributes.find(key).is_some_and(is_stable) || self.leads(at, owner) {
            return None;
        }
        self.edges[owner].push(at);
        Some(format!(
            "{}.{}",
            target.found.address,
            resource.presented_path(key)
        ))
    }

    /// The one object of the reference's target type that has the value, and no other parent than the owner.
    fn found(&mut self, owner: usize, address: &str, literal: &str) -> Option<(usize, &'a str)> {
        let (objects, own) = (self.objects, &self.objects[owner]);
        let reference = self.model.possible_reference(&own.type_name, address);
        let by_name = reference.map(|reference| (reference.target(), reference.evidence));
        let (key, evidence) = match (self.pairs.get(address).copied().flatten(), by_name) {
            (_, Some(stated @ (_, Evidence::Stated))) => stated,
            // Beside `role_type = "user"`, `role_id` may be that of a role or of a user.
            (Some(key), Some((other, evidence)))
                if evidence > Evidence::Name && other.0 != key.0 =>
            {
                return None;
            }
            (Some(key), _) => (key, Evidence::Operations),
            (None, _) => by_name?,
        };
        // Some object of any type has the number 1, but a `parent` is of the own type.
        if evidence == Evidence::Name
            && key.0 != own.type_name
            && literal.trim_matches('"').parse::<u32>().is_ok()
        {
            return None;
        }
        let index = self
            .indexes
            .entry(key)
            .or_insert_with(|| index(objects, key));
        let parents = super::route::scope(&self.model.resources[key.0]);
        let is_beside = |at: &usize| {
            parents.iter().all(|name| {
                text(&own.state, name)
                    .is_none_or(|value| objects[*at].found.keys.get(*name) == Some(&value))
            })
        };
        Some((
            sole(index.get(literal)?.iter().copied().filter(is_beside))?,
            key.1,
        ))
    }

    /// Whether `from` is `to`, or depends on it.
    fn leads(&self, from: usize, to: usize) -> bool {
        let (mut open, mut seen) = (vec![from], BTreeSet::from([from]));
        while let Some(at) = open.pop() {
            open.extend(self.edges[at].iter().filter(|next| seen.insert(**next)));
        }
        seen.contains(&to)
    }
}

fn index(objects: &[Imported], (type_name, key): Key<'_>) -> Index {
    let mut index = Index::new();
    for (at, one) in objects
        .iter()
        .enumerate()
        .filter(|(_, one)| one.type_name == type_name)
    {
        if let Some(value) = text(&one.state, key) {
            index.entry(quoted(&value)).or_default().push(at);
        }
    }
    index
}

fn text(state: &Value, address: &str) -> Option<String> {
    match address.split('.').fold(state, Value::member) {
        Value::String(text) if !text.is_empty() => Some(text.clone()),
        number @ Value::Number(_) => Some(number.to_string()),
        _ => None,
    }
}

fn sole<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    all.next().filter(|_| all.next().is_none())
}
