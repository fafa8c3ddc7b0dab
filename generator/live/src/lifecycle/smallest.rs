//! The update of a quick run, which changes one argument once.

use super::Lifecycle;
use super::samples::{Sample, Source};
use crate::outcome::Step;

impl Lifecycle<'_> {
    /// Returns whether the object is still as configured.
    pub(super) async fn update_once(&mut self) -> bool {
        let Some(sample) = self.surest_sample().await else {
            return true;
        };
        let samples = std::slice::from_ref(&sample);
        let result = self.update(samples).await;
        let has_passed = self.record_failure(Step::Update, samples, result).is_ok();
        if has_passed {
            self.record_pass(Step::Update, &sample.path);
        }
        has_passed
    }

    /// The first sample that the server has no reason to reject, or else the first guess. None needs another object.
    async fn surest_sample(&mut self) -> Option<Sample> {
        let mut paths = self.sampled_paths();
        paths.extend(self.test_plan.name.clone());
        paths.retain(|path| {
            self.is_in_scope(path)
                && self.is_updated_in_place(path)
                && !self.test_plan.is_reference(path)
        });
        let samples = self.samples(&paths).await.into_iter();
        samples
            .filter(|sample| sample.source != Source::Configured)
            .min_by_key(|sample| sample.source != Source::Valid)
    }
}
