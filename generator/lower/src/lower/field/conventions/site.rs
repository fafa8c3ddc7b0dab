//! [`Site`] has what the conventions know of an object beside its schemas: where it is, and what
//! the mapping says about its attributes.
//!
//! ```text
//! attributes:                        at the root object:
//!   disk.size: {required: true}      with_entry: disk, structured: disk, entries: disk.size
//!   owner: {from: user}              placed: owner, from_properties: user
//! ```

use super::PathParameters;
use super::targets::Targets;
use std::collections::BTreeSet;

pub struct Site<'a> {
    /// Whether it is the resource's own object, and not a nested one.
    pub is_root: bool,
    /// The noun of the resource.
    pub noun: &'a str,
    pub parameters: &'a PathParameters,
    /// See [`super::noise::collections`].
    pub collections: &'a BTreeSet<String>,
    pub targets: &'a Targets,

    // A resource that keeps Speakeasy's shape has none of these four.
    /// Whether an object that wraps all arguments is flattened.
    pub flattens_wrapper: bool,
    /// Whether the server's values in a schema that requests share with responses are no arguments.
    pub withholds_server_values: bool,
    /// Whether a reference takes only the id or the natural key of its target.
    pub reduces_references: bool,
    /// Whether a value of the server stays readable where an argument would hide it.
    pub shows_server_values: bool,

    /// The attributes that have an entry which turns off the conventions, or contain one that has.
    pub with_entry: Vec<&'a str>,
    /// The addresses of those entries, from this object on.
    pub entries: Vec<&'a str>,
    /// Those addresses whose entries decide how the attribute is read.
    pub read_as_stated: Vec<&'a str>,
    /// The attributes that an entry, a rule or a placeholder such as `{size}` in a body template names.
    pub mentioned: Vec<&'a str>,
    /// Those of them of which the mapping names a member, so that they must stay objects.
    pub structured: Vec<&'a str>,
    /// The attributes that the mapping makes arguments, although their entry turns off no convention.
    pub arguments: Vec<&'a str>,
    /// The attributes whose entry has `from` or `to`.
    pub placed: Vec<&'a str>,
    /// The properties that a `from` names.
    pub from_properties: Vec<&'a str>,
}
