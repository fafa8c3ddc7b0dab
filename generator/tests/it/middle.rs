//! From document and mapping to model: inference, lowering, the mapping and the model's invariants.

mod collision;
mod mapping;
mod own;
mod schemas;
mod signing;
mod support;
mod traps;
