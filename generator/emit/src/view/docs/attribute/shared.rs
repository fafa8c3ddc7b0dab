//! Finds descriptions that many unrelated objects or references share. Such a text comes from a base schema and
//! describes none of them, so registry pages omit it.

use crate::model::{Attribute, AttributeMap, Kind, Provider};
use crate::view::references::is_collapsed;
use std::collections::{BTreeSet, HashMap, HashSet};

/// A shared description has at least this many different nouns, and as many different sets of members.
const MIN_USES: usize = 3;

#[derive(Default)]
struct Uses<'a> {
    nouns: BTreeSet<&'a str>,
    shapes: BTreeSet<Vec<&'a str>>,
}

pub struct SharedDescriptions<'a>(HashSet<&'a str>);

impl<'a> SharedDescriptions<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut uses = HashMap::new();
        let resources = provider.resources.values().map(|one| &one.attributes);
        let sources = provider.data_sources.values().map(|one| &one.attributes);
        for attributes in resources
            .chain(sources.filter(|one| one.shared().is_none()))
            .chain(provider.objects.values())
        {
            count(attributes, &mut uses);
        }
        uses.retain(|_, one| one.nouns.len() >= MIN_USES && one.shapes.len() >= MIN_USES);
        Self(uses.into_keys().collect())
    }

    pub fn has(&self, name: &str, attribute: &Attribute) -> bool {
        is_counted(name, attribute)
            && self.0.contains(attribute.description.as_str())
            && !attribute.is_mapped()
    }
}

fn is_counted(name: &str, attribute: &Attribute) -> bool {
    !attribute.description.is_empty()
        && (attribute.kind.object().is_some()
            || *attribute.kind.innermost() == Kind::Json
            || is_collapsed(attribute)
            || name == "id"
            || name.ends_with("_id"))
}

fn count<'a>(attributes: &'a AttributeMap, uses: &mut HashMap<&'a str, Uses<'a>>) {
    for (name, attribute) in attributes {
        let members = attribute.kind.object();
        if is_counted(name, attribute) {
            let own = uses.entry(&attribute.description).or_default();
            let stem = name.trim_end_matches('s').trim_end_matches("_id");
            own.nouns.extend(stem.rsplit('_').next());
            if own.shapes.len() < MIN_USES {
                let names = members.map(|all| all.keys().map(String::as_str).collect());
                own.shapes.insert(names.unwrap_or_else(|| vec![stem]));
            }
        }
        if let Some(members) = members.filter(|one| one.shared().is_none()) {
            count(members, uses);
        }
    }
}
