//! The rules about who sets a value, the user or the server, and about how it is cleared.
//!
//! | Question | Mapping keys | Module |
//! | --- | --- | --- |
//! | Does a create need the argument? | `required` | `required` |
//! | What does an optional argument hold while it is not configured? | | `unconfigured` |
//! | Which fix follows from that? | `default`, `clear` | `optional_argument`, `server_value` |
//! | Would a default suit other servers, and other times? | | `constant`, `keyword`, `time` |
//! | What do the trials ask about clearing? | | `clearing` |
//! | Does only the server set it? | `computed` | `counters` |
//! | Does an update change it? | `volatile`, `stable` | `volatile`, `stable` |
//!
//! An argument's *initial* value is the one that a new object has if the configuration omits it. `default: server`
//! accepts any such value, and `clear: reset` also asks the server for it again when the argument is removed. With a
//! constant `default`, the plan of a removal shows the value, so that is better where it is safe.

pub mod clearing;
mod constant;
pub mod counters;
pub mod keyword;
mod optional_argument;
pub mod required;
mod server_value;
pub mod stable;
pub mod time;
pub mod unconfigured;
pub mod volatile;
