//! Marks attributes as sensitive by their context: the `value` of a resource called `secret`, or a computed copy of a
//! sensitive argument.

use crate::infer::{self, Form};
use crate::lexicon::{envelopes, secrets};
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::lower::field::secrets::{is_secret_of, may_hold_secret};
use crate::lower::overrides::rules::Settings;
use crate::lower::overrides::secrets::keep_hidden;
use crate::model::{Attribute, AttributeMap, Presence, Resource};
use crate::naming;
use crate::openapi::Operation;
use std::collections::BTreeSet;

/// Objects deeper than this are rarely the resource's own, and searching them is slow.
const DEPTH: usize = 3;

/// Marks the `value` of a secret and the like. The mapping's entries are applied afterwards.
pub fn mark_in_context(subject: Subject<'_>, create: &Operation, resource: &mut Resource) {
    mark_owned(subject, create, &resource.import, &mut resource.attributes);
}

/// Marks the attributes that would be secrets by their context if the mapping had not changed their shape.
pub fn mark_reshaped(
    subject: Subject<'_>,
    create: &Operation,
    settings: &Settings<'_>,
    resource: &mut Resource,
) {
    if let Some(mut unshaped) = settings.unshaped.take() {
        mark_owned(subject, create, &resource.import, &mut unshaped);
        mark_copies(subject, &mut unshaped);
        keep_hidden(&mut resource.attributes, &unshaped);
    }
}

pub fn mark_owned(
    subject: Subject<'_>,
    create: &Operation,
    import: &[String],
    attributes: &mut AttributeMap,
) {
    let noun = noun(subject, create);
    let mut found = Vec::new();
    visit(
        attributes,
        &mut Vec::new(),
        &mut |path, attribute, siblings| {
            let [earlier @ .., name] = path else { return };
            // `spec` and the like only group the object's own fields.
            let is_section = |name: &&&str| envelopes::SECRET_SECTIONS.contains(name);
            let parent = earlier.iter().rfind(|name| !is_section(name));
            let owner = parent.map_or_else(|| noun.clone(), |parent| naming::singular(parent));
            let is_id = earlier.is_empty() && import.iter().any(|id| id == name);
            if !is_id && is_secret_of(&owner, name, attribute, siblings) {
                found.push((path.join("."), format!("it is the `{name}` of `{owner}`")));
            }
        },
    );
    mark(attributes, found, "sensitive.context");
}

/// The object's noun, made specific where its path only has `data` or `keys`.
fn noun(subject: Subject<'_>, create: &Operation) -> String {
    let (api, proposal) = (subject.context.api, subject.proposal);
    let noun = proposal.noun.as_str();
    let title = naming::attribute(&infer::wording::title(create)).unwrap_or_default();
    let is_secret = |text: &String| infer::wording::mentions(text, &["secret"]);
    let parameters = infer::parameters(infer::path(api, proposal));
    match noun {
        "key" if title.contains("api_key") => "api_key".to_owned(),
        "data" | "kv" | "value" | "version"
            if proposal.form == Form::Item
                && create.tags.iter().chain(&parameters).any(is_secret) =>
        {
            "secret".to_owned()
        }
        _ if noun.starts_with("secret_") => "secret".to_owned(),
        _ => noun.to_owned(),
    }
}

/// Marks computed attributes that have the name of a sensitive argument, unless the mapping decides.
pub fn mark_copies(subject: Subject<'_>, attributes: &mut AttributeMap) {
    let mapping = subject.context.mapping;
    let mut arguments = BTreeSet::new();
    visit(attributes, &mut Vec::new(), &mut |path, attribute, _| {
        // A nested `value` is too common a name to be recognised elsewhere.
        let name = path
            .last()
            .filter(|name| path.len() == 1 || **name != "value");
        if attribute.sensitive && attribute.presence != Presence::Computed {
            arguments.extend(name.copied());
        }
    });
    if arguments.is_empty() {
        return;
    }
    let is_decided = |address: &str| {
        decided::sensitivity(mapping, &subject.proposal.name, subject.entry, address)
    };
    let mut found = Vec::new();
    visit(attributes, &mut Vec::new(), &mut |path, attribute, _| {
        let Some(name) = path.last() else { return };
        let stem = secrets::COPY_PREFIXES
            .iter()
            .find_map(|prefix| name.strip_prefix(prefix));
        let original = stem.unwrap_or(name);
        let is_copy = attribute.presence == Presence::Computed
            && arguments.contains(original)
            && may_hold_secret(&attribute.kind);
        if is_copy && !is_decided(&path.join(".")) {
            found.push((
                path.join("."),
                format!("it repeats the sensitive argument `{original}`"),
            ));
        }
    });
    mark(attributes, found, "sensitive.copy");
}

/// Calls `each` with the path of every attribute, the attribute and its siblings.
fn visit<'a>(
    attributes: &'a AttributeMap,
    path: &mut Vec<&'a str>,
    each: &mut impl FnMut(&[&'a str], &'a Attribute, &'a AttributeMap),
) {
    for (name, attribute) in attributes {
        path.push(name);
        each(path, attribute, attributes);
        let members = attribute.kind.object();
        if let Some(members) = members.filter(|_| path.len() < DEPTH && !attribute.sensitive) {
            visit(members, path, each);
        }
        path.pop();
    }
}

/// `found` has addresses, each with its reason.
fn mark(attributes: &mut AttributeMap, found: Vec<(String, String)>, rule: &str) {
    for (address, because) in found {
        if let Some(attribute) = attributes.find_mut(&address).filter(|one| !one.sensitive) {
            (attribute.sensitive, attribute.example) = (true, None);
            attribute.reasons.push(infer::reason(rule, because));
        }
    }
}
