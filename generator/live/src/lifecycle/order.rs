//! Checks in the live test that the server keeps the order of a list, which a sample with one element cannot show.
//!
//! The list is set to `[a, b]`, and then to `[b, a]`. A server that sorts it, or that keeps the elements which it has
//! already in their place, returns one of the two in the other order.

use super::Lifecycle;
use super::samples::Sample;
use crate::body;
use crate::outcome::{Cause, Checked, Failure, Step};
use crate::plan::unsorted;
use gen_model::model::{Equality, Kind};
use serde_json::{Value as Json, json};

impl Lifecycle<'_> {
    /// Returns whether a usable object is left.
    pub(super) async fn reorder_lists(&mut self) -> bool {
        let mut paths = self.sampled_paths();
        paths.retain(|path| self.has_unproven_order(path));
        self.outcome.ordered_lists.extend(paths.clone());
        for path in paths {
            let config = self.subject.config.clone();
            let adaptations = self.outcome.adaptations.clone();
            let failure = self.apply_both_orders(&path).await.err();
            if let Some(failure) = &failure
                && self.is_due_to_order(&path, failure).await
            {
                self.record(Step::Update, &path, Err(reordered(&path, failure)));
            }
            // The provider has sent the reordered list again, which no mapping line about requests would spare it.
            self.outcome.adaptations = adaptations;
            if self.is_over() || !self.restore_config(config, failure).await {
                return false;
            }
        }
        true
    }

    fn has_unproven_order(&self, path: &str) -> bool {
        let is_ordered = self.test_plan.attribute(path).is_some_and(|attribute| {
            matches!(attribute.kind, Kind::List(_)) && attribute.equality == Equality::Exact
        });
        is_ordered && self.is_read(path) && self.has_passed_update(path) && !self.is_recorded(path)
    }

    async fn apply_both_orders(&mut self, path: &str) -> Checked {
        let Some(sample) = self.samples(&[path.to_owned()]).await.pop() else {
            return Ok(());
        };
        let Some([first, second]) = self.two_elements(&sample).await else {
            return Ok(());
        };
        for value in [json!([first, second]), json!([second, first])] {
            self.update(&[Sample {
                value,
                ..sample.clone()
            }])
            .await?;
        }
        match self.is_swapped(path).await {
            true => Err(Failure::new(Cause::Reordered, "")),
            false => Ok(()),
        }
    }

    /// Two different elements of the argument's test values. `None` if those values have shown the order already.
    pub(super) async fn two_elements(&mut self, sample: &Sample) -> Option<[Json; 2]> {
        let other = match (&sample.other, self.reference(&sample.path)) {
            (Some((other, _)), _) => other.clone(),
            (None, Some(reference)) => self
                .fixture
                .third_target(&sample.path, &reference)
                .await
                .ok()?,
            (None, None) => Json::Null,
        };
        let lists = [&sample.value, &other];
        if lists.contains(&&unsorted(&self.subject.marker)) {
            return None;
        }
        let mut elements = lists.into_iter().filter_map(Json::as_array).flatten();
        let first = elements.next()?;
        let second = elements.find(|element| *element != first)?;
        Some([first.clone(), second.clone()])
    }

    /// Whether the server has stored both elements. If it has not, they may only be invalid together.
    async fn is_due_to_order(&mut self, path: &str, failure: &Failure) -> bool {
        match failure.cause {
            Cause::Reordered => true,
            Cause::ProviderWarning | Cause::UnexpectedPlan => self.is_swapped(path).await,
            _ => false,
        }
    }

    /// Whether one of two reads in a row has the two elements in the other order. A server that shuffles may return any one
    /// read as it was sent.
    async fn is_swapped(&mut self, path: &str) -> bool {
        for _ in 0..2 {
            self.current = None;
            let read = self.read().await;
            let (stored, sent) = (
                self.decoded(&read, path),
                body::get(&self.subject.config, path),
            );
            let has_order = |[first, second]: [usize; 2]| {
                body::covers(&stored[0], &sent[first]) && body::covers(&stored[1], &sent[second])
            };
            let has_both = stored
                .as_array()
                .is_some_and(|elements| elements.len() == 2);
            if has_both && has_order([1, 0]) && !has_order([0, 1]) {
                return true;
            }
        }
        false
    }
}

/// The failure with its cause in words, and the line that accepts any order.
fn reordered(path: &str, failure: &Failure) -> Box<Failure> {
    let failure = Failure {
        cause: Cause::Reordered,
        message: format!("the server returns the elements of `{path}` in another order"),
        advice: vec![json!({"attributes": {path: {"order": "ignore"}}})],
        ..failure.clone()
    };
    Box::new(failure).of(path)
}
