//! Adds the arguments that only the delete request's body has, for a resource that Speakeasy's extensions define.

use crate::infer;
use crate::lower::attribute::scope::Updatable;
use crate::lower::attribute::{extensions, object};
use crate::lower::context::Subject;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, Body, Handling, Presence, Resource, Returned, Sent};
use crate::openapi::Operation;

/// Adds the arguments, and makes the delete send its body from the state.
pub fn add(subject: Subject<'_>, delete: Option<&Operation>, resource: &mut Resource) {
    let api = subject.context.api;
    let body = delete
        .filter(|delete| extensions::is_speakeasy_entity(api, delete))
        .and_then(|delete| delete.body()?.schema.as_ref());
    let (Some(body), Some(call)) = (body, &mut resource.operations.delete) else {
        return;
    };
    if call.body != Body::ByMethod {
        return;
    }
    let schema = infer::flat(api, body);
    // Also given as the update's schema, so that no argument forces replacement.
    let shapes = Shapes {
        create: Some(schema.clone()),
        update: Some(schema),
        ..Shapes::default()
    };
    let arguments = object::lower(api, &shapes, &subject.scope(body, Updatable::Yes));
    let mut sent = Vec::new();
    for (name, argument) in &arguments {
        let is_same = |one: &Attribute| one.request_property() == argument.request_property();
        if let Some((known, _)) = resource.attributes.iter().find(|(_, one)| is_same(one)) {
            sent.push(known.clone());
        } else if argument.presence != Presence::Constant
            && !argument.inline
            && !resource.attributes.contains_key(name)
        {
            let reason = infer::reason("presence.delete_only", "only the delete request has it");
            let argument = Attribute {
                sent: Sent::Never,
                returned: Returned::Never,
                conversions: None,
                handling: Handling::default(),
                reasons: vec![reason].into(),
                ..argument.clone()
            };
            resource.attributes.insert(name.clone(), argument);
            sent.push(name.clone());
        }
    }
    if !sent.is_empty() {
        call.body = Body::Only(sent);
    }
}
