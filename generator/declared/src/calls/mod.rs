//! Translates the model into calls of `tfsdk-rest`'s builders.
//!
//! This folder is compiled twice, each time with another `backend` beside it. `gen-declared` makes the calls, which gives
//! a package its declaration. `gen-emit` prints them, which gives a crate its source. So the two cannot disagree, and the
//! compiler checks every call that can be printed.
//!
//! ```text
//! let mut built = call!(get(text(&operation.path)));      // get("/pets")
//! set_nonempty!(built.unwraps(text(&operation.unwraps))); //     .unwraps("/data")
//! set_if!(operation.anonymous, built.anonymous());        //     .anonymous()
//! ```
//!
//! The backend has `call!` for a function, variant or constant of the declaration, `set!` for a method, and the functions
//! that make their arguments: `text`, `source_code`, `digits`, `slice` and `reference`. Whatever a crate holds in a static
//! of its own, such as nested attributes and hooks, is a parameter here.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is the provider block declared? | `provider`, `authentication` |
//! | How is a type declared, with its attributes? | `resource`, `stateless`, `attribute` |
//! | How is a resource bound to its requests? | `binding`, `operation`, `waiting` |

/// Calls the method if the condition holds.
macro_rules! set_if {
    ($condition:expr, $($call:tt)+) => {
        if $condition {
            set!($($call)+);
        }
    };
}

/// Calls the method with the value of an `Option`, if it has one.
macro_rules! set_some {
    ($built:ident.$method:ident($option:expr $(,)?)) => {
        if let Some(value) = $option {
            set!($built.$method(value));
        }
    };
}

/// Calls the method unless its text or slice is empty.
macro_rules! set_nonempty {
    ($built:ident.$method:ident($value:expr $(,)?)) => {{
        let value = $value;
        set_if!(!value.is_empty(), $built.$method(value));
    }};
}

/// Converts an enum of the model to the declaration's enum with the same variants.
macro_rules! same_variant {
    ($value:expr, $from:ident => $to:ident: $($variant:ident)+) => {
        match $value { $(model::$from::$variant => call!($to::$variant),)+ }
    };
}

pub mod attribute;
mod authentication;
pub mod binding;
mod operation;
pub mod provider;
pub mod resource;
pub mod stateless;
mod waiting;

use super::backend::{
    Reference, Slice, SourceCode, Text, declared, digits, reference, slice, source_code, text,
};
use std::collections::BTreeMap;

fn texts(values: &[String]) -> Slice<Text> {
    slice(values.iter().map(|value| text(value)))
}

fn pairs(map: &BTreeMap<String, String>) -> Slice<(Text, Text)> {
    slice(map.iter().map(|(key, value)| (text(key), text(value))))
}
