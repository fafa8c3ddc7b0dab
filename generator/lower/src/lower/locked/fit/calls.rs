//! Checks the parameters and envelopes of one operation.

use super::{Check, Fault, Role, is_described};
use crate::lower::locked::body::Body;
use crate::lower::locked::request::{accepts, parameters};
use crate::lower::locked::spelling::paths;
use crate::lower::locked::{Locked, Previous};
use crate::lower::operation::parameter::{given, is_named, is_ours};
use crate::model::{Kind, Operation, Presence};
use crate::openapi;

impl Check<'_> {
    pub(super) fn operation(&mut self, locked: &Locked<'_>, role: Role, call: &Operation) {
        self.role = role;
        let Some(documented) = locked.index.operation(self.api, call) else {
            return self.add(Fault::Call, "", &call.path);
        };
        let other_keys = |one: Previous<'_>| {
            paths::other_keys(
                self.api,
                one.model,
                (call, self.attributes),
                &documented.path,
            )
        };
        if locked
            .previous
            .map(other_keys)
            .is_some_and(|all| !all.is_empty())
        {
            self.add(Fault::Call, "", &call.path);
        }
        self.sent_parameters(call, documented);
        self.required_parameters(call, documented);
        self.envelopes(call, documented);
        self.request(
            call,
            &Body::request(self.api, Some(documented), &call.wraps),
        );
    }

    fn sent_parameters(&mut self, call: &Operation, documented: &openapi::Operation) {
        for (location, arguments) in parameters(call) {
            for (name, value) in arguments {
                let declared = (documented.parameters.iter())
                    .find(|one| one.location == location && is_named(one, name));
                let schema = Body::parameter(self.api, documented, name);
                // A parameter's value is text, so any scalar is a string, and one value is a list of one.
                let has_type = |kind: &Kind| {
                    let is_text =
                        *kind == Kind::String || schema.fits(self.api, &Kind::String, false);
                    let either = schema.clone().join(schema.elements(self.api));
                    !schema.exists() || is_text || either.fits(self.api, kind, false)
                };
                let fits = match (declared, value.attribute()) {
                    // A media type or the mapping may be the source of a constant.
                    (None, address) => address.is_none(),
                    (Some(one), None) => accepts(self.api, one, value),
                    (Some(_), Some(address)) => self
                        .attributes
                        .find(address)
                        .is_none_or(|one| has_type(&one.kind)),
                };
                if !fits {
                    self.add(Fault::Call, "", name);
                }
            }
        }
    }

    fn required_parameters(&mut self, call: &Operation, documented: &openapi::Operation) {
        for (location, _) in parameters(call) {
            for wanted in documented
                .parameters_in(location)
                .filter(|one| one.required)
            {
                let is_paging = call.pages_by(&wanted.name);
                match given(call, wanted).map(|value| value.attribute()) {
                    None if !is_paging && !is_ours(self.api, wanted) => {
                        self.add(Fault::Call, "", &wanted.name)
                    }
                    Some(Some(address))
                        if (self.attributes.find(address)).is_some_and(|one| {
                            one.presence == Presence::Optional && one.default.is_none()
                        }) =>
                    {
                        self.add(Fault::Optional, address, &wanted.name);
                    }
                    _ => {}
                }
            }
        }
    }

    fn envelopes(&mut self, call: &Operation, documented: &openapi::Operation) {
        let (api, documented) = (self.api, Some(documented));
        let (request, outer) = (
            Body::request(api, documented, ""),
            call.wraps.trim_start_matches('/').split('/').next(),
        );
        if !call.wraps.is_empty()
            && is_described(&request)
            && (!request.at(api, &call.wraps).exists()
                || request.requires_other(api, |name| Some(name) == outer))
        {
            self.add(Fault::Call, "", &call.wraps);
        }
        if is_described(&Body::response(api, documented, ""))
            && !Body::response(api, documented, &call.unwraps).exists()
        {
            self.add(Fault::Call, "", &call.unwraps);
        }
    }
}
