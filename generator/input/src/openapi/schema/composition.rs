//! Schemas composed of others: `allOf`, `oneOf`, `anyOf`, discriminators and conditionals.

pub(crate) mod all_of;
pub(crate) mod conditional;
mod discriminator;
pub(crate) mod inheritance;
mod merged_variants;
mod nested_union;
mod second_union;
pub(crate) mod union;
