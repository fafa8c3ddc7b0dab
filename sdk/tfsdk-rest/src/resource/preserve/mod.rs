//! Keeps a write from changing what its plan does not change: reads the object first, and sends values back or omits them.
//!
//! | Question | Module |
//! | --- | --- |
//! | Must the object be read before the write, and what have others changed in it? | `read_first` |
//! | What is known of the object just before the writes? | `before` |
//! | Which properties that Terraform does not manage must a `PUT` send back? | `unmanaged` |
//! | Which other settings must a request send that replaces a sub-object? | `sub_objects` |
//! | Which unchanged values can the request leave out? | `unchanged` |

pub(crate) mod before;
pub(crate) mod read_first;
pub(crate) mod sub_objects;
pub(crate) mod unchanged;
pub(crate) mod unmanaged;
