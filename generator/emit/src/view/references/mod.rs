//! Finds the resource that an argument such as `team_id` refers to, for pages, tests and `gen import`.
//!
//! `parents` goes by the paths of operations. For other arguments the schema of the referenced object decides, then a
//! collection of that name beside or above the argument's own. `distant` looks in the rest of the API. `typed` reads
//! the target from the value of another argument. `nouns` has what the paths of possible targets spell.

mod distant;
mod nouns;
pub mod parents;
mod typed;

use crate::model::{Attribute, Fact, Form, Kind, Literal, Presence, Provider, Resource, Validator};
use crate::naming;
use crate::view::name::without_prefix;
use nouns::{collection, possible_targets, spelled_nouns};
use parents::{Target, converts, shape};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use tfsdk_conventions::id;

/// What shows the target of a reference, from the weakest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Evidence {
    /// Only a similar name.
    Name,
    /// The argument spells the target's collection or path parameter, and holds its key.
    Operations,
    /// Responses have the object with the target's schema.
    Schema,
}

/// Where an attribute is.
#[derive(Clone, Copy)]
pub struct Site<'a> {
    /// The dotted address of its object; empty for the type itself.
    pub object: &'a str,
    pub name: &'a str,
    pub has_sibling: &'a dyn Fn(&str) -> bool,
}

/// An attribute's name in the singular. In `team = { id = … }`, it is `team_id`.
struct Name {
    whole: String,
    /// The name of its object in the singular; empty for the type itself.
    holder: String,
}

impl Name {
    fn of(site: Site<'_>) -> Self {
        let holder = naming::singular(site.object.rsplit('.').next().unwrap_or_default());
        let whole = match site.name {
            key if id::PLAIN.contains(&key) && !holder.is_empty() => format!("{holder}_{key}"),
            name => naming::singular(name),
        };
        Self { whole, holder }
    }

    /// The last word, if that is one for a key.
    fn key(&self) -> Option<&str> {
        let (_, last) = self.whole.rsplit_once('_')?;
        (id::OPAQUE.contains(&last) || id::is_name(last)).then_some(last)
    }

    fn stem(&self) -> &str {
        &self.whole[..self.whole.len() - self.key().map_or(0, |key| key.len() + 1)]
    }
}

pub struct References<'a> {
    provider: &'a Provider,
    /// The type names of resources with a key, by the folded nouns that their name or their path spells.
    by_noun: BTreeMap<String, BTreeSet<&'a str>>,
    /// Only the live test needs it.
    spellings: OnceLock<distant::Spellings>,
}

impl<'a> References<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut by_noun: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (name, resource) in possible_targets(provider) {
            let path = shape(&resource.operations.create);
            let of_path = (0..path.len()).flat_map(|at| spelled_nouns(&path, at));
            for noun in of_path.chain([naming::fold(without_prefix(&provider.name, name))]) {
                by_noun.entry(noun).or_default().insert(name);
            }
        }
        Self {
            provider,
            by_noun,
            spellings: OnceLock::new(),
        }
    }

    /// The type and the attribute that the argument at the dotted `address` of the resource `owner` refers to.
    pub fn find(&self, owner: &str, address: &str) -> Option<(Target<'a>, Evidence)> {
        let attributes = &self.provider.resources.get(owner)?.attributes;
        let attribute = attributes.find(address).filter(|one| may_hold_key(one))?;
        let (object, name) = address.rsplit_once('.').unwrap_or(("", address));
        let prefix = &address[..address.len() - name.len()];
        let has_sibling = |name: &str| attributes.find(&format!("{prefix}{name}")).is_some();
        let site = Site {
            object,
            name,
            has_sibling: &has_sibling,
        };
        let argument = distant::Argument::new(self.provider, owner, site, attribute)?;
        let spellings = self
            .spellings
            .get_or_init(|| distant::Spellings::new(self.provider));
        let nearby = || {
            let (type_name, _) = self.target(owner, site, attribute)?;
            Some((type_name, argument.evidence_for(type_name)))
        };
        let by_schema = self
            .by_schema(owner, site)
            .map(|one| (one, Evidence::Schema));
        let (type_name, evidence) = by_schema
            .or_else(nearby)
            .or_else(|| argument.target(spellings))?;
        let target = &self.provider.resources[type_name];
        let key = key_attribute(target, name, attribute)?;
        if type_name != owner
            && evidence != Evidence::Schema
            && is_quantity(name, attribute, target, key)
        {
            return None;
        }
        Some(((type_name, key), evidence))
    }

    /// The target of the attribute at `site` in the type `owner`, if it is certain enough to publish without a test.
    pub(crate) fn target(
        &self,
        owner: &str,
        site: Site<'_>,
        attribute: &Attribute,
    ) -> Option<Target<'a>> {
        let is_possible = site.object.is_empty() || may_refer_when_nested(site.name, attribute);
        if !is_possible || !may_hold_key(attribute) {
            return None;
        }
        let name = Name::of(site);
        let type_name = self
            .by_schema(owner, site)
            .or_else(|| self.by_name(owner, site, &name, attribute))?;
        let key = name.key().or_else(|| implied_key(attribute));
        Some((
            type_name,
            key_for(&self.provider.resources[type_name], key, attribute)?,
        ))
    }

    fn by_name(
        &self,
        owner: &str,
        site: Site<'_>,
        name: &Name,
        attribute: &Attribute,
    ) -> Option<&'a str> {
        let type_name = self.find_by_noun(owner, name.stem(), &name.whole)?;
        // Deeper down, `project_id` is as often that of a cloud or another service.
        let is_own_api =
            name.holder.is_empty() || name.holder == name.stem() || is_collapsed(attribute);
        // Beside these it is a credential, or may be the id of any type.
        let is_foreign = ["secret", "type"]
            .iter()
            .any(|one| (site.has_sibling)(&format!("{}_{one}", name.stem())));
        let own_key = self.provider.resources.get(owner).and_then(|one| one.key());
        let is_own_key = site.object.is_empty()
            && attribute.presence == Presence::Computed
            && own_key.is_some_and(|key| key == site.name);
        // `service_uuid` does not refer to a service whose key is `id`.
        let mut attributes = self.provider.resources[type_name].attributes.keys();
        let is_its_key = match name.key() {
            Some(key) => key == "id" || attributes.any(|one| one.ends_with(key)),
            None => is_bare_key(attribute),
        };
        let is_excluded =
            is_foreign || is_own_key || self.names_another_service(attribute, type_name);
        (is_own_api && is_its_key && !is_excluded).then_some(type_name)
    }

    /// Whether the description has a proper noun that is neither the API's nor the target's: "The ID of the token at Stripe."
    fn names_another_service(&self, attribute: &Attribute, target: &str) -> bool {
        let sentence = attribute
            .description
            .split(['.', '\n'])
            .next()
            .unwrap_or_default();
        let words = Vec::from_iter(sentence.split(' '));
        let known = naming::fold(&format!("{}{target} ids uuids", self.provider.title));
        let is_known = |word: &str| known.contains(&naming::singular(&naming::fold(word)));
        // A title capitalises every word.
        let is_title = words
            .iter()
            .all(|word| !word.starts_with(char::is_lowercase));
        !is_title
            && words.windows(2).any(|two| {
                ["at", "from", "in", "the"].contains(&two[0].to_lowercase().as_str())
                    && two[1].starts_with(char::is_uppercase)
                    && !is_known(two[1])
            })
    }

    fn by_schema(&self, owner: &str, site: Site<'_>) -> Option<&'a str> {
        let resource = self.provider.resources.get(owner)?;
        let target = match site.object {
            "" => resource.referenced_by(site.name),
            object => resource.referenced_by(&format!("{object}.{}", site.name)),
        };
        Some(self.provider.resources.get_key_value(target?)?.0)
    }

    /// Finds the one resource whose name ends in `noun` and whose collection lies beside or above that of `owner`.
    /// Otherwise its whole name must be `noun`, and either have several words or its key be called `name`.
    fn find_by_noun(&self, owner: &str, noun: &str, name: &str) -> Option<&'a str> {
        if without_prefix(&self.provider.name, owner) == noun {
            return None;
        }
        let all = self.by_noun.get(&naming::fold(noun))?.iter().copied();
        let all = all.filter(|name| name.rsplit('_').next() == noun.rsplit('_').next());
        let own = (self
            .provider
            .resources
            .get(owner)
            .map(|one| &one.operations.create))
        .or_else(|| Some(&self.provider.data_sources.get(owner)?.read));
        let own = own.map(shape).unwrap_or_default();
        let is_own_noun = owner.ends_with(&format!("_{noun}"));
        let rank = |candidate: &'a str| {
            let resource = &self.provider.resources[candidate];
            let is_named = without_prefix(&self.provider.name, candidate) == noun;
            // The owner's own noun means the owner, and not a cousin.
            if is_own_noun && !is_named {
                return None;
            }
            let path = shape(&resource.operations.create);
            let depth = collection(&path, noun).filter(|at| own.starts_with(&path[..*at]));
            let parameters = resource
                .operations
                .read
                .iter()
                .flat_map(|read| read.path_parameters.keys());
            let has_key = || {
                name != noun
                    && parameters
                        .chain(resource.key())
                        .any(|one| naming::fold(one) == naming::fold(name))
            };
            (depth.is_some() || is_named && (noun.contains('_') || has_key()))
                .then_some((depth, is_named))
        };
        let mut ranked = Vec::from_iter(
            all.filter(|name| *name != owner)
                .filter_map(|name| Some((rank(name)?, name))),
        );
        ranked.sort();
        let ((depth, _), best) = match ranked[..] {
            [.., second, best] if best.0 == second.0 => return None,
            _ => *ranked.last()?,
        };
        // Beside `policy_groups`, `group_id` need not mean the `groups` further up.
        let is_nearer = |(name, one): (&String, &Resource)| {
            let path = || shape(&one.operations.create);
            let is_beside = |path: Vec<&str>| {
                path.split_last()
                    .is_some_and(|(_, area)| Some(area.len()) > depth && own.starts_with(area))
            };
            name.ends_with(noun)
                && name != best
                && name != owner
                && !own.starts_with(&path())
                && is_beside(path())
        };
        (!self.provider.resources.iter().any(is_nearer)).then_some(best)
    }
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
        && keys.all(|key| is_uuid(key) || is_bounded && key.kind == Kind::String)
}

fn may_hold_key(attribute: &Attribute) -> bool {
    let mut validators = attribute.validators.iter();
    is_key(&attribute.kind) && !validators.any(|one| matches!(one, Validator::OneOf(_)))
}

/// The member by which an object such as `{id, type, url}`, or each in a list, selects another. It requires no other.
pub fn id_member(attribute: &Attribute) -> Option<&'static str> {
    let Kind::Object(members) = element(&attribute.kind) else {
        return None;
    };
    let is_argument = |one: &Attribute| may_hold_key(one) && one.presence != Presence::Computed;
    let key = id::PLAIN
        .iter()
        .find(|key| members.get(**key).is_some_and(is_argument))?;
    let mut others = members.iter().filter(|(name, _)| name != key);
    (!attribute.inline && others.all(|(_, one)| one.presence != Presence::Required)).then_some(key)
}

/// Whether the argument's shape shows a reference, whatever its target: a nested id, beside which at most the target's
/// type and URL can be set.
pub fn has_reference_shape(attribute: &Attribute) -> bool {
    let describes_target = |(name, one): (&String, &Attribute)| {
        let last = name.rsplit('_').next().unwrap_or_default();
        one.presence == Presence::Computed
            || id::PLAIN.contains(&last)
            || ["type", "kind", "url", "uri", "href"].contains(&last)
    };
    let members = attribute
        .kind
        .object()
        .filter(|_| id_member(attribute).is_some());
    is_collapsed(attribute) || members.is_some_and(|all| all.iter().all(describes_target))
}

/// The attribute of `target` whose value goes into the argument `name`.
pub fn key_attribute<'r>(
    target: &'r Resource,
    name: &str,
    argument: &Attribute,
) -> Option<&'r str> {
    let parsed = Name {
        whole: naming::singular(name),
        holder: String::new(),
    };
    let is_key = parsed.key().is_some() || name.ends_with("name") || id::PLAIN.contains(&name);
    // The optional `parent_id` of the target is a reference itself.
    let namesake = target.attributes.iter().find(|(own, one)| {
        let is_always_set = matches!(one.presence, Presence::Required | Presence::Computed);
        // A plain `policy` holds what the `policy` of a policy does, which may be its text.
        let is_content = one.presence == Presence::Required
            && one.kind == argument.kind
            && !is_id(name, argument)
            && !is_in_path(argument);
        *own == name && (is_content || is_key && (is_always_set || target.import.contains(own)))
    });
    namesake
        .map(|(own, _)| own.as_str())
        .or_else(|| {
            key_for(
                target,
                parsed.key().or_else(|| implied_key(argument)),
                argument,
            )
        })
        .or_else(|| parents::Prefix::of_object(target).next()?.attributes.pop())
        .or(target.key().map(String::as_str))
}

/// Whether the name is that of a quantity, as `rate_limit` is.
pub fn is_amount(name: &str) -> bool {
    let mut words = name.split('_');
    words.any(|word| ["max", "min", "num", "count", "limit", "per", "total"].contains(&word))
}

/// The name-like key that an attribute holds, judging by its JSON pointer or its description. `None` for an id.
fn implied_key(attribute: &Attribute) -> Option<&str> {
    let projected = attribute
        .wire
        .rsplit_once('/')
        .map(|(_, key)| key)
        .filter(|key| id::is_name(key));
    let is_id = || !attribute.kind.is_text() || is_uuid(attribute) || is_described_as_id(attribute);
    projected.or_else(|| {
        (!is_id() && first_words(attribute).any(|word| word == "name")).then_some("name")
    })
}

pub fn may_refer_when_nested(name: &str, attribute: &Attribute) -> bool {
    name == "id" || name.ends_with("_id") || is_collapsed(attribute)
}

fn is_key(kind: &Kind) -> bool {
    matches!(
        element(kind),
        Kind::String | Kind::Integer | Kind::Number | Kind::Scalar(_)
    )
}

/// Whether the attribute holds only the id of an object that the API nests, such as `/team/id`.
pub fn is_collapsed(attribute: &Attribute) -> bool {
    let ends_in_id = |pointer: &str| {
        let steps = pointer
            .strip_prefix('/')
            .and_then(|steps| steps.rsplit_once('/'));
        steps.is_some_and(|(_, last)| id::OF_REFERENCES.contains(&last))
    };
    (ends_in_id(&attribute.wire) || ends_in_id(&attribute.sent_at)) && is_key(&attribute.kind)
}

pub fn is_in_path(attribute: &Attribute) -> bool {
    attribute.is(Fact::PathParameter) || attribute.is(Fact::FillsParent)
}

/// Whether an attribute that is called just `user` holds a key. An integer with a limit or a default is a quantity.
fn is_bare_key(attribute: &Attribute) -> bool {
    let is_plain_integer = *element(&attribute.kind) == Kind::Integer
        && attribute.validators.is_empty()
        && attribute.default.is_none()
        && attribute.description.is_empty();
    is_plain_integer
        || is_uuid(attribute)
        || is_in_path(attribute)
        || is_collapsed(attribute)
        || is_described_as_id(attribute)
}

/// The attribute of `resource` that `argument` refers to. `key` is the `id` or `name` that ends the argument's name.
fn key_for<'r>(resource: &'r Resource, key: Option<&str>, argument: &Attribute) -> Option<&'r str> {
    let address = resource.key().map(String::as_str);
    let ids = id::OPAQUE.iter().copied();
    let names: Vec<&str> = match key {
        Some(key) if id::is_name(key) => [key]
            .into_iter()
            .chain(address.filter(|one| one.ends_with(key)))
            .collect(),
        _ if is_uuid(argument) => key
            .into_iter()
            .chain(["uuid"])
            .chain(ids)
            .chain(address)
            .collect(),
        Some(key) => [key].into_iter().chain(address).chain(ids).collect(),
        None => address.into_iter().chain(ids).collect(),
    };
    let all = names
        .into_iter()
        .filter_map(|name| resource.attributes.iter().find(|(own, _)| *own == name));
    let mut open = all.filter(|(_, one)| !one.write_only && !one.sensitive);
    let (name, _) = open.find(|(_, one)| converts(&one.kind, element(&argument.kind)))?;
    Some(name)
}

fn element(kind: &Kind) -> &Kind {
    match kind {
        Kind::List(element) | Kind::Set(element) => element,
        single => single,
    }
}

fn first_words(attribute: &Attribute) -> impl Iterator<Item = String> {
    let sentence = attribute
        .description
        .split(['.', '\n'])
        .next()
        .unwrap_or_default();
    let words = sentence.split(|one: char| !one.is_ascii_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .take(8)
        .map(str::to_ascii_lowercase)
}

/// By the start of its description, or by a long number as the example of a string.
fn is_described_as_id(attribute: &Attribute) -> bool {
    let is_number = |text: &String| text.len() > 3 && text.bytes().all(|one| one.is_ascii_digit());
    let has_name = || first_words(attribute).any(|word| word == "name" || word == "slug");
    first_words(attribute).any(|word| ["id", "ids", "gid", "gids"].contains(&word.as_str()))
        && !has_name()
        || matches!(&attribute.example, Some(Literal::String(text)) if is_number(text))
            && attribute.validators.is_empty()
}

fn is_uuid(attribute: &Attribute) -> bool {
    attribute.validators.contains(&Validator::Form(Form::Uuid))
        || attribute.equality == crate::model::Equality::Form(Form::Uuid)
}

/// Whether a server has assigned its values, so that no literal would be right.
pub fn is_id(name: &str, attribute: &Attribute) -> bool {
    let last = name.rsplit('_').next().unwrap_or_default();
    is_key(&attribute.kind)
        && (id::OPAQUE.contains(&last.strip_suffix('s').unwrap_or(last))
            || is_uuid(attribute)
            || is_collapsed(attribute)
            || is_described_as_id(attribute))
}
