//! Prints operations as the document has them, for a reviewer who wants to add a resource or a request.

use super::{Document, Status, bodies, examples, operation};
use crate::fit::body::Body;
use crate::row::{Detail, Label, Row, Weight};
use crate::spelling::{self, first_words, word, words};
use gen_input::openapi::{Location, Operation};
use gen_lower::infer;
use tfsdk_conventions::collections::OrderBy;

/// How many bytes of a description a brief sheet quotes.
const LIMIT: usize = 1500;
/// The most operations that a brief sheet shows with their bodies. It gives the others a line each.
const MOST_DETAILED: usize = 8;
const MOST_NAMES: usize = 30;

impl Document<'_> {
    /// The operations that `selector` means: `METHOD /path` is one, and `/path` all at that path and below it.
    pub fn select(&self, selector: &str) -> Vec<usize> {
        let (method, path) = selector.split_once(' ').unwrap_or(("", selector));
        let (path, fragment) = path.trim().split_once('#').unwrap_or((path.trim(), ""));
        let key = infer::key(path);
        let is_meant = |operation: &Operation| {
            let rest = infer::key(&operation.path)
                .strip_prefix(&key)
                .map(str::to_owned);
            let is_at_path = match method {
                "" => rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', ':', '.'])),
                _ => {
                    rest.as_deref() == Some("")
                        && operation.method.as_str().eq_ignore_ascii_case(method)
                }
            };
            is_at_path && operation.path.ends_with(fragment)
        };
        let numbers = 0..self.api.operations.len();
        numbers
            .filter(|number| is_meant(&self.api.operations[*number]))
            .collect()
    }

    pub fn paths(&self) -> impl Iterator<Item = &str> {
        self.api
            .operations
            .iter()
            .map(|operation| operation.path.as_str())
    }

    /// An operation that a resource sends has only one line, unless it is the only one that was asked for.
    pub fn operation_rows(&self, numbers: &[usize], detail: Detail) -> Vec<Row> {
        let is_wanted =
            |number: &usize| numbers.len() == 1 || self.uses[*number].resources.is_empty();
        let mut by_depth = Vec::from_iter(numbers.iter().copied().filter(is_wanted));
        by_depth.order_by_key(|number| self.api.operations[*number].path.matches('/').count());
        if detail == Detail::Brief {
            by_depth.truncate(MOST_DETAILED);
        }
        let mut rows = Vec::new();
        for number in numbers {
            let (operation, usage) = (&self.api.operations[*number], &self.uses[*number]);
            let call = spelling::call(operation.method.as_str(), &operation.path);
            let mut row =
                Row::new(Label::Operation, &call, &call).with_details([match usage.status {
                    _ if !usage.resources.is_empty() => {
                        format!("called by {}", words(&usage.resources))
                    }
                    Status::Used => "used, but not by a resource".to_owned(),
                    Status::Ignored => "ignored on purpose".to_owned(),
                    Status::Unused => "unused".to_owned(),
                }]);
            if by_depth.contains(number) {
                rows.extend(self.detailed(operation, row, numbers.len() == 1));
            } else {
                operation::describe(operation, &mut row, 0, "");
                rows.push(row);
            }
        }
        rows
    }

    fn detailed(&self, operation: &Operation, mut row: Row, is_alone: bool) -> Vec<Row> {
        let api = self.api;
        operation::describe(operation, &mut row, LIMIT, "");
        operation::add_responses(self, operation, &mut row);
        for quote in examples::all(self, operation) {
            row.add_quote(quote);
        }
        let statuses = words(operation.responses.iter().map(|response| &response.status));
        row.add_details([format!("returns {statuses}")]);
        if let Some(media) = operation
            .body()
            .or(operation.commands())
            .filter(|media| media.name != "application/json")
        {
            row.add_details([format!("accepts {}", word(&media.name))]);
        }
        let step = row.subject.clone();
        let mut rows = vec![row];
        for parameter in operation
            .parameters
            .iter()
            .filter(|parameter| is_alone || parameter.location != Location::Path)
        {
            let row = operation::of_parameter(self, Label::Attribute, &step, parameter);
            let is_minor = self.is_everywhere(&parameter.name) && !is_alone;
            rows.push(row.with_weight(if is_minor {
                Weight::Minor
            } else {
                Weight::Line
            }));
        }
        let media = operation.body().or(operation.commands());
        let request = Body::of(
            media
                .and_then(|media| media.schema.as_ref())
                .map(|schema| api.schema(schema)),
        );
        rows.extend(self.properties(&step, "request", &request, true));
        let response = Body::of(operation.success().map(|schema| api.schema(schema)));
        rows.extend(self.properties(&step, "response", &response, is_alone));
        rows
    }

    /// A row for the body, and if it `is_listed` one for each top-level property.
    fn properties(&self, step: &str, side: &str, body: &Body, is_listed: bool) -> Vec<Row> {
        let Some(schema) = body.schemas.first() else {
            return Vec::new();
        };
        let object = self.object_in(body);
        let names = object.names(self.api);
        let row = |name: &str| Row::new(Label::Attribute, &format!("{step} {name}"), name);
        let mut whole = row(side).with_details([bodies::type_name(self.api, schema)]);
        if !is_listed && !names.is_empty() {
            whole.add_details([format!("contains {}", self.outline(&object))]);
        }
        let mut rows = vec![whole];
        for name in names.iter().filter(|_| is_listed) {
            let property = object.at(self.api, &bodies::pointer(name));
            let mut row =
                operation::of_input(self, row(&format!("{side} {}", word(name))), &property, "");
            let members = self.outline(&self.object_in(&property));
            if !members.is_empty() {
                row.add_details([format!("contains {members}")]);
            }
            rows.push(row);
        }
        rows
    }

    /// The object itself, or the elements of a list.
    fn object_in(&self, body: &Body) -> Body {
        match body.names(self.api).is_empty() {
            true => body.elements(self.api),
            false => body.clone(),
        }
    }

    /// The names of the properties. Those of a small object, which may be an envelope, come with their members.
    fn outline(&self, object: &Body) -> String {
        const LARGEST_ENVELOPE: usize = 4;
        let names = object.names(self.api);
        if names.len() > LARGEST_ENVELOPE {
            return first_words(names, MOST_NAMES);
        }
        let names = names.iter().map(|name| {
            let members = self
                .object_in(&object.at(self.api, &bodies::pointer(name)))
                .names(self.api);
            match members.is_empty() {
                true => word(name),
                false => format!("{} ({})", word(name), first_words(members, MOST_NAMES)),
            }
        });
        Vec::from_iter(names).join(", ")
    }
}
