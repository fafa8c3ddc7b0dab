//! Visits the attributes of an object at every depth, each with its counterparts in one or two other objects.
//!
//! ```text
//! Traversal::new(attributes, [prior, config]).visit(plan, |place, planned, [prior, config]| …)
//!
//! plan     {rules: [{name: "new"}, {name: "web", port: 81}]}
//! prior    {rules: [{name: "web", port: 80}]}
//!
//! for the port, planned is 81, prior is 80, place.address() is "rules.port", and place.key is "/rules/0/port"
//! ```
//!
//! List elements are paired by their content. A missing counterpart is null. The first of the other objects, usually the
//! prior state, gives each element its position in the key of the [`Memory`](super::Memory).

use super::memory::{NEW_ELEMENT, attribute_key, entry_key};
use crate::declaration::{Attribute, Kind, Validator, string};
use crate::schema::is_valid;
use crate::value::{collection, elements, holds_secrets, member, pair};
use crate::wire::request::{is_of_another_variant, kept::may_be_another};
use tfsdk::Value;

static ROOT: Attribute = string("");

/// Whether the attributes inside a visited value are visited too.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Then {
    Descend,
    Skip,
}

pub(super) fn descend_if(condition: bool) -> Then {
    if condition { Then::Descend } else { Then::Skip }
}

/// The attributes of an object, and the one or two other objects in which the counterparts of its values are found.
pub(super) struct Traversal<'a, const N: usize> {
    attributes: &'static [Attribute],
    others: [&'a Value; N],
}

impl<'a, const N: usize> Traversal<'a, N> {
    pub(super) fn new(attributes: &'static [Attribute], others: [&'a Value; N]) -> Self {
        Self { attributes, others }
    }

    /// Calls `visitor` for each attribute of `object`, parents first. The visitor may change the value.
    pub(super) fn visit(
        self,
        object: &mut Value,
        mut visitor: impl FnMut(&Place<'_>, &mut Value, [&Value; N]) -> Then,
    ) {
        let root = Place::root(&self.others);
        root.visit_members(self.attributes, object, &mut |place, value| {
            let counterparts = std::array::from_fn(|index| place.counterparts[index]);
            visitor(place, value, counterparts)
        });
    }

    /// Like [`Self::visit`], for a visitor that changes nothing.
    pub(super) fn inspect(
        self,
        object: &Value,
        mut visitor: impl FnMut(&Place<'_>, &Value, [&Value; N]) -> Then,
    ) {
        let mut copy = object.clone();
        self.visit(&mut copy, |place, value, others| {
            visitor(place, value, others)
        });
    }
}

/// Whether `predicate` holds for any attribute inside `value`. It gets the attribute's value there and in `other`.
pub(super) fn any_inside(
    kind: &Kind,
    value: &Value,
    other: &Value,
    predicate: impl Fn(&Attribute, &Value, &Value) -> bool,
) -> bool {
    let mut is_found = false;
    Place::root(&[other]).visit_inside(kind, &mut value.clone(), &mut |place, value| {
        is_found |= predicate(place.attribute, value, place.counterparts[0]);
        Then::Descend
    });
    is_found
}

/// Where a visited value is.
pub(super) struct Place<'a> {
    pub attribute: &'static Attribute,
    /// The value's key in the memory, with list positions as in the first of the other objects.
    pub key: String,
    /// The attribute, or one around it, is sensitive.
    pub is_sensitive: bool,
    /// A change of the attribute, or of one around it, replaces the object.
    pub is_create_only: bool,
    /// The attribute belongs to another variant than the visited object has.
    pub is_of_other_variant: bool,
    /// Inside a list or set.
    pub in_list: bool,
    /// Inside an element that has another key or name than its first counterpart, and so may have replaced it.
    pub in_renamed_element: bool,
    /// The second counterpart is only the best guess, because it is in a set, or in a list with another order.
    pub is_guessed: bool,
    /// The value in each of the other objects. The second is null if there is only one.
    counterparts: [&'a Value; 2],
    /// The object that has the attribute.
    parent: Option<&'a Place<'a>>,
}

type Visitor<'v> = dyn FnMut(&Place<'_>, &mut Value) -> Then + 'v;

impl<'a> Place<'a> {
    /// The names of the attributes that lead to the value, without indexes and keys: `rules.port`.
    pub(super) fn address(&self) -> String {
        match self.parent {
            Some(parent) if parent.parent.is_some() => {
                format!("{}.{}", parent.address(), self.attribute.name)
            }
            _ => self.attribute.name.to_owned(),
        }
    }

    /// Whether the value is or contains a secret.
    pub(super) fn holds_secret(&self) -> bool {
        self.is_sensitive || holds_secrets(&self.attribute.kind)
    }

    /// The first counterpart of the object that has the attribute.
    pub(super) fn counterpart_of_parent(&self) -> &'a Value {
        self.parent
            .map_or(&Value::Null, |parent| parent.counterparts[0])
    }

    fn root(others: &[&'a Value]) -> Self {
        Self {
            attribute: &ROOT,
            key: String::new(),
            is_sensitive: false,
            is_create_only: false,
            is_of_other_variant: false,
            in_list: false,
            in_renamed_element: false,
            is_guessed: false,
            counterparts: [0, 1].map(|index| others.get(index).copied().unwrap_or(&Value::Null)),
            parent: None,
        }
    }

    fn visit_members(
        &self,
        attributes: &'static [Attribute],
        object: &mut Value,
        visitor: &mut Visitor<'_>,
    ) {
        for attribute in attributes {
            let is_of_other_variant = is_of_another_variant(attribute, object)
                && has_documented_variant(attributes, attribute, object);
            let members = object.as_object_mut();
            let Some(value) = members.and_then(|members| members.get_mut(attribute.name)) else {
                continue;
            };
            let place = Place {
                attribute,
                key: attribute_key(&self.key, attribute),
                is_sensitive: self.is_sensitive || attribute.sensitive,
                is_create_only: self.is_create_only || attribute.replaces,
                is_of_other_variant,
                counterparts: self.counterparts.map(|other| member(other, attribute.name)),
                parent: Some(self),
                ..*self
            };
            if visitor(&place, value) == Then::Descend {
                place.visit_inside(&attribute.kind, value, visitor);
            }
        }
    }

    fn visit_inside(&self, kind: &Kind, value: &mut Value, visitor: &mut Visitor<'_>) {
        match (kind, &mut *value) {
            (Kind::Object(attributes), object) => self.visit_members(attributes, object, visitor),
            (Kind::Map(Kind::Object(attributes)), Value::Map(entries)) => {
                for (name, entry) in entries {
                    let place = Place {
                        key: entry_key(&self.key, name),
                        counterparts: self.counterparts.map(|other| member(other, name)),
                        ..*self
                    };
                    place.visit_members(attributes, entry, visitor);
                }
            }
            (
                Kind::List(Kind::Object(attributes)) | Kind::Set(Kind::Object(attributes)),
                Value::List(objects) | Value::Set(objects),
            ) => {
                self.visit_elements(kind, attributes, objects, visitor);
                // A changed set must be sorted again.
                *value = collection(kind, std::mem::take(objects));
            }
            _ => {}
        }
    }

    /// Pairs each of `objects` with the most similar element in each of the other lists, and visits its attributes.
    fn visit_elements(
        &self,
        kind: &Kind,
        attributes: &'static [Attribute],
        objects: &mut [Value],
        visitor: &mut Visitor<'_>,
    ) {
        let [firsts, seconds] = self.counterparts.map(elements);
        let (in_first, in_second) = (pair(objects, firsts), pair(objects, seconds));
        for (position, object) in objects.iter_mut().enumerate() {
            let first = in_first[position].map(|index| &firsts[index]);
            let second = in_second[position].map(|index| &seconds[index]);
            let is_renamed = |first| may_be_another(attributes, [object, first]);
            let is_in_place =
                matches!(kind, Kind::List(_)) && in_second[position] == Some(position);
            let place = Place {
                key: match in_first[position] {
                    Some(index) => format!("{}/{index}", self.key),
                    None => NEW_ELEMENT.to_owned(),
                },
                in_list: true,
                in_renamed_element: self.in_renamed_element || first.is_some_and(is_renamed),
                is_guessed: self.is_guessed || !is_in_place,
                counterparts: [first, second].map(|other| other.unwrap_or(&Value::Null)),
                ..*self
            };
            place.visit_members(attributes, object, visitor);
        }
    }
}

/// Whether the discriminator of `attribute` has a documented value. An undocumented variant may have any attribute.
fn has_documented_variant(siblings: &[Attribute], attribute: &Attribute, object: &Value) -> bool {
    attribute.validators.iter().all(|validator| {
        // `OnlyWith` names the discriminator, and the values for which the attribute exists.
        let Validator::OnlyWith(name, _) = validator else {
            return true;
        };
        let mut discriminators = siblings.iter().filter(|sibling| sibling.name == *name);
        discriminators.all(|discriminator| is_valid(discriminator, member(object, name)))
    })
}
