//! Lowers a login: a sequence of requests with named inputs and outputs. Its short forms, such as `names` and `to`, become
//! templates.
//!
//! | Question | Module |
//! | --- | --- |
//! | What does each request send and return? | `request` |
//! | What does the session send? | `session` |
//! | Which arguments does the provider block get? | `inputs` |

mod inputs;
mod request;
mod session;

use super::{Entry, Lowered};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::login;
use crate::lower::provider::authentication::scheme;
use crate::mapping::{LoginMapping, Mapping};
use crate::model::{self, Flow, Grant, Login};
use crate::openapi::{Api, Operation, SecurityScheme};
use crate::source::Position;
use tfsdk_conventions::collections::IntoMap;

const USER: [&str; 2] = ["username", "password"];

/// The documented operations of all logins, with their logouts.
pub fn operations<'a>(api: &'a Api, mapping: &Mapping) -> Vec<&'a Operation> {
    let logins = mapping.provider.hooks.logins.values();
    let steps = logins.flat_map(|login| login.steps.iter().chain(&login.logout));
    steps
        .filter_map(|step| request::operation(api, &step.call.value))
        .collect()
}

impl Entry<'_> {
    pub(super) fn login(
        &self,
        stated: &LoginMapping,
        scheme: Option<&SecurityScheme>,
        sink: &mut Sink,
    ) -> Option<Lowered> {
        let calls = Vec::from_iter(stated.steps.iter().map(|step| self.call(step, sink)));
        let mut calls = calls.into_iter().collect::<Option<Vec<_>>>()?;
        let last = calls.last()?;
        let [username, password] = self.roles(USER);
        let mut grant = scheme::empty(Flow::Login, username);
        grant.second = Some(password);
        grant.default_address.clone_from(&last.request.path);
        grant.placement = self.placement(scheme);

        self.add_usual_credentials(&mut calls, &grant, sink)?;
        self.locate_outputs(&mut calls, sink);
        let mut logout = match &stated.logout {
            Some(logout) => Some(self.call(logout, sink)?),
            None => None,
        };
        for call in calls.iter_mut().chain(&mut logout) {
            self.address(call, &mut grant, sink);
            request::check(call, sink);
        }
        let mut login = Login {
            expires: self.expiry(&stated.expires, &calls, sink),
            expired: stated.expired.clone(),
            steps: calls.iter().map(|call| call.request.clone()).collect(),
            logout: logout.map(|call| call.request),
            ..Login::default()
        };
        self.add_session(stated, &grant, &mut login);
        self.check_outputs(&calls, &login, sink);
        let inputs = self.take_inputs(&mut grant, &mut login, sink)?;
        Some(Lowered {
            login: Some(login),
            inputs,
            ..Lowered::granted(3, grant)
        })
    }

    /// Decides the properties of a body that has no template.
    fn name_properties(&self, operation: Option<&Operation>, grant: &mut Grant) {
        let property = |name: &str| match grant.form {
            true => name.to_owned(),
            false => self.login_property(operation, name),
        };
        let [username, password] =
            USER.map(|role| property(self.stated.names.get(role).map_or(role, |name| name)));
        let fields = self.stated.fields.iter();
        let fields = fields
            .map(|(name, value)| (property(name), value.clone()))
            .into_map();
        grant.fields = fields;
        // A requirement of the whole document may not be meant for the login, whose body then keeps the credentials.
        let is_only_basic =
            operation.is_some_and(|one| self.takes_basic(one) && one.security.is_some());
        grant.names = if is_only_basic {
            Some(model::Names::default())
        } else if self.stated.names.is_empty() {
            operation.and_then(|call| login::names(self.api, call))
        } else {
            Some(model::Names { username, password })
        };
    }
}

fn refuse<T>(position: &Position, message: &str, help: &str, sink: &mut Sink) -> Option<T> {
    report(position, message, help, sink);
    None
}

fn report(position: &Position, message: &str, help: &str, sink: &mut Sink) {
    let error = Diagnostic::error(Code::MappingValue, message);
    sink.push(error.at(position, "").help(help));
}
