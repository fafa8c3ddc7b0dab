//! A widget API with a chosen combination of the behaviours of real servers, none of which its document states.

use super::meanings;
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
    /// A create of a name that is taken overwrites that object with `tasks`, and else returns it.
    pub upserts: bool,
    /// A missing object is 403.
    pub hides_missing: bool,
    /// An update fails if it has a property that no document has.
    pub rejects_undocumented: bool,
    /// Objects have the properties of [`ADDED`].
    pub evolves: bool,
    /// Each read has `tags` and `rules` in another order.
    pub shuffles: bool,
    /// Responses have a key with the value null in `labels`.
    pub adds_null: bool,
    /// With `patch`: an update must have `note` if the object has one.
    pub needs_note: bool,
}

/// The properties that only the second document has.
pub const ADDED: [&str; 2] = ["contact", "encrypted"];
/// A property that no document has.
pub const UNDOCUMENTED: &str = "networks";

#[derive(Debug, Default)]
pub struct Server {
    pub behaviour: Behaviour,
    pub widgets: BTreeMap<String, Object>,
    /// The next create fails, with `tasks` after it was accepted.
    pub fails: bool,
    /// A proxy returns 404 for every request.
    pub misrouted: bool,
    pub created: u32,
    /// Unix times, by id.
    pub creation_times: BTreeMap<String, u64>,
    /// The next write is stored, and its response is 500.
    pub loses_response: bool,
    /// So many reads of an object after the next write show it as it was, and an update returns no body.
    pub lag: u32,
    /// The objects that those reads see.
    pub replica: Option<BTreeMap<String, Object>>,
    pub reads: usize,
}

pub fn now() -> u64 {
    std::time::UNIX_EPOCH.elapsed().unwrap().as_secs()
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
        if line.starts_with("GET /widgets/") {
            self.reads += 1;
            if let Some(replica) = self.replica.clone().filter(|_| self.lag > 0) {
                self.lag -= 1;
                let current = std::mem::replace(&mut self.widgets, replica);
                let response = self.route(line, body);
                self.widgets = current;
                return response;
            }
        }
        let before = (self.lag > 0).then(|| self.widgets.clone());
        let (status, response) = self.route(line, body);
        if line.starts_with("GET") || status >= 300 {
            return (status, response);
        }
        self.replica = self.replica.take().or(before);
        match std::mem::take(&mut self.loses_response) {
            true => (500, json!({"message": "the worker has died"})),
            false if self.lag > 0 && !line.starts_with("POST") => (204, Json::Null),
            false => (status, response),
        }
    }

    fn route(&mut self, line: &str, body: &Json) -> (u16, Json) {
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
            (_, (_, id)) if !self.widgets.contains_key(id) => match self.behaviour.hides_missing {
                true => (403, json!({"message": "access denied"})),
                false => (404, json!({"message": "no such widget"})),
            },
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
            let broken = self.stored(body.as_object().unwrap().clone());
            self.widgets
                .insert(body["name"].as_str().unwrap().to_owned(), broken);
        }
        if is_taken && upserts && !tasks && !fails {
            return (201, self.show(body["name"].as_str().unwrap()));
        }
        if fails || is_taken && !upserts {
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
        self.creation_times.insert(id.clone(), now());
        let mut widget = self.stored(body.as_object().unwrap().clone());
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
        if self.behaviour.rejects_undocumented && body.contains_key(UNDOCUMENTED) {
            return (400, json!({"message": "unknown field `networks`"}));
        }
        if self.behaviour.needs_note
            && self.behaviour.patch
            && !widget["note"].is_null()
            && !body.contains_key("note")
        {
            return (400, json!({"message": "note is required"}));
        }
        widget.retain(|name, _| match omitted {
            Omitted::Resets => name == "name" || name == "zone",
            Omitted::BlanksStrings => name != "description" && name != "comment",
            _ => true,
        });
        // A new target replaces the whole reference, also where objects are merged.
        let mut body = body.clone();
        meanings::store(&mut body);
        for (name, value) in body.iter().filter(|(name, _)| *name != "id") {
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
        self.widgets.insert(id.to_owned(), self.stored(widget));
        (200, self.show(id))
    }

    /// A widget as the server stores it: with a default for a value that it does not know, and a short note.
    fn stored(&self, mut widget: Object) -> Object {
        widget.retain(|_, value| value != "moon" && value != "Eruope/Rome");
        if let Some(Json::String(note)) = widget.get_mut("note") {
            note.truncate(8);
        }
        self.complete(widget)
    }

    /// A widget with the server's defaults and spellings, which all mean the same.
    pub fn complete(&self, mut widget: Object) -> Object {
        let Behaviour {
            fills,
            normalises,
            reorders,
            ..
        } = self.behaviour;
        widget.retain(|_, value| !value.is_null());
        meanings::store(&mut widget);
        let mut all = json!({"description": "", "note": null, "admin": false, "retries": 3, "tier": "basic", "zone": "north",
            "tags": [], "labels": {}, "rules": [], "access": {}, "keep_days": 30, "timezone": "UTC"});
        if self.behaviour.evolves {
            (all["contact"], all["encrypted"]) = (json!("ops"), json!(true));
        }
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
        if !self.behaviour.tasks {
            shown["created_at"] = json!(self.creation_times.get(id).unwrap_or(&1_600_000_000));
        }
        for name in ["tags", "rules"]
            .into_iter()
            .filter(|_| self.behaviour.shuffles)
        {
            if let Some(all) = shown
                .get_mut(name)
                .and_then(Json::as_array_mut)
                .filter(|all| !all.is_empty())
            {
                let steps = self.reads % all.len();
                all.rotate_left(steps);
            }
        }
        if self.behaviour.omits_zero {
            shown = without_zeros(&shown);
        }
        if self.behaviour.adds_null {
            shown["labels"]["unset"] = Json::Null;
        }
        shown
    }
}

/// The second document, with `evolves`.
pub fn document(
    Behaviour {
        patch,
        tasks,
        evolves,
        ..
    }: Behaviour,
) -> Json {
    let text = json!({"type": "string"});
    let texts = json!({"type": "array", "items": text});
    let mut change = json!({"type": "object", "properties": {
        "name": text, "description": text, "comment": text, "tags": texts,
        "note": {"type": "string", "nullable": true},
        "admin": {"type": "boolean"}, "keep_days": {"type": "integer"}, "timezone": text,
        "retries": {"type": "integer", "default": 3},
        "tier": {"type": "string", "enum": ["basic", "gold"], "default": "basic"},
        "labels": {"type": "object", "additionalProperties": text},
        "access": {"type": "object", "properties": {"reason": text, "viewers": texts, "public": {"type": "boolean"}}},
        "rules": {"type": "array", "items": {"type": "object", "required": ["port"],
            "properties": {"port": {"type": "integer"}, "description": text}}},
    }});
    if evolves {
        change["properties"]["contact"] = text.clone();
        change["properties"]["encrypted"] = json!({"type": "boolean"});
    }
    let mut widget = change.clone();
    widget["required"] = json!(["name"]);
    widget["properties"]["zone"] = text.clone();
    if tasks {
        change["properties"].as_object_mut().unwrap().remove("name");
    } else {
        widget["properties"]["id"] = json!({"type": "string", "readOnly": true});
        widget["properties"]["created_at"] = json!({"type": "integer", "readOnly": true});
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
