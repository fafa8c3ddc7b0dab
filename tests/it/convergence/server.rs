//! A widget API with a chosen combination of the behaviours of real servers, none of which its document states.

use serde_json::{Map, Value as Json, json};
use std::collections::BTreeMap;

pub type Object = Map<String, Json>;

/// What an update does with a property that its body lacks.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Omitted {
    #[default]
    Resets,
    Keeps,
    /// Also inside objects and maps.
    KeepsNested,
    BlanksStrings,
}

/// What an update does with null for a property that is not nullable.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Null {
    #[default]
    Resets,
    Ignores,
    Rejects,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Behaviour {
    /// Documented: PATCH instead of PUT.
    pub patch: bool,
    /// Documented: the name is the id, and a create is a task.
    pub tasks: bool,
    pub omitted: Omitted,
    pub null: Null,
    pub omits_zero: bool,
    pub fills: bool,
    pub normalises: bool,
    pub reorders: bool,
    /// With `tasks`: a create overwrites the object that has the name.
    pub upserts: bool,
}

#[derive(Debug, Default)]
pub struct Server {
    pub behaviour: Behaviour,
    pub widgets: BTreeMap<String, Object>,
    /// The next create fails, with `tasks` after it was accepted.
    pub fails: bool,
    /// A proxy returns 404 for every request.
    pub misrouted: bool,
    pub created: u32,
}

pub fn is_zero(value: &Json) -> bool {
    match value {
        Json::Object(members) => members.values().all(is_zero),
        value => [json!(null), json!(false), json!(0), json!(""), json!([])].contains(value),
    }
}

pub fn without_zeros(value: &Json) -> Json {
    match value {
        Json::Object(members) => {
            let set = members.iter().filter(|(_, one)| !is_zero(one));
            set.map(|(name, one)| (name.clone(), without_zeros(one)))
                .collect()
        }
        Json::Array(all) => all.iter().map(without_zeros).collect(),
        value => value.clone(),
    }
}

impl Server {
    pub fn respond(&mut self, line: &str, body: &Json) -> (u16, Json) {
        let (method, path) = line.split_once(" /").unwrap();
        match (method, path.split_once('/').unwrap_or((path, ""))) {
            _ if self.misrouted => (404, Json::Null),
            ("GET", ("tasks", "1")) => (200, json!({"id": 1, "status": "succeeded"})),
            ("GET", ("tasks", "2")) => (
                200,
                json!({"id": 2, "status": "failed", "message": "refused"}),
            ),
            ("GET", ("widgets", "")) => {
                (200, self.widgets.keys().map(|id| self.show(id)).collect())
            }
            ("POST", ("widgets", "")) => self.create(body),
            (_, (_, id)) if !self.widgets.contains_key(id) => {
                (404, json!({"message": "no such widget"}))
            }
            ("GET", (_, id)) => (200, self.show(id)),
            ("DELETE", (_, id)) => {
                self.widgets.remove(id);
                (204, Json::Null)
            }
            (_, (_, id)) => self.update(id, body.as_object().unwrap()),
        }
    }

    fn create(&mut self, body: &Json) -> (u16, Json) {
        let Behaviour { tasks, upserts, .. } = self.behaviour;
        let is_taken = self.widgets.values().any(|one| one["name"] == body["name"]);
        let fails = std::mem::take(&mut self.fails);
        if fails && tasks {
            // Only the task shows that this one is broken.
            let broken = self.complete(body.as_object().unwrap().clone());
            self.widgets
                .insert(body["name"].as_str().unwrap().to_owned(), broken);
        }
        if fails || is_taken && !(tasks && upserts) {
            return match tasks {
                true => (202, json!({"taskId": 2, "status": "queued"})),
                false => (409, json!({"message": "refused"})),
            };
        }
        self.created += 1;
        let id = if tasks {
            body["name"].as_str().unwrap().to_owned()
        } else {
            self.created.to_string()
        };
        let mut widget = self.complete(body.as_object().unwrap().clone());
        if self.behaviour.fills {
            // Only a create fills it in, so an update that loses it has erased it.
            widget.insert("comment".into(), json!("welcome"));
        }
        self.widgets.insert(id.clone(), widget);
        let mut shown = self.show(&id);
        shown["token"] = json!(format!("secret-{id}"));
        if tasks {
            (202, json!({"taskId": 1, "status": "queued"}))
        } else {
            (201, shown)
        }
    }

    fn update(&mut self, id: &str, body: &Object) -> (u16, Json) {
        let Behaviour { omitted, null, .. } = self.behaviour;
        let mut widget = self.widgets[id].clone();
        widget.retain(|name, _| match omitted {
            Omitted::Resets => name == "name" || name == "zone",
            Omitted::BlanksStrings => name != "description" && name != "comment",
            _ => true,
        });
        for (name, value) in body {
            match (value, widget.get_mut(name)) {
                (Json::Null, _) if name != "note" && null == Null::Rejects => {
                    return (422, json!({"message": "null"}));
                }
                (Json::Null, _) if name != "note" && null == Null::Ignores => {}
                (Json::Object(changes), Some(Json::Object(members)))
                    if omitted == Omitted::KeepsNested =>
                {
                    members.extend(changes.clone());
                    members.retain(|_, member| !member.is_null());
                }
                _ => drop(widget.insert(name.clone(), value.clone())),
            }
        }
        self.widgets.insert(id.to_owned(), self.complete(widget));
        (200, self.show(id))
    }

    /// A widget as the server stores it.
    pub fn complete(&self, mut widget: Object) -> Object {
        let Behaviour {
            fills,
            normalises,
            reorders,
            ..
        } = self.behaviour;
        widget.retain(|_, value| !value.is_null());
        let mut all = json!({"description": "", "note": null, "admin": false, "retries": 3, "tier": "basic", "zone": "north",
            "tags": [], "labels": {}, "rules": [], "access": {}});
        all.as_object_mut().unwrap().extend(widget);
        if fills {
            all["labels"]["system"] = json!("yes");
            for rule in all["rules"]
                .as_array_mut()
                .unwrap()
                .iter_mut()
                .filter(|rule| is_zero(&rule["description"]))
            {
                rule["description"] = json!("automatic");
            }
        }
        for name in ["description", "tier", "zone"]
            .into_iter()
            .filter(|_| normalises)
        {
            all[name] = json!(all[name].as_str().unwrap().trim().to_uppercase());
        }
        if reorders {
            all["tags"]
                .as_array_mut()
                .unwrap()
                .sort_by_key(Json::to_string);
            all["rules"]
                .as_array_mut()
                .unwrap()
                .sort_by_key(|rule| rule["port"].as_u64());
        }
        all.as_object().unwrap().clone()
    }

    fn show(&self, id: &str) -> Json {
        let mut shown = Json::Object(self.widgets[id].clone());
        shown["id"] = json!(id);
        shown["token"] = Json::Null;
        if self.behaviour.omits_zero {
            without_zeros(&shown)
        } else {
            shown
        }
    }
}

pub fn document(Behaviour { patch, tasks, .. }: Behaviour) -> Json {
    let text = json!({"type": "string"});
    let texts = json!({"type": "array", "items": text});
    let mut change = json!({"type": "object", "properties": {
        "name": text, "description": text, "comment": text, "tags": texts,
        "note": {"type": "string", "nullable": true},
        "admin": {"type": "boolean"},
        "retries": {"type": "integer", "default": 3},
        "tier": {"type": "string", "enum": ["basic", "gold"], "default": "basic"},
        "labels": {"type": "object", "additionalProperties": text},
        "access": {"type": "object", "properties": {"reason": text, "viewers": texts, "public": {"type": "boolean"}}},
        "rules": {"type": "array", "items": {"type": "object", "required": ["port"],
            "properties": {"port": {"type": "integer"}, "description": text}}},
    }});
    let mut widget = change.clone();
    widget["required"] = json!(["name"]);
    widget["properties"]["zone"] = text.clone();
    if tasks {
        change["properties"].as_object_mut().unwrap().remove("name");
    } else {
        widget["properties"]["id"] = json!({"type": "string", "readOnly": true});
        widget["properties"]["token"] =
            json!({"type": "string", "readOnly": true, "nullable": true});
    }
    let body = |schema: &Json| json!({"description": "", "content": {"application/json": {"schema": schema}}});
    let parameter = |name, kind| json!([{"name": name, "in": "path", "required": true, "schema": {"type": kind}}]);
    let status = json!({"type": "string", "enum": ["queued", "succeeded", "failed"]});
    let task = |id: &str| json!({"type": "object", "properties": {id: {"type": "integer"}, "status": status, "message": text}});
    let (key, created) = match tasks {
        true => ("name", json!({"202": body(&task("taskId"))})),
        false => ("id", json!({"201": body(&widget)})),
    };
    let (item, update) = (
        format!("/widgets/{{{key}}}"),
        if patch { "patch" } else { "put" },
    );
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {
        "/widgets": {
            "post": {"requestBody": body(&widget), "responses": created},
            "get": {"responses": {"200": body(&json!({"type": "array", "items": widget}))}},
        },
        item: {
            "parameters": parameter(key, "string"),
            "get": {"responses": {"200": body(&widget)}},
            update: {"requestBody": body(&change), "responses": {"200": body(&widget)}},
            "delete": {"responses": {"204": {"description": ""}}},
        },
        "/tasks/{taskId}": {"parameters": parameter("taskId", "integer"), "get": {"responses": {"200": body(&task("id"))}}},
    }})
}
