//! Deletes the live test's objects by requests that bypass the provider, and waits until they are gone.

use super::history::deletion_mark;
use super::route::is_below;
use super::{Lookup, Object, Server, Stage};
use crate::body::{self, Member, members};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_conventions::Template;
use tokio::time::{Instant, sleep};

const POLL: Duration = Duration::from_millis(200);
const LONGEST_POLL: Duration = Duration::from_secs(2);
/// How long an object whose create was not confirmed may take to appear.
const APPEARANCE: Duration = Duration::from_secs(10);
/// The noun comes first.
const DELETING: [&str; 5] = [
    "deletion",
    "deleting",
    "terminating",
    "destroying",
    "removing",
];

/// Whether it has a status such as `"state": "deleting"`, or a property such as `deletionTimestamp` with a value. A flag
/// such as `deletion_protection` is a setting.
fn is_deleting(object: &Json) -> bool {
    let has_word = |text: &str, words: &[&str]| {
        let text = text.to_lowercase();
        words.iter().any(|word| text.contains(word))
    };
    let is_sign = |member: &Member| match member.value {
        Json::Bool(true) => has_word(&member.key(), &DELETING[1..]),
        value => !body::is_empty(value) && has_word(&member.key(), &DELETING),
    };
    let mut texts = body::texts(object).into_iter();
    texts.any(|text| has_word(text, &DELETING)) || members(object).iter().any(is_sign)
}

impl Object {
    fn why_not_deleted(&self) -> &'static str {
        match () {
            () if self.has_returned_existing() => {
                "its create returned an object that existed before, and may have changed that object"
            }
            _ if self.ids.is_empty() => "no read or list identifies it",
            _ => {
                "no read proves that the object with its id is still this run's; check it, then delete it or the journal"
            }
        }
    }

    /// The paths below which its children are created. Without a read, only its delete shows one.
    fn own_paths(&self) -> Vec<String> {
        if self.is_singleton() {
            return Vec::new();
        }
        let deletes = self.delete.iter().filter(|route| {
            Template::new(&route.path).ends_in_parameter() && route.path != self.create.path
        });
        let paths = deletes.filter_map(|route| route.path_of(self.ids.last()?));
        self.paths().chain(paths).collect()
    }

    /// Whether nothing rules out that an element of the list is this object.
    fn may_be(&self, element: &Json) -> bool {
        let has_id = self
            .own_key()
            .and_then(|key| Some(self.has_key(element, key, self.ids.last()?.get(key)?)));
        let is_possible =
            has_id.unwrap_or(self.name.is_none()) || crate::marks::is_marked(element, &self.marker);
        is_possible && !self.existed(element)
    }

    /// Whether `found`, its current representation, shows that it was deleted.
    pub fn is_soft_deleted(&self, found: &Json) -> bool {
        let declared = self.soft_delete.as_ref().is_some_and(|mark| {
            members(found)
                .iter()
                .filter(|one| one.pointer().ends_with(&mark.field))
                .any(|one| match &mark.values[..] {
                    [] => !body::is_empty(one.value),
                    values => values
                        .iter()
                        .any(|value| body::covers(one.value, &value.as_str().into())),
                })
        });
        declared || deletion_mark(found).is_some()
    }
}

impl Server {
    /// While `is_cleaning`, requests are sent although the run has stopped.
    pub fn set_cleaning(&self, is_cleaning: bool) {
        let mut worker = self.worker();
        worker.is_cleaning = is_cleaning;
        worker.intent = None;
    }

    /// The indexes of the objects that may still exist, children first.
    pub fn remaining(&self) -> Vec<usize> {
        let state = self.state();
        let alive = |index: &usize| state.objects[*index].is_alive();
        (0..state.objects.len()).rev().filter(alive).collect()
    }

    /// Those of [`Self::remaining`] that this worker created.
    pub fn own_remaining(&self) -> Vec<usize> {
        let (worker, mut all) = (self.worker().number, self.remaining());
        all.retain(|index| self.state().objects[*index].worker == worker);
        all
    }

    /// The objects below its URL that may still exist.
    fn children(&self, index: usize) -> Vec<usize> {
        let (object, mut others) = (self.object(index), self.remaining());
        let paths = object.own_paths();
        others.retain(|other| {
            let child = &self.state().objects[*other];
            *other > index
                && child.type_name != object.type_name
                && paths.iter().any(|path| is_below(&child.created_at, path))
        });
        others
    }

    /// Whether it has a child whose id is not known. A search may yet find that, but only while the parent exists.
    pub fn has_unidentified_child(&self, index: usize) -> bool {
        let mut children = self.children(index).into_iter().map(|one| self.object(one));
        children.any(|child| {
            child.stage == Stage::Created && child.own_key().is_some() && child.ids.is_empty()
        })
    }

    /// Marks the object as gone, and the objects below its URL unless they can still be read.
    pub async fn mark_gone(&self, index: usize) {
        let object = self.object(index);
        for child in self.children(index) {
            if self.look_up(child).await.found().is_none() {
                self.update(child, |child| child.stage = Stage::Gone);
            }
        }
        self.journal_renamed_copies(&object).await;
        self.update(index, |object| object.stage = Stage::Gone);
    }

    /// Deletes the object and waits until it is gone, or restores a singleton.
    ///
    /// # Errors
    /// Why it may remain.
    pub async fn remove(&self, index: usize, patience: Duration) -> Result<(), String> {
        match self.remove_by_its_routes(index, patience).await {
            Err(_) if self.reroute(index) => self.remove_by_its_routes(index, patience).await,
            result => result,
        }
    }

    pub(super) async fn remove_by_its_routes(
        &self,
        index: usize,
        patience: Duration,
    ) -> Result<(), String> {
        let object = self.object(index);
        let found = match object.stage {
            Stage::Gone | Stage::Rejected => return Ok(()),
            Stage::Borrowed => {
                self.restore(index).await?;
                self.update(index, |object| object.stage = Stage::Gone);
                return Ok(());
            }
            _ if let Some(seen) = self.as_created(index, &object) => Lookup::Found(seen),
            _ => self.look_everywhere(index).await,
        };
        let object = self.object(index);
        // A create at the object's own URL gives it an id that no read has confirmed.
        let is_unseen = object.creation.is_some()
            && !object.history.has_seen()
            && object.history.deletion.is_none()
            && !object.is_singleton();
        let was_never_found = object.read.is_some()
            && (object.ids.is_empty() || is_unseen)
            && object.stage == Stage::Created;
        match found {
            Lookup::Found(found) if !object.is_soft_deleted(&found) => {
                self.delete(index, &found, patience).await?;
            }
            // A mark such as `archived` may be an ordinary state, so the delete is still tried.
            Lookup::Found(found) => drop(self.delete(index, &found, patience).await),
            Lookup::Missing if self.has_moved(&object).await => {
                return Err("an update has moved it, so that it remains in the list but cannot be addressed".to_owned());
            }
            Lookup::Missing if self.may_be_listed(&object).await => {
                return Err(object.why_not_deleted().to_owned());
            }
            Lookup::Missing if !was_never_found => {}
            Lookup::Unknown if object.history.deletion.is_some() => {}
            Lookup::Unknown if object.read.is_none() && object.list.is_none() => {
                let created = object.creation.as_ref().map(|one| one.body.clone());
                self.delete(index, &created.unwrap_or_default(), patience)
                    .await?;
            }
            _ if self.has_left_list(index).await => {}
            _ => return Err(self.with_failed_read(&object, object.why_not_deleted())),
        }
        self.mark_gone(index).await;
        Ok(())
    }

    /// The latest read of an object with a lasting id that the run has only created. Its delete needs no further read.
    fn as_created(&self, index: usize, object: &Object) -> Option<Json> {
        let is_untouched =
            object.history.accepted.is_none() && !self.state().sent_deletes.contains(&index);
        if !is_untouched || !object.has_lasting_id(object.id()) {
            return None;
        }
        object.history.standing().cloned()
    }

    /// Puts the error of the object's latest read before `reason`.
    fn with_failed_read(&self, object: &Object, reason: &str) -> String {
        let is_its = |one: &super::Exchange| {
            !one.is_write() && object.paths().any(|path| path == one.request.path)
        };
        match self.traffic().into_iter().rfind(is_its) {
            Some(read) if read.status >= 400 => {
                format!(
                    "{} returned {}, so {reason}",
                    self.show_request(&read),
                    read.status
                )
            }
            _ => reason.to_owned(),
        }
    }

    /// Whether an object that no read finds has gone despite an error, or with another object: the complete list lacks it.
    async fn has_left_list(&self, index: usize) -> bool {
        let object = self.object(index);
        let has_lost_target = object
            .references
            .iter()
            .any(|target| self.object(*target).stage == Stage::Gone);
        let was_deleted = self.state().sent_deletes.contains(&index);
        let was_found = object.history.was_listed || object.history.has_seen();
        if !(was_deleted || has_lost_target && was_found) {
            return false;
        }
        let Some((listed, true)) = self.list(&object).await else {
            return false;
        };
        !listed.iter().any(|element| object.may_be(element))
    }

    /// Whether the list has an element that may be this object, although nothing proves that: its create was not confirmed,
    /// or the evidence was lost with a killed run.
    async fn may_be_listed(&self, object: &Object) -> bool {
        let is_confirmed = object
            .creation
            .as_ref()
            .is_some_and(|creation| creation.is_success());
        let is_read_by_id = object.read.is_some() && !object.ids.is_empty();
        if is_confirmed || is_read_by_id || object.name.is_some() {
            return false;
        }
        self.allow_reuse();
        let (listed, _) = self.list(object).await.unwrap_or_default();
        listed.iter().any(|element| object.may_be(element))
    }

    /// Whether the list still has an object that is missing at its id, although nothing has deleted it.
    async fn has_moved(&self, object: &Object) -> bool {
        let history = &object.history;
        let Some(update) = history
            .accepted
            .as_ref()
            .filter(|_| history.deletion.is_none())
        else {
            return false;
        };
        let (listed, _) = self.list(object).await.unwrap_or_default();
        let is_it = |one: &Json| {
            let is_alike = body::is_marked(one, &object.marker)
                || history.traits.identify(one)
                || *one == update.body;
            is_alike && !object.existed(one) && !object.is_soft_deleted(one)
        };
        listed.iter().any(is_it)
    }

    /// Also finds an object that appears late, or that an unconfirmed rename has moved.
    async fn look_everywhere(&self, index: usize) -> Lookup {
        self.allow_reuse();
        let object = self.object(index);
        let mut found = self.look_up(index).await;
        // After a 500 the server has finished with the request, unlike after a timeout or the error of a gateway.
        let has_failed = object
            .creation
            .as_ref()
            .is_some_and(|one| one.status == 500);
        let deadline = Instant::now()
            + if has_failed {
                Duration::ZERO
            } else {
                APPEARANCE
            };
        while object.stage == Stage::Uncertain
            && !matches!(found, Lookup::Found(_))
            && Instant::now() < deadline
        {
            sleep(LONGEST_POLL).await;
            found = self.look_up(index).await;
        }
        let history = &object.history;
        let is_deleted_as_named =
            object.was_checked && history.deletion.is_some() && history.renames.is_empty();
        let has_one_id = is_deleted_as_named && object.ids.len() == 1;
        if matches!(found, Lookup::Found(_)) || object.ids.is_empty() || has_one_id {
            return found;
        }
        for id in object.other_ids() {
            if let found @ Lookup::Found(_) = self.read(index, &id).await {
                return found;
            }
        }
        found
    }

    /// Sends the delete for the object, whose latest read is `found`, and polls for up to `patience` until it is gone.
    async fn delete(&self, index: usize, found: &Json, patience: Duration) -> Result<(), String> {
        let object = self.object(index);
        let route = object.delete.as_ref().ok_or("it has no delete operation")?;
        // Without a read, only a property of the parameter's own name or the marker is certain enough.
        let guessed = self
            .guess_ids(&object, route, found)
            .into_iter()
            .next()
            .filter(|id| {
                object.own_attributes(route).into_iter().all(|name| {
                    let named = members(found)
                        .into_iter()
                        .find(|one| one.key() == body::normalised(name));
                    let value = named.and_then(|one| body::text(one.value));
                    id.get(name).is_some_and(|own| {
                        Some(own) == value.as_ref() || own.contains(&object.marker)
                    })
                })
            });
        let request = object
            .delete_request(object.id())
            .or_else(|| object.delete_request(&object.listed_id(found)?))
            .or_else(|| object.delete_request(&guessed?));
        let mut request = request.ok_or("its delete request needs more than its URL")?;
        // If the ownership check refuses a second delete, the response to the first one counts.
        let mut deleted = match self.send(&request).await {
            Err(why) => object.history.deletion.as_deref().cloned().ok_or(why)?,
            Ok(deleted) => deleted,
        };
        if matches!(deleted.status, 412 | 428) {
            let read = self.read_raw(&object, object.id()).await;
            let version = read.as_ref().and_then(|read| read.header("etag"));
            let header = ("if-match".to_owned(), version.unwrap_or("*").to_owned());
            request.headers.push(header);
            deleted = self.send(&request).await?;
        }
        if !deleted.is_success() && !matches!(deleted.status, 404 | 410) {
            let again = Box::pin(self.delete_after_switches(&object, found, &request)).await;
            deleted = again.unwrap_or(deleted);
        }
        // A read may go on showing what an earlier delete has removed.
        if matches!(deleted.status, 404 | 410)
            && (object.history.deletion.is_some()
                || matches!(self.find_listed(&object).await, Lookup::Missing))
        {
            return Ok(());
        }
        let is_accepted = deleted.is_success() || matches!(deleted.status, 404 | 410);
        let started = Instant::now();
        // The full time applies only if the server says that it is deleting, and only until such a wait has timed out.
        let patience = match self.state().lingering.contains(&object.type_name) {
            true => patience.min(APPEARANCE),
            false => patience,
        };

        let patience = |found: &Lookup| match found {
            Lookup::Found(found)
                if is_deleting(found) && (is_accepted || deleted.status == 409) =>
            {
                patience
            }
            _ if !is_accepted => Duration::ZERO,
            _ if deleted.status == 202 => patience,
            _ => patience.min(APPEARANCE),
        };
        let mut pause = POLL;
        loop {
            let found = self.look_up(index).await;
            if is_accepted && self.is_empty_remnant(&object, &found).await {
                return Ok(());
            }
            match found {
                Lookup::Found(found) if object.is_soft_deleted(&found) => return Ok(()),
                Lookup::Missing => return Ok(()),
                Lookup::Unknown if deleted.is_success() || self.has_left_list(index).await => {
                    return Ok(());
                }
                _ if deleted.is_success() && object.is_singleton() => return Ok(()),

                found if started.elapsed() < patience(&found) => sleep(pause).await,
                found => {
                    if patience(&found) > APPEARANCE {
                        self.state().lingering.insert(object.type_name);
                    }
                    return Err(format!(
                        "{} returned {}, and it is still there",
                        self.show_request(&deleted),
                        deleted.status
                    ));
                }
            }
            pause = (pause * 3 / 2).min(LONGEST_POLL);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::is_deleting;
    use serde_json::json;

    #[test]
    fn a_setting_about_deletion_is_no_deletion() {
        for (object, expected) in [
            (json!({"status": {"phase": "Terminating"}}), true),
            (
                json!({"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}}),
                true,
            ),
            (json!({"is_deleting": true}), true),
            (json!({"is_deleting": false, "deletion_time": null}), false),
            (json!({"deletion_protection": true}), false),
        ] {
            assert_eq!(is_deleting(&object), expected, "{object}");
        }
    }
}
