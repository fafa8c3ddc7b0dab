//! An API of teams, with its document and mapping. A team has `hooks` and `users`, which are resources of their own, and
//! `admins` with one request each. Beside it are `guests`, which no operation reads, and the `settings`.

use crate::random::sweep::draw::Dice;
use crate::random::sweep::patch;
use crate::random::sweep::whole::terraform::Signals;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// How a team's own resource updates it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    Put,
    Echo,
    Patch,
}

#[derive(Clone, Copy, Debug)]
pub struct Shape {
    pub style: Style,
    /// How many reads after a write show what was there before it.
    pub lag: usize,
    pub has_secret: bool,
    /// Whether a write responds with the team.
    pub responds: bool,
    /// Whether others may have labels and domains.
    pub is_shared: bool,
}

pub struct TeamApi {
    pub team: Json,
    pub guests: BTreeSet<String>,
    pub settings: Json,
    /// The earlier versions of the team, oldest first, each with the number of reads that still get it.
    pub stale: Vec<(Json, usize)>,
    /// Whether reads lag at all.
    pub lags: bool,
    shape: Shape,
}

fn body(schema: &Json) -> Json {
    json!({"description": "", "content": {"application/json": {"schema": schema}}})
}

fn parameters(names: &[&str]) -> Json {
    let schema = json!({"type": "string"});
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": schema});
    Json::from_iter(names.iter().map(parameter))
}

impl Shape {
    pub fn new(dice: &mut Dice) -> Self {
        Self {
            style: dice.pick(&[Style::Put, Style::Echo, Style::Patch]),
            lag: dice.pick(&[0, 1, 2, 3, 8]),
            has_secret: dice.chance(20),
            responds: dice.chance(70),
            is_shared: dice.chance(60),
        }
    }

    fn method(self) -> &'static str {
        match self.style {
            Style::Patch => "PATCH",
            Style::Put | Style::Echo => "PUT",
        }
    }

    pub fn document(self) -> Json {
        let text = json!({"type": "string"});
        let texts = json!({"type": "array", "items": text});
        let mut hook = json!({"type": "object", "required": ["name"],
            "properties": {"name": text, "url": text}});
        if self.has_secret {
            hook["properties"]["password"] = json!({"type": "string", "writeOnly": true});
        }
        let team = json!({"type": "object", "required": ["name"], "properties": {
            "id": {"type": "string", "readOnly": true}, "name": text, "note": text,
            "labels": {"type": "object", "additionalProperties": text},
            "hooks": {"type": "array", "items": hook}, "users": texts, "admins": texts}});
        let settings = json!({"type": "object", "properties": {"banner": text, "domains": texts}});
        let read = |schema: &Json| json!({"responses": {"200": body(schema)}});
        let write =
            |schema| json!({"requestBody": body(schema), "responses": {"200": body(schema)}});
        let done = json!({"responses": {"204": {"description": ""}}});
        let link = json!({"parameters": parameters(&["id", "login"]), "put": done, "delete": done});
        json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {
            "/teams": {"post": write(&team), "get": read(&json!({"type": "array", "items": team}))},
            "/teams/{id}": {"parameters": parameters(&["id"]), "get": read(&team), "delete": done,
                self.method().to_lowercase(): write(&team)},
            "/teams/{id}/admins/{login}": link,
            "/teams/{id}/guests/{login}": link,
            "/settings": {"get": read(&settings), "put": write(&settings)},
        }})
    }

    pub fn mapping(self) -> Json {
        let write = format!("{} /teams/{{id}}", self.method());
        let element = |at, key| json!({"element": {"of": "GET /teams/{id}", "write": write, "at": at, "key": key}});
        let own = json!({"own": if self.is_shared { "listed" } else { "all" }});
        let mut team = json!({
            "at": "/teams",
            "find": {"list": "GET /teams", "where": {"name": "name"}},
            "on_conflict": "adopt",
            "members": {"admins": {"add": "PUT /teams/{id}/admins/{login}",
                "remove": "DELETE /teams/{id}/admins/{login}"}},
            "attributes": {"hooks": {"ignore": true}, "users": {"ignore": true}, "labels": own},
        });
        if self.style == Style::Echo {
            team["update"] = json!({"call": write, "body": "echo"});
        }
        json!({
            "version": 4,
            "generate": {"resources": "listed", "data_sources": "none", "list": "none"},
            "resources": {
                "team": team,
                "hook": element("hooks", "name"),
                "user": element("users", "login"),
                "guest": {"at": "/teams/{id}/guests/{login}"},
                "settings": {"at": "/settings", "attributes": {"domains": own},
                    "on_destroy": {"reset": {"banner": "", "domains": []}}},
            },
        })
    }
}

impl TeamApi {
    pub fn start(shape: Shape, signals: &Signals) -> FakeApi<Self> {
        let api = Self {
            team: Json::Null,
            guests: BTreeSet::new(),
            settings: json!({}),
            stale: Vec::new(),
            lags: false,
            shape,
        };
        let log = signals.log.clone();
        FakeApi::start(api, move |api, request| {
            let response = api.respond(request);
            let line = format!(
                "{} -> {} {}",
                request.summary(),
                response.status,
                response.body
            );
            log.lock().unwrap().push(line);
            response
        })
    }

    /// From now on, reads show the latest team.
    pub fn catch_up(&mut self) {
        self.lags = false;
        self.stale.clear();
    }

    fn respond(&mut self, request: &Request) -> Response {
        let path = Vec::from_iter(request.path().split('/').skip(1));
        let mut team = self.team.clone();
        match (request.method(), path.as_slice()) {
            ("GET", ["settings"]) => return Response::new(200, self.settings.clone()),
            (_, ["settings"]) => {
                self.settings = request.json();
                return Response::new(200, self.settings.clone());
            }
            (method, ["teams", _, "guests", login]) => {
                match method {
                    "PUT" => self.guests.insert((*login).to_owned()),
                    _ => self.guests.remove(*login),
                };
                return Response::empty(204);
            }
            ("GET", ["teams"]) => {
                let all = [shown(&team)].into_iter().filter(|_| !team.is_null());
                return Response::new(200, all.collect());
            }
            ("POST", _) if team.is_null() => team = request.json(),
            ("POST", _) => return Response::new(409, json!({"message": "the name is taken"})),
            _ if team.is_null() => return Response::new(404, json!({"message": "no such team"})),
            ("GET", _) => return Response::new(200, shown(&self.read())),
            (method, ["teams", _, "admins", login]) => {
                let mut admins = team["admins"].as_array().cloned().unwrap_or_default();
                admins.retain(|one| one != login);
                admins.extend((method == "PUT").then(|| json!(login)));
                team["admins"] = json!(admins);
            }
            ("DELETE", _) => {
                self.team = Json::Null;
                return Response::empty(204);
            }
            ("PUT", _) => team = request.json(),
            _ => {
                for (name, value) in request.json().as_object().into_iter().flatten() {
                    team[name] = value.clone();
                }
            }
        }
        self.store(team);
        match request.method() == "POST" || self.shape.responds && path.len() == 2 {
            true => Response::new(200, shown(&self.team)),
            false => Response::empty(204),
        }
    }

    fn store(&mut self, mut team: Json) {
        team["id"] = json!("t1");
        patch::drop_nulls(&mut team);
        let old = std::mem::replace(&mut self.team, team);
        if self.lags {
            self.stale.push((old, self.shape.lag));
        }
    }

    fn read(&mut self) -> Json {
        self.stale.retain(|(_, reads)| *reads > 0);
        for (_, reads) in &mut self.stale {
            *reads -= 1;
        }
        self.stale
            .first()
            .map_or(&self.team, |(old, _)| old)
            .clone()
    }
}

fn shown(team: &Json) -> Json {
    let mut team = team.clone();
    let hooks = team.get_mut("hooks").and_then(Json::as_array_mut);
    for hook in hooks.into_iter().flatten().filter_map(Json::as_object_mut) {
        hook.remove("password");
    }
    team
}
