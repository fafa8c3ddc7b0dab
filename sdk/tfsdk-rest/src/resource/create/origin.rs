//! Detects a create that returned an existing object, as a get-or-create operation does. The signs are a creation time
//! before the request, and values that differ from the configured ones.

use super::conflict::{self, Before};
use super::identify::NewObject;
use super::{Creation, observations};
use crate::convergence::settles_after_create;
use crate::declaration::{Attribute, Form, Kind, Resource, When};
use crate::failure::{Failure, Observation};
use crate::resource::identity::evidence::Likeness;
use crate::resource::state::settle::Enforced;
use crate::resource::{delete, identity, import};
use crate::value::time::{creation_time, may_name_creation};
use crate::value::{View, decode_quietly, enum_members, equal, format, is_zero, member};
use crate::wire::request::{Phase, carries};
use crate::wire::response::{parse_quietly, rate_limit, unwrap};
use std::borrow::Cow;
use std::time::Duration;
use tfsdk::resource::CreateResponse;
use tfsdk::{Diagnostics, Value};

/// Allows for clocks that differ between the API's hosts.
const MARGIN: Duration = Duration::from_secs(30);

/// A wrong clock, an API that returns 200 for everything, or a replaced value explains one sign.
const SIGNS_OF_PROOF: usize = 2;

/// The signs that a created object is not new.
struct Signs {
    is_older: bool,
    /// The arguments with another value than the configured one.
    differing: Vec<&'static Attribute>,
    /// Whether the object certainly existed before.
    is_proven: bool,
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

/// The warning that a create may have returned an existing object.
pub(crate) struct OriginWarning {
    summary: String,
    detail: String,
    /// The differing values that caused the warning; `None` if the object is also too old.
    values: Option<Vec<Enforced>>,
}

impl OriginWarning {
    /// Warns, unless an update could not change the differing values either: then the server chose them, not a user.
    pub(crate) fn report(self, enforced: &[Enforced], diagnostics: &mut Diagnostics) {
        let is_explained = |all: Vec<Enforced>| all.iter().all(|value| enforced.contains(value));
        if !self.values.is_some_and(is_explained) {
            diagnostics.warning(self.summary, self.detail);
        }
    }
}

impl Creation<'_> {
    /// Whether `object` was created before the request, by the server's clock if the response has a `Date`.
    pub(crate) fn is_older(&self, object: &Value) -> bool {
        creation_time(object).is_some_and(|created| {
            let now = rate_limit::server_time(&self.accepted.response.headers);
            created.is_before(now, self.sent.elapsed() + MARGIN)
                && creation_time(self.request.config).is_none()
        })
    }

    /// Whether `object`, which seems older than the request, certainly existed before. That takes two of three signs:
    /// it is very old, the status is not 201, and a string differs (`has_other_text`; numbers may just be rounded).
    fn has_existed(&self, object: &Value, has_other_text: bool) -> bool {
        let response = &self.accepted.response;
        creation_time(object).is_some_and(|created| {
            let now = rate_limit::server_time(&response.headers);
            let signs = [created.is_old(), response.status != 201, has_other_text];
            !created.is_local(now, self.sent.elapsed() + MARGIN)
                && signs.into_iter().filter(|sign| *sign).count() >= SIGNS_OF_PROOF
        })
    }

    /// `object` if it has a creation time, or else the whole response if that has one.
    fn dated<'v>(&self, object: &'v Value) -> Option<Cow<'v, Value>> {
        if creation_time(object).is_some() {
            return Some(Cow::Borrowed(object));
        }
        let whole = self.whole_response()?;
        creation_time(&whole).is_some().then_some(Cow::Owned(whole))
    }

    /// The object in the response including undeclared properties, if one of them may be a creation time.
    fn whole_response(&self) -> Option<Value> {
        let body = &self.accepted.response.body;
        let is_dated = std::str::from_utf8(body).is_ok_and(may_name_creation);
        let json = is_dated.then(|| parse_quietly(body))??;
        Some(decode_quietly(
            &Kind::Dynamic,
            unwrap(&json, self.operation.unwraps)?,
        ))
    }
}

/// Returns a warning if the object is too old or has other values. Fails if it certainly existed before.
pub(super) fn check_origin(
    creation: &Creation<'_>,
    object: &NewObject,
    response: &mut CreateResponse,
) -> Result<Option<OriginWarning>, Failure> {
    let declaration = creation.resource.declaration;
    let may_exist = creation.before != Before::Vacant
        && conflict::needs_free_id(declaration)
        && !object.underway.has_operations();
    let last = object.read.as_ref().or(object.returned.as_ref());
    let (true, Some(found)) = (may_exist, last) else {
        return Ok(None);
    };
    let signs = signs_of_existing(creation, &found.value);
    let Some(description) = signs.describe() else {
        return Ok(None);
    };
    let ids = identity::shown_ids(declaration, creation.exchange, &object.state);
    let call = &creation.accepted.call;
    let mut failure = Failure::new(format!(
        "{call} returned an object{ids} that {description}."
    ));
    // With 201, a server that has refused a value is the likelier cause.
    if signs.is_older || creation.accepted.response.status != 201 {
        let observation = observations::lookup(creation).map(Observation::MayHaveExisted);
        failure = failure.suggest(declaration.type_name, observation);
    }
    if signs.is_proven {
        response.created(Value::Null);
        return Err(failure.advise(&format!(
            "It existed before, so the provider has neither updated nor saved it. To manage it, import it{}.",
            import::import_hint(declaration, creation.exchange, std::slice::from_ref(&object.state))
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
        values: (!signs.is_older).then(|| values.collect()),
    }))
}

/// For example, `{"name": "a", "size": 1}` is sent, and `found` is `{"name": "a", "size": 5}`: a get-or-create may
/// have found the object by its name. A `created_at` of last year proves that, and one of just now disproves it.
fn signs_of_existing(creation: &Creation<'_>, found: &Value) -> Signs {
    let declaration = creation.resource.declaration;
    let (attributes, config) = (declaration.attributes, creation.request.config);
    let dated = creation.dated(found);
    let is_older = dated.as_ref().is_some_and(|dated| creation.is_older(dated));
    // A get-or-create finds its object by one configured value. If none matches, the create just ignored them.
    let may_be_found =
        is_older || dated.is_none() && Likeness::of(attributes, "", config, found).same > 0;
    let mut differing: Vec<&'static Attribute> = Vec::new();
    if may_be_found {
        let all = attributes.iter();
        differing.extend(all.filter(|attribute| has_other_value(attribute, config, found)));
    }
    if !is_older {
        differing.retain(|attribute| {
            !is_sent_after_create(declaration, attribute)
                && !settles_after_create(attribute, config, found)
        });
    }
    let has_other_text = differing
        .iter()
        .any(|attribute| matches!(attribute.kind, Kind::String));
    let is_proven = is_older
        && !differing.is_empty()
        && dated.is_some_and(|dated| creation.has_existed(&dated, has_other_text));
    Signs {
        is_older,
        differing,
        is_proven,
    }
}

/// Whether a follow-up request sends `attribute`, so that the create may ignore it.
fn is_sent_after_create(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let all = declaration.binding.then.iter();
    let mut due = all.filter(|then| matches!(then.when, When::Create | When::Either));
    due.any(|then| carries(&then.operation, attribute, Phase::Update))
}

/// Whether `found` has a value that someone must have chosen. A create that ignores an argument leaves a zero value, a
/// default or a member of an enum.
fn has_other_value(attribute: &'static Attribute, config: &Value, found: &Value) -> bool {
    let [configured, stored] = [config, found].map(|object| member(object, attribute.name));
    let rounded = |value| format::canonical(Form::Float32, value);
    let is_rounded =
        matches!(attribute.kind, Kind::Number) && rounded(configured) == rounded(stored);
    configured != stored
        && !is_rounded
        && !is_zero(stored)
        && enum_members(attribute).is_empty()
        && attribute.returned
        && Likeness::of(std::slice::from_ref(attribute), "", config, found).unrelated > 0
        && !equal(
            &attribute.kind,
            attribute.sameness(),
            configured,
            stored,
            View::Whole,
        )
        && matches!(attribute.kind, Kind::String | Kind::Integer | Kind::Number)
}
