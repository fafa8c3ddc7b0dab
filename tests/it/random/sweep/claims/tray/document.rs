//! The OpenAPI document of a tray.

use super::{Addition, Destroy, Extra, Identity, Tray};
use crate::random::sweep::document::{body, computed, no_content, object, path_item, text};
use crate::random::sweep::patch::merge;
use serde_json::{Value as Json, json};

impl Tray {
    fn schema(self, has_zone: bool, is_of_existing: bool) -> Json {
        let mut schema = object(json!({
            "name": text(), "note": text(), "foreignSetting": text(), "size": {"type": "integer"},
            "is_active": {"type": "boolean", "nullable": self.is_nullable},
            "depth": {"type": "integer", "default": 3},
        }));
        schema["required"] = json!(["name"]);
        merge(&mut schema["properties"], &self.addition.properties());
        if has_zone && self.identity == Identity::Assigned {
            schema["properties"]["zone"] = text();
        }
        if is_of_existing && self.extra == Extra::FollowUps {
            schema["properties"]["grade"] = text();
        }
        if is_of_existing && self.extra == Extra::Version {
            schema["properties"]["version"] = json!({"type": "integer"});
            schema["required"] = json!(["name", "version"]);
        }
        schema
    }

    fn response(self) -> Json {
        let mut schema = self.schema(true, true);
        let properties = &mut schema["properties"];
        for name in ["phase", "shelf"] {
            properties[name] = computed("string");
        }
        properties["binned"] = computed("integer");
        if self.identity == Identity::Assigned {
            properties["id"] = computed("string");
        }
        if self.destroy == Destroy::Stop {
            properties["power"] = text();
        }
        if self.addition.has_motto() {
            properties["motto"] = text();
        }
        if self.addition == Addition::Resize {
            properties["cores"] = json!({"type": "integer"});
        }
        body(&schema)
    }

    fn write(self, request: &Json) -> Json {
        json!({
            "parameters": [{"name": "X-Mode", "in": "header", "schema": text()}],
            "requestBody": body(request),
            "responses": {"200": self.response()},
        })
    }

    fn create(self) -> Json {
        let mut request = self.schema(true, false);
        if self.extra == Extra::Envelope {
            request = object(json!({"tray": request, "preheat": {"type": "boolean"}}));
        }
        let mut create = self.write(&request);
        if self.has_task() {
            create["responses"] = json!({"202": self.response()});
        }
        create
    }

    pub(super) fn document(self) -> Json {
        let keys = Vec::from_iter(self.path().split(['{', '}']).nth(1));
        let mut item = path_item(&keys);
        item["get"] = json!({"responses": {"200": self.response()}});
        item[self.update] = self.write(&self.schema(false, true));
        let mut paths = json!({});
        if self.identity != Identity::Singleton {
            item["delete"] = no_content();
            paths["/trays"] = json!({"post": self.create()});
        }
        paths[self.path()] = item;
        let verbs: &[&str] = match self.destroy {
            Destroy::Drain => &["drain", "purge"],
            Destroy::Stop => &["start", "stop"],
            _ if self.extra == Extra::FollowUps => &["greet", "move"],
            _ => &[],
        };
        for verb in verbs {
            let mut item = path_item(&keys);
            item["post"] = no_content();
            if *verb == "move" {
                item["post"]["requestBody"] = body(&object(json!({"zone": text()})));
            }
            paths[format!("{}/{verb}", self.path())] = item;
        }
        if let Some((verb, request)) = self.addition.operation() {
            let mut item = path_item(&keys);
            item["post"] = no_content();
            if !request.is_null() {
                item["post"]["requestBody"] = body(&request);
            }
            paths[format!("{}/{verb}", self.path())] = item;
        }
        json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
    }
}
