//! Names each way in which a write departs from the request that its plan and mapping describe.

/// Declares the variants with their names, so that [`Adaptation::ALL`] can lack none.
macro_rules! adaptations {
    ($($(#[$doc:meta])* $variant:ident = $name:literal,)*) => {
        /// A change to a write, or a further write, by which the provider reacts to the server's behaviour.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum Adaptation {
            $($(#[$doc])* $variant,)*
        }

        impl Adaptation {
            /// Every adaptation, in the order of `adaptations.md`.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// The stable name that the log uses, such as `restore_reset`.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }
        }
    };
}

adaptations! {
    /// A create has ignored a value, so an update sends it.
    CompleteCreate = "complete_create",
    /// A partial update has not stored a value that it sent, so it is repeated with all arguments.
    ResendIgnored = "resend_ignored",
    /// A value that a partial update omitted was intact before it and differs after it, so it is repeated with all arguments.
    RestoreReset = "restore_reset",
    /// An omitted value is empty or at its default, and no read shows what it was before, so it is sent again.
    RestoreEmpty = "restore_empty",
    /// An earlier update of the object has reset what it omitted, so a partial body has the unchanged arguments too.
    RepeatUnchanged = "repeat_unchanged",
    /// A full update has reset a value that only a `then` sends, so that request is repeated.
    RepeatFollowUp = "repeat_follow_up",
    /// An earlier write may have changed a value that no read shows, so it is sent or cleared.
    ResendUnconfirmed = "resend_unconfirmed",
    /// The server rejects the way in which a value is cleared, so the next way is tried.
    ClearRejected = "clear_rejected",
    /// A removed value has stayed, so it is cleared in another way.
    ClearKept = "clear_kept",
    /// A removed key of a map or member of an object has stayed, so it is sent as null.
    NullKeys = "null_keys",
    /// A removed object has stayed, so its members that have no empty value are sent as null.
    NullMembers = "null_members",
    /// The server has once chosen a value for an argument that is now removed, so that value is sent.
    ObservedDefault = "observed_default",
    /// The server has filled in a value that the state does not show, so a body that would erase it sends it back.
    KeepFilled = "keep_filled",
    /// The server has lowered an unconfigured flag, so a further request does not raise it.
    KeepLowered = "keep_lowered",
    /// The server rejects a body without a value that it derives, such as a slug, so the old value is sent.
    ResendDerived = "resend_derived",
    /// A rejection names an argument that the body lacks, so it is sent, if need be with the server's value.
    AddDemanded = "add_demanded",
    /// A rejection names an unmanaged property that was sent back, so it is left out.
    DropNamedProperty = "drop_named_property",
    /// The server rejects a JSON Patch below a parent that no read shows, so the patch adds that parent.
    AddParent = "add_parent",
    /// The server refuses an element under `members`, so a planned removal is sent first.
    MakeRoom = "make_room",
    /// A conditional write fails because the version has changed, so it is repeated with the new version.
    NewVersion = "new_version",
    /// The read before a write lacks an earlier write of this run, so the body gets those edits.
    RecentEdits = "recent_edits",
}
