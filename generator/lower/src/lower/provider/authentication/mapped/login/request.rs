//! Lowers one request of a login, with its outputs.
//!
//! ```text
//! written    call: POST /login?v=2, token: data.key
//! model      POST /login, query:v = 2, body {"username": "{username}", "password": "{password}"}, token from /data/key
//! ```

use super::super::Entry;
use super::{USER, refuse, report};
use crate::diagnostic::Sink;
use crate::infer::{self, json_pointer, login};
use crate::lower::reference::lookup::{ambiguous, is_called, lacks, unmatched};
use crate::lower::reference::response_property::{self, Found, Wanted};
use crate::mapping::{LoginStep, Placed};
use crate::model::{Grant, LoginOutput, LoginRequest, Method};
use crate::naming;
use crate::openapi::{Api, Operation};
use crate::source::{Pointer, Position, property_path};
use serde_json::{Value as Json, json};
use tfsdk_conventions::collections::IntoMap;

pub(super) struct Call<'a> {
    pub stated: LoginStep,
    /// `None` if it is `undocumented`.
    pub operation: Option<&'a Operation>,
    pub request: LoginRequest,
}

/// The operation that `call` names, perhaps with a query, or with other names in its braces.
pub fn operation<'a>(api: &'a Api, call: &str) -> Option<&'a Operation> {
    let call = call.split('?').next().unwrap_or_default();
    let mut operations = api.operations.iter();
    let exact = operations.clone().find(|one| is_called(call, one));
    if exact.is_some() || !call.contains('{') {
        return exact;
    }
    let (method, path) = call.split_once(' ')?;
    operations
        .find(|one| one.method.as_str() == method && infer::key(&one.path) == infer::key(path))
}

impl<'a> Entry<'a> {
    pub(super) fn call(&self, stated: &LoginStep, sink: &mut Sink) -> Option<Call<'a>> {
        let call = &stated.call;
        let (name, query) = call.value.split_once('?').unwrap_or((&call.value, ""));
        let operation = operation(self.api, name);
        ambiguous(self.api, name, &call.position, sink);
        let (method, path) = match (operation, name.split_once(' ')) {
            (Some(operation), _) if is_called(name, operation) => {
                (operation.method.as_str(), &*operation.path)
            }
            (_, Some((method, path))) if operation.is_some() || stated.undocumented => {
                (method, path.trim())
            }
            _ => return self.report_unknown(call, sink),
        };
        let mut methods = [
            Method::Post,
            Method::Put,
            Method::Get,
            Method::Patch,
            Method::Delete,
        ]
        .into_iter();
        let Some(method) = methods.find(|known| known.as_str() == method && path.starts_with('/'))
        else {
            let help = "write a method and a path, such as `POST /sessions`; a whole URL goes under `token_url`";
            return refuse(
                &call.position,
                &format!("`{name}` is not a request"),
                help,
                sink,
            );
        };
        let pairs = query.split('&').filter(|pair| !pair.is_empty());
        let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        let query = pairs.map(|(name, value)| (format!("query:{name}"), value.to_owned()));
        let takes_form = operation
            .and_then(Operation::body)
            .is_some_and(|media| media.is_form());
        let request = LoginRequest {
            method,
            path: with_attribute_names(path),
            from_host: false,
            parameters: query.chain(stated.parameters.clone()).into_map(),
            body: stated.body.clone().unwrap_or_default(),
            form: stated.is_form.unwrap_or(takes_form),
            outputs: Default::default(),
        };
        Some(Call {
            stated: stated.clone(),
            operation,
            request,
        })
    }

    fn report_unknown<T>(&self, call: &Placed<String>, sink: &mut Sink) -> Option<T> {
        let operations = self.api.operations.iter();
        let known = operations.flat_map(|one| [Some(one.call()), one.id.clone()]);
        let message = format!(
            "{}; set `undocumented` beside `POST /path` if the API has it anyway",
            lacks("operation", &call.value)
        );
        let known = known.flatten().collect();
        unmatched(sink, &call.position, message, &call.value, known);
        None
    }

    /// Applies the `token_url` of `call`. Users can change a whole URL, so the `grant` has it.
    pub(super) fn address(&self, call: &mut Call<'_>, grant: &mut Grant, sink: &mut Sink) {
        let Some(url) = &call.stated.url else { return };
        if url.starts_with('/') {
            let (path, query) = url.split_once('?').unwrap_or((url, ""));
            if !query.is_empty() {
                let help = "move its parameters to `query`";
                report(
                    &call.stated.position.child("token_url"),
                    "the path of a login has no query",
                    help,
                    sink,
                );
            }
            (call.request.path, call.request.from_host) = (with_attribute_names(path), true);
            return;
        }
        let url = self.names.address(url);
        if grant.address.is_some() && grant.default_address != url {
            let help =
                "write the other as a path on the API's host, or let a command print the token";
            report(
                &call.stated.position.child("token_url"),
                "a login may have only one whole URL",
                help,
                sink,
            );
        }
        (grant.address, grant.default_address) = (Some(self.role("login_url")), url);
        call.request.path.clear();
    }

    /// Sends the username and the password in the one request that may take them, unless the templates have a secret.
    pub(super) fn add_usual_credentials(
        &self,
        calls: &mut [Call<'_>],
        grant: &Grant,
        sink: &mut Sink,
    ) -> Option<()> {
        let has_secret = self.sends_secret(calls) && self.stated.names.is_empty();
        let mut open = Vec::from_iter(
            calls
                .iter_mut()
                .filter(|call| self.may_take_credentials(call)),
        );
        let position = &self.stated.position;
        let call = match &mut open[..] {
            [only] => only,
            _ if has_secret && self.stated.fields.is_empty() => return Some(()),
            [] if self.stated.fields.is_empty() && self.stated.names.is_empty() => return Some(()),
            _ => {
                let help = "write the `body` of each request, with `{username}` and `{password}` where they belong";
                return refuse(
                    position,
                    "the login has no single request for its credentials",
                    help,
                    sink,
                );
            }
        };
        let request = &mut call.request;
        let mut usual = Grant {
            form: request.form,
            ..grant.clone()
        };
        self.name_properties(call.operation, &mut usual);
        let takes_basic = !has_secret && call.operation.is_some_and(|one| self.takes_basic(one));
        if takes_basic {
            let pair = "{username}:{password}".to_owned();
            request.parameters.insert("basic".to_owned(), pair);
        }
        let has_members = !has_secret || !usual.fields.is_empty();
        if has_members && request.body.is_empty() && request.method != Method::Get {
            request.body = usual_body(&usual, !has_secret).to_string();
        }
        Some(())
    }

    fn may_take_credentials(&self, call: &Call<'_>) -> bool {
        let has_room = call.request.body.is_empty() && call.request.method != Method::Get;
        has_room
            || call
                .operation
                .is_some_and(|one| self.takes_basic(one) && one.security.is_some())
    }

    /// Gives each request its outputs. A login without any has the token that its last response is documented to have.
    pub(super) fn locate_outputs(&self, calls: &mut [Call<'_>], sink: &mut Sink) {
        for call in calls.iter_mut() {
            for (name, Placed { value, position }) in &call.stated.outputs {
                check_output(value, position, sink);
                let from = self.locate(&value.from, call, position, sink);
                let output = LoginOutput {
                    from,
                    ..value.clone()
                };
                call.request.outputs.insert(name.clone(), output);
            }
        }
        let has_send = self
            .mapping
            .provider
            .hooks
            .logins
            .get(self.key)
            .is_some_and(|login| !login.sends.is_empty());
        let mut outputs = calls.iter().flat_map(|call| &call.request.outputs);
        let has_session =
            outputs.any(|(name, output)| has_send || name == "token" || output.cookie().is_some());
        let Some(last) = calls.last_mut() else { return };
        if has_session || !last.request.outputs.is_empty() {
            return;
        }
        let from = last.operation.and_then(|one| login::token(self.api, one));
        let from = from.unwrap_or_else(|| "/access_token".to_owned());
        if self.find(last, &from) == Found::Missing {
            let help = "add `token` with the property, `header:NAME` or `cookie:NAME` that has it";
            report(
                &last.stated.call.position,
                "the document shows no token in the login's response",
                help,
                sink,
            );
        }
        let token = LoginOutput {
            from,
            ..LoginOutput::default()
        };
        last.request.outputs.insert("token".to_owned(), token);
    }

    /// The location of the `written` expiry, in the response of any step.
    pub(super) fn expiry(&self, written: &str, calls: &[Call<'_>], sink: &mut Sink) -> String {
        let has_it =
            |call: &&Call<'_>| self.find(call, &self.pointer(written, call)) != Found::Missing;
        let call = calls.iter().rfind(has_it).or(calls.last());
        let position = self.stated.position.child("expires");
        if written.starts_with("cookie:") {
            report(
                &position,
                "`expires` cannot name a cookie",
                "remove it: a cookie's `Max-Age` counts anyway",
                sink,
            );
        }
        call.map_or_else(String::new, |call| {
            self.locate(written, call, &position, sink)
        })
    }

    /// The model's location for the `written` one, which is checked against the document.
    fn locate(
        &self,
        written: &str,
        call: &Call<'_>,
        position: &Position,
        sink: &mut Sink,
    ) -> String {
        if written.is_empty() || written.starts_with("header:") || written.starts_with("cookie:") {
            return written.to_owned();
        }
        let pointer = self.pointer(written, call);
        if let Some(operation) = call.operation
            && !call.stated.undocumented
        {
            let response = (operation, operation.success());
            response_property::report(
                self.api,
                response,
                (&pointer, position),
                Wanted::Single,
                sink,
            );
        }
        pointer
    }

    /// `data.key` is a property path, unless the response has a property of that very name.
    fn pointer(&self, written: &str, call: &Call<'_>) -> String {
        let whole = json_pointer::normalize(written);
        match self.find(call, &whole) {
            Found::At(_) => whole,
            Found::Open | Found::Missing => property_path::pointer(written),
        }
    }

    fn find(&self, call: &Call<'_>, pointer: &str) -> Found {
        let response = call.operation.and_then(Operation::success);
        response.map_or(Found::Open, |schema| {
            response_property::find(self.api, schema, pointer)
        })
    }
}

/// The template of the body that `grant` describes, with or without its username and password.
fn usual_body(grant: &Grant, has_user: bool) -> Json {
    let names = grant
        .names
        .as_ref()
        .map_or(USER, |names| [&names.username, &names.password]);
    let user = names.into_iter().zip(["{username}", "{password}"]);
    let user = user.filter(|(name, _)| has_user && !name.is_empty());
    let fields = grant.fields.iter().map(|(name, value)| (&**name, &**value));
    let mut body = json!({});
    for (name, template) in user.chain(fields) {
        let steps = match name.starts_with('/') && !grant.form {
            true => Vec::from_iter(Pointer::parse(name).segments().map(|step| step.to_string())),
            false => vec![name.to_owned()],
        };
        let member = steps.iter().fold(&mut body, |holder, step| {
            if !holder.is_object() {
                *holder = json!({});
            }
            &mut holder[step]
        });
        *member = template.into();
    }
    body
}

fn with_attribute_names(path: &str) -> String {
    infer::parameters(path)
        .iter()
        .fold(path.to_owned(), |path, parameter| {
            let name = naming::attribute(parameter).unwrap_or_else(|_| parameter.clone());
            path.replace(&format!("{{{parameter}}}"), &format!("{{{name}}}"))
        })
}

/// Reports a body that the request cannot send.
pub(super) fn check(call: &Call<'_>, sink: &mut Sink) {
    let (request, position) = (&call.request, &call.stated.position);
    if request.method == Method::Get && !request.body.is_empty() {
        let help = "send its values under `query`, `headers` or `basic`";
        report(&position.child("body"), "a GET has no body", help, sink);
    }
    if request.form && request.body.starts_with(['"', '[']) {
        let help = "write an object with one member for each field, or set `form` to false";
        report(
            &position.child("body"),
            "the body of a form must be an object",
            help,
            sink,
        );
    }
}

fn check_output(output: &LoginOutput, position: &Position, sink: &mut Sink) {
    if let Err(error) = regress::Regex::new(&output.pattern) {
        let message = format!("the pattern is not a regular expression: {error}");
        report(
            &position.child("pattern"),
            &message,
            "write it as for JSON Schema, in single quotes",
            sink,
        );
    }
    if output.from.starts_with("header:") && output.from[7..].eq_ignore_ascii_case("set-cookie") {
        report(
            position,
            "a cookie is not read as a header",
            "write `cookie:NAME`, or `cookie:*` for all",
            sink,
        );
    }
}
