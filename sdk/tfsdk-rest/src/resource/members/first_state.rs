//! Gives a state to an element that the server has and the prior state lacks. Comparing the plan with that state then
//! shows which members are still to be sent. No IO.
//!
//! | Member | Plan | Server | State |
//! | --- | --- | --- | --- |
//! | `size` | 2 | 1 | 1 |
//! | `zone`, not configured | null | `"x"` | null, so that no request clears it |
//! | `label` | `"Web"` | `"web"` | `"Web"`, since that is only another spelling |
//! | `token` | `"s3"` | `"****"` | `"s3"` if the parent's create has sent it, and otherwise null |

use super::list::List;
use crate::convergence::{is_respelled, is_unread};
use crate::declaration::{Attribute, Kind, Sent};
use crate::value::{member, put};
use tfsdk::Value;

impl List {
    /// The state of the `stored` element, with its key in the `planned` spelling.
    pub(super) fn first_state(
        &self,
        planned: &Value,
        stored: &Value,
        was_in_create: bool,
    ) -> Value {
        let mut state = as_configured(self.members(), planned, stored, was_in_create);
        put(
            &mut state,
            self.key.name,
            member(planned, self.key.name).clone(),
        );
        state
    }
}

fn as_configured(
    members: &[Attribute],
    planned: &Value,
    stored: &Value,
    was_in_create: bool,
) -> Value {
    let in_schema = members.iter().filter(|attribute| attribute.is_shown());
    Value::object(in_schema.map(|attribute| {
        let [planned, stored] = [planned, stored].map(|object| member(object, attribute.name));
        let is_hidden = !attribute.returned || is_unread(attribute, stored, planned);
        let was_sent = was_in_create && attribute.sent != Sent::OnUpdate;
        let value = match (attribute.kind, planned, stored) {
            (_, Value::Unknown(_), _) => stored.clone(),
            (_, Value::Null, _) => Value::Null,
            _ if is_hidden && was_sent => planned.clone(),
            // Null differs from the plan, so the value is still to be sent.
            _ if is_hidden => Value::Null,
            (Kind::Object(inner), _, Value::Object(_)) => {
                as_configured(inner, planned, stored, was_in_create)
            }
            _ if is_respelled(planned, stored) && !attribute.is_strict() => planned.clone(),
            _ => stored.clone(),
        };
        (attribute.name, value)
    }))
}
