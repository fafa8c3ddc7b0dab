//! A server that answers like PowerDNS does for zones, in this process, so that its time counts for nobody.

use anyhow::Result;
use axum::extract::{Path, Query, Request, State};
use axum::http::{HeaderName, StatusCode, header};
use axum::middleware::{Next, from_fn};
use axum::response::AppendHeaders;
use axum::routing::get;
use axum::{Json, Router};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

const ZONES: &str = "/api/v1/servers/localhost/zones";
const PAGE: usize = 100;

type Zones = Arc<Mutex<BTreeMap<String, Value>>>;
/// How often each method was called.
pub type Calls = BTreeMap<String, usize>;

/// A running server; it ends with the process.
pub struct Api {
    address: SocketAddr,
    calls: Arc<Mutex<Calls>>,
    limit: Arc<Mutex<Option<RateLimit>>>,
}

/// Requests wait for their turn.
struct RateLimit {
    interval: Duration,
    next: Instant,
}

impl RateLimit {
    fn take_turn(&mut self) -> Instant {
        let turn = self.next.max(Instant::now());
        self.next = turn + self.interval;
        turn
    }
}

impl Api {
    /// Listens at a free port of this machine.
    pub fn start() -> Result<Self> {
        let calls = Arc::<Mutex<Calls>>::default();
        let limit = Arc::<Mutex<Option<RateLimit>>>::default();
        let (counted, limited) = (calls.clone(), limit.clone());
        let count = move |request: Request, next: Next| {
            let method = request.method().as_str().to_owned();
            let mut calls = counted.lock().unwrap_or_else(PoisonError::into_inner);
            *calls.entry(method).or_default() += 1;
            let mut limit = limited.lock().unwrap_or_else(PoisonError::into_inner);
            let turn = limit.as_mut().map(RateLimit::take_turn);
            async move {
                if let Some(turn) = turn {
                    tokio::time::sleep_until(turn).await;
                }
                next.run(request).await
            }
        };
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()?;
        let listener = runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))?;
        let address = listener.local_addr()?;
        let router = Router::new()
            .route(ZONES, get(list).post(create))
            .route(
                "/api/v1/servers/localhost/zones/{id}",
                get(read).delete(remove),
            )
            .layer(from_fn(count))
            .with_state(Zones::default());
        std::thread::spawn(move || runtime.block_on(axum::serve(listener, router).into_future()));
        Ok(Self {
            address,
            calls,
            limit,
        })
    }

    /// From now on it serves at most so many requests a second.
    pub fn limit_rate(&self, rate: u32) {
        *self.limit.lock().unwrap_or_else(PoisonError::into_inner) = Some(RateLimit {
            interval: Duration::from_secs(1) / rate,
            next: Instant::now(),
        });
    }

    /// Where it is, without the path.
    pub fn endpoint(&self) -> String {
        format!("http://{}", self.address)
    }

    /// How often each method was called since this was last asked.
    pub fn calls(&self) -> Calls {
        std::mem::take(&mut *self.calls.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Unlike PowerDNS, it has pages.
async fn list(
    State(zones): State<Zones>,
    Query(query): Query<BTreeMap<String, usize>>,
) -> (AppendHeaders<Option<(HeaderName, String)>>, Json<Value>) {
    let zones = zones.lock().unwrap_or_else(PoisonError::into_inner);
    let skip = query.get("skip").copied().unwrap_or_default();
    let next = format!("<{ZONES}?skip={}>; rel=\"next\"", skip + PAGE);
    let link = (skip + PAGE < zones.len()).then_some((header::LINK, next));
    let page = zones.values().skip(skip).take(PAGE).cloned().collect();
    (AppendHeaders(link), Json(page))
}

async fn remove(State(zones): State<Zones>, Path(id): Path<String>) -> StatusCode {
    let mut zones = zones.lock().unwrap_or_else(PoisonError::into_inner);
    match zones.remove(&id) {
        Some(_) => StatusCode::NO_CONTENT,
        None => StatusCode::NOT_FOUND,
    }
}

async fn create(State(zones): State<Zones>, Json(asked): Json<Value>) -> (StatusCode, Json<Value>) {
    let name = asked["name"].as_str().unwrap_or_default().to_owned();
    let account = asked["account"].as_str().unwrap_or_default();
    let zone = json!({
        "id": name, "name": name, "kind": asked["kind"], "account": account, "api_rectify": false,
        "dnssec": false, "masters": [], "serial": 1, "soa_edit_api": "DEFAULT",
        "url": format!("/api/v1/servers/localhost/zones/{name}"),
    });
    let mut zones = zones.lock().unwrap_or_else(PoisonError::into_inner);
    zones.insert(name, zone.clone());
    (StatusCode::CREATED, Json(zone))
}

async fn read(
    State(zones): State<Zones>,
    Path(id): Path<String>,
) -> Result<Json<Value>, StatusCode> {
    let zones = zones.lock().unwrap_or_else(PoisonError::into_inner);
    zones
        .get(&id)
        .cloned()
        .map(Json)
        .ok_or(StatusCode::NOT_FOUND)
}
