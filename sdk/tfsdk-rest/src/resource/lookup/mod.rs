//! Looks for an object by its id or by its values, where one plain read does not settle whether it exists. For example,
//! `GET /drinks/7` returns 404, but `GET /drinks` still lists drink 7.
//!
//! A parameter called `known` is a state or a plan that has the id or the values to look for. An operation's `among`
//! pairs the properties of listed objects with the attributes that they must equal.
//!
//! | Question | Module |
//! | --- | --- |
//! | Is this id in use, or does the API return a placeholder for any id? | `occupant` |
//! | Which of several possible ids reads the expected object? | `candidates` |
//! | Does the resource's list contain this object, or objects like it? | `in_list` |
//! | Which one element of a list has these values, such as `name = "Tea"`? | `find` |

pub(crate) mod candidates;
pub(crate) mod find;
pub(crate) mod in_list;
pub(crate) mod occupant;
