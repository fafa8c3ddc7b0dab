//! The rows that gather what the rows of the attributes state one by one: what replaces, what is cleared, and what is never read.
//! A brief sheet has only the first.

use super::attribute_text::{replacement_by_version, replaces_by_header};
use super::writes::is_within;
use super::{About, Decided, Managed, removal};
use crate::row::{Label, Row, Weight};
use crate::spelling::first_words;
use gen_model::model::{Attribute, Kind, OnDestroy, Returned};

const MOST_NAMES: usize = 20;
/// Most optional arguments are cleared, so their list is kept short.
const MOST_CLEARED: usize = 8;
const USUAL_REPLACEMENT: &str = "the object is destroyed and created again";

pub fn rows<'a>(managed: Managed<'a>, attributes: &[Decided<'a>]) -> Vec<Decided<'a>> {
    let rows = [
        replacing(managed, attributes),
        clearing(managed, attributes),
        unread(managed, attributes),
    ];
    rows.into_iter().flatten().map(Decided::from).collect()
}

/// The attributes that pass `test` while no object around them does, with their addresses.
fn outermost<'a>(
    attributes: &'a [Decided<'a>],
    test: fn(&Attribute) -> bool,
) -> Vec<(&'a str, &'a Attribute)> {
    let mut found = Vec::new();
    for decided in attributes {
        if let About::Attribute(chain) = &decided.about
            && let Some((&attribute, outer)) = chain.split_last()
            && test(attribute)
            && !outer.iter().copied().any(test)
        {
            found.push((decided.row.subject.as_str(), attribute));
        }
    }
    found
}

fn replacing(managed: Managed<'_>, attributes: &[Decided<'_>]) -> Option<Row> {
    let (mut always, mut sometimes) = (Vec::new(), Vec::new());
    for (address, attribute) in outermost(attributes, may_replace) {
        if attribute.replaces && !replaces_by_header(managed, address, attribute) {
            always.push(address);
        } else {
            sometimes.push(address);
        }
    }
    for address in managed.resource.versions.keys() {
        let is_named = always.iter().any(|outer| is_within(address, outer));
        if !is_named && replacement_by_version(managed, address).is_some() {
            sometimes.push(address.as_str());
        }
    }
    let effect = match managed.resource.on_destroy {
        _ if managed.sends_delete() => USUAL_REPLACEMENT,
        OnDestroy::Forget => "the old object stays on the server",
        OnDestroy::Reset(_) => "the object is reset and created again",
        OnDestroy::Delete | OnDestroy::Error => {
            "the apply fails, as the object cannot be destroyed"
        }
    };
    let mut statements = Vec::new();
    for (addresses, change, verb) in [
        (always, "changing", "forces"),
        (sometimes, "some changes to", "force"),
    ] {
        if !addresses.is_empty() {
            statements.push(format!(
                "{change} {} {verb} replacement: {effect}",
                first_words(addresses, MOST_NAMES)
            ));
        }
    }
    let (text, details) = statements.split_first()?;
    let mut row = Row::new(Label::Replace, "", text).with_details(details.iter().cloned());
    row.leave_unsaid(USUAL_REPLACEMENT);
    Some(row)
}

fn clearing(managed: Managed<'_>, attributes: &[Decided<'_>]) -> Option<Row> {
    let mut cleared = Vec::<&str>::new();
    for decided in attributes {
        let address = decided.row.subject.as_str();
        if let About::Attribute(chain) = &decided.about
            && removal::clears(managed, address, chain)
            && !cleared.iter().any(|outer| is_within(address, outer))
        {
            cleared.push(address);
        }
    }
    let names = first_words(&cleared, MOST_CLEARED);
    let text = format!("unsetting {names} clears or resets the value on the server");
    let unsetting = (!cleared.is_empty()).then_some(text);
    let mut statements = unsetting
        .into_iter()
        .chain(removed_keys(managed, attributes));
    let mut row = Row::new(Label::Clear, "", &statements.next()?).with_details(statements);
    // How the keys are cleared is the same in every resource.
    row.unsaid.clone_from(&row.details);
    Some(row.with_weight(Weight::Minor))
}

/// A server that merges maps gets nulls, even from a full body. A merge patch has them at once.
fn removed_keys(managed: Managed<'_>, attributes: &[Decided<'_>]) -> Option<String> {
    let update = managed.resource.operations.update.as_ref()?;
    if update.media_type.contains("merge-patch") && !update.sends_full_object() {
        return None;
    }
    let has_keys = |one: &Attribute| {
        matches!(one.kind, Kind::Map(_) | Kind::Json | Kind::Dynamic)
            && one.presence.is_argument()
            && one.is_readable()
            && !one.replaces
    };
    let addresses = outermost(attributes, has_keys)
        .into_iter()
        .map(|(address, _)| address);
    let updated = Vec::from_iter(addresses.filter(|address| managed.can_update(address)));
    let names = first_words(&updated, MOST_CLEARED);
    (!updated.is_empty()).then(|| {
        format!("if the server keeps a removed key of {names}, a second request sends it as null")
    })
}

fn unread(managed: Managed<'_>, attributes: &[Decided<'_>]) -> Option<Row> {
    let resource = managed.resource;
    resource.operations.read.as_ref()?;
    // An import has these from its id, from the provider block, or as a precaution.
    let is_imported = |address: &str| {
        resource.import.iter().any(|key| key == address)
            || resource.from_provider.contains_key(address)
            || resource.protected_by == address
    };
    let found = outermost(attributes, is_unread_argument).into_iter();
    let addresses = found.map(|(address, _)| address);
    let names = first_words(
        addresses.filter(|address| !is_imported(address)),
        MOST_NAMES,
    );
    let text =
        format!("not detected in {names}: never read from the API, so also unset after an import");
    (!names.is_empty()).then(|| Row::new(Label::Unread, "", &text).with_weight(Weight::Minor))
}

pub fn may_replace(attribute: &Attribute) -> bool {
    attribute.presence.is_argument() && (attribute.replaces || !attribute.replaces_when.is_empty())
}

fn is_unread_argument(attribute: &Attribute) -> bool {
    attribute.presence.is_argument() && attribute.returned == Returned::Never
}
