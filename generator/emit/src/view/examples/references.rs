//! The resource that an argument refers to, by its name and type: `team_ids`, `project_key`, or a UUID called `login_flow`.

use super::parents::{Target, converts};
use crate::model::{Attribute, Fact, Form, Kind, Literal, Provider, Resource, Validator};
use crate::naming;
use crate::view::name::without_prefix;
use std::collections::BTreeMap;
use tfsdk_conventions::id;

pub struct References<'a> {
    provider: &'a Provider,
    /// The type names of resources with a key, by the last word of their name.
    by_noun: BTreeMap<&'a str, Vec<&'a str>>,
}

impl<'a> References<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut by_noun: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (name, resource) in &provider.resources {
            if !resource.import.is_empty() && !Fact::Association.is_among(&resource.reasons) {
                let noun = name.rsplit('_').next().unwrap_or_default();
                by_noun.entry(noun).or_default().push(name.as_str());
            }
        }
        Self { provider, by_noun }
    }

    /// The target of the argument `name` of the type `owner`.
    pub fn target(&self, owner: &str, name: &str, argument: &Attribute) -> Option<Target<'a>> {
        let name = naming::singular(name);
        let keyed = name.rsplit_once('_');
        let keyed = keyed.filter(|(_, key)| id::OPAQUE.contains(key) || id::is_name(key));
        let is_typed = is_uuid(argument)
            || *element(&argument.kind) == Kind::Integer
            || is_described_as_id(argument);
        let is_in_path = argument.is(Fact::PathParameter) || argument.is(Fact::FillsParent);
        let bare = (is_typed || is_in_path).then_some((name.as_str(), "id"));
        let (stem, key) = keyed.or(bare)?;
        // A role may precede the noun. Not so in an integer's name, such as `max_users`, or in that of a name.
        let may_have_role = id::OPAQUE.contains(&key) && (keyed.is_some() || is_uuid(argument));
        let mut nouns = std::iter::successors(Some(stem), |noun| {
            Some(noun.split_once('_').filter(|_| may_have_role)?.1)
        });
        let type_name =
            nouns.find_map(|noun| self.called(owner, noun, keyed.is_some() && !is_in_path))?;
        let resource = &self.provider.resources[type_name];
        let is_name = !is_typed && first_words(argument).any(|word| word == "name");
        let key = keyed.map(|(_, key)| key).or(is_name.then_some("name"));
        let key = key_for(resource, key, argument)?;
        (type_name != owner).then_some((type_name, key))
    }

    /// The resource of that name, or else the one that ends so and begins most like `owner`. Unless the argument
    /// `is_keyed`, they must begin alike.
    fn called(&self, owner: &str, noun: &str, is_keyed: bool) -> Option<&'a str> {
        let short = |name| without_prefix(&self.provider.name, name);
        let rank = |name: &'a str| {
            let words = short(name)
                .split('_')
                .zip(without_prefix(&self.provider.name, owner).split('_'));
            (
                short(name) == noun,
                words.take_while(|(a, b)| a == b).count(),
            )
        };
        let end = format!("_{noun}");
        let all = self.by_noun.get(noun.rsplit('_').next()?)?.iter().copied();
        let fits = |name: &&'a str| name.ends_with(&end) && (is_keyed || rank(name) > (false, 0));
        let mut fitting = Vec::from_iter(all.filter(fits));
        fitting.sort_by_key(|name| std::cmp::Reverse(rank(name)));
        match fitting[..] {
            [best, second, ..] if rank(best) == rank(second) => None,
            _ => fitting.first().copied(),
        }
    }
}

/// The attribute of `resource` that fits `argument`, whose name may end in the word `key`.
fn key_for<'r>(resource: &'r Resource, key: Option<&str>, argument: &Attribute) -> Option<&'r str> {
    let address = resource.import.last().map(String::as_str);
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
    let is_key = matches!(
        element(&attribute.kind),
        Kind::String | Kind::Integer | Kind::Number | Kind::Scalar(_)
    );
    is_key
        && (id::OPAQUE.contains(&last.strip_suffix('s').unwrap_or(last))
            || is_uuid(attribute)
            || is_described_as_id(attribute))
}
