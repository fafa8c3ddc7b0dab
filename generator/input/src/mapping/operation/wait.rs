//! Parses the mapping keys for asynchronous APIs: `wait`, `timeouts` and `consistency`.

use crate::mapping::read::Reader;
use crate::mapping::{Mapping, Placed, keys};
use crate::model::{Consistency, LifeStep, Sign, Wait};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
pub struct WaitingMapping {
    /// `None` if the mapping has no `wait`, so that waits are inferred.
    pub waits: Option<Vec<Placed<Wait>>>,
    /// In seconds.
    pub timeouts: BTreeMap<LifeStep, Placed<u64>>,
    pub consistency: Option<Consistency>,
    /// A lock key template, such as `stand/{stand}`. Writes with the same key run one at a time.
    pub lock: Option<Placed<String>>,
}

const DURATION: &str = "a duration such as `500ms`, `30s`, `20m` or `1h30m`";

impl Mapping {
    /// `defaults.wait`: the API's tasks.
    pub fn default_waits(&self) -> &[Placed<Wait>] {
        &self.provider.hooks.default_waits
    }

    /// Adds the `defaults.wait` of `other`.
    pub fn add_default_waits(&mut self, other: &Self) {
        let waits = other.default_waits().iter().cloned();
        self.provider.hooks.default_waits.extend(waits);
    }
}

impl Reader<'_> {
    /// Like `waits`, for tasks only.
    pub(crate) fn task_waits(&mut self, tree: &Tree, at: &Position) -> Vec<Placed<Wait>> {
        let waits = self.waits(tree, at).unwrap_or_default();
        let is_for_object =
            |wait: &Placed<Wait>| matches!(wait.value.sign, Sign::Attribute(_) | Sign::Gone);
        if waits.is_empty() && tree.as_str() == Some("none") || waits.iter().any(is_for_object) {
            let wanted =
                "a wait with `operation`; write any other wait in the entry of its resource";
            self.reject(at, tree, wanted);
        }
        waits
    }

    /// One wait, several, or `none`.
    pub(crate) fn waits(&mut self, tree: &Tree, at: &Position) -> Option<Vec<Placed<Wait>>> {
        let several: Vec<(&Tree, Position)> = match tree {
            Tree::String(text) if text.as_ref() == "none" => Vec::new(),
            Tree::Array(_) => tree.elements_at(at).collect(),
            Tree::Object(_) => vec![(tree, at.clone())],
            other => {
                self.reject(
                    at,
                    other,
                    "an object with `field` or `operation`, a list of such objects, or `none`",
                );
                return None;
            }
        };
        let waits = several.into_iter().filter_map(|(tree, position)| {
            let value = self.wait(tree, &position)?;
            Some(Placed { value, position })
        });
        Some(waits.collect())
    }

    fn wait(&mut self, tree: &Tree, at: &Position) -> Option<Wait> {
        use keys::WaitKey as Key;
        let mut wait = Wait {
            after: Vec::new(),
            sign: Sign::Gone,
            field: String::new(),
            done: Vec::new(),
            fail: Vec::new(),
            outcome: String::new(),
            success: Vec::new(),
            message: String::new(),
            error: String::new(),
            result: String::new(),
            every: None,
            delay: None,
        };
        let mut of_operation = false;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::After => wait.after = self.steps(value, &place),
                Key::Field => {
                    if let Some(field) = self.text(value, &place) {
                        wait.sign = Sign::Attribute(field);
                    }
                }
                Key::Done => wait.done = self.final_states(value, &place),
                Key::Fail => wait.fail = self.states(value, &place),
                Key::Message => wait.message = self.text(value, &place).unwrap_or_default(),
                Key::Every => wait.every = self.interval(value, &place),
                Key::Delay => wait.delay = self.milliseconds(value, &place),
                Key::Operation => {
                    of_operation = self.operation_to_wait_for(value, &place, &mut wait)
                }
            }
        }
        if of_operation && tree.get("field").is_some() {
            let place = at.child("field");
            self.reject(
                &place,
                tree,
                "inside `operation` when an operation is polled; move it there, or use two waits",
            );
            return None;
        }
        if !of_operation {
            self.needs(&["done", "fail", "message"], "field", tree, at);
        }
        let own = if of_operation {
            at.child("operation")
        } else {
            at.clone()
        };
        self.check_states_disjoint(&wait, &own);
        if wait.after.is_empty() {
            wait.after = match wait.sign {
                Sign::Attribute(_) => vec![LifeStep::Create, LifeStep::Update],
                Sign::Gone => vec![LifeStep::Delete],
                _ => vec![LifeStep::Create, LifeStep::Update, LifeStep::Delete],
            };
        }
        let only_gone = wait.sign == Sign::Gone && wait.after != [LifeStep::Delete];
        let never_done = matches!(wait.sign, Sign::Attribute(_))
            && wait.done.is_empty()
            && wait.after != [LifeStep::Delete];
        if only_gone {
            self.reject(
                at,
                tree,
                "an object with `field` or `operation`; add one, or write \
             `after: [delete]` to wait until the object is gone",
            );
            return None;
        }
        if never_done {
            self.reject(
                at,
                tree,
                "an object that has `done`; add `done: [STATE]` with the states in which the \
                 object is ready",
            );
            return None;
        }
        Some(wait)
    }

    /// Parses `operation`, a long-running operation to poll. Returns whether it has a `url`.
    fn operation_to_wait_for(&mut self, tree: &Tree, at: &Position, wait: &mut Wait) -> bool {
        use keys::JobKey as Key;
        let mut found = false;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Url => {
                    let Some(text) = self.text(value, &place) else {
                        continue;
                    };
                    found = true;
                    wait.sign = match text.strip_prefix("header:") {
                        Some(name) => {
                            let name = self.header_name(name, &place);
                            Sign::Header(name.unwrap_or_default())
                        }
                        None if text.starts_with('/') => Sign::Path(text),
                        None => self.url_property(text, value, &place),
                    };
                }
                Key::Field => wait.field = self.path_in_job(value, &place),
                Key::Done => wait.done = self.final_states(value, &place),
                Key::Fail => wait.fail = self.states(value, &place),
                Key::Outcome => wait.outcome = self.path_in_job(value, &place),
                Key::Success => wait.success = self.final_states(value, &place),
                Key::Message => wait.message = self.path_in_job(value, &place),
                Key::Error => wait.error = self.path_in_job(value, &place),
                Key::Result => wait.result = self.path_in_job(value, &place),
            }
        }
        if !found {
            self.reject(
                at,
                tree,
                "an object with `url`; set `url` to `header:NAME`, a path, or a response property",
            );
        } else if wait.field.is_empty() != wait.done.is_empty() {
            self.reject(
                at,
                tree,
                "an object with both `field` and `done`, or with neither; add \
             the missing key, or remove the other to poll until the HTTP status is no longer 202",
            );
        } else if wait.outcome.is_empty() != wait.success.is_empty() {
            let wanted =
                "an object with both `outcome` and `success`, or with neither; add the missing key";
            self.reject(at, tree, wanted);
        } else if !wait.outcome.is_empty() && wait.field.is_empty() {
            let wanted = "an object with `field` and `done` beside `outcome`; name the status that ends the job";
            self.reject(at, tree, wanted);
        }
        found
    }

    /// Parses `url` as a response property. Only a response may supply a full URL, not the mapping.
    fn url_property(&mut self, text: String, tree: &Tree, at: &Position) -> Sign {
        if text.is_empty() || text.contains("://") || text.split('.').any(str::is_empty) {
            let wanted = "`header:NAME`, a path below the endpoint such as `/jobs/{job.id}`, or \
             a response property such as `links.self`";
            self.reject(at, tree, wanted);
        }
        Sign::Answer(without_brackets(text))
    }

    fn path_in_job(&mut self, tree: &Tree, at: &Position) -> String {
        without_brackets(self.text(tree, at).unwrap_or_default())
    }

    /// Reports states that are in both `done` and `fail`.
    fn check_states_disjoint(&mut self, wait: &Wait, at: &Position) {
        for state in wait.done.iter().filter(|state| wait.fail.contains(state)) {
            let because = format!("both list `{state}`; remove that state from one of the lists");
            self.contradiction(("done", "fail"), &because, at);
        }
    }

    /// The polling interval in milliseconds.
    fn interval(&mut self, tree: &Tree, at: &Position) -> Option<u64> {
        let found = self.milliseconds(tree, at)?;
        if found == 0 {
            self.reject(
                at,
                tree,
                "longer than zero; write a polling interval such as `5s`",
            );
        }
        (found > 0).then_some(found)
    }

    fn steps(&mut self, tree: &Tree, at: &Position) -> Vec<LifeStep> {
        let mut steps = Vec::new();
        let wanted = "a list of `create`, `update` and `delete`";
        if tree.elements().is_empty() {
            self.reject(at, tree, wanted);
        }
        for (element, place) in tree.elements_at(at) {
            let all = [LifeStep::Create, LifeStep::Update, LifeStep::Delete];
            steps.extend(self.keyword(element, &place, all.map(LifeStep::as_str), all));
        }
        steps.sort();
        steps.dedup();
        steps
    }

    /// Like `states`, with an empty string for null.
    fn final_states(&mut self, tree: &Tree, at: &Position) -> Vec<String> {
        let Tree::Array(elements) = tree else {
            return self.states(tree, at);
        };
        let states = elements.iter().map(|element| match element {
            Tree::Null => Tree::String("".into()),
            other => other.clone(),
        });
        self.states(&Tree::Array(states.collect()), at)
    }

    /// A list of scalars as strings, including `[true]` and `[200]`.
    pub(crate) fn states(&mut self, tree: &Tree, at: &Position) -> Vec<String> {
        let mut states = Vec::new();
        if !matches!(tree, Tree::Array(_)) {
            self.reject(at, tree, "a list of values");
        }
        for (element, place) in tree.elements_at(at) {
            match element.scalar_text() {
                Some(text) => states.push(text),
                None => self.reject(&place, element, "a string, a number or a boolean"),
            }
        }
        states
    }

    /// The timeout of each lifecycle step, in seconds.
    pub(crate) fn timeouts(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> BTreeMap<LifeStep, Placed<u64>> {
        let mut limits = BTreeMap::new();
        for (key, value, position) in self.members(tree, at) {
            if let Some(step) = step(key)
                && let Some(value) = self.seconds(value, &position)
            {
                limits.insert(step, Placed { value, position });
            }
        }
        limits
    }

    /// A duration in whole seconds.
    pub(crate) fn seconds(&mut self, tree: &Tree, at: &Position) -> Option<u64> {
        let milliseconds = self.milliseconds(tree, at)?;
        if milliseconds < 1000 || milliseconds % 1000 != 0 {
            let wanted = "a duration in whole seconds, such as `30s` or `20m`";
            self.reject(at, tree, wanted);
            return None;
        }
        Some(milliseconds / 1000)
    }

    /// `consistency: {read_retry: 30s, reads_alike: 3}`
    pub(crate) fn consistency(&mut self, tree: &Tree, at: &Position) -> Option<Consistency> {
        use keys::ConsistencyKey as Key;
        let mut consistency = Consistency {
            read_retry: 30_000,
            alike: 1,
        };
        for (key, value, place) in self.members::<Key>(tree, at) {
            match (key, value) {
                (Key::ReadRetry, value) => {
                    consistency.read_retry = self.milliseconds(value, &place)?;
                }
                (Key::ReadsAlike, Tree::Number(digits))
                    if matches!(digits.parse::<u32>(), Ok(1..=20)) =>
                {
                    consistency.alike = digits.parse().unwrap_or(1);
                }
                (Key::ReadsAlike, value) => self.reject(&place, value, "an integer from 1 to 20"),
            }
        }
        Some(consistency)
    }

    fn milliseconds(&mut self, tree: &Tree, at: &Position) -> Option<u64> {
        let found = tree.as_str().and_then(milliseconds);
        if found.is_none() {
            self.reject(at, tree, DURATION);
        }
        found
    }
}

fn step(key: keys::TimeoutsKey) -> Option<LifeStep> {
    use keys::TimeoutsKey as Key;
    match key {
        Key::Create => Some(LifeStep::Create),
        Key::Read => Some(LifeStep::Read),
        Key::Update => Some(LifeStep::Update),
        Key::Delete => Some(LifeStep::Delete),
        Key::Block => None,
    }
}

/// Parses `1h30m` or `500ms`: integers with units, the largest first.
fn milliseconds(text: &str) -> Option<u64> {
    const UNITS: [(&str, u64); 4] = [("h", 3_600_000), ("m", 60_000), ("s", 1000), ("ms", 1)];
    let mut rest = text.trim();
    let mut next = 0;
    let mut sum = 0_u64;
    while !rest.is_empty() {
        let digits = rest.find(|c: char| !c.is_ascii_digit())?;
        let (number, after) = rest.split_at(digits);
        let unit = after
            .find(|c: char| c.is_ascii_digit())
            .unwrap_or(after.len());
        let (unit, after) = after.split_at(unit);
        let position = UNITS.iter().position(|(name, _)| *name == unit)?;
        if position < next {
            return None;
        }
        next = position + 1;
        sum = sum.checked_add(number.parse::<u64>().ok()?.checked_mul(UNITS[position].1)?)?;
        rest = after;
    }
    // More than a month is a mistake.
    (next > 0 && sum <= 31 * 24 * 3_600_000).then_some(sum)
}

/// `jobs[0].state` as `jobs.0.state`, which the runtime follows.
fn without_brackets(path: String) -> String {
    match path.starts_with('/') {
        true => path,
        false => crate::source::property_path::steps(&path).join("."),
    }
}

#[cfg(test)]
mod tests {
    use super::milliseconds;

    #[test]
    fn durations_are_whole_numbers_with_units() {
        for (text, found) in [
            ("500ms", Some(500)),
            ("30s", Some(30_000)),
            ("20m", Some(1_200_000)),
            ("1h30m", Some(5_400_000)),
            ("1h2m3s4ms", Some(3_723_004)),
            ("0s", Some(0)),
            ("", None),
            ("30", None),
            ("s", None),
            ("1.5h", None),
            ("30m1h", None),
            ("1d", None),
            ("-5s", None),
            ("99999999999999999999h", None),
            ("9000h", None),
        ] {
            assert_eq!(milliseconds(text), found, "{text}");
        }
    }
}
