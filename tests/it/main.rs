//! One binary for all tests that span crates. A folder is a subject, and `tests/README.md` says where a test goes.
//!
//! A module such as `slow` gives its tests their tier. With `#[path = ""]`, their files stay in the subject's folder.

mod generation;
mod language;
mod mock;
mod project;
mod random;
mod real_servers;
mod runtime;

/// These start `gen` thousands of times, or build further programs.
#[path = ""]
mod slow {
    pub(crate) mod commands;
    pub(crate) mod live;
    pub(crate) mod publishing;
    pub(crate) mod upgrades;
}

#[path = ""]
mod corpus {
    mod real_documents;
}

use slow::{commands, live, publishing, upgrades};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
