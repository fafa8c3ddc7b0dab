//! Finds the references whose name fits two types, as `socket` in a plug template fits sockets and socket templates.
//! Numbers count within each type, so the id of a test object of one may be that of somebody else's object of the other.

use gen_emit::view::Evidence;
use gen_model::model::{Fact, Kind, Provider, Resource};
use gen_model::naming::{fold, plural, singular};
use tfsdk_conventions::id;

/// Whether the argument at `address` of the type `owner` may hold the number of another type than `target`.
pub fn is_ambiguous(
    model: &Provider,
    (owner, address): (&str, &str),
    (target, key): (&str, &str),
    evidence: Evidence,
) -> bool {
    let is_number = |type_name: &str, path: &str| {
        let attribute = model.resources[type_name].attributes.find(path);
        attribute.is_some_and(|one| matches!(one.kind.innermost(), Kind::Integer | Kind::Number))
    };
    let is_numbered = is_number(owner, address) || is_number(target, key);
    if evidence == Evidence::Schema || target == owner || !is_numbered {
        return false;
    }
    let noun = noun(address);
    let Some(chosen) = Qualifiers::of(model, target, &noun, owner) else {
        return false;
    };
    let mut others = model.resources.iter().filter(|(name, resource)| {
        *name != owner && *name != target && !belongs_to(resource, &model.resources[target], &noun)
    });
    others.any(|(name, _)| {
        Qualifiers::of(model, name, &noun, owner).is_some_and(|rival| {
            let is_closer = rival.foreign == 0 && rival.shared > chosen.shared;
            let is_guess = evidence == Evidence::Name && chosen.foreign > 0;
            is_closer || is_guess && name.ends_with(&noun) && rival.shared >= chosen.shared
        })
    })
}

/// Whether a collection that the provider omits fits the argument better than `target` does, as an ignored
/// `/secret-groups` fits `secret_group_id` better than `/groups`.
pub fn means_omitted_type(
    model: &Provider,
    (owner, address): (&str, &str),
    target: &str,
    evidence: Evidence,
) -> bool {
    if evidence == Evidence::Schema || target == owner {
        return false;
    }
    let noun = noun(address);
    let collection = fold(&plural(&noun));
    let [own_path, target_path] =
        [owner, target].map(|name| model.resources[name].operations.create.path.as_str());
    let is_named = |path: &str| {
        let last = path.trim_end_matches('/').rsplit('/').next();
        last.is_some_and(|last| fold(last) == collection)
    };
    let nearness = |path: &str| {
        let segments = path.split('/').zip(own_path.split('/'));
        segments.take_while(|(theirs, own)| theirs == own).count()
    };
    let is_guess = evidence == Evidence::Name
        && !is_named(target_path)
        && target != format!("{}_{noun}", model.name);
    let mut creates = model
        .skipped
        .iter()
        .filter_map(|skipped| skipped.subject.strip_prefix("POST "));
    creates.any(|path| {
        let is_rival = !path.contains('{') && !path.starts_with(own_path) && is_named(path);
        is_rival && (is_guess || nearness(path) > nearness(target_path))
    })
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
