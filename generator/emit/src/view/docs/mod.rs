//! The registry documentation: pages, guides, and the example files that pages show.

pub mod addition;
pub mod custom_page;
mod destroy_note;
pub mod example_files;
mod fence;
pub mod guide;
mod import;
pub mod lead;
mod links;
pub mod listed;
pub mod page;
pub mod prose;
mod provider_block;
mod schema;
mod timeouts;
mod wait_note;
