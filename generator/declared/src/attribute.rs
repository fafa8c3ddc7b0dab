//! Converts the model's attributes, with their types and validators, to the runtime's declarations.

use super::{leak, slice, text, texts};
use gen_model::model::{self, Kind, Literal};
use std::collections::BTreeMap;
use tfsdk_rest::declaration as declared;

/// Caches converted objects, so that shared ones stay shared. A large API would otherwise grow many times over.
#[derive(Default)]
pub(crate) struct Objects(BTreeMap<usize, &'static [declared::Attribute]>);

impl Objects {
    pub(crate) fn shared(&mut self, all: &model::Attributes) -> &'static [declared::Attribute] {
        if let Some(known) = self.0.get(&all.identity()) {
            return known;
        }
        let converted = self.attributes(all);
        self.0.insert(all.identity(), converted);
        converted
    }

    pub(crate) fn attributes(
        &mut self,
        all: &model::AttributeMap,
    ) -> &'static [declared::Attribute] {
        slice(
            all.iter()
                .map(|(name, one)| attribute(text(name), one, self)),
        )
    }
}

fn attribute(
    name: &'static str,
    attribute: &model::Attribute,
    objects: &mut Objects,
) -> declared::Attribute {
    let mut built = match kind(&attribute.kind, objects) {
        declared::Kind::String => declared::string(name),
        declared::Kind::Integer => declared::integer(name),
        declared::Kind::Number => declared::number(name),
        declared::Kind::Boolean => declared::boolean(name),
        declared::Kind::Json => declared::json(name),
        of @ declared::Kind::Scalar(_) => declared::scalar(name, of),
        declared::Kind::Dynamic => declared::dynamic(name),
        declared::Kind::List(element) => declared::list(name, element),
        declared::Kind::Set(element) => declared::set(name, element),
        declared::Kind::Map(element) => declared::map(name, element),
        declared::Kind::Object(attributes) => declared::object(name, attributes),
    };
    built = match attribute.presence {
        model::Presence::Required => built.required(),
        model::Presence::Optional => built.optional(),
        model::Presence::Computed => built.computed(),
        model::Presence::OptionalComputed => built.optional().computed(),
        model::Presence::Constant => built,
    };
    built = match attribute.plan {
        model::PlanRule::AsConfigured => built,
        model::PlanRule::KeepsPriorValue => built.keeps_prior_value(),
        model::PlanRule::ChangesOnUpdate => built.changes_on_update(),
    };
    if attribute.handling.identifies {
        built = built.identifies();
    }
    if attribute.handling.maybe_returned {
        built = built.maybe_returned();
    }
    if attribute.handling.strictness == model::Strictness::Similar {
        built = built.accepts_similar();
    }
    if attribute.handling.kept_by == Some(model::KeptBy::Omission) {
        built = built.kept_by_omission();
    }
    if attribute.handling.kept_by == Some(model::KeptBy::Mask) {
        built = built.kept_by_mask();
    }
    if attribute.handling.survives_renames {
        built = built.survives_renames();
    }
    if attribute.handling.keeps_imported {
        built = built.keeps_imported();
    }
    if attribute.handling.keeps_unconfigured {
        built = built.keeps_unconfigured();
    }
    if attribute.handling.sent_back {
        built = built.sent_back();
    }
    if attribute.is_cleared_secret() {
        built = built.cleared_when_removed();
    }
    if attribute.handling.lock_version {
        built = built.lock_version();
    }
    if attribute.handling.starts_null {
        built = built.starts_null();
    }
    if attribute.handling.may_default_to_true {
        built = built.may_default_to_true();
    }
    if attribute.handling.never_read {
        built = built.never_read();
    }
    built = match attribute.sent {
        model::Sent::Always => built,
        model::Sent::OnCreate => built.sent_on_create(),
        model::Sent::OnUpdate => built.sent_on_update(),
        model::Sent::Never => built.not_sent(),
    };
    built = match &attribute.equality {
        model::Equality::Exact if attribute.handling.strictness == model::Strictness::Exact => {
            built.equality(declared::Equality::Exact)
        }
        model::Equality::Exact => built,
        model::Equality::Json => built.equality(declared::Equality::Json),
        model::Equality::JsonText => built.equality(declared::Equality::JsonText),
        model::Equality::Subset => built.equality(declared::Equality::Subset),
        model::Equality::CaseInsensitive => built.equality(declared::Equality::CaseInsensitive),
        model::Equality::Unordered => built.equality(declared::Equality::Unordered),
        model::Equality::KeyedBy(key) if attribute.as_map => built.map_by(text(key)),
        model::Equality::KeyedBy(key) => built.equality(declared::Equality::KeyedBy(text(key))),
        model::Equality::MatchedBy(key) => built.equality(declared::Equality::MatchedBy(text(key))),
        model::Equality::Form(form) => built.equality(declared::Equality::Form(self::form(*form))),
    };
    if attribute.has_canonical_form() {
        let forms = [attribute.own_form(), attribute.joint_form()];
        let [own, joint] = forms.map(|jq| text(jq.unwrap_or_default()));
        built = built.equal_by(leak(declared::canonical_forms(own, joint)));
    }
    if let Some(value) = &attribute.default {
        built = match attribute.presence {
            model::Presence::Constant => built.constant(leak(literal(value))),
            _ => built.default(leak(literal(value))),
        };
    }
    built = match attribute.effective_reset() {
        Some(model::Reset::To(value)) => built.resets_to(leak(literal(value))),
        Some(_) => built.resets(),
        None => built,
    };
    built.replaces = attribute.replaces;
    built.returned = attribute.returned == model::Returned::Always;
    built.sensitive = attribute.sensitive;
    if attribute.write_only {
        built = built.write_only();
    }
    built.doc = text(&attribute.description);
    built.deprecated = text(&attribute.deprecated);
    if attribute.whole {
        built = built.whole();
    } else if attribute.inline {
        built = built.inline();
    }
    built.clear = same_variant!(attribute.effective_clear(), Clear => Clear:
        ByBody Null AlwaysNull Empty Omit);
    let named = attribute.inline || attribute.wire == name || attribute.wire.is_empty();
    built = match attribute.places() {
        None if named => built,
        None => built.wire(text(&attribute.wire)),
        Some(places) => built.read_and_sent_at(leak(places.map(|place| text(&place)))),
    };
    let validators: Vec<_> = attribute.validators.iter().map(validator).collect();
    built.validate(leak(validators))
}

fn kind(kind: &Kind, objects: &mut Objects) -> declared::Kind {
    let mut element = |element: &Kind| match element {
        // Terraform has no collections of dynamic values.
        Kind::Dynamic => &declared::JSON,
        other => leak(self::kind(other, objects)),
    };
    match kind {
        Kind::String => declared::Kind::String,
        Kind::Integer => declared::Kind::Integer,
        Kind::Number => declared::Kind::Number,
        Kind::Boolean => declared::Kind::Boolean,
        Kind::Json => declared::Kind::Json,
        Kind::Dynamic => declared::Kind::Dynamic,
        Kind::Scalar(of) => declared::Kind::Scalar(same_variant!(of, Scalar => Scalar:
            TextOrNumber TextOrBoolean NumberOrBoolean Any)),
        Kind::List(of) => declared::Kind::List(element(of)),
        Kind::Set(of) => declared::Kind::Set(element(of)),
        Kind::Map(of) => declared::Kind::Map(element(of)),
        Kind::Object(members) => declared::Kind::Object(objects.shared(members)),
    }
}

pub(crate) fn literal(literal: &Literal) -> declared::Literal {
    match literal {
        Literal::String(value) => declared::Literal::Text(text(value)),
        Literal::Number(digits) => declared::Literal::Number(text(digits)),
        Literal::Boolean(value) => declared::Literal::Boolean(*value),
        Literal::Json(json) => declared::Literal::Json(text(json)),
    }
}

fn form(form: model::Form) -> declared::Form {
    same_variant!(form, Form => Form:
        Timestamp Date Duration Uuid Ip Ipv4 Ipv6 Cidr Ipv4Cidr Ipv6Cidr MacAddress Base64 Decimal
        Url Float32 Float64 Int32 Int64 Uint32 Uint64 DnsName Quantity)
}

fn validator(validator: &model::Validator) -> declared::Validator {
    match validator {
        model::Validator::LengthAtLeast(count) => declared::Validator::LengthAtLeast(*count),
        model::Validator::LengthAtMost(count) => declared::Validator::LengthAtMost(*count),
        model::Validator::Pattern(pattern) => declared::Validator::Pattern(text(pattern)),
        model::Validator::OneOf(values) => declared::Validator::OneOf(texts(values)),
        model::Validator::OnlyWith { attribute, values } => {
            declared::Validator::OnlyWith(text(attribute), texts(values))
        }
        model::Validator::NeededWith { attribute, values } => {
            declared::Validator::NeededWith(text(attribute), texts(values))
        }
        model::Validator::AtLeast(bound) => declared::Validator::AtLeast(text(bound)),
        model::Validator::AtMost(bound) => declared::Validator::AtMost(text(bound)),
        model::Validator::MultipleOf(bound) => declared::Validator::MultipleOf(text(bound)),
        model::Validator::SizeAtLeast(count) => declared::Validator::SizeAtLeast(*count),
        model::Validator::SizeAtMost(count) => declared::Validator::SizeAtMost(*count),
        model::Validator::Unique => declared::Validator::Unique,
        model::Validator::GreaterThan(bound) => declared::Validator::GreaterThan(text(bound)),
        model::Validator::LessThan(bound) => declared::Validator::LessThan(text(bound)),
        model::Validator::Form(form) => declared::Validator::Form(self::form(*form)),
        model::Validator::Keys(check) => declared::Validator::Keys(leak(self::validator(check))),
        model::Validator::Requires(names) => declared::Validator::Requires(texts(names)),
        model::Validator::ConflictsWith(names) => declared::Validator::ConflictsWith(texts(names)),
        model::Validator::AtLeastOneOf(names) => declared::Validator::AtLeastOneOf(texts(names)),
        model::Validator::ExactlyOneOf(names) => declared::Validator::ExactlyOneOf(texts(names)),
    }
}
