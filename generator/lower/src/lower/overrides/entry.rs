//! What the mapping says of single attributes, by the names that they have without it:
//! `recipe.steps`.

use super::constraints;
use super::retype::{self, Around, retype};
use super::rules::Entries;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::attribute::scope::TreeOverrides;
use crate::lower::attribute::{address, equality, presence, relocated, unordered};
use crate::lower::reference::lookup::unmatched;
use crate::lower::schema::relations;
use crate::mapping::{AttributeMapping, Order, ResourceMapping, Typed};
use crate::model::{
    Attribute, AttributeMap, Change, Clear, Equality, Kind, Literal, PlanRule, Presence, Reset,
    Returned, Sent, Validator,
};
use crate::source::Position;
use std::rc::Rc;

/// Applies the entries of `attributes` of one resource.
pub fn apply(attributes: &mut AttributeMap, resource: &str, entries: &Entries, sink: &mut Sink) {
    for (address, entry) in super::renaming::in_order(entries) {
        let segments: Vec<&str> = address.split('.').collect();
        if entry.ignore {
            warn_if_required(attributes, (resource, address), &entry.position, sink);
        }
        match at(attributes, &segments, entry, Around::Object) {
            Ok(()) => {}
            Err(Refusal::NoType(why)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!("`{address}` of `{resource}` cannot have that type: {why}"),
                )
                .at(&entry.position.child("type"), "configured here")
                .help("write `type: json`, or remove `type`"),
            ),
            Err(Refusal::Misfit(key, why)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!("`{key}` does not apply to `{address}` of `{resource}`: {why}"),
                )
                .at(&entry.position.child(key), "configured here")
                .help(format!("change or remove `{key}`")),
            ),
            Err(Refusal::Unknown(known)) => {
                let message = format!("`{resource}` has no attribute `{address}`");
                unmatched(sink, &entry.position, message, address, known);
            }
            Err(Refusal::Property(word, known)) => relocated::report(entry, word, known, sink),
            Err(Refusal::NeverSent(word)) => sink.push(
                Diagnostic::error(
                    Code::ModelInvariant,
                    format!(
                        "`{address}` of `{resource}` cannot have `{word}`: no request accepts it"
                    ),
                )
                .at(&entry.position.child(word), "configured here")
                .help(format!("remove `{word}`")),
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

/// Applies the same entries to what a data source of the resource answers. It has fewer attributes,
/// and nobody sets them: what an entry says of requests and plans means nothing here.
pub fn answered(attributes: &mut AttributeMap, name: &str, entries: &Entries, sink: &mut Sink) {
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
                .filter(|(key, _)| !matches!(&**key, "to" | "equal"))
                .cloned()
                .collect(),
            validators: Vec::new(),
            stable: None,
            default: None,
            constant: None,
            clear: None,
            ignore: entry.ignore || entry.hide,
            server_default: false,
            write_only: None,
            equality: None,
            order: None,
            // A value that is not stored for the resource is not shown by its data sources either.
            // Its elements are those of a list, where Terraform has no values of any type.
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
    apply(attributes, name, &read, sink);
}

/// What an entry would make of the attribute.
pub fn preview(attribute: &Attribute, entry: Option<&AttributeMapping>) -> Attribute {
    let mut attribute = attribute.clone();
    if let Some(entry) = entry {
        // A refusal is reported when the entry is applied.
        let _ = change(&mut attribute, entry, Around::Object);
    }
    attribute
}

fn change(
    attribute: &mut Attribute,
    entry: &AttributeMapping,
    around: Around,
) -> Result<(), Refusal> {
    // Before `const`, whose value has to pass the mapping's checks and not the replaced ones.
    constraints::validate(attribute, entry);
    set(attribute, entry);
    if let Some(of) = entry
        .of
        .filter(|_| !super::wire_form::convert(attribute, entry))
    {
        match retype(attribute, of, around) {
            Ok(()) => {}
            Err(_) if !entry.typed_by_rule && retype::convert(attribute, of) => {}
            Err(why) if entry.typed_by_rule => attribute.reasons.push(infer::reason(
                "kind.kept",
                format!("the rule's `type` is skipped: {why}"),
            )),
            Err(why) => return Err(Refusal::NoType(why)),
        }
        attribute.sensitive = entry.sensitive.unwrap_or(attribute.sensitive);
    }
    if entry.of.is_some() && !entry.validators.is_empty() {
        constraints::validate(attribute, entry);
    }
    super::wire_form::apply(attribute, entry).map_err(|(key, why)| Refusal::Misfit(key, why))?;
    if let Some(equality) = &entry.equality {
        equality::set(attribute, equality);
    }
    if entry.accepts_similar() {
        equality::accept_similar(attribute);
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
    constraints::misfit(attribute, &entry.validators)
        .map_or(Ok(()), |why| Err(Refusal::Misfit("validate", why)))
}

/// What the entries say that has to be known before there are attributes.
pub fn wishes(own: Option<&ResourceMapping>) -> Rc<TreeOverrides> {
    let mut wishes = TreeOverrides::default();
    let Some(own) = own else {
        return Rc::default();
    };
    if let Some(variants) = &own.variants {
        wishes
            .variants
            .insert(String::new(), variants.value.clone());
    }
    for (address, entry) in &own.attributes {
        wishes.add(address, entry);
        wishes.named.push(address.clone());
    }
    wishes.is_element = own.element.is_some();
    Rc::new(wishes)
}

/// Why an entry cannot be applied.
enum Refusal {
    /// Nothing has that name; these are the names there are.
    Unknown(Vec<String>),
    /// No property has the name that this word says; these are the names there are.
    Property(&'static str, Vec<String>),
    /// No request takes it, so this word means nothing.
    NeverSent(&'static str),
    /// A type would not work, and this is why.
    NoType(&'static str),
    /// This key does not fit the attribute, and this is why.
    Misfit(&'static str, &'static str),
    /// The new name belongs to another attribute.
    Taken(String),
}

impl Refusal {
    /// The names as they are to be written where `name` is around them.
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

fn at(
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
        if let Some(word) = relocated::unmet(entry, found.as_ref()) {
            return Err(Refusal::Property(word, relocated::known(attributes)));
        }
        let mut attribute = found.ok_or_else(|| unknown(attributes))?;
        let never_sent = attribute.presence == Presence::Computed;
        let words = [
            ("default", entry.default.is_some()),
            ("to", entry.to.is_some()),
            ("const", entry.constant.is_some()),
            ("clear", entry.clear.is_some()),
        ];
        if let Some((word, _)) = words.into_iter().find(|(_, said)| never_sent && *said) {
            return Err(Refusal::NeverSent(word));
        }
        let optional = |attribute: &Attribute| {
            let optional = [Presence::Optional, Presence::OptionalComputed];
            optional.contains(&attribute.presence)
        };
        let was = optional(&attribute);
        if entry.ignore {
            relations::follow(attributes, name, None);
            relations::follow_value(attributes, name, None);
        } else {
            change(&mut attribute, entry, around)?;
            // Rules about what may be given together are about what may be left out.
            let still = was && optional(&attribute);
            let called = entry.rename.as_deref().unwrap_or(name);
            if !still {
                attribute
                    .validators
                    .retain(|check| !relations::is_together(check));
            }
            relations::follow(attributes, name, still.then_some(called));
            relations::follow_value(attributes, name, Some(called));
            if let Some(other) = attributes.get(called) {
                // Two path parameters then share one attribute.
                let is_required = |one: &Attribute| {
                    one.presence == Presence::Required && address::is_id_kind(&one.kind)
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
        Some(inner) => at(inner, rest, entry, around).map_err(|refusal| refusal.below(name)),
        None => Err(unknown(attributes)),
    }
}

/// Gives an attribute the one value that it has.
fn fix(attribute: &mut Attribute, value: &Literal, hide: bool) {
    attribute.default = Some(value.clone());
    attribute.example = None;
    attribute.replaces = false;
    // What it breaks is told.
    attribute
        .validators
        .retain(|check| check.refuses(value).is_some());
    if hide {
        attribute.presence = Presence::Constant;
        attribute.plan = PlanRule::AsConfigured;
        return;
    }
    attribute.presence = Presence::OptionalComputed;
    attribute.plan = PlanRule::KeepsPriorValue;
    if let (Kind::String, Literal::String(only)) = (&attribute.kind, value) {
        attribute
            .validators
            .push(Validator::OneOf(vec![only.clone()]));
    }
}

fn set(attribute: &mut Attribute, entry: &AttributeMapping) {
    let is_servers = entry.server_default
        || entry.stable.is_some()
        || entry.presence == Some(Presence::OptionalComputed);
    if is_servers
        || entry.clear.is_some()
        || entry.sensitive == Some(true)
        || entry.replace == Some(true)
    {
        attribute.keep_when_removed();
    }
    if entry.presence == Some(Presence::Computed) {
        make_computed(attribute);
    }
    if let Some(presence) = entry.presence {
        attribute.presence = presence;
        if presence != Presence::OptionalComputed {
            attribute.default = None;
        }
        attribute.plan = match presence {
            Presence::Required | Presence::Optional | Presence::Constant => PlanRule::AsConfigured,
            Presence::Computed | Presence::OptionalComputed => PlanRule::KeepsPriorValue,
        };
    }
    if entry.server_default {
        attribute.default = None;
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::KeepsPriorValue;
    }
    if let Some(default) = &entry.default {
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::KeepsPriorValue;
        attribute.default = Some(default.clone());
    }
    if let Some(value) = &entry.constant {
        fix(attribute, value, entry.hide);
    }
    attribute.clear = entry.clear.unwrap_or(attribute.clear);
    attribute.replaces_when.clone_from(&entry.replace_when);
    // What is to happen when it is removed says that removing it means something.
    let resets = entry.clear == Some(Clear::ByBody);
    let removable = entry.clear.is_some_and(|clear| clear != Clear::Omit) && !resets
        || entry.replace_when.contains(&Change::Unset);
    let kept = attribute.presence == Presence::OptionalComputed && attribute.default.is_none();
    if kept && removable && entry.presence.is_none() {
        attribute.presence = Presence::Optional;
        attribute.plan = PlanRule::AsConfigured;
    }
    if resets
        && matches!(
            attribute.presence,
            Presence::Optional | Presence::OptionalComputed
        )
    {
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::KeepsPriorValue;
        (attribute.default, attribute.reset) = (None, Some(Reset::Server));
    }
    match entry.stable {
        Some(true) => presence::keep_as_mapped(attribute),
        Some(false) => attribute.plan = PlanRule::ChangesOnUpdate,
        None => {}
    }
    attribute.sensitive = entry.sensitive.unwrap_or(attribute.sensitive);
    if attribute.sensitive {
        attribute.example = None;
        forget_default(attribute, entry);
    }
    attribute.replaces = entry.replace.unwrap_or(attribute.replaces);
    attribute.write_only = entry.write_only.unwrap_or(attribute.write_only);
    if attribute.write_only {
        // What is not stored is neither chosen by the API nor by a default of the document.
        if attribute.presence == Presence::OptionalComputed {
            attribute.presence = Presence::Optional;
            attribute.default = None;
        }
        attribute.returned = Returned::Never;
        // A write-only value is not stored, so there is no prior value to keep or compare.
        attribute.plan = PlanRule::AsConfigured;
        attribute.replaces = false;
    }
    if let Some(returned) = entry.returned {
        attribute.returned = if returned {
            Returned::Always
        } else {
            Returned::Never
        };
    }
    if let Some(description) = &entry.description {
        attribute.description.clone_from(description);
    }
    if let Some(message) = &entry.deprecated {
        attribute.deprecated.clone_from(message);
    }
    attribute.reasons.extend(entry.reasons.iter().cloned());
}

/// Leaves an attribute, and all that is in it, to the API.
pub fn make_computed(attribute: &mut Attribute) {
    if matches!(attribute.presence, Presence::Computed | Presence::Constant) {
        return;
    }
    attribute.presence = Presence::Computed;
    attribute.plan = PlanRule::KeepsPriorValue;
    (attribute.replaces, attribute.default, attribute.example) = (false, None, None);
    attribute.validators.clear();
    if attribute.sent == Sent::OnUpdate {
        attribute.sent = Sent::Never;
    }
    attribute
        .kind
        .object_mut()
        .into_iter()
        .flat_map(|members| members.values_mut())
        .for_each(make_computed);
}

/// Leaves out the default that the document shows of what requests must have: a secret has to be chosen.
pub fn forget_default(attribute: &mut Attribute, entry: &AttributeMapping) {
    let sent = attribute.presence == Presence::OptionalComputed && attribute.default.is_some();
    let stated = entry.default.is_some() || entry.constant.is_some() || entry.presence.is_some();
    if sent && !stated {
        attribute.default = None;
        attribute.presence = Presence::Required;
        attribute.plan = PlanRule::AsConfigured;
    }
}

/// Warns of an ignored attribute that is required: the API would refuse each request, unless its document is wrong.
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
                .help("use `{const: …, hide: true}` to send a fixed value without an attribute"),
        );
    }
}
