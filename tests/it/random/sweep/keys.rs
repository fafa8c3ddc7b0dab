//! The keys that a draw combines. Some are facts of the document that act like a mapping key.

/// A key of one attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key {
    /// `writeOnly` or `format: password` in the document.
    Password,
    Sensitive,
    /// `read: never`, for a value that is no secret.
    ReadNever,
    SensitiveReadNever,
    ReadAlways,
    WriteOnly,
    Version,
    ConfiguredVersion,
    /// A configured version, and a value that differs in each run.
    Ephemeral,
    OwnListed,
    Subset,
    OrderIgnore,
    Type,
    Exact,
    SendNull,
    SendEmpty,
    Omit,
    Reset,
    Default,
    DefaultNull,
    DefaultServer,
    DocumentDefault,
    Optional,
    Computed,
    Required,
    Const,
    HiddenConst,
    Replace,
    ReplaceWhenUnset,
    /// The document's update lacks the property.
    CreateOnly,
    /// The attribute has an endpoint of its own.
    Then,
    Members,
    From,
    To,
    AsString,
    Undocumented,
    Rename,
}

/// What a key decides. An attribute has at most one key of each group.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Group {
    Visibility,
    Comparison,
    Removal,
    Route,
    Wire,
    Name,
}

impl Key {
    pub const WEIGHTS: &[(Self, u64)] = &[
        (Self::Password, 12),
        (Self::Sensitive, 6),
        (Self::ReadNever, 4),
        (Self::SensitiveReadNever, 10),
        (Self::ReadAlways, 3),
        (Self::WriteOnly, 5),
        (Self::Version, 5),
        (Self::ConfiguredVersion, 5),
        (Self::Ephemeral, 3),
        (Self::OwnListed, 8),
        (Self::Subset, 8),
        (Self::OrderIgnore, 3),
        (Self::Type, 3),
        (Self::Exact, 1),
        (Self::SendNull, 3),
        (Self::SendEmpty, 3),
        (Self::Omit, 2),
        (Self::Reset, 2),
        (Self::Default, 4),
        (Self::DefaultNull, 1),
        (Self::DefaultServer, 3),
        (Self::DocumentDefault, 4),
        (Self::Optional, 2),
        (Self::Computed, 1),
        (Self::Required, 1),
        (Self::Const, 2),
        (Self::HiddenConst, 2),
        (Self::Replace, 4),
        (Self::ReplaceWhenUnset, 1),
        (Self::CreateOnly, 5),
        (Self::Then, 10),
        (Self::Members, 5),
        (Self::From, 3),
        (Self::To, 3),
        (Self::AsString, 2),
        (Self::Undocumented, 3),
        (Self::Rename, 3),
    ];

    pub fn group(self) -> Group {
        use Key::*;
        match self {
            Password | Sensitive | ReadNever | SensitiveReadNever | ReadAlways | WriteOnly
            | Version | ConfiguredVersion | Ephemeral => Group::Visibility,
            OwnListed | Subset | OrderIgnore | Type | Exact => Group::Comparison,
            SendNull | SendEmpty | Omit | Reset | Default | DefaultNull | DefaultServer
            | DocumentDefault | Optional | Computed | Required | Const | HiddenConst => {
                Group::Removal
            }
            Replace | ReplaceWhenUnset | CreateOnly | Then | Members => Group::Route,
            From | To | AsString | Undocumented => Group::Wire,
            Rename => Group::Name,
        }
    }
}

/// A key of the resource, or of the attribute that holds the nested ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Feature {
    Mask,
    Wrap,
    Unwrap,
    /// Constants under `query`, `headers` and `cookies` of the update.
    Parameters,
    /// A `then` whose response alone shows a new secret.
    Rotation,
    Wait,
    Etag,
    EtagField,
    /// Another client sets a documented property that the mapping ignores.
    Ignore,
    /// What a `then` writes has a read of its own.
    FurtherRead,
    HolderThen,
    HolderListed,
    HolderOrder,
    /// With `HolderOrder`, Terraform sees the list as a map. It has no weight, because every list is also run this way.
    HolderMap,
    /// The list has `uniqueItems`, and so may be a set of objects.
    HolderUnique,
    Block,
    Flat,
    /// The provider block has the default of `org`, which changes with the note.
    Scope,
    /// The update has `maxProperties: 1`.
    OneChange,
    /// Responses repeat the note as `remark`, and a request may have only one of the two.
    Exclusive,
}

impl Feature {
    pub const WEIGHTS: &[(Self, u64)] = &[
        (Self::Mask, 8),
        (Self::Wrap, 4),
        (Self::Unwrap, 2),
        (Self::Parameters, 1),
        (Self::Rotation, 5),
        (Self::Wait, 6),
        (Self::Etag, 2),
        (Self::EtagField, 3),
        (Self::Ignore, 3),
        (Self::FurtherRead, 6),
        (Self::HolderThen, 5),
        (Self::HolderListed, 14),
        (Self::HolderOrder, 5),
        (Self::HolderUnique, 5),
        (Self::Block, 5),
        (Self::Flat, 4),
        (Self::Scope, 5),
        (Self::OneChange, 6),
        (Self::Exclusive, 4),
    ];
}
