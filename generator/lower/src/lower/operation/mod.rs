//! Turns an OpenAPI operation into a request of the model: parameters, headers and pagination.

pub mod arguments;
pub mod bodies;
pub mod conditional_headers;
pub mod crud;
pub mod filters;
pub mod further_reads;
pub mod import_id;
pub mod keys;
mod list_bodies;
pub mod named_envelopes;
pub mod needed_parameters;
pub mod pagination;
pub mod parameter;
pub mod parameter_names;
pub mod placed_values;
pub mod query_values;
pub mod repeated_object;
pub mod request;
pub mod shared_parameters;
pub mod stated_arguments;
pub mod tasks;
