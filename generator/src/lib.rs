//! Turns an OpenAPI document, and a mapping file if there is one, into a Terraform provider.
//!
//! The stages are crates of their own, re-exported here: `gen-model` ▸ `gen-input` ▸ `gen-lower` ▸ `gen-emit`.
//! This crate adds the commands.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which commands are there? | `cli` |
//! | How does `gen init` draft a mapping? | `draft` |
//! | How does `gen import` write configuration for existing objects? | `adopt` |
//! | What does `gen test` run? | `lifecycle`, `examples` |
//! | What does the mock learn from the model? | `mock_steps`, `mock_resources`, `mock_moves`, `mock_waivers` |
//! | How is another provider's schema compared with ours? | `provider_schema` |
//! | How is a document fetched by its URL? | `remote` |
//! | How does a crate get its copy of the SDK? | `vendor` |
//! | Which program is installed with `gen`? | `runtime_main` |

pub mod adopt;
pub mod cli;
pub mod draft;
mod examples;
pub mod lifecycle;
pub mod mock_moves;
pub mod mock_resources;
mod mock_steps;
mod mock_waivers;
mod provider_schema;
mod remote;
mod vendor;

pub use gen_emit::{files, generate, render, view};
pub use gen_input::{mapping, openapi};
pub use gen_lower::{
    Inputs, analyse, check, evolve, infer, load, lower, replay, report, understand,
    understand_reviewed,
};
pub use gen_model::{diagnostic, model, naming};

/// A model as the declaration that its crate has, without a compiler.
pub mod declared {
    pub use gen_declared::{beside, flat_provider, hand_written, hooked_provider, provider};
    pub use gen_runtime::model_file;
}

/// Input files and URLs: their text, the tree in it, and the location of each node.
pub mod source {
    pub use crate::remote::{Limits, Remote};
    pub use gen_model::source::*;
}

fn runtime() -> std::io::Result<tokio::runtime::Runtime> {
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
}
