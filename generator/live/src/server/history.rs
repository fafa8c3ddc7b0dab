//! Decides whether a response still shows the object that the live test created, when it lacks the *marker* (the unique
//! text in the object's values). A server may give the id of a deleted object to somebody else's.

use super::Exchange;
use super::keys::is_id;
use crate::body::{self, Member, covers, members};
use crate::marks::{digest, has_mark, is_mark};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id::is_creation_time;
use tfsdk_conventions::status::marks_deletion;

/// No server assigns an id of this length twice.
const SHORTEST_UNIQUE_ID: usize = 16;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct History {
    #[serde(default)]
    pub traits: Traits,
    /// The accepted delete.
    #[serde(skip)]
    pub deletion: Option<Arc<Exchange>>,
    /// Whether the first read after that has missed the object.
    #[serde(skip)]
    pub is_gone_at_once: Option<bool>,
    /// Whether a list has shown the object, so that its absence there means something.
    #[serde(skip)]
    pub was_listed: bool,
    /// The response bodies of the updates that sent another name.
    #[serde(skip)]
    pub renames: Vec<Json>,
    /// The latest update that the server has accepted.
    #[serde(skip)]
    pub accepted: Option<Arc<Exchange>>,
    /// The [`strings`] of all accepted updates.
    #[serde(skip)]
    pub strings: BTreeSet<(String, String)>,
    /// The latest response that is proven to show the object.
    #[serde(skip)]
    seen: Option<Arc<Json>>,
    /// The values of `seen` that the run has chosen, by JSON pointer.
    #[serde(skip)]
    chosen: BTreeMap<String, Json>,
    /// The body of the latest write that may have had an effect.
    #[serde(skip)]
    written: Option<Json>,
    /// Whether that write may have changed the object in a way that no response has shown.
    #[serde(skip)]
    is_unread: bool,
    /// Whether the object may have been gone, so that another one could take its id.
    #[serde(skip)]
    is_interrupted: bool,
}

/// What distinguishes the object from a later one with its id. Values are digests, by JSON pointer.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Traits {
    unique_ids: BTreeMap<String, String>,
    creation_times: BTreeMap<String, String>,
    /// The properties that have had the marker.
    marked: BTreeSet<String>,
}

/// The top-level properties of a request that are non-empty strings.
pub fn strings(sent: &Json) -> BTreeSet<(String, String)> {
    let all = sent
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(_, one)| *one != "");
    all.filter_map(|(name, one)| Some((name.clone(), one.as_str()?.to_owned())))
        .collect()
}

impl History {
    /// Whether a response has had the marker, by which a later object of its type can then be recognised too.
    pub fn has_shown_marker(&self) -> bool {
        !self.traits.marked.is_empty()
    }

    pub fn has_seen(&self) -> bool {
        self.seen.is_some()
    }

    /// The latest response that has shown the object, unless the object may have been deleted since.
    pub fn standing(&self) -> Option<&Json> {
        self.seen.as_deref().filter(|_| !self.is_interrupted)
    }

    /// Records a response that is proven to show the object. `created` is the request body of its create.
    pub fn see(&mut self, found: &Json, marker: &str, created: &Json) {
        let all = members(found);
        let sent = [created, self.written.as_ref().unwrap_or(created)].map(members);
        let is_chosen = |one: &&Member| {
            let mut sent = sent.iter().flatten();
            let is_sent = sent.any(|own| own.key() == one.key() && own.value == one.value);
            let is_lasting = !one.key().ends_with("status") && !one.key().ends_with("state");
            is_marked(one, marker)
                || is_sent && is_lasting && body::text(one.value).is_some()
                || self.chosen.get(&one.pointer()) == Some(one.value)
        };
        let chosen = all.iter().filter(is_chosen);
        self.chosen = chosen
            .map(|one| (one.pointer(), one.value.clone()))
            .into_map();
        self.traits.learn(&all, marker, created);
        self.is_interrupted &= self.deletion.is_some();
        (self.seen, self.is_unread) = (Some(found.clone().into()), false);
    }

    pub fn note_write(&mut self, write: &Exchange, marker: &str) {
        if write.is_success() {
            self.accepted = Some(write.clone().into());
            self.strings.extend(strings(&write.sent));
        }
        if !(400..500).contains(&write.status) {
            self.written = Some(write.sent.clone());
            self.is_unread = !has_mark(&write.body, marker);
        }
    }

    pub fn note_deletion(&mut self, delete: &Exchange) {
        self.deletion = Some(delete.clone().into());
        self.is_interrupted = true;
    }

    /// Records whether a read of its id has missed the object.
    pub fn note_read(&mut self, is_missing: bool) {
        if self.deletion.is_some() {
            self.is_gone_at_once.get_or_insert(is_missing);
        }
    }

    /// Records that the object may have been deleted.
    pub fn interrupt(&mut self) {
        self.is_interrupted |= self.has_seen();
    }

    /// Whether `found` is certainly the same object.
    pub fn proves(&self, found: &Json) -> bool {
        self.traits.identify(found) || !self.is_interrupted && self.explains_changes(found)
    }

    /// Whether `found` may be the remains of the deleted object, which is enough to keep waiting for it.
    pub fn is_remnant(&self, found: &Json) -> bool {
        let is_kept_or_empty = |(pointer, before): (&String, &Json)| {
            at(found, pointer).is_none_or(|now| now == before || body::is_empty(now))
        };
        self.deletion.is_some()
            && (deletion_mark(found).is_some() || self.chosen.iter().all(is_kept_or_empty))
    }

    /// Whether the run's own write accounts for every difference from the last response.
    fn explains_changes(&self, found: &Json) -> bool {
        let is_explained = |(pointer, before): (&String, &Json)| {
            let now = at(found, pointer).unwrap_or(&Json::Null);
            let key = body::normalised(pointer.rsplit('/').next().unwrap_or_default());
            let by_write = |written: &Json| {
                let sent = members(written).into_iter().find(|one| one.key() == key);
                match sent.filter(|one| !body::is_empty(one.value)) {
                    Some(sent) if sent.value == before => false,
                    Some(sent) => self.is_unread || covers(now, sent.value),
                    None => self.is_unread || body::is_empty(now),
                }
            };
            let response = self.accepted.as_ref().filter(|_| self.is_unread);
            now == before
                || response.is_some_and(|one| at(&one.body, pointer) == Some(now))
                || self.written.as_ref().is_some_and(by_write)
        };
        self.has_seen()
            && digests_match(&self.traits.unique_ids, found) != Some(false)
            && (self.is_unread || digests_match(&self.traits.creation_times, found) != Some(false))
            && self.chosen.iter().all(is_explained)
    }
}

impl Traits {
    fn learn(&mut self, all: &[Member], marker: &str, created: &Json) {
        let sent = created.to_string();
        let is_assigned = |one: &&Member| {
            let text = body::text(one.value).unwrap_or_default();
            text.len() >= SHORTEST_UNIQUE_ID
                && text.contains(|c: char| c.is_ascii_digit())
                && !text.contains(['/', ' '])
                && !sent.contains(&text)
        };
        let outermost = |is_wanted: &dyn Fn(&Member) -> bool| {
            let mut wanted = all.iter().filter(|one| is_wanted(one) && is_own(one, all));
            wanted.next()
        };
        let entry = |one: &Member| (one.pointer(), digest(one.value));
        let id = outermost(&|one| is_id(&one.key())).filter(is_assigned);
        self.unique_ids = id.map(entry).into_iter().collect();
        let time = outermost(&|one| is_creation_time(&one.key()) && is_instant(one.value));
        self.creation_times = time.map(entry).into_iter().collect();
        let marked = all.iter().filter(|one| is_marked(one, marker));
        self.marked.extend(marked.map(Member::pointer));
    }

    pub fn is_unique_id(&self, id: &str) -> bool {
        self.unique_ids
            .values()
            .any(|own| *own == digest(&id.into()))
    }

    /// Whether `found` has the same unique id, or else the same creation time and no other value where the marker was.
    pub fn identify(&self, found: &Json) -> bool {
        let is_blank = |pointer: &String| at(found, pointer).is_none_or(body::is_empty);
        digests_match(&self.unique_ids, found).unwrap_or_else(|| {
            digests_match(&self.creation_times, found) == Some(true)
                && self.marked.iter().all(is_blank)
        })
    }
}

/// Whether the member is the object's, and not that of another object inside it.
pub(super) fn is_own(member: &Member, all: &[Member]) -> bool {
    let has_scalars = || (all.iter()).any(|one| one.keys.len() == 1 && one.value.is_string());
    match member.keys[..] {
        [_] | ["metadata", _] => true,
        [_, _] => {
            !has_scalars()
                && all
                    .iter()
                    .filter(|one| one.keys.len() == 1 && one.value.is_object())
                    .count()
                    == 1
        }
        _ => false,
    }
}

/// A date alone, or the zero time, is that of many objects.
fn is_instant(value: &Json) -> bool {
    match value {
        Json::String(text) => text.contains(':') && !text.contains("00:00:00"),
        other => other.is_number() && !body::is_empty(other),
    }
}

fn is_marked(member: &Member, marker: &str) -> bool {
    member
        .value
        .as_str()
        .is_some_and(|text| is_mark(text, marker))
}

/// Whether all digests match the values in `found`; `None` if it has none of the properties.
fn digests_match(digests: &BTreeMap<String, String>, found: &Json) -> Option<bool> {
    let verdicts =
        (digests.iter()).filter_map(|(pointer, own)| Some(digest(at(found, pointer)?) == *own));
    verdicts.reduce(|all, one| all && one)
}

fn at<'a>(found: &'a Json, pointer: &str) -> Option<&'a Json> {
    found.pointer(pointer).or_else(|| found[0].pointer(pointer))
}

/// The property that marks an object as deleted although it can still be read.
pub fn deletion_mark(object: &Json) -> Option<Member<'_>> {
    members(object)
        .into_iter()
        .filter(|one| one.keys.len() <= 2)
        .find(|one| {
            let is_status = one.key().ends_with("status") || one.key().ends_with("state");
            match one.value.as_str().filter(|_| is_status) {
                Some(status) => marks_deletion(&status.to_lowercase()),
                None => {
                    marks_deletion(&one.key())
                        && !body::is_empty(one.value)
                        && !one.value.as_str().is_some_and(|time| {
                            time.starts_with("0001-") || time.starts_with("1970-")
                        })
                }
            }
        })
}
