//! A server with one tray. A create takes the place of the last tray.

use super::{Destroy, Extra, Gone, Identity, Tray};
use crate::random::sweep::claims::subject::Api;
use crate::random::sweep::claims::values::find;
use crate::random::sweep::patch::{drop_nulls, merge};
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};

pub struct TrayApi {
    tray: Tray,
    stored: Json,
    writes: u64,
    /// How many more reads it takes until the last write is done.
    busy: u64,
}

impl TrayApi {
    pub fn new(tray: Tray) -> Self {
        let mut api = Self {
            tray,
            stored: Json::Null,
            writes: 0,
            busy: 0,
        };
        if tray.identity == Identity::Singleton {
            api.store(json!({"name": "factory"}));
            api.busy = 0;
        }
        api
    }

    fn store(&mut self, mut values: Json) {
        let has_own = self.tray.has_own_defaults;
        let depth = if has_own { 5 } else { 3 };
        self.stored = json!({"is_active": has_own, "depth": depth, "shelf": "low"});
        drop_nulls(&mut values);
        merge(&mut self.stored, &values);
        self.writes += 1;
        if self.tray.extra == Extra::Version {
            self.stored["version"] = json!(self.writes);
        }
        self.busy = if self.tray.is_awaited { 3 } else { 0 };
    }

    fn shown(&self, status: u16) -> Response {
        let mut shown = self.stored.clone();
        shown["phase"] = json!(if self.busy > 0 { "busy" } else { "live" });
        Response::new(status, shown)
    }

    fn create(&mut self, body: &Json) -> Response {
        let mut values = body.get("tray").unwrap_or(body).clone();
        if self.tray.identity == Identity::Assigned {
            values["id"] = json!(format!("t{}", self.writes));
        }
        if self.tray.destroy == Destroy::Stop {
            values["power"] = json!("running");
        }
        self.store(values);
        if self.tray.has_task() {
            return self.shown(202).header("operation-location", "/chores/c1");
        }
        self.shown(200)
    }

    fn update(&mut self, mut values: Json, changes: &Json) -> Response {
        merge(&mut values, changes);
        self.store(values);
        self.shown(200)
    }

    fn missing(&self) -> Response {
        match self.tray.gone {
            Gone::OnlyCode => Response::new(400, json!({"code": "MISSING"})),
            _ => Response::new(404, json!({"message": "no such tray"})),
        }
    }
}

impl Api for TrayApi {
    fn respond(&mut self, request: &Request) -> Response {
        let segments = Vec::from_iter(request.path().split('/').skip(1));
        let (stored, body) = (self.stored.clone(), request.json());
        match (request.method(), segments.as_slice()) {
            ("POST", ["trays"]) => self.create(&body),
            ("GET", ["chores", _]) => Response::new(200, json!({"status": "Succeeded"})),
            ("POST", [_, _, "drain" | "purge" | "greet"]) => Response::empty(204),
            (_, ["trays", key, ..]) if stored["id"] != *key && stored["name"] != *key => {
                self.missing()
            }
            ("POST", [_, _, "start"]) => self.update(stored, &json!({"power": "running"})),
            ("POST", [_, _, "stop"]) => self.update(stored, &json!({"power": "stopped"})),
            ("POST", [_, _, "resize"]) if stored["power"] != "stopped" => {
                Response::new(400, json!({"message": "the tray is running"}))
            }
            ("POST", [_, _, "resize"]) => self.update(stored, &body),
            ("POST", [_, _, "ping"]) => {
                let motto = find(&body, "motto").pop();
                self.update(stored, &json!({"motto": motto}))
            }
            ("GET", ["tray"] | ["trays", _]) => {
                self.busy = self.busy.saturating_sub(1);
                self.shown(200)
            }
            ("PATCH", _) | ("POST", [_, _, "move"]) => self.update(stored, &body),
            ("PUT", _) => {
                let fixed = ["id", "zone", "power", "motto", "cores"]
                    .map(|name| (name, stored[name].clone()));
                self.update(Json::from_iter(fixed), &body)
            }
            ("DELETE", _) => {
                self.stored = Json::Null;
                Response::empty(204)
            }
            _ => Response::new(405, json!({"message": "no such operation"})),
        }
    }

    fn object(&self) -> Json {
        self.stored.clone()
    }

    fn intrude(&mut self) {
        if !self.stored.is_null() {
            self.stored["foreignSetting"] = json!("theirs");
        }
    }
}
