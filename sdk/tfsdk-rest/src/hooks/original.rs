//! Finds an object in the response that had it before the `from` of its read operation. No IO.

use super::transforms::{Direction, Role, Transforms};
use super::{Json, Owner};
use crate::value::pointer;
use crate::wire::response::unwrap;
use tfsdk_conventions::id;

/// How deep an object may be in the envelope of a request or a response.
const ENVELOPE_DEPTH: usize = 2;

/// An object before all expressions.
#[derive(Debug)]
pub(crate) struct Original {
    pub json: Json,
    /// Its response, without the other objects of a list, and its pointer there. `None` if no expression takes the response.
    frame: Option<(Json, String)>,
}

impl Original {
    /// The original of `object`, from the first of `responses` that has it.
    pub(crate) fn of(object: &Json, mut responses: impl Iterator<Item = Json>) -> Self {
        let found = responses.find_map(|response| {
            let (response, place) = in_list(&response, object).or_else(|| {
                let [place, _] =
                    object_places([&response, object]).filter(|[_, inner]| inner.is_empty())?;
                Some((response.clone(), place))
            })?;
            Some(Self {
                json: response.pointer(&place)?.clone(),
                frame: Some((response, place)),
            })
        });
        found.unwrap_or_else(|| Self {
            json: object.clone(),
            frame: None,
        })
    }
}

impl Transforms<'_> {
    /// `json`, in the place of `original`, after the `from` of the read operation.
    pub(super) fn after_read_operation(self, original: &Original, json: Json) -> Option<Json> {
        let (Owner::Resource(resource), Some((response, place))) = (self.owner, &original.frame)
        else {
            return Some(json);
        };
        let from = self.of_operation(Role::Read, Direction::From)?;
        let response = from
            .apply(&replaced(response, place, json)?, self.variables())
            .ok()?;
        match unwrap(&response, resource.binding.read.as_ref()?.unwraps)? {
            Json::Array(objects) => objects.first().cloned(),
            object => Some(object.clone()),
        }
    }
}

/// `response` with only the element of its list that has the key of `object`, and the pointer of that.
fn in_list(response: &Json, object: &Json) -> Option<(Json, String)> {
    let mut names = id::KEYS.iter().chain(id::DISPLAYED);
    let (name, key) = names.find_map(|name| Some((*name, object.get(name)?)))?;
    let is_object = |json: &Json| json.get(name) == Some(key);
    let parts = outer_parts(response);
    if parts.iter().any(|(_, part)| is_object(part)) {
        return None;
    }
    parts.into_iter().find_map(|(place, part)| {
        let element = part.as_array()?.iter().find(|element| is_object(element))?;
        let narrowed = replaced(response, &place, Json::Array(vec![element.clone()]))?;
        Some((narrowed, place + "/0"))
    })
}

/// The pointers of the object in a read and in a body: the outermost ones with the most properties in common.
pub(super) fn object_places([read, body]: [&Json; 2]) -> Option<[String; 2]> {
    let candidates = outer_parts(read);
    outer_parts(body).into_iter().find_map(|(in_body, sent)| {
        let properties = sent.as_object()?;
        let shared = |stored: &Json| {
            properties
                .keys()
                .filter(|name| stored.get(name).is_some())
                .count()
        };
        let (in_read, stored) = candidates
            .iter()
            .rev()
            .max_by_key(|(_, stored)| shared(stored))?;
        (shared(stored) > 0).then(|| [in_read.clone(), in_body])
    })
}

/// The values of an envelope with their pointers, the outermost first.
fn outer_parts(json: &Json) -> Vec<(String, &Json)> {
    let (mut found, mut start) = (vec![(String::new(), json)], 0_usize);
    for _ in 0..ENVELOPE_DEPTH {
        let level = found[start..].to_vec();
        start = found.len();
        for (place, object) in level {
            let properties = object.as_object().into_iter().flatten();
            found.extend(
                properties
                    .map(|(name, value)| (format!("{place}/{}", pointer::escape(name)), value)),
            );
        }
    }
    found
}

pub(super) fn replaced(json: &Json, place: &str, value: Json) -> Option<Json> {
    let mut json = json.clone();
    *json.pointer_mut(place)? = value;
    Some(json)
}
