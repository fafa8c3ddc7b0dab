//! One attribute with its type and validators, such as `string("name").required()`.

use super::{Reference, declared, reference, slice, source_code, text, texts};
use gen_model::model::{self, Equality, KeptBy, Kind, Literal, Presence, Strictness, Validator};

/// `members` are the attributes of its object, or of the objects in its collection. Other types ignore them.
pub fn attribute(
    name: &str,
    attribute: &model::Attribute,
    members: declared::Attributes,
) -> declared::Attribute {
    let mut built = typed(name, &attribute.kind, members);
    built = with_presence(built, attribute);
    built = with_handling(built, attribute);
    set_if!(attribute.replaces, built.forces_replacement());
    built = with_property(built, name, attribute);
    set_if!(attribute.sensitive, built.sensitive());
    set_if!(attribute.write_only, built.write_only());
    set_some!(built.clear(clear(attribute.effective_clear())));
    built = with_equality(built, attribute);
    let alias =
        (!attribute.alias_of.is_empty()).then(|| call!(alias_of(text(&attribute.alias_of))));
    let validators = attribute.validators.iter().map(validator).chain(alias);
    set_nonempty!(built.validate(slice(validators)));
    built = with_default(built, attribute);
    set_nonempty!(built.deprecated(text(&attribute.deprecated)));
    set_nonempty!(built.doc(text(&attribute.description)));
    built
}

fn typed(name: &str, kind: &Kind, members: declared::Attributes) -> declared::Attribute {
    let name = text(name);
    match kind {
        Kind::String => call!(string(name)),
        Kind::Integer => call!(integer(name)),
        Kind::Number => call!(number(name)),
        Kind::Boolean => call!(boolean(name)),
        Kind::Scalar(types) => call!(scalar(name, scalar(*types))),
        Kind::Json => call!(json(name)),
        Kind::Dynamic => call!(dynamic(name)),
        Kind::List(of) => call!(list(name, element(of, members))),
        Kind::Set(of) => call!(set(name, element(of, members))),
        Kind::Map(of) => call!(map(name, element(of, members))),
        Kind::Object(_) => call!(object(name, members)),
    }
}

fn element(kind: &Kind, members: declared::Attributes) -> Reference<declared::Kind> {
    reference(match kind {
        Kind::String => call!(STRING),
        Kind::Integer => call!(INTEGER),
        Kind::Number => call!(NUMBER),
        Kind::Boolean => call!(BOOLEAN),
        Kind::Scalar(types) => scalar(*types),
        // Terraform has no collections of dynamic values.
        Kind::Json | Kind::Dynamic => call!(JSON),
        Kind::List(of) => call!(list_of(element(of, members))),
        Kind::Set(of) => call!(set_of(element(of, members))),
        Kind::Map(of) => call!(map_of(element(of, members))),
        Kind::Object(_) => call!(object_of(members)),
    })
}

fn scalar(types: model::Scalar) -> declared::Kind {
    match types {
        model::Scalar::TextOrNumber => call!(TEXT_OR_NUMBER),
        model::Scalar::TextOrBoolean => call!(TEXT_OR_BOOLEAN),
        model::Scalar::NumberOrBoolean => call!(NUMBER_OR_BOOLEAN),
        model::Scalar::Any => call!(ANY_SCALAR),
    }
}

fn with_presence(
    mut built: declared::Attribute,
    attribute: &model::Attribute,
) -> declared::Attribute {
    match attribute.presence {
        Presence::Required => set!(built.required()),
        Presence::Optional => set!(built.optional()),
        Presence::Computed => set!(built.computed()),
        Presence::OptionalComputed => {
            set!(built.optional());
            set!(built.computed());
        }
        Presence::Constant => {}
    }
    if attribute.whole {
        set!(built.whole());
    } else if attribute.inline {
        set!(built.inline());
    }
    match attribute.plan {
        model::PlanRule::AsConfigured => {}
        model::PlanRule::KeepsPriorValue => set!(built.keeps_prior_value()),
        model::PlanRule::ChangesOnUpdate => set!(built.changes_on_update()),
    }
    built
}

fn with_handling(
    mut built: declared::Attribute,
    attribute: &model::Attribute,
) -> declared::Attribute {
    let handling = &attribute.handling;
    set_if!(handling.identifies, built.identifies());
    set_if!(handling.maybe_returned, built.maybe_returned());
    set_if!(
        handling.strictness == Strictness::Similar,
        built.accepts_similar()
    );
    set_if!(
        handling.kept_by == Some(KeptBy::Omission),
        built.kept_by_omission()
    );
    set_if!(handling.kept_by == Some(KeptBy::Mask), built.kept_by_mask());
    set_if!(handling.survives_renames, built.survives_renames());
    set_if!(handling.keeps_imported, built.keeps_imported());
    set_if!(handling.keeps_unconfigured, built.keeps_unconfigured());
    set_if!(handling.sent_back, built.sent_back());
    set_if!(attribute.is_cleared_secret(), built.cleared_when_removed());
    set_if!(handling.lock_version, built.lock_version());
    set_if!(handling.starts_null, built.starts_null());
    set_if!(handling.may_default_to_true, built.may_default_to_true());
    set_if!(handling.never_read, built.never_read());
    built
}

/// Where requests and responses have the attribute, and which of them do.
fn with_property(
    mut built: declared::Attribute,
    name: &str,
    attribute: &model::Attribute,
) -> declared::Attribute {
    if let Some([read, sent]) = attribute.places() {
        set!(built.read_and_sent_at(reference([text(&read), text(&sent)])));
    } else if attribute.wire != name && !attribute.inline {
        set_nonempty!(built.wire(text(&attribute.wire)));
    }
    match attribute.sent {
        model::Sent::Always => {}
        model::Sent::OnCreate => set!(built.sent_on_create()),
        model::Sent::OnUpdate => set!(built.sent_on_update()),
        model::Sent::Never => set!(built.not_sent()),
    }
    match attribute.returned {
        model::Returned::Always => {}
        model::Returned::Never => set!(built.not_returned()),
    }
    built
}

/// `None` for the default.
fn clear(clear: model::Clear) -> Option<declared::Clear> {
    match clear {
        model::Clear::ByBody => None,
        model::Clear::Null => Some(call!(Clear::Null)),
        model::Clear::AlwaysNull => Some(call!(Clear::AlwaysNull)),
        model::Clear::Empty => Some(call!(Clear::Empty)),
        model::Clear::Omit => Some(call!(Clear::Omit)),
    }
}

fn with_equality(
    mut built: declared::Attribute,
    attribute: &model::Attribute,
) -> declared::Attribute {
    match &attribute.equality {
        Equality::KeyedBy(key) if attribute.as_map => set!(built.map_by(text(key))),
        _ => set_some!(built.equality(equality(attribute))),
    }
    if attribute.has_canonical_form() {
        let own = source_code(attribute.own_form().unwrap_or_default());
        let joint = source_code(attribute.joint_form().unwrap_or_default());
        set!(built.equal_by(reference(call!(canonical_forms(own, joint)))));
    }
    built
}

/// `None` if the attribute's type implies it. The model's `Exact` is that lenient default, and the declaration's is strict.
fn equality(attribute: &model::Attribute) -> Option<declared::Equality> {
    let is_strict = attribute.handling.strictness == Strictness::Exact;
    match &attribute.equality {
        Equality::Exact if is_strict => Some(call!(Equality::Exact)),
        Equality::Exact => None,
        Equality::Json if attribute.kind == Kind::Json => None,
        Equality::Json => Some(call!(Equality::Json)),
        Equality::JsonText => Some(call!(Equality::JsonText)),
        Equality::Subset => Some(call!(Equality::Subset)),
        Equality::CaseInsensitive => Some(call!(Equality::CaseInsensitive)),
        Equality::Form(format) => Some(call!(Equality::Form(form(*format)))),
        Equality::Unordered => Some(call!(Equality::Unordered)),
        Equality::KeyedBy(key) => Some(call!(Equality::KeyedBy(text(key)))),
        Equality::MatchedBy(key) => Some(call!(Equality::MatchedBy(text(key)))),
    }
}

fn form(form: model::Form) -> declared::Form {
    same_variant!(form, Form => Form:
        Timestamp Date Duration Uuid Ip Ipv4 Ipv6 Cidr Ipv4Cidr Ipv6Cidr MacAddress Base64 Decimal
        Url Float32 Float64 Int32 Int64 Uint32 Uint64 DnsName Quantity)
}

fn validator(check: &Validator) -> declared::Validator {
    match check {
        Validator::LengthAtLeast(count) => call!(length_at_least(*count)),
        Validator::LengthAtMost(count) => call!(length_at_most(*count)),
        Validator::Pattern(pattern) => call!(pattern(text(pattern))),
        Validator::OneOf(values) => call!(one_of(texts(values))),
        Validator::AtLeast(bound) => call!(at_least(text(bound))),
        Validator::AtMost(bound) => call!(at_most(text(bound))),
        Validator::MultipleOf(divisor) => call!(multiple_of(text(divisor))),
        Validator::SizeAtLeast(count) => call!(size_at_least(*count)),
        Validator::SizeAtMost(count) => call!(size_at_most(*count)),
        Validator::Unique => call!(unique()),
        Validator::OnlyWith { attribute, values } => {
            call!(only_with(text(attribute), texts(values)))
        }
        Validator::NeededWith { attribute, values } => {
            call!(needed_with(text(attribute), texts(values)))
        }
        Validator::GreaterThan(bound) => call!(greater_than(text(bound))),
        Validator::LessThan(bound) => call!(less_than(text(bound))),
        Validator::Form(format) => call!(form(form(*format))),
        Validator::Keys(check) => call!(keys(reference(validator(check)))),
        Validator::Requires(others) => call!(requires(texts(others))),
        Validator::ConflictsWith(others) => call!(conflicts_with(texts(others))),
        Validator::AtLeastOneOf(others) => call!(at_least_one_of(texts(others))),
        Validator::ExactlyOneOf(others) => call!(exactly_one_of(texts(others))),
    }
}

fn with_default(
    mut built: declared::Attribute,
    attribute: &model::Attribute,
) -> declared::Attribute {
    let default = attribute
        .default
        .as_ref()
        .map(|value| reference(literal(value)));
    match attribute.presence {
        Presence::Constant => set_some!(built.constant(default)),
        _ => set_some!(built.default(default)),
    }
    match attribute.effective_reset() {
        Some(model::Reset::To(value)) => set!(built.resets_to(reference(literal(value)))),
        Some(_) => set!(built.resets()),
        None => {}
    }
    built
}

pub(super) fn literal(literal: &Literal) -> declared::Literal {
    match literal {
        Literal::String(value) => call!(text(text(value))),
        Literal::Number(digits) => call!(number_value(text(digits))),
        Literal::Boolean(value) => call!(boolean_value(*value)),
        Literal::Json(json) => call!(json_value(text(json))),
    }
}
