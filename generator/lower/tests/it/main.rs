//! Tests of lowering that need no other crate to be rebuilt.

mod candidates;
mod cases;
mod first_documents;
mod guesses;
mod harm;
mod layers;
mod rules;
mod surface;
mod syntax;

#[path = ""]
mod slow {
    pub mod growth;
    mod local_lines;
}

use gen_model::model;
