//! Applies vendor extensions (`x-speakeasy-*`, `x-terraform-*`, `x-ms-*`, ...) to attributes. They override inference,
//! and the mapping overrides them.

use super::presence;
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::model::data::VendorExtension;
use crate::model::{
    Attribute, AttributeMap, Equality, Kind, PlanRule, Presence, Reason, Returned, Validator,
};
use crate::openapi::{Api, Location, Method, Operation, Schema};
use crate::source::{Position, Tree};
use crate::{infer, naming};
use std::rc::Rc;

/// Names the attribute that fills a path parameter.
const MATCH: &str = "x-speakeasy-match";

/// The extensions that name an attribute, in order of precedence.
const NAMES: [&str; 2] = ["x-terraform-field-name", "x-speakeasy-name-override"];

const SECRET: [&str; 4] = [
    "x-ms-secret",
    "x-speakeasy-param-sensitive",
    "x-terraform-sensitive",
    "x-xgen-secret",
];

/// Whether unions and constants get the attributes that Speakeasy generates for them.
pub fn has_speakeasy_shapes(api: &Api) -> bool {
    api.reads_family("x-speakeasy")
}

/// The reason of an attribute that exists only to match Speakeasy's providers.
pub fn speakeasy_reason() -> Reason {
    infer::reason("extension", "Speakeasy's providers have it")
}

/// Whether `operation` belongs to an entity whose resource keeps Speakeasy's shape.
pub fn is_speakeasy_entity(api: &Api, operation: &Operation) -> bool {
    api.stated(&operation.position, "x-speakeasy-entity-operation")
        .is_some()
}

fn text<'a>(schemas: &'a [Rc<Schema>], name: &str) -> Option<&'a str> {
    let mut values = schemas
        .iter()
        .filter_map(|schema| schema.extensions.get(name));
    values.find_map(Tree::as_str)
}

fn flag(schemas: &[Rc<Schema>], name: &str) -> Option<bool> {
    let mut values = schemas
        .iter()
        .filter_map(|schema| schema.extensions.get(name));
    values.find_map(Tree::as_bool)
}

/// The description that an extension gives to a resource; empty without one.
pub fn description(schema: &Schema) -> String {
    let stated = schema.extensions.get("x-speakeasy-entity-description");
    stated.and_then(Tree::as_str).unwrap_or_default().to_owned()
}

/// The name that an extension gives to a property.
pub fn name(api: &Api, field: &Field) -> Option<String> {
    if !api.reads_extensions() {
        return None;
    }
    let schemas = field.schemas(api);
    let mut given = NAMES.iter().filter_map(|name| text(&schemas, name));
    given.next().map(str::to_owned)
}

/// The attribute whose property is marked `x-terraform-id`.
pub fn identity(api: &Api, shapes: &Shapes, attributes: &AttributeMap) -> Option<String> {
    if !api.reads_extensions() {
        return None;
    }
    let is_marked = |(_, attribute): &(&String, &Attribute)| {
        let schemas = Field::named(shapes, &attribute.wire).schemas(api);
        flag(&schemas, "x-terraform-id") == Some(true)
    };
    let marked = attributes.iter().find(is_marked);
    marked.map(|(name, _)| name.clone())
}

/// The name that an extension gives to the attribute of a parameter.
pub fn parameter(api: &Api, position: &Position) -> Option<String> {
    let names = ["x-speakeasy-name-override", "x-terraform-header"];
    let stated = names.iter().find_map(|name| api.stated(position, name))?;
    naming::attribute(stated.as_str()?).ok()
}

/// The attribute that fills the path parameter at index `place`, and the extension that specifies it.
pub fn binding(
    api: &Api,
    operations: &[&Operation],
    place: usize,
    attributes: &AttributeMap,
    sink: &mut Sink,
) -> Option<(String, &'static str)> {
    let (name, position) = operations.iter().find_map(|operation| {
        let parameter = infer::parameters(&operation.path).into_iter().nth(place)?;
        matched_by(api, operation, &parameter)
    })?;
    // A parent's key has no property: the parameter is an attribute of that name.
    let is_parent = operations.iter().any(|operation| {
        operation.method == Method::Post && infer::parameters(&operation.path).len() > place
    });
    if !attributes.contains_key(&name) && !is_parent {
        report_unmatched(&name, &position, attributes, sink);
        return None;
    }
    Some((name, MATCH))
}

/// The attribute that fills the path `parameter`, and the location of the extension that specifies it.
pub fn matched_by(api: &Api, operation: &Operation, parameter: &str) -> Option<(String, Position)> {
    let declared = operation.parameter_in(Location::Path, parameter)?;
    let stated = api.stated(&declared.position, MATCH)?;
    let name = naming::attribute(stated.as_str()?).ok()?;
    Some((name, declared.position.child(MATCH)))
}

/// The name that an extension gives to the attribute of a parameter of the path.
pub fn in_path(api: &Api, operation: &Operation, parameter: &str) -> Option<String> {
    let declared = operation.parameter_in(Location::Path, parameter)?;
    self::parameter(api, &declared.position)
}

/// Warns that `x-speakeasy-match` names an attribute that does not exist.
fn report_unmatched(name: &str, place: &Position, known: &AttributeMap, sink: &mut Sink) {
    let help = match nearest(known.keys(), name) {
        Some(nearest) => format!("did you mean `{nearest}`?"),
        None => "name an attribute of the same object".to_owned(),
    };
    sink.push(
        Diagnostic::warning(Code::Malformed, format!("there is no attribute `{name}`"))
            .at_value(place, "has no effect")
            .help(help),
    );
}

/// Applies the extensions on the field's schemas to its attribute.
pub fn apply(api: &Api, field: &Field, attribute: &mut Attribute) {
    if !api.reads_extensions() {
        return;
    }
    let schemas = field.schemas(api);
    if schemas.iter().all(|schema| schema.extensions.is_empty()) {
        return;
    }
    let is_set = |name: &str| flag(&schemas, name) == Some(true);
    let configured = attribute.presence != Presence::Computed;
    let mut names = apply_presence(&schemas, attribute);
    let suppressed = "x-speakeasy-param-suppress-computed-diff";
    if is_set(suppressed) && attribute.plan == PlanRule::ChangesOnUpdate {
        presence::keep_prior(attribute);
        names.push(suppressed);
    }
    for name in SECRET {
        if is_set(name) {
            attribute.sensitive = true;
            attribute.example = None;
            names.push(name);
        }
    }
    let unordered = "x-terraform-ignore-order";
    if is_set(unordered) && matches!(attribute.kind, Kind::List(_)) {
        attribute.equality = Equality::Unordered;
        names.push(unordered);
    }
    let deprecation = "x-speakeasy-deprecation-message";
    if let Some(message) = text(&schemas, deprecation).filter(|_| !attribute.deprecated.is_empty())
    {
        attribute.deprecated = message.trim().to_owned();
        names.push(deprecation);
    }
    let write_only = "x-speakeasy-terraform-write-only";
    if is_set(write_only) && configured {
        attribute.write_only = true;
        if attribute.presence == Presence::OptionalComputed {
            attribute.presence = Presence::Optional;
        }
        attribute.returned = Returned::Never;
        // Nothing is stored that could be kept or compared.
        attribute.plan = PlanRule::AsConfigured;
        attribute.replaces = false;
        names.push(write_only);
    }
    names.extend(already_applied(&schemas, attribute));
    if let Some(name) = NAMES.iter().find(|name| text(&schemas, name).is_some()) {
        names.push(name);
    }
    attribute
        .reasons
        .extend(names.into_iter().map(VendorExtension).map(Reason::of));
}

/// Applies the extensions that decide presence, and returns their names.
fn apply_presence(schemas: &[Rc<Schema>], attribute: &mut Attribute) -> Vec<&'static str> {
    let flag = |name: &str| flag(schemas, name);
    let is_set = |name: &str| flag(name) == Some(true);
    let returned = attribute.returned == Returned::Always;
    let mut names: Vec<&str> = Vec::new();
    let mut presence = |attribute: &mut Attribute, name, presence| {
        if presence == Presence::OptionalComputed {
            attribute.reset = None;
        }
        attribute.presence = presence;
        attribute.plan = match presence {
            Presence::OptionalComputed => PlanRule::KeepsPriorValue,
            _ => PlanRule::AsConfigured,
        };
        names.push(name);
    };
    let when_optional = match returned {
        true => Presence::OptionalComputed,
        false => Presence::Optional,
    };
    let optional = "x-speakeasy-param-optional";
    if is_set(optional) && attribute.presence == Presence::Required {
        presence(attribute, optional, when_optional);
    }
    for name in ["x-terraform-computed", "x-speakeasy-param-computed"] {
        let open = [Presence::Required, Presence::Optional].contains(&attribute.presence);
        if is_set(name) && open && returned {
            presence(attribute, name, Presence::OptionalComputed);
        }
    }
    let (computed, plan_only) = (
        "x-speakeasy-param-computed",
        "x-speakeasy-terraform-plan-only",
    );
    for (name, says) in [
        (computed, flag(computed) == Some(false)),
        (plan_only, is_set(plan_only)),
    ] {
        if says && attribute.presence == Presence::OptionalComputed && attribute.default.is_none() {
            presence(attribute, name, Presence::Optional);
        }
    }
    names
}

/// The extensions that were already applied when the schema was read, and that had an effect on the attribute.
fn already_applied(schemas: &[Rc<Schema>], attribute: &Attribute) -> Vec<&'static str> {
    let set = |name, shows: bool| (name, shows && flag(schemas, name) == Some(true));
    let says = |name: &str, word: &str| text(schemas, name) == Some(word);
    let present = |name: &str| {
        schemas
            .iter()
            .find_map(|schema| schema.extensions.get(name))
    };
    let opens = |value: &Tree| value.get("modelAsString").and_then(Tree::as_bool) == Some(true);
    let json = attribute.kind == Kind::Json;
    let computed = attribute.presence == Presence::Computed;
    let never = attribute.returned == Returned::Never;
    let replaces = attribute.replaces;
    let distinct = matches!(attribute.kind, Kind::Set(_))
        || attribute.equality == Equality::Unordered
        || attribute.validators.contains(&Validator::Unique);
    let either = matches!(attribute.kind, Kind::Scalar(_));
    let all = [
        set("x-google-immutable", replaces),
        set("x-kubernetes-embedded-resource", json),
        set("x-kubernetes-int-or-string", either),
        (
            "x-kubernetes-list-type",
            distinct && says("x-kubernetes-list-type", "set"),
        ),
        set("x-kubernetes-preserve-unknown-fields", json),
        ("x-ms-enum", present("x-ms-enum").is_some_and(opens)),
        (
            "x-ms-mutability",
            present("x-ms-mutability").is_some_and(|words| words.elements().len() < 3),
        ),
        set("x-speakeasy-param-force-new", replaces),
        set("x-speakeasy-param-readonly", computed),
        (
            "x-speakeasy-type-override",
            json && says("x-speakeasy-type-override", "any"),
        ),
        (
            "x-speakeasy-unknown-values",
            says("x-speakeasy-unknown-values", "allow"),
        ),
        set("x-terraform-force-new", replaces),
        set("x-terraform-immutable", replaces),
        set("x-terraform-write-only", never),
    ];
    let applied = all.into_iter().filter(|(_, had_effect)| *had_effect);
    applied.map(|(name, _)| name).collect()
}
