//! Envelopes that the API has and its document does not.

use super::bench;
use fake_api::{FakeApi, Store};
use serde_json::json;
use tfsdk_testing::Failure;

#[tokio::test]
async fn an_undocumented_envelope_is_taken_off() -> Result<(), Failure> {
    for case in [
        "envelopes-undocumented",
        "envelopes-undocumented-everywhere",
    ] {
        let api = FakeApi::editing(Store::default(), |_, response| {
            response.body = json!({"data": response.body})
        });
        let mut bench = bench(case, api).await?;
        for data in ["a", "b"] {
            let config = json!({"name": "herbs", "data": data});
            assert!(bench.apply("garden_bed.a", &config).await?.is_empty());
            bench.settled("garden_bed.a", &config).await?;
        }
        assert_eq!(bench.state("garden_bed.a")["id"], "1");
        bench.core.shut_down().await?;
    }
    Ok(())
}
