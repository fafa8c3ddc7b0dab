//! The hand-written types that a provider serves beside the declared ones.

use crate::client::Client;
use tfsdk::data_source::DataSourceType;
use tfsdk::function::Function;
use tfsdk::resource::ResourceType;

/// Constructs a hand-written resource type.
pub type OwnResource = fn() -> Box<dyn ResourceType<Client>>;

/// Constructs a hand-written data source type.
pub type OwnDataSource = fn() -> Box<dyn DataSourceType<Client>>;

/// Constructs a hand-written function.
pub type OwnFunction = fn() -> Box<dyn Function>;

/// The provider's hand-written resources, data sources and functions.
#[derive(Clone, Copy, Debug)]
pub struct Custom {
    /// Managed resources.
    pub resources: &'static [OwnResource],
    /// Data sources.
    pub data_sources: &'static [OwnDataSource],
    /// Functions.
    pub functions: &'static [OwnFunction],
}

/// An empty [`Custom`].
pub const fn custom() -> Custom {
    Custom {
        resources: &[],
        data_sources: &[],
        functions: &[],
    }
}

impl Custom {
    /// Managed resources.
    pub const fn resources(mut self, all: &'static [OwnResource]) -> Self {
        self.resources = all;
        self
    }

    /// Data sources.
    pub const fn data_sources(mut self, all: &'static [OwnDataSource]) -> Self {
        self.data_sources = all;
        self
    }

    /// Functions.
    pub const fn functions(mut self, all: &'static [OwnFunction]) -> Self {
        self.functions = all;
        self
    }
}
