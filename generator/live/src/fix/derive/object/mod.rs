//! The rules about the object as a whole.
//!
//! | Question | Mapping keys | Module |
//! | --- | --- | --- |
//! | Where in a body is the object? | `unwrap`, `wrap` | `envelopes` |
//! | Where does its id come from? | `id`, `find`, `computed` | `id` |
//! | Which values single it out in a list? | `find.where` | `find` |
//! | How is its list read? | `list` | `list` |
//! | Can the list replace its read? | `refresh` | `refresh` |
//! | Which query returns all its properties? | `query` | `selection` |
//! | When has a write finished? | `wait`, `consistency` | `waits` |
//! | How does a read show that it is deleted? | `gone`, `soft_delete` | `gone`, `soft_delete` |

pub mod envelopes;
pub mod find;
pub mod gone;
pub mod id;
pub mod list;
pub mod refresh;
pub mod selection;
pub mod soft_delete;
pub mod waits;
