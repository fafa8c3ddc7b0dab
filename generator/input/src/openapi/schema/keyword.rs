//! JSON Schema keywords that describe a single schema.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which values may a scalar have? | `bounds`, `enumeration` |
//! | What are the numbers of an enum called? | `value_labels` |
//! | Which members does an object or an array have? | `properties`, `members` |
//! | Which properties are required, alone or together? | `required`, `relation` |
//! | What do the keywords beside a `$ref` change? | `ref_siblings` |
//! | Can any value satisfy the schema? | `unsatisfiable` |
//! | What about the keywords that are not interpreted? | `raw`, `unchecked` |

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
pub(crate) mod value_labels;
