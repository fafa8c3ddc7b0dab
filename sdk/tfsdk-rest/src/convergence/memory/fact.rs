//! The kinds of facts that the memory has about a value, with their names in the private state.
//!
//! ```text
//! "/name": {"sent": "Tea ", "stored": "Tea"}      Sent and Stored
//! "/size": {"default": 3, "configured": true}     Default and Configured
//! ```
//!
//! The first six facts have a value. Any other is `true` or absent.

/// A fact about one value. The names are part of the stored format.
#[derive(Clone, Copy, Debug)]
pub(in crate::convergence) enum Fact {
    /// The configured value, such as `Tea `. Null if the server filled the value in.
    Sent,
    /// What the server stored for [`Fact::Sent`], such as `Tea`.
    Stored,
    /// A digest of the sent and the stored value, recorded instead of both for a secret.
    Digest,
    /// The value that the server chose when none was configured.
    Default,
    /// The sent value, which responses omit. Null for a secret.
    Unshown,
    /// The value that the removal of an argument with `keeps_unconfigured` has left. Plans restore it after drift.
    Removed,
    /// This optional and computed argument was configured in the last apply.
    Configured,
    /// The server has turned this unconfigured flag off in an update, so plans leave it to the server.
    Lowered,
    /// The state has this unconfigured subset as the server returned it, so its members need not be Terraform's.
    Read,
    /// The server does not keep the order of this list.
    Unordered,
    /// The server changes the letter case of the keys of this map.
    FoldsKeys,
    /// The server replaced this create-only value with a different one. Only stored data has this; see `substitutes`.
    Substituted,
    /// [`Fact::Stored`] has a scalar that only resembles the sent one. Only stored data has this too.
    Similar,
    /// [`Fact::Stored`] has elements that the server added. Reads show them.
    Added,
    /// On the root key: the response to the last update was lost.
    Unexplained,
    /// On the root key `""`: the object has not been written since its import.
    Imported,
    /// On the root key: a partial update blanks the values that it omits.
    BlanksOmitted,
}

impl Fact {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::Stored => "stored",
            Self::Digest => "digest",
            Self::Default => "default",
            Self::Unshown => "unshown",
            Self::Removed => "removed",
            Self::Configured => "configured",
            Self::Lowered => "lowered",
            Self::Read => "read",
            Self::Unordered => "unordered",
            Self::FoldsKeys => "folds_keys",
            Self::Substituted => "substituted",
            Self::Similar => "similar",
            Self::Added => "added",
            Self::Unexplained => "unexplained",
            Self::Imported => "imported",
            Self::BlanksOmitted => "blanks_omitted",
        }
    }
}
