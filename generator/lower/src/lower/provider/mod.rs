//! The provider block: endpoint, authentication, connection and shared path parameters.

pub mod authentication;
pub mod block;
pub mod connection;
pub mod credential_parameters;
pub mod default_values;
pub mod extensions;
pub mod name;
pub mod name_origin;
pub mod optional_scopes;
pub mod path_defaults;
pub mod server;
pub mod server_choice;

/// The names that every provider block has, or that Terraform reserves.
const RESERVED: [&str; 3] = ["alias", "endpoint", "version"];
