//! Moments in a wait, by what the server has seen and not by the clock.

use fake_api::FakeApi;
use serde_json::Value;
use std::time::Duration;
use tfsdk_testing::{Core, Failure, Fault};

/// Waits until the server has had the call so often.
pub async fn heard(server: &FakeApi, line: &str, times: usize) {
    for _ in 0..10_000 {
        if server.count(line) >= times {
            return;
        }
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("`{line}` has not come {times} times");
}

/// Applies, with Ctrl-C when `moment` has come.
pub async fn stopped(
    core: &mut Core,
    address: &str,
    config: Value,
    moment: impl Future,
) -> Result<(), Failure> {
    let mut faults = core.faults();
    let strike = async {
        moment.await;
        faults.strike(Fault::Stop).await.unwrap();
    };
    tokio::join!(core.apply(address, config), strike)
        .0
        .map(drop)
}
