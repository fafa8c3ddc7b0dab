//! Finds out from its creation time whether the object that a create has returned is older than the request.

use super::creation::Creation;
use crate::declaration::Kind;
use crate::value::decode_quietly;
use crate::value::time::{creation_time, may_name_creation};
use crate::wire::response::{parse_quietly, unwrap};
use std::borrow::Cow;
use tfsdk::Value;

/// Whether `object` is so old that neither a time zone nor a wrong clock explains it.
pub(super) fn is_certainly_older(creation: &Creation<'_>, object: &Value) -> bool {
    let Some(dated) = with_creation_time(creation, object) else {
        return false;
    };
    if !creation.is_older(&dated) {
        return false;
    }
    let Some(created) = creation_time(&dated) else {
        return false;
    };
    // The server may have written its local time as UTC.
    if created.is_local(creation.server_time(), creation.greatest_age()) {
        return false;
    }
    // Without the response's `Date`, an age of less than a day may be an error of the local clock.
    creation.accepted.response.header("Date").is_some() || created.is_old()
}

/// A value from which the creation time can be read. That is `object` if one of its attributes has the time. Otherwise
/// it is the raw object in the response, where a property such as `created_at` may have no attribute.
fn with_creation_time<'v>(creation: &Creation<'_>, object: &'v Value) -> Option<Cow<'v, Value>> {
    if creation_time(object).is_some() {
        return Some(Cow::Borrowed(object));
    }
    let body = &creation.accepted.response.body;
    if !std::str::from_utf8(body).is_ok_and(may_name_creation) {
        return None;
    }
    let json = parse_quietly(body)?;
    let whole = decode_quietly(&Kind::Dynamic, unwrap(&json, creation.operation.unwraps)?);
    creation_time(&whole).is_some().then_some(Cow::Owned(whole))
}
