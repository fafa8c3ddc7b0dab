//! Keeps the other properties of references, of which an attribute has only the key: the role of each member.

use super::{Finder, Kept, Reason, has_mask};
use crate::declaration::{Attribute, Wire};
use crate::value::pointer;
use std::collections::BTreeMap;
use std::slice;
use tfsdk::value::json::Json;

/// The steps from a reference, or from a list of them, to its key in requests: `/*/{}/id`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Key(&'static str);

impl Key {
    /// The key of `attribute`, if that stands for references whose other properties are sent back.
    pub(crate) fn of(attribute: &Attribute) -> Option<Self> {
        let (Wire::Same(wire) | Wire::Different(&[_, wire])) = attribute.wire;
        let steps = pointer::split_projection(pointer::split_wire_form(wire).0).1;
        (attribute.is_sent_back() && attribute.is_argument() && !steps.is_empty())
            .then_some(Self(steps))
    }

    fn properties(self) -> impl Iterator<Item = &'static str> {
        let steps = self.0.split('/').skip(1);
        steps.filter(|step| *step != "*" && !step.starts_with('{'))
    }

    fn value(self, reference: &Json) -> Option<String> {
        let mut properties = self.properties();
        let key = properties.try_fold(reference, |json, step| json.get(&pointer::unescape(step)));
        key?.scalar_text()
    }

    fn is_in(self, property: &str) -> bool {
        self.properties().next() == Some(&pointer::escape(property))
    }

    /// The references of `json` by their keys, which several may share.
    fn index(self, json: &Json) -> BTreeMap<String, Vec<&Json>> {
        let mut found = BTreeMap::<_, Vec<_>>::new();
        for reference in each(json).iter().rev() {
            if let Some(key) = self.value(reference) {
                found.entry(key).or_default().push(reference);
            }
        }
        found
    }

    /// Gives each reference in `sent` the properties that the `stored` one with its key has.
    pub(super) fn complete(self, sent: &mut Json, stored: &Json) {
        let mut stored = self.index(stored);
        for reference in each_mut(sent) {
            let same = (self.value(reference)).and_then(|key| stored.get_mut(&key)?.pop());
            for (name, value) in same.into_iter().flat_map(members) {
                if reference.get(name).is_none() {
                    reference.insert(&format!("/{}", pointer::escape(name)), value.clone());
                }
            }
        }
    }

    /// The names of the properties beside the keys.
    pub(super) fn others(self, stored: &Json) -> impl Iterator<Item = &String> {
        let names = each(stored).iter().flat_map(members).map(|(name, _)| name);
        names.filter(move |name| !self.is_in(name))
    }
}

impl Finder {
    /// Finds the references of `attribute` in `object`, the JSON at the pointer `at`.
    pub(super) fn references(&mut self, attribute: &Attribute, object: &Json, at: &str) {
        let place = pointer::in_request(attribute);
        let Some((key, stored)) = Key::of(attribute).zip(object.pointer(&place)) else {
            return;
        };
        // A mask is never sent, and must not take the other properties with it.
        for is_masked in [false, true] {
            let mut part = stored.clone();
            for members in each_mut(&mut part)
                .iter_mut()
                .filter_map(Json::as_object_mut)
            {
                members.retain(|name, value| key.is_in(name) || has_mask(name, value) == is_masked);
            }
            if key.others(&part).next().is_some() {
                let kept = Kept::new(format!("{at}{place}"), part, Reason::Reference(key));
                self.found.push(kept);
            }
        }
    }
}

fn each(json: &Json) -> &[Json] {
    json.as_array().unwrap_or(slice::from_ref(json))
}

fn each_mut(json: &mut Json) -> &mut [Json] {
    match json {
        Json::Array(all) => all,
        single => slice::from_mut(single),
    }
}

/// The properties that have a value.
fn members(reference: &Json) -> impl Iterator<Item = (&String, &Json)> {
    let all = reference.as_object().into_iter().flatten();
    all.filter(|(_, value)| !value.is_null())
}
