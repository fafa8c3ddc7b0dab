//! A server that answers like PowerDNS does for zones, in this process, so that its time counts for nobody.

use anyhow::Result;
use axum::extract::{Path, Request, State};
use axum::http::StatusCode;
use axum::middleware::{Next, from_fn};
use axum::routing::get;
use axum::{Json, Router};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

const ZONES: &str = "/api/v1/servers/localhost/zones";

type Zones = Arc<Mutex<BTreeMap<String, Value>>>;

/// A running server; it ends with the process.
pub struct Api {
    address: SocketAddr,
    requests: Arc<AtomicUsize>,
}

impl Api {
    /// Listens at a free port of this machine.
    pub fn start() -> Result<Self> {
        let requests = Arc::<AtomicUsize>::default();
        let counted = requests.clone();
        let count = move |request: Request, next: Next| {
            counted.fetch_add(1, Ordering::Relaxed);
            next.run(request)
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
        Ok(Self { address, requests })
    }

    /// Where it is, without the path.
    pub fn endpoint(&self) -> String {
        format!("http://{}", self.address)
    }

    /// How many requests came since this was last asked.
    pub fn requests(&self) -> usize {
        self.requests.swap(0, Ordering::Relaxed)
    }
}

async fn list(State(zones): State<Zones>) -> Json<Value> {
    let zones = zones.lock().unwrap_or_else(PoisonError::into_inner);
    Json(zones.values().cloned().collect())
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
