//! The security schemes with which requests authenticate. Each adds attributes to the provider block.

use super::{Grant, OidcFlow, Source};

/// Security requirements in order of preference. Each lists the schemes that it needs together,
/// named by their first attribute.
pub type Signing = &'static [&'static [&'static str]];

/// Where an API key is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// In this request header.
    Header(&'static str),
    /// In this query parameter.
    Query(&'static str),
    /// In this field of a form body, or in the query of a request that has another body or takes none.
    Form(&'static str),
    /// In this cookie.
    Cookie(&'static str),
    /// In a header, after a prefix: `Prefixed("Authorization", "Token ")`.
    Prefixed(&'static str, &'static str),
}

/// An authentication scheme, identified by its first attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Authentication {
    /// A key in a header, query parameter or cookie.
    ApiKey {
        /// The provider's attribute.
        attribute: &'static str,
        /// The environment variable used if the attribute is not set.
        environment: &'static str,
        /// Where the key is sent.
        placement: Placement,
    },
    /// `Authorization: Bearer …`
    Bearer {
        /// The provider's attribute.
        attribute: &'static str,
        /// The environment variable used if the attribute is not set.
        environment: &'static str,
    },
    /// `Authorization: Basic …`
    Basic {
        /// The provider's attributes: user name, password.
        attributes: (&'static str, &'static str),
        /// The environment variables used if the attributes are not set.
        environment: (&'static str, &'static str),
        /// Whether they answer HTTP digest challenges instead.
        digest: bool,
    },
    /// A token that the provider obtains at run time.
    Granted(&'static Grant),
}

impl Authentication {
    /// The first attribute, which identifies the scheme.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::ApiKey { attribute, .. } | Self::Bearer { attribute, .. } => attribute,
            Self::Basic { attributes, .. } => attributes.0,
            Self::Granted(grant) => grant.first.0,
        }
    }

    /// The arguments for an identity token and for its file, if the scheme takes one.
    pub(crate) fn oidc(&self) -> Option<([Source; 2], OidcFlow)> {
        match self {
            Self::Granted(grant) => grant.oidc,
            _ => None,
        }
    }
}

/// A key in a header, query parameter or cookie.
pub const fn api_key(
    attribute: &'static str,
    environment: &'static str,
    placement: Placement,
) -> Authentication {
    Authentication::ApiKey {
        attribute,
        environment,
        placement,
    }
}

/// `Authorization: Bearer …`
pub const fn bearer(attribute: &'static str, environment: &'static str) -> Authentication {
    Authentication::Bearer {
        attribute,
        environment,
    }
}

/// `Authorization: Basic …`
pub const fn basic(
    attributes: (&'static str, &'static str),
    environment: (&'static str, &'static str),
) -> Authentication {
    Authentication::Basic {
        attributes,
        environment,
        digest: false,
    }
}

/// HTTP digest authentication (RFC 7616). Needs the Cargo feature `digest`.
#[cfg(feature = "digest")]
pub const fn digest(
    attributes: (&'static str, &'static str),
    environment: (&'static str, &'static str),
) -> Authentication {
    Authentication::Basic {
        attributes,
        environment,
        digest: true,
    }
}
