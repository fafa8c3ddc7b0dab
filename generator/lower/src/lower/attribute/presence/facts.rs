//! The input ([`Facts`]) and the output ([`Decided`]) of the decision tables in `presence`, for one property.

use crate::lower::attribute::scope::{Scope, Updatable};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::usage::ReadBack;
use crate::mapping::ServerDefaults;
use crate::model::{
    Attribute, Clear, Kind, Literal, PlanRule, Presence, Reason, Reset, Returned, Sent,
};
use crate::openapi::{Api, Schema};

/// What the requests and responses specify about one property.
#[derive(Clone, Debug)]
pub struct Facts<'a> {
    pub name: &'a str,
    /// The request's schema, or else the response's.
    pub schema: &'a Schema,
    pub shapes: &'a Shapes,
    pub kind: &'a Kind,
    pub updatable: Updatable,
    pub server_defaults: ServerDefaults,
    /// Whether it is a member of a parameter, which has no stored value to reset.
    pub is_parameter: bool,
    pub in_create: bool,
    pub in_update: bool,
    pub read_back: ReadBack,
    pub required: bool,
    pub required_in_update: bool,
    /// Responses return a mask, such as `****`, instead of the value.
    pub masked: bool,
    /// Requests accept it, and responses mark it read-only.
    pub is_derived: bool,
    /// It is an optional member of a reference, and describes the target that the `id` selects.
    pub describes_target: bool,
    /// Responses document the empty string as its default.
    pub is_empty_unless_set: bool,
    /// It is a `oneOf` variant of its parent object.
    pub is_variant: bool,
    /// The mapping sets `read: always` for a value that contains it.
    pub is_observed: bool,
    /// The mapping sets `read: always` for the attribute itself.
    pub is_always_read: bool,
    /// It contains a secret that has no attribute of its own to mark sensitive.
    pub holds_secret: bool,
    /// It is a member of a JSON Web Key.
    pub is_in_jwk: bool,
    /// The default of the document, if it is one that the schema allows.
    pub default: Option<Literal>,
}

impl<'a> Facts<'a> {
    /// The facts that follow from `shapes` alone; the others are false or empty.
    pub fn of(
        api: &Api,
        shapes: &'a Shapes,
        schema: &'a Schema,
        kind: &'a Kind,
        scope: &Scope,
    ) -> Self {
        Self {
            name: "",
            schema,
            shapes,
            kind,
            updatable: scope.updatable,
            server_defaults: scope.server_defaults,
            in_create: shapes.create.is_some(),
            in_update: shapes.update.is_some(),
            read_back: ReadBack::if_read(shapes.read.is_some()),
            required: false,
            required_in_update: false,
            is_parameter: scope.is_parameter,
            masked: false,
            is_in_jwk: false,
            is_derived: false,
            is_empty_unless_set: false,
            describes_target: false,
            is_variant: false,
            is_observed: scope.is_observed(),
            is_always_read: false,
            holds_secret: scope.objects.secrets.is_inside(api, shapes, kind),
            default: None,
        }
    }
}

/// The decisions of all tables.
#[derive(Clone, Debug)]
pub struct Decided {
    pub presence: Presence,
    pub plan: PlanRule,
    pub replaces: bool,
    pub sent: Sent,
    pub clear: Clear,
    pub reset: Option<Reset>,
    pub returned: Returned,
    pub sensitive: bool,
    pub default: Option<Literal>,
    pub reasons: Vec<Reason>,
}

impl Decided {
    /// An attribute with these decisions, and with `more` reasons after theirs.
    pub fn attribute(self, wire: &str, kind: Kind, more: Vec<Reason>) -> Attribute {
        Attribute {
            wire: wire.to_owned(),
            kind,
            presence: self.presence,
            plan: self.plan,
            replaces: self.replaces,
            sent: self.sent,
            clear: self.clear,
            reset: self.reset,
            returned: self.returned,
            sensitive: self.sensitive,
            default: self.default,
            reasons: self.reasons.into_iter().chain(more).collect(),
            ..Attribute::default()
        }
    }
}
