//! Looks up the model's references for pages and examples.

use crate::model::{Attribute, Provider};
use parents::Target;

pub use crate::model::reference::{
    has_reference_shape, is_collapsed, is_id, is_in_path, may_refer_when_nested,
};

pub mod parents {
    pub use crate::model::reference::{Parents, Prefix, Subject, Target};
}

/// Where an attribute is.
#[derive(Clone, Copy)]
pub struct Site<'a> {
    /// The dotted address of its object; empty for the type itself.
    pub object: &'a str,
    pub name: &'a str,
    pub has_sibling: &'a dyn Fn(&str) -> bool,
}

pub struct References<'a> {
    provider: &'a Provider,
}

impl<'a> References<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        Self { provider }
    }

    /// The target of the attribute at `site` in the type `owner`.
    pub fn target(&self, owner: &str, site: Site<'_>, _: &Attribute) -> Option<Target<'a>> {
        let address = format!("{}.{}", site.object, site.name);
        let address = address.trim_start_matches('.');
        Some(self.provider.reference(owner, address)?.target())
    }
}
