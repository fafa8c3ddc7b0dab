//! What a single schema implies: validators, formats, valid values and descriptions.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which values are valid? | `validators`, `pattern`, `formats`, `relations`, `values` |
//! | Which value serves as an example? | `minimal_example`, `suggested` |
//! | Which text describes it? | `description`, `shared_descriptions` |

pub mod description;
pub mod formats;
pub mod minimal_example;
pub mod pattern;
pub mod relations;
pub mod shared_descriptions;
pub mod suggested;
pub mod validators;
pub mod values;
