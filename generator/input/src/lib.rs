//! Reads the two inputs of the generator: OpenAPI documents and the mapping. `yaml_edit` changes the text of a mapping.

pub mod mapping;
pub mod openapi;
pub mod yaml_edit;

use gen_model::{diagnostic, model, naming, source};
