//! From a document to a model, its diagnostics and a crate.

pub(crate) mod cases;
mod diagnostics;
pub(crate) mod examples;
mod extending;
pub(crate) mod golden;
mod hostile_crate;
pub(crate) mod inference;
pub(crate) mod model;
mod names;
pub(crate) mod operations;
mod vocabulary;
