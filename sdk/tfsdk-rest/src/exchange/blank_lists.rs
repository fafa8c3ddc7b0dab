//! Decides whether `{}` may be the empty list in which a read looks for its object. Servers that omit every empty value return
//! that, but so does a broken gateway. Earlier responses, which the private state remembers, may show which it is.
//!
//! | An earlier response | `{}` is |
//! | --- | --- |
//! | `{"boxes": [{…}], "total": 1}` | An empty list |
//! | `{"boxes": [], "total": 0}`, or one with `"next": null`, `"status": "ok"` or a parent's `"id"` | An error |

use super::Exchange;
use crate::declaration::{Operation, Safeguard};
use crate::private_state::Private;
use crate::wire::response::has_lasting_property;
use tfsdk::value::json::Json;

impl Exchange<'_> {
    /// Notes what `response` shows, whose list `is_empty` or not.
    pub(crate) fn note_envelope(&self, list: &Operation, response: &Json, is_empty: bool) {
        let Some(private) = self.private_if_read_searches(list) else {
            return;
        };
        let has_properties = response.as_object().is_some() && !is_blank(response);
        if (is_empty && has_properties) || has_lasting_property(list, response) {
            private.get().has_lasting_envelope = true;
        }
    }

    /// Whether `response` is `{}`, and this server's empty `list` is not.
    pub(crate) fn is_wrongly_blank(&self, list: &Operation, response: &Json) -> bool {
        let private = self.private_if_read_searches(list);
        is_blank(response)
            && self.has(Safeguard::Absence)
            && private.is_some_and(|private| private.get().has_lasting_envelope)
    }

    fn private_if_read_searches(&self, list: &Operation) -> Option<&Private> {
        let (binding, private) = self.object.as_ref()?;
        let read = binding.read.as_ref()?;
        let searches = binding.element.is_some() || !read.among.is_empty();
        let is_same_list = read.path == list.path && read.unwraps == list.unwraps;
        (searches && is_same_list && !list.unwraps.is_empty()).then_some(private)
    }
}

fn is_blank(response: &Json) -> bool {
    response
        .as_object()
        .is_some_and(|members| members.is_empty())
}
