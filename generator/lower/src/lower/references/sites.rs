//! Lists the attributes of a type that may be references, and reads their names.

use crate::model::reference::{is_collapsed, key_suffix};
use crate::model::{Attribute, AttributeMap};
use crate::naming;
use tfsdk_conventions::id;

/// Fully expanded, a type may have millions of attributes, so the members of further objects are passed over.
const MOST_SITES: usize = 500;

/// An attribute in its place.
pub struct Site<'a> {
    pub address: String,
    pub attribute: &'a Attribute,
    siblings: &'a AttributeMap,
    /// Whether users can set it, and each object around it.
    pub is_argument: bool,
}

impl<'a> Site<'a> {
    /// The least deep ones first.
    pub fn all(attributes: &'a AttributeMap) -> Vec<Self> {
        let mut all = Self::within("", attributes, true);
        let mut next = 0;
        while all.len() < MOST_SITES
            && let Some(outer) = all.get(next)
        {
            if let Some(members) = outer.attribute.kind.object() {
                let prefix = format!("{}.", outer.address);
                let inner = Self::within(&prefix, members, outer.is_argument);
                all.extend(inner);
            }
            next += 1;
        }
        all
    }

    fn within(prefix: &str, siblings: &'a AttributeMap, is_in_argument: bool) -> Vec<Self> {
        let mut sites = Vec::new();
        for (name, attribute) in siblings {
            sites.push(Self {
                address: format!("{prefix}{name}"),
                attribute,
                siblings,
                is_argument: is_in_argument && attribute.presence.is_argument(),
            });
        }
        sites
    }

    pub fn name(&self) -> &str {
        self.address.rsplit('.').next().unwrap_or_default()
    }

    pub fn is_top_level(&self) -> bool {
        !self.address.contains('.')
    }

    pub fn has_sibling(&self, name: &str) -> bool {
        self.siblings.contains_key(name)
    }
}

/// An attribute's name in the singular. In `team = { id = … }`, it is `team_id`.
pub struct Name {
    pub whole: String,
    /// The name of its object in the singular; empty for the type itself.
    holder: String,
}

impl Name {
    pub fn of(site: &Site<'_>) -> Self {
        let holder = naming::singular(site.address.rsplit('.').nth(1).unwrap_or_default());
        let whole = match site.name() {
            key if id::PLAIN.contains(&key) && !holder.is_empty() => format!("{holder}_{key}"),
            name => naming::singular(name),
        };
        Self { whole, holder }
    }

    /// The last word, if that is one for a key.
    pub fn key(&self) -> Option<&str> {
        key_suffix(&self.whole)
    }

    pub fn stem(&self) -> &str {
        &self.whole[..self.whole.len() - self.key().map_or(0, |key| key.len() + 1)]
    }

    /// Deeper down, `project_id` is as often that of a cloud or another service.
    pub fn is_of_own_api(&self, site: &Site<'_>) -> bool {
        self.holder.is_empty() || self.holder == self.stem() || is_collapsed(site.attribute)
    }
}
