//! Resolves what the mapping names in the document: operations and response properties. Every mapping key parses its
//! paths with `source::property_path`, and its requests with `stated_path` and `body::template`.

pub mod lookup;
pub mod methods;
pub mod operation_index;
pub mod response_property;
pub mod stated_path;
