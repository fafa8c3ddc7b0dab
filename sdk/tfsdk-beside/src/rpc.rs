//! The routing table: which of the two providers, new or old, gets each RPC of protocol 6. The owner of a type is the
//! new provider if it has that type, and otherwise the old one.

/// A namespace of type names. A list resource has the name of its resource, and the same owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Resource,
    DataSource,
    Ephemeral,
    Action,
    Function,
}

/// The numbers of a response's repeated fields whose elements begin with a type name.
pub(crate) type Entries = &'static [(u32, Kind)];

#[derive(Clone, Copy, Debug)]
pub(crate) enum Route {
    /// To the owner of the type that the request's first field names.
    Owner(Kind),
    /// The same, for a stream of responses.
    Stream(Kind),
    /// To the owner, unless it is a destroy plan that the old provider does not expect.
    Plan,
    /// To the owner of the target.
    Move,
    /// To both, whose entries are joined.
    Join(Entries),
    Metadata,
    Schema,
    Validate,
    Configure,
    Stop,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Rpc {
    pub route: Route,
    /// The number of the response's diagnostics field, if it has one.
    pub diagnostics: Option<u32>,
}

pub(crate) const METADATA: &str = "GetMetadata";
pub(crate) const SCHEMA: &str = "GetProviderSchema";
pub(crate) const IDENTITY_SCHEMAS: &str = "GetResourceIdentitySchemas";
pub(crate) const CONFIGURE: &str = "ConfigureProvider";

pub(crate) const METADATA_ENTRIES: Entries = &[
    (3, Kind::DataSource),
    (4, Kind::Resource),
    (5, Kind::Function),
    (6, Kind::Ephemeral),
    (7, Kind::Resource),
    (9, Kind::Action),
];

pub(crate) const SCHEMA_ENTRIES: Entries = &[
    (2, Kind::Resource),
    (3, Kind::DataSource),
    (7, Kind::Function),
    (8, Kind::Ephemeral),
    (9, Kind::Resource),
    (11, Kind::Action),
];

impl Rpc {
    /// `None` for state stores and for RPCs of later versions, which only the old provider can have.
    pub(crate) fn named(name: &str) -> Option<Self> {
        let (route, diagnostics) = match name {
            METADATA => (Route::Metadata, Some(2)),
            SCHEMA => (Route::Schema, Some(4)),
            IDENTITY_SCHEMAS => (Route::Join(&[(1, Kind::Resource)]), Some(2)),
            "GetFunctions" => (Route::Join(&[(1, Kind::Function)]), Some(2)),
            "ValidateProviderConfig" => (Route::Validate, Some(2)),
            CONFIGURE => (Route::Configure, Some(1)),
            "StopProvider" => (Route::Stop, None),
            "ValidateResourceConfig" | "ValidateListResourceConfig" => {
                (Route::Owner(Kind::Resource), Some(1))
            }
            "UpgradeResourceState"
            | "UpgradeResourceIdentity"
            | "ReadResource"
            | "ImportResourceState"
            | "GenerateResourceConfig" => (Route::Owner(Kind::Resource), Some(2)),
            "PlanResourceChange" => (Route::Plan, Some(4)),
            "ApplyResourceChange" => (Route::Owner(Kind::Resource), Some(3)),
            "MoveResourceState" => (Route::Move, Some(2)),
            "ListResource" => (Route::Stream(Kind::Resource), None),
            "ValidateDataResourceConfig" => (Route::Owner(Kind::DataSource), Some(1)),
            "ReadDataSource" => (Route::Owner(Kind::DataSource), Some(2)),
            "ValidateEphemeralResourceConfig"
            | "OpenEphemeralResource"
            | "RenewEphemeralResource"
            | "CloseEphemeralResource" => (Route::Owner(Kind::Ephemeral), Some(1)),
            "ValidateActionConfig" | "PlanAction" => (Route::Owner(Kind::Action), Some(1)),
            "InvokeAction" => (Route::Stream(Kind::Action), None),
            "CallFunction" => (Route::Owner(Kind::Function), None),
            _ => return None,
        };
        Some(Self { route, diagnostics })
    }
}
