//! Parses `provider.server` in the mapping: the API's base URL and its variables.

use crate::mapping::read::Reader;
use crate::mapping::{ProviderMapping, VariableMapping, keys};
use crate::source::{Position, Tree};

impl Reader<'_> {
    /// `server: {url: …, env: …, variables: {region: eu}}`
    pub(crate) fn server(&mut self, tree: &Tree, at: &Position, provider: &mut ProviderMapping) {
        for (key, value, place) in self.members(tree, at, &keys::SERVER) {
            match key {
                "url" => provider.endpoint = self.endpoint(value, &place),
                "env" => provider.endpoint_environment = self.environment(value, &place),
                _ => {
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
        let mut variable = VariableMapping::default();
        if let Tree::String(text) | Tree::Number(text) = tree {
            variable.default = Some(text.to_string());
            return variable;
        }
        for (key, value, place) in self.members(tree, at, &keys::VARIABLE) {
            match (key, value) {
                ("default", Tree::Number(digits)) => variable.default = Some(digits.to_string()),
                ("default", value) => variable.default = self.text(value, &place),
                (_, value) => variable.environment = self.environment(value, &place),
            }
        }
        variable
    }
}
