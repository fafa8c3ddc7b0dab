//! One row for each attribute. The members of an object that recurs in a resource get rows only once.

use super::{About, Decided, Managed, attribute_text, removal};
use crate::digest;
use crate::row::{AttributeCells, Cells, Detail, Label, Row, Weight};
use crate::spelling::{first_words, words};
use gen_model::model::{Attribute, AttributeMap, Presence, Validator};
use serde_json::{Value as Json, json};
use std::cell::RefCell;
use std::collections::{HashMap, VecDeque};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::secret;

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
    let mut settings = vec![
        json!(resource.from_provider.get(address)),
        json!(resource.versions.get(address)),
        json!(resource.owns_listed.iter().any(|name| name == address)),
        json!(defaulted.any(|name| name == address)),
    ];
    // Stored records have a digest of this list, so it stays the same without additions.
    let additions = attribute_text::additions(managed, address);
    settings.extend(additions.into_iter().map(Json::String));
    Json::Array(settings)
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
        let mut row = Row::new(Label::Attribute, &address, &attribute_text::kind(attribute));
        row.add_clauses(attribute_text::details(managed, &address, &chain));
        if attribute.presence == Presence::Computed && row.details.is_empty() {
            row.weight = Weight::Name;
        }
        row.cells = Cells::Attribute(AttributeCells {
            kind: attribute_text::type_of(attribute),
            presence: attribute.presence,
            if_removed: removal::cell(managed, &address, &chain),
        });
        row.add_fine_print(attribute_text::fine_print(&chain));
        let mut members_digest = String::new();
        if let Some(members) = attribute
            .kind
            .object()
            .filter(|members| !members.is_empty())
        {
            let shape = shapes.of(members);
            if attribute.presence == Presence::Computed && detail == Detail::Brief {
                add_computed_members(&mut row, members);
                row.weight = Weight::Line;
                members_digest = shape.decisions;
            } else if let Some(first) = listed.get(&shape.all) {
                row.add_details([format!("same nested attributes as {first}")]);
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
    rows.order_by(|left, right| {
        left.row
            .subject
            .split('.')
            .cmp(right.row.subject.split('.'))
    });
    rows
}

/// Names the members, and among the deeper ones those that a reviewer may want hidden.
pub fn add_computed_members(row: &mut Row, members: &AttributeMap) {
    let all = descendants(members);
    let addresses = |test: &dyn Fn(&str, &Attribute) -> bool| {
        let found = all.iter().filter(|(address, member)| test(address, member));
        first_words(found.map(|(address, _)| address), MOST_MEMBERS / 2)
    };
    let hidden = addresses(&|_, member| member.sensitive);
    let shown = addresses(&|address, member| {
        let Some((_, name)) = address.rsplit_once('.') else {
            return false;
        };
        member.kind.is_text()
            && !member.sensitive
            && (secret::is_conceivable(name) || name.ends_with("url"))
    });
    row.add_details([format!(
        "contains {}",
        first_words(members.keys(), MOST_MEMBERS)
    )]);
    for (introduction, names) in [("not marked sensitive:", shown), ("sensitive:", hidden)] {
        if !names.is_empty() {
            row.add_details([format!("{introduction} {names}")]);
        }
    }
    let further = all.iter().skip(members.len().min(MOST_MEMBERS));
    let further = words(further.map(|(address, _)| address));
    if !further.is_empty() {
        row.add_fine_print([format!("also contains {further}")]);
    }
}

/// The least deep ones, with their addresses. Fully expanded, an object may have millions.
fn descendants(members: &AttributeMap) -> Vec<(String, &Attribute)> {
    const MOST: usize = 200;
    let mut all = Vec::from_iter(members.iter().map(|(name, member)| (name.clone(), member)));
    let mut next = 0;
    while all.len() < MOST
        && let Some((address, outer)) = all.get(next).cloned()
    {
        let inner = outer
            .kind
            .object()
            .filter(|_| !outer.sensitive)
            .into_iter()
            .flatten();
        all.extend(inner.map(|(name, member)| (format!("{address}.{name}"), member)));
        next += 1;
    }
    all
}
