//! Starts the operation object that the description has clients poll after a write.

use super::Exchange;
use super::write::enter_state;
use crate::description::{Location, Task};
use crate::progress::States;
use crate::respond::{self, Reply};
use crate::route::{Route, split};
use crate::sample::Sampler;
use crate::schema::Schema;
use crate::store::Store;
use crate::task::Written;
use crate::{codec, envelope, pointer, write};
use serde_json::{Value, json};

impl Exchange<'_> {
    /// Stores the task, and adds its URL to `reply`.
    pub(super) fn start_task(
        &self,
        task: &Task,
        store: &mut Store,
        written: &Written,
        mut reply: Reply,
    ) -> Reply {
        let document = self.request.document;
        let serial = store.new_entry("").serial;
        let mut schema = document.schema(&Value::Null);
        let path = match &task.url {
            Location::Path(template) => {
                let operation = format!("GET {template}");
                let Some(poll) = document.operation(&operation) else {
                    return reply;
                };
                schema = document.body(poll.success(false).1);
                let Some(template) = Route::of_name(&operation) else {
                    return reply;
                };
                let mut values = Vec::new();
                for (name, documented) in template.parameters.iter().zip(&poll.parameters) {
                    let parameter = &poll.parameter(documented)["schema"];
                    let at = format!("/{}", name.trim_start_matches('/').replace('.', "/"));
                    // The `id` of a response that is the task is not the object's.
                    let is_own = at == "/id" && self.returns_only(&schema, written);
                    let value = match self.in_response(&at).filter(|_| is_own) {
                        Some(field) => Some(write::new_id(self.request, serial, &field, parameter)),
                        None => self.task_parameter(&at, parameter, serial, &reply),
                    };
                    let value = value.or_else(|| self.placeholder(name, written.entry));
                    let value = value.unwrap_or_default();
                    reply = self.with_value(reply, &Location::Body(at), &value);
                    values.push(codec::encode(&value));
                }
                template.expand(&values)
            }
            location => {
                let path = format!("/_mock/tasks/{serial}");
                reply = self.with_value(reply, location, &self.request.url(&path));
                path
            }
        };
        let finished = self.finished(task, &schema, written, serial);
        store.progress.start(&path, self.states(task, &schema));
        store.progress.announce(&path, &mut reply);
        store.tasks.insert(path, finished);
        reply
    }

    /// The states of the status that the description names, or else of the documented one.
    fn states(&self, task: &Task, schema: &Schema) -> States {
        let document = self.request.document;
        let schema_at = |at: &str| {
            pointer::schema_at(schema, document.inside_envelope(at)).unwrap_or(schema.unknown())
        };
        let mut states = match task.done.at.rsplit_once('/') {
            Some((at, status)) => States::of(&schema_at(at), at, status, &task.done.values),
            None => States::by_document(schema, document.undocumented_envelope()),
        };
        if !task.error.is_empty() && schema_at(&task.done.at).values().is_empty() {
            states = states.with_error(&task.error, &schema_at(&task.error));
        }
        if let Some(outcome) = &task.outcome {
            states = states.with_outcome(&outcome.at, &schema_at(&outcome.at), &outcome.values);
        }
        states.with_result(&task.result)
    }

    /// Whether the response to the write is nothing but the `task`.
    fn returns_only(&self, task: &Schema, written: &Written) -> bool {
        let names = self.request.document.payload(self.request.route).names();
        names == task.names() && names != written.schema.names()
    }

    /// The value that the response has for a parameter of the task's path, or a new id if it may have one.
    fn task_parameter(
        &self,
        at: &str,
        parameter: &Value,
        serial: u64,
        reply: &Reply,
    ) -> Option<String> {
        let body = serde_json::from_str(&reply.body).unwrap_or_default();
        let returned = pointer::get(&body, at).as_ref().and_then(codec::text);
        let is_attribute = self.resource.placeholders.contains_key(&at[1..]);
        returned.or_else(|| {
            let field = self.in_response(at).filter(|_| !is_attribute)?;
            Some(write::new_id(self.request, serial, &field, parameter))
        })
    }

    /// The response to the last poll. Its samples have the task's `serial`, so that none equals the object's id.
    fn finished(&self, task: &Task, schema: &Schema, written: &Written, serial: u64) -> Value {
        let (request, document) = (self.request, self.request.document);
        let mut body = json!({});
        Sampler::new(serial).fill(schema, &mut body);
        if !task.done.at.is_empty() {
            let mut done = task.done.clone();
            done.at = document.inside_envelope(&task.done.at).to_owned();
            enter_state(&mut body, &done, schema);
        }
        pointer::remove(&mut body, document.inside_envelope(&task.error));
        let at = document.inside_envelope(&task.result);
        if let Some(result) = pointer::schema_at(schema, at).filter(|_| !at.is_empty()) {
            let value = match (result.kind(), result.exists()) {
                ("string" | "integer", _) if at.to_lowercase().ends_with("id") => {
                    codec::typed(&result, json!(codec::decode(split(written.key).1)))
                }
                ("string", _) => json!(request.url(written.key)),
                (_, true) => respond::view(&result, written.entry, &request.faults),
                (_, false) => respond::view(written.schema, written.entry, &request.faults),
            };
            pointer::set(&mut body, at, value);
        }
        let outer = Vec::from_iter(document.undocumented_envelope().split('/').skip(1));
        envelope::wrap(&outer, body)
    }
}
