//! Makes the values of a page's example safe to send. They keep their shape, but get the marker where they could name
//! somebody else's object or host: `my-zone` becomes `my-MARKER`, which a server that wants `example.com.` still rejects.

use super::{Sampler, conflicting_attributes, documented, encode_json, fits, names, placeholders};
use crate::plan::{is_harmless, names::STYLES};
use crate::{body, marks};
use gen_model::model::{Attribute, Kind, Presence};
use serde_json::Value as Json;

impl Sampler<'_> {
    /// Rewrites the example's `arguments` as a configuration has them: lists for keyed maps, and JSON as text.
    pub fn configure_example(&self, arguments: &mut Json) {
        for (name, value) in arguments.as_object_mut().into_iter().flatten() {
            if let Some(attribute) = self.test_plan.attribute(name)
                && !value.is_null()
            {
                attribute.write_as_lists(value);
                encode_json(&attribute.kind, value);
            }
        }
    }

    /// A valid string for the argument `name`, if the document constrains it more than `in_model` shows. The example, which
    /// is written from the model, cannot know that.
    pub fn stricter_example(&self, name: &str, in_model: &Attribute) -> Option<Json> {
        let attribute = self.test_plan.attribute(name)?;
        let is_stricter =
            attribute.validators != in_model.validators || attribute.example != in_model.example;
        if !is_stricter || attribute.kind != Kind::String {
            return None;
        }
        documented(name, attribute)
    }

    /// What to send for the example's `value` of the argument `name`, in an object whose smallest configuration is
    /// `smallest`. `None` if the test may not choose a value for that argument.
    pub fn example_value(&self, name: &str, value: &Json, smallest: &Json) -> Option<Json> {
        let test_plan = self.test_plan;
        let attribute = test_plan.attribute(name)?;
        if !self.may_vary(name, attribute, smallest) || !is_self_contained(attribute, value) {
            return None;
        }
        if test_plan.name.as_deref() == Some(name) {
            return self.example_name(attribute, value.as_str()?, &smallest[name]);
        }
        let mut safe = value.clone();
        self.make_value_unique(name, attribute, &attribute.kind, &mut safe);
        let mut config = smallest.clone();
        body::set(&mut config, name, safe.clone());
        // The test recognises its object by the marker, which may have been in this argument alone.
        if marks::has_mark(smallest, self.marker) && !marks::has_mark(&config, self.marker) {
            safe = self.marked(attribute, safe.as_str()?)?;
        }
        let is_allowed =
            test_plan.may_choose(name, &safe) && self.check_sample(name, attribute, &safe).is_ok();
        is_allowed.then_some(safe)
    }

    /// Whether the test makes up values for the argument anyway, and those go together with `smallest`.
    fn may_vary(&self, name: &str, attribute: &Attribute, smallest: &Json) -> bool {
        let test_plan = self.test_plan;
        let is_inside = |path: &String| path != name && body::is_within(path, name);
        let mut paths = test_plan.references.keys().chain(&test_plan.name);
        let rivals = conflicting_attributes(&test_plan.resource.attributes, name);
        let is_set = |name: &String| !smallest[name].is_null();
        let is_decided = test_plan.is_reference(name)
            || test_plan.is_overridden(name)
            || attribute.sensitive
            || paths.any(is_inside)
            || rivals.iter().any(is_set);
        let is_probed = || self.probe(name).is_some_and(|probe| probe.in_create);
        !is_decided && (!smallest[name].is_null() || is_probed())
    }

    fn example_name(&self, attribute: &Attribute, name: &str, own: &Json) -> Option<Json> {
        let is_plain = name
            .chars()
            .all(|letter| letter.is_ascii_lowercase() || letter == '-');
        // The test's usual name has that shape already.
        if is_plain && *own == STYLES[0].replace("{}", self.marker) {
            return Some(own.clone());
        }
        self.marked(attribute, name)
    }

    fn marked(&self, attribute: &Attribute, text: &str) -> Option<Json> {
        let mut marked = names::with_marker_inserted(self.marker, text).into_iter();
        marked.find(|text| fits(attribute, text)).map(Json::from)
    }
}

/// Whether the value needs no reference or variable, and sets no optional member that could affect other objects.
fn is_self_contained(attribute: &Attribute, value: &Json) -> bool {
    match (value, attribute.kind.object()) {
        (Json::Null, _) => false,
        (Json::String(text), _) => !placeholders(text).any(|inside| inside.contains('.')),
        (Json::Array(elements), _) => elements
            .iter()
            .all(|element| is_self_contained(attribute, element)),
        (Json::Object(entries), Some(members)) => entries.iter().all(|(name, value)| {
            members.get(name).is_some_and(|member| {
                let is_safe = member.presence == Presence::Required || is_harmless(name);
                is_safe && is_self_contained(member, value)
            })
        }),
        (Json::Object(entries), None) => entries
            .values()
            .all(|value| is_self_contained(attribute, value)),
        (Json::Bool(_) | Json::Number(_), _) => true,
    }
}
