//! The server of a draw. It stores true values, and does exactly what the document and the mapping say.

use super::draw::{Draw, Field, Merge, Place, Shown, Type, Update};
use super::keys::{Feature, Key};
use super::patch;
use super::steps::{Refusal, Step, Transition};
use super::values::{FOREIGN, SECRET, UNREAD, default, nested, value};
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};
use std::hash::{DefaultHasher, Hash, Hasher};

pub struct Server {
    draw: Draw,
    /// The widget by the names of requests, or null; for an element, its parent.
    pub stored: Json,
    /// How many widgets were created. The last one has this number in its id.
    pub created: usize,
    pub secrets: usize,
    pub rotation: Json,
    /// How many more reads show that a write is in progress.
    pub busy: usize,
    /// Whether a create came while the widget existed.
    pub has_orphan: bool,
    pub refusal: Option<Refusal>,
    /// The operation that fails for the rest of the apply. To accept a smaller body would blame what that lacks.
    pub refused: Option<String>,
    pub writes: usize,
    revision: usize,
    pub log: Vec<String>,
}

fn error(status: u16, message: &str) -> Response {
    Response::new(status, json!({"message": message}))
}

fn is_foreign(element: &Json) -> bool {
    (element["name"].as_str()).is_some_and(|name| name.starts_with(FOREIGN))
}

/// Calls `visit` with each nested object of a widget and its name.
fn each_nested(draw: &Draw, widget: &mut Json, mut visit: impl FnMut(&str, &mut Json)) {
    match (
        draw.place,
        draw.holder().and_then(|name| widget.get_mut(name)),
    ) {
        (Place::List, Some(Json::Array(all))) => {
            for one in all.iter_mut().filter(|one| one.is_object()) {
                let name = one["name"].as_str().unwrap_or_default().to_owned();
                visit(&name, one);
            }
        }
        (Place::Map, Some(Json::Object(all))) => {
            let objects = all.iter_mut().filter(|one| one.1.is_object());
            objects.for_each(|(name, one)| visit(name, one));
        }
        (_, Some(one @ Json::Object(_))) if one["kind"] != "link" => visit("", one),
        _ => {}
    }
}

/// Calls `visit` with each field of a widget, the name of its object, and that object.
pub fn each_field(draw: &Draw, widget: &mut Json, mut visit: impl FnMut(&Field, &str, &mut Json)) {
    for field in &draw.fields {
        match field.is_nested {
            true => each_nested(draw, widget, |slot, object| visit(field, slot, object)),
            false => visit(field, "", widget),
        }
    }
}

fn hash(secret: &Json) -> Json {
    let mut hasher = DefaultHasher::new();
    secret.to_string().hash(&mut hasher);
    let digits = format!("{:016x}", hasher.finish()).repeat(4);
    json!(format!("$2b$10${}", &digits[..53]))
}

fn shown(draw: &Draw, widget: &Json) -> Json {
    let mut widget = widget.clone();
    each_field(draw, &mut widget, |field, _, object| {
        let mut value = object[field.sent_as()].take();
        if let (Json::Array(all), true) = (&mut value, field.has(Key::OrderIgnore)) {
            all.reverse();
        }
        object[field.read_as()] = match field.shown {
            _ if value.is_null() || field.has(Key::Members) => Json::Null,
            Shown::Omitted => Json::Null,
            Shown::Masked if value != "" => json!("********"),
            Shown::Hashed if value != "" => hash(&value),
            _ => value,
        };
    });
    if let (Json::Array(all), false) = (&mut widget["accounts"], draw.keeps_order()) {
        all.reverse();
    }
    patch::drop_nulls(&mut widget);
    widget
}

/// Makes `new` what the server stores in place of `old`, which is null for a new widget.
fn settle(draw: &Draw, old: &Json, new: &mut Json) {
    for name in ["id", "phase", "secret", "revision"] {
        new[name] = Json::Null;
    }
    // Also a server that merges stores only the members of the variant.
    match new["source"].as_object_mut() {
        Some(source) if source.get("kind") == Some(&json!("link")) => {
            source.retain(|name, _| name == "kind" || name == "target")
        }
        Some(source) => drop(source.remove("target")),
        None => {}
    }
    let belongs_to_others = is_foreign(new);
    each_field(draw, new, |field, slot, object| {
        let around = if field.is_nested {
            nested(draw, old, slot)
        } else {
            old
        };
        let (name, before) = (field.sent_as(), &around[field.sent_as()]);
        if field.read_as() != name {
            object[field.read_as()] = Json::Null;
        }
        // Nobody else could keep a hidden value of others. One that is sent is stored, whatever it is.
        let stays_unsent = field.is_hidden() && (belongs_to_others || slot.starts_with(FOREIGN));
        let is_fixed = field.has_any(&[Key::CreateOnly, Key::Replace]) && !around.is_null();
        let value = &mut object[name];
        if is_fixed || stays_unsent && value.is_null() {
            *value = before.clone();
        }
        if let (Some(digits), true) = (value.as_str(), field.has(Key::AsString)) {
            *value = digits.parse::<u64>().map_or(Json::Null, Json::from);
        }
        if let (Some(all), true) = (value.as_array_mut(), field.has(Key::OrderIgnore)) {
            all.sort_by_key(Json::to_string);
        }
        if value.is_null() && field.has(Key::DocumentDefault) {
            *value = default(field);
        }
    });
    patch::drop_nulls(new);
}

fn add_member(collection: &mut Json, ty: Type, member: Json) {
    match collection {
        Json::Array(all) if !all.contains(&member) => all.insert(0, member),
        Json::Object(all) => drop(all.entry("foreign_key").or_insert(member)),
        Json::Null if matches!(ty, Type::List | Type::Set) => *collection = json!([member]),
        Json::Null if ty == Type::Map => *collection = json!({"foreign_key": member}),
        _ => {}
    }
}

/// An element that another client has made, with a value for each field.
fn foreign_element(draw: &Draw, is_nested: bool) -> Json {
    let fields = draw
        .fields_in(is_nested)
        .map(|field| match field.is_const() {
            true => (field.sent_as(), default(field)),
            false => (field.sent_as(), value(field, "theirs", 9)),
        });
    let mut element = Json::from_iter(fields);
    element[if is_nested { "label" } else { "note" }] = json!("theirs");
    if !is_nested || draw.place == Place::List {
        element["name"] = json!("foreign_element");
    }
    element
}

impl Server {
    pub fn new(draw: &Draw) -> Self {
        let mut stored = Json::Null;
        if draw.update == Update::Element {
            let mut sibling = foreign_element(draw, false);
            if draw.place == Place::Object {
                sibling["login"] = foreign_element(draw, true);
            }
            stored = json!({"foreignTitle": "theirs", "widgets": [sibling]});
        }
        Self {
            draw: draw.clone(),
            stored,
            created: 0,
            secrets: 0,
            rotation: Json::Null,
            busy: 0,
            has_orphan: false,
            refusal: None,
            refused: None,
            writes: 0,
            revision: 0,
            log: Vec::new(),
        }
    }

    pub fn id(&self) -> String {
        format!("w{}", self.created)
    }

    pub fn secret(&self) -> String {
        format!("{SECRET}issued{}", self.secrets)
    }

    pub fn pointer(&self) -> String {
        match self.stored["widgets"].as_array() {
            Some(all) => {
                let mine = all.iter().position(|one| one["name"] == "mine");
                format!("/widgets/{}", mine.unwrap_or(all.len()))
            }
            None => String::new(),
        }
    }

    pub fn widget(&self) -> Json {
        let widget = self.stored.pointer(&self.pointer());
        widget.cloned().unwrap_or_default()
    }

    /// Renames the keys that an import has found unconfigured, since no state knows that they were Terraform's. Those of a
    /// subset now belong to others. Those that no read shows may stay when the value is configured again.
    pub fn disown(
        &mut self,
        Transition {
            step,
            before,
            after,
        }: &Transition,
    ) {
        let (draw, pointer) = (&self.draw, self.pointer());
        let Some(widget @ Json::Object(_)) = self.stored.pointer_mut(&pointer) else {
            return;
        };
        each_field(draw, widget, |field, slot, object| {
            let index = usize::from(field.name != draw.fields[0].name);
            let prefix = match step {
                _ if slot.starts_with(FOREIGN) => return,
                Step::Import if field.has(Key::Subset) && after.is_abandoned[index] => FOREIGN,
                _ if field.is_hidden() && before.is_abandoned[index] && after.is_set[index] => {
                    UNREAD
                }
                _ => return,
            };
            if let Some(Json::Object(all)) = object.get_mut(field.sent_as()) {
                let old = std::mem::take(all).into_iter();
                all.extend(old.map(|(key, one)| (format!("{prefix}_{key}"), one)));
            }
        });
    }

    /// Adds what belongs to others, where it is missing.
    pub fn intrude(&mut self) {
        let (draw, pointer) = (&self.draw, self.pointer());
        let Some(widget @ Json::Object(_)) = self.stored.pointer_mut(&pointer) else {
            return;
        };
        if draw.has_foreign[0] {
            widget["foreignHint"] = json!("theirs");
        }
        if draw.has(Feature::Ignore) {
            widget["foreignSetting"] = json!("theirs too");
        }
        each_nested(draw, widget, |slot, object| {
            if draw.has_foreign[1] && !slot.starts_with(FOREIGN) {
                object["foreignDetail"] = json!(format!("theirs in {slot}"));
            }
        });
        each_field(draw, widget, |field, slot, object| {
            if field.has_any(&[Key::OwnListed, Key::Subset]) && !slot.starts_with(FOREIGN) {
                let member = json!("foreign_member");
                add_member(&mut object[field.sent_as()], field.ty, member);
            }
        });
        if let (Some(name), true) = (draw.holder(), draw.has(Feature::HolderListed)) {
            let holder = &mut widget[name];
            if !(holder.as_array()).is_some_and(|all| all.iter().any(is_foreign)) {
                add_member(holder, Type::Json, foreign_element(draw, true));
            }
        }
        patch::drop_nulls(widget);
    }

    pub fn respond(&mut self, request: &Request) -> Response {
        let is_write = request.method() != "GET";
        let is_refused = match self.refusal {
            Some(Refusal::FirstWrite) => is_write,
            Some(Refusal::SecondWrite) => is_write && self.writes == 1,
            Some(Refusal::FinalRead) => !is_write && self.writes > 0,
            None => false,
        };
        self.writes += usize::from(is_write);
        let operation = format!("{} {}", request.method(), request.path());
        if is_refused {
            (self.refusal, self.refused) = (None, Some(operation.clone()));
        }
        let response = if self.refused == Some(operation) {
            let status = if is_write && self.revision.is_multiple_of(2) {
                422
            } else {
                403
            };
            error(status, &format!("not allowed at present: {}", request.body))
        } else if self.draw.update == Update::Element {
            self.board(request)
        } else {
            self.route(request)
        };
        let (status, body) = (response.status, &response.body);
        (self.log).push(format!("{}\n        -> {status} {body}", request.summary()));
        match self.draw.has(Feature::Etag) {
            true => response.header("etag", format!("\"{}\"", self.revision)),
            false => response,
        }
    }

    fn board(&mut self, request: &Request) -> Response {
        if request.method() == "PUT" {
            let (old, had_mine) = (self.stored.clone(), !self.widget().is_null());
            self.stored = self.merged(&request.json());
            for new in self.stored["widgets"].as_array_mut().into_iter().flatten() {
                let mut all = old["widgets"].as_array().into_iter().flatten();
                let old = all.find(|one| one["name"] == new["name"]);
                settle(&self.draw, old.unwrap_or(&Json::Null), new);
            }
            self.created += usize::from(!had_mine && !self.widget().is_null());
        }
        let mut board = self.stored.clone();
        for widget in board["widgets"].as_array_mut().into_iter().flatten() {
            *widget = shown(&self.draw, widget);
        }
        Response::new(200, board)
    }

    fn route(&mut self, request: &Request) -> Response {
        let path = Vec::from_iter(request.path().split('/').skip(2));
        let body = request.json();
        let members = self.draw.fields.iter().find(|one| one.has(Key::Members));
        let members = members.map_or("", |field| field.name);
        match (request.method(), path.as_slice()) {
            ("POST", []) => {
                self.has_orphan |= !self.stored.is_null();
                (self.stored, self.rotation) = (Json::Null, Json::Null);
                self.created += 1;
                self.store_main(self.unwrapped(&body).clone());
                self.issue()
            }
            (_, [id, ..]) if *id != self.id() || self.stored.is_null() => {
                error(404, "no such widget")
            }
            ("GET", [_]) => {
                self.busy = self.busy.saturating_sub(1);
                self.object(Json::Null)
            }
            ("DELETE", [_]) => {
                self.stored = Json::Null;
                Response::empty(204)
            }
            ("PUT" | "PATCH", [_]) if self.draw.update.exists() => self.update(request),
            ("POST", [_, "rotate"]) => {
                self.rotation = body["rotation"].clone();
                self.store(self.stored.clone());
                self.issue()
            }
            ("GET", [_, "editors"]) => {
                let all = self.stored[members].as_array().into_iter().flatten();
                Response::new(200, all.map(|one| json!({"handle": one})).collect())
            }
            (method, [_, "editors", handle]) => {
                let mut all = self.stored[members].as_array().cloned().unwrap_or_default();
                all.retain(|one| one != handle);
                all.extend((method == "PUT").then(|| json!(handle)));
                self.stored[members] = json!(all);
                Response::empty(204)
            }
            (method, [_, name]) => self.part(method, name, &body),
            _ => error(405, "no such operation"),
        }
    }

    /// The endpoint of one property, which a write replaces.
    fn part(&mut self, method: &str, name: &str, body: &Json) -> Response {
        let Some((property, _)) = self.draw.endpoints().into_iter().find(|one| one.1 == name)
        else {
            return error(405, "no such operation");
        };
        if method == "GET" {
            let mut part = shown(&self.draw, &self.stored);
            (part.as_object_mut().unwrap()).retain(|key, _| key.starts_with(name));
            return Response::new(200, part);
        }
        let mut new = self.stored.clone();
        new[&property] = body[&property].clone();
        self.store(new);
        Response::empty(204)
    }

    fn update(&mut self, request: &Request) -> Response {
        let (draw, body) = (&self.draw, request.json());
        let body = match draw.update {
            Update::RestPut | Update::RestPatch => &body["spec"],
            _ => self.unwrapped(&body),
        };
        if draw.has(Feature::Etag) && request.header("if-match") != format!("\"{}\"", self.revision)
        {
            return error(412, "the widget has changed");
        }
        if draw.has(Feature::EtagField) && body["revision"] != self.revision {
            return error(409, "the widget has changed");
        }
        let mode = request.query("mode").unwrap_or_default();
        let parameters = [&mode, request.header("x-mode"), request.header("cookie")];
        if draw.has(Feature::Parameters) && parameters != ["a", "b", "style=c"] {
            return error(400, "a parameter is missing");
        }
        let mut new = self.stored.clone();
        if draw.update == Update::JsonPatch {
            if patch::commands(&mut new, body).is_none() {
                return error(422, "a command does not apply");
            }
        } else if !body.is_object() {
            return error(400, "the body is not an object");
        } else if draw.has(Feature::Mask) {
            patch::masked(&mut new, body, &request.query("fields").unwrap_or_default());
        } else {
            new = self.merged(body);
        }
        self.store_main(new);
        match self.draw.responds {
            true => self.object(Json::Null),
            false => Response::empty(204),
        }
    }

    fn unwrapped<'a>(&self, body: &'a Json) -> &'a Json {
        match self.draw.has(Feature::Wrap) {
            true => &body["widget"],
            false => body,
        }
    }

    fn merged(&self, body: &Json) -> Json {
        let mut new = self.stored.clone();
        match self.draw.merge {
            Merge::Replace => new = body.clone(),
            Merge::Deep => patch::merge(&mut new, body),
            Merge::Top => {
                for (name, value) in body.as_object().into_iter().flatten() {
                    new[name] = value.clone();
                }
            }
        }
        new
    }

    /// The create and the update do not touch the properties that have operations of their own.
    fn store_main(&mut self, mut new: Json) {
        let members = self.draw.fields.iter().filter(|one| one.has(Key::Members));
        let endpoints = self.draw.endpoints().into_iter().map(|one| one.0);
        for name in endpoints.chain(members.map(Field::sent_as)) {
            new[&name] = self.stored[&name].clone();
        }
        self.store(new);
    }

    fn store(&mut self, mut new: Json) {
        settle(&self.draw, &self.stored, &mut new);
        self.stored = new;
        self.revision += 1;
        self.busy = if self.draw.has(Feature::Wait) { 3 } else { 0 };
    }

    /// Revokes the secret, and shows the new one this once.
    fn issue(&mut self) -> Response {
        self.secrets += 1;
        self.object(json!(
            self.draw.has(Feature::Rotation).then(|| self.secret())
        ))
    }

    fn object(&self, secret: Json) -> Response {
        let draw = &self.draw;
        let mut widget = shown(draw, &self.stored);
        for (_, name) in draw.endpoints() {
            let members = widget.as_object_mut().unwrap();
            members.retain(|key, _| !(draw.has(Feature::FurtherRead) && key.starts_with(name)));
        }
        let phase = if self.busy > 0 { "busy" } else { "live" };
        widget["id"] = json!(self.id());
        widget["secret"] = secret;
        widget["phase"] = json!(draw.has(Feature::Wait).then_some(phase));
        widget["revision"] = json!(draw.has(Feature::EtagField).then_some(self.revision));
        patch::drop_nulls(&mut widget);
        match draw.has(Feature::Unwrap) {
            true => Response::new(200, json!({"data": widget})),
            false => Response::new(200, widget),
        }
    }
}
