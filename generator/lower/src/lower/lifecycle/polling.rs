//! Validates a `wait` of the mapping that polls an asynchronous operation: its URL, fields and status values must exist
//! in the document.

use crate::diagnostic::{Sink, nearest};
use crate::infer::{self, json_pointer, keywords};
use crate::lower::attribute::address;
use crate::lower::reference::lookup::unmatched;
use crate::lower::reference::response_property::{self, Found, Wanted};
use crate::mapping::Placed;
use crate::model::{AttributeMap, Sign, Wait};
use crate::openapi::{Api, Method, Operation};
use crate::source::Position;

/// The operations that may start the asynchronous one, and the attributes that its URL may use.
#[derive(Clone, Copy)]
pub struct Polling<'a> {
    pub api: &'a Api,
    pub calls: &'a [&'a Operation],
    pub attributes: &'a AttributeMap,
}

impl Polling<'_> {
    /// Reports the parts of `wait` that the document does not have.
    pub fn report(&self, wait: &Placed<Wait>, sink: &mut Sink) {
        let url = wait.position.child("operation").child("url");
        match &wait.value.sign {
            Sign::Attribute(_) | Sign::Gone => {}
            Sign::Header(name) => {
                for call in self.calls {
                    response_property::header(call, name, &url, sink);
                }
            }
            Sign::Answer(text) => {
                let pointer = response_property::pointer(text);
                let has = |call: &&&Operation| {
                    let response = call.success();
                    let found = response
                        .map(|response| response_property::find(self.api, response, &pointer));
                    matches!(found, Some(Found::At(_)))
                };
                if let Some(call) = self.calls.iter().find(has) {
                    let location = (pointer.as_str(), &url);
                    response_property::report(
                        self.api,
                        (call, call.success()),
                        location,
                        Wanted::Text,
                        sink,
                    );
                } else if !self.may_return(text) {
                    let message = format!("no documented response has `{text}`");
                    let help =
                        "check the name, because the provider does not poll if a response lacks it";
                    sink.push(
                        response_property::doubt(message, help)
                            .at_value(&url, "expected to hold the URL to poll"),
                    );
                }
            }
            Sign::Path(path) => {
                for name in infer::parameters(path) {
                    let known = address::has_scalar(self.attributes, &name);
                    if !known && !self.may_return(&name) {
                        let message = format!(
                            "`{{{name}}}` is neither an attribute nor a property of a documented \
                             response"
                        );
                        let help = "check the name, because the provider does not poll if a \
                            response lacks it";
                        sink.push(
                            response_property::doubt(message, help)
                                .at_value(&url, "used in this URL"),
                        );
                    }
                }
                self.check_fields(path, wait, sink);
            }
        }
    }

    /// Whether a response may have a value at the property path `text`.
    fn may_return(&self, text: &str) -> bool {
        let pointer = response_property::pointer(text);
        let mut responses = self
            .calls
            .iter()
            .filter_map(|call| call.success())
            .peekable();
        // A response without a schema may have anything.
        let unknown = responses.peek().is_none();
        unknown
            || responses.any(|response| {
                response_property::find(self.api, response, &pointer) != Found::Missing
            })
    }

    /// Validates the fields of `wait` against the response of the GET at `path`.
    pub fn check_fields(&self, path: &str, wait: &Placed<Wait>, sink: &mut Sink) {
        let place = wait.position.child("operation");
        let key = infer::key(path);
        let reads = |one: &&Operation| one.method == Method::Get;
        let mut all = self.api.operations.iter().filter(reads);
        let Some(call) = all.clone().find(|one| infer::key(&one.path) == key) else {
            let known: Vec<String> = all.by_ref().map(|one| one.path.clone()).collect();
            let help = match nearest(known, path) {
                Some(nearest) => format!("did you mean `{nearest}`?"),
                None => "use the path of a GET operation".to_owned(),
            };
            let message = format!("the document has no GET at `{path}`");
            let place = place.child("url");
            sink.push(
                response_property::doubt(message, &help)
                    .at_value(&place, "polled for the operation's status"),
            );
            return;
        };
        let keys = &wait.value;
        for (key, text, wanted) in [
            ("field", &keys.field, Wanted::Single),
            ("outcome", &keys.outcome, Wanted::Single),
            ("message", &keys.message, Wanted::Anything),
            ("error", &keys.error, Wanted::Anything),
            ("result", &keys.result, Wanted::Anything),
        ] {
            let Some(response) = call.success().filter(|_| !text.is_empty()) else {
                continue;
            };
            let (pointer, place) = (response_property::pointer(text), place.child(key));
            if response_property::find(self.api, response, &pointer) == Found::Missing {
                let message = format!("the response of `{}` has no property `{text}`", call.call());
                let known = json_pointer::suggestions(self.api, response, &pointer);
                let help = format!("use one that the document lists: `{}`", known.join("`, `"));
                sink.push(
                    response_property::doubt(message, &help)
                        .at(&place, "read from the polled response"),
                );
                continue;
            }
            let location = (pointer.as_str(), &place);
            response_property::report(self.api, (call, Some(response)), location, wanted, sink);
        }
        for (key, field, values) in [
            ("done", &keys.field, &keys.done),
            ("fail", &keys.field, &keys.fail),
            ("success", &keys.outcome, &keys.success),
        ] {
            self.check_statuses(call, field, (values, &place.child(key)), sink);
        }
    }

    /// Validates the `statuses` that the mapping lists at `place` against the enum of `field`.
    fn check_statuses(
        &self,
        call: &Operation,
        field: &str,
        (statuses, place): (&[String], &Position),
        sink: &mut Sink,
    ) {
        let Some(response) = call.success().filter(|_| !field.is_empty()) else {
            return;
        };
        let Found::At(found) =
            response_property::find(self.api, response, &response_property::pointer(field))
        else {
            return;
        };
        let values = keywords::enum_values(self.api, &found);
        if values.is_empty() {
            return;
        }
        for (index, state) in statuses.iter().enumerate() {
            if !state.is_empty() && !values.contains(state) {
                let text = format!(
                    "the document does not allow the value `{state}` for `{field}` in the \
                         response of `{}`",
                    call.call()
                );
                let place = place.child(&index.to_string());
                unmatched(sink, &place, text, state, values.clone());
            }
        }
    }
}
