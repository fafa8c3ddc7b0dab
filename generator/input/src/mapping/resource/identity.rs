//! Parses the mapping keys that say how a resource's object is identified.

use crate::mapping::read::Reader;
use crate::mapping::{OperationMapping, Placed};
use crate::model::{OnConflict, Told};
use crate::source::{Position, Tree};

/// The keys `id`, `find` and `on_conflict` of a resource.
#[derive(Clone, Debug, Default)]
pub struct IdentityMapping {
    pub id: Option<Placed<Id>>,
    /// The list operation that finds an object by its configured values.
    pub find: Option<OperationMapping>,
    pub on_conflict: Option<Placed<OnConflict>>,
}

/// The source of an object's id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Id {
    /// The attributes that fill the last parameters of the path.
    Attributes(Vec<String>),
    /// A header or property of the create response.
    Told(Told),
}

const ID: &str = "the name of an attribute, a list of names, `header:NAME`, or a JSON pointer into the \
                  create response such as `/data/id`";

impl Reader<'_> {
    pub(crate) fn placed_id(&mut self, tree: &Tree, at: &Position) -> Option<Placed<Id>> {
        let (value, position) = (self.id(tree, at)?, at.clone());
        Some(Placed { value, position })
    }

    pub(crate) fn on_conflict(&mut self, tree: &Tree, at: &Position) -> Option<Placed<OnConflict>> {
        let all = [OnConflict::Adopt, OnConflict::Error];
        let (value, position) = (self.keyword(tree, at, ["adopt", "error"], all)?, at.clone());
        Some(Placed { value, position })
    }

    fn id(&mut self, tree: &Tree, at: &Position) -> Option<Id> {
        if let Tree::Array(_) = tree {
            let names = self.strings(tree, at, "the name of an attribute");
            let names: Vec<_> = names.into_iter().map(|name| name.value).collect();
            if names.is_empty() {
                self.reject(at, tree, ID);
            }
            return (!names.is_empty()).then_some(Id::Attributes(names));
        }
        let Some(text) = tree.as_str().filter(|text| !text.is_empty()) else {
            self.reject(at, tree, ID);
            return None;
        };
        Some(match text.strip_prefix("header:") {
            Some(name) => Id::Told(Told::Header(self.header_name(name, at)?)),
            None if text.starts_with('/') => {
                Id::Told(Told::Answer(text.trim_end_matches('/').to_owned()))
            }
            None => Id::Attributes(vec![text.to_owned()]),
        })
    }
}
