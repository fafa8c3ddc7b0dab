//! An API of drinks that measures how requests overlap.

use fake_api::{FakeApi, Request, Response, Store};
use std::collections::BTreeMap;
use std::time::Instant;

#[derive(Default)]
pub struct Traffic {
    drinks: Store,
    /// Requests with the stand that they write, or with `GET`.
    in_flight: Vec<(String, Request)>,
    /// The most concurrent writes by stand, and under `""` the most concurrent requests.
    pub most_at_once: BTreeMap<String, usize>,
    pub arrived: Vec<Instant>,
    pub delay_ms: u64,
    /// How many creates get 429, and their `Retry-After`.
    pub throttled: (u32, &'static str),
}

pub fn start() -> FakeApi<Traffic> {
    let api = FakeApi::start(Traffic::default(), Traffic::respond);
    api.state().delay_ms = 30;
    api
}

impl Traffic {
    fn respond(&mut self, request: &Request) -> Response {
        self.arrived.push(Instant::now());
        if request.method() == "POST" && self.throttled.0 > 0 {
            self.throttled.0 -= 1;
            return Response::empty(429).header("retry-after", self.throttled.1);
        }
        let body = request.json();
        let drink = self.drinks.get(request.path()).unwrap_or(&body);
        let stand = match request.method() {
            "GET" => "GET",
            _ => drink["stand"].as_str().unwrap_or_default(),
        };
        self.in_flight.retain(|(_, one)| one.is_in_flight());
        self.in_flight.push((stand.to_owned(), request.clone()));
        for name in ["", stand] {
            let now = self.in_flight.iter().filter(|one| one.0.starts_with(name));
            let most = self.most_at_once.entry(name.to_owned()).or_default();
            *most = now.count().max(*most);
        }
        self.drinks.respond(request).after(self.delay_ms)
    }
}
