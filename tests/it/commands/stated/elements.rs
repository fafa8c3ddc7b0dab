//! The mock follows the requests for the objects of a list.

use super::{Project, keys};
use serde_json::Value;

const ADD: &str = "list: 'GET /orchards/{id}/trees', key: label, add: 'POST /orchards/{id}/trees'";

fn report(members: &str) -> Value {
    let project = Project::new(include_str!("orchards.yaml"));
    let mapping = format!(
        "generate: {{resources: listed}}\nresources: {{orchard: {{members: {{trees: {{{members}}}}}}}}}"
    );
    project.write("mapping.yaml", &mapping);
    project.json("test --attributes --timeout 20")["resources"]["acme_orchard"].take()
}

#[test]
fn each_way_to_address_an_element_is_followed() {
    for requests in [
        "remove: 'DELETE /orchards/{id}/trees/{tree_id}'",
        "update: 'PUT /orchards/{id}/trees/{tree_id}', remove: 'DELETE /orchards/{id}/trees/{tree_id}'",
        "update: 'PATCH /trees/{id}', remove: 'POST /trees/fell'",
    ] {
        let report = report(&format!("{ADD}, {requests}"));
        assert_eq!(report["steps"]["destroy"], "passed", "{requests}: {report}");
        assert!(
            keys(&report, true).contains(&"members"),
            "{requests}: {report}"
        );
        assert!(keys(&report, false).is_empty(), "{requests}: {report}");
    }
}

#[test]
fn a_removal_that_removes_nothing_is_not_confirmed() {
    let body = "{label: '{trees.label}', height: '{trees.height}'}";
    let report = report(&format!(
        "{ADD}, remove: {{call: 'POST /orchards/{{id}}/trees', body: {body}}}"
    ));
    assert!(keys(&report, false).contains(&"members"), "{report}");
}
