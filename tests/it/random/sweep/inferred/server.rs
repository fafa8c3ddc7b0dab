//! The server of a draw. It stores what it gets, and records each request that breaks the document.

use super::draw::{Draw, Extra, Place, Task, Team, Update};
use crate::random::sweep::judge::{Fault, Kind};
use crate::random::sweep::patch;
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

pub const TEAM: &str = "crew";
/// The team of a request without a scope.
const OWN_TEAM: &str = "personal";
const READ_ONLY: [&str; 3] = ["_links", "checksum", "age"];

pub struct Server {
    draw: Draw,
    /// The widget, or null.
    pub stored: Json,
    /// Its `motto` and `editors`.
    pub parts: Json,
    pub state: &'static str,
    pub created: usize,
    /// Whether tasks fail without an effect.
    pub fails_tasks: bool,
    /// The first request that broke the document.
    pub fault: Option<Fault>,
    intrusions: usize,
    pub log: Vec<String>,
}

/// Each holder of `widget`, with its name.
pub fn holders<'a>(draw: &Draw, widget: &'a mut Json) -> Vec<(String, &'a mut Json)> {
    let outer = match draw.path().first() {
        Some(name) => widget.get_mut(name),
        None => Some(widget),
    };
    let named = |element: &'a mut Json| {
        let name = element["name"].as_str()?.to_owned();
        match draw.place {
            Place::Deep => Some((name, element.get_mut("hull")?)),
            _ => Some((name, element)),
        }
    };
    match (draw.place, outer) {
        (_, Some(Json::Array(all))) => all.iter_mut().filter_map(named).collect(),
        (Place::Map, Some(Json::Object(all))) => {
            Vec::from_iter(all.iter_mut().map(|(key, entry)| (key.clone(), entry)))
        }
        (_, Some(holder)) if holder.is_object() && holder["target"].is_null() => {
            vec![(String::new(), holder)]
        }
        _ => Vec::new(),
    }
}

/// The sailors that a holder refers to with `property`.
pub fn sailors<'a>(holder: &'a mut Json, property: &str) -> Vec<&'a mut Json> {
    match holder.get_mut(property) {
        Some(Json::Array(all)) => all.iter_mut().collect(),
        Some(sailor @ Json::Object(_)) => vec![sailor],
        _ => Vec::new(),
    }
}

/// Calls `visit` with the address and the value of each of the `extras` in `widget`, or of its ranks.
fn each_value(
    draw: &Draw,
    extras: &[Extra],
    widget: &mut Json,
    mut visit: impl FnMut(Extra, String, &mut Json),
) {
    for (name, holder) in holders(draw, widget) {
        for extra in extras.iter().copied() {
            let address = format!("{name}/{}", extra.property());
            match extra {
                Extra::Links | Extra::IgnoredReadOnly => {}
                Extra::Reference | Extra::References => {
                    for sailor in sailors(holder, extra.property()) {
                        let address = format!("{address}/{}/rank", sailor["id"]);
                        visit(extra, address, &mut sailor["rank"]);
                    }
                }
                _ => visit(extra, address, &mut holder[extra.property()]),
            }
        }
    }
}

fn has_read_only(json: &Json) -> bool {
    match json {
        Json::Object(members) => (members.iter())
            .any(|(name, value)| READ_ONLY.contains(&name.as_str()) || has_read_only(value)),
        Json::Array(all) => all.iter().any(has_read_only),
        _ => false,
    }
}

fn not_found() -> Response {
    Response::new(404, json!({"message": "no such widget"}))
}

impl Server {
    pub fn new(draw: &Draw) -> Self {
        Self {
            draw: draw.clone(),
            stored: Json::Null,
            parts: json!({"editors": []}),
            state: "available",
            created: 0,
            fails_tasks: false,
            fault: None,
            intrusions: 0,
            log: Vec::new(),
        }
    }

    pub fn id(&self) -> String {
        format!("w{}", self.created)
    }

    /// Another client gives each of the `extras` a new value.
    pub fn intrude(&mut self, extras: &[Extra]) {
        if self.stored.is_null() {
            return;
        }
        self.intrusions += 1;
        let mut number = self.intrusions * 100;
        each_value(&self.draw, extras, &mut self.stored, |extra, _, value| {
            number += 1;
            *value = match extra {
                Extra::DescribedObject => json!({"pier": format!("theirs {number}")}),
                _ => json!(format!("theirs {number}")),
            };
        });
    }

    /// The values of the `extras`, by their addresses.
    pub fn values(&self, extras: &[Extra]) -> BTreeMap<String, Json> {
        let (mut found, mut widget) = (BTreeMap::new(), self.stored.clone());
        each_value(&self.draw, extras, &mut widget, |_, address, value| {
            found.insert(address, value.clone());
        });
        found
    }

    pub fn respond(&mut self, request: &Request) -> Response {
        if has_read_only(&request.json()) {
            self.blame(Kind::ReadOnlySent, request);
        }
        let response = if self.is_in_scope(request) {
            self.route(request)
        } else {
            self.blame(Kind::WrongScope, request);
            not_found()
        };
        let (status, body) = (response.status, &response.body);
        (self.log).push(format!("{}\n        -> {status} {body}", request.summary()));
        response
    }

    fn blame(&mut self, kind: Kind, request: &Request) {
        let detail = request.summary();
        self.fault.get_or_insert(Fault { kind, detail });
    }

    /// Whether the request has the widget's team if its operation takes one, and none otherwise.
    fn is_in_scope(&self, request: &Request) -> bool {
        let Some(scope) = self.draw.scope else {
            return true;
        };
        let sent = match scope.is_header {
            true => Some(request.header("team-id").to_owned()).filter(|team| !team.is_empty()),
            false => request.query(scope.parameter()),
        };
        let is_taken = scope.is_polled || !request.path().starts_with("/tasks");
        sent.as_deref() == (is_taken && scope.team != Team::Nobody).then_some(TEAM)
    }

    fn route(&mut self, request: &Request) -> Response {
        let path = Vec::from_iter(request.path().split('/').skip(1));
        match (request.method(), path.as_slice()) {
            ("GET", ["tasks", id]) => {
                let status = if self.fails_tasks {
                    "failed"
                } else {
                    "succeeded"
                };
                Response::new(200, json!({"id": id, "status": status}))
            }
            ("GET", ["widgets"]) if self.stored.is_null() => Response::new(200, json!([])),
            ("GET", ["widgets"]) => Response::new(200, json!([self.shown()])),
            ("POST", ["widgets"]) => {
                self.created += 1;
                self.store(request.json());
                match self.draw.is_found {
                    true => Response::empty(204),
                    false => Response::new(200, self.shown()),
                }
            }
            (_, [_, id, ..]) if *id != self.id() || self.stored.is_null() => not_found(),
            ("GET", [_, _]) => Response::new(200, self.shown()),
            ("DELETE", [_, _]) => {
                self.stored = Json::Null;
                self.task().unwrap_or(Response::empty(204))
            }
            ("PUT" | "PATCH", [_, _]) => {
                if !self.fails_tasks {
                    self.update(request.json());
                }
                self.task().unwrap_or(Response::new(200, self.shown()))
            }
            (_, [_, _, part @ ..]) => self.part(request, part),
            _ => not_found(),
        }
    }

    fn part(&mut self, request: &Request, path: &[&str]) -> Response {
        let editors = self.parts["editors"].as_array_mut().unwrap();
        match (request.method(), path) {
            ("GET", ["editors"]) => {
                let all = editors.iter().map(|handle| json!({"handle": handle}));
                return Response::new(200, all.collect());
            }
            ("GET", _) => return Response::new(200, json!({"motto": self.parts["motto"]})),
            ("PUT", ["editors", handle]) => editors.push(json!(handle)),
            ("DELETE", ["editors", handle]) => editors.retain(|editor| editor != handle),
            _ => self.parts["motto"] = request.json()["motto"].clone(),
        }
        Response::empty(204)
    }

    fn task(&self) -> Option<Response> {
        Some(match self.draw.task? {
            Task::Id => Response::new(202, json!({"task_id": "k1"})),
            Task::Location => Response::empty(202).header("location", "/tasks/k1"),
        })
    }

    fn update(&mut self, body: Json) {
        let mut new = self.stored.clone();
        match self.draw.update {
            Update::Put => new = body,
            Update::MergePatch => patch::merge(&mut new, &body),
            Update::Patch => {
                for (name, value) in body.as_object().into_iter().flatten() {
                    new[name] = value.clone();
                }
            }
        }
        self.store(new);
    }

    fn store(&mut self, mut new: Json) {
        patch::drop_nulls(&mut new);
        if let Some(Json::Object(source)) = new.get_mut("source") {
            let is_link = source.contains_key("target");
            source.retain(|name, _| !is_link || name == "kind" || name == "target");
            let kind = if is_link { "link" } else { "disk" };
            source.entry("kind").or_insert(json!(kind));
        }
        self.stored = new;
    }

    fn shown(&self) -> Json {
        let (draw, mut widget) = (&self.draw, self.stored.clone());
        for (_, holder) in holders(draw, &mut widget) {
            if draw.has(Extra::Links) {
                holder["_links"] = json!({"self": {"href": "/self"}, "log": {"href": "/log"}});
            }
            if draw.has(Extra::IgnoredReadOnly) {
                holder["checksum"] = json!("sum");
            }
            for property in ["sailor", "sailors"] {
                for sailor in sailors(holder, property) {
                    (sailor["name"], sailor["age"]) = (json!("Ann"), json!(30));
                }
            }
        }
        widget["id"] = json!(self.id());
        widget["password"] = Json::Null;
        if let Some(scope) = draw.scope.filter(|scope| scope.is_returned) {
            widget["teamId"] = json!(if scope.team == Team::Nobody {
                OWN_TEAM
            } else {
                TEAM
            });
        }
        widget["status"] = match draw.state {
            Some(state) if state.is_nested => json!({"state": self.state}),
            Some(_) => json!(self.state),
            None => Json::Null,
        };
        patch::drop_nulls(&mut widget);
        widget
    }
}
