//! Deferred actions: changes that cannot be planned yet move to a later run instead of failing.
//!
//! Terraform allows deferral only with `-allow-deferral`, and reports that in each RPC; see
//! [`Context::allows_deferral`](crate::Context::allows_deferral).

/// Why an operation is deferred. Terraform shows the reason and also defers its dependents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deferred {
    /// Something in the block's own configuration is not known yet.
    ResourceConfigUnknown,
    /// Something in the `provider` block is not known yet.
    ProviderConfigUnknown,
    /// An external prerequisite does not exist yet.
    AbsentPrerequisite,
}

impl Deferred {
    /// The reason as part of a sentence.
    pub(crate) fn because(self) -> &'static str {
        match self {
            Self::ResourceConfigUnknown => "part of its configuration is not known yet",
            Self::ProviderConfigUnknown => "part of the provider's configuration is not known yet",
            Self::AbsentPrerequisite => "one of its prerequisites does not exist yet",
        }
    }
}

/// What happens when an attribute of the `provider` block is unknown while Terraform plans,
/// because it comes from an object that does not exist yet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum WhenUnknown {
    /// `configure` is called with the unknown value and decides for itself.
    #[default]
    Configure,
    /// The provider is not configured. Changes are planned from schemas alone, and stored states
    /// are not refreshed, with a warning. Data sources that [need no
    /// API](crate::data_source::DataSource::without_provider) are read. Operations that need the
    /// API are deferred if Terraform allows it, and fail otherwise.
    PlanOffline,
    /// The provider is not configured, and all its operations are deferred. If Terraform does not
    /// allow deferral, they fail.
    Defer,
    /// An error that names the attribute and says what to do.
    Refuse,
}
