//! Runs `Resource::import_state` for `ImportResourceState`, and checks the initial state that it returns.

use super::create::Applied;
use super::faults::BUG;
use super::{Target, deferral, guard, identity, stored, tree};
use crate::resource::{ImportRequest, ImportResponse, Imported};
use crate::{Diagnostics, PrivateState, Value};

pub(crate) struct Import {
    pub(crate) object: Applied,
    /// Other objects imported with it. Empty if the requested object was not imported.
    pub(crate) further: Vec<Imported>,
}

/// Imports. Terraform reads the objects next, so their states need only what identifies them.
///
/// `given` is the identity that the practitioner wrote; the import is by `id` without one.
pub(crate) async fn import(target: Target<'_>, id: &str, given: Option<&Value>) -> Import {
    if let Some(given) = given {
        let faults = identity::check_import(&target, given);
        if faults.has_errors() {
            return without_object(faults).into_import();
        }
    }
    let mut response = ImportResponse {
        state: tree::empty_object(target.members()),
        identity: given.cloned().unwrap_or_default(),
        ..ImportResponse::default()
    };
    let request = ImportRequest {
        context: target.context,
        id,
        identity: given,
    };
    let work = target.resource.import_state(request, &mut response);
    if let Err(panic) = guard::run(target.type_name, "importing the object", work).await {
        response.diagnostics.extend(panic);
    }
    let ImportResponse {
        state,
        private,
        identity: returned,
        further,
        deferred,
        mut diagnostics,
    } = response;
    let context = target.context;
    let deferred = deferral::checked(target.type_name, context, deferred, &mut diagnostics);
    if deferred.is_some() {
        return Applied {
            deferred,
            ..without_object(diagnostics)
        }
        .into_import();
    }
    let asked = given.map_or_else(|| format!("{id:?}"), Value::describe);
    let started = Imported {
        type_name: target.type_name.to_owned(),
        state,
        private,
        identity: returned,
    };
    let object = check_imported(&target, started, &asked, diagnostics);
    let further = match object.state.is_null() {
        true => Vec::new(),
        false => further,
    };
    Import { object, further }
}

/// Checks the initial state and identity of one imported object. `target` is the object's resource type, and `asked` is
/// the import ID or identity, for messages.
pub(crate) fn check_imported(
    target: &Target<'_>,
    object: Imported,
    asked: &str,
    mut diagnostics: Diagnostics,
) -> Applied {
    let state = stored::storable(target.members(), object.state);
    if !diagnostics.has_errors() {
        diagnostics.extend(stored::check_known(target, &state));
        let is_empty = state == tree::empty_object(target.members()) && object.private.is_empty();
        if state.is_null() || is_empty {
            diagnostics.error(
                "The provider imported nothing",
                format!(
                    "{}: the import of {asked} set no attribute that identifies the object. {BUG}",
                    target.type_name,
                ),
            );
        }
    }
    let identity = identity::for_import(target, object.identity, &state, &mut diagnostics);
    if diagnostics.has_errors() {
        return without_object(diagnostics);
    }
    Applied {
        state,
        private: object.private,
        identity,
        deferred: None,
        diagnostics,
    }
}

/// Adds the schema's missing attributes to a partial state, as null or empty.
pub(crate) fn fill_missing(target: &Target<'_>, state: Value) -> Value {
    let mut whole = tree::empty_object(target.members());
    match (whole.as_object_mut(), state) {
        (Some(members), Value::Object(set)) => {
            members.extend(set);
            whole
        }
        (_, state) => state,
    }
}

impl Applied {
    fn into_import(self) -> Import {
        Import {
            object: self,
            further: Vec::new(),
        }
    }
}

/// A result without an object.
fn without_object(diagnostics: Diagnostics) -> Applied {
    Applied {
        state: Value::Null,
        private: PrivateState::new(),
        identity: Value::Null,
        deferred: None,
        diagnostics,
    }
}
