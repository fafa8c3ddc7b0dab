//! Reads the two inputs of the generator: OpenAPI documents and the mapping.

pub mod mapping;
pub mod openapi;

use gen_model::{diagnostic, model, naming, source};
