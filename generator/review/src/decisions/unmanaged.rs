//! The types that manage no object: data sources, actions and ephemeral resources.

use super::Managed;
use gen_model::model::{Action, DataSource, Ephemeral, Provider};
use gen_model::naming;
use std::collections::BTreeSet;

/// Such a type with its provider.
#[derive(Clone, Copy)]
pub struct Unmanaged<'a> {
    pub model: &'a Provider,
    pub type_name: &'a str,
    pub definition: Definition<'a>,
}

#[derive(Clone, Copy)]
pub enum Definition<'a> {
    DataSource(&'a DataSource),
    Action(&'a Action),
    Ephemeral(&'a Ephemeral),
}

impl<'a> Unmanaged<'a> {
    /// Those that are accepted on their own, which the data sources of a resource are not.
    pub fn all(model: &'a Provider) -> impl Iterator<Item = Self> {
        let of_resources = Managed::all(model).flat_map(Managed::data_sources);
        let of_resources = BTreeSet::from_iter(of_resources.map(|source| source.type_name));
        let sources = model
            .data_sources
            .iter()
            .filter(move |(name, _)| !of_resources.contains(name.as_str()))
            .map(|(name, source)| (name, Definition::DataSource(source)));
        let actions = model.actions.iter();
        let actions = actions.map(|(name, action)| (name, Definition::Action(action)));
        let ephemeral = model.ephemeral.iter();
        let ephemeral = ephemeral.map(|(name, resource)| (name, Definition::Ephemeral(resource)));
        let all = sources.chain(actions).chain(ephemeral);
        all.map(move |(type_name, definition)| Self {
            model,
            type_name,
            definition,
        })
    }

    /// By its name or its address. It may be the data source of a resource.
    pub fn find(model: &'a Provider, name: &str) -> Option<Self> {
        let (mode, name) = name.split_once('.')?;
        let with_type_name = |type_name: &str| {
            let (type_name, definition) = match mode {
                "data" => {
                    let (type_name, source) = model.data_sources.get_key_value(type_name)?;
                    (type_name, Definition::DataSource(source))
                }
                "action" => {
                    let (type_name, action) = model.actions.get_key_value(type_name)?;
                    (type_name, Definition::Action(action))
                }
                "ephemeral" => {
                    let (type_name, resource) = model.ephemeral.get_key_value(type_name)?;
                    (type_name, Definition::Ephemeral(resource))
                }
                _ => return None,
            };
            Some(Self {
                model,
                type_name,
                definition,
            })
        };
        with_type_name(name).or_else(|| with_type_name(&format!("{}_{name}", model.name)))
    }

    /// `data.door`, as users and the record name it.
    pub fn name(self) -> String {
        format!("{}.{}", self.mode(), self.noun())
    }

    /// `data.acme_door`
    pub fn address(self) -> String {
        format!("{}.{}", self.mode(), self.type_name)
    }

    /// `door`
    pub fn noun(self) -> &'a str {
        let prefix = format!("{}_", self.model.name);
        self.type_name
            .strip_prefix(&prefix)
            .unwrap_or(self.type_name)
    }

    fn mode(self) -> &'static str {
        match self.definition {
            Definition::DataSource(_) => "data",
            Definition::Action(_) => "action",
            Definition::Ephemeral(_) => "ephemeral",
        }
    }
}

impl<'a> Managed<'a> {
    /// The data sources on its sheet: they have its name or the plural of that, and read at one of its paths.
    pub fn data_sources(self) -> Vec<Unmanaged<'a>> {
        let plural = match naming::plural(self.name()) {
            same if same == self.name() => format!("{same}_list"),
            plural => plural,
        };
        let mut sources = Vec::new();
        for name in [self.name(), plural.as_str()] {
            let type_name = format!("{}_{name}", self.model.name);
            if let Some((type_name, source)) = self.model.data_sources.get_key_value(&type_name)
                && self.requests().any(|call| call.path == source.read.path)
            {
                sources.push(Unmanaged {
                    model: self.model,
                    type_name,
                    definition: Definition::DataSource(source),
                });
            }
        }
        sources
    }
}
