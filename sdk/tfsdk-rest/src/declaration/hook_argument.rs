//! Further arguments of the provider block, for a hook or a login.

use super::Source;

/// An optional string argument of the provider block, for the `before_request` hook.
#[derive(Clone, Copy, Debug)]
pub struct HookArgument {
    pub(crate) source: Source,
    pub(crate) doc: &'static str,
    pub(crate) sensitive: bool,
}

/// An argument whose value is masked in logs and errors. `environment` is used if it is not set.
pub const fn hook_argument(attribute: &'static str, environment: &'static str) -> HookArgument {
    HookArgument {
        source: (attribute, environment),
        doc: "",
        sensitive: true,
    }
}

impl HookArgument {
    /// Declares that the value is not a secret.
    pub const fn not_sensitive(mut self) -> Self {
        self.sensitive = false;
        self
    }

    /// Markdown for documentation.
    pub const fn describe(mut self, doc: &'static str) -> Self {
        self.doc = doc;
        self
    }
}
