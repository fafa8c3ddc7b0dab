//! Valid Terraform configurations, for documentation and test cases.
//!
//! A value is built from the validators that it must pass, and left out if none is found: an example that
//! `terraform validate` rejects is worse than none. Test cases use these `sample`s as they are; for pages, `usage` replaces
//! them by references, literals that suit their names, a `stand_in` where none does, and variables for secrets and ids.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What is the smallest valid value? | `sample` |
//! | Which values satisfy the rules between arguments? | `constraints` |
//! | Which arguments and resources does a page's example have? | `usage`, `choice`, `variant` |
//! | Which values does it give them? | `literals`, `described`, `stand_in`, `variables` |
//! | How is it printed? | `example`, `hcl` |

mod choice;
pub mod constraints;
mod described;
pub mod example;
pub mod hcl;
pub mod literals;
pub mod sample;
mod stand_in;
pub mod usage;
mod variables;
mod variant;
