//! [`NameOrigin`]: what a provider is named after if neither the user nor the lock has named it.

use super::name;
use crate::model::Provider;
use crate::naming;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameOrigin {
    /// The product in the title.
    Title,
    /// The vendor in a host, because the title only describes the API.
    Host,
    /// The document's file or folder, because the document names no product.
    File,
    /// A title that names no product, such as "My App" or "FastAPI".
    Placeholder,
}

impl NameOrigin {
    /// `fallback` is the name of the document's file or folder.
    pub fn of(provider: &Provider, fallback: &str) -> Self {
        let is_in_title = name::is_in_title(&provider.name, &provider.title);
        if is_in_title && name::is_placeholder(&provider.title) {
            Self::Placeholder
        } else if is_in_title {
            Self::Title
        } else if naming::provider(fallback) == provider.name {
            Self::File
        } else {
            Self::Host
        }
    }

    /// Whether the name is only a stand-in, which the user should replace.
    pub fn is_fallback(self) -> bool {
        matches!(self, Self::File | Self::Placeholder)
    }
}
