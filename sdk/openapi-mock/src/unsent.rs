//! Completes the fields that a create could have sent and did not. An invented value there would look like drift, and an
//! update could be refused for repeating it.

use crate::sample::Sampler;
use crate::schema::Schema;
use crate::words::{self, among, fold};
use serde_json::{Value, json};

/// Whether responses expand a reference that requests take as a scalar, and may lack it.
pub fn is_reference(object: &Schema, request: &Schema, name: &str) -> bool {
    let sent = request.property(name);
    object.property(name).kind() == "object"
        && matches!(sent.kind(), "string" | "integer")
        && !sent.flag("readOnly")
        && (sent.admits(&Value::Null) || !object.requires(name))
}

/// Whether a field is a string that may be empty, and no key.
pub fn is_free_text(object: &Schema, request: &Schema, name: &str) -> bool {
    let is_free = |owner: &Schema| {
        let schema = owner.property(name);
        let limits = ["const", "default", "enum", "format", "minLength", "pattern"];
        schema.kind() == "string"
            && !schema.flag("readOnly")
            && limits.iter().all(|keyword| schema.get(keyword).is_null())
    };
    let is_key = fold(name).ends_with("id") || among(name, words::NAMES);
    !is_key && !words::is_status(name) && is_free(object) && is_free(request)
}

/// Leaves the required strings that an update has removed empty.
pub fn clear_text(object: &Schema, request: &Schema, stored: &mut Value) {
    let Some(fields) = stored.as_object_mut() else {
        return;
    };
    for name in object.names() {
        if !fields.contains_key(name)
            && object.requires(name)
            && !object.property(name).admits(&Value::Null)
            && is_free_text(object, request, name)
        {
            fields.insert(name.to_owned(), json!(""));
        }
    }
}

/// Makes a generated value valid for the schema that requests have for it.
pub fn conform(value: &mut Value, request: &Schema, name: &str, sampler: &mut Sampler) {
    if let Value::Object(members) = value {
        for (name, member) in members {
            conform(member, &request.property(name), name, sampler);
        }
    } else if value.is_string() && request.admits(&json!("")) && request.get("pattern").is_string()
    {
        *value = sampler.value(request, name);
    }
}
