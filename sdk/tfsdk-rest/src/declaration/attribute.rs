//! The declaration of an attribute: its Terraform schema, and how it maps to a property of the API.

use super::compared::Compared;
use super::flags::RESETS;
use super::{CanonicalForms, Clear, Form, Kind, Literal, Validator, Wire};

/// Who sets an attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// Not set yet. Every declaration must choose another variant.
    Unstated,
    /// The user must set it.
    Required,
    /// The user may set it; otherwise it is null.
    Optional,
    /// The API sets it.
    Computed,
    /// The user may set it; otherwise the API does.
    OptionalComputed,
    /// A constant that is sent in requests and is not part of the schema.
    Constant,
}

/// How an attribute is planned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Plan {
    /// The plan follows the configuration.
    AsConfigured,
    /// The API sets the value once, and plans keep it.
    KeepsPriorValue,
    /// The API may change the value on any update.
    ChangesOnUpdate,
}

/// Which request bodies include an attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sent {
    /// On create and on update.
    Always,
    /// On create only.
    OnCreate,
    /// On update only; a create is followed by an update when it is set.
    OnUpdate,
    /// Never: it appears only in the path, the query or responses.
    Never,
}

/// Semantic equality: which differences between two values are not a diff.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Equality {
    /// The values must be identical. An attribute that declares no equality also accepts the respellings that the
    /// server returns for a write.
    Exact,
    /// Strings are compared as JSON values.
    Json,
    /// Like [`Equality::Json`], for an API that may return a value as a JSON string. If a string is
    /// not JSON itself, the arrays and objects embedded in it are compared as JSON.
    JsonText,
    /// The response must contain the configured JSON. Anything the API adds is ignored.
    Subset,
    /// Letter case is ignored.
    CaseInsensitive,
    /// Values are compared by their meaning in this format.
    Form(Form),
    /// The order of elements is ignored.
    Unordered,
    /// The order of elements is ignored, and they are matched by this property.
    KeyedBy(&'static str),
    /// Order matters in the configuration but not in responses, whose elements are matched by this
    /// property and kept in the prior order.
    MatchedBy(&'static str),
}

/// An attribute of a resource, data source or nested object.
///
/// # Examples
///
/// ```
/// use tfsdk_rest::declaration::*;
///
/// static ATTRIBUTES: &[Attribute] = &[
///     string("id").computed().keeps_prior_value(),
///     string("lock_code").optional().sensitive().wire("lockCode"),
///     integer("shelves").required().validate(&[at_least("1")]),
///     list("tags", &STRING).optional().equality(Equality::Unordered),
/// ];
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Attribute {
    /// The name in Terraform.
    pub name: &'static str,
    /// The property name or JSON pointer in the API.
    pub wire: Wire,
    /// The type.
    pub kind: Kind,
    /// Who sets it.
    pub presence: Presence,
    /// How it is planned.
    pub plan: Plan,
    /// Which request bodies include it.
    pub sent: Sent,
    /// Whether a change replaces the object.
    pub replaces: bool,
    /// Whether responses include it. If not, the configured value is kept.
    pub returned: bool,
    /// Whether Terraform hides it.
    pub sensitive: bool,
    /// Whether it is kept out of plan and state.
    pub write_only: bool,
    /// Whether the API has its properties directly in the parent object. See [`Attribute::inline`].
    pub inline: bool,
    /// Whether it represents the parent's entire API value. See [`Attribute::whole`].
    pub whole: bool,
    /// The value to send when it is removed from the configuration.
    pub clear: Clear,
    compared: Compared,
    pub(super) canonical_forms: Option<&'static CanonicalForms>,
    /// The bits of [`super::flags`], in two bytes to keep attributes small.
    pub(super) flags: u16,
    /// Validators for the configured value.
    pub validators: &'static [Validator],
    /// The value when the configuration has none.
    pub default: Option<&'static Literal>,
    /// Markdown for documentation.
    pub doc: &'static str,
    /// The deprecation message; empty if not deprecated.
    pub deprecated: &'static str,
}

const fn new(name: &'static str, kind: Kind) -> Attribute {
    Attribute {
        name,
        wire: Wire::Same(""),
        kind,
        presence: Presence::Unstated,
        plan: Plan::AsConfigured,
        sent: Sent::Always,
        replaces: false,
        returned: true,
        sensitive: false,
        write_only: false,
        inline: false,
        whole: false,
        clear: Clear::ByBody,
        compared: match kind {
            Kind::Json => Compared::Json,
            _ => Compared::Exact,
        },
        canonical_forms: None,
        flags: 0,
        validators: &[],
        default: None,
        doc: "",
        deprecated: "",
    }
}

/// A string attribute.
pub const fn string(name: &'static str) -> Attribute {
    new(name, Kind::String)
}

/// An integer attribute.
pub const fn integer(name: &'static str) -> Attribute {
    new(name, Kind::Integer)
}

/// A number attribute.
pub const fn number(name: &'static str) -> Attribute {
    new(name, Kind::Number)
}

/// A boolean attribute.
pub const fn boolean(name: &'static str) -> Attribute {
    new(name, Kind::Boolean)
}

/// A string attribute that holds any JSON value.
pub const fn json(name: &'static str) -> Attribute {
    new(name, Kind::Json)
}

/// A string attribute for a scalar of several API types. `of` is a constant such as
/// [`TEXT_OR_NUMBER`](super::TEXT_OR_NUMBER).
pub const fn scalar(name: &'static str, of: Kind) -> Attribute {
    new(name, of)
}

/// A dynamically typed attribute for any JSON value. Not allowed inside collections.
pub const fn dynamic(name: &'static str) -> Attribute {
    new(name, Kind::Dynamic)
}

/// A list; for a list of objects the element is `&object_of(ATTRIBUTES)`.
pub const fn list(name: &'static str, element: &'static Kind) -> Attribute {
    new(name, Kind::List(element))
}

/// A set.
pub const fn set(name: &'static str, element: &'static Kind) -> Attribute {
    new(name, Kind::Set(element))
}

/// A map.
pub const fn map(name: &'static str, element: &'static Kind) -> Attribute {
    new(name, Kind::Map(element))
}

/// A single nested object.
pub const fn object(name: &'static str, attributes: &'static [Attribute]) -> Attribute {
    new(name, Kind::Object(attributes))
}

impl Attribute {
    /// Makes the attribute required.
    pub const fn required(mut self) -> Self {
        self.presence = Presence::Required;
        self
    }

    /// Makes the attribute optional. Follow with `computed` if the API supplies a default.
    pub const fn optional(mut self) -> Self {
        self.presence = Presence::Optional;
        self
    }

    /// Makes the attribute computed, or optional and computed after `optional`.
    pub const fn computed(mut self) -> Self {
        self.presence = match self.presence {
            Presence::Optional => Presence::OptionalComputed,
            _ => Presence::Computed,
        };
        self
    }

    /// Keeps the prior value in plans, for a computed value that never changes. Nested attributes
    /// marked [`changes_on_update`](Self::changes_on_update) can still change.
    pub const fn keeps_prior_value(mut self) -> Self {
        self.plan = Plan::KeepsPriorValue;
        self
    }

    /// Marks a computed value that may change on any update.
    pub const fn changes_on_update(mut self) -> Self {
        self.plan = Plan::ChangesOnUpdate;
        self
    }

    /// Replaces the resource when the value changes.
    pub const fn forces_replacement(mut self) -> Self {
        self.replaces = true;
        self
    }

    /// The API's name of the property, or a JSON pointer to it.
    pub const fn wire(mut self, wire: &'static str) -> Self {
        self.wire = Wire::Same(wire);
        self
    }

    /// Reads the value at the first JSON pointer and sends it at the second.
    ///
    /// The segment `*` matches each array element: `/roles/*/id`. In the second pointer, `{}` or
    /// `{type=people}` is an object that is sent only if there is a value, and may have one
    /// constant property: `/owner/{}/id`.
    ///
    /// A last segment `{as FORM}` converts scalars. The form is `string`, `number`, `uppercase`, `lowercase`, or JSON
    /// pairs of Terraform's value and the API's, with null for an omitted one: `/shared/{as [[true,"Y"],[false,null]]}`.
    pub const fn read_and_sent_at(mut self, places: &'static [&'static str; 2]) -> Self {
        self.wire = Wire::Different(places);
        self
    }

    /// Part of the body on create only.
    pub const fn sent_on_create(mut self) -> Self {
        self.sent = Sent::OnCreate;
        self
    }

    /// Part of the body on update only.
    pub const fn sent_on_update(mut self) -> Self {
        self.sent = Sent::OnUpdate;
        self
    }

    /// Never part of a body.
    pub const fn not_sent(mut self) -> Self {
        self.sent = Sent::Never;
        self
    }

    /// Keeps the configured value, because responses never include it.
    pub const fn not_returned(mut self) -> Self {
        self.returned = false;
        self
    }

    /// Hidden in Terraform's output.
    pub const fn sensitive(mut self) -> Self {
        self.sensitive = true;
        self
    }

    /// Kept out of plan and state.
    pub const fn write_only(mut self) -> Self {
        self.write_only = true;
        self
    }

    /// Sets the value to send when the attribute is removed from the configuration.
    pub const fn clear(mut self, clear: Clear) -> Self {
        self.clear = clear;
        self
    }

    /// Sets the semantic equality. If the elements lack the key, `KeyedBy` falls back to
    /// `Unordered` and `MatchedBy` to `Exact`.
    pub const fn equality(mut self, equality: Equality) -> Self {
        self.compared = Compared::by(equality, &self.kind);
        self
    }

    /// Shows Terraform a list of objects as a map by their member `key`. Requests, responses and hooks have the list,
    /// whose equality is [`Equality::KeyedBy`].
    pub const fn map_by(mut self, key: &'static str) -> Self {
        self.compared = Compared::by(Equality::KeyedBy(key), &self.kind).mapped();
        self
    }

    /// The member set by [`Attribute::map_by`].
    pub(crate) fn map_key(&self) -> Option<&'static Attribute> {
        match self.compared {
            Compared::MappedBy(place) => self.kind.members().get(usize::from(place)),
            _ => None,
        }
    }

    /// The semantic equality set by [`Attribute::equality`].
    pub const fn sameness(&self) -> Equality {
        self.compared.equality(&self.kind)
    }

    /// Places the attribute's properties directly in the parent's API object.
    ///
    /// An inline object is a variant (`oneOf`), of which exactly one is set. Responses are matched
    /// to a variant by its constant attribute, or else by the properties present. An inline map
    /// holds all properties that have no attribute of their own.
    pub const fn inline(mut self) -> Self {
        self.inline = true;
        self
    }

    /// Marks a variant that is the parent's entire API value instead of one of its properties. For
    /// example, `"small"` and `{"height": 3}` are variants of one size.
    pub const fn whole(mut self) -> Self {
        self.inline = true;
        self.whole = true;
        self
    }

    /// Sends this constant in requests and omits the attribute from the schema.
    pub const fn constant(mut self, value: &'static Literal) -> Self {
        self.presence = Presence::Constant;
        self.default = Some(value);
        self
    }

    /// Whether it is a variant of its parent.
    pub const fn is_form(&self) -> bool {
        self.whole || self.inline && matches!(self.kind, Kind::Object(_))
    }

    /// Whether it is part of the Terraform schema.
    pub const fn is_shown(&self) -> bool {
        !matches!(self.presence, Presence::Constant)
    }

    /// Sets the validators for the configured value.
    pub const fn validate(mut self, validators: &'static [Validator]) -> Self {
        self.validators = validators;
        self
    }

    /// The value when the configuration has none.
    pub const fn default(mut self, value: &'static Literal) -> Self {
        self.default = Some(value);
        self
    }

    /// Removing it from the configuration restores the server's default, also if it is computed.
    pub const fn resets(mut self) -> Self {
        self.flags |= RESETS;
        self
    }

    /// Like [`resets`](Self::resets), with the default that the document states. A create does not send it, and a
    /// default that the provider observes takes precedence.
    pub const fn resets_to(mut self, value: &'static Literal) -> Self {
        self.default = Some(value);
        self.resets()
    }

    pub(crate) fn is_strict(&self) -> bool {
        self.compared == Compared::Strict
    }

    /// Whether removing it restores the server's default. `default` is then the server's, and not planned for a create.
    pub(crate) fn is_reset(&self) -> bool {
        self.flags & RESETS != 0
    }

    /// Whether its removal from the configuration is a change even if it is computed.
    pub(crate) fn is_removable(&self) -> bool {
        self.is_reset() || self.is_cleared_when_removed()
    }

    /// Whether the object keeps its value when the argument is removed from the configuration.
    pub(crate) fn keeps_last_value(&self) -> bool {
        self.presence == Presence::OptionalComputed && !self.is_removable()
    }

    /// Whether any value but the default is a diff while it is not configured.
    pub(crate) fn is_enforced(&self) -> bool {
        self.is_reset() && (self.default.is_some() || matches!(self.kind, Kind::Boolean))
    }

    /// Whether only the state has its value, which stays while it is not configured.
    pub(crate) fn is_kept_unread(&self) -> bool {
        self.presence == Presence::OptionalComputed
            && !self.returned
            && !self.is_reset()
            && self.default.is_none()
    }

    pub(crate) fn is_argument(&self) -> bool {
        !matches!(self.presence, Presence::Computed | Presence::Constant)
    }

    pub(crate) fn may_be_computed(&self) -> bool {
        matches!(
            self.presence,
            Presence::Computed | Presence::OptionalComputed
        )
    }

    pub(crate) fn provider_default(&self) -> Option<&'static Literal> {
        if self.is_reset() { None } else { self.default }
    }

    /// Markdown for documentation.
    pub const fn doc(mut self, doc: &'static str) -> Self {
        self.doc = doc;
        self
    }

    /// Sets the deprecation message, which should name the alternative.
    pub const fn deprecated(mut self, instead: &'static str) -> Self {
        self.deprecated = instead;
        self
    }
}
