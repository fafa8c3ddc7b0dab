//! The latest edits of this run to the objects that several resources write, by the URL that reads each.

use crate::value::secrets::Secrets;
use crate::wire::edit::Edit;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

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
        for mut edit in edits {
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
