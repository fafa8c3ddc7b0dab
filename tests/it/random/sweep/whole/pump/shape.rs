//! The drawn document and mapping of a pump, whose power and host have operations of their own.

use crate::random::sweep::draw::Dice;
use crate::runtime::convergence::api::content;
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Power {
    Flag,
    TwoStates,
    /// Only a running pump can pause, and a paused one has its own way back.
    ThreeStates,
}

/// Where the request that attaches has the host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostPlace {
    Body,
    OtherProperty,
    Query,
    /// Also that of the `DELETE` that detaches.
    Path,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Update {
    Patch,
    Put,
    /// A `PUT` that needs the power as it is.
    PutWithPower,
    /// A `PUT` that stops the pump.
    StoppingPut,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timing {
    Immediate,
    /// The response names a task.
    Task,
    /// The pump has `pending` until the effect is there.
    Pending,
}

#[derive(Clone, Copy, Debug)]
pub struct Shape {
    pub power: Power,
    pub host_place: HostPlace,
    pub update: Update,
    pub timing: Timing,
    pub is_nested: bool,
    pub is_renamed: bool,
    pub moves_directly: bool,
    pub create_takes_host: bool,
}

/// An operation on the power, its result, and the values from which it works.
pub struct Transition {
    pub verb: &'static str,
    pub to: Json,
    pub from: Vec<Json>,
}

fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

fn operation(request: Option<Json>, response: &Json) -> Json {
    let mut operation = json!({"responses": {"200": content(response)}});
    if let Some(request) = request {
        operation["requestBody"] = content(&request);
    }
    operation
}

impl Shape {
    pub fn new(dice: &mut Dice) -> Self {
        use HostPlace::{Body, OtherProperty, Path, Query};
        Self {
            power: dice.pick(&[Power::Flag, Power::TwoStates, Power::ThreeStates]),
            host_place: dice.pick(&[Body, OtherProperty, Query, Path]),
            update: dice.pick(&[
                Update::Patch,
                Update::Put,
                Update::PutWithPower,
                Update::StoppingPut,
            ]),
            timing: dice.pick(&[Timing::Immediate, Timing::Task, Timing::Pending]),
            is_nested: dice.chance(30),
            is_renamed: dice.chance(30),
            moves_directly: dice.chance(30),
            create_takes_host: dice.chance(40),
        }
    }

    /// The first is that of a stopped pump, and the second that of a new one.
    pub fn powers(self) -> Vec<Json> {
        match self.power {
            Power::Flag => vec![json!(false), json!(true)],
            Power::TwoStates => vec![json!("stopped"), json!("running")],
            Power::ThreeStates => vec![json!("stopped"), json!("running"), json!("paused")],
        }
    }

    pub fn transitions(self) -> Vec<Transition> {
        let powers = self.powers();
        let transition = |verb, to: usize, from: &[Json]| Transition {
            verb,
            to: powers[to].clone(),
            from: from.to_vec(),
        };
        let mut all = vec![
            transition("stop", 0, &powers[1..]),
            transition("start", 1, &powers[..1]),
        ];
        if self.power == Power::ThreeStates {
            all.push(transition("pause", 2, &powers[1..2]));
            all.push(transition("resume", 1, &powers[2..]));
        }
        all
    }

    /// The power in a body, a configuration or a state.
    pub fn power_in(self, object: &mut Json) -> &mut Json {
        if self.is_nested {
            &mut object["motor"]["power"]
        } else {
            &mut object["power"]
        }
    }

    pub fn host_attribute(self) -> &'static str {
        if self.is_renamed { "site" } else { "host" }
    }

    fn with_power(self, mut schema: Json) -> Json {
        let power = match self.power {
            Power::Flag => json!({"type": "boolean"}),
            _ => json!({"type": "string", "enum": self.powers()}),
        };
        if self.is_nested {
            schema["properties"]["motor"] = object(json!({"power": power}));
        } else {
            schema["properties"]["power"] = power;
        }
        schema
    }

    pub fn document(self) -> Json {
        let text = json!({"type": "string"});
        let host = json!({"type": "string", "nullable": true});
        let pump = self.with_power(object(
            json!({"id": text, "name": text, "host": host, "pending": text}),
        ));
        let named = json!({"type": "object", "required": ["name"], "properties": {"name": text}});
        let mut create = named.clone();
        if self.create_takes_host {
            create["properties"]["host"] = text.clone();
        }
        let (method, update) = match self.update {
            Update::Patch => ("patch", named),
            Update::PutWithPower => ("put", self.with_power(named)),
            Update::Put | Update::StoppingPut => ("put", named),
        };
        let mut paths = json!({
            "/pumps": {"post": operation(Some(create), &pump)},
            "/pumps/{id}": {"get": operation(None, &pump), method: operation(Some(update), &pump),
                "delete": {"responses": {"204": {"description": ""}}}},
            "/chores/{chore}": {"get": operation(None, &object(json!({"stage": text})))},
        });
        self.add_switches(&mut paths);
        for (path, item) in paths.as_object_mut().unwrap() {
            let names = path.split(['{', '}']).skip(1).step_by(2);
            let parameter =
                |name| json!({"name": name, "in": "path", "required": true, "schema": text});
            item["parameters"] = names.map(parameter).collect();
        }
        json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
    }

    fn add_switches(self, paths: &mut Json) {
        let text = json!({"type": "string"});
        let receipt = object(json!({"chore": text}));
        let bare = operation(None, &receipt);
        let verbs = self
            .transitions()
            .into_iter()
            .map(|transition| transition.verb);
        for verb in verbs.chain(["attach", "detach"]) {
            paths[format!("/pumps/{{id}}/{verb}")]["post"] = bare.clone();
        }
        let body = |name: &str| {
            content(&json!({"type": "object", "required": [name], "properties": {name: text}}))
        };
        let attach = &mut paths["/pumps/{id}/attach"]["post"];
        match self.host_place {
            HostPlace::Body => attach["requestBody"] = body("host"),
            HostPlace::OtherProperty => attach["requestBody"] = body("target"),
            HostPlace::Query => {
                attach["parameters"] =
                    json!([{"name": "to", "in": "query", "required": true, "schema": text}])
            }
            HostPlace::Path => {
                paths["/hosts/{host}/pumps/{id}"] = json!({"put": bare, "delete": bare})
            }
        }
    }

    fn host_switches(self) -> [Json; 2] {
        let mut attach = json!({"call": "POST /pumps/{id}/attach", "sets": {"host": "{host}"}});
        let mut detach =
            json!({"call": "POST /pumps/{id}/detach", "sets": {self.host_attribute(): null}});
        match self.host_place {
            HostPlace::Body => {}
            HostPlace::OtherProperty => attach["body"] = json!({"target": "{host}"}),
            HostPlace::Query => attach["query"] = json!({"to": "{host}"}),
            HostPlace::Path => {
                attach["call"] = json!("PUT /hosts/{host}/pumps/{id}");
                detach["call"] = json!("DELETE /hosts/{host}/pumps/{id}");
            }
        }
        if self.moves_directly {
            attach["requires"] = json!("none");
        }
        [attach, detach]
    }

    pub fn entry(self) -> Json {
        let address = if self.is_nested {
            "motor.power"
        } else {
            "power"
        };
        let mut then = Vec::new();
        for Transition { verb, to, from } in self.transitions() {
            let mut switch =
                json!({"call": format!("POST /pumps/{{id}}/{verb}"), "sets": {address: to}});
            if self.power == Power::ThreeStates {
                switch["requires"] = json!({address: from});
            }
            then.push(switch);
        }
        let [attach, detach] = self.host_switches();
        let before_delete = [then[0].clone(), detach.clone()].map(|mut switch| {
            switch["when"] = json!("before_delete");
            switch
        });
        then.extend([attach, detach].into_iter().chain(before_delete));
        let wait = match self.timing {
            Timing::Immediate => json!("none"),
            Timing::Task => {
                json!({"every": "1ms", "operation": {"url": "/chores/{chore}", "field": "stage", "done": ["over"]}})
            }
            Timing::Pending => json!({"every": "1ms", "field": "pending", "done": [null]}),
        };
        let mut entry = json!({"at": "/pumps", "then": then, "wait": wait});
        if self.is_renamed {
            entry["attributes"] = json!({"host": {"rename": "site"}});
        }
        entry
    }
}

pub fn mapping(entry: &Json) -> Json {
    json!({"version": 5, "generate": {"resources": "listed"}, "resources": {"pump": entry}})
}
