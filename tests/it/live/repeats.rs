//! A read is not repeated where that proves nothing.

use super::updates::vans;
use serde_json::Value as Json;

const MOTTO: &str = "motto: {type: string}";

#[test]
fn a_steady_server_gets_few_repeated_reads_and_a_read_before_each_write() {
    let shop = vans(MOTTO, &[], |call| call.usual());
    assert_eq!(shop.project.json("van", 0)["passed"], 1);
    let lines = Vec::from_iter(shop.api.take().into_iter().map(|(line, _)| line));
    let repeats = lines
        .windows(2)
        .filter(|pair| pair[0].starts_with("GET") && pair[0] == pair[1]);
    assert!(repeats.count() * 4 < lines.len(), "{lines:#?}");
    for pair in lines.windows(2) {
        if let Some(("PATCH" | "DELETE", path)) = pair[1].split_once(' ') {
            assert_eq!(pair[0], format!("GET {path}"), "{lines:#?}");
        }
    }
}

#[test]
fn a_value_that_only_the_first_read_shows_is_not_proven() {
    let shop = vans(MOTTO, &[], |call| {
        let response = call.usual();
        if call.method == "GET"
            && let Some(van) = call.objects.get_mut(call.path)
        {
            van["motto"] = Json::Null;
        }
        response
    });
    let output = shop
        .project
        .command("van --yes --format json")
        .output()
        .unwrap();
    let report: Json = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["failed"], 1, "{report}");
}
