//! A server with one pump, which refuses each switch that does not fit the pump's values.

use super::shape::{HostPlace, Shape, Timing, Update};
use crate::random::sweep::whole::terraform::Signals;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pump {
    pub name: Json,
    pub power: Json,
    pub host: Json,
}

/// The failure of a switch that fits.
#[derive(Clone, Copy, Debug)]
pub struct Outage {
    /// The number of switches that succeed before it.
    pub after: u64,
    pub is_applied: bool,
}

pub struct PumpApi {
    shape: Shape,
    pub pump: Option<Pump>,
    /// The pump after the running switch, and the number of reads until then.
    underway: Option<(Pump, u32)>,
    pub outage: Option<Outage>,
    pub refused: Vec<String>,
    pub creates: usize,
}

fn error(status: u16) -> Response {
    Response::new(status, json!({"message": "No."}))
}

impl PumpApi {
    pub fn start(shape: Shape, signals: &Signals) -> FakeApi<Self> {
        let api = Self {
            shape,
            pump: None,
            underway: None,
            outage: None,
            refused: Vec::new(),
            creates: 0,
        };
        let log = signals.log.clone();
        FakeApi::start(api, move |api, request| {
            let response = api.respond(request).unwrap_or_else(|| {
                api.refused.push(request.summary());
                error(400)
            });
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

    /// `None` refuses the request.
    fn respond(&mut self, request: &Request) -> Option<Response> {
        let (mut body, powers) = (request.json(), self.shape.powers());
        match (request.method(), request.path(), self.pump.clone()) {
            ("POST", "/pumps", None) => {
                self.creates += 1;
                self.pump = Some(Pump {
                    name: body["name"].take(),
                    power: powers[1].clone(),
                    host: body["host"].take(),
                });
            }
            (_, _, None) => return Some(error(404)),
            ("GET", "/chores/c1", _) => {
                self.advance();
                let stage = if self.underway.is_some() {
                    "busy"
                } else {
                    "over"
                };
                return Some(Response::new(200, json!({"stage": stage})));
            }
            ("GET", ..) => self.advance(),
            _ if self.underway.is_some() => return None,
            ("DELETE", "/pumps/p1", _) => {
                self.pump
                    .take_if(|pump| pump.power == powers[0] && pump.host.is_null())?;
                return Some(Response::empty(204));
            }
            (_, "/pumps/p1", Some(pump)) => self.pump = Some(self.updated(pump, body)?),
            (_, _, Some(pump)) => return Some(self.begin(self.switched(pump, request)?)),
        }
        let pump = self.pump.clone()?;
        let pending = self.underway.as_ref().map(|_| "switch");
        let mut shown =
            json!({"id": "p1", "name": pump.name, "host": pump.host, "pending": pending});
        *self.shape.power_in(&mut shown) = pump.power;
        Some(Response::new(200, shown))
    }

    fn updated(&self, mut pump: Pump, mut body: Json) -> Option<Pump> {
        let mut expected = json!({"name": body["name"]});
        match self.shape.update {
            Update::PutWithPower => *self.shape.power_in(&mut expected) = pump.power.clone(),
            Update::StoppingPut => pump.power = self.shape.powers().remove(0),
            Update::Patch | Update::Put => {}
        }
        (body == expected).then(|| Pump {
            name: body["name"].take(),
            ..pump
        })
    }

    fn switched(&self, pump: Pump, request: &Request) -> Option<Pump> {
        let segments = Vec::from_iter(request.path().split('/'));
        let host = match self.shape.host_place {
            HostPlace::Body => request.json()["host"].clone(),
            HostPlace::OtherProperty => request.json()["target"].clone(),
            HostPlace::Query => json!(request.query("to")),
            HostPlace::Path => json!(segments[2]),
        };
        match (request.method(), segments[3]) {
            ("PUT", _) | (_, "attach") => {
                let is_free = pump.host.is_null() || self.shape.moves_directly && pump.host != host;
                (is_free && host.is_string()).then_some(Pump { host, ..pump })
            }
            ("DELETE", _) if host != pump.host => None,
            ("DELETE", _) | (_, "detach") => pump.host.is_string().then_some(Pump {
                host: Json::Null,
                ..pump
            }),
            (_, verb) => {
                let mut transitions = self.shape.transitions().into_iter();
                let found =
                    transitions.find(|own| own.verb == verb && own.from.contains(&pump.power))?;
                request.body.is_empty().then_some(Pump {
                    power: found.to,
                    ..pump
                })
            }
        }
    }

    fn begin(&mut self, next: Pump) -> Response {
        match self.outage.take() {
            Some(Outage {
                after: 0,
                is_applied: false,
            }) => return error(422),
            Some(Outage {
                after: 0,
                is_applied: true,
            }) => {
                self.pump = Some(next);
                return error(500);
            }
            later => {
                self.outage = later.map(|outage| Outage {
                    after: outage.after - 1,
                    ..outage
                })
            }
        }
        match self.shape.timing {
            Timing::Immediate => self.pump = Some(next),
            Timing::Task | Timing::Pending => self.underway = Some((next, 2)),
        }
        Response::new(200, json!({"chore": "c1"}))
    }

    fn advance(&mut self) {
        match self.underway.take() {
            Some((next, 0)) => self.pump = Some(next),
            later => self.underway = later.map(|(next, reads)| (next, reads - 1)),
        }
    }
}
