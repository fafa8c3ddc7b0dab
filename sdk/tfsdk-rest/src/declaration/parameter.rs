//! Path parameters whose defaults the provider block sets for all resources.

builder! {
    /// A provider argument that supplies a path parameter's default for all resources.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct Parameter {
        /// The provider's attribute.
        pub attribute: &'static str,
        /// The environment variable used if the attribute is not set.
        pub environment: &'static str,
    }
    defaults {
        /// Markdown for documentation.
        pub doc: &'static str = "" => describe(_),
    }
}

/// A provider argument that supplies a path parameter's default for all resources.
pub const fn parameter(attribute: &'static str, environment: &'static str) -> Parameter {
    Parameter::new(attribute, environment)
}
