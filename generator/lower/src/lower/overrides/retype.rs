//! Applies the mapping's `type` to a finished attribute, by converting its Terraform type.

use super::constraints;
use crate::diagnostic::{Code, Diagnostic};
use crate::lower::attribute::presence;
use crate::mapping::{AttributeMapping, Container, Primitive, StatedType, Typed};
use crate::model::{
    Attribute, AttributeMap, Equality, Fact, Kind, Literal, Presence, Reset, Returned, Scalar,
    Sent, Validator,
};
use crate::naming;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Whether an attribute is inside a collection, or only inside objects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Around {
    Object,
    Collection,
}

/// Narrows the attribute to the type `of`, or returns why it cannot.
pub fn retype(attribute: &mut Attribute, of: Typed, around: Around) -> Result<(), &'static str> {
    match of {
        Typed::Single(to) => {
            narrow(attribute, to_scalar(&attribute.kind, to)?);
            return Ok(());
        }
        Typed::Many(container, to) => {
            narrow(attribute, collection(attribute, container, to)?);
            return Ok(());
        }
        Typed::Text if attribute.kind == Kind::String => return Ok(()),
        Typed::Json => {
            attribute.sensitive = holds_secret(attribute);
            attribute.kind = Kind::Json;
            attribute.equality = Equality::Json;
            attribute.default = attribute.default.take().map(as_json);
        }
        Typed::Dynamic if around == Around::Collection => {
            return Err("Terraform does not allow dynamic types inside collections");
        }
        Typed::Dynamic => {
            attribute.sensitive = holds_secret(attribute);
            attribute.kind = Kind::Dynamic;
            // A structured value may still be returned as JSON text.
            if attribute.equality != Equality::JsonText {
                attribute.equality = Equality::Exact;
            }
            attribute.default = attribute.default.take().map(as_json);
        }
        Typed::Text if attribute.kind == Kind::Json && attribute.is(Fact::AnyValue) => {
            attribute.kind = Kind::String;
            attribute.equality = Equality::JsonText;
        }
        Typed::Text => match scalars_to_strings(&mut attribute.kind) {
            true => return Ok(()),
            false => {
                return Err("a string needs a schema that allows only strings and other scalars");
            }
        },
    }
    attribute.validators.clear();
    attribute.example = None;
    Ok(())
}

/// Converts between strings and other scalars, also as collection elements, and returns whether it did. A string
/// attribute is still sent as the document's number or boolean; a number attribute that replaces a string is sent as a
/// number.
pub fn convert(attribute: &mut Attribute, of: Typed) -> bool {
    let scalar = |from: &Kind, to| match (from, to) {
        (Kind::Integer | Kind::Number, Primitive::String) => {
            Some(Kind::Scalar(Scalar::TextOrNumber))
        }
        (Kind::Boolean, Primitive::String) => Some(Kind::Scalar(Scalar::TextOrBoolean)),
        (Kind::String, Primitive::Integer) => Some(Kind::Integer),
        (Kind::String, Primitive::Number) => Some(Kind::Number),
        _ => None,
    };
    let kind = match (&attribute.kind, of) {
        (from, Typed::Text) => scalar(from, Primitive::String),
        (from, Typed::Single(to)) => scalar(from, to),
        (Kind::List(from) | Kind::Set(from), Typed::Many(Container::List, Some(to))) => {
            scalar(from, to).map(Box::new).map(Kind::List)
        }
        (Kind::List(from) | Kind::Set(from), Typed::Many(Container::Set, Some(to))) => {
            scalar(from, to).map(Box::new).map(Kind::Set)
        }
        (Kind::Map(from), Typed::Many(Container::Map, Some(to))) => {
            scalar(from, to).map(Box::new).map(Kind::Map)
        }
        _ => None,
    };
    let Some(kind) = kind else { return false };
    narrow(attribute, kind);
    attribute
        .validators
        .retain(|check| !constraints::is_of_value(check));
    if matches!(attribute.reset, Some(Reset::To(_))) {
        attribute.reset = Some(Reset::Server);
    }
    true
}

fn as_json(default: Literal) -> Literal {
    Literal::Json(match default {
        Literal::String(text) => serde_json::Value::from(text).to_string(),
        Literal::Number(digits) => digits,
        Literal::Boolean(value) => value.to_string(),
        Literal::Json(text) => text,
    })
}

/// Turns mixed scalars that include strings into plain strings. Returns whether there were any.
fn scalars_to_strings(kind: &mut Kind) -> bool {
    match kind {
        Kind::Scalar(of) if *of != Scalar::NumberOrBoolean => {
            *kind = Kind::String;
            true
        }
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => {
            scalars_to_strings(element)
        }
        _ => false,
    }
}

/// Whether [`retype`] would succeed.
pub fn fits(attribute: &Attribute, of: Typed) -> bool {
    retype(&mut attribute.clone(), of, Around::Object).is_ok()
}

/// Whether the attribute can be converted to the type that its own entry has.
pub fn converts(attribute: &Attribute, entry: &AttributeMapping) -> bool {
    entry.of.is_some_and(|of| {
        fits(attribute, of)
            || super::wire_form::convert(&mut attribute.clone(), entry)
            || convert(&mut attribute.clone(), of)
    })
}

/// Gives the type to an attribute that has no schema in a body, such as a parameter.
pub fn replace(attribute: &mut Attribute, of: &StatedType) {
    narrow(
        attribute,
        kind(of, attribute.presence == Presence::Computed),
    );
    attribute.validators.clear();
    attribute.example = None;
}

fn kind(of: &StatedType, is_computed: bool) -> Kind {
    match of {
        StatedType::Scalar(scalar) => scalar_kind(*scalar),
        StatedType::Json => Kind::Json,
        StatedType::Collection(container, element) => {
            contained(*container, kind(element, is_computed))
        }
        StatedType::Object(members) => {
            let members = members.iter().filter_map(|one| {
                let member = Attribute {
                    wire: one.property.clone(),
                    kind: kind(&one.of, is_computed),
                    presence: match (is_computed, one.is_optional) {
                        (true, _) => Presence::Computed,
                        (false, true) => Presence::Optional,
                        (false, false) => Presence::Required,
                    },
                    ..Attribute::default()
                };
                Some((naming::property(&one.property).ok()?, member))
            });
            Kind::Object(AttributeMap::from_iter(members).into())
        }
    }
}

/// An attribute that the API does not have, ready to be given the type `of`.
pub fn extra(name: &str, of: Option<Typed>) -> Attribute {
    Attribute {
        wire: name.to_owned(),
        kind: match of {
            None | Some(Typed::Text) => Kind::String,
            Some(_) => Kind::Json,
        },
        sent: Sent::Never,
        returned: Returned::Never,
        ..Attribute::default()
    }
}

const OTHER: &str = "the document gives its values another type";

fn scalar_kind(scalar: Primitive) -> Kind {
    match scalar {
        Primitive::String => Kind::String,
        Primitive::Number => Kind::Number,
        Primitive::Integer => Kind::Integer,
        Primitive::Boolean => Kind::Boolean,
    }
}

fn to_scalar(from: &Kind, to: Primitive) -> Result<Kind, &'static str> {
    let to = scalar_kind(to);
    match (from, &to) {
        (Kind::Json | Kind::Scalar(_), _)
        | (Kind::Integer | Kind::Number, Kind::Integer | Kind::Number) => Ok(to),
        _ if *from == to => Ok(to),
        _ => Err(OTHER),
    }
}

fn collection(
    attribute: &Attribute,
    container: Container,
    to: Option<Primitive>,
) -> Result<Kind, &'static str> {
    let element = match (&attribute.kind, container, to) {
        // The model keeps the list that the API has, and `keyed_map` marks it.
        (Kind::List(from) | Kind::Set(from), Container::Map, None)
            if attribute.is_list_of_objects() =>
        {
            return Ok(Kind::List(from.clone()));
        }
        (Kind::List(from) | Kind::Set(from), Container::List | Container::Set, _)
        | (Kind::Map(from), Container::Map, _) => {
            to.map_or_else(|| Ok(Kind::clone(from)), |to| to_scalar(from, to))?
        }
        (Kind::Json, _, Some(to)) => to_scalar(&Kind::Json, to)?,
        (Kind::Json, _, None) => return Err("it needs an element type, as in `list(string)`"),
        (Kind::Object(members), Container::Map, Some(to)) => {
            let mut kinds = members.values().map(|one| match &one.kind {
                Kind::Map(value) if one.inline => value,
                kind => kind,
            });
            kinds.try_fold(Kind::Json, |_, kind| to_scalar(kind, to))?
        }
        _ => return Err(OTHER),
    };
    if container == Container::Set && !members_against_set(attribute, &element).is_empty() {
        return Err("its elements have computed or write-only values");
    }
    Ok(contained(container, element))
}

/// The members, by their address in an `element`, for which `list` cannot be a set: Terraform identifies the element of a
/// set by all of its values.
pub fn members_against_set<'a>(
    list: &Attribute,
    element: &'a Kind,
) -> Vec<(String, &'a Attribute)> {
    let is_unstable = |one: &Attribute| one.write_only || presence::may_be_computed(one.presence);
    let members = element
        .object()
        .filter(|_| list.presence != Presence::Computed);
    let mut found = Vec::new();
    for (name, member) in members.into_iter().flat_map(|all| all.iter()) {
        if is_unstable(member) {
            found.push((name.clone(), member));
        } else {
            let inside = members_against_set(list, &member.kind).into_iter();
            found.extend(inside.map(|(address, one)| (format!("{name}.{address}"), one)));
        }
    }
    found
}

/// The error for a list that cannot be a set, with the members that are in the way.
pub fn no_set(list: &Attribute, (resource, address): (&str, &str)) -> Diagnostic {
    const MOST_NAMED: usize = 5;
    let members = members_against_set(list, &list.kind);
    let named = members.iter().take(MOST_NAMED).map(|(name, member)| {
        let why = match member.presence {
            _ if member.write_only => "is write-only",
            Presence::Computed => "is computed",
            _ => "gets a default if it is omitted",
        };
        format!("`{name}` {why}")
    });
    let mut named = Vec::from_iter(named).join(", ");
    if members.len() > MOST_NAMED {
        named += &format!(", and so on for {} more", members.len() - MOST_NAMED);
    }
    let message = format!(
        "`{address}` of `{resource}` cannot be a set, whose elements must be wholly known in a plan: {named}"
    );
    let entry = Suggestion::attribute(resource, address);
    let help = match list.likely_map_key() {
        Some(key) => {
            let order = Value::object([("key", key.into())]);
            let line = entry.set("type", "map").set("order", order);
            format!("write {line}, or set `order` to `ignore` in place of `type`")
        }
        None => format!("remove `type`, and write {}", entry.set("order", "ignore")),
    };
    Diagnostic::error(Code::ModelInvariant, message).help(help)
}

fn contained(container: Container, element: Kind) -> Kind {
    match container {
        Container::List => Kind::List(Box::new(element)),
        Container::Set => Kind::Set(Box::new(element)),
        Container::Map => Kind::Map(Box::new(element)),
    }
}

/// Whether the attribute is sensitive, or one in it is sensitive or write-only.
pub fn holds_secret(attribute: &Attribute) -> bool {
    let is_secret = |one: &Attribute| one.sensitive || one.write_only;
    attribute.sensitive || attribute.kind.contains(is_secret)
}

/// Sets the type, and drops the settings that applied only to the old one.
fn narrow(attribute: &mut Attribute, kind: Kind) {
    if attribute.kind.innermost() != kind.innermost() {
        attribute.sensitive = holds_secret(attribute);
        attribute.equality = Equality::Exact;
        attribute.example = None;
        attribute.reasons.retain(|reason| !reason.is(Fact::Json));
    }
    if matches!(kind, Kind::Set(_)) {
        attribute
            .validators
            .retain(|check| *check != Validator::Unique);
        if matches!(
            attribute.equality,
            Equality::Unordered | Equality::KeyedBy(_) | Equality::MatchedBy(_)
        ) {
            attribute.equality = Equality::Exact;
        }
    }
    attribute.kind = kind;
}
