//! Combines the evidence for an attribute's target, and decides whether a page may name it.
//!
//! | Argument | Target | Tentative |
//! | --- | --- | --- |
//! | `hive_id` in `POST /hives/{hive_id}/frames` | The resource at `/hives/{id}` | No |
//! | `shelf_id`, or the integer `shelf` | The resource at `/shelves` | No |
//! | The string `shelf` | The same | Yes: it may be plain text |
//! | `cloud.shelf_id` | The same | Yes: it may be another service's |

use super::distant::{Argument, Spellings};
use super::keys::Keys;
use super::namesakes::Namesakes;
use super::nearby::Nearby;
use super::sites::{Name, Site};
use crate::model::reference::{
    Parents, Subject, Target, TypeNames, converts, element, has_natural_key, id_member,
    implied_key, is_amount, is_id, is_identifying, is_in_path, is_uuid, key_attribute,
    may_hold_key, natural_key,
};
use crate::model::{
    Attribute, AttributeMap, Fact, Kind, Provider, Reference, ReferenceEvidence as Evidence,
    References, Resource,
};
use crate::naming;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;

/// The indexes of one model.
pub struct Finder<'a> {
    pub provider: &'a Provider,
    nearby: Nearby<'a>,
    spellings: Spellings,
    keys: Keys<'a>,
    namesakes: Namesakes<'a>,
    type_names: TypeNames<'a>,
    parents: Parents<'a>,
}

impl<'a> Finder<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        Self {
            provider,
            nearby: Nearby::new(provider),
            spellings: Spellings::new(provider),
            keys: Keys::new(provider),
            namesakes: Namesakes::new(provider),
            type_names: TypeNames::new(provider),
            parents: Parents::new(provider),
        }
    }

    /// What the names and schemas of a resource's attributes show.
    pub fn of_resource(&self, owner: &str, resource: &Resource) -> References {
        let mut found = References::new();
        for site in Site::all(&resource.attributes) {
            if site.is_argument {
                found.extend(self.by_natural_key(owner, resource, &site));
            }
            if found.contains_key(&site.address) {
                continue;
            }
            let reference = if site.is_argument {
                let by_name = self.of_argument(owner, resource, &site);
                self.or_by_key(by_name, owner, resource, &site)
            } else {
                self.of_other(owner, &site)
            };
            found.extend(reference.map(|reference| (site.address, reference)));
        }
        found
    }

    /// No test sets an output, or an argument of another kind of type, so only a clear target counts.
    pub fn of_other(&self, owner: &str, site: &Site<'_>) -> Option<Reference> {
        let target = self.nearby.target(owner, site)?;
        let evidence = match self.nearby.by_schema(owner, site) {
            Some(_) => Evidence::Schema,
            None => Evidence::Name,
        };
        Some(Reference::new(target, evidence))
    }

    fn of_argument(&self, owner: &str, resource: &Resource, site: &Site<'_>) -> Option<Reference> {
        let attribute = site.attribute;
        if !may_hold_key(attribute) {
            return None;
        }
        let argument = Argument::new(self.provider, owner, site)?;
        let nearby = self.nearby.target(owner, site);
        let (type_name, evidence) = match (self.nearby.by_schema(owner, site), nearby) {
            (Some(type_name), _) => (type_name, Evidence::Schema),
            (None, Some((type_name, _))) => (type_name, argument.evidence_for(type_name)),
            (None, None) => argument.target(&self.spellings)?,
        };
        let referenced = &self.provider.resources[type_name];
        let mut key = key_attribute(referenced, site.name(), attribute)?;
        if type_name == owner && key == site.address {
            // A required `parent_id` holds the parent's id, and not the parent's `parent_id`.
            key = referenced.key()?.as_str();
        }
        let is_by_name = type_name != owner && evidence != Evidence::Schema;
        if is_by_name && is_quantity(site.name(), attribute, referenced, key) {
            return None;
        }
        let target = (type_name, key);
        let mut parameters = resource.operations.create.path_parameters.values();
        let is_parameter = parameters.any(|name| *name == site.address);
        if !is_parameter
            && self
                .namesakes
                .has_rival((owner, &site.address), target, evidence)
        {
            return None;
        }
        // The evidence is weaker if several types are spelled alike.
        let is_sole = evidence > Evidence::Name || type_name == owner;
        let is_spelled = evidence == Evidence::Schema || is_sole && argument.spells(type_name);
        let is_clear = nearby.is_some() || is_spelled && self.is_plain(owner, site, target);
        Some(Reference {
            tentative: !is_clear || !self.can_supply(target, attribute),
            ..Reference::new(target, evidence)
        })
    }

    /// The target's key settles what the argument's name leaves open.
    fn or_by_key(
        &self,
        by_name: Option<Reference>,
        owner: &str,
        resource: &Resource,
        site: &Site<'_>,
    ) -> Option<Reference> {
        let is_settled = by_name.as_ref().is_some_and(|found| !found.tentative);
        if is_settled || !may_hold_key(site.attribute) {
            return by_name;
        }
        self.keys
            .target(owner, resource, site)
            .filter(|target| self.can_supply(*target, site.attribute))
            .filter(|(type_name, _)| {
                !self
                    .nearby
                    .is_contradicted(site, &Name::of(site), type_name)
            })
            .map(|target| Reference::new(target, Evidence::Operations))
            .or(by_name)
    }

    /// Whether nothing gives reason to doubt a target elsewhere in the API.
    fn is_plain(&self, owner: &str, site: &Site<'_>, (type_name, _): Target<'_>) -> bool {
        let name = Name::of(site);
        // Other services rarely have numbers as ids.
        let is_number = *element(&site.attribute.kind) == Kind::Integer;
        (name.is_of_own_api(site) || is_number)
            && !may_be_count(site)
            && !self.nearby.is_key(owner, site)
            && !self.nearby.is_contradicted(site, &name, type_name)
            && !self.nearby.has_nearer(owner, name.stem(), type_name)
    }

    /// Whether a configuration can set `argument` to that attribute of the target.
    fn can_supply(&self, (type_name, key): Target<'_>, argument: &Attribute) -> bool {
        let key = self.provider.resources[type_name].attributes.find(key);
        key.is_some_and(|key| {
            !key.write_only && !key.sensitive && converts(&key.kind, element(&argument.kind))
        })
    }

    /// The members by which an object such as `site = {name, slug}` selects another.
    fn by_natural_key(&self, owner: &str, resource: &Resource, site: &Site<'_>) -> References {
        let attribute = site.attribute;
        let Kind::Object(members) = element(&attribute.kind) else {
            return References::new();
        };
        if attribute.inline || id_member(attribute).is_some() {
            return References::new();
        }
        let inside = |member: &str| format!("{}.{member}", site.address);
        let mut ids = id::PLAIN.iter();
        let by_schema = ids.find_map(|key| resource.referenced_by(&inside(key)));
        let type_name = by_schema.or_else(|| self.type_names.find(site.name()));
        let resources = &self.provider.resources;
        let Some((type_name, target)) = type_name.and_then(|name| resources.get_key_value(name))
        else {
            return References::new();
        };
        // An object with values of its own, or a child, is created along with its owner.
        let key = natural_key(members);
        let (evidence, only_selects) = match by_schema {
            Some(_) => (
                Evidence::Schema,
                key.iter().any(|name| is_identifying(name)),
            ),
            None => (
                Evidence::Name,
                type_name != owner && is_part_of(members, target),
            ),
        };
        let is_child = !target.operations.create.path_parameters.is_empty();
        if !only_selects || is_child || !has_natural_key(target, members) {
            return References::new();
        }
        let reference = |member: &str| Reference {
            tentative: evidence == Evidence::Name,
            ..Reference::new((type_name.as_str(), member), evidence)
        };
        key.into_iter()
            .map(|member| (inside(member), reference(member)))
            .into_map()
    }

    /// Adds the arguments that fill a path parameter at which the path of another resource ends.
    pub fn add_parents(&self, subject: &Subject<'_>, found: &mut References) {
        let (owner, operation) = (subject.type_name, subject.operation);
        for mut ancestor in self.parents.ancestors(owner, operation, !subject.owns_path) {
            let Some((own, theirs)) = ancestor.attributes.pop() else {
                continue;
            };
            let Some(argument) = subject.attributes.find(own) else {
                continue;
            };
            let parent = &self.provider.resources[ancestor.type_name].attributes;
            // The child's path may take the name of a parent that is itself addressed by its id.
            let key = implied_key(argument)
                .filter(|name| id::OPAQUE.contains(&theirs) && parent.contains_key(*name))
                .unwrap_or(theirs);
            let fits = subject.needs(own)
                && parent
                    .get(key)
                    .is_some_and(|key| converts(&key.kind, &argument.kind) && !key.write_only);
            let is_known = found.get(own).is_some_and(|by_name| {
                by_name.resource == ancestor.type_name && !by_name.tentative
            });
            if fits || !is_known {
                let reference = Reference {
                    tentative: !fits,
                    ..Reference::new((ancestor.type_name, key), Evidence::Path)
                };
                found.insert(own.to_owned(), reference);
            }
        }
    }
}

/// Whether the object has only arguments that `target` has too, and requires only those that identify it.
fn is_part_of(members: &AttributeMap, target: &Resource) -> bool {
    let is_foreign = |(name, member): (&String, &Attribute)| {
        member.presence.is_argument()
            && !member.is(Fact::OnlyValue)
            && !target.attributes.contains_key(name)
    };
    natural_key(members).into_iter().all(is_identifying) && !members.iter().any(is_foreign)
}

/// Whether a number that nothing calls an id has a default, a limit or a plural name, as `seats` has.
fn may_be_count(site: &Site<'_>) -> bool {
    let (name, attribute) = (site.name(), site.attribute);
    if attribute.kind != Kind::Integer || is_id(name, attribute) || is_in_path(attribute) {
        return false;
    }
    attribute.default.is_some()
        || attribute.is(Fact::ServerDefault)
        || !attribute.validators.is_empty()
        || naming::singular(name) != name
}

/// Whether a number is only named like `target`, whose keys it cannot hold.
fn is_quantity(name: &str, argument: &Attribute, target: &Resource, key: &str) -> bool {
    let is_number = |kind: &Kind| matches!(element(kind), Kind::Integer | Kind::Number);
    let is_bounded = is_amount(name) || !argument.validators.is_empty();
    let mut keys = [key, "id"]
        .into_iter()
        .filter_map(|key| target.attributes.find(key));
    is_number(&argument.kind)
        && !is_id(name, argument)
        && !is_in_path(argument)
        && keys.all(|key| {
            let is_text_for_amount = is_bounded && key.kind == Kind::String;
            is_uuid(key) || is_text_for_amount
        })
}
