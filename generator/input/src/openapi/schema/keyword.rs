//! JSON Schema keywords that describe a single schema.

pub(crate) mod bounds;
pub(crate) mod enumeration;
pub(crate) mod members;
pub(crate) mod properties;
mod raw;
pub(crate) mod ref_siblings;
pub(crate) mod relation;
pub(crate) mod required;
pub(crate) mod unchecked;
pub(crate) mod unsatisfiable;
