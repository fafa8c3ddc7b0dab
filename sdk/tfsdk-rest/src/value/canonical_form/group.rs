//! The arguments of a resource or an object that one expression looks at.
//!
//! | Expression | Gives a form to |
//! | --- | --- |
//! | `{readers: (.readers + .writers \| unique)}` | `readers` alone, so any change of `writers` is a diff |
//! | `.size * .factor` | `size` and `factor` together |

use super::{NoForm, members_input, program};
use crate::declaration::{Attribute, Kind};
use crate::value::{View, changed, member};
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(super) struct Group {
    jq: &'static str,
    pub members: Vec<&'static Attribute>,
}

impl Group {
    /// That of the resource's expression.
    pub fn among(attributes: &'static [Attribute]) -> Option<Self> {
        let jq = attributes.iter().find_map(Attribute::joint_form)?;
        let members = attributes
            .iter()
            .filter(|attribute| attribute.joint_form().is_some())
            .collect();
        Some(Self { jq, members })
    }

    /// That of an object's own expression.
    pub fn inside(object: &Attribute) -> Option<Self> {
        let (jq, Kind::Object(attributes)) = (object.own_form()?, object.kind) else {
            return None;
        };
        let mut members: Vec<_> = attributes
            .iter()
            .filter(|attribute| attribute.is_argument() && !attribute.write_only)
            .collect();
        let names: Vec<_> = members.iter().map(|attribute| attribute.name).collect();
        let named = program::named(jq, &names);
        members.retain(|attribute| named.contains(&attribute.name));
        Some(Self { jq, members })
    }

    pub fn form(&self, object: &Value, view: View) -> Result<Json, NoForm> {
        let input = members_input(self.members.iter().copied(), object, view)?;
        program::run(self.jq, &input)
    }

    /// The part of the group's `form` that stands for the member `name`.
    pub fn form_of_member<'f>(&self, form: &'f Json, name: &str) -> Option<&'f Json> {
        match form {
            Json::Object(_) => form.get(name),
            _ => program::reads(self.jq, name).then_some(form),
        }
    }
}

/// The unchanged arguments that share an expression with a changed one, with their addresses. The server may have its own
/// spelling of these: for `readers = [1]` and `writers = [2]` it has the readers 1 and 2, which are wrong once the writers
/// change.
pub(crate) fn dependents(
    attributes: &'static [Attribute],
    prior: &Value,
    plan: &Value,
) -> Vec<(String, &'static Attribute)> {
    dependents_in(Group::among(attributes), attributes, prior, plan)
}

fn dependents_in(
    group: Option<Group>,
    attributes: &'static [Attribute],
    prior: &Value,
    plan: &Value,
) -> Vec<(String, &'static Attribute)> {
    if prior.as_object().is_none() || plan.as_object().is_none() {
        return Vec::new();
    }
    let is_changed = |attribute: &Attribute| {
        let name = attribute.name;
        changed(attribute, member(plan, name), member(prior, name))
    };
    let mut found = Vec::new();
    let members = group.map_or(Vec::new(), |group| group.members);
    if members.iter().copied().any(is_changed) {
        for attribute in members {
            add_unchanged(attribute, "", [prior, plan], &mut found);
        }
    }
    // An element of a collection is sent whole.
    for object in attributes {
        if let Kind::Object(members) = object.kind {
            let [prior, plan] = [prior, plan].map(|value| member(value, object.name));
            for (address, attribute) in dependents_in(Group::inside(object), members, prior, plan) {
                found.push((format!("{}.{address}", object.name), attribute));
            }
        }
    }
    found
}

/// Adds `attribute` of the object at `prefix` if it is unchanged, or its unchanged members if it is an object.
fn add_unchanged(
    attribute: &'static Attribute,
    prefix: &str,
    objects: [&Value; 2],
    found: &mut Vec<(String, &'static Attribute)>,
) {
    let address = format!("{prefix}{}", attribute.name);
    let [prior, plan] = objects.map(|object| member(object, attribute.name));
    match attribute.kind {
        Kind::Object(members) if !prior.is_null() && !plan.is_null() => {
            for inner in members.iter().filter(|inner| inner.is_argument()) {
                add_unchanged(inner, &format!("{address}."), [prior, plan], found);
            }
        }
        _ if !changed(attribute, plan, prior) => found.push((address, attribute)),
        _ => {}
    }
}
