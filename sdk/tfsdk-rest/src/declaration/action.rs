//! The declaration of a Terraform action.

use super::{Attribute, Operation, Wait};
use std::time::Duration;

/// An action: an API operation that users invoke and that has no state.
#[derive(Clone, Copy, Debug)]
pub struct Action {
    /// The full type name, with the provider's prefix.
    pub type_name: &'static str,
    /// The arguments.
    pub arguments: &'static [Attribute],
    /// The API operation.
    pub call: Operation,
    /// Pairs of path parameter and attribute, where their names differ.
    pub path_parameters: &'static [(&'static str, &'static str)],
    /// The jq expressions and error checks, by their places.
    pub expressions: super::Expressions,
    /// The operations that read a task, with their queries and headers.
    pub polls: &'static [Operation],
    /// Pairs of attribute and the provider argument that supplies its default.
    pub from_provider: &'static [(&'static str, &'static str)],
    /// Asynchronous operations to wait for after the request.
    pub waits: &'static [Wait],
    /// The default timeout, which users can override in `timeouts`.
    pub limit: Option<Duration>,
    /// Response properties to print in Terraform's output. They must not be secret.
    pub tells: &'static [&'static str],
    /// Markdown for documentation.
    pub doc: &'static str,
    /// The deprecation message.
    pub deprecated: &'static str,
}

impl Action {
    /// Declares an action that invokes `call`.
    pub const fn new(
        type_name: &'static str,
        arguments: &'static [Attribute],
        call: Operation,
    ) -> Self {
        Self {
            type_name,
            arguments,
            call,
            path_parameters: &[],
            expressions: &[],
            polls: &[],
            from_provider: &[],
            waits: &[],
            limit: None,
            tells: &[],
            doc: "",
            deprecated: "",
        }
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

    /// Declares the query and the headers of the operations that read a task.
    pub const fn polls(mut self, reads: &'static [Operation]) -> Self {
        self.polls = reads;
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

    /// Asynchronous operations to wait for after the request.
    pub const fn waits(mut self, waits: &'static [Wait]) -> Self {
        self.waits = waits;
        self
    }

    /// Sets the default timeout in seconds.
    pub const fn limit(mut self, seconds: u64) -> Self {
        self.limit = Some(Duration::from_secs(seconds));
        self
    }

    /// Prints these response properties, given as dotted paths, in Terraform's output.
    pub const fn tells(mut self, places: &'static [&'static str]) -> Self {
        self.tells = places;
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
