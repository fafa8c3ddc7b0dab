//! A rule between arguments, which a configuration must satisfy.

/// A jq condition on a resource's arguments, with the error for a configuration that breaks it. Needs the Cargo feature
/// `jq`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Constraint {
    /// The address of the attribute whose value is the input, or each of its elements. Empty for all arguments.
    pub of: &'static str,
    /// The expression.
    pub jq: &'static str,
    /// The error's detail.
    pub message: &'static str,
    /// The address in the input at which the error points. Empty for the input itself.
    pub at: &'static str,
}

/// Requires that `jq` is true for all arguments.
pub const fn constraint(jq: &'static str, message: &'static str) -> Constraint {
    Constraint {
        of: "",
        jq,
        message,
        at: "",
    }
}

impl Constraint {
    /// Takes the value of the attribute at `address` as the input, or each of its elements.
    pub const fn of(mut self, address: &'static str) -> Self {
        self.of = address;
        self
    }

    /// Points the error at this address in the input.
    pub const fn at(mut self, address: &'static str) -> Self {
        self.at = address;
        self
    }
}
