//! Searches the JSON before and after a write for the properties that no attribute declares, such as `note` in an element
//! of the argument `rules`, and has [`Losses`] compare each.

use super::{Evidence, Losses, property_of};
use crate::convergence::unplanned::counterparts;
use crate::declaration::{Attribute, Kind};
use crate::value::decode_quietly;
use crate::value::undocumented::{Claim, claim};
use tfsdk::value::json::Json;
use tfsdk_conventions::id;

pub(super) struct Search<'a> {
    pub losses: &'a mut Losses,
    pub evidence: Evidence,
}

/// The attributes that may declare the properties of a JSON object.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    attributes: &'static [Attribute],
    /// The properties between the attributes' object and this one: `["spec"]` for a `size` at `/spec/size`.
    wrappers: &'a [&'a str],
}

impl Scope<'_> {
    pub(super) fn of(attributes: &'static [Attribute]) -> Self {
        Self {
            attributes,
            wrappers: &[],
        }
    }
}

impl Search<'_> {
    pub(super) fn in_object(
        &mut self,
        prefix: &str,
        scope: Scope<'_>,
        before: &Json,
        after: &Json,
    ) {
        let (Json::Object(properties), Json::Object(_)) = (before, after) else {
            return;
        };
        for (name, old) in properties {
            let new = property_of(after, name);
            if old == new {
                continue;
            }
            let steps = [scope.wrappers, &[name.as_str()]].concat();
            let inner_prefix = format!("{prefix}{name}/");
            match claim(scope.attributes, &steps) {
                Claim::Undocumented => {
                    self.losses
                        .compare_property(prefix, name, before, after, self.evidence)
                }
                Claim::Around => {
                    let wrappers = &steps;
                    self.in_object(&inner_prefix, Scope { wrappers, ..scope }, old, new);
                }
                Claim::Attribute(attribute) if attribute.is_argument() => {
                    self.in_argument(&inner_prefix, &attribute.kind, old, new);
                }
                // The server may change a computed attribute, and a converted property belongs to its attribute.
                Claim::Attribute(_) | Claim::Converted => {}
            }
        }
    }

    /// Searches each object in an argument that the write has kept.
    fn in_argument(&mut self, prefix: &str, kind: &Kind, before: &Json, after: &Json) {
        if before == after {
            return;
        }
        let element_prefix = format!("{prefix}*/");
        match (*kind, before, after) {
            (Kind::Object(members), ..) if is_same_object(kind, before, after) => {
                self.in_object(prefix, Scope::of(members), before, after);
            }
            (Kind::Map(element), Json::Object(entries), _) => {
                for (key, old) in entries {
                    self.in_argument(&element_prefix, element, old, property_of(after, key));
                }
            }
            (Kind::List(element) | Kind::Set(element), Json::Array(before), Json::Array(after)) => {
                let decode = |json: &Json| decode_quietly(element, json);
                let [old_list, new_list] =
                    [before, after].map(|list| Vec::from_iter(list.iter().map(decode)));
                for (old, position) in before
                    .iter()
                    .zip(counterparts(element, &old_list, &new_list))
                {
                    if let Some(position) = position {
                        self.in_argument(&element_prefix, element, old, &after[position]);
                    }
                }
            }
            _ => {}
        }
    }
}

/// Whether a nested object is the same one before and after. One with another key, such as its `name`, has replaced the
/// old one with all its properties.
fn is_same_object(kind: &Kind, before: &Json, after: &Json) -> bool {
    let has_key = kind
        .members()
        .iter()
        .any(|member| id::KEYS.contains(&member.name));
    let [before, after] = [before, after].map(|json| [decode_quietly(kind, json)]);
    !has_key || counterparts(kind, &before, &after) == [Some(0)]
}
