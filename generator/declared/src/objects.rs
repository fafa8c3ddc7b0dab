//! Converts nested attributes, and each shared object only once. A large API would otherwise grow many times over.

use crate::backend::{declared, slice};
use crate::calls;
use gen_model::model;
use std::collections::BTreeMap;

/// The converted objects, by their identity in the model.
#[derive(Default)]
pub(crate) struct Objects(BTreeMap<usize, declared::Attributes>);

impl Objects {
    pub(crate) fn shared(&mut self, object: &model::Attributes) -> declared::Attributes {
        if let Some(known) = self.0.get(&object.identity()) {
            return known;
        }
        let converted = self.attributes(object);
        self.0.insert(object.identity(), converted);
        converted
    }

    pub(crate) fn attributes(&mut self, attributes: &model::AttributeMap) -> declared::Attributes {
        slice(attributes.iter().map(|(name, attribute)| {
            let members = attribute.kind.object().map(|object| self.shared(object));
            calls::attribute::attribute(name, attribute, members.unwrap_or_default())
        }))
    }
}
