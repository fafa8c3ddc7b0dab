//! Takes the parent of an element from a response, and prepares it to be written back. The mapping's `element` has two
//! pointers: `parent` leads from the response to the parent, and `at` from there to the collection.
//!
//! ```text
//! response       {"data": {"users": [{"name": "ann", "key": "****"}]}}    `parent` is `/data`, and `at` is `/users`
//! with_masks     {"users": [{"name": "ann", "key": "****"}]}
//! without_masks  {"users": [{"name": "ann"}]}
//! ```

use crate::declaration::{Element, Kind, Operation, dynamic};
use crate::exchange::{Accepted, Exchange, Reply};
use crate::failure::{Failure, UNUSABLE_RESPONSE};
use crate::resource::concurrency::shared_object;
use crate::resource::lookup::find;
use crate::resource::preserve::{masks, read_first};
use crate::resource::write::Write;
use crate::value::{decode_quietly, entries, pointer, projection};
use crate::wire::response::{parent_omits_collection, parse_quietly, unwrap};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Where the elements are: the operation that reads their parent, and the pointers into its response.
#[derive(Clone, Copy)]
pub(super) struct Collection {
    pub read: &'static Operation,
    pub element: &'static Element,
}

/// The parent as it was read for a write. Reads may lag, so it also gets the edits that this run has just made to it,
/// such as another resource's new element. Otherwise writing it back would undo them.
pub(super) struct Parent {
    pub collection: Collection,
    pub read: Accepted,
    pub with_masks: Json,
    /// What the write starts from, since a mask that is sent back would become the secret.
    pub without_masks: Json,
    /// Whether the read lacked edits of this run, which were then applied to it. Those values are as they were sent,
    /// and not as the server has stored them.
    pub was_stale: bool,
}

impl Parent {
    /// Builds the parent from the `reply` to its read, and records what others have changed in the resource's element.
    pub(super) fn from_reply(
        write: Write<'_>,
        collection: Collection,
        reply: Reply,
    ) -> Result<Self, Failure> {
        let read = successful_read(reply)?;
        let mut with_masks = collection.parent_in_read(write, &read)?;
        let was_stale = write
            .exchange
            .catch_up(&shared_object::recent_edits(write), &mut with_masks);
        let stored = decode_own_element(write, collection, &with_masks)?;
        if !stored.is_null() {
            read_first::note_changes_of_others(write, &stored);
        }
        let masks = masks::of_read(write, &stored);
        let mut without_masks = masks.strip(&with_masks);
        // A key such as `*` in `["*", "a"]` looks like a mask, so a list of keys is put back as it was read.
        if collection.is_list_of_keys()
            && let Some(keys) = with_masks.pointer(&collection.pointer())
        {
            without_masks.insert(&collection.pointer(), keys.clone());
        }
        Ok(Self {
            collection,
            read,
            with_masks,
            without_masks,
            was_stale,
        })
    }
}

fn successful_read(reply: Reply) -> Result<Accepted, Failure> {
    match reply {
        Reply::Gone(failure) => Err(failure.advise(
            "The parent object does not exist. Nothing was changed. Create it first, or correct the arguments that \
             refer to it.",
        )),
        reply => reply.accepted().map_err(|failure| {
            failure.and("The provider must read the parent object before updating it. Nothing was changed.")
        }),
    }
}

/// The element that this resource manages, or null. Also hides the secrets of all elements from logs and errors.
fn decode_own_element(
    write: Write<'_>,
    collection: Collection,
    parent: &Json,
) -> Result<Value, Failure> {
    let attributes = write.resource.declaration.attributes;
    let key = find::criteria(attributes, collection.read, write.arguments)?;
    let mut own_element = Value::Null;
    // A secret is hidden in both spellings: as the API has it, and as an expression converts it.
    for raw in collection.elements(parent) {
        write
            .exchange
            .mask_secrets_of(&decode_quietly(&Kind::Object(attributes), raw));
        let element = converted(write.exchange, raw);
        let decoded = decode_quietly(&Kind::Object(attributes), &element);
        write.exchange.mask_secrets_of(&decoded);
        if key.iter().all(|part| part.is_in(&element)) {
            own_element = decoded;
        }
    }
    Ok(own_element)
}

/// An element after the mapping's expressions, so that its key can be compared with the configured one. If they fail,
/// as they may on a sibling of another shape, the element stays as it is.
pub(super) fn converted(exchange: &Exchange<'_>, element: &Json) -> Json {
    let converted = exchange.after_hooks(element).ok().flatten();
    converted.unwrap_or_else(|| element.clone())
}

impl Collection {
    /// The JSON pointer from the parent to the collection. Empty if the parent is the collection.
    pub(super) fn pointer(self) -> String {
        pointer::of(self.element.at)
    }

    /// As `["a", "b"]`.
    pub(super) fn is_list_of_keys(self) -> bool {
        entries::bare_key(self.read).is_some()
    }

    /// As `{"a": {…}, "b": {…}}`.
    pub(super) fn is_map(self) -> bool {
        self.read.entries.is_some() && !self.is_list_of_keys()
    }

    /// The elements of the list, or the values of the map.
    pub(super) fn elements(self, parent: &Json) -> Vec<&Json> {
        match parent.pointer(&self.pointer()) {
            Some(Json::Array(elements)) => elements.iter().collect(),
            Some(Json::Object(entries)) => entries.values().collect(),
            _ => Vec::new(),
        }
    }

    /// Gives `parent`, as it was read, the values that a request takes elsewhere: `policy_id` for `policy: {id}`.
    pub(super) fn place_moved_values(self, parent: &mut Json) {
        let read = parent.clone();
        for pointers in self.element.moved {
            let attribute = dynamic("").read_and_sent_at(pointers);
            if let Some(value) = projection::read(&attribute, &read).filter(|json| !json.is_null())
            {
                let value = projection::written(&attribute, value.into_owned());
                parent.insert(&pointer::in_request(&attribute), value);
            }
        }
    }

    /// The names of the top-level properties of `parent` that do not lead to the collection.
    pub(super) fn other_properties(self, parent: &Json) -> Vec<String> {
        let place = self.pointer();
        if place.is_empty() {
            return Vec::new();
        }
        let collection_property = pointer::unescape(place.split('/').nth(1).unwrap_or_default());
        let names = parent
            .as_object()
            .into_iter()
            .flat_map(|properties| properties.keys());
        names
            .filter(|name| **name != collection_property)
            .cloned()
            .collect()
    }

    /// The parent in the response to its read. Fails unless that is a JSON object.
    pub(super) fn parent_in_read(
        self,
        write: Write<'_>,
        accepted: &Accepted,
    ) -> Result<Json, Failure> {
        let body =
            write
                .exchange
                .json(self.read, accepted, write.resource.declaration.attributes)?;
        // A 200 such as `{"message": "busy"}` must not be written back as an empty parent. So a body without the
        // collection must at least look like a parent that has no elements.
        // The read's `unwraps` is the path to the collection.
        if let Some(body) = &body
            && unwrap(body, self.read.unwraps).is_none()
            && (write.exchange.is_wrongly_blank(self.read, body)
                || !parent_omits_collection(self.read, body))
        {
            let failure = write
                .exchange
                .error_in_success(accepted, "the parent object");
            return Err(failure.and("Nothing was changed."));
        }
        if let Some(body) = &body {
            let collection = unwrap(body, self.read.unwraps);
            let is_empty = collection
                .and_then(Json::as_array)
                .is_some_and(<[Json]>::is_empty);
            write.exchange.note_envelope(self.read, body, is_empty);
        }
        match body.and_then(|body| self.take_parent(body)) {
            Some(parent @ Json::Object(_)) => Ok(parent),
            _ => Err(Failure::new(format!(
                "{} returned no parent object to update. Nothing was changed. Report this to \
                 the provider's maintainer.",
                accepted.call
            ))
            .introduced_by(UNUSABLE_RESPONSE)),
        }
    }

    /// The parent in the response to a write, if that has the collection.
    pub(super) fn parent_after_write(self, accepted: &Accepted) -> Option<Json> {
        let parent =
            self.take_parent(parse_quietly(&accepted.response.body).unwrap_or_default())?;
        parent.pointer(&self.pointer())?;
        Some(parent)
    }

    fn take_parent(self, mut body: Json) -> Option<Json> {
        body.pointer_mut(&pointer::of(self.element.parent))
            .map(std::mem::take)
    }
}
