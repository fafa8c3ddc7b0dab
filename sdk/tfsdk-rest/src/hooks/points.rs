//! Limits the hooks of a crate to the [`HookPoints`] that they were written for. Expressions always run at all points.
//!
//! The releases up to 0.1.5 declare no points, and print the same Rust although 0.1.5 has more of them. Such a crate
//! gets all points, but no `encode` on a template that its `before_…` hook converts in the same way.

use super::apply::run;
use super::transforms::{Role, Transforms};
use super::{Json, Outgoing};
use crate::declaration::{Body, HookPoints, Operation};
use crate::failure::Failure;
use crate::value::{places, pointer};
use crate::wire::request::{Request, kind};

impl Transforms<'_> {
    /// The transforms for a point that only [`HookPoints::All`] has.
    pub(crate) fn beyond_basic_points(self) -> Self {
        match self.points {
            Some(HookPoints::Basic) => self.without_hooks(),
            _ => self,
        }
    }

    /// The request of `operation` before its `before_…` hook. `build` makes it with the transforms that it is given.
    pub(super) fn build_at_points(
        self,
        operation: &Operation,
        build: impl Fn(Self) -> Result<Request, Failure>,
    ) -> Result<Request, Failure> {
        let role = self.owner.role(operation);
        let is_basic_point =
            !matches!(operation.body, Body::Fixed(_)) && role != Some(Role::Delete);
        if is_basic_point || self.hooks.encode.is_empty() {
            return build(self);
        }
        let build_basic = || self.encode_in_place(operation, build(self.without_hooks())?);
        let has_before_hook = role.and_then(|role| self.before(role)).is_some();
        match self.points {
            Some(HookPoints::Basic) => build_basic(),
            None if has_before_hook => {
                let encoded = build(self)?;
                match build_basic() {
                    Ok(basic) if self.converts_itself(operation, &basic, &encoded) => Ok(basic),
                    _ => Ok(encoded),
                }
            }
            _ => build(self),
        }
    }

    /// In a template with `"{*}"`, the basic points have the values that are where a plain body has them.
    fn encode_in_place(
        self,
        operation: &Operation,
        mut request: Request,
    ) -> Result<Request, Failure> {
        let is_delete = self.owner.role(operation) == Some(Role::Delete);
        if is_delete || matches!(kind(operation), Body::Fixed(_)) {
            return Ok(request);
        }
        let Some(mut body) = json_body(&request) else {
            return Ok(request);
        };
        for (name, hook) in self.hooks.encode {
            for attribute in places::chain(self.attributes(), name) {
                let place = pointer::of(operation.wraps) + &pointer::in_request(attribute);
                if let Some(value) = body.pointer_mut(&place) {
                    run(self.owner.site("encode").at(name), || hook(value))?;
                }
            }
        }
        Outgoing::new(operation, Some(body)).apply(&mut request)?;
        Ok(request)
    }

    /// Whether the `before_…` hook turns a value of the `basic` request into that of the `encoded` one.
    fn converts_itself(self, operation: &Operation, basic: &Request, encoded: &Request) -> bool {
        let mut hooked = basic.clone();
        if basic.body == encoded.body || self.run_before(operation, &mut hooked).is_err() {
            return false;
        }
        match [basic, encoded, &hooked].map(json_body) {
            [Some(basic), Some(encoded), Some(hooked)] => has_conversion(&basic, &encoded, &hooked),
            _ => false,
        }
    }

    /// The `object` of a response as an echo starts from it. At the basic points, hooks change only the values that an
    /// `encode` hook turns back.
    pub(crate) fn echoed(self, object: &Json) -> Result<Json, Failure> {
        let transformed = self.object(object.clone())?;
        if self.points != Some(HookPoints::Basic) {
            return Ok(transformed);
        }
        let mut echoed = self.without_hooks().object(object.clone())?;
        for (name, _) in self.hooks.encode {
            for place in places::of(self.attributes(), name, object, places::in_response) {
                if let (Some(value), Some(decoded)) =
                    (echoed.pointer_mut(&place), transformed.pointer(&place))
                {
                    value.clone_from(decoded);
                }
            }
        }
        Ok(echoed)
    }
}

fn json_body(request: &Request) -> Option<Json> {
    Json::parse_bytes(request.body.as_ref()?).ok()
}

/// Whether `hooked` agrees with `encoded` somewhere that `basic` does not.
fn has_conversion(basic: &Json, encoded: &Json, hooked: &Json) -> bool {
    match (basic, encoded, hooked) {
        _ if hooked == encoded => basic != encoded,
        (Json::Object(members), ..) => members.iter().any(|(name, basic)| {
            let others = encoded.get(name).zip(hooked.get(name));
            others.is_some_and(|(encoded, hooked)| has_conversion(basic, encoded, hooked))
        }),
        (Json::Array(basic), Json::Array(encoded), Json::Array(hooked)) => {
            let mut elements = basic.iter().zip(encoded).zip(hooked);
            elements.any(|((basic, encoded), hooked)| has_conversion(basic, encoded, hooked))
        }
        _ => false,
    }
}
