//! The arguments that every generated provider has, for its schema and for its pages. An attribute of the API with the
//! same name takes the place of one.

/// An argument or attribute that the provider adds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Control {
    pub name: &'static str,
    /// Its type as registry pages name it.
    pub type_name: &'static str,
    pub description: &'static str,
}

impl Control {
    /// The environment variable of an argument of the provider block.
    pub fn environment(&self, provider: &str) -> String {
        variable(provider, self.name)
    }
}

/// The environment variable of the provider's built-in `argument`.
pub(crate) fn variable(provider: &str, argument: &str) -> String {
    let name = format!("{provider}_{argument}");
    name.to_ascii_uppercase().replace('-', "_")
}

pub const MAX_RETRIES: Control = Control {
    name: "max_retries",
    type_name: "Number",
    description: "How often a request is repeated after a temporary failure. `0` turns retries off.",
};

pub const REQUESTS_PER_SECOND: Control = Control {
    name: "requests_per_second",
    type_name: "Number",
    description: "The most requests that this provider block sends in a second, such as `10` or `0.5`.",
};

pub const REQUEST_TIMEOUT: Control = Control {
    name: "request_timeout",
    type_name: "String",
    description: "How long one request may take, such as `90s` or `5m`.",
};

pub const RETRY_ON_ERRORS: Control = Control {
    name: "retry_on_errors",
    type_name: "List of String",
    description: "Repeats a request, even a create, if its error response contains one of these strings in any case. \
        List only errors after which nothing was changed. The environment variable takes one per line, or a JSON list.",
};

/// Only in a provider that refreshes some resource type from its list.
pub const REFRESH_FROM_LIST: Control = Control {
    name: "refresh_from_list",
    type_name: "Boolean",
    description: "Set to `false` to refresh each object with its own request instead of a shared list.",
};

/// The arguments of the provider block.
pub fn of_provider(refreshes_from_list: bool) -> impl Iterator<Item = Control> {
    [
        MAX_RETRIES,
        REQUESTS_PER_SECOND,
        REQUEST_TIMEOUT,
        RETRY_ON_ERRORS,
    ]
    .into_iter()
    .chain(refreshes_from_list.then_some(REFRESH_FROM_LIST))
}

/// An argument of a data source for one object.
pub const IGNORE_NOT_FOUND: Control = Control {
    name: "ignore_not_found",
    type_name: "Boolean",
    description: "Set to `true` to get `exists = false` and null attributes instead of an error if there is no such object.",
};

/// The attribute beside [`IGNORE_NOT_FOUND`]. A data source has both or neither.
pub const EXISTS: Control = Control {
    name: "exists",
    type_name: "Boolean",
    description: "Whether the object was found.",
};
