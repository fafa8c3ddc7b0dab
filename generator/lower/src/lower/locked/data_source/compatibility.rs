//! Decides whether a data source with the inferred requests serves every configuration of the locked one. If
//! not, the caller keeps the locked requests while they work.
//!
//! | It does not if | Example |
//! | --- | --- |
//! | It reads other objects | `GET /teams` has become `GET /orgs/{org}/teams` |
//! | It reads another part of the response | `meta` in place of `data`, which still has the attributes |
//! | It searches another list for a name | `GET /teams/search` in place of `GET /teams` |
//! | Its result has another shape | One object has become a list |
//! | It lacks an argument, or requires a new one | The optional filter `region` is now required |
//!
//! A data source with a `search` finds its object by name in a list, and `lookup` says whether it returns one or many.

use super::LockedSource;
use crate::compare::equivalence;
use crate::lower::locked::body::Body;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::place::request_accepts;
use crate::lower::locked::request::LockedRequest;
use crate::lower::locked::role::Role;
use crate::model::{Attribute, AttributeMap, DataSource, Kind, Presence};

/// `merged` has the inferred requests and arguments, and the merged attributes.
pub(super) fn serves(locked: &LockedSource<'_>, merged: &DataSource) -> bool {
    let source = &locked.source;
    let has_same_read =
        is_same_call(&source.read, &merged.read) && !needs_locked_envelope(locked, merged);
    let finds_same_objects = has_same_read || searches_locked_list(source, merged);
    finds_same_objects
        && !has_other_search(source, merged)
        && merged.lookup == source.lookup
        && has_locked_arguments(locked, merged)
        && !requires_more(source, merged)
}

/// Whether `merged` unwraps another envelope than the lock, although the locked one has the attributes at least as well.
fn needs_locked_envelope(locked: &LockedSource<'_>, merged: &DataSource) -> bool {
    let DataSource {
        read, attributes, ..
    } = &locked.source;
    let request = LockedRequest::new(
        locked.context.api,
        &locked.lock.index,
        Role::Read,
        read,
        attributes,
    );
    // There is no request if the document lacks the operation, and so nothing shows that the locked envelope works.
    request.is_some_and(|request| request.keeps_response_envelope(&merged.read))
}

/// Whether the locked read has become the list in which `merged` searches its object, and no attribute is lost. For
/// example, the lock finds a team in `GET /teams`, and the API has added `GET /teams/{id}`.
fn searches_locked_list(locked: &DataSource, merged: &DataSource) -> bool {
    let Some(search) = &merged.search else {
        return false;
    };
    is_same_call(&search.list, &locked.read)
        && has_all_readable(&locked.attributes, &merged.attributes)
}

/// Whether both look an object up by name, but in different lists.
fn has_other_search(locked: &DataSource, merged: &DataSource) -> bool {
    match (&locked.search, &merged.search) {
        (Some(locked), Some(merged)) => !is_same_call(&locked.list, &merged.list),
        _ => false,
    }
}

/// Whether each locked argument is there with its type, unless the API has changed that type: the locked request
/// would then fail too.
fn has_locked_arguments(locked: &LockedSource<'_>, merged: &DataSource) -> bool {
    let api = locked.context.api;
    let operation = locked.lock.index.operation(api, &locked.source.read);
    let is_retyped_by_api = |argument: &Attribute| {
        let Some(operation) = operation else {
            return false;
        };
        let parameter = Body::parameter(api, operation, &argument.wire);
        // A string can fill any parameter.
        argument.kind != Kind::String
            && parameter.exists()
            && !request_accepts(api, &parameter, &argument.kind)
    };
    locked
        .source
        .arguments
        .iter()
        .all(|(name, argument)| match merged.arguments.get(name) {
            Some(successor) => {
                equivalence::kinds(&argument.kind, &successor.kind) || is_retyped_by_api(argument)
            }
            None => false,
        })
}

fn requires_more(locked: &DataSource, merged: &DataSource) -> bool {
    let is_required = |argument: &Attribute| argument.presence == Presence::Required;
    let mut required = merged
        .arguments
        .iter()
        .filter(|(_, argument)| is_required(argument));
    required.any(|(name, _)| !locked.arguments.get(name).is_some_and(is_required))
}

/// Whether `merged` has each readable attribute of `locked` with its type, at any depth.
fn has_all_readable(locked: &AttributeMap, merged: &AttributeMap) -> bool {
    let mut readable = locked
        .iter()
        .filter(|(_, attribute)| attribute.is_readable());
    readable.all(|(name, locked)| {
        let Some(merged) = merged.get(name).filter(|merged| merged.is_readable()) else {
            return false;
        };
        match (locked.kind.object(), merged.kind.object()) {
            (Some(locked), Some(merged)) => has_all_readable(locked, merged),
            _ => locked.kind == merged.kind,
        }
    })
}
