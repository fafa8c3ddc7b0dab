//! The parts of a mapping that have a digest in the lock. Locks store their names, so those may not change.

use crate::mapping::keys::{BlockKey, ResourceKey};

#[derive(Clone, Copy)]
pub enum Line {
    /// A key of the type's entry.
    Key(ResourceKey),
    /// The mapping's `ignore` matches the delete.
    IgnoredDelete,
    DefaultDataSources,
    /// The rules that remove or rename an attribute.
    Rules,
    Extensions,
    /// A list of operations under a key such as `read`.
    FurtherReads,
    /// All body templates of the entry.
    Templates,
    DefaultOrder,
    ServerDefaults,
    DefaultTimeouts,
    DefaultUnwrap,
    /// The mapping's top-level `parameters`, and the provider's query parameters and headers.
    SharedParameters,
    ProviderParameters,
}

impl Line {
    pub fn name(self) -> &'static str {
        match self {
            Self::Key(key) => key.name(),
            Self::IgnoredDelete => "ignore",
            Self::DefaultDataSources => "defaults.data_sources",
            Self::Rules => "rules",
            Self::Extensions => "extensions",
            Self::FurtherReads => "further reads",
            Self::Templates => "templates",
            Self::DefaultOrder => "defaults.order",
            Self::ServerDefaults => "defaults.server_defaults",
            Self::DefaultTimeouts => "defaults.timeouts",
            Self::DefaultUnwrap => "defaults.unwrap",
            Self::SharedParameters => "shared parameters",
            Self::ProviderParameters => "provider.parameters",
        }
    }
}

impl From<ResourceKey> for Line {
    fn from(key: ResourceKey) -> Self {
        Self::Key(key)
    }
}
