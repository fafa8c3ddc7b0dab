//! Looks for the object of a create that returned an error: a server may fail halfway, and keep it. The journal has such
//! an object until then.

use super::{Lookup, Object, Server, Stage};
use crate::body::mentions;
use crate::marks::has_mark;

impl Server {
    /// The indexes of the rejected creates for whose objects nothing has looked yet.
    pub fn unverified_rejections(&self) -> Vec<usize> {
        let state = self.state();
        (0..state.objects.len())
            .filter(|index| state.objects[*index].may_remain)
            .collect()
    }

    /// Whether a rejected create has left an object. If so, it is deleted or reported like any other.
    pub async fn has_left_object(&self, index: usize) -> bool {
        let object = self.object(index);
        if !object.may_remain {
            return false;
        }
        let is_marked = object.name.is_some()
            || object
                .creation
                .iter()
                .any(|creation| has_mark(&creation.sent, &object.marker));
        let stage = if self.has_namesake(index) {
            object.stage
        } else if is_marked {
            let is_found = matches!(self.look_up(index).await, Lookup::Found(_));
            if is_found || self.object(index).history.was_listed || self.is_name_taken(&object) {
                Stage::Created
            } else {
                object.stage
            }
        } else if self.has_new_lookalike(&object).await {
            Stage::Uncertain
        } else {
            object.stage
        };
        // A stopped run has sent no read, so its cleanup looks again.
        let is_postponed = self.stopped().is_some() && !self.worker().is_cleaning;
        self.update(index, |object| {
            object.stage = stage;
            object.may_remain = is_postponed;
        });
        self.object(index).is_alive()
    }

    /// Whether the server says that its unique name exists, which only an earlier attempt can have stored.
    fn is_name_taken(&self, object: &Object) -> bool {
        let is_conflict = |attempt: &Object| {
            attempt.creation.iter().any(|error| {
                let is_about_name =
                    mentions(&error.body, &object.marker) || mentions(&error.body, "name");
                is_about_name && (error.status == 409 || mentions(&error.body, "already exists"))
            })
        };
        let is_earlier = |other: &Object| {
            other.stage == Stage::Rejected && other.name == object.name && !is_conflict(other)
        };
        object.name.is_some() && is_conflict(object) && self.state().objects.iter().any(is_earlier)
    }

    /// Whether another attempt has created an object with the same marker.
    fn has_namesake(&self, index: usize) -> bool {
        let marker = self.object(index).marker;
        self.remaining()
            .into_iter()
            .any(|other| other != index && self.state().objects[other].marker == marker)
    }

    /// Whether the list has gained an element with the values of a create that had no place for the marker.
    async fn has_new_lookalike(&self, object: &Object) -> bool {
        if !object
            .existing_objects
            .as_ref()
            .is_some_and(|all| all.is_complete)
        {
            return false;
        }
        let (listed, _) = self.list(object).await.unwrap_or_default();
        listed
            .iter()
            .any(|element| object.is_new(element) && object.has_sent_values(element))
    }
}
