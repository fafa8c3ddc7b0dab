//! The rules about how responses return an argument's value.
//!
//! | Question | Mapping keys | Module |
//! | --- | --- | --- |
//! | In which property? | `from`, `to`, `read: always` | `location` |
//! | In none at all? | `read: never` | `unreturned` |
//! | With which type? | `type` | `types` |
//! | As another constant, such as `1` for `true`? | `from.as` | `wire_forms` |
//! | Reordered, respelled or masked? | `order`, `equal`, `sensitive` | `equality` |
//! | Rewritten by a rule, such as a suffix? | `equal: similar` | `similar` |
//! | Beside members that the server adds? | An overlay action | `server_members` |
//! | How do data sources get an undocumented property? | `undocumented` | `declaration` |

pub mod declaration;
pub mod equality;
pub mod location;
pub mod server_members;
pub mod similar;
pub mod types;
mod unreturned;
pub mod wire_forms;
