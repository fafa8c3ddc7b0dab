//! What a single schema implies: validators, formats, valid values and descriptions.

pub mod description;
pub mod formats;
pub mod minimal_example;
pub mod pattern;
pub mod relations;
pub mod suggested;
pub mod validators;
pub mod values;
