//! The variables in server URLs, and the servers other than the provider's `endpoint`.

builder! {
    /// A server URL variable, such as `{region}`, that is set in the provider block.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct Variable {
        /// The provider's attribute, which is also the name in braces.
        pub attribute: &'static str,
        /// The environment variable used if the attribute is not set.
        pub environment: &'static str,
    }
    defaults {
        /// The default value; `None` if the variable is required.
        pub default: Option<&'static str> = None => otherwise(Some(&'static str)),
        /// The allowed values; empty for any.
        pub values: &'static [&'static str] = &[] => among(_),
        /// Markdown for documentation.
        pub doc: &'static str = "" => describe(_),
    }
}

/// Declares a required server variable.
pub const fn variable(attribute: &'static str, environment: &'static str) -> Variable {
    Variable::new(attribute, environment)
}

/// An additional server that some operations use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Server {
    /// The provider's attribute that overrides it.
    pub attribute: &'static str,
    /// The environment variable used if the attribute is not set.
    pub environment: &'static str,
    /// The default URL, or a path on the host of `endpoint`.
    pub default: &'static str,
}

/// Declares an additional server. `default` is a URL or a path on the host of `endpoint`.
pub const fn server(
    attribute: &'static str,
    environment: &'static str,
    default: &'static str,
) -> Server {
    Server {
        attribute,
        environment,
        default,
    }
}
