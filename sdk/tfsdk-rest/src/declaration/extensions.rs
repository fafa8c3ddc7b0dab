//! Additions to a provider's declaration.

use super::Layout;

/// Optional features of a provider, which [`serve_extended`](crate::serve_extended) adds to its declaration.
///
/// The fields of [`Provider`](super::Provider) are public, so adding one would break existing code. New features
/// are declared here instead.
#[derive(Clone, Copy, Debug, Default)]
pub struct Extensions {
    pub(crate) layouts: &'static [&'static Layout],
}

impl Extensions {
    /// No extensions.
    pub const fn new() -> Self {
        Self { layouts: &[] }
    }

    /// Sets the layouts of the resources that have one.
    pub const fn layouts(mut self, layouts: &'static [&'static Layout]) -> Self {
        self.layouts = layouts;
        self
    }

    pub(crate) fn layout(&self, type_name: &str) -> Option<&'static Layout> {
        let mut layouts = self.layouts.iter().copied();
        layouts.find(|layout| layout.type_name == type_name)
    }
}
