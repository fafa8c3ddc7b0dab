//! Saves the live test's objects to a file after each change, so that `--cleanup` can delete them if the run is killed.

use super::route::Parameters;
use super::{Object, Server, Stage};
use serde::{Deserialize, Serialize};

/// Replaces the journal's file durably; `None` removes it.
pub type Store = Box<dyn Fn(Option<&str>) -> Result<(), String> + Send + Sync>;

#[derive(Debug, Serialize, Deserialize)]
pub struct Journal {
    pub url: String,
    pub token: String,
    /// Parents come before their children.
    pub objects: Vec<Object>,
}

impl Journal {
    pub(crate) fn empty(url: &str, token: &str) -> Self {
        Self {
            url: url.to_owned(),
            token: token.to_owned(),
            objects: Vec::new(),
        }
    }

    /// Parses a saved journal.
    ///
    /// # Errors
    /// Malformed text, or a token so short that it would match other objects' names.
    pub fn parse(text: &str) -> Result<Self, String> {
        let journal: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        let is_marked = journal
            .objects
            .iter()
            .all(|one| one.marker.starts_with(&journal.token));
        match journal.token.len() >= crate::plan::TOKEN_LENGTH && is_marked {
            true => Ok(journal),
            false => Err("its `token` does not identify its objects".to_owned()),
        }
    }
}

impl Server {
    pub(super) fn save(&self) -> Result<(), String> {
        let mut indexes = [self.remaining(), self.unverified_rejections()].concat();
        indexes.sort_unstable();
        indexes.dedup();
        if indexes.is_empty() {
            return (self.run.store)(None);
        }
        let objects = indexes.into_iter().map(|index| self.text_of(index));
        let objects = objects.collect::<Result<Vec<_>, _>>()?.join(",\n");
        let [url, token] = [&self.run.url, &self.token].map(|text| serde_json::json!(text));
        (self.run.store)(Some(&format!(
            "{{\"url\": {url}, \"token\": {token}, \"objects\": [\n{objects}\n]}}\n"
        )))
    }

    /// A worker changes only its own objects, so the others keep their latest text.
    fn text_of(&self, index: usize) -> Result<String, String> {
        let worker = self.worker().number;
        let state = self.state();
        let is_unchanged = state.frozen.contains(&index) || state.objects[index].worker != worker;
        if is_unchanged && let Some(text) = state.texts.get(&index) {
            return Ok(text.clone());
        }
        drop(state);
        let text =
            serde_json::to_string(&self.record_of(index)).map_err(|error| error.to_string())?;
        self.state().texts.insert(index, text.clone());
        Ok(text)
    }

    /// Lets each save reuse the object's next text, until its next [`Self::update`].
    pub fn freeze(&self, index: usize) {
        let mut state = self.state();
        if state.frozen.insert(index) {
            state.texts.remove(&index);
        }
    }

    /// The object as it is journaled, without secrets. If its id is a secret, it is found again by its marker.
    fn record_of(&self, index: usize) -> Object {
        let mut object = self.object(index);
        let is_public = |id: &Parameters| id.values().all(|value| self.mask(value) == *value);
        let can_be_found = object.list.is_some() || object.ids.iter().any(is_public);
        let can_be_deleted = can_be_found && object.delete.is_some();
        if !can_be_deleted && let Some(modelled) = object.as_modelled.take() {
            object = *modelled;
        }
        if object.stage == Stage::Rejected {
            object.stage = Stage::Uncertain;
        }
        // A proven id needs no protection from the objects that existed before.
        object.existing_objects.take_if(|_| !object.ids.is_empty());
        object.ids.retain(is_public);
        for text in object.parents.values_mut().chain([&mut object.created_at]) {
            *text = self.mask(text);
        }
        object
    }

    /// Changes an object and the journal. A journal that cannot be written stops the run.
    pub fn update(&self, index: usize, change: impl FnOnce(&mut Object)) {
        change(&mut self.state().objects[index]);
        self.state().frozen.remove(&index);
        self.state().texts.remove(&index);
        if let Err(why) = self.save() {
            self.stop(&why);
        }
    }
}
