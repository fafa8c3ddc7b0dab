//! Finds the attribute of a stored property in an object with variants, several of which may have its name.

use crate::declaration::Attribute;
use crate::value::undocumented::{Claim, claim};
use crate::value::{member, variant};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The plan and the prior value of an object.
type Objects<'a> = [&'a Value; 2];

/// The variant that the server has, compared with the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stored {
    /// The planned one, as far as the response shows.
    Planned,
    Other,
    /// None that the provider knows, and the plan chooses none either.
    Unknown,
}

impl Stored {
    pub(super) fn of(attributes: &[Attribute], json: &Json, plan: &Value) -> Self {
        let matching = variant::matching(attributes, json);
        match planned(attributes, plan) {
            Some(own) if !matching.is_empty() && !matching.contains(&own.name) => Self::Other,
            None if matching.is_empty() && attributes.iter().any(Attribute::is_form) => {
                Self::Unknown
            }
            _ => Self::Planned,
        }
    }

    /// How `attributes` cover the property at `path`, with the values of the object or variant that has its attribute.
    /// A property of another variant than the planned one is never sent back.
    pub(super) fn claim<'a>(
        self,
        attributes: &'static [Attribute],
        path: &[&str],
        objects: Objects<'a>,
    ) -> (Claim, Objects<'a>) {
        let shared = claim(attributes.iter().filter(|one| !one.is_form()), path);
        if matches!(shared, Claim::Attribute(_)) || self == Self::Unknown {
            return (shared, objects);
        }
        if let Some(own) = planned(attributes, objects[0])
            && self == Self::Planned
            && !own.whole
        {
            let inside = objects.map(|object| member(object, own.name));
            let is_new = inside[1].is_null() && planned(attributes, objects[1]).is_some();
            let found = self.claim(own.kind.members(), path, inside);
            if !is_new && matches!(found.0, Claim::Attribute(_) | Claim::Around) {
                return found;
            }
        }
        let is_object = planned(attributes, objects[0]).is_some_and(|own| !own.whole);
        let declared = attributes.iter().filter(|one| !(is_object && one.whole));
        match (shared, claim(declared, path)) {
            (Claim::Undocumented, Claim::Attribute(_) | Claim::Around | Claim::Converted) => {
                (Claim::Converted, objects)
            }
            _ => (shared, objects),
        }
    }
}

fn planned<'a>(attributes: &'a [Attribute], plan: &Value) -> Option<&'a Attribute> {
    let mut variants = attributes.iter().filter(|one| one.is_form());
    variants.find(|one| {
        let value = member(plan, one.name);
        !value.is_null() && !value.is_unknown()
    })
}

/// Whether the plan has another variant than the prior value, or another one inside the same.
pub(crate) fn changes(attributes: &[Attribute], objects: Objects<'_>) -> bool {
    let Some(own) = planned(attributes, objects[0]) else {
        return planned(attributes, objects[1]).is_some();
    };
    let inside = objects.map(|object| member(object, own.name));
    inside[1].is_null() || changes(own.kind.members(), inside)
}
