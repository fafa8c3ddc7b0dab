//! Parses `provider.server` in the mapping: the API's base URL and its variables.

use crate::mapping::read::Reader;
use crate::mapping::{ProviderMapping, VariableMapping, keys};
use crate::source::{Position, Tree};

impl Reader<'_> {
    /// `server: {url: …, env: …, variables: {region: eu}}`
    pub(crate) fn server(&mut self, tree: &Tree, at: &Position, provider: &mut ProviderMapping) {
        use keys::ServerKey as Key;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Url => provider.endpoint = self.endpoint(value, &place),
                Key::Env => provider.endpoint_environment = self.environment(value, &place),
                Key::Variables => {
                    let entries =
                        self.entries_of(value, &place, "an object with an entry for each variable");
                    for (name, value) in entries {
                        let variable = self.variable(value, &place.child(name));
                        provider.variables.insert(name.to_string(), variable);
                    }
                }
            }
        }
    }

    /// A URL, or a Unix socket with an optional base path.
    pub(super) fn endpoint(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        match tree.as_str().and_then(|text| text.strip_prefix("unix://")) {
            Some(path) if path.starts_with('/') => {
                let path = self.base_url(&Tree::String(path.into()), at)?;
                Some(format!("unix://{path}"))
            }
            _ => self.base_url(tree, at),
        }
    }

    /// A default, or an object with more.
    fn variable(&mut self, tree: &Tree, at: &Position) -> VariableMapping {
        use keys::VariableKey as Key;
        let mut variable = VariableMapping::default();
        if let Tree::String(text) | Tree::Number(text) = tree {
            variable.default = Some(text.to_string());
            return variable;
        }
        for (key, value, place) in self.members::<Key>(tree, at) {
            match (key, value) {
                (Key::Default, Tree::Number(digits)) => variable.default = Some(digits.to_string()),
                (Key::Default, value) => variable.default = self.text(value, &place),
                (Key::Env, value) => variable.environment = self.environment(value, &place),
            }
        }
        variable
    }
}
