//! Parses responses, finds the object in them, and decodes it.

mod deletion;
mod gone;
mod notice;
mod paging;
pub(crate) mod rate_limit;
mod received;
mod walk;

pub(crate) use deletion::{Deletion, with_own_statuses};
pub(crate) use gone::{
    deletion_mark, has_nothing, is_deleted, is_empty_for_null, lacks_object, may_lack_object,
    read_has, says_gone,
};
pub(crate) use notice::{
    has_condition, is_notice, is_only_error, omits_collection, parent_omits_collection,
};
pub(crate) use paging::sign_of_more;
pub(crate) use received::Response;
pub(crate) use walk::{Next, Page, Walk};

use crate::declaration::{Attribute, Presence};
use crate::value::secrets::{Secrets, Shown};
use crate::value::{Misfit, Weight, decode, member, pointer, projection, variant};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Value};
use tfsdk_conventions::envelope::is_generic;

/// An object decoded from a response. Values of the wrong type are null, and listed in `misfits`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Decoded {
    pub value: Value,
    pub misfits: Vec<Misfit>,
    /// The attributes that responses should have, and that this one omits.
    pub lacks: Vec<&'static str>,
}

/// The JSON of a body; `None` when there is none.
///
/// # Errors
/// Says what is there instead of JSON.
pub(crate) fn parse(body: &[u8], secrets: &Secrets) -> Result<Option<Json>, Shown> {
    let text = body.strip_prefix(b"\xef\xbb\xbf").unwrap_or(body);
    if text.iter().all(u8::is_ascii_whitespace) {
        return Ok(None);
    }
    Json::parse_bytes(body).map(Some).map_err(|error| {
        // Broken JSON may hold values that must not be shown.
        if matches!(text.trim_ascii_start().first(), Some(b'{' | b'[' | b'"')) {
            return secrets.shown(&format!("is {error}"), 300);
        }
        let beginning = secrets.shown(&String::from_utf8_lossy(text), 80);
        secrets.shown(&format!("is {error}; it begins with: {beginning}"), 300)
    })
}

/// The JSON of a body; `None` when it has none.
pub(crate) fn parse_quietly(body: &[u8]) -> Option<Json> {
    let text = body.strip_prefix(b"\xef\xbb\xbf").unwrap_or(body);
    Json::parse_bytes(text).ok()
}

const SUCCESS_FLAGS: [&str; 2] = ["ok", "success"];

/// Whether a body says that the request has failed, whatever its status.
pub(crate) fn reports_error(json: &Json) -> bool {
    let is_set = |said: &Json| match said {
        Json::Null => false,
        Json::Bool(value) => *value,
        Json::Number(number) => !number.is_zero(),
        Json::String(text) => !text.is_empty(),
        Json::Array(elements) => !elements.is_empty(),
        Json::Object(members) => !members.is_empty(),
    };
    // `{"code": 500, "msg": "…", "data": null}` and JSend. An object with a status has more members.
    let text = |name| json.get(name).and_then(Json::scalar_text);
    let has = |names: [&str; 2], fits: fn(&Json) -> bool| {
        names.iter().any(|name| json.get(name).is_some_and(fits))
    };
    let is_report = json.as_object().is_some_and(|members| {
        members.iter().all(|(name, value)| {
            value.is_null()
                || ["code", "status", "msg", "message", "timestamp"].contains(&name.as_str())
        })
    }) && has(["msg", "message"], |_| true);
    let code = || text("code")?.parse::<i64>().ok();
    is_report
        && (code().is_some_and(|code| !(0..400).contains(&code))
            || matches!(text("status").as_deref(), Some("error" | "fail")))
        || has(["error", "errors"], is_set)
        || has(SUCCESS_FLAGS, |flag| *flag == Json::Bool(false))
}

/// Whether a body says that the request has succeeded, whatever errors it lists.
pub(crate) fn reports_success(json: &Json) -> bool {
    (SUCCESS_FLAGS.iter()).any(|name| json.get(name) == Some(&Json::Bool(true)))
}

/// Whether `response` has an error or a notice in place of the object that was `decoded` from it.
pub(crate) fn is_error_body(
    attributes: &[Attribute],
    decoded: &Decoded,
    response: &Response,
) -> bool {
    let Some(json) = parse_quietly(response.report()) else {
        return false;
    };
    let is_expected = |attribute: &&Attribute| {
        attribute.returned && !attribute.write_only && attribute.is_shown() && !attribute.inline
    };
    let expected = Vec::from_iter(attributes.iter().filter(is_expected));
    let is_omitted = |attribute: &&Attribute| decoded.lacks.contains(&attribute.name);
    let lacks_all = !decoded.lacks.is_empty() && expected.iter().all(is_omitted);
    if lacks_all && (reports_error(&json) || has_condition(&json) && !expected.is_empty()) {
        return true;
    }
    if expected.is_empty() || !is_notice(&json) {
        return false;
    }
    // Expressions fill in defaults, and the `status` of a notice may be taken for the object's.
    let is_unsent = |attribute: &&Attribute| projection::read(attribute, &json).is_none();
    let is_null = |attribute: &&Attribute| member(&decoded.value, attribute.name).is_null();
    let is_optional = |attribute: &&Attribute| attribute.presence != Presence::Required;
    let lacks_required = !expected.iter().all(is_optional)
        && (expected.iter()).all(|attribute| is_null(attribute) || !attribute.is_argument());
    lacks_required
        || expected.iter().all(is_omitted)
        || reports_error(&json) && expected.iter().all(is_unsent)
}

/// The object at `unwraps`; `None` when there is nothing or null.
pub(crate) fn unwrap<'a>(json: &'a Json, unwraps: &str) -> Option<&'a Json> {
    json.pointer(&pointer::of(unwraps))
        .filter(|json| !json.is_null())
}

/// The member of `json` that is the object, where the document omits an envelope: the root has none of the
/// arguments, and exactly one member has more of the attributes than the root and every other member.
pub(crate) fn undocumented_envelope<'a>(
    attributes: &[Attribute],
    json: &'a Json,
) -> Option<(&'a str, &'a Json)> {
    let present = |json: &'a Json| {
        let named = attributes.iter().filter(|one| !one.inline);
        named.filter(move |one| projection::read(one, json).is_some())
    };
    if attributes.iter().any(|one| one.inline) || reports_error(json) {
        return None;
    }
    // The envelope may have the name of an attribute, as in `{"data": {"data": …, "metadata": …}}`.
    if let [only] = present(json).collect::<Vec<_>>()[..]
        && let Some((name, inner)) = json
            .as_object()?
            .iter()
            .find(|(name, _)| pointer::of(name) == pointer::of_attribute(only))
        && json.as_object()?.len() > 2
        && projection::read(only, inner).is_some()
        && present(inner).count() > 1
    {
        return Some((name, inner));
    }
    if present(json).any(Attribute::is_argument) {
        return None;
    }
    let is_attribute = |name: &str| {
        let token = pointer::escape(name);
        attributes
            .iter()
            .any(|one| pointer::of_attribute(one).split('/').nth(1) == Some(&token))
    };
    let members = json.as_object()?.iter();
    let members = members.filter(|(name, _)| !is_attribute(name));
    let counted = members.map(|(name, one)| (present(one).count(), name.as_str(), one));
    let mut counted = Vec::from_iter(counted);
    counted.sort_by_key(|(count, ..)| *count);
    let (most, name, object) = counted.pop()?;
    let arguments = present(object).filter(|one| one.is_argument()).count();
    let outweighs = most > 2 * present(json).count() || arguments > 1 && is_generic(name);
    let is_clear = outweighs && counted.last().is_none_or(|(next, ..)| *next < most);
    (is_clear && arguments > 0).then_some((name, object))
}

/// Whether a lookup or a list must skip the object, because it is soft-deleted or of another variant.
pub(crate) fn is_excluded(
    attributes: &[Attribute],
    deleted: Option<&crate::declaration::SoftDelete>,
    json: &Json,
) -> bool {
    let mut constants = attributes
        .iter()
        .filter(|one| !one.is_shown() && one.returned);
    deleted.is_some_and(|sign| is_deleted(sign, json))
        || constants.any(|constant| differs(constant, json))
}

fn differs(constant: &Attribute, json: &Json) -> bool {
    let found = json.pointer(&pointer::of_attribute(constant));
    found.is_some_and(|found| !found.is_null()) && !variant::has_value(constant, json)
}

/// Decodes `attributes` from `json`, which is at the pointer `base` of the body.
pub(crate) fn decode(attributes: &'static [Attribute], json: &Json, base: &str) -> Decoded {
    let mut misfits = Vec::new();
    let root = AttributePath::root();
    let value = decode::object(attributes, json, &root, base, &mut misfits);
    if attributes.iter().any(Attribute::is_form) {
        decode::knows_variant(attributes, json, &root, base, &mut misfits);
    }
    let constants = attributes.iter().filter(|a| !a.is_shown() && a.returned);
    for constant in constants.filter(|one| differs(one, json)) {
        misfits.push(Misfit {
            scalar: None,
            path: root.clone(),
            pointer: format!("{base}{}", pointer::of_attribute(constant)),
            what: "has a type that this resource does not manage".to_owned(),
            weight: Weight::OtherVariant,
        });
    }
    let lacks = attributes
        .iter()
        .filter(|a| a.returned && !a.write_only && a.is_shown())
        .filter(|a| projection::read(a, json).is_none())
        .map(|a| a.name)
        .collect();
    Decoded {
        value,
        misfits,
        lacks,
    }
}

#[cfg(test)]
mod tests;
