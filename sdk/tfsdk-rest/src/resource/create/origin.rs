//! Detects a create that returned an existing object, as a get-or-create operation does. The signs are a creation time
//! before the request, and values that differ from the configured ones.

use super::Creation;
use super::conflict::Before;
use super::identify::NewObject;
use crate::convergence::settles_after_create;
use crate::declaration::{Attribute, Form, Kind, When};
use crate::failure::{Failure, Observation};
use crate::resource::RestResource;
use crate::resource::evidence::Likeness;
use crate::resource::settle::Enforced;
use crate::value::time::{creation_time, may_name_creation};
use crate::value::{View, decode_quietly, enum_members, equal, format, is_zero, member};
use crate::wire::request::{Phase, carries};
use crate::wire::response::{parse_quietly, rate_limit, unwrap};
use std::time::Duration;
use tfsdk::resource::CreateResponse;
use tfsdk::{Diagnostics, Value};

/// Allows for clocks that differ between the API's hosts.
const MARGIN: Duration = Duration::from_secs(30);

/// The warning that a create may have returned an existing object.
pub(super) struct OriginWarning {
    summary: String,
    detail: String,
    /// The differing values that caused the warning; `None` if the object is also too old.
    values: Option<Vec<Enforced>>,
}

impl OriginWarning {
    /// Warns, unless an update could not change the differing values either: then the server chose them, not a user.
    pub(super) fn report(self, enforced: &[Enforced], diagnostics: &mut Diagnostics) {
        let is_explained = |all: Vec<Enforced>| all.iter().all(|one| enforced.contains(one));
        if !self.values.is_some_and(is_explained) {
            diagnostics.warning(self.summary, self.detail);
        }
    }
}

impl Creation<'_> {
    /// Whether `object` was created before the request, by the server's clock if the response has a `Date`.
    pub(super) fn is_older(&self, object: &Value) -> bool {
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
            // A wrong clock, an API that returns 200 for everything, or a replaced value explains one sign.
            !created.is_local(now, self.sent.elapsed() + MARGIN)
                && signs.into_iter().filter(|sign| *sign).count() > 1
        })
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

impl RestResource {
    /// Returns a warning if the object is too old or has other values. Fails if it certainly existed before.
    pub(super) fn check_origin(
        &self,
        creation: &Creation<'_>,
        object: &NewObject,
        response: &mut CreateResponse,
    ) -> Result<Option<OriginWarning>, Failure> {
        let may_exist = creation.before != Before::Vacant
            && self.needs_free_id()
            && !object.underway.has_operations();
        let last = object.read.as_ref().or(object.returned.as_ref());
        let Some(found) = last.filter(|_| may_exist) else {
            return Ok(None);
        };
        let is_dated = |one: &&Value| creation_time(one).is_some();
        let declared = Some(&found.value).filter(is_dated);
        let whole = declared.map_or_else(|| creation.whole_response(), |_| None);
        let dated = declared.or(whole.as_ref().filter(is_dated));
        let is_older = dated.is_some_and(|one| creation.is_older(one));
        // A get-or-create finds its object by one configured value. If none matches, the create just ignored them.
        let (attributes, config) = (self.declaration.attributes, creation.request.config);
        let may_be_found = is_older
            || dated.is_none() && Likeness::of(attributes, "", config, &found.value).same > 0;
        // The create may ignore a value that a follow-up sends.
        let is_sent_later = |one: &Attribute| {
            let all = self.declaration.binding.then.iter();
            let mut due = all.filter(|then| matches!(then.when, When::Create | When::Either));
            due.any(|then| carries(&then.operation, one, Phase::Update))
        };
        let other = attributes
            .iter()
            .filter(|one| may_be_found && has_other_value(one, config, &found.value))
            .filter(|one| is_older || !is_sent_later(one))
            .filter(|one| is_older || !settles_after_create(one, config, &found.value));
        let values = other
            .clone()
            .map(|one| (one.name, member(&found.value, one.name).clone()));
        let values = (!is_older).then(|| values.collect());
        let has_other_text = other.clone().any(|one| matches!(one.kind, Kind::String));
        let other = Vec::from_iter(other.map(|one| one.name)).join("`, `");
        let sign = match (is_older, other.as_str()) {
            (false, "") => return Ok(None),
            (true, "") => "is older than the request".to_owned(),
            (false, other) => format!("has other values in `{other}`"),
            (true, other) => format!("is older than the request and has other values in `{other}`"),
        };
        let which = self.shown_ids(creation.exchange, &object.state);
        // With 201, a server that has refused a value is the likelier cause.
        let lookup = self
            .lookup(creation)
            .filter(|_| is_older || creation.accepted.response.status != 201);
        let call = &creation.accepted.call;
        let failure = Failure::new(format!("{call} returned an object{which} that {sign}."))
            .suggest(
                self.declaration.type_name,
                lookup.map(Observation::MayHaveExisted),
            );
        if is_older
            && !other.is_empty()
            && dated.is_some_and(|one| creation.has_existed(one, has_other_text))
        {
            response.created(Value::Null);
            return Err(failure.advise(&format!(
                "It existed before, so the provider has neither updated nor saved it. To manage it, import it{}.",
                self.import_hint(creation.exchange, std::slice::from_ref(&object.state))
            )));
        }
        let failure = failure.advise(&format!(
            "It may have existed before. Terraform now manages it: it gets the configured values, and {}. If it belongs \
             to someone else, run `terraform state rm`.",
            self.describe_destroy()
        ));
        Ok(Some(OriginWarning {
            summary: format!("{} may not be new", self.declaration.type_name),
            detail: failure.to_string(),
            values,
        }))
    }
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
