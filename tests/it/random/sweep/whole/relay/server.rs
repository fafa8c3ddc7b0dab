//! The server of a shape. It keeps its relays in a hub, which only the API for elements shows.

use super::paths::{MAIN, find, in_main, label, set};
use super::shape::{Feature, MASK, Rewrite, Role, SECRETS, Secrets, Shape, Update};
use crate::random::sweep::patch;
use crate::random::sweep::whole::terraform::Signals;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};
use std::collections::VecDeque;

/// What goes wrong during one apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// After so many writes, each is stored and gets a 500.
    Crash(usize),
    /// After so many writes, each is refused.
    Refusal(usize),
    /// Each write is missing from so many reads.
    Lag(usize),
    /// So many reads show what was there before the previous apply.
    Stale(usize),
}

pub struct Server {
    /// The true values.
    pub hub: Json,
    shape: Shape,
    trouble: Option<Trouble>,
    /// The number of writes in this apply.
    writes: usize,
    /// What the next reads show in place of the hub.
    stale: VecDeque<Json>,
    before_last_apply: Json,
    last_id: u64,
}

/// A status and a message.
type Rejection = (u16, &'static str);

fn error(status: u16, message: &str) -> Response {
    Response::new(status, json!({"message": message}))
}

fn elements<'a>(object: &'a mut Json, name: &str) -> impl Iterator<Item = &'a mut Json> + use<'a> {
    let list = object.get_mut(name).and_then(Json::as_array_mut);
    list.into_iter().flatten()
}

fn fill(object: &mut Json, name: &str, value: Json) {
    if object[name].is_null() {
        object[name] = value;
    }
}

fn value_at(hub: &Json, path: &str) -> Json {
    find(&mut hub.clone(), path).map_or(Json::Null, Json::take)
}

fn updated(mut object: Json, update: Update, body: &Json) -> Result<Json, Rejection> {
    let malformed = (400, "the body is malformed");
    match update {
        Update::JsonPatch => patch::commands(&mut object, body).ok_or(malformed)?,
        _ if !body.is_object() => return Err(malformed),
        Update::Put | Update::Echo => object = body.clone(),
        Update::MergePatch => patch::merge(&mut object, body),
        Update::Patch => {
            for (name, value) in body.as_object().into_iter().flatten() {
                object[name] = value.clone();
            }
        }
    }
    Ok(object)
}

impl Server {
    pub fn start(shape: &Shape, signals: &Signals) -> FakeApi<Self> {
        let server = Self {
            hub: json!({"motto": "onwards", "relays": []}),
            shape: shape.clone(),
            trouble: None,
            writes: 0,
            stale: VecDeque::new(),
            before_last_apply: Json::Null,
            last_id: 0,
        };
        let log = signals.log.clone();
        FakeApi::start(server, move |server, request| {
            let response = server.respond(request);
            let (status, body) = (response.status, &response.body);
            let line = format!("{} -> {status} {body}", request.summary());
            log.lock().unwrap().push(line);
            response
        })
    }

    pub fn begin_apply(&mut self, trouble: Option<Trouble>) {
        let earlier = std::mem::replace(&mut self.before_last_apply, self.hub.clone());
        if let Some(Trouble::Stale(reads)) = trouble {
            self.stale.resize(reads, earlier);
        }
        (self.trouble, self.writes) = (trouble, 0);
    }

    pub fn end_apply(&mut self) {
        self.trouble = None;
        self.stale.clear();
    }

    fn respond(&mut self, request: &Request) -> Response {
        if request.method() == "GET" {
            let hub = self.stale.pop_front().unwrap_or_else(|| self.hub.clone());
            return match self.shape.role {
                Role::Element => self.show(hub),
                _ => self.show(value_at(&hub, MAIN)),
            };
        }
        self.writes += 1;
        // Errors quote the secrets of the body, which the provider has to hide.
        let quote = || format!("cannot take {}", secrets_in(&request.json()));
        match self.trouble {
            Some(Trouble::Refusal(good)) if self.writes > good => return error(422, &quote()),
            Some(Trouble::Lag(reads)) => self.stale.resize(reads, self.hub.clone()),
            _ => {}
        }
        let is_update = request.method() != "POST";
        match (self.write(request), self.trouble) {
            (Err((status, message)), _) => error(status, message),
            (_, Some(Trouble::Crash(good))) if self.writes > good => error(500, &quote()),
            (Ok(Json::Null), _) => Response::empty(204),
            _ if is_update && self.shape.has(Feature::NoContent) => Response::empty(204),
            (Ok(object), _) => self.show(object),
        }
    }

    /// Returns the written object.
    fn write(&mut self, request: &Request) -> Result<Json, Rejection> {
        let segments = Vec::from_iter(request.path().split('/').skip(1));
        let body = request.json();
        match (request.method(), segments.as_slice()) {
            (_, ["hubs", _]) => {
                self.store_hub(updated(self.hub.clone(), self.shape.update, &body)?);
                Ok(self.hub.clone())
            }
            ("POST", ["relays"]) => self.add(MAIN, body),
            ("POST", _) => self.add(&in_main(&format!("slots.{}", label(&body))), body),
            (method, [_, _, "slots", id]) => self.write_slot(method, id, &body),
            ("DELETE", _) => Ok(self.store(MAIN, Json::Null)),
            _ if self.shape.rewrite == Rewrite::Envelope => self.update_relay(&body["changes"]),
            _ => self.update_relay(&body),
        }
    }

    fn add(&mut self, path: &str, object: Json) -> Result<Json, Rejection> {
        if find(&mut self.hub, path).is_some() {
            return Err((400, "it exists already"));
        }
        Ok(self.store(path, object))
    }

    fn update_relay(&mut self, body: &Json) -> Result<Json, Rejection> {
        let old = value_at(&self.hub, MAIN);
        if let Some(revision) = old["revision"].as_u64()
            && body["revision"] != revision + 1
        {
            return Err((412, "that is not the next revision"));
        }
        let mut relay = updated(old.clone(), self.shape.update, body)?;
        if !self.shape.has(Feature::SlotsInBody) {
            relay["slots"] = old["slots"].clone();
        }
        if self.shape.has(Feature::ResetsFilters) {
            relay["filters"] = body["filters"].clone();
        }
        Ok(self.store(MAIN, relay))
    }

    fn write_slot(&mut self, method: &str, id: &str, body: &Json) -> Result<Json, Rejection> {
        let mut relay = value_at(&self.hub, MAIN);
        let old = elements(&mut relay, "slots").find(|slot| slot["id"] == id);
        let old = old.ok_or((404, "no such slot"))?.take();
        let path = in_main(&format!("slots.{}", label(&old)));
        let slot = match method {
            "DELETE" => Json::Null,
            "PUT" => updated(old, Update::Put, body)?,
            _ => updated(old, Update::Patch, body)?,
        };
        Ok(self.store(&path, slot))
    }

    /// Returns the value with what the server has filled in.
    pub fn store(&mut self, path: &str, value: Json) -> Json {
        let mut hub = self.hub.clone();
        set(&mut hub, path, value);
        self.store_hub(hub);
        value_at(&self.hub, path)
    }

    fn store_hub(&mut self, mut hub: Json) {
        fill(&mut hub, "relays", json!([]));
        for relay in elements(&mut hub, "relays") {
            let old = value_at(&self.hub, &format!("relays.{}", label(relay)));
            self.complete_relay(relay, &old);
            for slot in elements(relay, "slots") {
                let old = value_at(&old, &format!("slots.{}", label(slot)));
                self.identify(slot, &old);
                self.keep_secret(slot, &old, "passphrase");
                fill(slot, "delay", self.shape.default_duration());
            }
        }
        patch::drop_nulls(&mut hub);
        self.hub = hub;
    }

    fn complete_relay(&mut self, relay: &mut Json, old: &Json) {
        fill(relay, "ttl", self.shape.default_duration());
        fill(&mut relay["limits"], "grace", self.shape.default_duration());
        self.keep_secret(relay, old, "password");
        if matches!(self.shape.role, Role::Object | Role::Parent) {
            self.identify(relay, old);
        }
        if self.shape.role == Role::Parent {
            fill(relay, "slots", json!([]));
        }
        if self.shape.rewrite == Rewrite::NextRevision {
            relay["revision"] = json!(old["revision"].as_u64().unwrap_or(0) + 1);
        }
    }

    fn identify(&mut self, object: &mut Json, old: &Json) {
        object["id"] = old["id"].clone();
        if old.is_null() {
            self.last_id += 1;
            object["id"] = json!(format!("x{}", self.last_id));
        }
    }

    fn keep_secret(&self, object: &mut Json, old: &Json, name: &str) {
        if self.shape.has(Feature::KeepsSecrets) && object.get(name).is_none() {
            object[name] = old[name].clone();
        }
    }

    fn show(&self, mut object: Json) -> Response {
        if object.is_null() {
            return error(404, "no such relay");
        }
        each_secret(&mut object, &mut |secret| match self.shape.secrets {
            Secrets::Masked if *secret != "" => *secret = json!(MASK),
            Secrets::Omitted => *secret = Json::Null,
            _ => {}
        });
        patch::drop_nulls(&mut object);
        Response::new(200, object)
    }
}

fn each_secret(json: &mut Json, visit: &mut dyn FnMut(&mut Json)) {
    for element in json.as_array_mut().into_iter().flatten() {
        each_secret(element, visit);
    }
    for (name, member) in json.as_object_mut().into_iter().flatten() {
        if SECRETS.contains(&name.as_str()) {
            visit(member);
        } else {
            each_secret(member, visit);
        }
    }
}

fn secrets_in(body: &Json) -> Json {
    let mut secrets = Vec::new();
    each_secret(&mut body.clone(), &mut |secret| secrets.push(secret.take()));
    Json::Array(secrets)
}
