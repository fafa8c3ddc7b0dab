//! The rules about updates.
//!
//! | Question | Mapping keys | Module |
//! | --- | --- | --- |
//! | Which body and headers does the update need? | `update.body`, `update.mask`, `etag` | `dialect` |
//! | Does another operation store or clear an argument? | `update.call`, `then` | `operations` |
//! | Which arguments can only a create set? | `replace` | `replace` |

pub mod dialect;
pub mod operations;
pub mod replace;
