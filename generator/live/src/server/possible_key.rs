//! Describes an argument by which a server may decide that the object of a create exists already.

use super::keys;
use crate::body::{self, Member, covers, members, normalised};
use crate::plan::{
    TestPlan, choices, collection_of, element_keywords, known_default, nested_keywords,
};
use gen_model::model::{Attribute, Kind, Presence, Resource, Sent, Validator};
use gen_search::tree;
use serde_json::Value as Json;
use tfsdk_conventions::id;

#[derive(Clone, Debug)]
pub struct PossibleKey {
    pub attribute: String,
    /// Normalised, in requests and in responses.
    properties: [String; 2],
    /// The same of the object around it, unless it is at the top level.
    parent: Option<[String; 2]>,
    /// The same of the collection that has it in its elements, or that it is.
    collection: Option<[String; 2]>,
    /// Whether it is required, and at the top level.
    pub(super) is_required: bool,
    /// Whether its name says that no two objects share a value.
    pub(super) is_identifier: bool,
    /// Whether it has so few values that objects often share one.
    pub(super) is_common: bool,
    /// Whether it is one of several members of an enumeration, so that the test can take another.
    pub(super) has_choices: bool,
    /// Whether it is a number or has several choices, and the test has chosen its value.
    pub(super) is_variable: bool,
    /// Whether it is a string or a number that could have another value, unlike a constant or a parent's id.
    pub(super) is_chosen: bool,
    /// Whether its made-up value must not be sent unless a list shows those of the other objects.
    pub(super) needs_list: bool,
    /// The value of an object without the argument, if that is known.
    pub(super) default: Option<Json>,
    /// Whether the overrides have chosen its value in the first create.
    pub is_given: bool,
    /// Whether the overrides have any value for it.
    pub(super) is_overridden: bool,
    /// Whether the overrides say that objects may share its value.
    pub(super) is_shared: bool,
}

impl PossibleKey {
    /// The top-level arguments, and the keywords inside objects and collections, such as `target.type`.
    pub fn all_of(resource: &Resource) -> Vec<Self> {
        let identity = keys::identity(resource);
        let mut all = Vec::new();
        for (name, attribute) in &resource.attributes {
            if attribute.presence != Presence::Computed && attribute.kind != Kind::Boolean {
                all.push(Self::new(name, attribute, &identity));
            }
        }
        for (path, attribute) in nested_keywords(resource) {
            let around = body::parents(&path).filter_map(|outer| resource.attributes.find(outer));
            let parent = around.filter(|outer| !outer.is_form()).last();
            all.push(Self {
                parent: Some(parent.map(properties).unwrap_or_default()),
                is_required: false,
                is_identifier: false,
                ..Self::new(&path, attribute, &identity)
            });
        }
        for (path, attribute) in element_keywords(resource) {
            // A top-level collection of keywords is among them already, as one value.
            all.retain(|key| key.attribute != path);
            all.push(Self::in_elements(resource, &path, attribute));
        }
        all
    }

    fn in_elements(resource: &Resource, path: &str, attribute: &Attribute) -> Self {
        let attributes = &resource.attributes;
        let collection = collection_of(attributes, path).and_then(|outer| attributes.find(outer));
        let element = Attribute {
            kind: attribute.kind.innermost().clone(),
            ..attribute.clone()
        };
        let (key, is_nested) = (Self::new(path, &element, &[]), path.contains('.'));
        Self {
            collection: collection.map(properties),
            parent: is_nested.then(Default::default),
            is_required: key.is_required && !is_nested,
            is_identifier: false,
            ..key
        }
    }

    fn new(name: &str, attribute: &Attribute, identity: &[String]) -> Self {
        let is_choice = attribute.presence == Presence::Constant
            || (attribute.validators.iter()).any(|check| matches!(check, Validator::OneOf(_)));
        let is_number = matches!(attribute.kind, Kind::Integer | Kind::Number);
        let is_scalar = is_number || attribute.kind == Kind::String;
        let has_choices = is_scalar && choices(attribute).is_some_and(|all| all.len() > 1);
        let mut identifiers = id::OPAQUE
            .iter()
            .chain(id::UNIQUE)
            .copied()
            .chain(["email", "username"]);
        let is_named_like_id = !is_choice && identifiers.any(|identifier| identifier == name);
        let is_free = is_scalar && !is_choice;
        let has_other_values = has_choices || (is_number && is_free);
        Self {
            attribute: name.to_owned(),
            properties: properties(attribute),
            parent: None,
            collection: None,
            is_required: attribute.presence == Presence::Required,
            is_identifier: is_named_like_id || identity == [name],
            is_common: is_choice || is_number,
            has_choices,
            is_variable: attribute.sent != Sent::OnUpdate && has_other_values,
            is_chosen: has_choices || is_free,
            needs_list: false,
            default: known_default(attribute),
            is_given: false,
            is_overridden: false,
            is_shared: false,
        }
    }

    /// Notes where each key gets its value in a create: from the overrides, another object, or the test.
    pub fn note_sources(keys: &mut [Self], test_plan: &TestPlan) {
        let needing_list = test_plan.keys_that_need_list();
        for key in keys {
            let name = &key.attribute;
            let is_supplied = test_plan.is_reference(name)
                || test_plan.is_inside_reference(name)
                || test_plan.provided.contains(name);
            key.is_given = test_plan.is_given_in_create(name);
            key.is_overridden = test_plan.is_overridden(name);
            key.is_shared = test_plan.is_shared(name);
            key.is_variable &= !key.is_given && !is_supplied;
            key.is_chosen &= !is_supplied && !test_plan.is_key(name);
            key.needs_list = needing_list.contains(name);
        }
    }

    /// Whether every create has a value for it that a server may go by, although the object has a unique name.
    pub fn may_identify(&self) -> bool {
        (self.is_identifier || self.is_required) && self.default.is_none()
    }

    pub(super) fn is_default(&self, value: &Json) -> bool {
        (self.default.as_ref()).is_some_and(|default| covers(default, value))
    }

    pub(super) fn is_in_elements(&self) -> bool {
        self.collection.is_some()
    }

    pub(super) fn is_nested(&self) -> bool {
        self.parent.is_some()
    }

    /// Whether `body` has a place for it: it is at the top level, or the body has the object around it.
    /// An omitted collection has no element, and so no default of one.
    pub(super) fn has_place_in(&self, body: &Json) -> bool {
        if self.is_in_elements() {
            return false;
        }
        let Some(parent) = &self.parent else {
            return true;
        };
        let is_parent =
            |member: &Member| member.value.is_object() && parent.contains(&member.key());
        members(body).iter().any(is_parent)
    }

    pub fn is_in(&self, element: &Json) -> bool {
        let mut names = element.as_object().into_iter().flat_map(|all| all.keys());
        !self.is_nested() && names.any(|name| self.properties.contains(&normalised(name)))
    }

    pub fn value<'a>(&self, body: &'a Json) -> Option<&'a Json> {
        self.values_among(&Properties::of(body)).into_iter().next()
    }

    /// Its value, or in a collection that of each element.
    pub(super) fn values_among<'a>(&self, properties: &Properties<'a>) -> Vec<&'a Json> {
        let Some(names) = &self.collection else {
            return self.value_among(properties).into_iter().collect();
        };
        let Some((_, collection)) = properties.0.iter().find(|(name, _)| names.contains(name))
        else {
            return Vec::new();
        };
        let is_whole_element = *names == self.properties;
        let mut leaves = tree::leaves(collection.value);
        leaves.retain(|(steps, value)| {
            let is_its_member = steps
                .iter()
                .any(|step| self.properties.contains(&normalised(step)));
            (is_whole_element || is_its_member) && !body::is_empty(value)
        });
        leaves.into_iter().map(|(_, value)| value).collect()
    }

    fn value_among<'a>(&self, properties: &Properties<'a>) -> Option<&'a Json> {
        let (_, member) = properties
            .0
            .iter()
            .find(|(name, member)| self.properties.contains(name) && self.is_around(member))?;
        Some(member.value).filter(|value| !body::is_empty(value))
    }

    /// Whether the object around `member` is that of the key. The variant of a union has no name on the wire.
    fn is_around(&self, member: &Member) -> bool {
        match (&self.parent, member.keys.as_slice()) {
            (None, _) => true,
            (Some(parent), _) if parent.iter().all(String::is_empty) => true,
            (Some(parent), [.., outer, _]) => parent.contains(&normalised(outer)),
            (Some(_), _) => false,
        }
    }
}

/// The members of a body, each with its normalised name, for the search of many keys.
pub(super) struct Properties<'a>(Vec<(String, Member<'a>)>);

impl<'a> Properties<'a> {
    pub fn of(body: &'a Json) -> Self {
        let members = members(body).into_iter();
        Self(members.map(|member| (member.key(), member)).collect())
    }
}

/// The attribute's normalised property in requests and in responses.
fn properties(attribute: &Attribute) -> [String; 2] {
    let returned = attribute.wire.rsplit('/').next().unwrap_or_default();
    let sent = attribute.request_path().pop().unwrap_or_default();
    [sent.as_str(), returned].map(normalised)
}
