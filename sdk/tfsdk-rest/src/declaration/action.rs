//! The declaration of a Terraform action.

use super::{Attribute, Operation, Wait};
use std::time::Duration;

builder! {
    /// An action: an API operation that users invoke and that has no state.
    #[derive(Clone, Copy, Debug)]
    pub struct Action {
        /// The full type name, with the provider's prefix.
        pub type_name: &'static str,
        /// The arguments.
        pub arguments: &'static [Attribute],
        /// The API operation.
        pub call: Operation,
    }
    defaults {
        /// Pairs of path parameter and attribute, where their names differ.
        pub path_parameters: &'static [(&'static str, &'static str)] = &[] => path_parameters(_),
        /// The jq expressions and error checks, by their places.
        pub expressions: super::Expressions = &[],
        /// The operations that read a task, with their queries and headers.
        pub polls: &'static [Operation] = &[] => polls(_),
        /// Pairs of attribute and the provider argument that supplies its default.
        pub from_provider: &'static [(&'static str, &'static str)] = &[] => from_provider(_),
        /// Asynchronous operations to wait for after the request.
        pub waits: &'static [Wait] = &[] => waits(_),
        /// The default timeout, which users can override in `timeouts`.
        pub limit: Option<Duration> = None,
        /// Response properties to print in Terraform's output, as dotted paths. They must not be secret.
        pub tells: &'static [&'static str] = &[] => tells(_),
        /// Markdown for documentation.
        pub doc: &'static str = "" => doc(_),
        /// The deprecation message.
        pub deprecated: &'static str = "" => deprecated(_),
    }
}

impl Action {
    /// Declares the jq expressions and error checks. Needs the Cargo feature `jq`.
    #[cfg(feature = "jq")]
    pub const fn expressions(mut self, expressions: super::Expressions) -> Self {
        self.expressions = expressions;
        self
    }

    /// Sets the default timeout in seconds.
    pub const fn limit(mut self, seconds: u64) -> Self {
        self.limit = Some(Duration::from_secs(seconds));
        self
    }
}
