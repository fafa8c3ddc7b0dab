//! Shortens the provider's waits for a read to catch up with a write, on a server whose reads do not lag.
//!
//! The provider waits for seconds whenever a value is not stored, and the live test causes that many times.

use super::{Exchange, Server};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::time::Duration;

/// A whole wait has the first read and three more.
const MOST_READS: usize = 4;
const SHORTENING: u32 = 50;

/// The reads of one wait.
#[derive(Default)]
pub(super) struct Wait {
    line: String,
    bodies: Vec<Json>,
    is_paused: bool,
}

impl Wait {
    /// Whether the object has changed meanwhile. A value that differs in every read, such as a request id, is no change.
    fn has_helped(&self) -> bool {
        let pairs = self.bodies.windows(2);
        let changes = Vec::from_iter(pairs.map(|pair| differences(&pair[0], &pair[1])));
        match &changes[..] {
            [only] => !only.is_empty(),
            all => all.iter().any(|one| *one != all[0]),
        }
    }
}

fn differences(one: &Json, other: &Json) -> BTreeSet<Steps> {
    let all = [tree::leaves(one), tree::leaves(other)]
        .concat()
        .into_iter();
    all.map(|(steps, _)| steps)
        .filter(|steps| tree::get(one, steps) != tree::get(other, steps))
        .collect()
}

impl Server {
    /// The pause before the provider's next read. It is shortened only after a whole wait of this test has changed
    /// nothing, and while no wait of the run has helped.
    pub(super) fn read_pause(&self, usual: Duration) -> Duration {
        let has_lagged = self.state().has_lagged;
        let worker = &mut *self.worker();
        worker.repeats.note_pause();
        let last = worker.traffic.last();
        let Some(read) = last.filter(|one| one.is_success()) else {
            return usual;
        };
        let wait = worker.wait.get_or_insert_with(|| Wait {
            line: read.line(),
            bodies: vec![read.body.clone()],
            is_paused: false,
        });
        wait.is_paused = true;
        match worker.has_waited_without_change && !has_lagged {
            true => usual / SHORTENING,
            false => usual,
        }
    }

    /// Adds the exchange to the current wait, or ends the wait.
    pub(super) fn follow_wait(&self, exchange: &Exchange) {
        let Some(mut wait) = self.worker().wait.take() else {
            return;
        };
        let is_repeated = wait.is_paused && wait.line == exchange.line();
        if is_repeated {
            wait.bodies.push(exchange.body.clone());
            wait.is_paused = false;
        }
        let is_whole = wait.bodies.len() == MOST_READS;
        if !is_whole && !exchange.is_raw && self.is_read(&exchange.request) {
            self.worker().wait = Some(wait);
        } else if wait.has_helped() {
            self.state().has_lagged = true;
        } else if is_whole {
            let mut worker = self.worker();
            worker.has_waited_without_change = true;
            worker.repeats.note_wait_without_change();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn has_helped(sizes: &[u32]) -> bool {
        let read = |(id, size)| json!({"request_id": id, "data": {"size": size}});
        let wait = Wait {
            bodies: sizes.iter().enumerate().map(read).collect(),
            ..Wait::default()
        };
        wait.has_helped()
    }

    #[test]
    fn a_wait_has_helped_if_any_read_but_not_each_has_changed_a_value() {
        assert!(!has_helped(&[1, 1, 1, 1]));
        for sizes in [&[1, 2][..], &[1, 1, 2], &[1, 1, 1, 2], &[1, 2, 2, 2]] {
            assert!(has_helped(sizes), "{sizes:?}");
        }
    }
}
