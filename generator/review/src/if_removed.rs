//! The column `IF REMOVED` of a sheet: what an apply does after an argument is removed from the configuration.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IfRemoved {
    /// A known default takes its place.
    Default,
    ServerDefault,
    /// A flag that is not nullable.
    False,
    Kept,
    Cleared,
    /// Only the server knows whether it has a default.
    ClearedOrDefault,
    SendsNull,
    SendsEmpty,
    Omitted,
    Replacement,
}

impl IfRemoved {
    pub fn label(self) -> &'static str {
        match self {
            Self::Default => "default",
            Self::ServerDefault => "server default",
            Self::False => "sends false",
            Self::Kept => "kept",
            Self::Cleared => "cleared",
            Self::ClearedOrDefault => "cleared or default",
            Self::SendsNull => "sends null",
            Self::SendsEmpty => "sends empty",
            Self::Omitted => "only omitted",
            Self::Replacement => "replacement",
        }
    }

    /// The exception that the label leaves out.
    pub fn legend(self) -> Option<&'static str> {
        (self == Self::False).then_some("sends false, unless the flag was true while it was unset")
    }
}
