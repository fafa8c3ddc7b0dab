//! Writes the mapping entries that may make a resource of a family with one of its creates, the best first.
//!
//! | Choice | In this order |
//! | --- | --- |
//! | The object is read | By its own operation; in its list; not at all |
//! | Its id comes from | The response or the configuration; a search of the list; a response that the document omits |
//! | It is updated | By the family's update; by replacement |

use super::creates::takes_list;
use super::families::Family;
use crate::infer::evidence::fields::{self, Object};
use crate::infer::{self, Proposal};
use crate::lexicon::{last_word, writes};
use crate::naming;
use crate::openapi::{Api, Method, Operation};
use tfsdk_conventions::id;
use tfsdk_conventions::placeholder::{OTHERS, SPREAD};
use tfsdk_conventions::suggestion::Value;

#[derive(Clone)]
pub struct Entry {
    keys: Vec<(String, Value)>,
    /// Why inference has not made the resource by itself.
    pub cause: String,
    /// Whether it relies on an id in a response that the document does not describe.
    pub assumes_id: bool,
    /// Whether the cause is only that inference has not paired the operations.
    pub is_plain: bool,
}

impl Entry {
    fn new(cause: String) -> Self {
        Self {
            keys: Vec::new(),
            cause,
            assumes_id: false,
            is_plain: false,
        }
    }

    pub fn with(mut self, key: &str, value: impl Into<Value>) -> Self {
        let value = value.into();
        match self.keys.iter_mut().find(|(own, _)| own == key) {
            Some((_, known)) => *known = value,
            None => self.keys.push((key.to_owned(), value)),
        }
        self
    }

    fn without(mut self, key: &str) -> Self {
        self.keys.retain(|(own, _)| own != key);
        self
    }

    /// In YAML's flow style.
    pub fn text(&self) -> String {
        Value::Object(self.keys.clone()).to_string()
    }
}

/// The operations from which the entries are made.
pub struct Draft<'a> {
    pub api: &'a Api,
    pub family: &'a Family<'a>,
    pub create: &'a Operation,
    pub update: Option<&'a Operation>,
}

impl Draft<'_> {
    /// Those in which something reads the object.
    pub fn with_read(&self) -> Vec<Entry> {
        let object = &self.family.object;
        let direct = self
            .operation(object.read)
            .map(|read| Value::from(read.call()));
        let listed = self
            .operation(object.list)
            .map(|list| Value::object([("list", list.call().into())]));
        let reads = direct.into_iter().chain(listed);
        reads
            .flat_map(|read| self.variants(self.plain(("read", read))))
            .collect()
    }

    /// Those without a read. `failure` says why none of the others works.
    pub fn without_read(&self, failure: Option<&str>) -> Vec<Entry> {
        let mut entry = self.plain(("skip", Value::list(["read"])));
        entry.is_plain = false;
        entry.cause = match failure {
            Some(failure) => format!("{failure}; its entry reads nothing"),
            None => format!(
                "no operation reads the objects that `{}` creates",
                self.create.call()
            ),
        };
        self.variants(entry)
    }

    fn operation(&self, index: Option<usize>) -> Option<&Operation> {
        index.map(|index| &self.api.operations[index])
    }

    fn plain(&self, (read_key, read): (&str, Value)) -> Entry {
        let call = self.create.call();
        let mut entry = if takes_list(self.api, self.create) {
            let cause = format!("`{call}` takes a list, and its entry sends a list of one");
            Entry::new(cause).with(
                "create",
                Value::object([("call", call.into()), ("wrap", "0".into())]),
            )
        } else {
            let item = infer::path(self.api, &self.family.object);
            let cause =
                format!("the document does not show that `{call}` creates the objects at `{item}`");
            let entry = Entry {
                is_plain: true,
                ..Entry::new(cause)
            };
            entry.with("create", call)
        };
        entry = entry.with(read_key, read);
        for (key, operation) in [
            ("update", self.update),
            ("delete", self.operation(self.family.object.delete)),
        ] {
            if let Some(operation) = operation {
                entry = entry.with(key, operation.call());
            }
        }
        entry
    }

    /// `plain` with each source of the id, and then the same without an update.
    fn variants(&self, plain: Entry) -> Vec<Entry> {
        let (searching, assuming) = (self.searching(&plain), self.assuming_id(&plain));
        let mut entries: Vec<Entry> = [plain]
            .into_iter()
            .chain(searching)
            .chain(assuming)
            .collect();
        if self.update.is_some() {
            let replacing: Vec<Entry> = entries
                .iter()
                .map(|entry| entry.clone().without("update"))
                .collect();
            entries.extend(replacing);
        }
        entries
    }

    /// Finds a new object in the list, by a name that the create takes.
    fn searching(&self, plain: &Entry) -> Option<Entry> {
        let list = self.operation(self.family.object.list)?;
        let shown = Object::listed(self.api, list)?.own;
        let inputs = fields::inputs(self.api, self.create);
        let mut names = id::UNIQUE.iter().copied().chain(id::marked());
        let (input, property) = names.find_map(|name| {
            let input = inputs
                .iter()
                .find(|input| naming::fold(&input.name) == naming::fold(name))?;
            Some((input, shown.get(name)?))
        })?;
        let attribute = naming::attribute(&input.name).ok()?;
        let condition = Value::object([(property, attribute.as_str().into())]);
        let find = Value::object([("list", list.call().into()), ("where", condition)]);
        let mut entry = plain.clone().with("find", find);
        entry.is_plain = false;
        if !input.is_required {
            let required = Value::object([("required", true.into())]);
            entry = entry.with(
                "attributes",
                Value::object([(attribute.as_str(), required)]),
            );
        }
        entry.cause = format!(
            "the response of `{}` lacks the id, so its entry finds a new object by `{attribute}`",
            self.create.call()
        );
        Some(entry)
    }

    /// Takes the id from a response whose properties the document omits.
    fn assuming_id(&self, plain: &Entry) -> Vec<Entry> {
        let is_undescribed = Object::returned(self.api, self.create, "").own.is_empty()
            && !infer::wording::has_status(self.create, "204");
        let Some(key) = &self.family.key else {
            return Vec::new();
        };
        if !is_undescribed {
            return Vec::new();
        }
        let mut entry = plain.clone();
        (entry.assumes_id, entry.is_plain) = (true, false);
        entry.cause = format!(
            "the response of `{}` has no schema with properties; its entry assumes that it has the `{key}`",
            self.create.call()
        );
        let object = &self.family.object;
        let item = self.operation(object.delete.or(object.read));
        if item.is_some_and(|item| !infer::parameters(&item.path).contains(key)) {
            return self.with_keys_in_inputs(entry, key);
        }
        let reads_by_id =
            |(own, value): &(String, Value)| own == "read" && matches!(value, Value::String(_));
        let is_read = entry.keys.iter().any(reads_by_id);
        let stated = entry.clone().with("id", assumed_pointer(key));
        let has_body = self.create.success().is_some();
        if !is_read {
            return self.unconfirmed(stated, key).into_iter().collect();
        }
        if has_body {
            return vec![stated];
        }
        // Without any documented body, the provider tries the `Location` header and the values of the response.
        let mut entries = vec![entry];
        if self.omits_bodies() {
            entries.push(stated);
        }
        entries
    }

    /// The `entry`, if its id can be assumed although no read confirms it: the create returns a body with status 201.
    fn unconfirmed(&self, mut entry: Entry, key: &str) -> Option<Entry> {
        let has_body = self.create.success().is_some() || self.omits_bodies();
        let is_unread = entry.keys.iter().any(|(own, _)| own == "skip");
        if !is_unread || !has_body || !infer::wording::has_status(self.create, "201") {
            return None;
        }
        if self.has_update_without(key) {
            entry
                .cause
                .push_str(", and replaces the object at each change");
            let skipped = Value::list(["read", "update"]);
            return Some(entry.without("update").with("skip", skipped));
        }
        Some(entry)
    }

    /// Whether an update lacks the `key` in its path. Nothing shows then which property of its body selects the object.
    fn has_update_without(&self, key: &str) -> bool {
        let at_collection = self.api.operations.iter().filter(|operation| {
            matches!(operation.method, Method::Patch | Method::Put)
                && operation.path == self.create.path
        });
        let mut updates = self.update.into_iter().chain(at_collection);
        let has_key =
            |update: &Operation| infer::parameters(&update.path).iter().any(|own| own == key);
        updates.next().is_some_and(|update| !has_key(update))
    }

    /// Whether even the `GET` of the collection or the object has no schema. The create may then return a body too.
    fn omits_bodies(&self) -> bool {
        let read = self.operation(self.family.object.read);
        let lists = self.api.operations.iter().filter(|operation| {
            operation.method == Method::Get && operation.path == self.create.path
        });
        lists.chain(read).any(|get| get.success().is_none())
    }

    /// Sends the attribute `id` as the `key` in each query or body. The update's schema may already give that attribute.
    fn with_keys_in_inputs(&self, mut entry: Entry, key: &str) -> Vec<Entry> {
        let object = &self.family.object;
        let steps = [
            ("read", self.operation(object.read)),
            ("update", self.update),
            ("delete", self.operation(object.delete)),
        ];
        for (step, operation) in steps {
            let is_named = entry
                .keys
                .iter()
                .any(|(own, value)| own == step && matches!(value, Value::String(_)));
            if is_named && let Some(operation) = operation {
                entry = entry.with(step, self.sending_key(operation, key));
            }
        }
        let entry = entry.with("id", format!("/{key}"));
        let documented: Vec<(&str, Value)> = vec![("computed", true.into()), ("from", key.into())];
        let undocumented = [&documented[..], &[("undocumented", true.into())]].concat();
        let with_id = |settings: Vec<(&str, Value)>| {
            entry.clone().with(
                "attributes",
                Value::object([("id", Value::object(settings))]),
            )
        };
        vec![with_id(documented), with_id(undocumented)]
    }

    fn sending_key(&self, operation: &Operation, key: &str) -> Value {
        let mut members = vec![(key, Value::from("{id}"))];
        let is_in_query =
            operation.method == Method::Get || fields::in_query(operation).get(key).is_some();
        let is_update = self
            .update
            .is_some_and(|update| std::ptr::eq(update, operation));
        if is_update && !is_in_query {
            members.push((SPREAD, OTHERS.into()));
        }
        let place = if is_in_query { "query" } else { "body" };
        Value::object([
            ("call", operation.call().into()),
            (place, Value::object(members)),
        ])
    }
}

/// The likeliest location of the path parameter `key` in a response: `/uuid` for `disk_uuid`.
fn assumed_pointer(key: &str) -> String {
    if writes::is_opaque_id(key) {
        format!("/{}", last_word(key))
    } else {
        format!("/{key}")
    }
}

/// Manages the settings of an object that exists already, and leaves it at a destroy.
pub fn adoption(api: &Api, object: &Proposal, cause: &str) -> Option<Entry> {
    let (read, update) = (
        api.operations[object.read?].call(),
        api.operations[object.update?].call(),
    );
    let entry = Entry::new(format!(
        "{cause}; its entry updates one that exists, and never deletes it"
    ))
    .with("create", update.as_str())
    .with("read", read)
    .with("update", update)
    .with("on_conflict", "adopt")
    .with("on_destroy", "forget");
    Some(entry)
}
