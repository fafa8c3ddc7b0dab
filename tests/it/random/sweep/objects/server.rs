//! The server of a draw. It sorts the pools by name, and refuses each property that its document lacks.

use super::draw::{Address, Draw, Feature, Intrusion, LIMIT, Limit, Trouble, Update};
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};

/// A property of each pool that the document lacks, and that a `PUT` erases unless it has it.
pub const UNDOCUMENTED: &str = "affinity";

#[derive(Clone, Debug, PartialEq)]
pub struct Pool {
    /// Stays for as long as the pool exists.
    pub serial: u64,
    pub values: Json,
    /// The token that a response has shown to the provider.
    pub token: Option<String>,
    pub is_foreign: bool,
}

impl Pool {
    pub fn name(&self) -> &str {
        self.values["name"].as_str().unwrap_or_default()
    }

    fn shown(&self) -> Json {
        let mut shown = self.values.clone();
        shown.as_object_mut().unwrap().remove("password");
        shown
    }
}

#[derive(Default)]
pub struct Server {
    draw: Draw,
    /// The name of the cluster, or null.
    pub name: Json,
    pub pools: Vec<Pool>,
    pub created: usize,
    pub trouble: Option<Trouble>,
    pub had_trouble: bool,
    is_busy: bool,
    counter: u64,
    /// The first request that broke the document.
    pub fault: Option<String>,
}

fn refusal(status: u16, message: &str) -> Response {
    Response::new(status, json!({"message": message}))
}

impl Server {
    pub fn new(draw: &Draw) -> Self {
        Self {
            draw: draw.clone(),
            ..Self::default()
        }
    }

    pub fn pool(&self, name: &str) -> Option<&Pool> {
        self.pools.iter().find(|pool| pool.name() == name)
    }

    fn next(&mut self) -> u64 {
        self.counter += 1;
        self.counter
    }

    fn add(&mut self, mut values: Json) -> &mut Pool {
        let serial = self.next();
        (values["id"], values[UNDOCUMENTED]) = (json!(format!("p{serial}")), json!("spread"));
        let name = values["name"].as_str().unwrap_or_default();
        let position = self.pools.partition_point(|pool| pool.name() < name);
        let pool = Pool {
            serial,
            values,
            token: None,
            is_foreign: false,
        };
        self.pools.insert(position, pool);
        &mut self.pools[position]
    }

    pub fn intrude(&mut self, intrusion: Intrusion) {
        let (serial, is_last) = (self.next(), self.pools.len() == 1);
        match (intrusion, self.pools.first_mut()) {
            (Intrusion::Add, _) => {
                let values = json!({"name": format!("other{serial}"), "size": 9, "zone": "east"});
                self.add(values).is_foreign = true;
            }
            (Intrusion::Recreate, Some(pool)) => {
                (pool.values["id"], pool.values["size"]) = (json!(format!("p{serial}")), json!(7));
            }
            (Intrusion::Remove, Some(_)) if !is_last => drop(self.pools.remove(0)),
            _ => {}
        }
    }

    fn cluster(&self) -> Response {
        let mut cluster = json!({"id": "c1", "name": self.name});
        if !self.draw.has(Feature::Listed) {
            cluster["pools"] = self.pools.iter().map(Pool::shown).collect();
        }
        Response::new(200, cluster)
    }

    fn check(&mut self, body: &Json, allowed: &str) {
        let mut names = body.as_object().into_iter().flat_map(|all| all.keys());
        if let Some(name) = names.find(|name| !allowed.split(' ').any(|one| one == *name)) {
            self.fault
                .get_or_insert(format!("`{name}` is sent in {body}"));
        }
    }

    pub fn respond(&mut self, request: &Request) -> Response {
        let body = request.json();
        match (request.method(), request.path()) {
            ("POST", "/clusters") => {
                self.check(
                    &body,
                    if self.draw.has(Feature::InCreate) {
                        "name pools"
                    } else {
                        "name"
                    },
                );
                (self.name, self.created) = (body["name"].clone(), self.created + 1);
                for pool in body["pools"].as_array().into_iter().flatten() {
                    self.check(pool, "name size zone note password");
                    self.add(pool.clone());
                }
                self.cluster()
            }
            _ if self.name.is_null() => refusal(404, "not found"),
            ("GET", "/clusters/c1") => self.cluster(),
            ("GET", "/clusters/c1/pools") => {
                let items = Json::from_iter(self.pools.iter().map(Pool::shown));
                Response::new(200, json!({"items": items}))
            }
            ("GET", _) => refusal(404, "not found"),
            ("PATCH", "/clusters/c1") => {
                self.check(&body, "name");
                self.name = body["name"].clone();
                self.cluster()
            }
            ("DELETE", "/clusters/c1") => {
                (self.name, self.pools) = (Json::Null, Vec::new());
                Response::empty(204)
            }
            _ => self.write_with_trouble(request),
        }
    }

    fn write_with_trouble(&mut self, request: &Request) -> Response {
        if std::mem::take(&mut self.is_busy) {
            return refusal(409, "another operation is running");
        }
        if self.trouble == Some(Trouble::Refusal(0)) {
            self.had_trouble = true;
            return refusal(422, "not now");
        }
        let crashes = self.trouble == Some(Trouble::Crash(0));
        let response = self.write(request, crashes);
        if response.status >= 400 {
            return response;
        }
        self.is_busy = self.draw.has(Feature::Busy);
        if self.draw.has(Feature::NewIds) {
            for index in 0..self.pools.len() {
                self.pools[index].values["id"] = json!(format!("p{}", self.next()));
            }
        }
        self.trouble = match self.trouble {
            Some(Trouble::Refusal(after)) => Some(Trouble::Refusal(after - 1)),
            Some(Trouble::Crash(after)) => after.checked_sub(1).map(Trouble::Crash),
            None => None,
        };
        self.had_trouble |= crashes;
        if crashes {
            refusal(500, "crashed")
        } else {
            response
        }
    }

    fn write(&mut self, request: &Request, crashes: bool) -> Response {
        let (body, is_wrapped) = (request.json(), self.draw.has(Feature::Wrapped));
        let mut sent = if is_wrapped {
            body["pool"].clone()
        } else {
            body.clone()
        };
        if request.line == "POST /clusters/c1/pools" {
            return self.add_sent(sent, crashes);
        }
        let last = json!(request.path().rsplit('/').next());
        let (property, value) = match self.draw.address {
            Address::IdInPath | Address::OwnUrl => ("id", last),
            Address::NameInPath => ("name", last),
            Address::Query => ("id", json!(request.query("poolId"))),
            Address::Body => ("id", body["poolId"].clone()),
        };
        let Some(index) = self
            .pools
            .iter()
            .position(|pool| pool.values[property] == value)
        else {
            return refusal(404, "not found");
        };
        if matches!(request.method(), "DELETE" | "POST") {
            if self.draw.has(Feature::NeedsOne) && self.pools.len() == 1 {
                return refusal(422, "a cluster needs a pool");
            }
            self.pools.remove(index);
            return Response::empty(204);
        }
        sent.as_object_mut().unwrap().remove("poolId");
        self.check(&sent, &format!("size note password {UNDOCUMENTED}"));
        let values = self.pools[index].values.as_object_mut().unwrap();
        if self.draw.update == Update::Put {
            values.retain(|name, _| ["id", "name", "zone"].contains(&name.as_str()));
        }
        values.append(sent.as_object_mut().unwrap());
        values.retain(|_, value| !value.is_null());
        Response::empty(204)
    }

    fn add_sent(&mut self, sent: Json, crashes: bool) -> Response {
        self.check(&sent, "name size zone note password");
        if self
            .pool(sent["name"].as_str().unwrap_or_default())
            .is_some()
        {
            self.fault.get_or_insert(format!("{sent} is added twice"));
        }
        if self.draw.limit != Limit::None && self.pools.len() >= LIMIT {
            return refusal(422, "the cluster has too many pools");
        }
        let shows_token = self.draw.has(Feature::Secrets) && !crashes;
        let pool = self.add(sent);
        pool.token = shows_token.then(|| format!("token-of-pool-{}", pool.serial));
        let mut shown = pool.shown();
        if let Some(token) = &pool.token {
            shown["token"] = json!(token);
        }
        match self.draw.has(Feature::Wrapped) {
            true => Response::new(200, json!({"pool": shown})),
            false => Response::new(200, shown),
        }
    }
}
