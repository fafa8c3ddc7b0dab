//! The three axes of the fault matrix: the operation that fails, the fault, and its timing.

/// The request that fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Create,
    ReadBack,
    Wait,
    Read,
    Update,
    Delete,
    /// An update with `If-Match`.
    NamedUpdate,
    NamedDelete,
    WaitChanged,
    WaitGone,
    List,
}

/// How the request fails. `Before` and `After` say whether the server has processed it; see [`Fault::title`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Refused,
    Encryption,
    ResetBefore,
    ResetAfter,
    SilentBefore,
    SilentAfter,
    HalfBody,
    SlowBody,
    OtherType,
    BrokenJson,
    Redirect,
    Status(u16),
    /// A status with `Retry-After`.
    Asked(u16),
    /// The server processes the request, and then returns 500.
    FailedAfter,
    /// Another client changes the object just before the request.
    Overtaken,
}

/// Whether the fault occurs once or persists, and whether the provider is interrupted or killed during it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    Once,
    Lasting,
    Interrupted,
    Killed,
}

impl Operation {
    pub const ALL: [Self; 11] = [
        Self::Create,
        Self::ReadBack,
        Self::Wait,
        Self::Read,
        Self::Update,
        Self::Delete,
        Self::NamedUpdate,
        Self::NamedDelete,
        Self::WaitChanged,
        Self::WaitGone,
        Self::List,
    ];

    pub fn title(self) -> &'static str {
        match self {
            Self::Create => "Create",
            Self::ReadBack => "Read after a create that returns only an id",
            Self::Wait => "Wait after a create",
            Self::Read => "Read",
            Self::Update => "Update",
            Self::Delete => "Delete",
            Self::NamedUpdate => "Update with `If-Match`",
            Self::NamedDelete => "Delete with `If-Match`",
            Self::WaitChanged => "Wait after an update",
            Self::WaitGone => "Wait after a delete",
            Self::List => "List",
        }
    }

    pub fn address(self) -> &'static str {
        match self {
            Self::ReadBack => "kiosk_cup.it",
            Self::Wait => "kiosk_keg.it",
            Self::NamedUpdate | Self::NamedDelete => "kiosk_mug.it",
            Self::WaitChanged => "kiosk_vat.it",
            Self::WaitGone => "kiosk_tun.it",
            _ => "kiosk_drink.it",
        }
    }

    /// The method of the requests that fail.
    pub fn method(self) -> &'static str {
        match self {
            Self::Create => "POST",
            Self::Update | Self::NamedUpdate => "PATCH",
            Self::Delete | Self::NamedDelete => "DELETE",
            Self::ReadBack
            | Self::Wait
            | Self::WaitChanged
            | Self::WaitGone
            | Self::Read
            | Self::List => "GET",
        }
    }

    /// The method whose first response arms the fault; `None` if it is armed from the start.
    pub fn begins_after(self) -> Option<&'static str> {
        match self {
            Self::Create | Self::Read | Self::List => None,
            Self::ReadBack | Self::Wait => Some("POST"),
            Self::Update | Self::Delete | Self::NamedUpdate | Self::NamedDelete => Some("GET"),
            Self::WaitChanged => Some("PATCH"),
            Self::WaitGone => Some("DELETE"),
        }
    }

    /// Whether the object must exist beforehand.
    pub fn has_prior(self) -> bool {
        !matches!(self, Self::Create | Self::ReadBack | Self::Wait)
    }

    pub fn is_deletion(self) -> bool {
        matches!(self, Self::Delete | Self::NamedDelete | Self::WaitGone)
    }

    /// Whether `fault` applies to this operation.
    pub fn supports(self, fault: Fault) -> bool {
        fault != Fault::Overtaken || matches!(self, Self::NamedUpdate | Self::NamedDelete)
    }
}

impl Fault {
    pub const ALL: [Self; 28] = [
        Self::Refused,
        Self::Encryption,
        Self::ResetBefore,
        Self::ResetAfter,
        Self::SilentBefore,
        Self::SilentAfter,
        Self::HalfBody,
        Self::SlowBody,
        Self::OtherType,
        Self::BrokenJson,
        Self::Redirect,
        Self::Status(400),
        Self::Status(401),
        Self::Status(403),
        Self::Asked(403),
        Self::Status(404),
        Self::Status(408),
        Self::Status(409),
        Self::Status(412),
        Self::Status(422),
        Self::Status(429),
        Self::Asked(429),
        Self::Status(500),
        Self::FailedAfter,
        Self::Status(502),
        Self::Status(503),
        Self::Asked(503),
        Self::Overtaken,
    ];

    pub fn title(self) -> String {
        match self {
            Self::Refused => "connection refused".to_owned(),
            Self::Encryption => "TLS fails".to_owned(),
            Self::ResetBefore => "reset, not done".to_owned(),
            Self::ResetAfter => "reset, done".to_owned(),
            Self::SilentBefore => "no response, not done".to_owned(),
            Self::SilentAfter => "no response, done".to_owned(),
            Self::HalfBody => "half a body, done".to_owned(),
            Self::SlowBody => "slow body, done".to_owned(),
            Self::OtherType => "HTML page, done".to_owned(),
            Self::BrokenJson => "broken JSON, done".to_owned(),
            Self::Redirect => "redirected elsewhere".to_owned(),
            Self::Status(status) => status.to_string(),
            Self::Asked(status) => format!("{status}, `Retry-After`"),
            Self::FailedAfter => "500, done".to_owned(),
            Self::Overtaken => "version moved, same attributes".to_owned(),
        }
    }

    /// Whether the server processes the request despite the fault.
    pub fn is_processed(self) -> bool {
        matches!(
            self,
            Self::ResetAfter
                | Self::SilentAfter
                | Self::HalfBody
                | Self::SlowBody
                | Self::OtherType
                | Self::BrokenJson
                | Self::FailedAfter
                | Self::Overtaken
        )
    }
}

impl Moment {
    pub const ALL: [Self; 4] = [Self::Once, Self::Lasting, Self::Interrupted, Self::Killed];
}
