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

/// An ephemeral resource, such as a session or token that lasts for one run.
#[derive(Clone, Copy, Debug)]
pub struct Ephemeral {
    /// The full type name, with the provider's prefix.
    pub type_name: &'static str,
    /// The arguments and the attributes that `open` returns.
    pub attributes: &'static [Attribute],
    /// The operation that opens it.
    pub open: Operation,
    /// The operation that renews it.
    pub renew: Option<Operation>,
    /// The operation that closes it.
    pub close: Option<Operation>,
    /// Pairs of path parameter and attribute, where their names differ.
    pub path_parameters: &'static [(&'static str, &'static str)],
    /// The jq expressions and error checks, by their places.
    pub expressions: super::Expressions,
    /// Pairs of attribute and the provider argument that supplies its default.
    pub from_provider: &'static [(&'static str, &'static str)],
    /// The attribute that holds its expiry.
    pub expires: Option<Expires>,
    /// Markdown for documentation.
    pub doc: &'static str,
    /// The deprecation message.
    pub deprecated: &'static str,
}

impl Ephemeral {
    /// An ephemeral resource that `open` obtains.
    pub const fn new(
        type_name: &'static str,
        attributes: &'static [Attribute],
        open: Operation,
    ) -> Self {
        Self {
            type_name,
            attributes,
            open,
            renew: None,
            close: None,
            path_parameters: &[],
            expressions: &[],
            from_provider: &[],
            expires: None,
            doc: "",
            deprecated: "",
        }
    }

    /// Sets the operation that renews it.
    pub const fn renew(mut self, operation: Operation) -> Self {
        self.renew = Some(operation);
        self
    }

    /// Sets the operation that closes it.
    pub const fn close(mut self, operation: Operation) -> Self {
        self.close = Some(operation);
        self
    }

    /// Maps path parameters to attributes with different names.
    pub const fn path_parameters(
        mut self,
        parameters: &'static [(&'static str, &'static str)],
    ) -> Self {
        self.path_parameters = parameters;
        self
    }

    /// Declares the jq expressions and error checks. Needs the Cargo feature `jq`.
    #[cfg(feature = "jq")]
    pub const fn expressions(mut self, expressions: super::Expressions) -> Self {
        self.expressions = expressions;
        self
    }

    /// Maps attributes to the provider arguments that supply their defaults.
    pub const fn from_provider(
        mut self,
        attributes: &'static [(&'static str, &'static str)],
    ) -> Self {
        self.from_provider = attributes;
        self
    }

    /// The attribute that holds its expiry.
    pub const fn expires(mut self, expires: Expires) -> Self {
        self.expires = Some(expires);
        self
    }

    /// Markdown for documentation.
    pub const fn doc(mut self, doc: &'static str) -> Self {
        self.doc = doc;
        self
    }

    /// The deprecation message.
    pub const fn deprecated(mut self, why: &'static str) -> Self {
        self.deprecated = why;
        self
    }
}
