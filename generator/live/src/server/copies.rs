//! Finds the copies that the live test's updates have made of an object, under another name or in another namespace, and
//! journals them for the cleanup.

use super::{Exchange, Lookup, Object, Parameters, Server, Stage};
use crate::body::{self, members};
use crate::plan::renamed;
use serde_json::Value as Json;

impl Object {
    /// The name of its create and that of its rename, in lower case.
    fn both_names(&self) -> Option<[String; 2]> {
        let first = self.name.as_ref()?.1.to_lowercase();
        let second = first.replace(&self.marker, &renamed(&self.marker));
        Some([first, second])
    }

    pub(super) fn note_rename(&mut self, write: &Exchange) {
        if let Some([_, second]) = self.both_names()
            && (body::mentions(&write.sent, &second) || write.request.path.contains(&second))
        {
            self.history.renames.push(write.body.clone());
        }
    }

    /// Whether `found` itself has one of its names, and not an object inside it.
    fn shares_name_with(&self, found: &Json) -> bool {
        let Some(((path, _), names)) = self.name.as_ref().zip(self.both_names()) else {
            return false;
        };
        let key = body::normalised(path.rsplit('.').next().unwrap_or(path));
        let own = members(found)
            .into_iter()
            .find(|member| member.key() == key);
        let name = own.and_then(|member| member.value.as_str());
        name.is_some_and(|name| names.contains(&name.to_lowercase())) && !self.existed(found)
    }

    /// Its earlier ids, and the one that an unconfirmed rename would give it.
    pub(super) fn other_ids(&self) -> Vec<Parameters> {
        let mut ids = self.ids.clone();
        if let Some(mut id) = ids.first().cloned() {
            for value in id.values_mut() {
                *value = value.replace(&self.marker, &renamed(&self.marker));
            }
            if !ids.contains(&id) {
                ids.push(id);
            }
        }
        ids.retain(|id| id != self.id());
        ids
    }
}

impl Server {
    /// Journals each object that still has a name of this deleted one, because a rename has copied it.
    pub(super) async fn journal_renamed_copies(&self, object: &Object) {
        // The journal does not record renames.
        let may_be_renamed = !object.history.renames.is_empty() || !object.was_checked;
        if !may_be_renamed || object.name.is_none() || object.is_singleton() {
            return;
        }
        for id in self.ids_of_copies(object).await {
            let is_journaled = self
                .state()
                .objects
                .iter()
                .any(|other| other.marker == object.marker && *other.id() == id);
            if is_journaled || !self.is_copy(object, &id).await {
                continue;
            }
            let copy = Object {
                ids: vec![id],
                stage: Stage::Created,
                history: Default::default(),
                ..object.clone()
            };
            self.state().objects.push(copy);
        }
    }

    async fn ids_of_copies(&self, object: &Object) -> Vec<Parameters> {
        let mut sources = match self.list_namesakes(object).await {
            Some(namesakes) => namesakes,
            None => self.list(object).await.unwrap_or_default().0,
        };
        let mut ids = Vec::new();
        if object.read.is_some() {
            sources.extend(object.history.renames.clone());
            ids = object.other_ids();
        }
        sources.retain(|source| object.shares_name_with(source) && !object.is_soft_deleted(source));
        for source in &sources {
            let guessed = || {
                self.guess_ids(object, object.read.as_ref()?, source)
                    .into_iter()
                    .next()
            };
            ids.extend(object.listed_id(source).or_else(guessed));
        }
        ids.sort();
        ids.dedup();
        ids
    }

    /// A list may lag, so the read decides if there is one.
    async fn is_copy(&self, object: &Object, id: &Parameters) -> bool {
        let Some(read) = self.read_raw(object, id).await else {
            return object.read.is_none();
        };
        super::locate::has_content(&read)
            && !object.is_gone_in(&read)
            && (object.is_named_by(id) || object.shares_name_with(&read.body))
            && !object.is_soft_deleted(&read.body)
            && !self
                .is_empty_remnant(object, &Lookup::Found(read.body))
                .await
    }

    /// Journals a copy of the object for each value that its writes had for one of `parameters`, the optional query
    /// parameters of its delete. A write by name may have stored it in that namespace, where its own routes do not look.
    pub fn journal_copies(&self, index: usize, parameters: &[&str]) {
        let object = self.object(index);
        let Some(creation) = object
            .creation
            .as_ref()
            .filter(|one| one.is_success() && object.is_named_by(object.id()))
        else {
            return;
        };
        // A search has found and deleted it at its own URL, and has sent it no update.
        if object.is_searched && !object.is_alive() && object.history.accepted.is_none() {
            return;
        }
        let created = super::history::strings(&creation.sent);
        for pair in created
            .union(&object.history.strings)
            .filter(|(name, _)| parameters.contains(&name.as_str()))
        {
            let scoped =
                |route: &Option<super::Route>| route.as_ref()?.with_query(&pair.0, &pair.1);
            let Some((read, delete)) = scoped(&object.read).zip(scoped(&object.delete)) else {
                continue;
            };
            let mut copy = object.clone();
            (copy.read, copy.delete, copy.list) = (Some(read), Some(delete), None);
            (copy.stage, copy.history) = (Stage::Created, Default::default());
            // If no read has found the object, the copy takes its place, and is reported unless it is found.
            let has_moved = created.contains(pair) && !object.history.has_seen();
            copy.creation.take_if(|_| !has_moved);
            self.state().objects.push(copy);
            self.update(index, |object| {
                if has_moved {
                    object.stage = Stage::Gone;
                }
            });
        }
    }
}
