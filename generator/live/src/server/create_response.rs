//! Interprets the response to a create of the live test, which may hold the new object, its parent or an error.

use super::history::is_own;
use super::keys::is_id;
use super::{Exchange, Object, Stage};
use crate::body::{self, Member, covers, members};
use crate::marks::{has_mark, is_marked};
use gen_model::model::Told;
use serde_json::Value as Json;
use tfsdk_conventions::id::is_creation_time;
use tfsdk_rest::observe::is_old;

/// Objects of two types do not share an id of this length by chance.
const DISTINCTIVE: usize = 9;

fn returned_id(response: &Json) -> Option<Member<'_>> {
    let mut ids = members(response);
    ids.retain(|member| member.key().ends_with("id") || is_id(&member.key()));
    if ids.len() == 1 {
        return ids.pop();
    }
    ids.into_iter().find(|member| is_id(&member.key()))
}

/// For each scalar of `sent` that `found` has too, whether they agree.
fn comparisons<'a>(sent: impl IntoIterator<Item = Member<'a>>, found: &Json) -> Vec<bool> {
    let found = members(found);
    let scalars = sent
        .into_iter()
        .filter(|member| body::text(member.value).is_some());
    let compare = |member: Member| {
        let other = found.iter().find(|other| other.key() == member.key())?;
        Some(covers(other.value, member.value))
    };
    scalars.filter_map(compare).collect()
}

impl Object {
    /// Whether the response to its create is its parent, and so has another object's id.
    pub(super) fn is_parent(&self, response: &Json) -> bool {
        let id = returned_id(response).and_then(|member| body::text(member.value));
        let is_in_path = id.is_some_and(|id| {
            (self.owner.is_some() || id.len() >= DISTINCTIVE)
                && self.parents.values().any(|value| *value == id)
        });
        let mut properties = response.as_object().into_iter().flatten();
        let has_owners_name = self.owner.as_ref().is_some_and(|owner| {
            properties
                .any(|(key, value)| tfsdk_conventions::id::is_name(key) && has_mark(value, owner))
        });
        (is_in_path || has_owners_name) && !is_marked(response, &self.marker)
    }

    /// Whether the response to its create is `earlier`, another object of the run, as a get-or-create returns it: with
    /// the id and the marker of that one, and without its own marker.
    pub(super) fn has_got_back(&self, earlier: &Object, creation: &Exchange) -> bool {
        if earlier.type_name != self.type_name {
            return false;
        }
        let id = |body| returned_id(body).map(|id| (id.pointer(), id.value));
        let earlier_id = earlier.creation.as_ref().and_then(|one| id(&one.body));
        let is_finished = creation.is_success() && creation.status != 202;
        // A create that refers to an object may return that one, and still have made its own.
        let refers_to_it = earlier.is_referenced_by(&creation.sent)
            || self.owner.as_ref() == Some(&earlier.marker);
        is_finished
            && !refers_to_it
            && earlier_id.is_some_and(|one| Some(one) == id(&creation.body))
            && is_marked(&creation.body, &earlier.marker)
            && !has_mark(&creation.body, &self.marker)
    }

    /// The values that may hold its id, the likeliest first.
    pub(super) fn id_sources(&self) -> Vec<Json> {
        let Some(creation) = &self.creation else {
            return Vec::new();
        };
        let mut sources = Vec::from_iter(match &self.id_source {
            Some(Told::Answer(pointer)) => creation.body.pointer(pointer).cloned(),
            Some(Told::Header(name)) => creation.header(name).map(Json::from),
            None => None,
        });
        sources.extend(creation.header("location").map(Json::from));
        if self.is_parent(&creation.body) {
            let mut children = body::elements(&creation.body);
            if children.iter().any(|child| is_marked(child, &self.marker)) {
                children.retain(|child| is_marked(child, &self.marker));
            }
            sources.extend(children.into_iter().rev().cloned());
        }
        sources.push(creation.body.clone());
        // One list is cheaper than a read for each value of a rejected request.
        if self.stage != Stage::Rejected || self.existing_objects.is_none() {
            sources.push(creation.sent.clone());
        }
        sources.push(self.task.clone());
        sources
    }

    /// Whether `found` has the id that the create returned, or else the values that it sent.
    pub(super) fn agrees_with_create(&self, found: &Json) -> bool {
        let Some(creation) = &self.creation else {
            return false;
        };
        // After an error, equal values may be somebody else's, except below an object of the run.
        if !creation.is_success() {
            return self.owner.is_some() && self.has_sent_values(found);
        }
        if creation.status == 202 {
            return self.has_sent_values(found);
        }
        match comparisons(returned_id(&creation.body), found)[..] {
            [true] => {
                let mut marked = members(&creation.sent);
                marked.retain(|member| has_mark(member.value, &self.marker));
                !comparisons(marked, found).contains(&false)
            }
            [false] if !self.is_parent(&creation.body) => false,
            _ => self.has_sent_values(found),
        }
    }

    pub(super) fn has_sent_values(&self, found: &Json) -> bool {
        let sent = self
            .creation
            .iter()
            .flat_map(|creation| members(&creation.sent));
        let verdicts = comparisons(sent, found);
        !verdicts.is_empty() && !verdicts.contains(&false)
    }

    /// Whether `read` polls the task of its create.
    pub fn is_polled_by(&self, read: &Exchange) -> bool {
        let accepted = self
            .creation
            .iter()
            .filter(|one| one.status == 202 && self.ids.is_empty());
        let ids = accepted
            .flat_map(|one| members(&one.body))
            .filter(|one| one.key().ends_with("id"));
        let is_own_read = self
            .read
            .as_ref()
            .is_some_and(|own| own.matches(&read.request).is_some());
        !is_own_read
            && ids
                .filter_map(|one| body::text(one.value))
                .any(|id| read.request.path.split('/').any(|segment| segment == id))
    }

    /// Whether `found` has the marker only because the create has overwritten it: it was created long ago.
    pub(super) fn is_younger_than(&self, found: &Json) -> bool {
        let is_time = |member: &Member| is_creation_time(&member.key());
        let is_known =
            self.history.has_seen() || self.owner.is_some() || self.is_created_in_place();
        let has_sent_time = || {
            self.creation
                .iter()
                .any(|one| members(&one.sent).iter().any(is_time))
        };
        if is_known || !is_marked(found, &self.marker) || self.is_new(found) || has_sent_time() {
            return false;
        }
        let all = members(found);
        let time = all.iter().find(|one| is_time(one) && is_own(one, &all));
        time.and_then(|one| body::text(one.value))
            .is_some_and(|text| is_old(&text))
    }

    /// Whether its create has returned an object that existed before.
    pub(super) fn has_returned_existing(&self) -> bool {
        self.creation.as_ref().is_some_and(|creation| {
            creation.status != 202
                && !self.is_parent(&creation.body)
                && self.existed(&creation.body)
        })
    }
}
