//! Valid Terraform configurations, for documentation and test cases.
//!
//! A value is built from the validators that it must pass, and left out if none is found: an example that
//! `terraform validate` rejects is worse than none.

pub mod example;
pub mod hcl;
pub mod parents;
pub mod sample;
pub mod usage;
