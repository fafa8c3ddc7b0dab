//! Terraform values as their attributes declare them: access, decoding from JSON, equality and secrets. Pure.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where is a value? | `address` in a Terraform value; `pointer` and `selection` in JSON; `places` in both, at any depth; `plan_order` for an element of a set |
//! | How does a response become a value? | `decode`; `variant` for alternative schemas; `computed` for data sources; `undocumented` for the properties that no attribute covers |
//! | What if the API has another shape than Terraform? | `projection`, `entries`, `wire_form` |
//! | Where else do values come from? | `defaults`; `parse` for an import ID or the environment; `sample` for tracing attributes through a request |
//! | Are two values the same? | `equality`, `format` and `canonical_form` as declared; `changes` in a plan; `respelling` for a string that the server has rewritten; `pairing` for the elements of two lists |
//! | Has the server derived a value from an argument? | `followers`; `aliases` for two names of one setting |
//! | What may be shown or stored? | `secrets`, `digest`, `plain_text`; `withheld` for the value of a write-only twin |
//! | How is JSON without a declared type handled? | `untyped` encodes it, `embedded` finds documents in strings, and `time` parses times and durations |

mod address;
pub(crate) mod aliases;
pub(crate) mod canonical_form;
pub(crate) mod changes;
mod computed;
pub(crate) mod decode;
mod defaults;
pub(crate) mod digest;
pub(crate) mod embedded;
pub(crate) mod entries;
pub(crate) mod equality;
pub(crate) mod followers;
pub(crate) mod format;
pub(crate) mod pairing;
mod parse;
pub(crate) mod places;
pub(crate) mod plain_text;
mod plan_order;
pub(crate) mod pointer;
pub(crate) mod projection;
mod respelling;
pub(crate) mod sample;
pub(crate) mod secrets;
pub(crate) mod selection;
pub(crate) mod time;
pub(crate) mod undocumented;
pub(crate) mod untyped;
pub(crate) mod variant;
pub(crate) mod wire_form;
pub(crate) mod withheld;

pub(crate) use address::{
    at, collection, declared, elements, fill, look_up, member, nothing, planned_at, put, put_into,
};
pub(crate) use changes::changed;
pub(crate) use computed::computed_object;
pub(crate) use decode::{
    Misfit, Weight, decode_exactly, decode_quietly, from_text, value as decode_value,
};
pub(crate) use defaults::{configured, literal_value, with_defaults};
pub(crate) use equality::{
    View, canonical, canonical_for, enum_members, equal, equal_for, identifying, is_empty,
    is_empty_for, is_zero, is_zero_for, is_zero_in_api, of_elements,
};
pub(crate) use pairing::{pair, resembles};
pub(crate) use parse::{of_kind, typed};
pub(crate) use plan_order::plan_order;
pub(crate) use respelling::Resemblance;
pub(crate) use secrets::holds_secrets;
pub(crate) use variant::chosen;
