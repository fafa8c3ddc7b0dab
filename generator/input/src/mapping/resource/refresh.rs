//! Parses the mapping's `refresh` key: whether objects are refreshed by their own reads or from one shared list.

use crate::mapping::read::Reader;
use crate::mapping::{Mapping, Placed};
use crate::source::{Position, Tree};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Refresh {
    #[default]
    Read,
    List,
}

impl Mapping {
    /// `defaults.refresh`
    pub fn default_refresh(&self) -> Refresh {
        self.provider.hooks.default_refresh.unwrap_or_default()
    }

    /// Whether the entry of `resource`, or `defaults`, has a `refresh`.
    pub fn states_refresh(&self, resource: &str) -> bool {
        let own = self.resources.get(resource);
        self.provider.hooks.default_refresh.is_some()
            || own.is_some_and(|own| own.parts.refresh.is_some())
    }
}

impl Reader<'_> {
    pub(crate) fn refresh(&mut self, tree: &Tree, at: &Position) -> Option<Placed<Refresh>> {
        let value = self.keyword(tree, at, ["read", "list"], [Refresh::Read, Refresh::List])?;
        let position = at.clone();
        Some(Placed { value, position })
    }
}
