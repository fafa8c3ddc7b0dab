//! Tells which blocks of an example are certainly this provider's. A type's prefix only implies its provider: `provider`
//! in the block, or `required_providers`, may name another.

use crate::model::Provider;
use hcl_edit::expr::Expression;
use hcl_edit::structure::Block;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

pub struct Ownership<'a> {
    model: &'a Provider,
    /// The source address of each local name in `required_providers`, in lower case.
    sources: BTreeMap<String, String>,
    /// The addresses after which a name need not be one of this provider's attributes.
    opaque: BTreeSet<String>,
}

impl<'a> Ownership<'a> {
    pub fn of(model: &'a Provider, blocks: &[Block]) -> Self {
        let mut ownership = Self {
            model,
            sources: sources(blocks),
            opaque: BTreeSet::new(),
        };
        for block in blocks {
            // Under `for_each`, the next name is the key of an instance.
            if ownership.is_foreign(block) || block.body.has_attribute("for_each") {
                let labels = Vec::from_iter(block.labels.iter().map(|label| label.as_str()));
                ownership.opaque.insert(labels.join("."));
            }
        }
        ownership
    }

    pub fn is_foreign(&self, block: &Block) -> bool {
        let stated = block.body.get_attribute("provider");
        let stated = stated.and_then(|attribute| root_name(&attribute.value));
        !self.is_own_name(stated.unwrap_or(&self.model.name))
    }

    /// Whether the name after `TYPE.LABEL` in a reference must be an attribute of this provider's type.
    pub fn has_attributes(&self, type_name: &str, label: &str) -> bool {
        self.is_own_name(&self.model.name) && !self.opaque.contains(&format!("{type_name}.{label}"))
    }

    /// An example may have a placeholder for the namespace, so that decides only if another entry has the right one.
    fn is_own_name(&self, local_name: &str) -> bool {
        let Some(source) = self.sources.get(local_name) else {
            return local_name == self.model.name;
        };
        let registry = self.model.registry.to_lowercase();
        let is_exact =
            |source: &String| source.rsplit('/').take(2).eq(registry.rsplit('/').take(2));
        match self.sources.values().any(is_exact) {
            true => is_exact(source),
            false => source.rsplit('/').next() == Some(&self.model.name),
        }
    }
}

fn sources(blocks: &[Block]) -> BTreeMap<String, String> {
    let settings = blocks.iter().filter(|block| block.has_ident("terraform"));
    let required = settings.flat_map(|block| block.body.get_blocks("required_providers"));
    let entries = required.flat_map(|block| block.body.attributes());
    let sources = entries.filter_map(|entry| {
        let mut members = entry.value.as_object()?.iter();
        let (_, source) =
            members.find(|(key, _)| key.as_ident().is_some_and(|key| key.as_str() == "source"))?;
        Some((
            entry.key.as_str().to_owned(),
            source.expr().as_str()?.to_lowercase(),
        ))
    });
    sources.into_map()
}

/// `acme` for `acme`, `acme.west` and `"acme.west"`.
fn root_name(expression: &Expression) -> Option<&str> {
    match expression {
        Expression::Variable(name) => Some(name.as_str()),
        Expression::Traversal(path) => root_name(&path.expr),
        Expression::String(text) => text.split('.').next(),
        _ => None,
    }
}
