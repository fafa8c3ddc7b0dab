//! Chooses the operations of a locked resource. Each stays as the lock has it, unless the API has removed it, the mapping
//! had chosen it, or it would do harm.
//!
//! ```text
//!           locked             inferred              restored
//! update    PUT /teams/{id}    PATCH /teams/{id}     PUT, or PATCH if the API has removed the PUT
//! update    (none)             PATCH /teams/{id}     PATCH
//! delete    (none)             DELETE /teams/{id}    (none): a destroy must not start to delete objects
//! ```
//!
//! A proposal refers to each operation by its index in the document. An operation that the mapping had chosen is not
//! restored here: the mapping's entry is applied later, and removing its line must undo the choice.

use super::{LockedResource, have_same_operations, reasons};
use crate::infer::{self, Proposal, safety};
use crate::lower::locked::entry::Digests;
use crate::lower::locked::entry::Line;
use crate::mapping::ResourceMapping;
use crate::mapping::keys::ResourceKey;
use crate::model::{Fact, Operation, Topic};
use crate::openapi::Api;
use tfsdk_conventions::Template;

/// The proposal with the locked operations. `inferred` is `None` if inference no longer proposes the resource.
///
/// `None` leaves inference's result as it is: it has those operations already, no create remains, or the resource would
/// do harm and the mapping does not confirm it.
pub(super) fn proposal(
    locked: LockedResource<'_>,
    inferred: Option<&Proposal>,
) -> Option<Proposal> {
    let (api, blank) = (locked.context.api, Proposal::default());
    let is_inferred = inferred.is_some();
    let inferred = inferred.unwrap_or(&blank);

    let mut restored = locked.with_operations(inferred)?;
    // If a resource writes a whole list with `PUT /tags`, its locked read is `GET /tags`. Inference may have made that
    // operation the `list` instead, which the locked resource does not have.
    let has_other_read = is_inferred && restored.read != inferred.read;
    let is_read_also_list = restored.list == restored.read;
    if has_other_read && is_read_also_list && locked.resource.operations.list.is_none() {
        restored.list = None;
    }
    reasons::restore(locked, &mut restored, inferred);
    // A proposal that only the lock has starts blank, and needs a name.
    if !is_inferred {
        locked.name.clone_into(&mut restored.name);
        restored.noun = infer::noun(api, &restored);
    } else if have_same_operations(&restored, inferred) && restored.reasons == inferred.reasons {
        return None;
    }
    // `at` is the path by which a mapping entry finds the resource.
    if !locked.resource.at.is_empty() {
        restored.at.clone_from(&locked.resource.at);
    }

    let restored = without_harmful_writes(api, restored, inferred);
    let is_harmful = restored.doubts.iter().any(|doubt| doubt.is(Fact::Harmful));
    // An entry in the mapping shows that the author wants the resource despite the doubt.
    let is_confirmed = locked.context.mapping.resources.contains_key(locked.name);
    (!is_harmful || is_confirmed).then_some(restored)
}

impl LockedResource<'_> {
    /// `inferred` with each locked operation that can stay. `None` if that has no create.
    fn with_operations(self, inferred: &Proposal) -> Option<Proposal> {
        let locked = &self.resource.operations;
        let create = self.locked_operation(Topic::CREATE, Some(&locked.create), inferred.create);
        let update = self.locked_operation(Topic::UPDATE, locked.update.as_ref(), inferred.update);
        let delete = self.locked_operation(Topic::DELETE, locked.delete.as_ref(), inferred.delete);

        let mut restored = inferred.clone();
        restored.create = Some(create.or(inferred.create)?);
        self.restore_read(&mut restored);
        restored.update = update.or(inferred.update);
        if delete.is_some() || self.stays_without_delete() {
            restored.delete = delete;
        }
        if restored.list.is_none() {
            restored.list = self.locked_operation(Topic::LIST, locked.list.as_ref(), None);
        }
        Some(restored)
    }

    /// Restores the read. A locked read that selects its object `among` the elements of a list is the proposal's
    /// `list`, unless it has the resource's own path.
    fn restore_read(self, restored: &mut Proposal) {
        let Some(read) = &self.resource.operations.read else {
            return;
        };
        let searches_list = !read.among.is_empty();
        if !searches_list {
            restored.read = self
                .locked_operation(Topic::READ, Some(read), restored.read)
                .or(restored.read);
            return;
        }
        // If the mapping made the list the read, no reason about the read says so. But the lock has a digest of each
        // key that the mapping's entry had, such as `read`.
        if Digests::recorded(&self.resource.reasons).has(ResourceKey::Read) {
            return;
        }
        let Some(list) = self.locked_operation(Topic::READ, Some(read), restored.list) else {
            return;
        };
        // The list is at the resource's own path, as `GET /beds/{bed}` is beside `POST /beds/{bed}`.
        let is_only_locked = restored.read.is_none() && restored.list.is_none();
        let has_own_path = is_only_locked && Template::new(&read.path).ends_in_parameter();
        if restored.read == Some(list) || has_own_path {
            restored.read = Some(list);
        } else {
            (restored.read, restored.list) = (None, Some(list));
        }
    }

    /// The index of the locked `call` in the document, unless the API has removed it or the mapping had chosen it. If
    /// several operations match, the `inferred` one decides.
    fn locked_operation(
        self,
        topic: Topic,
        call: Option<&Operation>,
        inferred: Option<usize>,
    ) -> Option<usize> {
        let call = call?;
        let mut reasons = self.resource.reasons.iter();
        if reasons.any(|reason| reason.is_about(topic) && reason.is_mapped()) {
            return None;
        }
        match inferred {
            Some(index) if self.index.all(call).contains(&index) => Some(index),
            _ => self.index.find(call),
        }
    }

    /// Whether the API had no delete for the locked resource, and the mapping does not ask for one.
    fn stays_without_delete(self) -> bool {
        let is_its_entry = |name: &String, entry: &ResourceMapping| {
            name == self.name
                || entry
                    .at
                    .as_ref()
                    .is_some_and(|at| at.value == self.resource.at)
        };
        let entries = self.context.mapping.resources.iter();
        let is_mapped = entries
            .filter(|(name, entry)| is_its_entry(name, entry))
            .any(|(_, entry)| entry.on_destroy.is_some() || entry.delete.is_some());
        let recorded_keys = Digests::recorded(&self.resource.reasons);
        // If `skip` or `ignore` removed the delete, the API had one, and removing that line must bring it back.
        let was_excluded_by_mapping =
            recorded_keys.has(ResourceKey::Skip) || recorded_keys.has(Line::IgnoredDelete);
        Fact::NoDelete.is_among(&self.resource.reasons) && !is_mapped && !was_excluded_by_mapping
    }
}

/// Screens the proposal with `infer::safety`, as inference screens its own. A locked update or delete that would do harm
/// gives way to the inferred one.
fn without_harmful_writes(api: &Api, mut restored: Proposal, inferred: &Proposal) -> Proposal {
    let (update, delete) = (restored.update, restored.delete);
    safety::screen(api, std::slice::from_mut(&mut restored));
    // The screen has removed harmful operations. The inferred ones can replace them only if they belong to the same
    // create.
    if restored.create == inferred.create {
        if update.is_some() && restored.update.is_none() {
            restored.update = inferred.update;
            take_reasons(&mut restored, inferred, Topic::UPDATE);
        }
        if delete.is_some() && restored.delete.is_none() {
            restored.delete = inferred.delete;
            take_reasons(&mut restored, inferred, Topic::DELETE);
        }
    }
    // If the harmful writes were the only operations that differed, the inferred proposal returns with all its reasons.
    let has_replaced_write = (restored.update, restored.delete) != (update, delete);
    if has_replaced_write && have_same_operations(&restored, inferred) {
        return inferred.clone();
    }
    restored
}

fn take_reasons(restored: &mut Proposal, inferred: &Proposal, topic: Topic) {
    Topic::retract(&[topic], &mut restored.reasons);
    let about_topic = inferred
        .reasons
        .iter()
        .filter(|reason| reason.is_about(topic));
    restored.reasons.extend(about_topic.cloned());
}
