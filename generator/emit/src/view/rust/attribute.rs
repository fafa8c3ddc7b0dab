//! Prints attributes as Rust, such as `string("name").required()`, with a static for each nested object.

use super::expression::{Expression, atom, call, reference, slice, source_code, string};
use super::layout::right_side;
use crate::model;
use crate::view::ObjectView;
use crate::view::name;
use std::collections::BTreeMap;

/// The printed value of the root static, and the statics of its nested objects.
pub struct Tree {
    pub attributes: String,
    pub objects: Vec<ObjectView>,
}

type Attributes = model::AttributeMap;

/// Prints attributes. Shared objects are referred to by their module.
pub struct AttributePrinter<'a> {
    /// Modules of shared objects by name.
    modules: BTreeMap<&'a str, String>,
}

impl<'a> AttributePrinter<'a> {
    pub fn new(model: &'a model::Provider) -> Self {
        Self {
            modules: name::modules(model.objects.keys().map(String::as_str)),
        }
    }

    pub fn module(&self, object: &str) -> &str {
        self.modules.get(object).map_or("", String::as_str)
    }

    /// Prints `attributes` as the value of the static whose declaration begins with `left`. Nested objects are named by
    /// their path, which begins with `prefix`.
    pub fn tree(&self, left: &str, prefix: &str, attributes: &Attributes) -> Tree {
        let mut nested = Vec::new();
        collect(prefix, attributes, &mut nested);
        let names = name::statics(nested.iter().map(|(path, _)| path.as_str()));
        let print = |left: &str, path: &str, attributes: &Attributes| {
            let elements = attributes.iter().map(|(name, attribute)| {
                let object = attribute.kind.object().map(|object| match object.shared() {
                    Some(name) => format!("crate::objects::{}::ATTRIBUTES", self.module(name)),
                    None => names[below(path, name).as_str()].clone(),
                });
                element(name, attribute, object.unwrap_or_default())
            });
            right_side(left, &slice(elements.collect()))
        };
        Tree {
            attributes: print(left, prefix, attributes),
            objects: nested
                .iter()
                .map(|(path, attributes)| {
                    let name = names[path.as_str()].clone();
                    let left = format!("static {name}: &[Attribute] =");
                    ObjectView {
                        attributes: print(&left, path, attributes),
                        name,
                    }
                })
                .collect(),
        }
    }
}

fn below(path: &str, name: &str) -> String {
    if path.is_empty() {
        name.to_owned()
    } else {
        format!("{path}.{name}")
    }
}

/// Collects the nested objects that are not shared, with their paths.
fn collect<'a>(path: &str, attributes: &'a Attributes, nested: &mut Vec<(String, &'a Attributes)>) {
    for (name, attribute) in attributes {
        if let Some(object) = attribute.kind.object()
            && object.shared().is_none()
        {
            let path = below(path, name);
            nested.push((path.clone(), object));
            collect(&path, object, nested);
        }
    }
}

/// One attribute. `object` is the path of the static with its nested attributes.
fn element(name: &str, attribute: &model::Attribute, object: String) -> Expression {
    let object = || atom(object.clone());
    let collection = |constructor, element| {
        call(
            constructor,
            [string(name), reference(element_kind(element, &object))],
        )
    };
    let mut chain = match &attribute.kind {
        model::Kind::String => call("string", [string(name)]),
        model::Kind::Integer => call("integer", [string(name)]),
        model::Kind::Number => call("number", [string(name)]),
        model::Kind::Boolean => call("boolean", [string(name)]),
        model::Kind::Scalar(of) => call("scalar", [string(name), atom(scalar(*of))]),
        model::Kind::Json => call("json", [string(name)]),
        model::Kind::Dynamic => call("dynamic", [string(name)]),
        model::Kind::List(element) => collection("list", element),
        model::Kind::Set(element) => collection("set", element),
        model::Kind::Map(element) => collection("map", element),
        model::Kind::Object(_) => call("object", [string(name), object()]),
    };
    chain = match attribute.presence {
        model::Presence::Required => chain.method("required", []),
        model::Presence::Optional => chain.method("optional", []),
        model::Presence::Computed => chain.method("computed", []),
        model::Presence::OptionalComputed => chain.method("optional", []).method("computed", []),
        model::Presence::Constant => chain,
    };
    if attribute.whole {
        chain = chain.method("whole", []);
    } else if attribute.inline {
        chain = chain.method("inline", []);
    }
    chain = match attribute.plan {
        model::PlanRule::AsConfigured => chain,
        model::PlanRule::KeepsPriorValue => chain.method("keeps_prior_value", []),
        model::PlanRule::ChangesOnUpdate => chain.method("changes_on_update", []),
    };
    if attribute.handling.identifies {
        chain = chain.method("identifies", []);
    }
    if attribute.handling.maybe_returned {
        chain = chain.method("maybe_returned", []);
    }
    if attribute.handling.strictness == model::Strictness::Similar {
        chain = chain.method("accepts_similar", []);
    }
    if attribute.handling.kept_by == Some(model::KeptBy::Omission) {
        chain = chain.method("kept_by_omission", []);
    }
    if attribute.handling.kept_by == Some(model::KeptBy::Mask) {
        chain = chain.method("kept_by_mask", []);
    }
    if attribute.handling.survives_renames {
        chain = chain.method("survives_renames", []);
    }
    if attribute.handling.keeps_imported {
        chain = chain.method("keeps_imported", []);
    }
    if attribute.handling.keeps_unconfigured {
        chain = chain.method("keeps_unconfigured", []);
    }
    if attribute.handling.sent_back {
        chain = chain.method("sent_back", []);
    }
    if attribute.is_cleared_secret() {
        chain = chain.method("cleared_when_removed", []);
    }
    if attribute.handling.lock_version {
        chain = chain.method("lock_version", []);
    }
    if attribute.handling.starts_null {
        chain = chain.method("starts_null", []);
    }
    if attribute.handling.may_default_to_true {
        chain = chain.method("may_default_to_true", []);
    }
    if attribute.handling.never_read {
        chain = chain.method("never_read", []);
    }
    if attribute.replaces {
        chain = chain.method("forces_replacement", []);
    }
    if let Some(places) = attribute.places() {
        let places = places.iter().map(|place| string(place)).collect();
        chain = chain.method("read_and_sent_at", [slice(places)]);
    } else if attribute.wire != name && !attribute.inline && !attribute.wire.is_empty() {
        chain = chain.method("wire", [string(&attribute.wire)]);
    }
    chain = match attribute.sent {
        model::Sent::Always => chain,
        model::Sent::OnCreate => chain.method("sent_on_create", []),
        model::Sent::OnUpdate => chain.method("sent_on_update", []),
        model::Sent::Never => chain.method("not_sent", []),
    };
    chain = match attribute.returned {
        model::Returned::Always => chain,
        model::Returned::Never => chain.method("not_returned", []),
    };
    if attribute.sensitive {
        chain = chain.method("sensitive", []);
    }
    if attribute.write_only {
        chain = chain.method("write_only", []);
    }
    chain = match attribute.effective_clear() {
        model::Clear::ByBody => chain,
        clear => chain.method("clear", [atom(format!("Clear::{clear:?}"))]),
    };
    if let (model::Equality::KeyedBy(key), true) = (&attribute.equality, attribute.as_map) {
        chain = chain.method("map_by", [string(key)]);
    } else if let Some(equality) = equality(attribute) {
        chain = chain.method("equality", [equality]);
    }
    if attribute.has_canonical_form() {
        let forms = [attribute.own_form(), attribute.joint_form()];
        let forms = forms.map(|jq| source_code(jq.unwrap_or_default()));
        chain = chain.method("equal_by", [reference(call("canonical_forms", forms))]);
    }
    if !attribute.validators.is_empty() {
        let validators = attribute.validators.iter().map(validator).collect();
        chain = chain.method("validate", [slice(validators)]);
    }
    if let Some(default) = &attribute.default {
        let word = match attribute.presence {
            model::Presence::Constant => "constant",
            _ => "default",
        };
        chain = chain.method(word, [reference(literal(default))]);
    }
    chain = match attribute.effective_reset() {
        Some(model::Reset::To(value)) => chain.method("resets_to", [reference(literal(value))]),
        Some(_) => chain.method("resets", []),
        None => chain,
    };
    described(chain, &attribute.deprecated, &attribute.description)
}

fn element_kind(kind: &model::Kind, object: &impl Fn() -> Expression) -> Expression {
    let collection = |constructor, element: &model::Kind| {
        call(constructor, [reference(element_kind(element, object))])
    };
    match kind {
        model::Kind::String => atom("STRING"),
        model::Kind::Integer => atom("INTEGER"),
        model::Kind::Number => atom("NUMBER"),
        model::Kind::Boolean => atom("BOOLEAN"),
        model::Kind::Scalar(of) => atom(scalar(*of)),
        model::Kind::Json | model::Kind::Dynamic => atom("JSON"),
        model::Kind::List(element) => collection("list_of", element),
        model::Kind::Set(element) => collection("set_of", element),
        model::Kind::Map(element) => collection("map_of", element),
        model::Kind::Object(_) => call("object_of", [object()]),
    }
}

fn scalar(of: model::Scalar) -> &'static str {
    match of {
        model::Scalar::TextOrNumber => "TEXT_OR_NUMBER",
        model::Scalar::TextOrBoolean => "TEXT_OR_BOOLEAN",
        model::Scalar::NumberOrBoolean => "NUMBER_OR_BOOLEAN",
        model::Scalar::Any => "ANY_SCALAR",
    }
}

/// `None` if the attribute's type implies its equality.
fn equality(attribute: &model::Attribute) -> Option<Expression> {
    match &attribute.equality {
        model::Equality::Exact => (attribute.handling.strictness == model::Strictness::Exact)
            .then(|| atom("Equality::Exact")),
        model::Equality::Json if attribute.kind == model::Kind::Json => None,
        model::Equality::Json => Some(atom("Equality::Json")),
        model::Equality::JsonText => Some(atom("Equality::JsonText")),
        model::Equality::Subset => Some(atom("Equality::Subset")),
        model::Equality::CaseInsensitive => Some(atom("Equality::CaseInsensitive")),
        model::Equality::Form(form) => Some(call("Equality::Form", [string_format(*form)])),
        model::Equality::Unordered => Some(atom("Equality::Unordered")),
        model::Equality::KeyedBy(property) => Some(call("Equality::KeyedBy", [string(property)])),
        model::Equality::MatchedBy(property) => {
            Some(call("Equality::MatchedBy", [string(property)]))
        }
    }
}

pub fn texts(values: &[String]) -> Expression {
    slice(values.iter().map(|value| string(value)).collect())
}

fn string_format(form: model::Form) -> Expression {
    atom(format!("Form::{form:?}"))
}

fn validator(check: &model::Validator) -> Expression {
    let names = |name, names: &[String]| call(name, [texts(names)]);
    let count = |name, number: &u64| call(name, [atom(number.to_string())]);
    match check {
        model::Validator::LengthAtLeast(number) => count("length_at_least", number),
        model::Validator::LengthAtMost(number) => count("length_at_most", number),
        model::Validator::Pattern(pattern) => call("pattern", [string(pattern)]),
        model::Validator::OneOf(values) => call("one_of", [texts(values)]),
        model::Validator::AtLeast(bound) => call("at_least", [string(bound)]),
        model::Validator::AtMost(bound) => call("at_most", [string(bound)]),
        model::Validator::MultipleOf(divisor) => call("multiple_of", [string(divisor)]),
        model::Validator::SizeAtLeast(number) => count("size_at_least", number),
        model::Validator::SizeAtMost(number) => count("size_at_most", number),
        model::Validator::Unique => call("unique", []),
        model::Validator::OnlyWith { attribute, values } => {
            call("only_with", [string(attribute), texts(values)])
        }
        model::Validator::NeededWith { attribute, values } => {
            call("needed_with", [string(attribute), texts(values)])
        }
        model::Validator::GreaterThan(bound) => call("greater_than", [string(bound)]),
        model::Validator::LessThan(bound) => call("less_than", [string(bound)]),
        model::Validator::Form(form) => call("form", [string_format(*form)]),
        model::Validator::Keys(check) => call("keys", [reference(validator(check))]),
        model::Validator::Requires(others) => names("requires", others),
        model::Validator::ConflictsWith(others) => names("conflicts_with", others),
        model::Validator::AtLeastOneOf(others) => names("at_least_one_of", others),
        model::Validator::ExactlyOneOf(others) => names("exactly_one_of", others),
    }
}

pub fn literal(literal: &model::Literal) -> Expression {
    match literal {
        model::Literal::String(value) => call("text", [string(value)]),
        model::Literal::Number(digits) => call("number_value", [string(digits)]),
        model::Literal::Boolean(value) => call("boolean_value", [atom(value.to_string())]),
        model::Literal::Json(json) => call("json_value", [string(json)]),
    }
}

/// Appends the deprecation message and the description.
pub fn described(mut chain: Expression, deprecated: &str, description: &str) -> Expression {
    if !deprecated.is_empty() {
        chain = chain.method("deprecated", [string(deprecated)]);
    }
    if !description.is_empty() {
        chain = chain.method("doc", [string(description)]);
    }
    chain
}
