//! Semantic equality for strings and lists that APIs normalise.

mod json;
mod text;
mod timestamp;
mod unordered;

#[cfg(test)]
mod tests;

pub use json::Json;
pub use text::{CaseInsensitive, Trimmed};
pub use timestamp::Timestamp;
pub use unordered::Unordered;
