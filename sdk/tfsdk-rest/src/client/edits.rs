//! The latest edits of this run to the objects that several resources write, by the URL that reads each.

use crate::value::secrets::Secrets;
use crate::wire::edit::Edit;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tfsdk::value::json::Json;

#[derive(Debug, Default)]
pub(crate) struct Edits(Mutex<BTreeMap<String, Vec<Recorded>>>);

#[derive(Clone, Debug)]
pub(crate) struct Recorded {
    pub edit: Edit,
    /// Those of its write, which the requests that repeat it must mask too.
    pub secrets: Secrets,
    time: Instant,
}

impl Edits {
    pub(crate) fn add(&self, object: &str, edits: Vec<Edit>, secrets: &Secrets) {
        let mut all = self.lock();
        let recorded = all.entry(object.to_owned()).or_default();
        let edits = edits.into_iter().flat_map(|edit| by_member(edit, recorded));
        for mut edit in Vec::from_iter(edits) {
            // A read may lack the earlier edit too.
            let mut earlier = recorded.iter().map(|one| &one.edit);
            if let Some(first) =
                earlier.find(|one| edit.replaces(one) && one.pointer == edit.pointer)
                && edit.before.is_null()
            {
                edit.before = first.before.clone();
            }
            recorded.retain(|one| !edit.replaces(&one.edit));
            recorded.push(Recorded {
                edit,
                secrets: secrets.clone(),
                time: Instant::now(),
            });
        }
    }

    /// The edits of `object` that a read may still lack, oldest first.
    pub(crate) fn within(&self, object: &str, lag: Duration) -> Vec<Recorded> {
        let all = self.lock();
        let recorded = all.get(object).into_iter().flatten();
        Vec::from_iter(recorded.filter(|one| one.time.elapsed() < lag).cloned())
    }

    /// A refresh begins a new plan, which is made from what reads show.
    pub(crate) fn forget(&self) {
        self.lock().clear();
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, Vec<Recorded>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Splits the edit of an object whose members have `recorded` edits, if it has no earlier value. That is so when a
/// write sends the object again. As one edit it would void theirs, and take any object in a read for its own result.
fn by_member(edit: Edit, recorded: &[Recorded]) -> Vec<Edit> {
    let is_inside = |one: &Recorded| edit.replaces(&one.edit) && one.edit.pointer != edit.pointer;
    let is_object = edit.element.is_none() && edit.after.as_object().is_some();
    if !is_object || !edit.before.is_null() || !recorded.iter().any(is_inside) {
        return vec![edit];
    }
    let members = Edit::between(&edit.pointer, &Json::object(), &edit.after);
    Vec::from_iter(members.into_iter().flat_map(|one| by_member(one, recorded)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_object_that_was_sent_again_is_still_missing_from_a_stale_read() {
        let json = |text| Json::parse(text).unwrap();
        let before = json(r#"{"spec":{"labels":{"tier":"a","old":"x"},"ports":[1]}}"#);
        let after = json(r#"{"spec":{"labels":{"tier":"b"},"ports":[2]}}"#);
        let edits = Edits::default();
        for prior in [&before, &Json::object()] {
            edits.add(
                "team",
                Edit::between("", prior, &after),
                &Secrets::default(),
            );
        }
        let (mut stale, mut fresh) = (before, after.clone());
        for recorded in edits.within("team", Duration::MAX) {
            assert!(recorded.edit.apply(&mut stale));
            assert!(!recorded.edit.apply(&mut fresh));
        }
        assert_eq!(stale, after);
    }
}
