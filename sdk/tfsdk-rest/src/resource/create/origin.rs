//! Detects a create that returned an existing object, as a get-or-create operation does. The signs are a creation time
//! before the request, and values that differ from the configured ones. For the request `{"name": "a", "size": 1}`:
//!
//! | `200` response | Result |
//! | --- | --- |
//! | `size` 1 or 5, created just now | The object is new |
//! | `size` 5, no creation time | Warning: it may have been found by its name |
//! | `size` 1, created last year | Warning |
//! | `size` 5, created last year | Error, and the object is not saved |
//!
//! The check is skipped if a read before the create has shown that no such object existed.

use super::conflict::{self, Before};
use super::creation::{Creation, NewObject};
use super::observations;
use crate::convergence::settles_after_create;
use crate::declaration::{Attribute, Form, Kind, Resource, When};
use crate::failure::{Failure, Observation};
use crate::resource::identity::likeness::Likeness;
use crate::resource::state::settle::Enforced;
use crate::resource::{delete, import};
use crate::value::time::{creation_time, may_name_creation};
use crate::value::{View, decode_quietly, enum_members, equal, format, is_zero, member};
use crate::wire::request::{Phase, carries};
use crate::wire::response::{parse_quietly, unwrap};
use std::borrow::Cow;
use tfsdk::resource::CreateResponse;
use tfsdk::{Diagnostics, Value};

/// How many of the three hints in `has_certainly_existed` prove that an object is not new. One alone may come from a wrong
/// clock, from an API that returns 200 for everything, or from a value that the server has replaced.
const HINTS_FOR_PROOF: usize = 2;

/// The signs that a created object is not new.
struct Signs {
    /// Whether its creation time is before the request.
    is_older: bool,
    /// The arguments with another value than the configured one.
    differing: Vec<&'static Attribute>,
    /// Whether the object certainly existed before.
    is_proven: bool,
}

/// The warning that a create may have returned an existing object.
pub(super) struct OriginWarning {
    summary: String,
    detail: String,
    /// The differing attributes with their stored values, if they are the only sign. `None` if the object is too old.
    differing_values: Option<Vec<Enforced>>,
}

/// Returns a warning if the object is too old or has other values. Fails if it certainly existed before.
pub(super) fn check_origin(
    creation: &Creation<'_>,
    object: &NewObject,
    response: &mut CreateResponse,
) -> Result<Option<OriginWarning>, Failure> {
    let declaration = creation.declaration;
    let may_have_existed =
        creation.before != Before::Vacant && conflict::needs_free_id(declaration);
    // The response to an asynchronous create describes the task, so it has no signs.
    if !may_have_existed || object.underway.has_operations() {
        return Ok(None);
    }
    let Some(found) = object.last_seen() else {
        return Ok(None);
    };
    let signs = signs_of_existing(creation, &found.value);
    let Some(description) = signs.describe() else {
        return Ok(None);
    };

    let ids = creation.shown_ids(&object.state);
    let call = &creation.accepted.call;
    let mut failure = Failure::new(format!(
        "{call} returned an object{ids} that {description}."
    ));
    // After `201 Created`, other values more likely mean that the server has replaced them, and `find` would not help.
    if signs.is_older || creation.accepted.response.status != 201 {
        let observation = observations::lookup_by_name(creation).map(Observation::MayHaveExisted);
        failure = failure.suggest(declaration.type_name, observation);
    }
    if signs.is_proven {
        response.created(Value::Null);
        let hint = import::import_hint(
            declaration,
            creation.exchange,
            std::slice::from_ref(&object.state),
        );
        return Err(failure.advise(&format!(
            "It existed before, so the provider has neither updated nor saved it. To manage it, import it{hint}."
        )));
    }
    let failure = failure.advise(&format!(
        "It may have existed before. Terraform now manages it: it gets the configured values, and {}. If it belongs \
         to someone else, run `terraform state rm`.",
        delete::describe_destroy(declaration)
    ));
    let names = signs.differing.iter().map(|attribute| attribute.name);
    let values = names.map(|name| (name, member(&found.value, name).clone()));
    Ok(Some(OriginWarning {
        summary: format!("{} may not be new", declaration.type_name),
        detail: failure.to_string(),
        differing_values: (!signs.is_older).then(|| values.collect()),
    }))
}

impl OriginWarning {
    /// Warns, unless each differing value is `enforced`: the server has kept it even after a second write. Such a value
    /// is the server's choice, and no sign of an earlier owner.
    pub(super) fn report(self, enforced: &[Enforced], diagnostics: &mut Diagnostics) {
        let are_all_enforced =
            |values: Vec<Enforced>| values.iter().all(|value| enforced.contains(value));
        if !self.differing_values.is_some_and(are_all_enforced) {
            diagnostics.warning(self.summary, self.detail);
        }
    }
}

impl Signs {
    /// Completes the sentence "… returned an object that …". `None` if there is no sign.
    fn describe(&self) -> Option<String> {
        let names = Vec::from_iter(self.differing.iter().map(|attribute| attribute.name));
        let values = format!("has other values in `{}`", names.join("`, `"));
        match (self.is_older, names.is_empty()) {
            (false, true) => None,
            (false, false) => Some(values),
            (true, true) => Some("is older than the request".to_owned()),
            (true, false) => Some(format!("is older than the request and {values}")),
        }
    }
}

fn signs_of_existing(creation: &Creation<'_>, found: &Value) -> Signs {
    let (declaration, config) = (creation.declaration, creation.config);
    let attributes = declaration.attributes.iter();
    let differing = attributes.filter(|attribute| has_other_value(attribute, config, found));
    let mut signs = Signs {
        is_older: false,
        differing: Vec::new(),
        is_proven: false,
    };
    match with_creation_time(creation, found) {
        Some(dated) if creation.is_older(&dated) => {
            signs.is_older = true;
            signs.differing.extend(differing);
            signs.is_proven = has_certainly_existed(creation, &dated, &signs.differing);
        }
        // A recent creation time proves that the object is new.
        Some(_) => {}
        // A get-or-create finds its object by one configured value. If none matches, the create just ignored them.
        None if Likeness::of_all(declaration.attributes, config, found).same == 0 => {}
        // A difference is no sign if the value is only sent after the create, or if the comparison with the plan
        // accepts it.
        None => signs.differing.extend(differing.filter(|attribute| {
            !is_sent_after_create(declaration, attribute)
                && !settles_after_create(attribute, config, found)
        })),
    }
    signs
}

/// Whether an object that seems older than the request is certainly not new. It must have a differing value, an age
/// that no time zone explains, and two of the three hints below.
fn has_certainly_existed(
    creation: &Creation<'_>,
    object: &Value,
    differing: &[&Attribute],
) -> bool {
    let Some(created) = creation_time(object) else {
        return false;
    };
    let may_be_local_time = created.is_local(creation.server_time(), creation.greatest_age());
    if differing.is_empty() || may_be_local_time {
        return false;
    }
    // Numbers may just be rounded.
    let has_other_string = differing
        .iter()
        .any(|attribute| matches!(attribute.kind, Kind::String));
    let is_older_than_a_day = created.is_old();
    let is_not_201_created = creation.accepted.response.status != 201;
    let hints = [is_older_than_a_day, is_not_201_created, has_other_string];
    hints.into_iter().filter(|hint| *hint).count() >= HINTS_FOR_PROOF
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

/// Whether a follow-up request sends `attribute`, so that the create may ignore it.
fn is_sent_after_create(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let follow_ups = declaration.binding.then.iter();
    let mut after_create =
        follow_ups.filter(|follow_up| matches!(follow_up.when, When::Create | When::Either));
    after_create.any(|follow_up| carries(&follow_up.operation, attribute, Phase::Update))
}

/// Whether `found` has another string or number than `config`, which someone must have chosen.
fn has_other_value(attribute: &'static Attribute, config: &Value, found: &Value) -> bool {
    let [configured, stored] = [config, found].map(|object| member(object, attribute.name));
    let is_comparable =
        attribute.returned && matches!(attribute.kind, Kind::String | Kind::Integer | Kind::Number);
    if !is_comparable || configured == stored {
        return false;
    }
    // A create that ignores an argument leaves a zero value or a member of an enum.
    if is_zero(stored) || !enum_members(attribute).is_empty() {
        return false;
    }
    let rounded = |value| format::canonical(Form::Float32, value);
    let is_rounded =
        matches!(attribute.kind, Kind::Number) && rounded(configured) == rounded(stored);
    let is_unrelated =
        Likeness::of_all(std::slice::from_ref(attribute), config, found).unrelated > 0;
    !is_rounded
        && is_unrelated
        && !equal(
            &attribute.kind,
            attribute.sameness(),
            configured,
            stored,
            View::Whole,
        )
}
