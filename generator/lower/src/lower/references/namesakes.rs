//! Finds the references whose name fits two types, as `socket` in a plug template fits sockets and socket templates.
//! Numbers count within each type, so the id of a test object of one may be that of somebody else's object of the other.

use crate::model::reference::Target;
use crate::model::{Fact, Kind, Provider, ReferenceEvidence as Evidence, Resource};
use crate::naming::{fold, plural, singular};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::id;

pub struct Namesakes<'a> {
    model: &'a Provider,
    /// The type names of resources, by each of their words.
    by_word: BTreeMap<&'a str, BTreeSet<&'a str>>,
    /// The paths of the creates that the provider omits, by their folded last segment.
    omitted: BTreeMap<String, Vec<&'a str>>,
}

impl<'a> Namesakes<'a> {
    pub fn new(model: &'a Provider) -> Self {
        let mut by_word = BTreeMap::<&str, BTreeSet<&str>>::new();
        for name in model.resources.keys() {
            for word in model.without_prefix(name).split('_') {
                by_word.entry(word).or_default().insert(name.as_str());
            }
        }
        let mut omitted = BTreeMap::<String, Vec<&str>>::new();
        for skipped in &model.skipped {
            if let Some(path) = skipped.subject.strip_prefix("POST ")
                && !path.contains('{')
            {
                omitted.entry(last_segment(path)).or_default().push(path);
            }
        }
        Self {
            model,
            by_word,
            omitted,
        }
    }

    /// Whether the argument at `address` of the resource `owner` may as well mean another type than `target`.
    pub fn has_rival(
        &self,
        argument: (&str, &str),
        target: Target<'_>,
        evidence: Evidence,
    ) -> bool {
        if evidence == Evidence::Schema || target.0 == argument.0 {
            return false;
        }
        self.is_ambiguous(argument, target, evidence)
            || self.means_omitted_type(argument, target.0, evidence)
    }

    /// Whether the argument may hold the number of another type.
    fn is_ambiguous(
        &self,
        (owner, address): (&str, &str),
        (target, key): Target<'_>,
        evidence: Evidence,
    ) -> bool {
        let model = self.model;
        let is_number = |type_name: &str, path: &str| {
            let attribute = model.resources[type_name].attributes.find(path);
            attribute
                .is_some_and(|found| matches!(found.kind.innermost(), Kind::Integer | Kind::Number))
        };
        if !is_number(owner, address) && !is_number(target, key) {
            return false;
        }
        let noun = noun(address);
        let Some(chosen) = Qualifiers::of(model, target, &noun, owner) else {
            return false;
        };
        let is_guess = evidence == Evidence::Name && chosen.foreign > 0;
        let fits_as_well = |name: &str| {
            Qualifiers::of(model, name, &noun, owner).is_some_and(|rival| {
                let is_closer = rival.foreign == 0 && rival.shared > chosen.shared;
                is_closer || is_guess && name.ends_with(&noun) && rival.shared >= chosen.shared
            })
        };
        let last_word = noun.rsplit('_').next().unwrap_or_default();
        let mut others = self.by_word.get(last_word).into_iter().flatten().copied();
        others.any(|name| {
            ![owner, target].contains(&name)
                && fits_as_well(name)
                && !belongs_to(&model.resources[name], &model.resources[target], &noun)
        })
    }

    /// Whether a collection that the provider omits fits the argument better than `target` does, as an ignored
    /// `/secret-groups` fits `secret_group_id` better than `/groups`.
    fn means_omitted_type(
        &self,
        (owner, address): (&str, &str),
        target: &str,
        evidence: Evidence,
    ) -> bool {
        let noun = noun(address);
        let collection = fold(&plural(&noun));
        let [own_path, target_path] =
            [owner, target].map(|name| self.model.resources[name].operations.create.path.as_str());
        let nearness = |path: &str| {
            let segments = path.split('/').zip(own_path.split('/'));
            segments.take_while(|(theirs, own)| theirs == own).count()
        };
        let is_guess = evidence == Evidence::Name
            && last_segment(target_path) != collection
            && self.model.without_prefix(target) != noun;
        let mut creates = self.omitted.get(&collection).into_iter().flatten();
        creates.any(|path| {
            !path.starts_with(own_path) && (is_guess || nearness(path) > nearness(target_path))
        })
    }
}

fn last_segment(path: &str) -> String {
    fold(
        path.trim_end_matches('/')
            .rsplit('/')
            .next()
            .unwrap_or(path),
    )
}

/// `socket` for `links.socket`, `socket_ids` and `socket.id`.
fn noun(address: &str) -> String {
    let mut names = address.rsplit('.');
    let name = names.find(|name| !id::PLAIN.contains(name));
    let name = singular(name.unwrap_or(address));
    match name.rsplit_once('_') {
        Some((stem, key)) if id::OPAQUE.contains(&key) => stem.to_owned(),
        _ => name,
    }
}

/// Whether the type only adds something to `target`, as the role of a group does.
fn belongs_to(resource: &Resource, target: &Resource, noun: &str) -> bool {
    let collection = target.operations.create.path.trim_end_matches('/');
    let create = &resource.operations.create;
    let refers =
        |name: &String| name != "id" && self::noun(name) == noun && resource.key() != Some(name);
    Fact::Association.is_among(&resource.reasons)
        || create.path.starts_with(&format!("{collection}/{{"))
        || resource.attributes.keys().any(refers)
}

/// Counts the words that the name of a type has beside a noun.
struct Qualifiers {
    /// Those that the name of the argument's own type has too.
    shared: usize,
    foreign: usize,
}

impl Qualifiers {
    /// `None` if the name lacks the noun.
    fn of(model: &Provider, type_name: &str, noun: &str, owner: &str) -> Option<Self> {
        let [name, owner] =
            [type_name, owner].map(|name| name.strip_prefix(&model.name).unwrap_or(name));
        let name = format!("{name}_");
        let (before, after) = name.split_once(&format!("_{noun}_"))?;
        let words = before.split('_').chain(after.split('_'));
        let (shared, foreign): (Vec<_>, Vec<_>) = words
            .filter(|word| !word.is_empty())
            .partition(|word| owner.split('_').any(|own| own == *word));
        Some(Self {
            shared: shared.len(),
            foreign: foreign.len(),
        })
    }
}
