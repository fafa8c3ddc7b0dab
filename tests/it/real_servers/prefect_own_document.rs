//! Everything that can be made on a fresh Prefect, by a provider from Prefect's own document, with each
//! request held against that document.

mod blocks;
mod flows;
mod settings;
mod work;

use tests::real_life::RealLife;
use tests::real_provider::{RealProvider, document};
use tests::real_server::RealServer;
use tests::validating_proxy::ValidatingProxy;
use tfsdk_testing::terraform::terraform_available;

#[test]
fn everything_on_a_fresh_prefect_lives_through_all_steps() {
    if !terraform_available("real_servers::prefect_own_document") {
        return;
    }
    let Some(document) = document("prefect", "openapi.json") else {
        return;
    };
    let provider = RealProvider::generate("pf", &document, "prefect.mapping.yaml");
    let Some(server) = RealServer::start("prefect", &[]) else {
        return;
    };
    let proxy = ValidatingProxy::start(&server, "/api", &document);
    RealLife {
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
