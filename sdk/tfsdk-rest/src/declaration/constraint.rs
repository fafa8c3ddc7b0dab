//! A rule between arguments, which a configuration must satisfy.

builder! {
    /// A jq condition on a resource's arguments, with the error for a configuration that breaks it. Needs the Cargo feature
    /// `jq`.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct Constraint {
        /// The expression.
        pub jq: &'static str,
        /// The error's detail.
        pub message: &'static str,
    }
    defaults {
        /// The address of the attribute whose value is the input, or each of its elements. Empty for all arguments.
        pub of: &'static str = "" => of(_),
        /// The address in the input at which the error points. Empty for the input itself.
        pub at: &'static str = "" => at(_),
    }
}

/// Requires that `jq` is true for all arguments.
pub const fn constraint(jq: &'static str, message: &'static str) -> Constraint {
    Constraint::new(jq, message)
}
