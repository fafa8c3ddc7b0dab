//! Determines whether the mapping has decided something, in which case a rule of inference stands back.
//!
//! | Asked of | When | Functions |
//! | --- | --- | --- |
//! | A type's entry | In any phase | [`in_entry`], [`has_attribute_entry`], [`refers_to`], [`names_property`], [`sensitivity`] |
//! | An attribute's entry, or a rule | In any phase | [`keeps_inferred`],  [`is_argument`], [`reading`] |
//! | An operation's entry | In any phase | [`in_operation`], [`key_locations`], [`query_parameter`] |
//! | An attribute's reasons, which also show the mapping's `rules` | After the overrides | [`on_attribute`], [`by_mention`] |
//!
//! Similar questions differ in their arguments. The caller also chooses the entry: `Subject::entry` includes the keys that the search has found, and `Subject::user_entry` does not.
//!
//! Code that applies or validates a key reads the entry itself, and `locked` compares the reasons of two models.

use crate::mapping::keys::{ATTRIBUTE, AttributeKey, SettingsKey, Trait};
use crate::mapping::{AttributeMapping, Id, Mapping, OperationMapping, ResourceMapping, Step};
use crate::model::{Attribute, Body, Fact, MappedKey, Presence};
use crate::naming::fold;
use crate::source::Tree;
use tfsdk_conventions::placeholder;

/// A key of a type's entry.
#[derive(Clone, Copy)]
pub enum EntryKey {
    Create,
    Find,
    Id,
    OnConflict,
    OnDestroy,
    Parameters,
    Read,
    Relations,
    /// `skip: [delete]`
    SkippedDelete,
    /// `skip: [read]`
    SkippedRead,
    /// `skip: [update]`
    SkippedUpdate,
    /// `to`, for any attribute.
    To,
    Update,
    Variants,
    Wait,
}

/// Whether the entry sets any of `keys`.
pub fn in_entry(entry: Option<&ResourceMapping>, keys: &[EntryKey]) -> bool {
    let Some(entry) = entry else {
        return false;
    };
    keys.iter().any(|key| match key {
        EntryKey::Create => entry.create.is_some(),
        EntryKey::Find => entry.identity.find.is_some(),
        EntryKey::Id => entry.identity.id.is_some(),
        EntryKey::OnConflict => entry.identity.on_conflict.is_some(),
        EntryKey::OnDestroy => entry.on_destroy.is_some(),
        EntryKey::Parameters => !entry.parameters.is_empty(),
        EntryKey::Read => entry.read.is_some(),
        EntryKey::Relations => !entry.relations.is_empty(),
        EntryKey::SkippedDelete => entry.skip.contains(&Step::Delete),
        EntryKey::SkippedRead => entry.skip.contains(&Step::Read),
        EntryKey::SkippedUpdate => entry.skip.contains(&Step::Update),
        EntryKey::To => entry
            .attributes
            .values()
            .any(|own| own.to.is_some() && !keeps_inferred(own)),
        EntryKey::Update => entry.update.is_some(),
        EntryKey::Variants => entry.variants.is_some(),
        EntryKey::Wait => entry.waiting.waits.is_some(),
    })
}

fn value(keys: &AttributeMapping, key: impl MappedKey) -> Option<&Tree> {
    let (_, value) = keys
        .written
        .iter()
        .find(|(name, _)| &**name == key.spelling())?;
    Some(value)
}

fn has_key_with(keys: &AttributeMapping, wanted: Trait) -> bool {
    keys.written
        .iter()
        .any(|(key, _)| ATTRIBUTE.has(key, wanted))
}

/// Whether the mere existence of the entry or rule decides nothing.
pub fn keeps_inferred(keys: &AttributeMapping) -> bool {
    !keys.undoes_conventions
}

/// Whether it spells out that default, as `inferred: keep`.
pub fn states_keep(keys: &AttributeMapping) -> bool {
    value(keys, AttributeKey::Inferred).and_then(Tree::as_str) == Some("keep")
}

/// Whether its keys only make sense for a value that requests have.
pub fn is_argument(keys: &AttributeMapping) -> bool {
    match keys.presence {
        Some(presence) => presence != Presence::Computed,
        None => has_key_with(keys, Trait::OfArguments),
    }
}

/// Whether it decides where, whether or as which type the attribute is read.
pub fn reading(keys: &AttributeMapping) -> bool {
    keys.written.is_empty()
        || value(keys, SettingsKey::Ignore) == Some(&Tree::Boolean(false))
        || has_key_with(keys, Trait::Reads)
}

/// The same for the attribute `name` of a type's entry.
pub fn reading_of(entry: Option<&ResourceMapping>, name: &str) -> bool {
    entry
        .and_then(|entry| entry.attributes.get(name))
        .is_some_and(reading)
}

/// Whether `address` is listed under the entry's `attributes`, even without a key.
pub fn has_attribute_entry(entry: Option<&ResourceMapping>, address: &str) -> bool {
    let own = entry.and_then(|entry| entry.attributes.get(address));
    own.is_some_and(counts_as_mention)
}

/// Whether the rules that decide an attribute's role stand back for this entry.
pub fn counts_as_mention(keys: &AttributeMapping) -> bool {
    !keeps_inferred(keys) || is_argument(keys)
}

/// Whether the entry sets a key of the attribute `name`, or uses it in the identity, an import ID or a request.
pub fn refers_to(entry: Option<&ResourceMapping>, name: &str) -> bool {
    let Some(entry) = entry else {
        return false;
    };
    let own = entry.attributes.get(name);
    let placeholder = format!("{{{name}}}");
    let mut formats = entry.state.import.iter();
    let mut calls = entry.calls();
    own.is_some_and(|own| !own.written.is_empty() && !keeps_inferred(own))
        || entry.state.identity.iter().any(|key| key == name)
        || formats.any(|format| format.contains(&placeholder))
        || calls.any(|call| call.placeholders().any(|used| used == name))
}

/// Which property paths of attributes count.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PropertyPaths {
    From,
    FromAndTo,
}

/// Whether an attribute's address, one of its `paths` or the `id` starts with `property`, in any spelling. Such a
/// property is no envelope.
pub fn names_property(
    entry: Option<&ResourceMapping>,
    property: &str,
    paths: PropertyPaths,
) -> bool {
    let Some(entry) = entry else {
        return false;
    };
    let mut named = Vec::new();
    for (address, attribute) in &entry.attributes {
        if keeps_inferred(attribute) {
            continue;
        }
        named.push(address);
        named.extend(&attribute.from);
        if paths == PropertyPaths::FromAndTo {
            named.extend(&attribute.to);
        }
    }
    if let Some(Id::Attributes(names)) = entry.identity.id.as_ref().map(|id| &id.value) {
        named.extend(names);
    }
    named.iter().any(|path| {
        let first = path.trim_start_matches('/').split(['.', '/']).next();
        first.map(fold) == Some(fold(property))
    })
}

/// Whether the entry sets `sensitive` at `address`, or a rule sets it to false. Unlike [`Aspect::Sensitivity`], this also
/// works for attributes to which the overrides were not applied.
pub fn sensitivity(
    mapping: &Mapping,
    resource: &str,
    entry: Option<&ResourceMapping>,
    address: &str,
) -> bool {
    let own = entry.and_then(|entry| entry.attributes.get(address));
    own.is_some_and(|own| own.sensitive.is_some())
        || mapping.rules.iter().any(|rule| {
            rule.settings.sensitive == Some(false)
                && rule.matches_resource(resource)
                && rule.matches_attribute(address)
        })
}

/// A key of an operation's entry.
#[derive(Clone, Copy)]
pub enum OperationKey {
    Body,
    /// A `body` that is a template or a list of attributes.
    BodyContent,
    Call,
    List,
    Query,
    Unwrap,
    Wrap,
}

/// Whether the operation's entry sets any of `keys`.
pub fn in_operation(entry: Option<&OperationMapping>, keys: &[OperationKey]) -> bool {
    let Some(entry) = entry else {
        return false;
    };
    keys.iter().any(|key| match key {
        OperationKey::Body => entry.body.is_some(),
        OperationKey::BodyContent => matches!(entry.body, Some(Body::Fixed(_) | Body::Only(_))),
        OperationKey::Call => entry.call.is_some(),
        OperationKey::List => entry.list.is_some(),
        OperationKey::Query => !entry.query.is_empty(),
        OperationKey::Unwrap => entry.unwrap.is_some(),
        OperationKey::Wrap => entry.wrap.is_some(),
    })
}

/// Whether the operation's entry decides where the object's keys are sent: by its body, or a placeholder in its query.
pub fn key_locations(entry: Option<&OperationMapping>) -> bool {
    let Some(entry) = entry else {
        return false;
    };
    let mut query = entry.query.values();
    matches!(
        entry.body,
        Some(Body::Only(_) | Body::Fixed(_) | Body::None)
    ) || query.any(|value| placeholder::address(value).is_some())
}

/// Whether the query parameter `name` of `operation` gets a constant, or an attribute of its own.
pub fn query_parameter(
    mapping: &Mapping,
    entry: Option<&ResourceMapping>,
    operation: Option<&OperationMapping>,
    name: &str,
) -> bool {
    let of_entry = entry.iter().flat_map(|entry| &entry.parameters);
    let mut listed = of_entry.chain(&mapping.parameters);
    operation.is_some_and(|operation| operation.query.contains_key(name))
        || listed.any(|parameter| parameter.value == name)
}

/// What the mapping may have decided about an attribute.
#[derive(Clone, Copy)]
pub enum Aspect {
    /// Anything, including that it exists.
    Any,
    Description,
    Example,
    /// That it exists although the document lacks it.
    Existence,
    /// Which property of responses it shows, or under which name.
    Source,
    /// Which values it has, or how they are spelled.
    Values,
    /// Whether, and how much of it, is read back.
    Reading,
    /// Whether plans keep its prior value.
    Stability,
    Replacement,
    Sensitivity,
    Type,
    /// Who chooses its value if it is not configured.
    Default,
    /// What it means that the argument is not configured.
    Unconfigured,
    /// The same for an argument of a singleton, where its syntax and equality also count.
    UnconfiguredSetting,
}

/// Whether the attribute's entry or a rule has decided `aspect`.
pub fn on_attribute(attribute: &Attribute, aspect: Aspect) -> bool {
    let keys: &[&dyn MappedKey] = match aspect {
        Aspect::Any => return attribute.is_mapped(),
        Aspect::Description => &[&SettingsKey::Description],
        Aspect::Example => &[&SettingsKey::Example],
        Aspect::Existence => &[&AttributeKey::Undocumented],
        Aspect::Source => &[
            &AttributeKey::From,
            &AttributeKey::Rename,
            &AttributeKey::RenameFrom,
        ],
        Aspect::Values => &[
            &AttributeKey::As,
            &SettingsKey::Equal,
            &AttributeKey::From,
            &SettingsKey::Type,
            &SettingsKey::Validate,
        ],
        Aspect::Reading => &[&AttributeKey::Own, &SettingsKey::Read],
        Aspect::Stability => &[&SettingsKey::Stable, &SettingsKey::Volatile],
        Aspect::Replacement => &[&SettingsKey::Replace],
        Aspect::Sensitivity => &[&SettingsKey::Sensitive],
        Aspect::Type => &[&SettingsKey::Type],
        Aspect::Default => &[&SettingsKey::Computed, &SettingsKey::Default],
        Aspect::Unconfigured => &[
            &SettingsKey::Clear,
            &SettingsKey::Computed,
            &SettingsKey::Default,
            &SettingsKey::Optional,
            &AttributeKey::Own,
            &SettingsKey::Read,
            &SettingsKey::Stable,
            &SettingsKey::Volatile,
        ],
        Aspect::UnconfiguredSetting => {
            return on_attribute(attribute, Aspect::Unconfigured)
                || attribute.has_any_mapped(&[&AttributeKey::Block, &SettingsKey::Equal]);
        }
    };
    attribute.has_any_mapped(keys)
}

/// Whether plans show the value because of `sensitive: false`, or because the suspicion of a secret is dismissed.
pub fn is_shown_by_mapping(attribute: &Attribute) -> bool {
    if attribute.sensitive || attribute.write_only {
        return false;
    }
    on_attribute(attribute, Aspect::Sensitivity) || attribute.is(Fact::DismissedSecret)
}

/// Of an argument that forces replacement.
pub fn is_replaced_by_mapping(attribute: &Attribute) -> bool {
    on_attribute(attribute, Aspect::Replacement)
}

/// Like [`on_attribute`], but any entry or rule counts that undoes conventions.
pub fn by_mention(attribute: &Attribute, aspect: Aspect) -> bool {
    is_undone(attribute) || on_attribute(attribute, aspect)
}

/// Whether its entry or a rule has the key.
pub fn has_key(attribute: &Attribute, key: impl MappedKey) -> bool {
    attribute.has_mapped(key)
}

/// Whether its entry or a rule has `inferred: undo` or `ignore: false`.
pub fn is_undone(attribute: &Attribute) -> bool {
    !attribute.is(Fact::KeepsInferred)
        && attribute.has_any_mapped(&[&SettingsKey::Ignore, &AttributeKey::Inferred])
}
