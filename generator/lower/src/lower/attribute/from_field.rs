//! Builds the attribute of one field (a property, paired across the create, update and read bodies): its type,
//! presence, comparison, validators and documentation.

use super::corrections::retyped;
use super::presence::{self, Decided, Facts};
use super::scope::Scope;
use super::{
    construct, delimited_patterns, documented_names, equality, examples, extensions, kind,
    labelled_enum, likely_secrets, page_facts, schema_warnings, server_default, spelled_boolean,
    unordered,
};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::usage::Usage;
use crate::lower::field::{Field, compatibility, conventions};
use crate::lower::schema::{description, formats, minimal_example, validators, values};
use crate::mapping::ServerDefaults;
use crate::model::{Attribute, Fact, Kind, Literal, Presence, Strictness};
use crate::openapi::{Api, Schema};
use std::rc::Rc;
use tfsdk_conventions::PropertyPath;

/// Builds the attribute `name` for `field` of the object `parent`, and adds its diagnostics to `scope`. `None` if no
/// body has the field, or the size budget is spent.
pub fn lower(
    api: &Api,
    field: &Field,
    parent: &Shapes,
    scope: &Scope,
    name: &str,
) -> Option<Attribute> {
    if scope.budget.is_spent() {
        return None;
    }
    let mapped_type = retyped::of(scope, name);
    let corrected = match mapped_type {
        Some(mapped_type) => Some(mapped_type.apply(api, field)),
        None => spelled_boolean::corrected(api, field),
    };
    let (documented, field) = (field, corrected.as_ref().unwrap_or(field));
    let mut usage = Usage::of(api, field);
    usage.drop_described_read_only(name);
    // The document's examples have the document's type.
    let no_examples = mapped_type.map(|_| parent.by_direction(|_| Some(Rc::default()), |_| None));
    let (owner, parent) = (parent, no_examples.as_ref().unwrap_or(parent));
    usage.shapes = examples::inherit(usage.shapes, parent, &field.wire);
    let unordered_evidence = if scope.may_reorder(name) {
        unordered::evidence(api, field, name, &usage.shapes)
    } else {
        None
    };
    if unordered_evidence == Some(unordered::Evidence::Described) {
        usage.shapes = unordered::as_unique(&usage.shapes);
    }
    let Some(schema) = compatibility::widened(&usage.shapes) else {
        if parent.request().is_some() {
            let because = "it is forbidden in requests and absent from responses";
            let mut dropped = scope.dropped.borrow_mut();
            dropped.push((field.wire.clone(), because.to_owned()));
        }
        return None;
    };
    if !scope.budget.take(1) {
        return None;
    }
    let (kind, why_json) = kind::lower(api, &usage.shapes, scope, name);
    let default_fault = schema
        .default
        .as_ref()
        .and_then(|default| values::fault(api, default, &schema));
    let typed = TypedField {
        api,
        scope,
        parent,
        name,
        wire: &field.wire,
        is_moved: field.sent_at.is_some(),
        usage,
        schema,
        kind,
        why_json,
        default_fault,
    };
    let decided = presence::decide(&typed.facts());
    let shapes = typed.usage.shapes.clone();
    let mut attribute = typed
        .constant(&decided)
        .unwrap_or_else(|| typed.attribute(decided));
    if scope.server_defaults != ServerDefaults::AllOptional {
        labelled_enum::reset(api, field, parent, name, &mut attribute);
    }
    delimited_patterns::correct(&mut attribute);
    documented_names::record(api, shapes.all(), name, &mut attribute);
    extensions::apply(api, documented, &mut attribute);
    super::listed_secrets::hide(api, documented, owner, &mut attribute);
    attribute.sensitive |= mapped_type.is_some_and(|mapped_type| mapped_type.has_secret);
    attribute.sent_at = field.sent_at.clone().unwrap_or_default();
    if let Some(evidence) = unordered_evidence {
        unordered::apply(&mut attribute, evidence);
    }
    if !field.reasons.is_empty() {
        attribute.reasons.extend_from_slice(&field.reasons);
        attribute.handling.sent_back = Fact::FieldSentBack.is_among(&field.reasons);
        attribute.handling.maybe_returned = Fact::FieldMaybeReturned.is_among(&field.reasons);
    }
    if has_borrowed_description(api, scope, &attribute) {
        let because = "its description is that of the schema that it refers to";
        attribute
            .reasons
            .push(Fact::BorrowedDescription.because(because));
    }
    Some(attribute)
}

/// Whether the attribute is the key of another object, but has that object's description.
fn has_borrowed_description(api: &Api, scope: &Scope, attribute: &Attribute) -> bool {
    let is_projected =
        PropertyPath::new(&attribute.wire).is_pointer() || !attribute.sent_at.is_empty();
    let is_key = attribute.kind.innermost().is_string_or_number();
    let of_objects = || {
        scope
            .objects
            .descriptions
            .get_or_init(|| description::of_objects(api))
    };
    is_projected
        && is_key
        && !attribute.description.is_empty()
        && of_objects().contains(&attribute.description)
}

/// A field whose Terraform type is decided.
struct TypedField<'a> {
    api: &'a Api,
    scope: &'a Scope,
    parent: &'a Shapes,
    name: &'a str,
    wire: &'a str,
    /// Whether responses have it elsewhere than requests, perhaps as the id of another object.
    is_moved: bool,
    usage: Usage,
    /// The schema that configured values are validated against.
    schema: Rc<Schema>,
    kind: Kind,
    why_json: Option<kind::WhyJson>,
    default_fault: Option<String>,
}

impl TypedField<'_> {
    fn facts(&self) -> Facts<'_> {
        let default = self
            .schema
            .default
            .as_ref()
            .filter(|_| self.default_fault.is_none());
        Facts {
            name: self.name,
            required: self.usage.required,
            required_in_update: self.usage.required_in_update,
            read_back: self.usage.read_back,
            is_in_jwk: self.name.len() <= 3
                && self.parent.all().any(|one| one.property("kty").is_some()),
            masked: self.usage.is_masked(),
            is_always_read: self.scope.is_always_read(self.name),
            is_derived: !self.is_moved && self.usage.is_derived(),
            is_empty_unless_set: self.usage.is_empty_unless_set(),
            describes_target: !self.scope.address.is_empty()
                && conventions::describes_target(self.parent, self.wire),
            default: default.and_then(|default| values::literal(default, &self.kind)),
            ..Facts::of(
                self.api,
                &self.usage.shapes,
                &self.schema,
                &self.kind,
                self.scope,
            )
        }
    }

    fn constant(&self, decided: &Decided) -> Option<Attribute> {
        if decided.presence != Presence::Constant {
            return None;
        }
        let reason = decided.reasons.first().cloned().unwrap_or_default();
        let mut constant = construct::constant(self.wire, values::only(&self.schema)?, reason);
        if self
            .parent
            .update
            .as_deref()
            .is_some_and(compatibility::is_closed)
        {
            constant.sent = decided.sent;
        }
        Some(constant)
    }

    fn attribute(self, decided: Decided) -> Attribute {
        let (api, schema, kind) = (self.api, &self.schema, &self.kind);
        let configured = decided.presence != Presence::Computed;
        let (inner, single) = validators::scalar(api, schema, kind);
        let inspected = schema_warnings::Inspected {
            api,
            contrary: formats::contrary(&inner, single),
            inner: &inner,
            name: self.name,
            schema,
            update: self.usage.declared_update.as_deref(),
            kind,
            why_json: self.why_json,
            default_fault: self.default_fault.as_deref(),
            decided: &decided,
        };
        schema_warnings::collect(self.scope, &inspected);
        let why_suspected = likely_secrets::notice(&inspected);
        let (format, validators) = match configured {
            true => (
                formats::by_convention(&inner, single)
                    .unwrap_or_else(|| formats::meaning(&inner, single)),
                validators::lower(api, schema, kind),
            ),
            false => Default::default(),
        };
        let (equality, why_equal) = equality::of_json_text(&self.usage.shapes, kind)
            .unwrap_or_else(|| {
                equality::equality(schema, kind, format, self.scope.collections_of(self.name))
            });
        let why_json = self
            .why_json
            .map(|because| Fact::Json.because(because.text()));
        let why_strict = equality::of_regex(&inner, single).filter(|_| configured);
        let is_strict = why_strict.is_some();
        let reasons = why_json
            .into_iter()
            .chain(why_equal)
            .chain(why_strict)
            .chain(why_suspected)
            .collect();
        let mut attribute = Attribute {
            equality,
            validators,
            example: (configured && !decided.sensitive)
                .then(|| self.example())
                .flatten(),
            description: self.description(),
            deprecated: description::deprecation(schema.deprecated),
            ..decided.attribute(self.wire, self.kind, reasons)
        };
        if is_strict {
            attribute.handling.strictness = Strictness::Exact;
        }
        server_default::describe(api, &mut attribute, schema);
        page_facts::add(api, self.scope, &self.usage.shapes, schema, &mut attribute);
        attribute
    }

    fn example(&self) -> Option<Literal> {
        let own = &self.usage.shapes;
        let documented = || examples::choose(self.api, self.parent, own, self.wire, &self.kind);
        match self.usage.required {
            true => documented()
                .or_else(|| examples::suggested(self.api, own, &self.kind))
                .or_else(|| minimal_example::example(self.api, &self.schema, &self.kind)),
            false => examples::before_switching(own).or_else(documented),
        }
    }

    fn description(&self) -> String {
        let own = &self.usage.shapes;
        let all = [&own.create, &own.read, &own.update].into_iter().flatten();
        description::first(all.map(|schema| &schema.description))
    }
}
