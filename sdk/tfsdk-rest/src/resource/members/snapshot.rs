//! Reads a list of objects between the requests that change it. The server may give its elements new ids with each
//! request, and its reads may lag behind.

use super::list::List;
use super::session::Session;
use crate::declaration::Attribute;
use crate::failure::Failure;
use crate::resource::members;
use crate::resource::waiting::consistency;
use crate::value::secrets::may_be_secret;
use crate::value::{changed, decode_quietly, elements, member, projection};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::ElementEdit;

/// One read of the parent.
#[derive(Debug, Default)]
pub(crate) struct Snapshot {
    pub object: Value,
    pub elements: Vec<Value>,
    /// The elements as the API returns them.
    json: Vec<Json>,
}

impl Snapshot {
    pub(crate) fn of(list: &List, object: &Value) -> Self {
        Self {
            elements: elements(member(object, list.attribute.name)).to_vec(),
            ..Self::default()
        }
    }

    /// The elements with the key of `element`, or else with another spelling of it.
    pub(crate) fn with_key(&self, list: &List, element: &Value) -> Vec<&Value> {
        let exact = self.with_exact_key(list, element);
        let similar = (self.elements.iter()).filter(|one| list.have_like_keys(one, element));
        match exact.is_empty() {
            true => similar.collect(),
            false => exact,
        }
    }

    fn with_exact_key(&self, list: &List, element: &Value) -> Vec<&Value> {
        let (key, all) = (list.key_of(element), self.elements.iter());
        all.filter(|one| list.key_of(one) == key).collect()
    }

    pub(crate) fn has(&self, list: &List, element: &Value) -> bool {
        !self.with_key(list, element).is_empty()
    }

    fn json_of(&self, list: &List, element: &Value) -> Json {
        let is_it = |json: &&Json| decode_quietly(list.element, json) == *element;
        self.json.iter().find(is_it).cloned().unwrap_or_default()
    }
}

/// A request for one element, as a read would show it.
#[derive(Clone, Debug)]
pub(crate) struct Trace {
    edit: ElementEdit,
    /// The element that it adds, or the one that it addresses as that was read.
    pub element: Value,
    /// The members that an update changes.
    pub members: Vec<&'static Attribute>,
    /// Those of them whose change a read can show.
    visible: Vec<&'static str>,
    /// Whether it is open if the server has applied it.
    pub is_doubtful: bool,
}

impl Trace {
    fn new(edit: ElementEdit, element: &Value) -> Self {
        Self {
            edit,
            element: element.clone(),
            members: Vec::new(),
            visible: Vec::new(),
            is_doubtful: true,
        }
    }

    pub(crate) fn added(element: &Value) -> Self {
        Self::new(ElementEdit::Add, element)
    }

    pub(crate) fn removed(stored: &Value) -> Self {
        Self::new(ElementEdit::Remove, stored)
    }

    pub(crate) fn updated(
        stored: &Value,
        members: Vec<&'static Attribute>,
        planned: &Value,
    ) -> Self {
        let visible = members.iter().filter(|one| {
            one.returned
                && !may_be_secret(one)
                && changed(one, member(planned, one.name), member(stored, one.name))
        });
        Self {
            visible: visible.map(|one| one.name).collect(),
            members,
            ..Self::new(ElementEdit::Patch, stored)
        }
    }

    pub(crate) fn is_addition(&self) -> bool {
        self.edit == ElementEdit::Add
    }

    pub(crate) fn is_removal(&self) -> bool {
        self.edit == ElementEdit::Remove
    }

    /// Whether a read can show that the server has applied it.
    pub(crate) fn is_visible(&self) -> bool {
        self.is_addition() || self.is_removal() || !self.visible.is_empty()
    }

    pub(crate) fn is_shown(&self, list: &List, read: &Snapshot) -> bool {
        let is_changed = |now: &Value| {
            let mut names = self.visible.iter();
            names.any(|name| member(now, name) != member(&self.element, name))
        };
        match self.edit {
            ElementEdit::Add => read.has(list, &self.element),
            ElementEdit::Remove => read.with_exact_key(list, &self.element).is_empty(),
            _ => read
                .with_key(list, &self.element)
                .into_iter()
                .any(is_changed),
        }
    }
}

impl Session<'_> {
    pub(crate) async fn read(&self) -> Result<Snapshot, Failure> {
        let (exchange, list) = (self.exchange, self.list);
        let reader = exchange.capturing(Vec::new(), true);
        let found = Box::pin(members::read_members(
            self.resource.declaration,
            &reader,
            self.known,
        ))
        .await?;
        let captured = reader.into_captured();
        exchange.note_read_of_members(&found.value, &captured);
        let json = captured.json;
        exchange.mask_secrets_of(&found.value);
        let all = projection::read(list.attribute, &json);
        let all = all.as_deref().and_then(Json::as_array).unwrap_or_default();
        Ok(Snapshot {
            json: all.to_vec(),
            elements: Snapshot::of(list, &found.value).elements,
            object: found.value,
        })
    }

    /// Reads until `is_current` holds, or for as long as reads may lag. Returns the last read.
    pub(crate) async fn read_until(
        &self,
        is_current: impl Fn(&Snapshot) -> bool,
    ) -> Result<Snapshot, Failure> {
        let mut retries = consistency::read_retries(self.resource.declaration, self.exchange);
        if self.is_processing {
            retries.extend(consistency::lag(self.resource.declaration, self.exchange) * 4);
        }
        loop {
            let snapshot = self.read().await?;
            if is_current(&snapshot) || !retries.pause().await {
                return Ok(snapshot);
            }
        }
    }

    /// Reads until the list shows all requests so far, unless the last read has followed them.
    pub(crate) async fn await_traces(&mut self) -> Result<(), Failure> {
        if self.snapshot.is_some() {
            return Ok(());
        }
        let due = self.traces.values().filter(|one| one.is_visible());
        let due = Vec::from_iter(due.filter(|trace| !self.is_undone(trace)));
        let list = self.list;
        let has_all = |read: &Snapshot| due.iter().all(|trace| trace.is_shown(list, read));
        self.snapshot = Some(self.read_until(has_all).await?);
        self.is_processing = false;
        Ok(())
    }

    /// Whether `trace` is a removal, and another element may have its key.
    fn is_undone(&self, trace: &Trace) -> bool {
        let mut staying = self.slots.iter().filter(|slot| !slot.state.is_null());
        trace.is_removal()
            && staying.any(|one| self.list.have_like_keys(&one.state, &trace.element))
    }

    /// The element of `slot` and its JSON, from a read that no request has followed.
    pub(crate) async fn locate(&mut self, slot: usize) -> Result<Option<(Value, Json)>, Failure> {
        self.await_traces().await?;
        let (list, own) = (self.list, &self.slots[slot]);
        let Some(snapshot) = &self.snapshot else {
            return Ok(None);
        };
        let mut found = match own.stored.is_null() {
            true => snapshot.with_key(list, &own.state),
            false => snapshot.with_exact_key(list, &own.stored),
        };
        if found.len() > 1 {
            found.retain(|one| **one == own.stored);
            if found.is_empty() {
                let text = "The API has several elements with one key, so the provider cannot identify this one.";
                return Err(Failure::new(text).or_advise("Remove the others outside Terraform."));
            }
        }
        let found = found.first().copied();
        Ok(found.map(|one| (one.clone(), snapshot.json_of(list, one))))
    }
}
