//! Chooses the attributes of the smallest valid object: the required ones, and those that validators demand.

use super::{Sample, nth};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Returned, Sent, Validator};
use std::collections::{BTreeMap, HashSet};
use tfsdk_conventions::collections::OrderBy;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub name: String,
    /// `None` if no valid value was found.
    pub value: Option<Sample>,
}

/// The members of the smallest valid object, sorted by name. Different values of `which` give different samples.
pub fn members(attributes: &AttributeMap, which: usize) -> Vec<Member> {
    with(attributes, &[], which)
}

/// Like [`members`], with the `wanted` attributes as far as they can be set and the validators allow them.
pub fn with(attributes: &AttributeMap, wanted: &[&str], which: usize) -> Vec<Member> {
    let mut chosen = Chosen {
        attributes,
        by_name: BTreeMap::new(),
        which,
        values: BTreeMap::new(),
        excluded: HashSet::new(),
    };
    chosen
        .by_name
        .extend(attributes.iter().map(|one| (one.0.as_str(), one)));
    for (name, attribute) in attributes {
        if attribute.presence == Presence::Required {
            chosen.take(name);
        }
    }
    for name in wanted {
        if !chosen.has_alternative_to(name) {
            chosen.take_one_of(&[name]);
        }
    }
    // An object that only the update sends needs the members that the update requires.
    let is_only_updated = chosen
        .settable()
        .all(|(_, member)| member.sent == Sent::OnUpdate);
    for (name, attribute) in attributes {
        if attribute.is(Fact::Needed) && (attribute.sent != Sent::OnUpdate || is_only_updated) {
            chosen.take_one_of(&[name.as_str()]);
        }
    }
    // Each rule may want an attribute that has rules of its own.
    for _ in 0..=attributes.len() {
        if !chosen.follow_rules() {
            break;
        }
    }
    let members = chosen.values.into_iter().map(|(name, value)| Member {
        name: name.clone(),
        value,
    });
    members.collect()
}

struct Chosen<'a> {
    attributes: &'a AttributeMap,
    by_name: BTreeMap<&'a str, (&'a String, &'a Attribute)>,
    which: usize,
    values: BTreeMap<&'a String, Option<Sample>>,
    /// The attributes that conflict with chosen ones.
    excluded: HashSet<&'a str>,
}

impl<'a> Chosen<'a> {
    fn take(&mut self, name: &str) -> bool {
        let Some(&(name, attribute)) = self.by_name.get(name) else {
            return false;
        };
        let is_new = !self.values.contains_key(name);
        if is_new {
            self.values.insert(name, nth(attribute, self.which));
            for validator in &attribute.validators {
                if let Validator::ConflictsWith(others) = validator {
                    self.excluded.extend(others.iter().map(String::as_str));
                }
            }
        }
        is_new
    }

    /// Adds one attribute that a union or a validator demands. Returns whether there was one.
    fn follow_rules(&mut self) -> bool {
        let forms: Vec<&str> = self
            .settable()
            .filter(|(_, one)| one.is_form())
            .map(|(name, _)| name)
            .collect();
        if self.take_one_of(&forms) {
            return true;
        }
        let attributes = self.attributes;
        attributes.iter().any(|(name, attribute)| {
            attribute
                .validators
                .iter()
                .any(|validator| match validator {
                    Validator::AtLeastOneOf(others) | Validator::ExactlyOneOf(others) => {
                        let all: Vec<&str> = std::iter::once(name)
                            .chain(others)
                            .map(String::as_str)
                            .collect();
                        self.take_one_of(&all)
                    }
                    Validator::Requires(others) if self.values.contains_key(name) => {
                        others.iter().any(|other| self.take(other))
                    }
                    Validator::NeededWith { attribute, values } => {
                        let shown = self.single(attribute);
                        shown.is_some_and(|shown| values.contains(&shown)) && self.take(name)
                    }
                    _ => false,
                })
        })
    }

    /// Whether another variant of the object is chosen, or another of a group that allows only one.
    fn has_alternative_to(&self, name: &str) -> bool {
        let is_variant = |name: &str| self.attributes.get(name).is_some_and(Attribute::is_form);
        let mut groups = self.attributes.iter().flat_map(|(first, one)| {
            one.validators
                .iter()
                .filter_map(move |validator| match validator {
                    Validator::ExactlyOneOf(others) => Some(others.iter().chain([first])),
                    _ => None,
                })
        });
        is_variant(name) && self.values.keys().any(|one| is_variant(one))
            || groups.any(|mut all| {
                all.clone().any(|one| one == name) && all.any(|one| self.values.contains_key(one))
            })
    }

    fn settable(&self) -> impl Iterator<Item = (&'a str, &'a Attribute)> + use<'a> {
        let all = self.attributes.iter();
        all.filter(|(_, one)| is_settable(one))
            .map(|(name, one)| (name.as_str(), one))
    }

    /// Unless one of `names` is chosen already, chooses the first that has a complete sample.
    fn take_one_of(&mut self, names: &[&str]) -> bool {
        if names
            .iter()
            .any(|&name| self.values.contains_key(&name.to_owned()))
        {
            return false;
        }
        let is_open = |name: &&str| {
            let attribute = self.attributes.get(*name);
            attribute.is_some_and(|one| is_settable(one) && self.is_free(name, one))
        };
        // In the order of the rule.
        let mut open: Vec<&str> = names.iter().copied().filter(is_open).collect();
        open.order_by_key(|&name| {
            let one = &self.attributes[name];
            (
                requires_mixed_scalar(one),
                one.is_form() && one.returned == Returned::Never,
            )
        });
        let find = |is_good: fn(&Sample) -> bool| {
            open.iter().find(|&&name| {
                let sample = nth(&self.attributes[name], self.which);
                sample.is_some_and(|sample| is_good(&sample) && sample.to_json().is_some())
            })
        };
        let whole = find(|sample| !sample.has_placeholder()).or_else(|| find(|_| true));
        whole.or(open.first()).is_some_and(|name| self.take(name))
    }

    /// Whether nothing that was taken excludes the attribute.
    fn is_free(&self, name: &str, attribute: &Attribute) -> bool {
        let taken = |other: &String| self.values.contains_key(other);
        let own = attribute
            .validators
            .iter()
            .all(|validator| match validator {
                Validator::ConflictsWith(others) => !others.iter().any(taken),
                Validator::OnlyWith { attribute, values } => self
                    .single(attribute)
                    .is_none_or(|shown| values.contains(&shown)),
                _ => true,
            });
        own && !self.excluded.contains(name)
    }

    fn single(&self, name: &String) -> Option<String> {
        self.values.get(name)?.as_ref()?.single()
    }
}

fn is_settable(attribute: &Attribute) -> bool {
    attribute.presence.is_argument()
}

/// The model lacks the limits of each type of such a value, so its sample is only a guess.
fn requires_mixed_scalar(form: &Attribute) -> bool {
    form.kind.object().is_some_and(|members| {
        members
            .values()
            .any(|one| one.presence == Presence::Required && matches!(one.kind, Kind::Scalar(_)))
    })
}
