//! Lowers the parent of an `element`, to learn which of its values are secrets, and which a request has elsewhere than a
//! response.
//!
//! ```text
//! GET /firewalls/1  {"policy": {"id": "strict"}, "rules": []}
//! PUT /firewalls/1  {"policy_id": "strict", "rules": [{"port": 443}], …}
//! ```

use super::Parent;
use crate::diagnostic::Sink;
use crate::fit::body::{Body, is_sent};
use crate::infer::json_pointer;
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::context::Subject;
use crate::lower::resource;
use crate::model::{Attribute, AttributeMap};
use crate::openapi::{Api, Method};
use tfsdk_conventions::PropertyPath;

pub struct Lowered {
    /// With what the mapping says there. Empty if the parent is no resource.
    in_resources: Vec<AttributeMap>,
    in_document: AttributeMap,
}

impl Lowered {
    pub fn of(subject: Subject<'_>, parent: &Parent<'_>) -> Self {
        Self {
            in_resources: in_resources(subject, parent),
            in_document: in_document(subject, parent),
        }
    }

    /// The parent's attributes, the most reliable first. A resource may ignore some.
    pub fn versions(&self) -> impl Iterator<Item = &AttributeMap> {
        self.in_resources.iter().chain([&self.in_document])
    }

    /// The pointers into the response and into the request of each value that the write would otherwise lack. A `PATCH`
    /// keeps those anyway.
    pub fn moved(&self, api: &Api, parent: &Parent<'_>) -> Vec<[String; 2]> {
        let mut moved: Vec<[String; 2]> = Vec::new();
        if parent.write.method == Method::Patch {
            return moved;
        }
        let request = Body::of(parent.whole.create.clone());
        let attributes = self.versions().flat_map(|all| all.values());
        for attribute in attributes.filter(|attribute| is_moved(attribute)) {
            let pointers =
                [&attribute.wire, &attribute.sent_at].map(|path| json_pointer::normalize(path));
            let (property, _) = PropertyPath::new(&pointers[1]).split_projection();
            let collection = &parent.location.at;
            let is_collection = PropertyPath::new(collection).is_within(property);
            let is_known = moved.iter().any(|[_, sent]| *sent == pointers[1]);
            if request.at(api, property).exists() && !is_collection && !is_known {
                moved.push(pointers);
            }
        }
        moved
    }
}

/// Only a value without members or conversions is the same in both places.
fn is_moved(attribute: &Attribute) -> bool {
    is_sent(attribute)
        && attribute.is_readable()
        && !attribute.sent_at.is_empty()
        && !attribute.sensitive
        && attribute.conversions.is_none()
        && attribute.kind.object().is_none()
}

fn in_resources(subject: Subject<'_>, parent: &Parent<'_>) -> Vec<AttributeMap> {
    let context = subject.context;
    let relatives = context
        .relatives
        .of(context.api, subject.proposal, &parent.read.path);
    let lowered = relatives.into_iter().filter_map(|proposal| {
        let entry = context.mapping.resources.get(&proposal.name);
        if proposal.read != subject.proposal.read
            || entry.is_some_and(|entry| entry.element.is_some())
        {
            return None;
        }
        let owner = subject.with_proposal(proposal).with_entry(entry);
        let lowered = resource::try_lower(owner, None).outcome.ok()?;
        Some(AttributeMap::clone(&lowered.attributes))
    });
    lowered.collect()
}

fn in_document(subject: Subject<'_>, parent: &Parent<'_>) -> AttributeMap {
    let (context, shapes) = (subject.context, &parent.whole);
    let Some(read) = &shapes.read else {
        return AttributeMap::default();
    };
    let scope = context.scope(vec![read.position.clone()], "", None);
    let name = &subject.proposal.name;
    let mut attributes =
        AttributeTree::lower(context.api, shapes, scope, name, &mut Sink::default()).attributes;
    resource::secrets::mark_owned(subject, parent.write, &[], &mut attributes);
    attributes
}
