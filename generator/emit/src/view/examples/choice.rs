//! Chooses the optional arguments that a documentation example sets besides the required ones.

use super::literals;
use super::sample::{Member, Sample, allowed, documented, members_with, nth};
use crate::model::reference::is_id;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Returned, Sent, Validator};
use crate::naming::fold;
use gen_input::mapping::keys::SettingsKey;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::is_listed;

/// A request example with more optional values in one object is a catalogue of properties, and selects none of them.
const MOST_REQUESTED: usize = 8;
/// An object without required values sets at most so many optional ones.
const MOST_FILLED: usize = 2;
/// A resource without required values sets at most so many that define it.
const MOST_DEFINING: usize = 5;
/// The names of arguments that say what an object is.
const DEFINING: &str =
    "body content domain email event hostname kind message text type url username value";

/// The members to show of a resource. `needed` are those that the example must have beside the usual ones.
pub fn of_resource(
    attributes: &AttributeMap,
    noun: &str,
    key: Option<&str>,
    request: &Json,
    needed: &[&str],
) -> Vec<Member> {
    let mut wanted = needed.to_vec();
    // No response has this key, so the provider can only get it from the configuration.
    let is_unreturned = |key: &&str| {
        attributes
            .get(*key)
            .is_some_and(|one| one.returned == Returned::Never)
    };
    wanted.extend(key.filter(is_unreturned));
    let is_given = |(name, one): (&String, &Attribute)| {
        let is_required =
            one.presence == Presence::Required && is_content(one) && !is_id(name, one);
        is_required || has_stated_value(one)
    };
    if !attributes.iter().any(is_given) && requested(attributes, request).is_empty() {
        wanted.extend(defining(attributes, noun));
    }
    // Documents call it optional because some users log in elsewhere.
    if noun.ends_with("user") && attributes.contains_key("password") {
        wanted.push("password");
    }
    with_wanted(attributes, noun, key, request, wanted)
}

/// The optional arguments that say what the object is: by their names, or else by the document's examples.
fn defining<'a>(attributes: &'a AttributeMap, noun: &str) -> Vec<&'a str> {
    let has_name = attributes.contains_key("name") || attributes.contains_key("title");
    let mut optional = independent(attributes);
    optional.retain(|(name, one)| !one.sensitive && !matches!(*name, "state" | "status"));
    // The URL of an object with a name is mostly its own, which the server sets.
    let is_named = |name: &str| is_listed(name, DEFINING) && !(has_name && name == "url");
    let is_string = |one: &Attribute| one.kind == Kind::String;
    let named = optional
        .iter()
        .filter(|(name, one)| is_named(name) && is_string(one))
        .filter(|(name, attribute)| !is_unknown_keyword(name, noun, attribute));
    let illustrated = optional.iter().filter(|(name, one)| {
        let is_reference = name.ends_with("_id") && one.example.is_some();
        let is_number = matches!(one.kind, Kind::Integer | Kind::Number)
            && literals::illustration(name, one).is_some()
            && !is_default(one);
        !is_named(name) && (is_reference || is_number || has_usable_example(name, one))
    });
    let mut all = Vec::from_iter(named.map(|(name, _)| *name));
    // Where most arguments have an example, the examples select nothing.
    if illustrated.clone().count() <= MOST_REQUESTED {
        all.extend(illustrated.map(|(name, _)| *name));
    }
    all.truncate(MOST_DEFINING);
    all
}

/// Whether it takes one of the API's keywords, and nothing shows any. A server rejects an invented one.
fn is_unknown_keyword(name: &str, noun: &str, attribute: &Attribute) -> bool {
    let realistic = || literals::realistic(name, noun, attribute, &nth(attribute, 0)?);
    is_listed(name, "event kind type") && realistic().is_none()
}

fn is_content(attribute: &Attribute) -> bool {
    !attribute.is(Fact::FillsParent) && !attribute.is(Fact::PathParameter)
}

/// The members to show of an object, with their smallest valid values. `key` is the attribute that identifies the new
/// object, and `request` its part of the document's request example.
pub fn members(
    attributes: &AttributeMap,
    noun: &str,
    key: Option<&str>,
    request: &Json,
) -> Vec<Member> {
    with_wanted(attributes, noun, key, request, Vec::new())
}

fn with_wanted<'a>(
    attributes: &'a AttributeMap,
    noun: &str,
    key: Option<&str>,
    request: &Json,
    further: Vec<&'a str>,
) -> Vec<Member> {
    let optional = independent(attributes);
    let stated = attributes.iter().filter(|(_, one)| has_stated_value(one));
    let is_pair = attributes.contains_key("key") || attributes.contains_key("name");
    let essential = optional.iter().filter(|(name, one)| {
        key == Some(name)
            && (!is_id(name, one)
                || noun == *name
                || name
                    .strip_suffix("_id")
                    .is_some_and(|other| !noun.contains(other)))
            || is_pair && matches!(*name, "key" | "value") && attributes.contains_key("value")
            || !is_pair && *name == "enabled" && one.kind == Kind::Boolean
    });
    let names = optional
        .iter()
        .filter(|(name, one)| one.kind == Kind::String && literals::is_own_name(name, noun));
    let requested = requested(attributes, request);
    let named = names
        .min_by_key(|(name, _)| *name != "name")
        .filter(|_| requested.is_empty() || key.is_some())
        // A key that is called like the object is its name.
        .filter(|_| !key.is_some_and(|key| noun.ends_with(key) && key != "key"))
        .into_iter();
    let mut wanted = Vec::from_iter(stated.map(|(name, _)| name.as_str()));
    wanted.extend(&requested);
    wanted.extend(named.chain(essential).map(|(name, _)| *name));
    wanted.extend(further);
    let mut members = with_described(attributes, &optional, wanted.clone());
    if !members
        .iter()
        .any(|one| one.name != "id" && is_content(&attributes[one.name.as_str()]))
    {
        let mut best = optional.clone();
        best.order_by_key(|(name, one)| rank(name, one));
        let good = best
            .iter()
            .enumerate()
            .filter(|(at, (name, one))| *at == 0 || rank(name, one) < 3);
        wanted.extend(good.take(MOST_FILLED).map(|(_, (name, _))| *name));
        members = with_described(attributes, &optional, wanted);
    }
    members
}

/// The `wanted` members, and the `optional` ones whose descriptions require them beside those.
fn with_described<'a>(
    attributes: &AttributeMap,
    optional: &[(&'a str, &Attribute)],
    mut wanted: Vec<&'a str>,
) -> Vec<Member> {
    let mut members = members_with(attributes, &wanted, 0);
    for (name, one) in optional {
        if is_said_to_be_required(one, attributes, &members) {
            wanted.push(name);
            members = members_with(attributes, &wanted, 0);
        }
    }
    members
}

pub fn has_stated_value(attribute: &Attribute) -> bool {
    attribute.presence != Presence::Computed
        && (attribute.has_mapped(SettingsKey::Example)
            || attribute.kind.members().any(has_stated_value))
}

/// The optional arguments to which the request example gives a real value, and its variant.
fn requested<'a>(attributes: &'a AttributeMap, request: &Json) -> Vec<&'a str> {
    let is_real = |name: &str, one: &Attribute| match request.get(name) {
        None => false,
        Some(_) if one.is_form() => true,
        Some(_)
            if one.presence == Presence::Required || !one.deprecated.is_empty() || name == "id" =>
        {
            false
        }
        Some(value) => {
            (value.is_null()
                || literals::has_content(value)
                || is_id(name, one) && value.as_str().is_some_and(|id| !id.is_empty()))
                && !is_default(one)
        }
    };
    let all = attributes.iter().filter(|(name, one)| is_real(name, one));
    let is_catalogue = all.clone().count() > MOST_REQUESTED;
    all.filter(|(_, one)| !is_catalogue || one.is_form())
        .map(|(name, _)| name.as_str())
        .collect()
}

/// Whether the attribute's example is what an omitted argument gives.
fn is_default(attribute: &Attribute) -> bool {
    let text = documented(attribute).and_then(|one| one.single());
    attribute.example.is_some() && attribute.default == attribute.example
        || text.is_some() && attribute.description_and_default().1 == text.as_deref()
}

/// Whether the description calls the argument required: always, on creation, or under a condition that `chosen` meets.
fn is_said_to_be_required(
    attribute: &Attribute,
    siblings: &AttributeMap,
    chosen: &[Member],
) -> bool {
    let text = attribute.description.to_ascii_lowercase();
    let sentences = text
        .split(['.', ';', '\n', '('])
        .map(|one| one.trim_matches([' ', '*', '_', ')']));
    let mut conditions = sentences.filter_map(|one| {
        one.strip_prefix("required")
            .or_else(|| Some(one.split_once(" is required")?.1).filter(|rest| !rest.is_empty()))
    });
    conditions.any(|condition| {
        let words = Vec::from_iter(condition.split([' ', ',', '=']).map(fold));
        let mentions = |term: &str| !fold(term).is_empty() && words.contains(&fold(term));
        let mut values = chosen
            .iter()
            .filter(|one| allowed(&siblings[one.name.as_str()]).is_some() || mentions(&one.name));
        match mentions("unless") || mentions("not") {
            true => {
                siblings.keys().any(|name| mentions(name))
                    && !chosen.iter().any(|one| mentions(&one.name))
            }
            false => {
                condition.is_empty()
                    || words.get(2).is_some_and(|word| word.starts_with("creat"))
                    || values.any(|one| {
                        one.value
                            .as_ref()
                            .and_then(Sample::single)
                            .is_some_and(|value| mentions(&value))
                    })
            }
        }
    })
}

/// Whether the document's example can be used as it is, and differs from what an omitted argument gives.
fn has_usable_example(name: &str, attribute: &Attribute) -> bool {
    // A number often tunes a feature that another argument switches on.
    !matches!(attribute.kind, Kind::Json | Kind::Integer | Kind::Number)
        && !literals::is_credential(name)
        && literals::illustration(name, attribute)
            .is_some_and(|value| !is_default(attribute) && !literals::is_time(name, &value))
}

/// Ranks an argument: the lower, the more self-explanatory its value.
fn rank(name: &str, attribute: &Attribute) -> u8 {
    match &attribute.kind {
        _ if attribute.sensitive || matches!(name, "state" | "status") => 7,
        _ if is_id(name, attribute) => 5,
        _ if has_usable_example(name, attribute) || name == "description" => 0,
        Kind::Boolean if name.ends_with("enabled") => 1,
        _ if allowed(attribute).is_some() => 2,
        Kind::Boolean => 3,
        kind if kind.object().is_some_and(|members| requires_id(members)) => 7,
        kind if kind.object().is_some() => 4,
        Kind::Json | Kind::Dynamic => 7,
        _ => 6,
    }
}

fn requires_id(members: &AttributeMap) -> bool {
    members
        .iter()
        .any(|(name, member)| member.presence == Presence::Required && is_id(name, member))
}

/// The optional arguments that a create sends, and that no rule relates to others.
pub fn independent(attributes: &AttributeMap) -> Vec<(&str, &Attribute)> {
    let related = related(attributes);
    let all = attributes.iter().map(|(name, one)| (name.as_str(), one));
    let optional = all.filter(|(name, one)| {
        matches!(
            one.presence,
            Presence::Optional | Presence::OptionalComputed
        ) && !is_deprecated(one)
            && !(one.write_only || one.is_form() || related.contains(name) || *name == "id")
            && (!one.sensitive || one.example.is_none())
    });
    let (on_update, on_create): (Vec<_>, Vec<_>) =
        optional.partition(|(_, one)| one.sent == Sent::OnUpdate);
    if on_create.is_empty() {
        on_update
    } else {
        on_create
    }
}

/// Generators of Swagger 2.0, which has no such keyword for properties, begin the description with it.
fn is_deprecated(attribute: &Attribute) -> bool {
    let start = attribute.description.get(.."deprecated".len());
    !attribute.deprecated.is_empty()
        || start.is_some_and(|start| start.eq_ignore_ascii_case("deprecated"))
}

/// The arguments that a validator relates to others.
fn related(attributes: &AttributeMap) -> BTreeSet<&str> {
    let mut related = BTreeSet::new();
    for (name, attribute) in attributes {
        for validator in attribute.validators.iter().filter(|one| one.is_relation()) {
            related.insert(name.as_str());
            match validator {
                Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. } => {
                    related.insert(attribute);
                }
                Validator::Requires(others)
                | Validator::ConflictsWith(others)
                | Validator::AtLeastOneOf(others)
                | Validator::ExactlyOneOf(others) => {
                    related.extend(others.iter().map(String::as_str))
                }
                _ => {}
            }
        }
    }
    related
}
