//! Everything that can be made on a fresh Prefect, by a provider from Prefect's own document, with each
//! request held against that document.

mod blocks;
mod flows;
mod settings;
mod work;

use tests::real_lifecycle::RealLifecycle;
use tests::real_provider::{RealProvider, document};
use tests::real_server::RealServer;
use tests::validating_proxy::ValidatingProxy;

#[test]
#[ignore = "needs Terraform, Prefect and the corpus"]
fn everything_on_a_fresh_prefect_lives_through_all_steps() {
    let document = document("prefect", "openapi.json");
    let provider = RealProvider::generate("pf", &document, "real_servers/prefect.mapping.yaml");
    let server = RealServer::start("prefect", &[]);
    let proxy = ValidatingProxy::start(&server, "/api", &document);
    RealLifecycle {
        server: &server,
        provider: &provider,
        environment: &[("PF_ENDPOINT", &proxy.url())],
        headers: &[],
        objects: &[blocks::ALL, work::ALL, flows::ALL, settings::ALL].concat(),
        words: &[],
    }
    .run();
    assert_eq!(proxy.violations(), [""; 0]);
}
