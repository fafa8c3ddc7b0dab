//! Looks up the schemas at a property path of one request or response, through unions, lists and maps.

use crate::infer::json_pointer;
use crate::model::{self, Attribute, AttributeMap, Kind, Presence, Returned, Sent};
use crate::openapi::{self, Additional, Api, Envelope, Schema, Shape};
use crate::source::{Pointer, Tree};
use std::collections::BTreeSet;
use std::rc::Rc;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::placeholder;

/// Levels of unions within unions that are searched.
pub(super) const DEEPEST: usize = 6;

/// The schemas at one property path of one body. A value matches any of them; none means that the path does not exist.
#[derive(Clone, Default)]
pub struct Body {
    pub schemas: Vec<Rc<Schema>>,
    /// Whether the object around it requires it.
    pub is_required: bool,
    /// How many levels of the attribute's collection a `*` in its property path has already entered.
    projected: usize,
}

/// A schema that is no union, with the discriminator and its value if the document maps one to it.
struct Variant {
    schema: Rc<Schema>,
    tag: Option<(String, String)>,
}

impl Body {
    /// The object at `wraps` in the request of `operation`.
    pub fn request(api: &Api, operation: Option<&openapi::Operation>, wraps: &str) -> Self {
        let schema = operation.and_then(|one| one.body()?.schema.as_ref());
        Self::of(schema.map(|one| api.schema(one))).at(api, wraps)
    }

    /// The object in a response, which is an element if `unwraps` leads to a list.
    pub fn response(api: &Api, operation: Option<&openapi::Operation>, unwraps: &str) -> Self {
        let schema = operation.and_then(openapi::Operation::success);
        let described = match &api.envelope {
            Some(Envelope::Undocumented(outer)) => unwraps.strip_prefix(outer.as_str()),
            _ => None,
        };
        let body =
            Self::of(schema.map(|one| api.schema(one))).at(api, described.unwrap_or(unwraps));
        let is_list = |one: &Rc<Schema>| matches!(one.shape, Shape::Array(_));
        match body.schemas.iter().any(is_list) {
            true => body.elements(api),
            false => body,
        }
    }

    /// The value of a parameter in any location.
    pub fn parameter(api: &Api, operation: &openapi::Operation, name: &str) -> Self {
        let named = operation.parameters.iter().filter(|one| one.name == name);
        Self::of(named.filter_map(|one| Some(api.schema(one.schema.as_ref()?))))
    }

    pub fn of(schemas: impl IntoIterator<Item = Rc<Schema>>) -> Self {
        Self {
            schemas: Vec::from_iter(schemas),
            ..Self::default()
        }
    }

    pub fn exists(&self) -> bool {
        !self.schemas.is_empty()
    }

    pub fn is_free_form(&self) -> bool {
        let is_open = |one: &Rc<Schema>| {
            matches!(one.shape, Shape::Any | Shape::Object(_))
                && one.properties().is_empty()
                && one.choice().is_none()
        };
        self.exists() && self.schemas.iter().all(is_open)
    }

    pub fn join(mut self, other: Self) -> Self {
        self.schemas.extend(other.schemas);
        self
    }

    /// Follows a property name or a JSON pointer.
    pub fn at(&self, api: &Api, place: &str) -> Self {
        let mut body = Self {
            is_required: true,
            ..Self::of(self.schemas.clone())
        };
        if place.is_empty() {
            return body;
        }
        let steps = match PropertyPath::new(place).is_pointer() {
            true => Pointer::parse(place),
            false => Pointer::root().child(place),
        };
        // The constants of a wrapper object that the runtime puts around the value. Nothing else can be sent in it.
        let mut wrapper: Option<String> = None;
        for step in steps.segments() {
            if let Some(constants) = wrapper.take()
                && body.requires_other(api, |name| {
                    name == step || constants.contains(&format!("{name}="))
                })
            {
                return Self::default();
            }
            let member = body.member(api, &step);
            let is_any = step == "*" || placeholder::address(&step).is_some();
            body = match member.exists() {
                false if is_any || step.parse::<usize>().is_ok() => Self {
                    projected: body.projected + usize::from(step == "*"),
                    is_required: body.is_required,
                    ..Self::of(body.inner(api))
                },
                false if step.starts_with('{') => {
                    wrapper = Some(step);
                    body
                }
                _ => Self {
                    is_required: body.is_required && member.is_required,
                    projected: body.projected,
                    ..member
                },
            };
        }
        body
    }

    /// Whether a request must have a property here that is not `is_given`.
    pub fn requires_other(&self, api: &Api, is_given: impl Fn(&str) -> bool) -> bool {
        let mut properties = self.schemas.iter().flat_map(|one| one.properties());
        properties
            .any(|one| one.required && !is_given(&one.name) && !api.schema(&one.schema).read_only)
    }

    fn member(&self, api: &Api, name: &str) -> Self {
        let variants = self.variants(api);
        let found = variants.iter().filter_map(|one| one.schema.property(name));
        let mut schemas = self.schemas.iter();
        Self {
            is_required: self.exists() && schemas.all(|one| requires(api, one, name, 0)),
            ..Self::of(found.map(|property| api.schema(&property.schema)))
        }
    }

    /// The schemas of the elements of a list, or of the values of a map.
    fn inner(&self, api: &Api) -> Vec<Rc<Schema>> {
        let variants = self.variants(api).into_iter();
        let inner = variants.filter_map(|one| match &one.schema.shape {
            Shape::Array(Some(element)) => Some(api.schema(element)),
            Shape::Object(object) => match &object.additional {
                Additional::Schema(value) => Some(api.schema(value)),
                Additional::Forbidden => None,
                _ => Some(Rc::default()),
            },
            Shape::Array(None) | Shape::Any => Some(Rc::default()),
            _ => None,
        });
        inner.collect()
    }

    pub fn elements(&self, api: &Api) -> Self {
        match self.projected.checked_sub(1) {
            Some(projected) => Self {
                projected,
                ..self.clone()
            },
            None => Self::of(self.inner(api)),
        }
    }

    /// The schemas of the objects or scalars in a value of this type.
    pub fn inside(&self, api: &Api, kind: &Kind) -> Self {
        match kind {
            Kind::List(element) | Kind::Set(element) | Kind::Map(element) => {
                self.elements(api).inside(api, element)
            }
            _ => self.clone(),
        }
    }

    /// The properties of all variants.
    pub fn names(&self, api: &Api) -> Vec<String> {
        let variants = self.variants(api);
        let all = variants.iter().flat_map(|one| one.schema.properties());
        Vec::from_iter(BTreeSet::from_iter(all.map(|one| one.name.clone())))
    }

    /// The allowed values, if each variant lists them.
    pub fn values(&self, api: &Api) -> Option<Vec<model::Literal>> {
        let variants = self.variants(api);
        let is_listed = self.exists() && variants.iter().all(|one| !one.schema.values.is_empty());
        let all = variants.iter().flat_map(|one| &one.schema.values);
        is_listed.then(|| all.filter_map(scalar_literal).collect())
    }

    fn variants(&self, api: &Api) -> Vec<Variant> {
        let mut all = Vec::new();
        for schema in &self.schemas {
            add_variants(api, schema, None, 0, &mut all);
        }
        all
    }

    /// Whether the document still takes or gives values of this type here.
    pub fn fits(&self, api: &Api, kind: &Kind, is_response: bool) -> bool {
        let has_shape = |fits: &dyn Fn(&Shape) -> bool| {
            let mut variants = self.variants(api).into_iter();
            variants.any(|one| one.schema.shape == Shape::Any || fits(&one.schema.shape))
        };
        let has_several_types = |shape: &Shape| matches!(shape, Shape::Scalar(_));
        match kind {
            _ if !self.exists() => false,
            Kind::Json | Kind::Dynamic => true,
            Kind::List(element) | Kind::Set(element) | Kind::Map(element) => {
                let is_map = matches!(kind, Kind::Map(_));
                let is_container = |shape: &Shape| match shape {
                    Shape::Object(_) => is_map,
                    Shape::Array(_) => !is_map,
                    _ => false,
                };
                (self.projected > 0 || has_shape(&is_container))
                    && self.elements(api).fits(api, element, is_response)
            }
            Kind::Object(_) => has_shape(&|shape| matches!(shape, Shape::Object(_))),
            Kind::String => has_shape(&|shape| *shape == Shape::String || has_several_types(shape)),
            Kind::Boolean => {
                has_shape(&|shape| *shape == Shape::Boolean || has_several_types(shape))
            }
            Kind::Integer => has_shape(&|shape| {
                matches!(shape, Shape::Integer | Shape::Number) || has_several_types(shape)
            }),
            Kind::Number => has_shape(&|shape| {
                *shape == Shape::Number
                    || is_response && *shape == Shape::Integer
                    || has_several_types(shape)
            }),
            Kind::Scalar(_) => is_response || has_shape(&has_several_types),
        }
    }

    /// The schemas that best match the variant with these `members`. With `is_whole`, a schema must have all of them.
    pub fn variant(
        &self,
        api: &Api,
        members: &AttributeMap,
        is_request: bool,
        is_whole: bool,
    ) -> Self {
        let members = Vec::from_iter(members.values().filter(|one| {
            !one.inline
                && if is_request {
                    is_sent(one)
                } else {
                    one.returned == Returned::Always
                }
        }));
        let score = |variant: &Variant| {
            let body = Self::of([variant.schema.clone()]);
            let mut score = 0;
            for member in &members {
                let place = body.at(
                    api,
                    if is_request {
                        request_location(member)
                    } else {
                        &member.wire
                    },
                );
                match (member.presence, &member.default) {
                    (Presence::Constant, Some(value)) => {
                        score += 100 * usize::from(has_tag(variant, &place, member, value)?);
                    }
                    _ if place.exists() => score += 1,
                    _ if is_whole => return None,
                    _ => {}
                }
            }
            Some(score).filter(|score| *score > 0 || members.is_empty())
        };
        let all = self.variants(api).into_iter();
        let scored = Vec::from_iter(all.filter_map(|one| Some((score(&one)?, one.schema))));
        let best = scored.iter().map(|(score, _)| *score).max();
        let best = scored.into_iter().filter(|(score, _)| Some(*score) == best);
        Self::of(best.map(|(_, schema)| schema))
    }

    pub fn without(mut self, is_excluded: impl Fn(&Schema) -> bool) -> Self {
        self.schemas.retain(|one| !is_excluded(one));
        self
    }
}

/// Whether the variant is known to have this constant; `None` if it has another.
fn has_tag(
    variant: &Variant,
    place: &Body,
    constant: &Attribute,
    value: &model::Literal,
) -> Option<bool> {
    let listed = place.schemas.iter().flat_map(|one| &one.values);
    let listed = Vec::from_iter(listed.filter_map(scalar_literal));
    match &variant.tag {
        _ if listed.contains(value) => Some(true),
        Some((property, tag)) if *property == constant.wire => {
            (*value == model::Literal::String(tag.clone())).then_some(true)
        }
        _ => listed.is_empty().then_some(false),
    }
}

fn add_variants(
    api: &Api,
    schema: &Rc<Schema>,
    tag: Option<(String, String)>,
    depth: usize,
    all: &mut Vec<Variant>,
) {
    if all
        .iter()
        .any(|one| Rc::ptr_eq(&one.schema, schema) && one.tag == tag)
    {
        return;
    }
    match &schema.shape {
        // The variants of such a union are not all listed.
        Shape::Union(choice) if !choice.can_be_told && choice.branches.is_empty() => {
            all.push(Variant {
                schema: Rc::default(),
                tag,
            });
        }
        Shape::Union(_) => {}
        _ => all.push(Variant {
            schema: schema.clone(),
            tag,
        }),
    }
    let Some(choice) = schema.choice().filter(|_| depth < DEEPEST) else {
        return;
    };
    for branch in &choice.branches {
        let tag = (branch.mapped).then(|| (choice.discriminator.clone(), branch.name.clone()));
        add_variants(api, &api.schema(&branch.position), tag, depth + 1, all);
    }
    for whole in &choice.wholes {
        add_variants(api, &api.schema(&whole.position), None, depth + 1, all);
    }
}

fn requires(api: &Api, schema: &Schema, name: &str, depth: usize) -> bool {
    schema.property(name).is_some_and(|one| one.required)
        || schema.choice().is_some_and(|choice| {
            let mut branches = choice.branches.iter();
            choice.required.contains(name)
                || depth < DEEPEST
                    && !choice.branches.is_empty()
                    && branches
                        .all(|one| requires(api, &api.schema(&one.position), name, depth + 1))
        })
}

pub fn request_location(attribute: &Attribute) -> &str {
    match attribute.sent_at.as_str() {
        "" => &attribute.wire,
        place => place,
    }
}

/// [`request_location`] as a JSON pointer.
pub fn request_pointer(attribute: &Attribute) -> String {
    json_pointer::normalize(request_location(attribute))
}

/// Whether a request body has a value that the configuration or the provider chooses.
pub fn is_sent(attribute: &Attribute) -> bool {
    attribute.presence != Presence::Computed && attribute.sent != Sent::Never
}

/// A value of a document as a literal.
pub fn scalar_literal(value: &Tree) -> Option<model::Literal> {
    match value {
        Tree::String(text) => Some(model::Literal::String(text.to_string())),
        Tree::Number(digits) => Some(model::Literal::Number(digits.to_string())),
        Tree::Boolean(value) => Some(model::Literal::Boolean(*value)),
        _ => None,
    }
}
