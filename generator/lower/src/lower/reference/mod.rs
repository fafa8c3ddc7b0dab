//! Resolves what the mapping names in the document: operations and response properties.

pub mod lookup;
pub mod methods;
pub mod operation_index;
pub mod response_property;
pub mod stated_path;
