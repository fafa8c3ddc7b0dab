//! A long list is never in memory as a whole. One test alone, since it measures its process.
#![cfg(target_os = "linux")]

#[path = "it/serving.rs"]
mod serving;

use axum::http::Uri;
use serde_json::json;
use tfsdk_rest::RestProvider;
use tfsdk_rest::declaration::{
    DataSource, Endpoint, Provider, get, integer, offset, search, string,
};
use tfsdk_testing::Core;

static PROVIDER: Provider = Provider::new(
    "kiosk",
    "0.1.0",
    Endpoint {
        default: "",
        environment: "KIOSK_ENDPOINT",
    },
)
.data_sources(&[&DRINK]);
static DRINK: DataSource = DataSource::one(
    "kiosk_drink",
    &[integer("id").computed(), string("name").computed()],
    &[
        integer("length").required(),
        integer("id").optional(),
        string("name").optional(),
    ],
    get("/drinks/{id}"),
)
.found_by(&search(
    get("/lists/{length}").pages(&offset("from")),
    &["name"],
));

async fn answer(uri: Uri) -> String {
    let drink = |id: u32| format!(r#"{{"id": {id}, "name": "drink {id}"}}"#);
    let last = |text: &str| -> u32 { text.rsplit(['/', '=']).next().unwrap().parse().unwrap() };
    let Some(from) = uri.query().map(last) else {
        return drink(last(uri.path()));
    };
    let page: Vec<_> = (from..last(uri.path())).take(500).map(drink).collect();
    format!("[{}]", page.join(","))
}

/// The most memory that the process has had, in KiB.
fn peak() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let (_, rest) = status.split_once("VmHWM:").unwrap();
    rest.split_whitespace().next().unwrap().parse().unwrap()
}

#[tokio::test]
async fn a_lookup_among_a_hundred_thousand_needs_no_more_than_among_two_thousand() {
    let address = serving::serve(axum::Router::new().fallback(answer));
    let service = tfsdk::serve::service(RestProvider::new(&PROVIDER));
    let mut core = Core::attach(service).await.unwrap();
    core.configure(json!({"endpoint": address})).await.unwrap();
    let mut peaks = Vec::new();
    for length in [2_000, 100_000] {
        let config = json!({"length": length, "name": format!("drink {}", length - 1)});
        let found = core.read_data_source("kiosk_drink", config).await.unwrap();
        assert_eq!(found["id"], json!(length - 1));
        peaks.push(peak());
    }
    // Less than 84 bytes an element, which no parsed one fits in.
    assert!(peaks[1] < peaks[0] + 8 * 1024, "{peaks:?} KiB");
}
