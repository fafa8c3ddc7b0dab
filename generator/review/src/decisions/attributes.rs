//! One row for each attribute. The members of an object that recurs in a resource get rows only once.

use super::{About, Decided, Managed, attribute_text};
use crate::digest;
use crate::row::{Detail, Label, Row, Weight};
use crate::spelling::first_words;
use gen_model::model::{Attribute, AttributeMap, Presence, Validator};
use serde_json::{Value as Json, json};
use std::cell::RefCell;
use std::collections::{HashMap, VecDeque};

/// The most members that the row of a computed object names.
const MOST_MEMBERS: usize = 16;

/// The digests of nested objects, which many attributes may share. It must not outlive the model.
#[derive(Default)]
pub struct Shapes(RefCell<HashMap<*const AttributeMap, Shape>>);

#[derive(Clone)]
struct Shape {
    decisions: String,
    /// Also of the descriptions.
    all: String,
}

impl Shapes {
    fn of(&self, members: &AttributeMap) -> Shape {
        let key = std::ptr::from_ref(members);
        if let Some(known) = self.0.borrow().get(&key) {
            return known.clone();
        }
        let decisions = members.iter().map(|(name, member)| {
            let decision = decision(member, &mut |inner| self.of(inner).decisions);
            (name.clone(), decision)
        });
        let decisions = digest::of(decisions.collect());
        let descriptions = members.values().map(|member| {
            let inner = member.kind.object().map(|inner| self.of(inner).all);
            json!([member.description, inner])
        });
        let all = digest::of(json!([decisions, Json::from_iter(descriptions)]));
        let shape = Shape { decisions, all };
        self.0.borrow_mut().insert(key, shape.clone());
        shape
    }
}

/// What a proof depends on, and what else a reviewer judges.
fn decision(attribute: &Attribute, object: &mut dyn FnMut(&AttributeMap) -> String) -> Json {
    let validators = attribute.validators.iter().cloned().map(|mut validator| {
        if let Validator::OneOf(values) = &mut validator {
            values.sort();
        }
        json!(validator).to_string()
    });
    let mut validators = Vec::from_iter(validators);
    validators.sort();
    json!([
        digest::attribute(attribute, object),
        attribute.sensitive,
        validators
    ])
}

/// What the resource states about the attribute at `address`.
fn settings(managed: Managed<'_>, address: &str) -> Json {
    let resource = managed.resource;
    let mut defaulted = managed.model.extensions.defaulted(managed.type_name);
    json!([
        resource.from_provider.get(address),
        resource.versions.get(address),
        resource.owns_listed.iter().any(|name| name == address),
        defaulted.any(|name| name == address),
    ])
}

/// Sorted by address. A brief sheet has no rows for the members of computed objects.
pub fn rows<'a>(managed: Managed<'a>, shapes: &Shapes, detail: Detail) -> Vec<Decided<'a>> {
    let top = managed.resource.attributes.iter();
    // Level by level, so that a recurring object has its rows where it is least deep.
    let mut waiting =
        VecDeque::from_iter(top.map(|(name, attribute)| (name.clone(), vec![attribute])));
    let mut listed = HashMap::<String, String>::new();
    let mut rows = Vec::new();
    while let Some((address, chain)) = waiting.pop_front() {
        let attribute = chain[chain.len() - 1];
        let mut row = Row::new(Label::Attribute, &address, &attribute_text::kind(attribute))
            .with_details(attribute_text::details(managed, &address, &chain));
        if attribute.presence == Presence::Computed && row.details.is_empty() {
            row.weight = Weight::Name;
        }
        let mut members_digest = String::new();
        if let Some(members) = attribute
            .kind
            .object()
            .filter(|members| !members.is_empty())
        {
            let shape = shapes.of(members);
            if attribute.presence == Presence::Computed && detail == Detail::Brief {
                row.add_details(computed_members(members));
                row.weight = Weight::Line;
                members_digest = shape.decisions;
            } else if let Some(first) = listed.get(&shape.all) {
                row.add_details([format!("members as in {first}")]);
                members_digest = shape.decisions;
            } else {
                listed.insert(shape.all.clone(), address.clone());
                row.shape = shape.all;
                for (name, member) in members.iter() {
                    waiting.push_back((
                        format!("{address}.{name}"),
                        [&chain[..], &[member]].concat(),
                    ));
                }
            }
        }
        let own = decision(attribute, &mut |_| members_digest.clone());
        rows.push(Decided {
            row: row.deciding(json!([own, settings(managed, &address)])),
            about: About::Attribute(chain),
        });
    }
    rows.sort_by(|left, right| {
        left.row
            .subject
            .split('.')
            .cmp(right.row.subject.split('.'))
    });
    rows
}

fn computed_members(members: &AttributeMap) -> Vec<String> {
    let mut details = vec![format!("has {}", first_words(members.keys(), MOST_MEMBERS))];
    let hidden = members.iter().filter(|(_, member)| member.sensitive);
    let hidden = first_words(hidden.map(|(name, _)| name), MOST_MEMBERS);
    if !hidden.is_empty() {
        details.push(format!("of which sensitive: {hidden}"));
    }
    details
}
