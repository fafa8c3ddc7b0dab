//! The declaration of an ephemeral resource, such as a session or token for one run.

use super::{Attribute, Operation};

/// The attribute that holds the expiry of an ephemeral resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expires {
    /// The attribute holds a timestamp or Unix time in seconds.
    At(&'static str),
    /// The attribute holds the remaining seconds.
    In(&'static str),
}

/// The attribute holds the expiry time as RFC 3339, an HTTP date or Unix time in seconds.
pub const fn expires_at(attribute: &'static str) -> Expires {
    Expires::At(attribute)
}

/// The attribute holds the number of seconds until expiry.
pub const fn expires_in(attribute: &'static str) -> Expires {
    Expires::In(attribute)
}

builder! {
    /// An ephemeral resource, such as a session or token that lasts for one run.
    #[derive(Clone, Copy, Debug)]
    pub struct Ephemeral {
        /// The full type name, with the provider's prefix.
        pub type_name: &'static str,
        /// The arguments and the attributes that `open` returns.
        pub attributes: &'static [Attribute],
        /// The operation that opens it.
        pub open: Operation,
    }
    defaults {
        /// The operation that renews it.
        pub renew: Option<Operation> = None => renew(Some(Operation)),
        /// The operation that closes it.
        pub close: Option<Operation> = None => close(Some(Operation)),
        /// Pairs of path parameter and attribute, where their names differ.
        pub path_parameters: &'static [(&'static str, &'static str)] = &[] => path_parameters(_),
        /// The jq expressions and error checks, by their places.
        pub expressions: super::Expressions = &[],
        /// Pairs of attribute and the provider argument that supplies its default.
        pub from_provider: &'static [(&'static str, &'static str)] = &[] => from_provider(_),
        /// The attribute that holds its expiry.
        pub expires: Option<Expires> = None => expires(Some(Expires)),
        /// Markdown for documentation.
        pub doc: &'static str = "" => doc(_),
        /// The deprecation message.
        pub deprecated: &'static str = "" => deprecated(_),
    }
}

impl Ephemeral {
    /// Declares the jq expressions and error checks. Needs the Cargo feature `jq`.
    #[cfg(feature = "jq")]
    pub const fn expressions(mut self, expressions: super::Expressions) -> Self {
        self.expressions = expressions;
        self
    }
}
