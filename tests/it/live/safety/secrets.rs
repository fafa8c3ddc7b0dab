//! Secrets whose name is data, and not a property.

use crate::live::printed;
use crate::live::shop::Shop;
use serde_json::json;

#[test]
fn secrets_in_pairs_and_forms_are_masked_in_every_output() {
    let secrets = [
        (
            409,
            json!({"existing": {"env": [{"name": "DB_PASSWORD", "value": "hunter"}]}}),
        ),
        (
            409,
            json!({"variables": [{"name": "x", "secret": true, "value": "hunter two"}]}),
        ),
        (
            409,
            json!({"headers": [["Authorization", "hunter three"]], "env": ["API_TOKEN=hunter"]}),
        ),
        (201, json!("id=2&client_secret=hunter%20four")),
    ];
    for created in secrets {
        let shop = Shop::start(move |call| match call.method {
            "POST" => created.clone(),
            _ => call.usual(),
        });
        let words = "van --yes --verbose --junit junit.xml --html page.html";
        let terminal = printed(&shop.project.output(words, 1));
        assert!(terminal.contains("(sensitive)"), "{terminal}");
        let files = ["junit.xml", "page.html", "gen-live-journal.json"];
        let files = files.iter().filter_map(|file| shop.project.read(file));
        for text in files.chain([terminal]) {
            assert!(!text.contains("hunter"), "{text}");
        }
    }
}
