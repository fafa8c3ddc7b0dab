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

builder! {
    /// The provider's hand-written resources, data sources and functions.
    #[derive(Clone, Copy, Debug)]
    pub struct Custom {}
    defaults {
        /// Managed resources.
        pub resources: &'static [OwnResource] = &[] => resources(_),
        /// Data sources.
        pub data_sources: &'static [OwnDataSource] = &[] => data_sources(_),
        /// Functions.
        pub functions: &'static [OwnFunction] = &[] => functions(_),
    }
}

/// An empty [`Custom`].
pub const fn custom() -> Custom {
    Custom::new()
}
