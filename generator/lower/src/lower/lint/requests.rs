//! Warnings about requests that the mapping describes: those that lose the key.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::evidence::fields::{self, Input};
use crate::infer::{self, Form};
use crate::lower::context::Subject;
use crate::lower::identity::stated_keys;
use crate::lower::operation::crud::Crud;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{self, Attribute, Presence, Resource, Sent};
use crate::openapi::Operation;
use tfsdk_conventions::placeholder::{self, OTHERS, SPREAD};
use tfsdk_conventions::suggestion::{Suggestion, Value};

struct Lint<'a> {
    subject: Subject<'a>,
    entry: &'a ResourceMapping,
    crud: &'a Crud<'a>,
    resource: &'a Resource,
}

/// Checks a resource that has a mapping entry, unless there are errors already.
pub fn report(subject: Subject<'_>, crud: &Crud<'_>, resource: &Resource, sink: &mut Sink) {
    if let Some(entry) = subject.entry.filter(|_| !sink.has_errors()) {
        let lint = Lint {
            subject,
            entry,
            crud,
            resource,
        };
        lint.keys(sink);
    }
}

impl Lint<'_> {
    fn suggestion(&self) -> Suggestion {
        Suggestion::at(self.entry.position.pointer.segments())
    }

    /// Reports each read, update and delete that the mapping names and that does not send the object's key.
    fn keys(&self, sink: &mut Sink) {
        let (entry, crud, operations) = (self.entry, self.crud, &self.resource.operations);
        let read = operations.direct_read();
        let steps = [
            ("read", &entry.read, Some(crud.reading.call), read),
            (
                "update",
                &entry.update,
                crud.update,
                operations.update.as_ref(),
            ),
            (
                "delete",
                &entry.delete,
                crud.delete,
                operations.delete.as_ref(),
            ),
        ];
        let key = self.key();
        let is_keyless = key.is_none()
            && read.is_some_and(|read| self.key_input(crud.reading.call, read).is_some());
        if self.subject.proposal.form != Form::Item || key.is_none() && !is_keyless {
            return;
        }
        for (step, step_entry, operation, call) in steps {
            let Some(((step_entry, operation), call)) =
                step_entry.as_ref().zip(operation).zip(call)
            else {
                continue;
            };
            if step_entry.call.is_none()
                || key.is_some_and(|_| self.sends_key(call, step))
                || step == "delete"
                    && self.resource.deletes_others()
                    && self.key_input(operation, call).is_none()
            {
                continue;
            }
            let (name, call_name) = (&self.subject.proposal.name, operation.call());
            let message = match key {
                Some(key) => {
                    format!("`{call_name}` does not send `{key}`, which identifies a `{name}`")
                }
                None => format!(
                    "no attribute identifies a `{name}`, so `{call_name}` cannot address it"
                ),
            };
            let line = key
                .or_else(|| self.likely_key())
                .zip(self.key_input(operation, call))
                .map(|(key, input)| self.with_key(step, step_entry, call, key, &input));
            let help = match line {
                Some(line) => format!("if that is where the key goes, write {line}"),
                None => "put the key into its `query` or `body`; `gen explain body` shows how"
                    .to_owned(),
            };
            let diagnostic = if key.is_none() {
                Diagnostic::error
            } else {
                Diagnostic::warning
            };
            let mut diagnostic = diagnostic(Code::IdUntold, message);
            diagnostic.subjects = vec![name.clone()];
            sink.push(diagnostic.at(&step_entry.position, "").help(help));
        }
    }

    /// The key, unless it only names a parent.
    fn key(&self) -> Option<&str> {
        let parents = &self.resource.operations.create.path_parameters;
        let is_own = |key: &&String| {
            stated_keys::is_in_path(self.crud) || !parents.values().any(|parent| parent == *key)
        };
        self.resource.key().filter(is_own).map(String::as_str)
    }

    fn likely_key(&self) -> Option<&str> {
        let attributes = &self.resource.attributes;
        let is_key = |one: &Attribute| {
            one.presence != Presence::Computed
                && one.sent != Sent::Never
                && one.kind.is_string_or_number()
        };
        let mut required = attributes
            .iter()
            .filter(|(_, one)| is_key(one) && one.presence == Presence::Required);
        let only = required.next().filter(|_| required.next().is_none());
        let named = ["id", "name"]
            .into_iter()
            .find(|name| attributes.contains_key(*name));
        named.or(only.map(|(name, _)| name.as_str()))
    }

    /// Whether `call` sends any value that identifies the object, such as an id beside a name.
    fn sends_key(&self, call: &model::Operation, step: &str) -> bool {
        let (operations, attributes) = (&self.resource.operations, &self.resource.attributes);
        let import = &self.resource.import;
        let is_parent = |name: &str| {
            operations
                .create
                .path_parameters
                .values()
                .any(|parent| parent == name)
                && self.key() != Some(name)
        };
        let is_key = |name: &str| {
            let is_assigned = attributes
                .find(name)
                .is_some_and(|one| one.presence == Presence::Computed);
            !is_parent(name)
                && (import.iter().any(|key| key == name)
                    || is_assigned
                    || step != "update"
                        && attributes
                            .find(name)
                            .is_some_and(|one| one.sent != Sent::Never))
        };
        let is_in_object = |key: &str| {
            attributes
                .get(key.split('.').next().unwrap_or(key))
                .is_some_and(|one| {
                    one.presence != Presence::Computed
                        && matches!(one.sent, Sent::Always | Sent::OnUpdate)
                })
        };
        // A read may select the object in its response.
        let envelope = if step == "read" {
            &call.unwraps[..]
        } else {
            ""
        };
        let in_names =
            placeholder::in_pointer(&call.wraps).chain(placeholder::in_pointer(envelope));
        call.inputs()
            .chain(in_names)
            .chain(call.always.iter().map(String::as_str))
            .any(is_key)
            || call.sends_object() && self.key().is_some_and(is_in_object)
    }

    /// The input that probably takes the key: the only scalar one that is neither a constant nor a value to update.
    fn key_input(&self, operation: &Operation, call: &model::Operation) -> Option<Input> {
        let api = self.subject.context.api;
        let created = fields::Object::taken(api, self.crud.create, &self.subject.proposal.noun);
        let mut inputs = fields::inputs(api, operation);
        inputs.retain(|one| {
            let is_constant = matches!(
                call.query.get(&one.name),
                Some(model::Argument::Constant(_))
            );
            let is_value = std::ptr::eq(operation, self.crud.update.unwrap_or(self.crud.create))
                && created.all.get(&one.name).is_some();
            (one.is_scalar || one.is_list_of_scalars) && !is_constant && !is_value
        });
        if inputs.len() > 1 || inputs.iter().any(|one| one.is_in_query) {
            inputs.retain(|one| one.is_required);
        }
        inputs.pop().filter(|_| inputs.is_empty())
    }

    /// The mapping line that would send `key` as `input`.
    fn with_key(
        &self,
        step: &str,
        step_entry: &OperationMapping,
        call: &model::Operation,
        key: &str,
        input: &Input,
    ) -> Suggestion {
        let value = Value::from(format!("{{{key}}}"));
        let mut members = vec![(
            input.name.clone(),
            if input.is_scalar {
                value
            } else {
                Value::list([value])
            },
        )];
        if step == "update" && !input.is_in_query && step_entry.template().is_none() {
            let wrap = infer::json_pointer::normalize(&call.wraps);
            let outer = infer::json_pointer::steps(&wrap)
                .into_iter()
                .next()
                .filter(|_| !wrap.is_empty() && step_entry.wrap.is_none());
            members.push((outer.unwrap_or_else(|| SPREAD.to_owned()), OTHERS.into()));
        }
        let place = if input.is_in_query { "query" } else { "body" };
        let call = step_entry.call.as_deref().unwrap_or_default();
        self.suggestion().set(
            step,
            Value::object([("call", call.into()), (place, Value::Object(members))]),
        )
    }
}
