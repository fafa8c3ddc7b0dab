//! Checks every update and delete of the live test before it is sent: its target must be, at that moment, an object
//! that this run created. A name with the run's random *token* proves that, and so does a *lasting* id, such as a UUID,
//! which no other object gets. Otherwise a fresh read must.

use super::form;
use super::locate::{has_content, is_absence};
use super::{Exchange, Lookup, Object, Parameters, Server, Stage};
use crate::body::{self, members};
use crate::marks::{self, is_marked};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::HttpRequest;

/// An object that a request addresses, if `id` is that object's.
#[derive(Clone, Debug)]
pub(super) struct Target {
    pub index: usize,
    pub id: Parameters,
    /// How many segments of the path lead to it.
    depth: usize,
    pub is_deleted: bool,
    /// Whether a read has shown it under this id.
    pub is_known: bool,
}

impl Server {
    /// The run's object that the write changes; `None` if it is for an element of a list, or if the path has the run's
    /// token but is not in the journal.
    ///
    /// # Errors
    /// Nothing proves that the run created it.
    pub(super) async fn own_target(&self, request: &HttpRequest) -> Result<Option<Target>, String> {
        match Box::pin(self.owns_element(request)).await {
            Some(true) => return Ok(None),
            // A resource of its own may have created the element.
            Some(false)
                if !self
                    .state()
                    .objects
                    .iter()
                    .any(|one| one.written_by(request).is_some()) =>
            {
                return Err(
                    "nothing proves that the element belongs to an object of this run".to_owned(),
                );
            }
            _ => {}
        }
        let targets = self.targets(request, true);
        if targets.is_empty() && self.has_token(&request.path) {
            return Ok(None);
        }
        for target in targets {
            // Deleting a singleton would reset what others have set.
            let resets = target.is_deleted && self.object(target.index).stage == Stage::Borrowed;
            if !resets && self.owns(target.index, &target.id).await {
                return Ok(Some(target));
            }
        }
        Err("nothing proves that this run created the object".to_owned())
    }

    /// The innermost objects that the request may address, the likeliest first. A server may ignore
    /// the parents in a path, so owning those is not enough.
    pub(super) fn targets(&self, request: &HttpRequest, by_operation: bool) -> Vec<Target> {
        let state = self.state();
        let mut all = Vec::new();
        let whole = request.path.trim_matches('/').split('/').count();
        for (index, object) in state.objects.iter().enumerate().rev() {
            let by_operation = by_operation.then(|| object.written_by(request)).flatten();
            let Some((id, depth)) = by_operation
                .map(|id| (id, whole))
                .or_else(|| object.on_path(&request.path))
            else {
                continue;
            };
            let mut deletes = object.delete.iter();
            all.push(Target {
                index,
                depth,
                is_deleted: depth == whole
                    && request.method == Method::Delete
                    && !object.is_switched_by(request)
                    || deletes.any(|delete| delete.matches(request).is_some()),
                is_known: object.ids.contains(&id),
                id,
            });
        }
        let depth = all.iter().map(|one| one.depth).max();
        all.retain(|one| Some(one.depth) == depth);
        all.order_by_key(|one| (!state.objects[one.index].is_alive(), !one.is_known));
        all
    }

    /// Whether a write to `id` can reach only this object, or another one with a name of the run.
    pub(super) async fn owns(&self, index: usize, id: &Parameters) -> bool {
        let object = self.object(index);
        let has_own_id = *id != object.parents;
        let is_named = match object.own_key() {
            Some(key) => id.get(key).is_some_and(|value| self.has_token(value)),
            None => !has_own_id && id.values().any(|value| self.has_token(value)),
        };
        if is_named || object.is_named_by(id) || object.has_lasting_id(id) {
            return true;
        }
        match object.stage {
            Stage::Rejected => false,
            Stage::Borrowed => !has_own_id && object.was_checked,
            Stage::Gone => object.ids.contains(id) && self.is_vacant(index, id).await,
            _ if !has_own_id && object.owner.is_some() => self.owns_parent(&object).await,
            _ if self.worker().proof.as_ref() == Some(&(index, id.clone())) => true,
            _ if !object.ids.contains(id) && !self.may_search_for(&object) => false,
            _ => self.verify_now(index, id).await,
        }
    }

    async fn verify_now(&self, index: usize, id: &Parameters) -> bool {
        let had_seen = self.object(index).history.has_seen();
        match self.read(index, id).await {
            Lookup::Found(_) => self.worker().proof.as_ref() == Some(&(index, id.clone())),
            // The read has worked before, so its miss shows that nobody else's object is there.
            Lookup::Missing if had_seen => self.object(index).ids.contains(id),
            _ => {
                (!had_seen || self.object(index).read.is_none())
                    && self.verify_without_read(index, id).await
            }
        }
    }

    /// Whether `id` is the object's, for a resource whose read is missing or does not work.
    pub(super) async fn verify_without_read(&self, index: usize, id: &Parameters) -> bool {
        let object = self.object(index);
        let has_id = |found: &serde_json::Value| {
            let mut own = id
                .iter()
                .filter(|(name, _)| !object.parents.contains_key(*name));
            own.all(|(name, value)| object.has_key(found, name, value))
        };
        if object.list.is_some() {
            // Like a read, a list is proof until the next request.
            self.allow_reuse();
            let found = self.look_in_list(index).await.found().filter(has_id);
            return found.is_some_and(|one| {
                object.history.deletion.is_none() || is_marked(&one, &object.marker)
            });
        }
        // Nothing can show the object now, so its id is trusted until its delete.
        let Some(creation) = object.creation.as_ref().filter(|one| one.is_success()) else {
            return false;
        };
        let is_binding = !object.references.is_empty() && has_id(&creation.sent);
        object.read.is_none()
            && object.history.deletion.is_none()
            && (is_binding || object.is_shown_by(&creation.body) && has_id(&creation.body))
    }

    async fn is_vacant(&self, index: usize, id: &Parameters) -> bool {
        self.object(index).history.has_seen()
            && matches!(self.read(index, id).await, Lookup::Missing)
    }

    async fn owns_parent(&self, object: &Object) -> bool {
        let owner = object.owner.as_ref().and_then(|marker| self.latest(marker));
        let on_path =
            owner.and_then(|owner| Some((owner, self.object(owner).on_path(&object.created_at)?)));
        match on_path {
            Some((owner, (id, _))) => Box::pin(self.owns(owner, &id)).await,
            None => false,
        }
    }

    /// A worker does not spend requests on the objects of the others.
    fn may_search_for(&self, object: &Object) -> bool {
        let worker = self.worker();
        object.worker == worker.number || worker.number == 0
    }

    pub(super) fn has_token(&self, text: &str) -> bool {
        text.to_lowercase().contains(&self.token)
    }

    /// Whether the path has one of the run's names, or lies below an object that it created. This is no
    /// permission to write.
    pub fn is_own_path(&self, path: &str) -> bool {
        let is_on_path = |one: &Object| {
            matches!(one.stage, Stage::Created | Stage::Uncertain)
                && one
                    .on_path(path)
                    .is_some_and(|(id, _)| one.ids.contains(&id))
        };
        self.has_token(path) || self.state().objects.iter().any(is_on_path)
    }

    /// Adds a write to the history of its target.
    pub(super) fn note_write(&self, target: &Target, write: &Exchange) {
        let mut state = self.state();
        if target.is_deleted {
            state.sent_deletes.insert(target.index);
        }
        let object = &mut state.objects[target.index];

        if !target.is_deleted {
            object.note_rename(write);
        }
        // The target may be another object with a name of the run.
        if object.history.has_seen() && object.read.is_some() && !object.ids.contains(&target.id) {
            return;
        }
        if !target.is_deleted {
            return object.history.note_write(write, &object.marker);
        }
        if write.is_success() {
            object.history.note_deletion(write);
            // The server may delete what refers to it.
            let others = state.objects.iter_mut();
            for other in others.filter(|other| other.references.contains(&target.index)) {
                other.history.interrupt();
            }
        }
    }

    /// Notes which of the run's objects a request has read, if any.
    pub(super) fn recognise(&self, read: &Exchange) {
        let state = self.state();
        let mut addressed: Vec<_> = (state.objects.iter().enumerate().rev())
            .filter(|(_, object)| object.is_alive())
            .filter_map(|(index, object)| {
                let mut id = object.parents.clone();
                id.extend(object.read.as_ref()?.matches(&read.request)?);
                Some((index, id))
            })
            .collect();
        // Most reads have a known id, and are spared the search through all operations.
        let is_known = |(index, id): &(usize, Parameters)| state.objects[*index].ids.contains(id);
        if !addressed.iter().any(is_known) {
            addressed.retain(|(index, _)| {
                let mut routes = state.objects[*index].read.iter();
                !routes.any(|route| self.is_for_concrete_path(&read.request, &route.path))
            });
        }
        drop(state);
        for (index, id) in addressed {
            if self.interpret_read(index, &id, read).found().is_some() {
                break;
            }
        }
    }

    /// Decides whether the response to a read by `id` shows the object, and updates the object's history.
    pub(super) fn interpret_read(&self, index: usize, id: &Parameters, read: &Exchange) -> Lookup {
        let object = self.object(index);
        let is_known = object.ids.contains(id);
        let is_gone = object.is_gone_in(read);
        if is_gone || !has_content(read) {
            // Some servers hide what does not exist behind 403.
            if !(is_absence(read) || is_gone || read.status == 403 && is_known) {
                return Lookup::Unknown;
            }
            if object.ids.last() == Some(id) {
                let history = &mut self.state().objects[index].history;
                history.interrupt();
                history.note_read(true);
            }
            return Lookup::Missing;
        }
        let route = object.read.as_ref();
        let Some(found) = route.map_or(Some(&read.body), |route| route.unwrapped(&read.body))
        else {
            return if is_known {
                Lookup::Missing
            } else {
                Lookup::Unknown
            };
        };
        if object.is_read_by(id, found) {
            self.note_key_values(&object, found);
            self.remember(index, id, Some(found));
            self.worker().proof = Some((index, id.clone()));
        } else if !(is_known && object.history.is_remnant(found)) {
            return Lookup::Unknown;
        }
        self.state().objects[index].history.note_read(false);
        Lookup::Found(found.clone())
    }

    /// Records a proven id, and the response that has shown the object.
    pub(super) fn remember(
        &self,
        index: usize,
        id: &Parameters,
        found: Option<&serde_json::Value>,
    ) {
        self.learn_ids(id.values().cloned());
        let journaled = |one: &Object| (one.stage, one.ids.clone(), one.history.traits.clone());
        let has_changed = {
            let object = &mut self.state().objects[index];
            let before = journaled(object);
            object.ids.retain(|known| known != id);
            object.ids.push(id.clone());
            if matches!(object.stage, Stage::Uncertain | Stage::Rejected) {
                object.stage = Stage::Created;
            }
            if let Some(found) = found {
                object.see(found);
            }
            journaled(object) != before
        };
        if has_changed {
            self.update(index, |_| ());
        }
    }
}

impl Object {
    /// Whether a read has shown it under `id`, and no other object will ever have that.
    pub(super) fn has_lasting_id(&self, id: &Parameters) -> bool {
        let is_unique = |key: &str| {
            id.get(key).is_some_and(|value| {
                value.contains(&self.marker)
                    || self.history.traits.is_unique_id(value)
                    || *value == marks::uuid(&self.marker, key)
            })
        };
        self.stage == Stage::Created
            && self.read.is_some()
            && self.history.standing().is_some()
            && self.ids.last() == Some(id)
            && self.own_key().is_some_and(is_unique)
    }

    /// The id that the request has, if it is one of the operations that change such an object.
    fn written_by(&self, request: &HttpRequest) -> Option<Parameters> {
        self.writes.iter().find_map(|route| {
            let parameters = route.matches(request)?.into_iter();
            let mut id = self.id().clone();
            id.extend(parameters.filter(|(name, _)| !self.values.contains(name)));
            let is_specific = !self.own_attributes(route).is_empty()
                || id == *self.id() && (self.is_created_in_place() || self.is_named_in(request));
            is_specific.then_some(id)
        })
    }

    /// The id in the start of `path` that is the URL of such an object, and the number of its segments.
    fn on_path(&self, path: &str) -> Option<(Parameters, usize)> {
        let read = self
            .read
            .as_ref()
            .filter(|read| read.may_lead_to(path) && Template::new(&read.path).has_parameters())?;
        let segments: Vec<_> = path.trim_matches('/').split('/').collect();
        let (found, depth) = (1..=segments.len())
            .rev()
            .find_map(|depth| Some((read.matches_path(&segments[..depth].join("/"))?, depth)))?;
        let is_whole = read
            .attributes()
            .iter()
            .all(|name| found.contains_key(*name));
        let mut id = self.parents.clone();
        id.extend(found);
        let is_other = self.is_created_in_place() && id != self.parents && self.is_singleton();
        (is_whole && !is_other && self.stage != Stage::Borrowed).then_some((id, depth))
    }

    /// Whether a request to the collection has the object's marker or id in its body or query.
    fn is_named_in(&self, request: &HttpRequest) -> bool {
        let sent = form::fields(&request.body);
        let mut in_body = members(&sent);
        in_body.retain(|one| one.key().ends_with("id"));
        let in_body = in_body.iter().filter_map(|one| body::text(one.value));
        let mut values = in_body.chain(request.query.iter().map(|(_, value)| value.clone()));
        let is_own = |value: &String| {
            let mut own = self
                .id()
                .iter()
                .filter(|(name, _)| !self.parents.contains_key(*name));
            own.any(|(_, own)| own == value) || value.contains(&self.marker)
        };
        let replaces_all = request.method == Method::Put && sent.is_array();
        !replaces_all && (body::mentions(&sent, &self.marker) || values.any(|one| is_own(&one)))
    }
}
