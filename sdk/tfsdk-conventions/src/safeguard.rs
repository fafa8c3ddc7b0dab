//! The behaviours of the runtime that some server does not suit, so that a mapping's `safeguards` can turn them off.

/// Declares the variants with their names, so that [`Safeguard::ALL`] can lack none.
macro_rules! safeguards {
    ($($(#[$doc:meta])* $variant:ident = $name:literal,)*) => {
        /// A check by which a provider stops, where it would otherwise guess and might lose data.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum Safeguard {
            $($(#[$doc])* $variant,)*
        }

        impl Safeguard {
            #[doc(hidden)]
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// Its key under `safeguards` in a mapping, and its name in `model.yaml`.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }
        }
    };
}

safeguards! {
    /// A response that lacks its list means an empty list only if it reports success or counts no results.
    EmptyLists = "empty_lists",
    /// A create is not repeated after a 503 if the API shows an object with its values.
    Duplicates = "duplicates",
    /// The state takes a new secret from the response to an update.
    RenewedSecrets = "renewed_secrets",
    /// A request omits a value that Terraform does not manage only with evidence that this erases nothing.
    UnmanagedValues = "unmanaged_values",
    /// A create fails if it returns an old object, or one that another resource has just created.
    ExistingObjects = "existing_objects",
    /// A create fails if it returns 200, by which this API reports an existing object.
    ExistingOn200 = "existing_on_200",
    /// Neither a web page nor a response with unknown news shows that an object is gone.
    Absence = "absence",
    /// A write fails if the outcome of its task is unknown.
    KnownOutcomes = "known_outcomes",
}

impl Safeguard {
    /// Stands for every type that has no safeguards of its own.
    #[doc(hidden)]
    pub const OTHER_TYPES: &'static str = "*";

    /// Those of a provider that declares none.
    #[doc(hidden)]
    pub const UNDECLARED: &'static [Self] = &[Self::EmptyLists];

    /// Those that 0.1.7 gave to mapping version 6. It gave none to earlier versions.
    #[doc(hidden)]
    pub const OF_0_1_7: &'static [Self] = &[Self::Duplicates, Self::RenewedSecrets];

    #[doc(hidden)]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|one| one.name() == name)
    }
}
