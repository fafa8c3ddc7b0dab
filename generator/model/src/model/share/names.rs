//! Names the nested objects that several attributes share. The names become Rust modules that hooks may import, so
//! those of the previous model (the lock) are kept.

use super::Object;
use crate::model::{AttributeMap, Presence, Provider};
use crate::naming;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use tfsdk_conventions::collections::OrderBy;

/// With a number added, a name still fits a module name that needs no digest.
const LONGEST: usize = 52;

/// Names by the identity of their objects.
pub type Names = HashMap<usize, String>;

/// The names that `previous` has for the objects at the same places of `provider`.
pub fn locked(provider: &Provider, previous: &Provider) -> Names {
    let mut walk = Walk::default();
    walk.types(&provider.resources, &previous.resources, |one| {
        &one.attributes
    });
    walk.types(&provider.data_sources, &previous.data_sources, |one| {
        &one.attributes
    });
    walk.types(&provider.actions, &previous.actions, |one| &one.arguments);
    walk.types(&provider.ephemeral, &previous.ephemeral, |one| {
        &one.attributes
    });
    walk.names
}

#[derive(Default)]
struct Walk {
    names: Names,
    visited: HashSet<(usize, usize)>,
}

impl Walk {
    fn types<T>(
        &mut self,
        current: &BTreeMap<String, T>,
        previous: &BTreeMap<String, T>,
        attributes: fn(&T) -> &AttributeMap,
    ) {
        for (name, one) in current {
            if let Some(locked) = previous.get(name) {
                self.objects(attributes(one), attributes(locked));
            }
        }
    }

    fn objects(&mut self, current: &AttributeMap, previous: &AttributeMap) {
        let pairs = current.iter().filter_map(|(name, one)| {
            Some((one.kind.object()?, previous.get(name)?.kind.object()?))
        });
        for (object, locked) in pairs {
            if let Some(name) = locked.shared() {
                let entry = self.names.entry(object.identity());
                entry.or_insert_with(|| name.to_owned());
            }
            if self.visited.insert((object.identity(), locked.identity())) {
                self.objects(object, locked);
            }
        }
    }
}

/// Names the objects with several places: as the lock does, else as the document does if that is unambiguous, else
/// by their first owner and attribute.
pub fn assign(provider: &str, objects: &BTreeMap<usize, Object>, locked: &Names) -> Names {
    let mut shared = Vec::from_iter(objects.iter().filter(|(_, one)| one.uses > 1));
    shared.order_by_key(|(_, one)| one.order);
    let mut claims: BTreeMap<String, usize> = BTreeMap::new();
    for name in shared.iter().filter_map(|(_, one)| documented(one)) {
        *claims.entry(name).or_default() += 1;
    }

    let (mut names, mut taken) = (Names::new(), BTreeSet::new());
    for (identity, _) in &shared {
        if let Some(name) = locked
            .get(identity)
            .filter(|name| taken.insert((*name).clone()))
        {
            names.insert(**identity, name.clone());
        }
    }
    shared.retain(|(identity, _)| !names.contains_key(identity));
    for (identity, object) in shared {
        let documented = documented(object).filter(|name| claims[name] == 1);
        let mut candidates = documented.into_iter().chain(by_place(provider, object));
        names.extend(
            candidates
                .find(|name| taken.insert(name.clone()))
                .map(|name| (*identity, name)),
        );
    }
    names
}

fn documented(object: &Object) -> Option<String> {
    let name = naming::attribute(object.suggested.as_deref()?).ok()?;
    Some(format!("{name}{}", suffix(object))).filter(|name| name.len() <= LONGEST)
}

/// `service_rule`, then `service_settings_rule`, then `service_rule_2` and so on.
fn by_place(provider: &str, object: &Object) -> impl Iterator<Item = String> {
    let (owner, address) = &object.place;
    let short = owner
        .strip_prefix(provider)
        .and_then(|rest| rest.strip_prefix('_'));
    let attribute = address.rsplit('.').next().unwrap_or_default();
    let [name, full] = [attribute, address].map(|own| {
        let name = format!("{}_{own}{}", short.unwrap_or(owner), suffix(object));
        shortened(&naming::identifier(&name))
    });
    let numbered = (2_usize..).map({
        let name = name.clone();
        move |number| format!("{name}_{number}")
    });
    [name, full].into_iter().chain(numbered)
}

/// Distinguishes an object that only responses have from the one that requests take.
fn suffix(object: &Object) -> &'static str {
    let mut attributes = object.attributes.values();
    match attributes.all(|one| one.presence == Presence::Computed) {
        true => "_response",
        false => "",
    }
}

/// Drops words from the middle, since the first begins the owner and the last end the attribute.
fn shortened(name: &str) -> String {
    let mut words = Vec::from_iter(name.split('_'));
    let mut length = name.len();
    while length > LONGEST && words.len() > 2 {
        length -= words.remove(words.len() / 3).len() + 1;
    }
    let name = String::from_iter(words.join("_").chars().take(LONGEST));
    name.trim_end_matches('_').to_owned()
}
