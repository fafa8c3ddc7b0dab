//! Recognises what the document has only spelled otherwise since the previous model (the lock).
//!
//! No request shows the name of a path parameter, so `paths` gives the document the locked names before inference runs.
//! Requests and responses do show other names, so `wire` gives the lock the document's. Neither happens where `meaning`
//! finds that the new name asks for another value; `other_keys` then stops the run.

mod meaning;
pub mod other_keys;
pub mod paths;
pub mod wire;
