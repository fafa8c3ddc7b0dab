//! The document and the mapping of a shape.

use super::shape::{Conversion, Feature, Level, Rewrite, Role, Secrets, Shape, Update};
use serde_json::{Value as Json, json};

const JSON: &str = "application/json";
const SLOTS: &str = "/relays/{id}/slots";
const SLOT: &str = "/relays/{id}/slots/{slot_id}";

/// Whether a schema describes a request or a response.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Request,
    Response,
}

fn text() -> Json {
    json!({"type": "string"})
}

fn integer() -> Json {
    json!({"type": "integer"})
}

fn list(items: Json) -> Json {
    json!({"type": "array", "items": items})
}

fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

fn labelled(mut schema: Json) -> Json {
    schema["required"] = json!(["label"]);
    schema
}

fn read(response: &Json) -> Json {
    json!({"responses": {"200": {"description": "", "content": {JSON: {"schema": response}}}}})
}

fn write(media_type: &str, request: &Json, response: &Json) -> Json {
    let mut operation = read(response);
    operation["requestBody"] = json!({"content": {media_type: {"schema": request}}});
    operation
}

fn delete() -> Json {
    json!({"responses": {"204": {"description": ""}}})
}

fn parameters(path: &str) -> Json {
    let names = path.split(['{', '}']).skip(1).step_by(2);
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
    names.map(parameter).collect()
}

fn jq(expression: &str) -> Json {
    json!({"jq": expression})
}

impl Shape {
    fn path(&self) -> &'static str {
        match self.role {
            Role::Object | Role::Parent => "/relays/{id}",
            Role::Singleton => "/relay",
            Role::Element => "/hubs/{hub_id}",
        }
    }

    fn method(&self) -> &'static str {
        if self.is_full() { "PUT" } else { "PATCH" }
    }

    fn slot_method(&self) -> &'static str {
        if self.has(Feature::FullSlots) {
            "PUT"
        } else {
            "PATCH"
        }
    }

    fn secret_schema(&self) -> Json {
        json!({"type": "string", "format": "password", "writeOnly": self.secrets == Secrets::Omitted})
    }

    fn slot_schema(&self, side: Side) -> Json {
        let mut properties = json!({"label": text(), "weight": integer(), "delay": integer(),
            "remark": text(), "passphrase": self.secret_schema()});
        if side == Side::Response {
            properties["id"] = json!({"type": "string", "readOnly": true});
        }
        object(properties)
    }

    fn relay_schema(&self, side: Side) -> Json {
        let mut properties = json!({
            "label": text(), "note": text(), "mode": text(), "enabled": {"type": "boolean"},
            "filters": if self.has(Feature::JoinedFilters) { text() } else { list(text()) },
            "ttl": integer(), "script": text(), "password": self.secret_schema(),
            "limits": object(json!({"tier": text(), "grace": integer(), "burst": integer()})),
        });
        let is_response = side == Side::Response;
        if is_response && matches!(self.role, Role::Object | Role::Parent) {
            properties["id"] = json!({"type": "string", "readOnly": true});
        }
        if is_response && self.rewrite == Rewrite::NextRevision {
            properties["revision"] = json!({"type": "integer", "readOnly": true});
        }
        if is_response && self.role == Role::Parent || self.has(Feature::SlotsInBody) {
            properties["slots"] = list(labelled(self.slot_schema(side)));
        }
        object(properties)
    }

    /// The schema of the object at [`Self::path`].
    fn schema(&self, side: Side) -> Json {
        let relay = self.relay_schema(side);
        match self.role {
            Role::Element => object(json!({"motto": text(), "relays": list(labelled(relay))})),
            _ if self.is_full() => labelled(relay),
            _ => relay,
        }
    }

    pub fn document(&self) -> Json {
        let (request, response) = (self.schema(Side::Request), self.schema(Side::Response));
        let media_type = match self.update {
            Update::MergePatch => "application/merge-patch+json",
            _ => JSON,
        };
        let update = write(media_type, &request, &response);
        let mut paths = json!({});
        paths[self.path()] = json!({"get": read(&response), self.method().to_lowercase(): update});
        if matches!(self.role, Role::Object | Role::Parent) {
            paths["/relays"]["post"] = write(JSON, &labelled(request), &response);
            paths[self.path()]["delete"] = delete();
        }
        if self.role == Role::Parent {
            let [request, response] =
                [Side::Request, Side::Response].map(|side| self.slot_schema(side));
            paths[SLOT][self.slot_method().to_lowercase()] = write(JSON, &request, &response);
            paths[SLOT]["delete"] = delete();
            paths[SLOTS]["post"] = write(JSON, &labelled(request), &response);
        }
        for (path, item) in paths.as_object_mut().unwrap() {
            item["parameters"] = parameters(path);
        }
        json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
    }

    pub fn mapping(&self) -> Json {
        let mut relay = self.operations();
        relay["attributes"] = self.attributes();
        self.add_conversions(&mut relay);
        self.add_rewrite(&mut relay);
        if self.role == Role::Singleton {
            relay["create"] = relay["update"].clone();
        }
        // Not by the dice, so that existing seeds keep their draws.
        relay["exact_writes"] = json!(self.features.len() % 2 == 1);
        if self.has(Feature::Safeguarded) {
            relay["safeguards"] = json!({"unmanaged_values": true});
        }
        json!({
            "version": 5,
            "generate": {"resources": "listed", "data_sources": "none", "list": "none"},
            "resources": {"relay": relay},
        })
    }

    fn operations(&self) -> Json {
        let [read, update] =
            ["GET", self.method()].map(|method| format!("{method} {}", self.path()));
        if self.role == Role::Element {
            return json!({"element": {"of": read, "write": update, "at": "relays", "key": "label"}});
        }
        let mut relay = json!({"read": {"call": read}, "update": {"call": update}});
        match self.update {
            Update::Echo => relay["update"]["body"] = json!("echo"),
            Update::JsonPatch => relay["update"]["body"] = json!("json_patch"),
            _ => {}
        }
        if self.role == Role::Singleton {
            relay["at"] = json!(self.path());
        } else {
            relay["at"] = json!("/relays");
            relay["create"]["call"] = json!("POST /relays");
        }
        if self.role == Role::Parent {
            relay["members"]["slots"] = json!({"key": "label", "add": format!("POST {SLOTS}"),
                "update": format!("{} {SLOT}", self.slot_method()), "remove": format!("DELETE {SLOT}")});
        }
        relay
    }

    fn attributes(&self) -> Json {
        let mut attributes = json!({"limits.burst": {"ignore": true}});
        if self.has(Feature::JoinedFilters) {
            attributes["filters"] = json!({"type": "list(string)", "to": jq(r#"join(",")"#), "from": jq(r#"split(",")"#)});
        }
        if self.has(Feature::EncodedSecrets) {
            attributes["password"]["to"] = jq("@base64");
            if self.role == Role::Parent {
                attributes["slots.passphrase"]["to"] = jq("@base64");
            }
        }
        if self.has(Feature::SharedSlots) {
            attributes["slots"]["own"] = json!("listed");
        }
        attributes
    }

    fn add_conversions(&self, relay: &mut Json) {
        let to = ("to", ". * 60", "@base64");
        let directions = match self.conversion {
            Conversion::None => vec![],
            Conversion::Exact => vec![to, ("from", ". / 60", "@base64d")],
            Conversion::Rounding => vec![to, ("from", ". / 60 | floor", "@base64d")],
            Conversion::OneWay => vec![to],
        };
        for (direction, duration, script) in directions {
            let conversions = [
                ("ttl", duration),
                ("limits.grace", duration),
                ("script", script),
            ];
            let steps =
                conversions.map(|(path, code)| format!("(select(.{path}).{path} |= ({code}))"));
            let of_object = jq(&steps.join(" | "));
            match self.level {
                Level::Attribute => {
                    for (path, code) in conversions {
                        relay["attributes"][path][direction] = jq(code);
                    }
                    if self.role == Role::Parent {
                        relay["attributes"]["slots.delay"][direction] = jq(duration);
                    }
                }
                Level::Resource => relay[direction] = of_object,
                Level::Operation => {
                    relay["create"][direction] = of_object.clone();
                    relay["update"][direction] = of_object.clone();
                    if direction == "from" {
                        relay["read"][direction] = of_object;
                    }
                }
            }
        }
    }

    /// Whether `$current` would put the slots into the body without their secrets. The provider stops then, and advises `del`.
    fn has_masks_only_in_current(&self) -> bool {
        self.role == Role::Parent
            && self.secrets == Secrets::Masked
            && !self.has(Feature::SlotsInBody)
            && !self.has(Feature::SlotsFromCurrent)
    }

    fn add_rewrite(&self, relay: &mut Json) {
        let conversion = relay.pointer("/update/to/jq").and_then(Json::as_str);
        let conversion = conversion.unwrap_or(".");
        let expression = match self.rewrite {
            Rewrite::None => return,
            Rewrite::Envelope => format!("{conversion} | {{changes: .}}"),
            Rewrite::OntoCurrent if self.has_masks_only_in_current() => {
                format!("($current | del(.slots)) + . | {conversion}")
            }
            Rewrite::OntoCurrent => format!("$current + . | {conversion}"),
            Rewrite::NextRevision => format!("{conversion} | .revision = $current.revision + 1"),
        };
        relay["update"]["to"] = jq(&expression);
    }
}
