//! Looks for an object by its id or by its values, where one plain read does not settle whether it exists.
//!
//! | Question | Module |
//! | --- | --- |
//! | Is this id in use, or does the API return a placeholder for any id? | `occupant` |
//! | Does the resource's list contain this object, or objects like it? | `in_list` |
//! | Which one element of a list has these values, such as `name = "Tea"`? | `find` |

pub(crate) mod find;
pub(crate) mod in_list;
pub(crate) mod occupant;
