//! Turns an OpenAPI operation into a request of the model: parameters, headers and pagination.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which requests does a resource have? | `crud`, `further_reads`, `request`; `forms` for the fields of a form body |
//! | Where is the object in each body? | `bodies`, `named_envelopes`, `list_bodies`, `repeated_object` |
//! | Where are its id and its values, if not in the path and the body? | `keys`, `placed_values`, `query_values`; `list_scope` for the path of a list |
//! | Which parameters become attributes, and under which names? | `arguments`, `filters`, `stated_arguments`, `parameter`, `parameter_names` |
//! | Which other parameters does a request get? | `needed_parameters`, `shared_parameters`, `conditional_headers` |
//! | How is a list paginated? | `pagination` |
//! | Which tasks does a write start? | `tasks` |
//! | Does a successful response report an error? | `stated_error` |
//! | What must the import ID have? | `import_id` |

pub mod arguments;
pub mod bodies;
pub mod conditional_headers;
pub mod crud;
pub mod filters;
mod forms;
pub mod further_reads;
pub mod import_id;
pub mod keys;
mod list_bodies;
pub mod list_scope;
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
pub mod stated_error;
pub mod tasks;
