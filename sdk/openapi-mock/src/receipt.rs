//! Puts the id of a new object into a create's response that is not the object: `{"entity_id": 7}`, or a link.

use crate::codec;
use crate::request::Request;
use crate::schema::{Schema, members};
use crate::store::Entry;
use crate::words::{self, among, fold};
use serde_json::json;

/// The ids of the request itself, and of the work that it starts.
const OTHER_IDS: &str = "requestid traceid correlationid jobid taskid operationid";
const LINKS: &str = "uri href self selfurl selflink location";

/// `path` is where the object can be read.
pub fn add(request: &Request, entry: &mut Entry, object: &Schema, path: &str) {
    let Some(id) = entry.id.clone() else {
        return;
    };
    let returned = request.document.payload(request.route);
    let mut names = returned.names();
    if names
        .iter()
        .any(|name| codec::text(&entry.value[name]) == entry.id)
    {
        return;
    }
    let sent = request.document.schema(request.body_schema);
    names.retain(|name| entry.value[name].is_null() && !sent.has(name));
    let is_id = |name: &&&str| {
        fold(name).ends_with("id") && !among(name, OTHER_IDS) && !object.has(name)
            || among(name, words::IDS)
    };
    let mut ids = Vec::from_iter(names.iter().filter(is_id));
    if ids.len() > 1 {
        // The response may spell the object's `userId` as `user_id`.
        ids.retain(|name| {
            members(&entry.value)
                .any(|(own, value)| fold(own) == fold(name) && codec::text(value) == entry.id)
        });
    }
    if let [name] = ids[..] {
        entry.value[name] = codec::typed(&returned.property(name), json!(id));
    }
    for name in names {
        if among(name, LINKS) && returned.property(name).kind() == "string" {
            entry.value[name] = json!(request.url(path));
        }
    }
}
