//! What `gen report` shows of a recorded live test.

use super::printed;
use super::shop::Shop;
use super::updates::vans;
use serde_json::json;

const OWNER: &str = "owner: {type: string, nullable: true}";
const VALUES: &str = "rules: [{match: '*:owner', values: [ann, bob]}]";
const MAPPING: &str =
    "version: 7\ngenerate: {resources: listed, data_sources: listed}\nresources:\n  van: /vans\n";
const FAILURES: &str = "live.failures.json";

#[track_caller]
fn run(shop: &Shop, words: &str, code: i32) {
    let output = shop.project.generator(words).output().expect("gen runs");
    assert_eq!(output.status.code(), Some(code), "{}", printed(&output));
}

/// The page of a provider that is ready if `code` is 0.
#[track_caller]
fn page(shop: &Shop, code: i32) -> String {
    run(shop, "report --strict", code);
    shop.project.read("report.html").expect("a page")
}

#[test]
fn a_failure_has_its_evidence_without_secrets_until_the_resource_passes() {
    let shop = vans(OWNER, &[], |call| {
        let is_broken = call.objects.contains_key("/broken");
        if is_broken && call.method == "POST" {
            let body = json!({"error": "<b>no vans today</b>", "password": "hunter two"});
            return (409, body);
        }
        call.usual()
    });
    shop.project.write("mapping.yaml", MAPPING);
    run(&shop, "review --accept --all", 0);
    shop.store().insert("/broken".to_owned(), json!({}));
    shop.project.overridden("van --record", VALUES, 0);
    let failed = page(&shop, 1);
    assert!(failed.contains("concern-failed"));
    assert!(failed.contains("&lt;b&gt;no vans today"));
    let kept = shop.project.read(FAILURES).expect("the evidence");
    assert!(!kept.contains("hunter") && !failed.contains("hunter"));

    shop.store().remove("/broken");
    shop.project.overridden("van --record", VALUES, 0);
    assert_eq!(shop.project.read(FAILURES), None);
    let ready = page(&shop, 0);
    assert!(ready.contains("Ready for a release"));
    assert!(!ready.contains("Why it is not ready"));

    let replacing = "rules: [{match: 'van:owner', replace: true}]";
    let mapping = format!("{MAPPING}{replacing}");
    shop.project.write("mapping.yaml", &mapping);
    let stale = page(&shop, 1);
    assert!(stale.contains("concern-stale") && stale.contains("concern-changed"));
}
