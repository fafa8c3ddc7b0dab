//! Describes an argument by which a server may decide that the object of a create exists already.

use super::keys;
use crate::body::{self, Member, covers, members, normalised};
use crate::plan::{TestPlan, choices, known_default};
use gen_model::model::{Kind, Presence, Resource, Sent, Validator};
use serde_json::Value as Json;
use tfsdk_conventions::id;

#[derive(Clone, Debug)]
pub struct PossibleKey {
    pub attribute: String,
    /// Normalised, in requests and in responses.
    properties: [String; 2],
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
    pub fn all_of(resource: &Resource) -> Vec<Self> {
        let identity = keys::identity(resource);
        let arguments = (resource.attributes.iter())
            .filter(|(_, one)| one.presence != Presence::Computed && one.kind != Kind::Boolean);
        let keys = arguments.map(|(name, one)| {
            let returned = one.wire.rsplit('/').next().unwrap_or_default();
            let sent = one.request_path().pop().unwrap_or_default();
            let is_choice = one.presence == Presence::Constant
                || (one.validators.iter()).any(|check| matches!(check, Validator::OneOf(_)));
            let is_number = matches!(one.kind, Kind::Integer | Kind::Number);
            let is_scalar = is_number || one.kind == Kind::String;
            let has_choices = is_scalar && choices(one).is_some_and(|all| all.len() > 1);
            let mut identifiers = id::OPAQUE
                .iter()
                .chain(id::UNIQUE)
                .copied()
                .chain(["email", "username"]);
            Self {
                attribute: name.clone(),
                properties: [sent.as_str(), returned].map(normalised),
                is_required: one.presence == Presence::Required,
                is_identifier: identifiers.any(|own| own == name) && !is_choice
                    || identity == [name.clone()],
                is_common: is_choice || is_number,
                has_choices,
                is_variable: one.sent != Sent::OnUpdate && (has_choices || is_number && !is_choice),
                is_chosen: has_choices || is_scalar && !is_choice,
                needs_list: false,
                default: known_default(one),
                is_given: false,
                is_overridden: false,
                is_shared: false,
            }
        });
        keys.collect()
    }

    /// Notes where each key gets its value in a create: from the overrides, another object, or the test.
    pub fn note_sources(keys: &mut [Self], test_plan: &TestPlan) {
        let needing_list = test_plan.keys_that_need_list();
        for key in keys {
            let name = &key.attribute;
            let is_supplied = test_plan.is_reference(name) || test_plan.provided.contains(name);
            key.is_given = !test_plan.overrides["create"][name].is_null();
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

    pub fn is_in(&self, element: &Json) -> bool {
        let mut names = element.as_object().into_iter().flat_map(|all| all.keys());
        names.any(|name| self.properties.contains(&normalised(name)))
    }

    pub fn value<'a>(&self, body: &'a Json) -> Option<&'a Json> {
        self.value_among(&members(body))
    }

    pub(super) fn value_among<'a>(&self, members: &[Member<'a>]) -> Option<&'a Json> {
        let own = (members.iter()).find(|one| self.properties.contains(&one.key()));
        own.map(|one| one.value)
            .filter(|value| !body::is_empty(value))
    }
}
