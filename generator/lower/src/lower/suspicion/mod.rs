//! Hides the values of a finished type that may be secrets, unless the mapping says otherwise.
//!
//! ```text
//! pin: string                  hidden by its name
//! env_vars: [{name, value}]    `value` is hidden by its place
//! access_key: string           hidden, although it may only be an identifier
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Does its name, description or example suggest a secret? | `wording` |
//! | Is it a private key or a signed token? | `key_material` |
//! | Does it let its holder join or log in? | `admission` |
//! | Does its place often hold a secret? | `free_values` |
//! | Does it repeat a hidden argument? | `copies` |
//! | Which of those are hidden? | `hiding` |
//! | Does a server's value have the form of a secret? | `secret_text`, `credential` |

mod admission;
mod copies;
pub mod credential;
mod free_values;
mod hiding;
mod key_material;
pub mod secret_text;
mod wording;

use admission::as_admission;
use free_values::by_place;
pub use hiding::{hide_in_data_source, hide_in_invocations, hide_in_resource, show_keys};
use key_material::as_key_material;

use crate::lexicon::secrets;
use crate::lower::decided::{self, Aspect};
use crate::lower::field::secrets::may_hold_secret;
use crate::model::{Attribute, AttributeMap, Presence, Validator};

/// An attribute with what is around it.
#[derive(Clone, Copy)]
pub struct Place<'a> {
    pub name: &'a str,
    pub attribute: &'a Attribute,
    pub siblings: &'a AttributeMap,
    /// The name of the attribute around it, or else of the type.
    pub owner: &'a str,
    pub is_nested: bool,
    /// Whether only the server sets it. A data source's attribute is judged by that of its resource.
    pub is_generated: bool,
    /// The names of the API's types, without the provider's prefix.
    pub types: &'a [&'a str],
}

/// Why a value may be a secret.
#[derive(Clone, Copy)]
pub struct Suspicion {
    /// A clause, such as "its name is that of key material".
    pub evidence: &'static str,
}

impl Suspicion {
    fn new(evidence: &'static str) -> Self {
        Self { evidence }
    }
}

/// Whether plans show the value, and the mapping has not decided that.
pub fn is_open(attribute: &Attribute) -> bool {
    let is_hidden = attribute.sensitive || attribute.write_only;
    !is_hidden
        && attribute.presence != Presence::Constant
        && !decided::on_attribute(attribute, Aspect::Sensitivity)
}

fn is_enum(attribute: &Attribute) -> bool {
    let mut validators = attribute.validators.iter();
    validators.any(|validator| matches!(validator, Validator::OneOf(_)))
}

fn can_hold_secret(name: &str, attribute: &Attribute) -> bool {
    may_hold_secret(&attribute.kind)
        && !is_enum(attribute)
        && !secrets::is_denied(name, &attribute.description)
}
