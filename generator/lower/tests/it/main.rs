//! Tests of lowering that need no other crate to be rebuilt.

mod candidates;
mod cases;
mod first_documents;
mod growth;
mod guesses;
mod harm;
mod layers;
mod local_lines;
mod rules;
mod surface;
mod syntax;

use gen_model::model;
