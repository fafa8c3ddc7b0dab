//! Parses the mapping's `data_sources` keys: the top-level section, and that of a resource.

use crate::mapping::read::{Reader, shape};
use crate::mapping::{Placed, ResourceMapping, keys};
use crate::source::{Position, Tree};

/// A resource's singular and plural data sources.
#[derive(Clone, Debug, Default)]
pub struct DataSourcesMapping {
    /// The attributes by which the singular one finds its object.
    pub one: Lookups,
    /// The filters of the plural one.
    pub many: Lookups,
}

/// Whether a data source is generated, and with which arguments.
#[derive(Clone, Debug, Default)]
pub enum Lookups {
    #[default]
    Auto,
    None,
    By(Vec<Placed<String>>),
}

impl crate::mapping::Mapping {
    /// `defaults.data_sources.one.by`
    pub fn default_lookups(&self) -> &[Placed<String>] {
        &self.provider.hooks.default_lookups
    }
}

impl Reader<'_> {
    /// An entry of the top-level `data_sources`. The document decides whether its call is a list.
    pub(crate) fn data_source(&mut self, tree: &Tree, at: &Position) -> ResourceMapping {
        let mut source = ResourceMapping::at(at);
        source.is_data_source = true;
        let call = if tree.as_str().is_some() {
            self.operation(tree, at)
        } else {
            self.check_keys(tree, at, &keys::DATA_SOURCE);
            self.operation(&shape::part(tree, &keys::CALL), at)
        };
        if call.call.is_none() {
            self.reject(
                at,
                tree,
                "an operation such as `GET /weather`, or an object with `call`",
            );
        }
        if let Some(attributes) = tree.get("attributes") {
            self.attributes(attributes, &at.child("attributes"), &mut source);
        }
        source.page = self.page(tree, at);
        (source.read, source.list) = (Some(call.clone()), Some(call));
        source.collect_expressions(tree);
        source
    }

    /// `false`, or `{one: {by: [id, name]}, many: {filters: [kind]}}` with `false` for either.
    pub(crate) fn data_sources(&mut self, tree: &Tree, at: &Position) -> DataSourcesMapping {
        use keys::LookupsKey as Key;
        let mut sources = DataSourcesMapping::default();
        if tree.as_str() == Some("auto") {
            return sources;
        }
        if *tree == Tree::Boolean(false) {
            (sources.one, sources.many) = (Lookups::None, Lookups::None);
            return sources;
        }
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::One => sources.one = self.lookups(value, &place, &keys::ONE),
                Key::Many => sources.many = self.lookups(value, &place, &keys::MANY),
            }
        }
        sources
    }

    /// `{one: {by: [slug]}}`
    pub(crate) fn default_lookups(&mut self, tree: &Tree, at: &Position) -> Vec<Placed<String>> {
        let mut names = Vec::new();
        for (keys::DefaultLookupsKey::One, value, place) in self.members(tree, at) {
            match self.lookups(value, &place, &keys::ONE) {
                Lookups::By(by) => names = by,
                Lookups::None => self.reject(&place, value, "an object with `by`"),
                Lookups::Auto => {}
            }
        }
        names
    }

    fn lookups(&mut self, tree: &Tree, at: &Position, block: &keys::Block) -> Lookups {
        if *tree == Tree::Boolean(false) {
            return Lookups::None;
        }
        let mut lookups = Lookups::Auto;
        self.check_keys(tree, at, block);
        for (key, value) in tree.members().iter().filter(|(key, _)| block.owns(key)) {
            let place = at.child(key);
            let mut names = Vec::new();
            for (element, position) in self.elements_of(value, &place, "a list of names") {
                names.extend(self.placed(element, position));
            }
            for (index, name) in names.iter().enumerate() {
                if names[..index].iter().any(|other| other.value == name.value) {
                    let found = Tree::String(name.value.as_str().into());
                    self.reject(&name.position, &found, "unique; remove the duplicate");
                }
            }
            let empty = names.is_empty() && &**key == "by";
            if !matches!(value, Tree::Array(_)) || empty {
                self.reject(&place, value, "a list of attribute names");
                continue;
            }
            lookups = Lookups::By(names);
        }
        lookups
    }
}
