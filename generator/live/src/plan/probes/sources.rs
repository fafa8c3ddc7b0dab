//! Collects the values of a [`Probe`]: those of the overrides first, and then those of one further [`Source`].
//!
//! ```text
//! overrides    update: {archived: true}, create: {tier: free}
//! archived     true, and generated ones    any value of a boolean is harmless
//! tier         free                        the user knows the valid values, and a generated one may cost money
//! ```

use super::{Class, Probe};
use crate::body;
use crate::plan::Sampler;
use crate::plan::generated::{generated, has_strict_format, settings};
use crate::plan::risk::{OTHER_OBJECTS, is_harmless, is_safe, takes_any_value};
use crate::plan::values::may_address;
use gen_model::model::{Attribute, Fact, Kind, Presence, Returned, Sent};
use serde_json::{Value as Json, json};

/// Where the values come from that follow those of the overrides.
enum Source<'a> {
    /// The test has found a value that the server accepts.
    Accepted(&'a Json),
    Generated,
    Nowhere,
}

impl Sampler<'_> {
    /// Chooses the values to try for an argument; `None` if the overrides have none, and none can safely be made up.
    pub fn probe(&self, path: &str) -> Option<Probe> {
        if self.suspects.contains(path) {
            return None;
        }
        let attribute = self.test_plan.attribute(path)?;
        let class = self.class_of(path, attribute);
        let mut values = self.given_values(path);
        let is_given = !values.is_empty();
        let mut alternatives = Vec::new();
        match self.source(path, attribute, class, is_given) {
            Source::Accepted(sample) => values.extend(values_like(sample, path, attribute)),
            Source::Generated => {
                values.extend(self.valid_generated_values(path, attribute, class));
                self.put_element_update_first(path, attribute, &mut values);
                if class == Class::Word {
                    alternatives = settings(path, attribute);
                    alternatives.retain(|value| self.is_valid_value(path, attribute, value));
                }
            }
            Source::Nowhere => {}
        }
        let values = self.types_of_generic_reference(path).unwrap_or(values);
        if values.is_empty() {
            return None;
        }
        Some(Probe {
            path: path.to_owned(),
            values,
            class,
            is_given,
            alternatives,
            has_format: has_strict_format(path, attribute)
                || self.adjustments.formats.contains_key(path),
            in_create: attribute.sent != Sent::OnUpdate,
            may_vary: matches!(class, Class::Word | Class::Formatted)
                && is_harmless(path)
                && !may_address(path, attribute)
                && !self.test_plan.is_singleton(),
        })
    }

    fn class_of(&self, path: &str, attribute: &Attribute) -> Class {
        let is_shown_string = attribute.kind == Kind::String && !attribute.sensitive;
        match Class::of(path, attribute) {
            Class::Other if is_shown_string && self.is_plain_name(path) => Class::Word,
            class => class,
        }
    }

    /// Whether the argument names something that is not an object of the API, such as `dns_name`, or a `name` beside
    /// the one that identifies the object.
    fn is_plain_name(&self, path: &str) -> bool {
        let test_plan = self.test_plan;
        let has_other_name = test_plan.name.is_some();
        let Some(start) = path.strip_suffix("_name") else {
            return path == "name" && has_other_name;
        };
        // `pet_name` in a `pet`.
        if has_other_name && test_plan.type_name.rsplit('_').next() == Some(start) {
            return true;
        }
        let noun = start.rsplit(['_', '.']).next().unwrap_or(start);
        !test_plan.nouns.contains_key(noun) && !OTHER_OBJECTS.contains(&noun)
    }

    fn given_values(&self, path: &str) -> Vec<Json> {
        let for_create = self.test_plan.given_for_create(path);
        let given = self.test_plan.given_for_update(path).into_iter();
        let mut values: Vec<_> = given
            .chain(for_create)
            .chain(self.test_plan.values_of_rule(path))
            .map(|value| self.expand(value))
            .collect();
        // Another marker makes a second value of `{unique}`.
        if let Some(text) = for_create.filter(|value| value.is_string()) {
            let marker = &format!("{}a", self.marker);
            let second = Sampler { marker, ..*self }.expand(text);
            if !values.contains(&second) {
                values.push(second);
            }
        }
        values
    }

    fn source(
        &self,
        path: &str,
        attribute: &Attribute,
        class: Class,
        is_given: bool,
    ) -> Source<'_> {
        if let Some(sample) = self.adjustments.samples.get(path) {
            return Source::Accepted(sample);
        }
        let may_generate = match class {
            Class::Flag if self.test_plan.has_always(path) => true,
            Class::Flag | Class::Text if is_given => true,
            _ if is_given => false,
            _ => {
                let mut exclusive = self.adjustments.exclusive.iter();
                is_safe(self.test_plan, path, attribute) && !exclusive.any(|other| other == path)
            }
        };
        if may_generate {
            Source::Generated
        } else {
            Source::Nowhere
        }
    }

    fn valid_generated_values(&self, path: &str, attribute: &Attribute, class: Class) -> Vec<Json> {
        let values = generated(self, path, attribute, class).into_iter();
        let valid = values.filter(|value| {
            self.test_plan.may_choose(path, value)
                && !self.is_taken(path, value)
                && self.is_valid_value(path, attribute, value)
        });
        valid.collect()
    }

    fn is_valid_value(&self, path: &str, attribute: &Attribute, value: &Json) -> bool {
        self.check_sample(path, attribute, value).is_ok()
    }

    fn is_taken(&self, path: &str, value: &Json) -> bool {
        let mut taken = self.adjustments.taken.iter();
        taken.any(|(argument, theirs)| argument == path && body::covers(theirs, value))
    }

    /// The values of `owner_type` beside `owner_id`. Another type needs another id, so there is a second value only if the
    /// overrides give two ids. `None` for any other argument.
    fn types_of_generic_reference(&self, path: &str) -> Option<Vec<Json>> {
        let test_plan = self.test_plan;
        let [type_path, id_path] = test_plan.generic_reference(path)?;
        if type_path != path {
            return None;
        }
        let has_id = |step: &str| !test_plan.overrides[step][&id_path].is_null();
        let has_two_ids = !test_plan.is_reference(&id_path) && has_id("create") && has_id("update");
        let given = test_plan.given_for_create(path).into_iter();
        let types = given
            .chain(test_plan.given_for_update(path))
            .take(if has_two_ids { 2 } else { 1 });
        Some(types.map(|value| self.expand(value)).collect())
    }

    /// For a list whose elements have an update of their own. Its generated values differ in their keys, so elements would
    /// only be added and removed:
    ///
    /// ```text
    /// created      [{name: a, size: 1}]
    /// generated    [{name: b, size: 1}]
    /// put first    [{name: a, size: 2}, {name: b, size: 1}], and then the created list
    /// ```
    fn put_element_update_first(&self, path: &str, list: &Attribute, values: &mut Vec<Json>) {
        let Some(changed) = self.with_changed_element(path, list, values) else {
            return;
        };
        // The way back also updates the element, in an object that was created without the list.
        let created = self.sample(path, list);
        values.retain(|value| Some(value) != created.as_ref());
        values.splice(0..0, [changed].into_iter().chain(created));
    }

    fn with_changed_element(&self, path: &str, list: &Attribute, samples: &[Json]) -> Option<Json> {
        let members = list.kind.object()?;
        let (key, _) = members
            .iter()
            .find(|(_, member)| member.is(Fact::ElementKey))?;
        let mut element = self.sample(path, list)?.get(0)?.clone();
        let mut others = members.iter().filter(|(name, _)| *name != key);
        let (name, value) = others.find_map(|(name, member)| {
            let value = self.other_value(path, name, member, &element[name])?;
            Some((name, value))
        })?;
        element[name] = value;

        let mut sampled = samples.iter().filter_map(|sample| sample.get(0));
        let second = sampled.find(|other| other[key] != element[key]);
        let with_second = second.map(|second| json!([element, second]));
        let mut lists = with_second.into_iter().chain([json!([element])]);
        lists.find(|value| self.is_valid_value(path, list, value))
    }

    /// Another value than `current` for the member `name` of a list's element, if its update is harmless and can be read.
    fn other_value(
        &self,
        list_path: &str,
        name: &str,
        member: &Attribute,
        current: &Json,
    ) -> Option<Json> {
        let path = format!("{list_path}.{name}");
        let class = Class::of(&path, member);
        let can_change = matches!(
            class,
            Class::Text | Class::Flag | Class::Choice | Class::Number
        ) && matches!(member.sent, Sent::Always | Sent::OnUpdate)
            && member.presence != Presence::Computed
            && member.returned == Returned::Always
            && !may_address(name, member)
            && takes_any_value(self.test_plan, &path, member);
        if !can_change {
            return None;
        }
        let mut values = generated(self, &path, member, class).into_iter();
        values.find(|value| value != current && self.is_valid_value(&path, member, value))
    }
}

/// The accepted `sample`, and the other values of a known setting that has it.
fn values_like(sample: &Json, path: &str, attribute: &Attribute) -> Vec<Json> {
    let mut values = vec![sample.clone()];
    let known = settings(path, attribute);
    if known.contains(sample) {
        values.extend(known);
    }
    values
}
