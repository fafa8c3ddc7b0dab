//! Applies the entries under a type's `attributes` in the mapping. Each is keyed by the attribute's address before any
//! `rename`, such as `recipe.steps`.

use super::Entries;
use super::constraints;
use super::keyed_map;
use super::retype::{self, Around, retype};
use super::{value_names, value_table};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::attribute::tree_overrides::TreeOverrides;
use crate::lower::attribute::{equality, likely_secrets, presence, relocated, unordered};
use crate::lower::decided;
use crate::lower::reference::lookup::unmatched;
use crate::lower::schema::relations;
use crate::mapping::{AttributeMapping, Container, Order, ResourceMapping, Typed};
use crate::model::{Attribute, AttributeMap, Equality, Fact, KeptBy, Kind, Presence, Sent};
use crate::source::Position;
use std::rc::Rc;
use tfsdk_conventions::suggestion::Suggestion;

/// Applies the entries of `attributes` of one resource.
pub fn apply(attributes: &mut AttributeMap, resource: &str, entries: &Entries, sink: &mut Sink) {
    for (address, entry) in super::renaming::in_order(entries) {
        let segments: Vec<&str> = address.split('.').collect();
        if entry.ignore {
            warn_if_required(attributes, (resource, address), &entry.position, sink);
        }
        warn_of_computed_members(attributes, (resource, address), entry, sink);
        if let Some(attribute) = attributes.find(address) {
            if let Some(error) = value_table::error(attribute, entry, (resource, address)) {
                sink.push(error);
                continue;
            }
            if let Some(warning) = value_table::warning(attribute, entry, (resource, address)) {
                sink.push(warning);
            }
        }
        match apply_at(attributes, &segments, entry, Around::Object) {
            Ok(()) => {}
            Err(Refusal::NoType(why)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!("`{address}` of `{resource}` cannot have that type: {why}"),
                )
                .at(&entry.position.child("type"), "configured here")
                .help("state another type, such as `json`, or remove `type`"),
            ),
            Err(Refusal::Misfit(key, why)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!("`{key}` does not apply to `{address}` of `{resource}`: {why}"),
                )
                .at(&entry.position.child(key), "configured here")
                .help(format!("change or remove `{key}`")),
            ),
            Err(Refusal::NoSet(list)) => sink.push(
                retype::no_set(&list, (resource, address))
                    .at(&entry.position.child("type"), "configured here"),
            ),
            Err(Refusal::NoKey(list)) => sink.push(
                keyed_map::lacks_key(&list, (resource, address))
                    .at(&entry.position.child("type"), "configured here"),
            ),
            Err(Refusal::Unknown(known)) => {
                let mut message = format!("`{resource}` has no attribute `{address}`");
                if entry.stated_type().is_some() && !entry.is_undocumented() && !entry.extra {
                    message += "; set `undocumented` in this entry if the API has it anyway";
                }
                unmatched(sink, &entry.position, message, address, known);
            }
            Err(Refusal::Property(key, known)) => relocated::report(entry, key, known, sink),
            Err(Refusal::NeverSent(key)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!(
                        "`{address}` of `{resource}` cannot have `{key}`: no request accepts it"
                    ),
                )
                .at(&entry.position.child(key), "configured here")
                .help(format!("remove `{key}`")),
            ),
            Err(Refusal::Taken(name)) => sink.push(
                Diagnostic::error(
                    Code::NameCollision,
                    format!("`{resource}` already has an attribute `{name}`"),
                )
                .at(&entry.position, "renamed here")
                .help("choose another name, or rename or ignore the other attribute"),
            ),
        }
    }
}

/// Applies a resource's entries to the attributes of its data source, without the keys about requests and plans.
/// Only a data source with its own entry has a `sink`.
pub fn apply_to_data_source(
    attributes: &mut AttributeMap,
    name: &str,
    entries: &Entries,
    sink: Option<&mut Sink>,
) {
    let mut read = Entries::new();
    for (address, entry) in entries.iter().filter(|(_, entry)| !entry.extra) {
        let entry = AttributeMapping {
            presence: None,
            replace: None,
            replace_when: Vec::new(),
            to: None,
            written: entry
                .written
                .iter()
                .filter(|(key, _)| !matches!(&**key, "to" | "equal" | "default" | "example"))
                .filter(|(key, _)| &**key != "type" || entry.reference_key().is_none())
                .cloned()
                .collect(),
            validators: Vec::new(),
            stable: None,
            changes_with: Vec::new(),
            default: None,
            constant: None,
            clear: None,
            ignore: entry.ignore || entry.hide,
            server_default: false,
            write_only: None,
            equality: None,
            // A data source has the same maps, where its elements have the key.
            order: entry.order.clone().filter(|_| keyed_map::is_stated(entry)),
            typed_by_rule: entry.typed_by_rule || keyed_map::is_stated(entry),
            // A write-only value is hidden in data sources too. Their elements are in a list, where Terraform allows
            // no dynamic type.
            of: entry.of.map(|of| match of {
                Typed::Dynamic => Typed::Json,
                other => other,
            }),
            returned: match entry.write_only {
                Some(true) => Some(false),
                _ => entry.returned,
            },
            ..entry.clone()
        };
        read.insert(address.clone(), entry);
    }
    if let Some(sink) = sink {
        return apply(attributes, name, &read, sink);
    }
    for (address, entry) in super::renaming::in_order(&read) {
        let entry = fitted(entry, attributes.find(address));
        let segments = Vec::from_iter(address.split('.'));
        // A list may lack an attribute of its resource.
        let _ = apply_at(attributes, &segments, &entry, Around::Object);
    }
}

/// The part of a resource's entry that fits the `listed` attribute. A list may have objects where the resource has their
/// names, and then keeps its own type.
fn fitted(entry: &AttributeMapping, listed: Option<&Attribute>) -> AttributeMapping {
    let fits = |one: &Attribute| change(&mut one.clone(), entry, Around::Object).is_ok();
    if entry.ignore || listed.is_none_or(fits) {
        return entry.clone();
    }
    AttributeMapping {
        rename: entry.rename.clone(),
        sensitive: entry.sensitive,
        returned: entry.returned,
        description: entry.description.clone(),
        deprecated: entry.deprecated.clone(),
        ..AttributeMapping::default()
    }
}

/// Removes each `from` whose property the elements of a list lack, so that they keep their own attribute of that name.
pub fn forget_unlisted_sources(attributes: &AttributeMap, entries: &mut Entries) {
    for (address, entry) in entries {
        if relocated::unresolved_key(entry, attributes.find(address)) == Some("from") {
            entry.from = None;
            entry.written.retain(|(key, _)| &**key != "from");
        }
    }
}

/// A copy of the attribute with `entry` applied.
pub fn preview(attribute: &Attribute, entry: Option<&AttributeMapping>) -> Attribute {
    let mut attribute = attribute.clone();
    if let Some(entry) = entry {
        // A refusal is reported when the entry is applied.
        let _ = change(&mut attribute, entry, Around::Object);
    }
    attribute
}

/// Applies the entry's validators, settings, type, wire forms and equality to one attribute.
fn change(
    attribute: &mut Attribute,
    entry: &AttributeMapping,
    around: Around,
) -> Result<(), Refusal> {
    let becomes_map = keyed_map::is_requested(attribute, entry);
    if becomes_map && entry.typed_by_rule && !keyed_map::fits(attribute, entry) {
        let others = AttributeMapping {
            of: None,
            order: None,
            ..entry.clone()
        };
        return change(attribute, &others, around);
    }
    if becomes_map && !matches!(entry.order, Some(Order::Key(_))) {
        return Err(Refusal::NoKey(Box::new(attribute.clone())));
    }
    super::expression::forget_documented_values(attribute, entry);
    value_names::apply(attribute, entry);
    let validator_of_table = value_names::validator_of_table(attribute, entry);
    // Validators go first, because the value of `const` must pass the mapping's validators and not the replaced ones.
    constraints::validate(attribute, entry);
    super::settings::set(attribute, entry);
    let is_retyped = entry.of.is_some() || entry.stated_type().is_some();
    let why_suspected = is_retyped.then(|| likely_secrets::inside(attribute));
    change_type(attribute, entry, around)?;
    if let Some(reason) = why_suspected.flatten()
        && attribute.kind.object().is_none()
    {
        attribute.reasons.push(reason);
    }
    if entry.of.is_some() && !entry.validators.is_empty() {
        constraints::validate(attribute, entry);
    }
    super::wire_form::apply(attribute, entry).map_err(|(key, why)| Refusal::Misfit(key, why))?;
    attribute.validators.extend(validator_of_table);
    super::expression::apply(attribute, entry).map_err(|(key, why)| Refusal::Misfit(key, why))?;
    if let Some(equality) = &entry.equality {
        equality::set(attribute, equality);
    }
    if let Some(jq) = entry.canonical_form() {
        super::canonical_form::set_own(attribute, jq);
    }
    if entry.accepts_similar() {
        equality::accept_similar(attribute);
    }
    if let Some(way) = entry.kept_by() {
        attribute.handling.kept_by = Some(way);
        attribute.reasons.push(match way {
            KeptBy::Mask => infer::reason(
                "sent.kept_by_mask",
                "the server keeps the secret when it gets the mask back",
            ),
            KeptBy::Omission => infer::reason(
                "sent.kept_by_omission",
                "the server keeps a secret that a request omits",
            ),
        });
    }
    match &entry.order {
        // A map has no order to begin with.
        Some(Order::Ignored) if matches!(attribute.kind, Kind::Map(_)) => {}
        Some(Order::Kept) => {
            attribute.equality = Equality::Exact;
            unordered::keep_order(attribute);
        }
        Some(Order::Ignored) => attribute.equality = Equality::Unordered,
        Some(Order::Key(key)) => attribute.equality = Equality::KeyedBy(key.clone()),
        None => {}
    }
    if becomes_map {
        keyed_map::apply(attribute);
    }
    let example =
        super::example::stated(entry, attribute).map_err(|why| Refusal::Misfit("example", why))?;
    attribute.example = example.or(attribute.example.take());
    constraints::misfit(attribute, &entry.validators)
        .map_or(Ok(()), |why| Err(Refusal::Misfit("validate", why)))
}

fn change_type(
    attribute: &mut Attribute,
    entry: &AttributeMapping,
    around: Around,
) -> Result<(), Refusal> {
    if entry.reference_key().is_some() && !attribute.is(Fact::MappedReference) {
        return Err(Refusal::Misfit(
            "type",
            "a reference needs an object in requests, and its key in the schema of a response or a request",
        ));
    }
    let converted = match entry.of {
        None if attribute.is(Fact::MappedSchema) => return Ok(()),
        None => Err(""),
        Some(_) if super::wire_form::convert(attribute, entry) => return Ok(()),
        Some(of) => retype(attribute, of, around),
    };
    match (converted, entry.of, entry.stated_type()) {
        (Ok(()), ..) | (_, None, None) => {}
        (_, Some(of), _) if !entry.typed_by_rule && retype::convert(attribute, of) => {}
        (Err(why), Some(_), _) if entry.typed_by_rule => attribute.reasons.push(infer::reason(
            "kind.kept",
            format!("the rule's `type` is skipped: {why}"),
        )),
        (_, of, Some(stated)) if of.is_none() || attribute.presence != Presence::Computed => {
            retype::replace(attribute, &stated)
        }
        (Err(_), Some(Typed::Many(Container::Set, None)), _) if attribute.is_list_of_objects() => {
            return Err(Refusal::NoSet(Box::new(attribute.clone())));
        }
        (Err(why), ..) => return Err(Refusal::NoType(why)),
    }
    attribute.sensitive = entry.sensitive.unwrap_or(attribute.sensitive);
    Ok(())
}

/// The settings of the entries that must be known before attributes exist.
pub fn tree_overrides(type_entry: Option<&ResourceMapping>) -> Rc<TreeOverrides> {
    let mut overrides = TreeOverrides::default();
    let Some(type_entry) = type_entry else {
        return Rc::default();
    };
    if let Some(variants) = &type_entry.variants {
        overrides
            .variants
            .insert(String::new(), variants.value.clone());
    }
    for (address, entry) in &type_entry.attributes {
        overrides.add(address, entry);
        if decided::keeps_inferred(entry) {
            continue;
        }
        overrides.named.push(address.clone());
        if decided::reading(entry) {
            overrides.read_as_stated.push(address.clone());
        }
    }
    overrides.is_element = type_entry.element.is_some();
    Rc::new(overrides)
}

/// Why an entry cannot be applied.
enum Refusal {
    /// No attribute has that name. Holds the existing names.
    Unknown(Vec<String>),
    /// No property has the name that this key specifies. Holds the existing names.
    Property(&'static str, Vec<String>),
    /// No request sends the attribute, so this key has no effect.
    NeverSent(&'static str),
    /// The type does not fit, for this reason.
    NoType(&'static str),
    /// This list of objects is to be a set, which some of its members do not allow.
    NoSet(Box<Attribute>),
    /// This list of objects is to be a map, and the entry names no key.
    NoKey(Box<Attribute>),
    /// This key does not fit, for this reason.
    Misfit(&'static str, &'static str),
    /// The new name belongs to another attribute.
    Taken(String),
}

impl Refusal {
    /// Prefixes the existing names with the enclosing attribute `name`.
    fn below(self, name: &str) -> Self {
        match self {
            Refusal::Unknown(known) => {
                let full = known.iter().map(|inner| format!("{name}.{inner}"));
                Refusal::Unknown(full.collect())
            }
            other => other,
        }
    }
}

/// Descends along `segments`, then changes, renames or removes that attribute and updates the relations that name it.
fn apply_at(
    attributes: &mut AttributeMap,
    segments: &[&str],
    entry: &AttributeMapping,
    around: Around,
) -> Result<(), Refusal> {
    let unknown =
        |attributes: &AttributeMap| Refusal::Unknown(attributes.keys().cloned().collect());
    let Some((name, rest)) = segments.split_first() else {
        return Err(unknown(attributes));
    };
    if rest.is_empty() {
        if entry.extra && attributes.contains_key(*name) {
            return Err(Refusal::Misfit(
                "extra",
                "the document already describes this attribute",
            ));
        }
        let found = attributes
            .remove(*name)
            .or_else(|| entry.extra.then(|| retype::extra(name, entry.of)));
        if let Some(key) = relocated::unresolved_key(entry, found.as_ref()) {
            return Err(Refusal::Property(key, relocated::known(attributes)));
        }
        let mut attribute = found.ok_or_else(|| unknown(attributes))?;
        let never_sent = attribute.presence == Presence::Computed;
        let keys = [
            (
                "default",
                entry.default.is_some() || entry.defaults_to_null(),
            ),
            ("to", entry.to.is_some()),
            ("const", entry.constant.is_some()),
            ("clear", entry.clear.is_some()),
        ];
        if let Some((key, _)) = keys.into_iter().find(|(_, is_set)| never_sent && *is_set) {
            return Err(Refusal::NeverSent(key));
        }
        let was_optional = presence::is_optional(attribute.presence);
        if entry.ignore {
            relations::follow(attributes, name, None);
            relations::follow_value(attributes, name, None);
        } else {
            change(&mut attribute, entry, around)?;
            // Relations such as `ConflictsWith` apply only to optional attributes.
            let stays_optional = was_optional && presence::is_optional(attribute.presence);
            let called = entry.rename.as_deref().unwrap_or(name);
            if !stays_optional {
                attribute
                    .validators
                    .retain(|check| !relations::is_together(check));
            }
            relations::follow(attributes, name, stays_optional.then_some(called));
            relations::follow_value(attributes, name, Some(called));
            if let Some(other) = attributes.get(called) {
                // Two path parameters then share one attribute.
                let is_required = |one: &Attribute| {
                    one.presence == Presence::Required && one.kind.is_string_or_number()
                };
                if attribute.sent == Sent::Never
                    && is_required(&attribute)
                    && is_required(other)
                    && other.replaces
                {
                    return Ok(());
                }
                return Err(Refusal::Taken(called.to_owned()));
            }
            attributes.insert(called.to_owned(), attribute);
        }
        return Ok(());
    }
    let found = attributes.get_mut(*name).map(|one| &mut one.kind);
    let around = match found {
        Some(Kind::List(_) | Kind::Set(_) | Kind::Map(_)) => Around::Collection,
        _ => around,
    };
    match found.and_then(Kind::object_mut) {
        Some(inner) => apply_at(inner, rest, entry, around).map_err(|refusal| refusal.below(name)),
        None => Err(unknown(attributes)),
    }
}

/// Warns of an ignored attribute that is required: the API would reject each request, unless its document is wrong.
pub fn warn_if_required(
    attributes: &AttributeMap,
    (resource, address): (&str, &str),
    position: &Position,
    sink: &mut Sink,
) {
    // Parameters are reported elsewhere.
    let found = attributes.find(address);
    if found.is_some_and(|one| one.presence == Presence::Required && one.sent != Sent::Never) {
        let message = format!("`{address}` of `{resource}` is ignored, but requests require it");
        sink.push(
            Diagnostic::warning(Code::MappingContradiction, message)
                .at(position, "")
                .help("to send a fixed value without an attribute, set `const` and `hide` in place of `ignore`"),
        );
    }
}

/// Warns of an entry that makes a computed value an argument, although none of its members is one.
fn warn_of_computed_members(
    attributes: &AttributeMap,
    (resource, address): (&str, &str),
    entry: &AttributeMapping,
    sink: &mut Sink,
) {
    let is_computed = |one: &Attribute| one.presence == Presence::Computed;
    let is_argument =
        entry.server_default || entry.presence.is_some_and(|one| one != Presence::Computed);
    let found = attributes.find(address).filter(|one| is_computed(one));
    let members = found.and_then(|one| one.kind.object());
    // The entries of members are applied first.
    if is_argument
        && entry.of.is_none_or(|of| matches!(of, Typed::Many(_, None)))
        && members.is_some_and(|all| all.values().all(is_computed))
    {
        let message = format!(
            "`{address}` of `{resource}` becomes an argument, but its members stay read-only"
        );
        let line = Suggestion::attribute(resource, address).set("undocumented", true);
        sink.push(
            Diagnostic::warning(Code::MappingContradiction, message)
                .at(&entry.position, "")
                .help(format!("write {line} if requests accept it, or set `optional` on each member that they accept")),
        );
    }
}
