//! A long list is never in memory as a whole. One test alone, since it measures its process.
#![cfg(target_os = "linux")]

#[path = "it/attach.rs"]
mod attach;

use fake_api::{FakeApi, Request, Response};
use serde_json::json;
use tfsdk_rest::declaration::{
    DataSource, Endpoint, Provider, get, integer, offset, search, string,
};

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

fn body(request: &Request) -> String {
    let drink = |id: u32| format!(r#"{{"id": {id}, "name": "drink {id}"}}"#);
    let last = |text: &str| -> u32 { text.rsplit('/').next().unwrap().parse().unwrap() };
    let Some(from) = request.query("from").as_deref().map(last) else {
        return drink(last(request.path()));
    };
    let page: Vec<_> = (from..last(request.path())).take(500).map(drink).collect();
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
    let api = FakeApi::with_log(|request, _| Response::raw(200, body(request)));
    let mut core = attach::attach(&PROVIDER, &api.url).await;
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
