//! Keeps the live test's configurations within the rules between a resource's arguments, such as `.least <= .most`.

use super::Lifecycle;
use super::samples::Sample;
use crate::body;
use crate::outcome::{Cell, Step};
use gen_emit::view::constraints::{broken, satisfied};
use serde_json::Value as Json;

impl Lifecycle<'_> {
    /// The `samples` with values that satisfy the rules, alone and together, in the subject and in a new object.
    pub(super) fn within_rules(&mut self, samples: Vec<Sample>) -> Vec<Sample> {
        if self.test_plan.resource.constraints.is_empty() {
            return samples;
        }
        let mut together = [self.subject.config.clone(), self.base.clone()];
        let mut kept = Vec::new();
        for sample in samples {
            let path = sample.path.clone();
            match self.adjusted(sample, &together) {
                Some(sample) => {
                    together = together.map(|config| with(&config, &path, &sample.value));
                    kept.push(sample);
                }
                None => {
                    let why = "no other value was found that satisfies the rules between arguments";
                    self.record(Step::Update, &path, Cell::not_tried(why));
                }
            }
        }
        kept
    }

    fn adjusted(&self, mut sample: Sample, together: &[Json; 2]) -> Option<Sample> {
        let (resource, path) = (&self.test_plan.resource, sample.path.clone());
        let is_valid = |value: &Json| {
            let mut all = together.iter().chain([&self.subject.config, &self.base]);
            all.all(|config| broken(resource, &with(config, &path, value)).is_none())
        };
        if !is_valid(&sample.value) {
            let wanted = with(&together[0], &path, &sample.value);
            let found = satisfied(resource, &wanted, &|address| {
                body::is_within(address, &path)
            })?;
            sample.value = body::get(&found, &path).clone();
            sample.source = super::samples::Source::Guess;
            let is_new = sample.value != *body::get(&self.subject.config, &path);
            if sample.value.is_null() || !is_new || !is_valid(&sample.value) {
                return None;
            }
        }
        let own = &sample.value;
        (sample.other).take_if(|(other, _)| other == own || !is_valid(other));
        Some(sample)
    }

    /// Whether a rule needs the argument, given the others.
    pub(super) fn is_needed_by_rule(&self, path: &str) -> bool {
        let without = with(&self.subject.config, path, &Json::Null);
        broken(&self.test_plan.resource, &without).is_some()
    }
}

fn with(config: &Json, path: &str, value: &Json) -> Json {
    let mut config = config.clone();
    body::set(&mut config, path, value.clone());
    config
}
