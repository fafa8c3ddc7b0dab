//! Parses `provider.parameters` in the mapping: values such as `project` that the provider block supplies for all resources.

use crate::mapping::read::Reader;
use crate::mapping::{ParameterMapping, Placed, ProviderMapping, keys};
use crate::source::{Position, Tree};

/// Where requests have a value for which the provider block has a default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParameterPlace {
    Path,
    Query,
    Body,
    Header,
}

impl ProviderMapping {
    /// What `in` says in the entry `key` of `parameters`.
    pub fn places(&self, key: &str) -> &[ParameterPlace] {
        self.hooks
            .parameter_places
            .get(key)
            .map_or(&[ParameterPlace::Path], Vec::as_slice)
    }

    /// Whether `parameters` has an entry for the parameter `name`, also one with `in: []`.
    pub fn mentions_parameter(&self, name: &str) -> bool {
        let name = crate::naming::attribute(name).ok();
        let mut keys = self
            .parameters
            .keys()
            .chain(self.hooks.parameter_places.keys());
        keys.any(|key| crate::naming::attribute(key).ok() == name)
    }

    /// Adds an entry to `parameters` for a scope that the document shows.
    pub fn add_inferred_scope(&mut self, name: &str, place: ParameterPlace, position: Position) {
        let value = ParameterMapping::default();
        self.parameters
            .insert(name.to_owned(), Placed { value, position });
        self.hooks
            .parameter_places
            .insert(name.to_owned(), vec![place]);
        self.hooks.inferred_scopes.push(name.to_owned());
    }

    /// The keys of `parameters` that the user has not written.
    pub fn inferred_scopes(&self) -> &[String] {
        &self.hooks.inferred_scopes
    }

    /// The provider's attribute with the default for the parameter or property `name` at `place`.
    pub fn default_for(&self, name: &str, place: ParameterPlace) -> Option<String> {
        let keys = self
            .parameters
            .keys()
            .filter(|key| self.places(key).contains(&place));
        let mut attributes = keys.filter_map(|key| crate::naming::attribute(key).ok());
        let is_exact =
            |attribute: &String| crate::naming::attribute(name).is_ok_and(|own| own == *attribute);
        let exact = attributes.clone().find(is_exact);
        if exact.is_some() || place != ParameterPlace::Header {
            return exact;
        }
        // `X-TeamId` and `x-teamid` are one header, although their words differ.
        let folded = crate::naming::fold(&crate::naming::attribute(name).ok()?);
        attributes.find(|attribute| crate::naming::fold(attribute) == folded)
    }
}

impl Reader<'_> {
    /// `parameters: {stand: {default_env: KIOSK_STAND}}`; `{stand: KIOSK_STAND}` says the same.
    pub(crate) fn common_parameters(
        &mut self,
        tree: &Tree,
        at: &Position,
        provider: &mut ProviderMapping,
    ) {
        use keys::ParameterKey as Key;
        for (name, entry) in self.entries_of(tree, at, "an object with an entry for each parameter")
        {
            let (position, mut value) = (at.child(name), ParameterMapping::default());
            if let Tree::String(_) = entry {
                value.environment = self.environment(entry, &position);
            } else {
                for (key, tree, at) in self.members::<Key>(entry, &position) {
                    match key {
                        Key::In => {
                            _ = provider
                                .hooks
                                .parameter_places
                                .insert(name.to_string(), self.parameter_places(tree, &at))
                        }
                        Key::DefaultEnv => value.environment = self.environment(tree, &at),
                    }
                }
            }
            if !provider.places(name).is_empty() {
                provider
                    .parameters
                    .insert(name.to_string(), Placed { value, position });
            }
        }
    }

    fn parameter_places(&mut self, tree: &Tree, at: &Position) -> Vec<ParameterPlace> {
        use ParameterPlace::{Body, Header, Path, Query};
        let words = self.strings(tree, at, "`path`, `query`, `body` or `header`");
        let place = |word: Placed<String>| {
            self.keyword(
                &Tree::String(word.value.as_str().into()),
                &word.position,
                ["path", "query", "body", "header"],
                [Path, Query, Body, Header],
            )
        };
        words.into_iter().filter_map(place).collect()
    }
}
