//! Tests of lowering that need no other crate to be rebuilt.

mod cases;
mod layers;
mod surface;

use gen_model::model;
