//! Keeps a write from overwriting or colliding with another, whether this run or someone else sends that one.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which writes of this process must wait for each other? | `lock` |
//! | How do resources that read and write back one object keep each other's changes? | `shared_object` |
//! | Was a conflict caused by an overlapping write to a related object? | `siblings` |
//! | Has someone else changed the object since it was read? | `etag` |

pub(crate) mod etag;
pub(crate) mod lock;
pub(crate) mod shared_object;
pub(crate) mod siblings;
