//! Prints the model as a provider crate's Rust source: statics of `tfsdk-rest`'s builder calls, in rustfmt's layout.
//!
//! `calls`, which is shared with `gen-declared`, chooses the calls. The other modules put them into statics.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How does a call become an expression? | `backend` |
//! | Which statics does a provider have? | `settings`, `beside` |
//! | Which statics does a type have? | `resource`, `data_source`, `action`, `ephemeral`, `attribute` |
//! | How is hand-written code registered? | `hooks`, `custom` |
//! | How does an expression become text? | `expression`, `literal`, `layout` |

#[macro_use]
mod backend;

pub mod action;
pub mod attribute;
pub mod beside;
#[path = "../../../calls/mod.rs"]
pub mod calls;
pub mod custom;
pub mod data_source;
pub mod ephemeral;
pub mod expression;
pub mod hooks;
pub mod layout;
pub mod literal;
pub mod resource;
pub mod settings;
