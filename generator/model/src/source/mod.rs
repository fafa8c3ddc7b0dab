//! Reads input files (YAML or JSON) into trees with exact numbers, and maps each node back to its line and column for
//! diagnostics. It also writes YAML.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How does a file become a tree? | `read`, `parse`, `tree` |
//! | Which files and URLs are refused? | `limits`, `file_type`, `remote` |
//! | How is a node addressed? | `pointer`, `property_path`, `glob` |
//! | Where is it in the text? | `locate` |
//! | How does a tree become a model? | `typed` |
//! | How is a large lock read in part? | `canonical`, `peek` |
//! | How is YAML written? | `yaml`, `quote`, `visible` |

pub mod canonical;
mod file_type;
pub mod glob;
mod limits;
mod locate;
mod parse;
mod peek;
mod pointer;
pub mod property_path;
pub mod quote;
mod read;
pub mod remote;
mod tree;
mod typed;
mod visible;
mod yaml;

#[cfg(test)]
mod tests;

pub use file_type::FileType;
pub use locate::Place;
pub use peek::{has_line, top_level_value};
pub use pointer::{Pointer, percent_decoded};
pub use read::bytes::{STDIN, stream_name};
pub use read::within::normal;
pub use read::{SourceFile, Sources, read_text};
pub use remote::{Destination, destination};
pub use tree::{Text, Tree};
pub use typed::typed;
pub use visible::{is_invisible, visible_json};

use serde::Serialize;

/// The position of a node: a file, and a JSON Pointer into it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
pub struct Position {
    /// The number of the file in [`Sources`].
    pub file: usize,
    pub pointer: Pointer,
}

impl Position {
    /// The member or element `segment` of this node.
    pub fn child(&self, segment: &str) -> Self {
        Self {
            file: self.file,
            pointer: self.pointer.child(segment),
        }
    }

    pub fn root(file: usize) -> Self {
        Self {
            file,
            pointer: Pointer::root(),
        }
    }
}

/// `value` as YAML text. An enum with a value is a map with one key, as it is in JSON.
pub fn to_yaml<T: Serialize>(value: &T) -> Result<String, String> {
    let mut text = String::new();
    write_yaml(value, &mut text)?;
    Ok(text)
}

/// Like [`to_yaml`], but appends to `text`, which must end with a line break.
pub fn write_yaml<T: Serialize>(value: &T, text: &mut String) -> Result<(), String> {
    yaml::write(value, text).map_err(|error| error.to_string())
}

/// A value from YAML text as [`to_yaml`] writes it.
pub fn from_yaml<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, String> {
    let deserializer = serde_yaml::Deserializer::from_str(text);
    serde_yaml::with::singleton_map_recursive::deserialize(deserializer)
        .map_err(|error| error.to_string())
}
